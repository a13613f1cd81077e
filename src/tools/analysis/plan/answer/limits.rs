//! Adds the results of a plan's limits to its gate and its answer, with the facts that no other part has.

use orrery_measure::answer::{Answer, GateStatus};
use orrery_model::base::messages::Message;

use super::Assessment;
use crate::judge::Gate;
use crate::keys;
use crate::plan::gate::coverage;

impl Assessment<'_> {
    /// The plan's own gate and its limits as one.
    pub(super) fn with_limit_gates(&self, own: Gate) -> Option<Gate> {
        let facts = self.facts;
        let (mut failures, mut all) = (Vec::new(), coverage(self.plan, &[]));
        if facts.requires_go {
            failures.extend(
                own.reasons.into_iter().filter(|reason| !own.coverage.missing.contains(reason)),
            );
            all = own.coverage;
        }
        let mut reasons = Vec::new();
        for gate in facts.limits.iter().map(|check| check.gate(self.plan)) {
            all.add(&gate.coverage);
            match gate.status {
                GateStatus::Failed => failures.push(gate.text),
                GateStatus::Unknown => reasons.push(gate.text),
                GateStatus::Passed => {}
            }
        }
        let mut gate = Gate::new(failures, all);
        gate.reasons.retain(|reason| {
            !facts
                .limits
                .iter()
                .flat_map(|check| &check.missing)
                .any(|lack| lack.with_flags == *reason)
        });
        gate.reasons.extend(reasons);
        (facts.requires_go || !facts.limits.is_empty()).then_some(gate)
    }

    /// A limit that does not hold comes first, unless the plan's own `status` is as grave.
    pub(super) fn with_limits(&self, mut answer: Answer, status: GateStatus) -> Answer {
        let facts = self.facts;
        let mut exceeded = Vec::from_iter(facts.checks(GateStatus::Failed));
        exceeded.dedup();
        let mut exceeded = exceeded.into_iter();
        let has_failed = facts.requires_go && status == GateStatus::Failed;
        let cause = match (!has_failed || self.veto().is_none()).then(|| exceeded.next()).flatten()
        {
            Some(check) => Some((GateStatus::Failed, check.about(keys::PLAN_GATE_EXCEEDED))),
            None if has_failed => None,
            None => facts
                .checks(GateStatus::Unknown)
                .next()
                .map(|check| (GateStatus::Unknown, check.about(keys::PLAN_GATE_UNKNOWN))),
        };
        answer.limits = exceeded.map(|check| check.about(keys::PLAN_LIMIT_EXCEEDED)).collect();
        answer.notes = facts
            .checks(GateStatus::Passed)
            .map(|check| check.about(keys::PLAN_LIMIT_PASSED))
            .collect();
        self.add_remarks(&mut answer);
        if cause.is_none() || status == GateStatus::Failed && !self.is_go() {
            answer.conclusion = self.with_decision(answer.conclusion, status);
        }
        match cause {
            Some((status, cause)) => answer.gated(status, Some(cause)),
            None => answer,
        }
    }

    /// What could change the conclusion is a limit, and the rest are notes. Each stands once.
    fn add_remarks(&self, answer: &mut Answer) {
        let facts = self.facts;
        let obstacle = self.obstacle();
        let mut said = Vec::from_iter(
            obstacle.iter().filter(|_| self.veto().is_none()).map(|one| one.reason.clone()),
        );
        said.extend(answer.steps.iter().map(|step| step.prose()));
        let mut add = |list: &mut Vec<Message>, text: &Message, shown: &Message| {
            if !said.contains(text) {
                said.push(text.clone());
                list.push(shown.clone());
            }
        };
        for lack in facts.checks(GateStatus::Unknown).filter_map(|check| check.missing.first()) {
            add(&mut answer.limits, &lack.text, &lack.with_flags);
        }
        let is_damaged = self
            .veto()
            .is_some_and(|one| one.kind.has_unloadable_offsets() || one.kind.reuses_producer_ids());
        for (lacks, is_limit) in [(&facts.gaps, is_damaged), (&facts.caveats, self.is_go())] {
            for lack in lacks {
                add(
                    if is_limit { &mut answer.limits } else { &mut answer.notes },
                    &lack.text,
                    &lack.text,
                );
            }
        }
        if let Some((text, is_pressing)) = self.other_problems() {
            add(
                if is_pressing && self.is_go() { &mut answer.limits } else { &mut answer.notes },
                &text,
                &text,
            );
        }
        // A go has the killed controller as its reason.
        for note in
            self.plan.bill.killed_controller().filter(|_| !self.is_go()).iter().chain(&facts.notes)
        {
            add(&mut answer.notes, note, note);
        }
    }
}
