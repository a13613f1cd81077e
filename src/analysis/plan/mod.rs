//! Which groups a change of brokers moves, step by step, and back.

pub mod bill;
mod kinds;
mod play;
mod rollout;

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::sync::Arc;

use serde::Serialize;

use self::bill::Impact;
use self::kinds::{Groups, Kinds, cycle};
use self::play::play;
pub use self::rollout::{Known, Order, Rollout, Wrong, cheapest_order, rollout, rollout_as_given};
use crate::base::error::ModelError;
use crate::base::messages::Message;
use crate::kaas::assignment::Assignment;
use crate::kaas::command::Setup;
use crate::kaas::movement::Move;

/// A change of brokers or of their rules.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", untagged)]
pub enum Change {
    /// One batch after the other: goes down, comes back.
    Restart {
        /// `"all"` in slot order, or these in this order.
        restart: Which,
        /// Whether it announces its shutdown first.
        how: How,
        /// So many at a time: they go down together and come back together.
        batch: NonZeroU32,
    },
    /// Several at a time: those of a round go down together and come back together.
    Rounds {
        /// The brokers of each round.
        rounds: Vec<Vec<String>>,
        /// Whether they announce their shutdown first.
        how: How,
    },
    /// Crashes and stays down.
    Down {
        /// The broker.
        down: String,
    },
    /// Announces its shutdown and stays up.
    Drain {
        /// The broker.
        drain: String,
    },
    /// A new broker joins.
    Add {
        /// Its id.
        add: String,
    },
    /// A broker leaves for good.
    Remove {
        /// Its id.
        remove: String,
    },
    /// From then on all brokers follow another variant of a rule.
    Rule {
        /// One of [`RULES`](crate::protocol::rules::RULES).
        rule: &'static str,
        /// One of its variants.
        variant: &'static str,
    },
}

/// Which brokers a restart goes through.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Which {
    /// `"all"`.
    All(AllWord),
    /// These, in this order.
    These(Vec<String>),
}

/// The word `all`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum AllWord {
    /// Every broker that runs, in slot order.
    All,
}

/// How a broker goes down.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum How {
    /// Its report ends with it: its entries are dropped, the hash answers.
    #[default]
    Crash,
    /// It still reports while it drains: its entries are re-picked.
    Drain,
}

/// Which groups have members. A volume shows no memory, so this is an assumption.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Active {
    /// Groups with an entry; groups on the hash tier are quiet.
    #[default]
    Entries,
    /// All groups.
    All,
    /// These.
    These(BTreeSet<String>),
}

/// What the changes do, step by step.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Plan {
    /// What was assumed about who has members.
    #[serde(serialize_with = "Message::as_text")]
    pub assumption: Message,
    /// Groups looked at.
    pub groups: u32,
    /// Groups that have another coordinator at the end than at the start, by group id.
    pub moved: Vec<Move>,
    /// The steps.
    pub steps: Vec<PlanStep>,
    /// Moves of all steps together: a group that goes and returns counts twice.
    pub moves: u32,
    /// Groups that move in at least one step.
    pub touched: u32,
    /// Groups per coordinator before the first step.
    pub load: Vec<Load>,
    /// What all steps cost the consumers.
    pub bill: Impact,
}

/// One step and what it moves.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PlanStep {
    /// Stable code of what is done.
    pub code: &'static str,
    /// What is done, as a sentence.
    #[serde(serialize_with = "Message::as_text")]
    pub action: Message,
    /// The brokers it is done to; none where a rule changes.
    pub brokers: Vec<String>,
    /// Assignment version after it; `None` if there is none that can be read.
    #[serde(serialize_with = "crate::base::json::safe_or_null")]
    pub version: Option<i64>,
    /// Groups that move, by group id.
    pub moved: Vec<Move>,
    /// Groups that nobody serves after it.
    pub unserved: u32,
    /// Groups per coordinator after it.
    pub load: Vec<Load>,
    /// What it costs the consumers.
    pub bill: Impact,
}

/// How many groups a broker coordinates.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Load {
    /// The broker.
    pub broker: Arc<str>,
    /// Groups with an entry.
    pub entries: u32,
    /// Groups on the hash tier.
    pub hash: u32,
}

/// What a plan costs, in the numbers by which plans are compared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cost {
    /// Moves of all steps together.
    pub moves: u32,
    /// Moves of the group that moves most often.
    pub most_for_one: u32,
    /// The broker that coordinates most groups after any step, and how many.
    pub fullest: Option<(Arc<str>, u32)>,
    /// Groups of the fullest and of the emptiest broker at the end.
    pub end: (u32, u32),
}

impl Load {
    /// All groups that it coordinates.
    #[must_use]
    pub const fn groups(&self) -> u32 {
        self.entries.saturating_add(self.hash)
    }
}

impl Plan {
    /// Most groups that nobody serves after any step.
    #[must_use]
    pub fn unserved(&self) -> u32 {
        let steps = self.steps.iter().map(|step| step.unserved);
        steps.max().unwrap_or_default()
    }

    /// What it costs.
    #[must_use]
    pub fn cost(&self) -> Cost {
        let mut times: BTreeMap<&Arc<str>, u32> = BTreeMap::new();
        for moved in self.steps.iter().flat_map(|step| &step.moved) {
            *times.entry(&moved.group_id).or_default() += 1;
        }
        let mut fullest: Option<(Arc<str>, u32)> = None;
        for load in self.steps.iter().flat_map(|step| &step.load) {
            if fullest
                .as_ref()
                .is_none_or(|(_, most)| load.groups() > *most)
            {
                fullest = Some((load.broker.clone(), load.groups()));
            }
        }
        let end = self.steps.last().map_or(&self.load, |step| &step.load);
        let end = end.iter().map(Load::groups);
        Cost {
            moves: self.moves,
            most_for_one: times.values().copied().max().unwrap_or_default(),
            fullest,
            end: (
                end.clone().max().unwrap_or_default(),
                end.min().unwrap_or_default(),
            ),
        }
    }
}

/// Plays the changes on a cluster that starts from an assignment.
///
/// `groups` are the groups to look at, besides those with an entry. Active groups rejoin at
/// their new coordinator after every step, as clients do.
///
/// # Errors
/// A broker that is not there or is there already, too many brokers or steps.
pub fn plan(
    assignment: &Assignment,
    groups: &BTreeSet<Arc<str>>,
    changes: &[Change],
    active: &Active,
    setup: &Setup,
) -> Result<Plan, ModelError> {
    let partitions = &BTreeMap::new();
    let groups = &Groups::of(&Known {
        assignment,
        groups,
        partitions,
        active,
    });
    let cycle = cycle(assignment, changes, &setup.rules);
    whole(&Kinds::of(groups, cycle), changes, setup)
}

/// A plan with the moves of all groups.
fn whole(kinds: &Kinds<'_>, changes: &[Change], setup: &Setup) -> Result<Plan, ModelError> {
    let mut plan = play(kinds, changes, setup)?;
    plan.moved = kinds.each(&plan.moved);
    for step in &mut plan.steps {
        step.moved = kinds.each(&step.moved);
    }
    Ok(plan)
}
