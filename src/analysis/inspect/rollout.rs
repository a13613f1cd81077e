//! Plans rollouts that start from a simulated cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::sync::Arc;

use super::offset_rows;
use crate::analysis::plan::{
    self, Active, BrokerSelection, Change, Cost, Order, PlanInput, Rollout, ShutdownMode,
};
use crate::base::cast::u32_of;
use crate::base::error::ModelError;
use crate::kaas::assignment::{Assignment, Health};
use crate::kaas::cluster::Cluster;
use crate::kaas::command::Setup;
use crate::protocol::rules::Rules;

/// The starting point of a rollout: a cluster's entries and active groups, with every broker alive.
#[derive(Debug)]
pub struct RolloutStart {
    /// Broker ids in slot order.
    pub brokers: Vec<Arc<str>>,
    /// All known groups.
    pub groups: BTreeSet<Arc<str>>,
    /// The groups that are in some broker's memory, each with the number of partitions it has offsets for.
    pub active: BTreeMap<String, u32>,
    /// The id that an added broker would get.
    pub next_broker: String,
    /// The assignment, with every broker alive.
    pub assignment: Assignment,
    /// The setup to simulate with.
    pub setup: Setup,
}

impl RolloutStart {
    /// `None` if the cluster has no assignment, no groups or fewer than two brokers.
    #[must_use]
    pub fn new(cluster: &Cluster, rules: Rules) -> Option<Self> {
        let mut assignment = (**cluster.reference()?.assignment()).clone();
        for broker in &mut assignment.brokers {
            broker.health = Health::Alive;
        }
        let brokers: BTreeSet<Arc<str>> = assignment
            .brokers
            .iter()
            .map(|broker| Arc::from(broker.id.as_str()))
            .collect();
        let active = cluster
            .group_views()
            .into_iter()
            .filter(|group| !group.resident_on.is_empty())
            .map(|group| {
                let offsets = cluster.group_offsets(&group.id, group.coordinator.as_deref());
                (group.id.to_string(), u32_of(offset_rows(&offsets).len()))
            });
        let start = Self {
            brokers: brokers.into_iter().collect(),
            groups: cluster.group_ids().iter().cloned().collect(),
            active: active.collect(),
            next_broker: next_broker_id(cluster),
            assignment,
            setup: Setup {
                rules,
                ..Setup::default()
            },
        };
        (start.brokers.len() > 1 && !start.groups.is_empty()).then_some(start)
    }

    /// The slot of a broker that exists at the start.
    #[must_use]
    pub fn slot(&self, broker: &str) -> Option<usize> {
        self.brokers.iter().position(|id| **id == *broker)
    }

    /// Searches for the order of a rolling restart, one drained broker at a time, that moves the fewest groups.
    #[must_use]
    pub fn cheapest_order(&self) -> Option<Order> {
        let restart = Change::Restart {
            restart: BrokerSelection::These(self.brokers.iter().map(ToString::to_string).collect()),
            how: ShutdownMode::Drain,
            batch: NonZeroU32::MIN,
        };
        self.with_input(|input| plan::cheapest_order(input, &[restart], &self.setup).ok()?)
    }

    /// The totals of a rollout; faster than [`Self::rollout`].
    ///
    /// # Errors
    /// If a change is not possible in this cluster.
    pub fn cost(&self, changes: &[Change]) -> Result<Cost, ModelError> {
        let plan = plan::plan(
            &self.assignment,
            &self.groups,
            changes,
            &self.active_groups(),
            &self.setup,
        )?;
        Ok(plan.cost())
    }

    /// Every step of a rollout, and its cost under the other rule variants.
    ///
    /// # Errors
    /// If a change is not possible in this cluster.
    pub fn rollout(&self, changes: &[Change]) -> Result<Rollout, ModelError> {
        self.with_input(|input| plan::rollout_as_given(input, changes, &self.setup))
    }

    fn active_groups(&self) -> Active {
        Active::These(self.active.keys().cloned().collect())
    }

    fn with_input<T>(&self, run: impl FnOnce(&PlanInput<'_>) -> T) -> T {
        let partitions = self.active.iter().map(|(id, count)| (id.as_str(), *count));
        run(&PlanInput {
            assignment: &self.assignment,
            groups: &self.groups,
            partitions: &partitions.collect(),
            active: &self.active_groups(),
        })
    }
}

/// An id for a new broker: the first broker's prefix, and the highest number in use plus one.
#[must_use]
pub fn next_broker_id(cluster: &Cluster) -> String {
    let processes = cluster.broker_ids();
    let assigned = cluster
        .reference()
        .map(|view| view.brokers().ids())
        .unwrap_or_default();
    let mut ids = assigned
        .iter()
        .map(String::as_str)
        .chain(processes.iter().map(|id| &**id));
    let numbers = ids
        .clone()
        .filter_map(|id| id.strip_prefix(prefix(id))?.parse::<u32>().ok());
    let next = numbers.max().map_or(0, |highest| highest.saturating_add(1));
    format!("{}{next}", ids.next().map_or("kaas-", prefix))
}

fn prefix(id: &str) -> &str {
    id.trim_end_matches(|c: char| c.is_ascii_digit())
}
