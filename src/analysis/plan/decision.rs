//! Whether to go ahead with a restart, and why.

use std::collections::BTreeSet;

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use serde::Serialize;

use super::gate::{coverage, missing_groups};
use super::{Active, Change, Gate, GateStatus, Metric, Plan, PlanStart, Verdict};
use crate::coverage::{Conclusion, Coverage};
use crate::keys;

/// Whether a restart can go ahead.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Decision {
    /// Every group has a coordinator after each step. In kaas, a move can still lose offsets.
    Go,
    /// A step causes an outage, a restart would damage data, or a limit is exceeded.
    NoGo,
    /// The input shows neither. This is not a go.
    Unknown,
}

pub(super) fn has_restart(changes: &[Change]) -> bool {
    changes
        .iter()
        .any(|change| matches!(change, Change::Restart { .. }))
}

/// A decision with its reason and its account.
pub(super) struct Decided {
    pub decision: Decision,
    pub text: Message,
    pub coverage: Coverage,
}

impl Decided {
    /// `go` is the reason if there is no harm and nothing is missing.
    pub fn new(harm: Option<Message>, coverage: Coverage, go: Message) -> Self {
        let decision = match coverage.conclude(harm.is_some()) {
            Conclusion::Failed => Decision::NoGo,
            Conclusion::Unknown => Decision::Unknown,
            Conclusion::Passed(_) => Decision::Go,
        };
        Self {
            decision,
            text: harm.or(coverage.missing.first().cloned()).unwrap_or(go),
            coverage,
        }
    }
}

pub(super) fn of_kaas(plan: &Plan, start: &PlanStart, active: &Active, restarts: bool) -> Decided {
    let lacks_groups = !start.gaps.is_empty() || missing_groups(start, active).is_some();
    let lacks_times = start.frozen_brokers.is_none();
    let missing = [
        lacks_groups.then(|| Message::new(keys::PLAN_UNKNOWN_GROUPS)),
        start.health.restart_doubt(),
        lacks_times.then(|| Message::new(keys::PLAN_UNKNOWN_TIMES)),
    ];
    let harm = outage(plan).or_else(|| start.health.restart_harm().filter(|_| restarts));
    Decided::new(harm, coverage(plan, missing), go(plan, plan.moves > 0))
}

/// The reason for a go. It is not plain if a broker is out of service before or after the steps.
pub(super) fn go(plan: &Plan, can_lose_offsets: bool) -> Message {
    let down = brokers_out_of_service(plan);
    match (down, can_lose_offsets) {
        (0, false) => keys::PLAN_GO.into(),
        (0, true) => keys::PLAN_GO_WITH_MOVES.into(),
        _ => Message::new(keys::PLAN_GO_DEGRADED)
            .with("count", down)
            .with("offsets", if can_lose_offsets { "exposed" } else { "safe" }),
    }
}

/// The number of brokers that are down or draining before or after the steps.
pub(super) fn brokers_out_of_service(plan: &Plan) -> u32 {
    let loads = plan
        .load
        .iter()
        .chain(plan.steps.last().into_iter().flat_map(|last| &last.load));
    let down = loads.filter(|load| load.is_listed && !load.is_alive);
    u32_of(BTreeSet::from_iter(down.map(|load| &load.broker)).len())
}

/// Names the first step that leaves the most groups unserved.
pub(super) fn outage(plan: &Plan) -> Option<Message> {
    let count = plan.unserved();
    let mut steps = plan.steps.iter();
    let index = steps.position(|step| count > 0 && step.unserved == count)?;
    let message = Message::new(keys::PLAN_NO_GO_OUTAGE)
        .with("count", count)
        .with("groups", plan.groups)
        .with("step", u32_of(index + 1));
    Some(message)
}

impl Verdict {
    /// The sentence to show first: the decision, or the headline if there is none.
    #[must_use]
    pub fn title(&self) -> &Message {
        self.decision_text.as_ref().unwrap_or(&self.headline)
    }

    /// Withdraws a go that the limits contradict, also from the gate on the decision.
    pub(super) fn limited_by(mut self, gates: &mut [Gate]) -> Self {
        let has = |status: GateStatus| gates.iter().any(|gate| gate.status == status);
        let (decision, key) = match self.decision {
            Some(Decision::Go | Decision::Unknown) if has(GateStatus::Exceeded) => {
                (Decision::NoGo, keys::PLAN_NO_GO_LIMIT)
            }
            Some(Decision::Go) if has(GateStatus::Unknown) => {
                (Decision::Unknown, keys::PLAN_UNKNOWN_LIMIT)
            }
            _ => return self,
        };
        for gate in gates
            .iter_mut()
            .filter(|gate| gate.limit.metric == Metric::NoGo)
        {
            let mut coverage = gate.coverage.clone();
            coverage
                .missing
                .extend((decision == Decision::Unknown).then(|| key.into()));
            let harm = (decision == Decision::NoGo).then(|| key.into());
            *gate = Gate::of_decision(Decided::new(harm, coverage, key.into()));
        }
        self.decision = Some(decision);
        self.decision_text = Some(Message::new(key));
        self
    }
}
