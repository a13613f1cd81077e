//! Puts the result of a plan's limits first.

use orrery_model::base::messages::Message;

use super::Assessment;
use crate::answer::{Answer, GateStatus as Status, Remedy};
use crate::keys;
use crate::plan::facts::Warning;
use crate::plan::{Decision, GateStatus};

impl Assessment<'_> {
    pub(super) fn gated(&self, mut answer: Answer, advice: &[Remedy<'_>]) -> Answer {
        let (facts, decision, status) = (self.facts, self.stated_decision(), self.gate_status());
        let mut exceeded = Vec::new();
        for check in facts.checks(GateStatus::Exceeded) {
            if !exceeded.contains(&check) {
                exceeded.push(check);
            }
        }
        let mut exceeded = exceeded.into_iter();
        let cause = match status {
            Status::Failed if decision == Decision::NoGo && facts.requires_go() => None,
            Status::Failed => exceeded
                .next()
                .map(|check| check.about(keys::PLAN_GATE_EXCEEDED)),
            Status::Unknown => Some(match facts.checks(GateStatus::Unknown).next() {
                Some(check) => check.about(keys::PLAN_GATE_UNKNOWN),
                None if self.is_held() => keys::PLAN_GATE_HOLD.into(),
                None => keys::PLAN_GATE_UNDECIDED.into(),
            }),
            Status::Passed if decision == Decision::Go => None,
            Status::Passed => Some(keys::PLAN_GATE_PASSED.into()),
        };

        let unchecked = self.unchecked(status, advice);
        let exceeded = exceeded.map(|check| check.about(keys::PLAN_LIMIT_EXCEEDED));
        let warnings = unchecked.iter().map(|warning| warning.message());
        answer.limits = exceeded.chain(warnings).collect();
        answer.notes = self.gated_notes(&unchecked);

        if let (Status::Passed, Some((risk, _))) = (status, self.stated_condition()) {
            answer.conclusion =
                Message::new(keys::PLAN_GATE_CONDITION).with("rest", vec![risk.clone()]);
            return answer;
        }
        // Limits that hold must not read as a go, so the decision and its tone stay.
        let passes_without_go = status == Status::Passed && decision != Decision::Go;
        if passes_without_go || cause.is_some() && decision == Decision::NoGo {
            answer.conclusion = self.with_decision(answer.conclusion);
        }
        let tone = answer.tone;
        let mut answer = answer.gated(status, cause);
        if passes_without_go || status == Status::Passed && self.condition.is_some() {
            answer.tone = tone;
        }
        answer
    }

    /// The worst result of all conditions.
    fn gate_status(&self) -> Status {
        let facts = self.facts;
        let decision = facts
            .requires_go()
            .then(|| facts.objections.decision(self.plan));
        if decision == Some(Decision::NoGo) || facts.checks(GateStatus::Exceeded).next().is_some() {
            Status::Failed
        } else if decision == Some(Decision::Unknown) || !facts.is_within_limits() {
            Status::Unknown
        } else {
            Status::Passed
        }
    }

    /// What the limits lack or assume, unless the reason or a step says it.
    fn unchecked(&self, status: Status, advice: &[Remedy<'_>]) -> Vec<&Warning> {
        let unknown = self.facts.checks(GateStatus::Unknown);
        let mut warnings = Vec::from_iter(unknown.filter_map(|check| check.missing.first()));
        if status == Status::Passed && self.stated_decision() == Decision::Go {
            let passed = self.facts.checks(GateStatus::Passed);
            warnings.extend(passed.flat_map(|check| &check.assumed));
        }
        let mut unchecked = Vec::new();
        for warning in warnings {
            let is_advised = advice.iter().any(|advice| advice.states(warning));
            if !is_advised && !self.is_reason(warning) && !unchecked.contains(&warning) {
                unchecked.push(warning);
            }
        }
        unchecked
    }

    /// The notes of an answer with a gate. They include the limits that hold, and the warnings that do not affect the gate.
    fn gated_notes(&self, unchecked: &[&Warning]) -> Vec<Message> {
        let passed = self.facts.checks(GateStatus::Passed);
        let mut notes = Vec::from_iter(passed.map(|check| check.about(keys::PLAN_LIMIT_PASSED)));
        let mut shown = self.limits();
        shown.retain(|warning| !unchecked.contains(warning));
        notes.extend(shown.iter().map(|warning| warning.without_flags()));
        shown.extend(unchecked);
        notes.extend(self.notes(&shown));
        notes
    }
}
