//! Whether to go ahead with a restart, and why.

use orrery_measure::answer::then;
use orrery_measure::plan::{Change, Plan};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::{Key, Message};
use orrery_model::localize_fields;
use serde::Serialize;

use crate::problem::{Problem, Standing};
use crate::{keys, registry};

/// Whether a restart can go ahead.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "PlanDecision"))]
#[serde(rename_all = "kebab-case")]
pub enum Decision {
    /// Every group has a coordinator after each step. In kaas, a move can still lose offsets.
    Go,
    /// A step causes an outage, a restart would damage data, or a limit is exceeded.
    NoGo,
    /// The input shows neither. This is not a go.
    Unknown,
}

/// What a plan decides.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "PlanVerdict"))]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// Whether to go ahead. `None` for a plan without a restart.
    pub decision: Option<Decision>,
    /// The first line of the answer. `None` for a plan without a restart.
    #[serde(serialize_with = "Message::as_optional_text")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<String>"))]
    pub decision_text: Option<Message>,
}

localize_fields!(Verdict: decision_text);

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

    /// `causes` explain why the partitions of Kafka fail.
    pub fn problem(self, plan: &Plan, reason: Key, causes: &[Message]) -> Problem {
        let action = Vec::from_iter(plan.steps.get(self.step).map(|step| step.action.clone()));
        let about = |key| {
            Message::new(key)
                .with("count", plan.unserved())
                .with("groups", plan.groups)
                .with("action", action.clone())
        };
        let described =
            (about(keys::PLAN_ANSWER_OUTAGE), causes.iter().cloned().fold(about(reason), then));
        Problem::of(registry::COMMITS_FAIL, Standing::Foreseen, about(keys::PLAN_HARM_OUTAGE))
            .concluding(described)
            .about([])
    }
}

/// The number of brokers that are down or draining before or after the steps.
pub fn brokers_out_of_service(plan: &Plan) -> u32 {
    let loads = plan.load.iter().chain(plan.steps.last().into_iter().flat_map(|last| &last.load));
    let down = loads.filter(|load| load.is_listed && !load.is_alive);
    u32_of(down.map(|load| &load.broker).into_set().len())
}
