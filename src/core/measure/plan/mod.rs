//! Plays a change of kaas' brokers without their clients, and counts the groups that move at each step.

pub mod action;
pub mod causes;
pub mod classes;
pub mod exposure;
pub mod failover;
pub mod impact;
pub mod play;
mod start;

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_model::kaas::movement::Move;
use orrery_model::localize_fields;
use serde::Serialize;

use self::causes::causes;
pub use self::failover::Consumers;
use self::impact::Impact;
pub use self::start::{GroupFacts, LastUse, Start};

/// A change of brokers or of their rules.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", untagged)]
pub enum Change {
    /// A rolling restart: each batch of brokers stops and starts again before the next.
    Restart {
        /// The brokers to restart.
        restart: BrokerSelection,
        /// How the brokers stop.
        how: ShutdownMode,
        /// Number of brokers restarted together.
        batch: NonZeroU32,
    },
    /// A broker is killed and stays down.
    Down {
        /// The broker.
        down: String,
    },
    /// A broker starts draining and keeps running.
    Drain {
        /// The broker.
        drain: String,
    },
    /// A new broker joins.
    Add {
        /// The broker.
        add: String,
    },
    /// A broker is deregistered.
    Remove {
        /// The broker.
        remove: String,
    },
    /// All brokers switch to another variant of a rule.
    Rule {
        /// A key of a scenario's `rules`, such as one of [`RULES`](orrery_model::protocol::design::RULES).
        rule: &'static str,
        /// One of its variants.
        variant: &'static str,
    },
}

/// The brokers of a rolling restart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum BrokerSelection {
    /// `"all"`.
    All(AllKeyword),
    /// The listed brokers, in order.
    These(Vec<String>),
}

/// The JSON keyword `"all"`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum AllKeyword {
    /// Every running broker, highest ordinal first, as in a StatefulSet.
    All,
}

/// How a broker stops.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum ShutdownMode {
    /// SIGTERM, which acts as a crash: the broker's entries are dropped and its groups are placed
    /// by hash. A controller releases its Lease.
    #[default]
    Crash,
    /// SIGTERM, and the pod is missing from the broker list when the controller recomputes.
    Replace,
    /// SIGKILL. A controller's Lease must expire before any group moves.
    Kill,
    /// The broker keeps reporting its groups while it drains, so their entries are reassigned.
    Drain,
}

/// Which groups are assumed to have members. A volume does not record membership.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Active {
    /// Groups that are pinned, or were in use under the current or the previous assignment.
    #[default]
    Inferred,
    /// Groups pinned in `assignment.json`.
    Entries,
    /// All groups.
    All,
    /// The listed groups.
    These(BTreeSet<Arc<str>>),
}

/// The predicted effect of a list of changes.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Plan {
    /// States which groups are assumed to be active.
    #[serde(skip)]
    pub assumption: Message,
    /// Number of groups considered.
    pub groups: u32,
    /// Groups whose final coordinator differs from their initial one, sorted by id.
    pub moved: Vec<Move>,
    /// The steps.
    pub steps: Vec<PlanStep>,
    /// Total moves over all steps. A group that leaves and returns counts twice.
    pub moves: u32,
    /// Groups that move in at least one step.
    pub touched: u32,
    /// Groups per coordinator before the first step.
    pub load: Vec<Load>,
    /// Consumer impact of all steps.
    pub bill: Impact,
}

localize_fields!(Plan: assumption, moved, steps);

/// One action of a plan and its effect.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PlanStep {
    /// Stable code of the action.
    pub code: &'static str,
    /// Description of the action.
    #[serde(serialize_with = "Message::as_text")]
    pub action: Message,
    /// The affected brokers; empty for a rule change.
    pub brokers: Vec<String>,
    /// Assignment version after the step; `None` without a valid assignment.
    #[serde(serialize_with = "orrery_model::base::json::safe_or_null")]
    pub version: Option<i64>,
    /// Groups that move, by group id.
    pub moved: Vec<Move>,
    /// Groups without a running coordinator after the step.
    pub unserved: u32,
    /// Groups per coordinator after the step.
    pub load: Vec<Load>,
    /// Consumer impact of the step.
    pub bill: Impact,
}

localize_fields!(PlanStep: action, moved);

/// How many groups a broker coordinates.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Load {
    /// The broker.
    pub broker: Arc<str>,
    /// Groups pinned by an entry.
    pub entries: u32,
    /// Groups placed by hash.
    pub hash: u32,
    /// Whether the broker is in the broker list. A pin can name one that is not.
    #[serde(skip)]
    pub is_listed: bool,
    /// Whether the broker is running and not draining.
    #[serde(skip)]
    pub is_alive: bool,
}

/// Metrics for comparing plans.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cost {
    /// Total moves over all steps.
    pub moves: u32,
    /// Moves of the group that moves most often.
    pub max_group_moves: u32,
    /// The peak load after any step, as (broker, groups).
    pub fullest: Option<(Arc<str>, u32)>,
    /// The (maximum, minimum) number of groups per broker at the end.
    pub end: (u32, u32),
}

impl Load {
    /// All groups that it coordinates.
    #[must_use]
    pub const fn groups(&self) -> u32 {
        self.entries.saturating_add(self.hash)
    }
}

impl PlanStep {
    /// The causes of the moves, most frequent first. Empty if the action is explanation enough:
    /// every group moves from or to one of its brokers.
    #[must_use]
    pub fn explanation(&self) -> Vec<Message> {
        let is_direct = |moved: &Move| {
            let mut ends = moved.from.iter().chain(&moved.to);
            ends.any(|end| self.brokers.iter().any(|broker| **broker == **end))
        };
        if self.moved.iter().all(is_direct) {
            return Vec::new();
        }
        causes(&self.moved)
    }
}

impl Plan {
    /// Whether the cluster has one broker from its start to its end.
    #[must_use]
    pub fn has_one_broker(&self) -> bool {
        self.load.len() == 1 && self.steps.iter().all(|step| step.load.len() <= 1)
    }

    /// The peak number of groups without a running coordinator.
    #[must_use]
    pub fn unserved(&self) -> u32 {
        let steps = self.steps.iter().map(|step| step.unserved);
        steps.max().unwrap_or_default()
    }

    /// Computes the metrics for comparing this plan with others.
    #[must_use]
    pub fn cost(&self) -> Cost {
        let mut times: BTreeMap<&Arc<str>, u32> = BTreeMap::new();
        for moved in self.steps.iter().flat_map(|step| &step.moved) {
            *times.entry(&moved.group_id).or_default() += 1;
        }
        let mut fullest: Option<(Arc<str>, u32)> = None;
        for load in self.steps.iter().flat_map(|step| &step.load) {
            if fullest.as_ref().is_none_or(|(_, most)| load.groups() > *most) {
                fullest = Some((load.broker.clone(), load.groups()));
            }
        }
        let end = self.steps.last().map_or(&self.load, |step| &step.load);
        let end = end.iter().map(Load::groups);
        Cost {
            moves: self.moves,
            max_group_moves: times.values().copied().max().unwrap_or_default(),
            fullest,
            end: (end.clone().max().unwrap_or_default(), end.min().unwrap_or_default()),
        }
    }
}
