//! Whether to go ahead with a restart, and why.

use orrery_measure::plan::{Change, Plan};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Key;
use serde::Serialize;

use crate::problem::{Problem, Standing};
use crate::{keys, registry};

/// Whether a restart can go ahead.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "PlanDecision"))]
#[serde(rename_all = "kebab-case")]
pub enum Decision {
    /// The gate passes.
    Go,
    /// The gate fails. That includes a restart that only has to wait, as for running consumers.
    NoGo,
    /// The gate cannot tell. This is not a go.
    Unknown,
}

/// What a plan decides.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// Whether to go ahead, also if no condition was given. `None` for a plan without a restart.
    pub decision: Option<Decision>,
}

pub(super) fn has_restart(changes: &[Change]) -> bool {
    changes.iter().any(|change| matches!(change, Change::Restart { .. }))
}

pub(super) fn has_only_restarts(changes: &[Change]) -> bool {
    changes.iter().all(|change| matches!(change, Change::Restart { .. }))
}

/// The first step that leaves the most groups unserved.
#[derive(Clone, Copy)]
pub struct Outage {
    /// The index of the step.
    pub step: usize,
}

impl Outage {
    pub fn of(plan: &Plan) -> Option<Self> {
        let groups = plan.unserved();
        let step = plan.steps.iter().position(|step| step.unserved == groups)?;
        (groups > 0).then_some(Self { step })
    }

    pub fn problem(self, plan: &Plan, reason: Key) -> Problem {
        let action = Vec::from_iter(plan.steps.get(self.step).map(|step| step.action.clone()));
        Problem::of(registry::COMMITS_FAIL, Standing::Foreseen, reason)
            .with("count", plan.unserved())
            .with("groups", plan.groups)
            .with("action", action)
            .headed(keys::PLAN_ANSWER_OUTAGE)
            .about([])
    }
}

/// The number of brokers that are down or draining before or after the steps.
pub fn brokers_out_of_service(plan: &Plan) -> u32 {
    let loads = plan.load.iter().chain(plan.steps.last().into_iter().flat_map(|last| &last.load));
    let down = loads.filter(|load| load.is_listed && !load.is_alive);
    u32_of(down.map(|load| &load.broker).into_set().len())
}
