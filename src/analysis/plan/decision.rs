//! Whether to go ahead with a restart, and why.

use std::collections::BTreeSet;

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::{Key, Message};
use serde::Serialize;

use super::facts::Partitions;
use super::gate::coverage;
use super::{Change, Plan};
use crate::evidence::coverage::{Conclusion, Coverage};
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

pub(super) fn has_only_restarts(changes: &[Change]) -> bool {
    changes
        .iter()
        .all(|change| matches!(change, Change::Restart { .. }))
}

/// What speaks against a go.
pub struct Objections {
    pub veto: Option<Veto>,
    pub uncertainties: Vec<Uncertainty>,
}

/// The reason for a no-go.
#[derive(Clone, Copy)]
pub enum Veto {
    Outage(Outage),
    Unwritable(Partitions),
    Topics(u32),
    Quorum,
    CorruptOffsets { groups: u32 },
    OldOffsets,
    ProducerIds,
    Limit,
}

/// A reason for an unknown decision.
#[derive(Clone, Copy)]
pub enum Uncertainty {
    Groups,
    FrozenBroker,
    Errors(u32),
    FileTimes,
    Tables,
    MinIsr,
    Hold,
    GroupList,
    Limit,
}

/// The first step that leaves the most groups unserved.
#[derive(Clone, Copy)]
pub struct Outage {
    /// The index of the step.
    pub step: usize,
    groups: u32,
}

impl Objections {
    pub fn decision(&self, plan: &Plan) -> Decision {
        match self.coverage(plan).conclude(self.veto.is_some()) {
            Conclusion::Failed => Decision::NoGo,
            Conclusion::Unknown => Decision::Unknown,
            Conclusion::Passed(_) => Decision::Go,
        }
    }

    pub fn coverage(&self, plan: &Plan) -> Coverage {
        coverage(plan, self.uncertainties.iter().map(Uncertainty::message))
    }
}

impl Uncertainty {
    pub fn message(&self) -> Message {
        match *self {
            Self::Groups => keys::PLAN_UNKNOWN_GROUPS.into(),
            Self::FrozenBroker => keys::PLAN_UNKNOWN_FROZEN.into(),
            Self::Errors(count) => Message::new(keys::PLAN_UNKNOWN_ERRORS).with("count", count),
            Self::FileTimes => keys::PLAN_UNKNOWN_TIMES.into(),
            Self::Tables => keys::TABLES_PLAN_UNKNOWN_INPUT.into(),
            Self::MinIsr => keys::TABLES_PLAN_UNKNOWN_MIN_ISR.into(),
            Self::Hold => keys::PLAN_UNKNOWN_HOLD.into(),
            Self::GroupList => keys::TABLES_PLAN_UNKNOWN_GROUPS.into(),
            Self::Limit => keys::PLAN_UNKNOWN_LIMIT.into(),
        }
    }
}

impl Outage {
    pub fn of(plan: &Plan) -> Option<Self> {
        let groups = plan.unserved();
        let step = plan.steps.iter().position(|step| step.unserved == groups)?;
        (groups > 0).then_some(Self { step, groups })
    }

    pub fn message(self, key: Key, plan: &Plan) -> Message {
        Message::new(key)
            .with("count", self.groups)
            .with("groups", plan.groups)
            .with("step", u32_of(self.step + 1))
    }
}

/// The number of brokers that are down or draining before or after the steps.
pub fn brokers_out_of_service(plan: &Plan) -> u32 {
    let loads = plan
        .load
        .iter()
        .chain(plan.steps.last().into_iter().flat_map(|last| &last.load));
    let down = loads.filter(|load| load.is_listed && !load.is_alive);
    u32_of(BTreeSet::from_iter(down.map(|load| &load.broker)).len())
}
