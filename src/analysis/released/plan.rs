//! The verdict and the gates of a plan, made from its facts.

use orrery_model::base::messages::Message;

use crate::answer::sentence;
use crate::coverage::Coverage;
use crate::plan::decision::{Veto, brokers_out_of_service};
use crate::plan::facts::{Effect, Facts, Warning, consumers_assumption};
use crate::plan::gate::{Check, Condition, coverage};
use crate::plan::{Consumers, Decision, Forecast, Gate, GateStatus, Limit, Plan, Rollout, Verdict};
use crate::{gate, keys};

impl Facts {
    pub fn forecast(&self, plan: Plan) -> Forecast {
        Forecast {
            verdict: self.verdict(&plan),
            gates: self.gates(&plan),
            plan,
        }
    }

    /// The plan without other rule variants and restart orders.
    pub fn rollout(&self, plan: Plan, consumers: &Consumers) -> Rollout {
        Rollout {
            verdict: self.verdict(&plan),
            gates: self.gates(&plan),
            plan,
            consumers: consumers_assumption(consumers),
            wrong: Vec::new(),
            order: None,
        }
    }

    /// The gates of `rollout` as one. `None` without a limit.
    pub fn overall_gate(&self, rollout: &Rollout) -> Option<gate::Gate> {
        if self.conditions.is_empty() {
            return None;
        }
        let texts = |status| {
            let gates = rollout.gates.iter().filter(|gate| gate.status == status);
            Vec::from_iter(gates.map(|gate| gate.text.clone()))
        };
        let coverage = self.overall_coverage(&rollout.plan);
        Some(gate::Gate {
            reasons: [texts(GateStatus::Exceeded), texts(GateStatus::Unknown)].concat(),
            ..gate::Gate::new(texts(GateStatus::Exceeded), coverage, false)
        })
    }

    /// What all conditions lack or assume, each thing once.
    fn overall_coverage(&self, plan: &Plan) -> Coverage {
        let mut all = coverage(plan, []);
        let mut uncertainties = self.objections.coverage(plan).missing;
        let mut listed = Vec::new();
        for condition in &self.conditions {
            let Condition::Within(check) = condition else {
                all.missing.append(&mut uncertainties);
                continue;
            };
            for (messages, warnings) in [
                (&mut all.missing, check.missing.as_slice()),
                (&mut all.assumed, check.assumed.as_slice()),
            ] {
                let new = warnings.iter().filter(|warning| !listed.contains(warning));
                messages.extend(new.map(Warning::message));
                listed.extend(warnings);
            }
        }
        all
    }

    fn verdict(&self, plan: &Plan) -> Verdict {
        let assumptions = self.assumptions.iter();
        Verdict {
            decision: self.has_restart.then(|| self.objections.decision(plan)),
            decision_text: self.has_restart.then(|| self.decision_text(plan)),
            headline: self.headline.message(plan),
            effects: Vec::from_iter(self.effects.iter().map(|effect| effect.message(plan))),
            warnings: self.warnings.iter().map(Warning::message).collect(),
            assumptions: Vec::from_iter(assumptions.map(|assumption| assumption.message(plan))),
        }
    }

    fn decision_text(&self, plan: &Plan) -> Message {
        let objection = (self.objections.veto.map(|veto| veto_text(veto, plan))).or_else(|| {
            self.objections
                .uncertainties
                .first()
                .map(|one| one.message())
        });
        match (&self.proposal, objection) {
            (Some(proposal), Some(objection)) => proposal.before(objection),
            (Some(proposal), None) => proposal.before(sentence(self.headline.message(plan))),
            (None, Some(objection)) => objection,
            (None, None) => self.go_text(plan),
        }
    }

    fn go_text(&self, plan: &Plan) -> Message {
        match brokers_out_of_service(plan) {
            down if !self.exposed.is_empty() => {
                Message::new(keys::PLAN_GO_WITH_MOVES).with("count", down)
            }
            _ if matches!(self.headline, Effect::Topics(_)) => {
                sentence(self.headline.message(plan))
            }
            0 => keys::PLAN_GO.into(),
            down => Message::new(keys::PLAN_GO_DEGRADED).with("count", down),
        }
    }

    fn gates(&self, plan: &Plan) -> Vec<Gate> {
        let gates = self.conditions.iter().map(|condition| match condition {
            Condition::Go => self.decision_gate(plan),
            Condition::Within(check) => limit_gate(check, plan),
        });
        gates.collect()
    }

    fn decision_gate(&self, plan: &Plan) -> Gate {
        Gate {
            limit: Limit::NO_GO,
            value: self.objections.veto.is_some().into(),
            status: match self.objections.decision(plan) {
                Decision::Go => GateStatus::Passed,
                Decision::NoGo => GateStatus::Exceeded,
                Decision::Unknown => GateStatus::Unknown,
            },
            text: self.decision_text(plan),
            coverage: self.objections.coverage(plan),
        }
    }
}

fn veto_text(veto: Veto, plan: &Plan) -> Message {
    let with_corrupt_groups = |key, count: u32| Message::new(key).with("count", count);
    match veto {
        Veto::Outage(outage) => outage.message(keys::PLAN_NO_GO_OUTAGE, plan),
        Veto::Unwritable(partitions) => partitions.message(keys::TABLES_PLAN_NO_GO),
        Veto::Quorum => keys::TABLES_PLAN_NO_GO_QUORUM.into(),
        Veto::Topics(count) => Message::new(keys::TABLES_PLAN_NO_GO_TOPICS).with("count", count),
        Veto::CorruptOffsets { groups } => with_corrupt_groups(keys::PLAN_NO_GO_OFFSETS, groups),
        Veto::OldOffsets => with_corrupt_groups(keys::PLAN_NO_GO_OLD_OFFSETS, 0),
        Veto::ProducerIds => with_corrupt_groups(keys::PLAN_NO_GO_PRODUCER_IDS, 0),
        Veto::Limit => keys::PLAN_NO_GO_LIMIT.into(),
    }
}

fn limit_gate(check: &Check, plan: &Plan) -> Gate {
    let mut coverage = coverage(plan, check.missing.iter().map(Warning::message));
    coverage.assumed = check.assumed.iter().map(Warning::message).collect();
    let text = match (check.status, &check.assumed) {
        (GateStatus::Exceeded, _) => check.about(keys::PLAN_LIMIT_EXCEEDED),
        (GateStatus::Unknown, _) => {
            let reason = Vec::from_iter(check.missing.first().map(Warning::message));
            check.about(Message::new(keys::PLAN_LIMIT_UNKNOWN).with("reason", reason))
        }
        (GateStatus::Passed, None) => check.about(keys::PLAN_LIMIT_PASSED),
        (GateStatus::Passed, Some(assumed)) => Message::new(keys::GATE_UNCHECKED)
            .with("result", vec![check.about(keys::PLAN_LIMIT_PASSED)])
            .with("reason", vec![assumed.message()]),
    };
    Gate {
        limit: check.limit,
        value: check.value,
        status: check.status,
        text,
        coverage,
    }
}
