//! The state of groups and consumers, in the same terms for both systems.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::base::collect::grouped;
use crate::client::{Consumer, State};
use crate::sim::{Simulation, System};

pub(super) type ByGroup = BTreeMap<Arc<str>, Vec<ConsumerStatus>>;

/// The state of a simulated consumer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsumerStatus {
    /// The consumer's id.
    pub id: Arc<str>,
    /// The state as the consumer sees it.
    pub state: State,
    /// Whether it is stable, and a member at the group's running coordinator.
    pub reading: bool,
}

impl ConsumerStatus {
    /// Whether it is running, and has yet to find its coordinator or to get an assignment.
    #[must_use]
    pub const fn is_rejoining(&self) -> bool {
        !self.reading
            && matches!(
                self.state,
                State::Stable | State::Rediscovering | State::Rebalancing
            )
    }
}

pub(super) fn consumers(simulation: &Simulation) -> ByGroup {
    let consumers = simulation
        .clients()
        .iter()
        .map(|(_, consumer)| (&consumer.settings().group, consumer));
    let groups = grouped(consumers).into_iter();
    groups
        .map(|(group, consumers)| {
            (
                group.clone(),
                of_group(simulation.system(), group, consumers),
            )
        })
        .collect()
}

pub(super) fn of_group<'c>(
    system: &System,
    group: &str,
    consumers: impl IntoIterator<Item = &'c Consumer>,
) -> Vec<ConsumerStatus> {
    let (broker, members) = (coordinator(system, group), members(system, group));
    let status = |consumer: &Consumer| ConsumerStatus {
        id: consumer.id().clone(),
        state: consumer.state(),
        reading: consumer.state() == State::Stable
            && consumer.coordinator().map(|id| &**id) == broker
            && members.contains(consumer.member_id()),
    };
    consumers.into_iter().map(status).collect()
}

/// The broker to which the group's clients are routed. It may be down.
pub(super) fn coordinator<'s>(system: &'s System, group: &str) -> Option<&'s str> {
    match system {
        System::Kaas(cluster) => cluster.coordinator(group),
        System::Kafka(cluster) => cluster.leader(group).map(|id| &**id),
    }
}

pub(super) fn group_state(system: &System, group: &str) -> Option<&'static str> {
    let broker = Some(coordinator(system, group)?);
    Some(match system {
        System::Kaas(cluster) => cluster.group(group, broker)?.state().as_str(),
        System::Kafka(cluster) => cluster.group(group, broker)?.state().as_str(),
    })
}

/// The member ids at the group's coordinator.
pub(super) fn members(system: &System, group: &str) -> BTreeSet<Arc<str>> {
    let broker = coordinator(system, group);
    let members = match system {
        System::Kaas(cluster) => cluster.group(group, broker).map(|group| group.members()),
        System::Kafka(cluster) => cluster.group(group, broker).map(|group| group.members()),
    };
    members.into_iter().flatten().collect()
}
