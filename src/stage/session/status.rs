//! The state of groups and consumers, in the same terms for both systems.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::collect::{Collect, grouped};
use orrery_model::client::{Consumer, State};
use orrery_model::sim::{Simulation, System};

use crate::view::inspect::{Activity, CoordinatorView};

pub(crate) type ByGroup = BTreeMap<Arc<str>, Vec<ConsumerStatus>>;

/// The state of a simulated consumer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsumerStatus {
    /// The consumer's id.
    pub id: Arc<str>,
    /// The state as the consumer sees it.
    pub state: State,
    /// Whether it is stable, and a member at the group's running coordinator.
    pub reading: bool,
    /// What it is doing.
    pub activity: Activity,
}

impl ConsumerStatus {
    /// Whether it is running, and has yet to find its coordinator or to get an assignment.
    #[must_use]
    pub const fn is_rejoining(&self) -> bool {
        !self.reading
            && matches!(self.state, State::Stable | State::Rediscovering | State::Rebalancing)
    }
}

pub fn consumers(simulation: &Simulation) -> ByGroup {
    let consumers =
        simulation.clients().iter().map(|(_, consumer)| (&consumer.settings().group, consumer));
    let groups = grouped(consumers).into_iter();
    groups
        .map(|(group, consumers)| (group.clone(), of_group(simulation.system(), group, consumers)))
        .into_map()
}

pub(super) fn of_group<'c>(
    system: &System,
    group: &str,
    consumers: impl IntoIterator<Item = &'c Consumer>,
) -> Vec<ConsumerStatus> {
    let coordinator = CoordinatorView::new(system, group);
    let status = |consumer: &Consumer| ConsumerStatus {
        id: consumer.id().clone(),
        state: consumer.state(),
        reading: consumer.state() == State::Stable && coordinator.is_connected(consumer),
        activity: coordinator.activity(consumer),
    };
    consumers.into_iter().map(status).collect()
}

pub(super) fn group_state(system: &System, group: &str) -> Option<&'static str> {
    Some(system.cluster().group_state(group)?.as_str())
}
