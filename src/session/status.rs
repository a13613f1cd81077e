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
    let cluster = system.cluster();
    let (broker, group) = (cluster.coordinator(group), cluster.resident_group(group));
    let members = group.iter().flat_map(|group| group.members());
    let members: BTreeSet<_> = members.map(|member| &**member.id).collect();
    let status = |consumer: &Consumer| ConsumerStatus {
        id: consumer.id().clone(),
        state: consumer.state(),
        reading: consumer.state() == State::Stable
            && consumer.coordinator().map(|id| &**id) == broker
            && members.contains(&**consumer.member_id()),
    };
    consumers.into_iter().map(status).collect()
}

pub(super) fn group_state(system: &System, group: &str) -> Option<&'static str> {
    Some(system.cluster().group_state(group)?.as_str())
}
