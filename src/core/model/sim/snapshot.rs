//! The state of a simulation in one shape for both systems.

use std::sync::Arc;

use super::System;
use crate::assignor::Partition;
use crate::base::cast::u32_of;
use crate::base::time::Millis;
use crate::client::{Clients, Consumer, State};
use crate::kaas::assignment::Health;
use crate::protocol::Cluster;
use crate::protocol::api::consumer_group::GroupType;
use crate::protocol::handler::Deadline;

/// Brokers, groups, clients and timers at one virtual time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// Virtual time in ms.
    pub at: Millis,
    /// Brokers in slot order.
    pub brokers: Vec<BrokerSnapshot>,
    /// Every group known to a broker or a client, sorted by id.
    pub groups: Vec<GroupSnapshot>,
    /// Simulated clients, sorted by id.
    pub clients: Vec<ClientSnapshot>,
    /// Pending broker timers, earliest first.
    pub next: Vec<Deadline>,
}

/// The state of a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerSnapshot {
    /// The broker id.
    pub id: Arc<str>,
    /// The state of its process.
    pub health: Health,
    /// Whether it is kaas' controller.
    pub controller: bool,
    /// The `assignment.json` version that it has loaded. `None` in Kafka and before the first load.
    pub version: Option<i64>,
}

/// The state of a consumer group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupSnapshot {
    /// The group id.
    pub id: Arc<str>,
    /// The coordinator, by `assignment.json` in kaas and by partition leadership in Kafka.
    pub coordinator: Option<Arc<str>>,
    /// Brokers that have it in memory.
    pub resident_on: Vec<Arc<str>>,
    /// The group state at the coordinator. `None` if the coordinator has not loaded the group.
    pub state: Option<&'static str>,
    /// The group type at the coordinator.
    pub group_type: GroupType,
    /// The generation or group epoch at the coordinator.
    pub generation_id: i32,
    /// The member count at the coordinator.
    pub members: u32,
}

/// The state of a simulated consumer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientSnapshot {
    /// The client's id.
    pub id: Arc<str>,
    /// The group id.
    pub group: Arc<str>,
    /// The consumer state.
    pub state: State,
    /// The coordinator that it last discovered.
    pub coordinator: Option<Arc<str>>,
    /// The partitions that it consumes.
    pub reads: Vec<Partition>,
    /// The name of the last error code that it received.
    pub last_error: Option<&'static str>,
}

impl Snapshot {
    pub(crate) fn of(system: &System, clients: &Clients) -> Self {
        let cluster = system.cluster();
        let live = cluster.live_brokers();
        let mut groups = cluster.all_groups();
        // A client's group is listed even while no broker has it.
        groups.extend(clients.iter().map(|(_, client)| client.settings().group.clone()));
        let groups = groups.into_iter();
        Self {
            at: cluster.now(),
            brokers: brokers(system, &live),
            groups: groups.map(|id| GroupSnapshot::of(cluster, id, &live)).collect(),
            clients: clients.iter().map(ClientSnapshot::of).collect(),
            next: cluster.timers().map(Deadline::named).collect(),
        }
    }
}

fn brokers(system: &System, live: &[Arc<str>]) -> Vec<BrokerSnapshot> {
    let broker = |id: Arc<str>, is_draining| BrokerSnapshot {
        health: match (live.contains(&id), is_draining) {
            (false, _) => Health::Dead,
            (true, true) => Health::Draining,
            (true, false) => Health::Alive,
        },
        controller: false,
        version: None,
        id,
    };
    let Ok(cluster) = system.kaas() else {
        let ids = system.cluster().all_brokers().into_iter();
        return ids.map(|id| broker(id, false)).collect();
    };
    let (views, _) = cluster.views_by(cluster.reference(), [].iter());
    let brokers = views.into_iter().map(|view| BrokerSnapshot {
        controller: view.controller,
        version: view.applied_version,
        ..broker(view.id, view.draining)
    });
    brokers.collect()
}

impl GroupSnapshot {
    fn of(cluster: &dyn Cluster, id: Arc<str>, live: &[Arc<str>]) -> Self {
        let coordinator = cluster.coordinator_of(&id);
        let on = |broker: &Arc<str>| cluster.resident_group_on(&id, broker);
        let group = coordinator.as_ref().and_then(on);
        let group = group.as_deref();
        Self {
            resident_on: live.iter().filter(|broker| on(broker).is_some()).cloned().collect(),
            state: group.map(|group| group.state().as_str()),
            group_type: group.map(|group| group.group_type()).unwrap_or_default(),
            generation_id: group.map_or(0, |group| group.generation()),
            members: group.map_or(0, |group| u32_of(group.member_count())),
            coordinator,
            id,
        }
    }
}

impl ClientSnapshot {
    fn of((id, consumer): (&Arc<str>, &Consumer)) -> Self {
        Self {
            id: id.clone(),
            group: consumer.settings().group.clone(),
            state: consumer.state(),
            coordinator: consumer.coordinator().cloned(),
            reads: consumer.positions().partitions().cloned().collect(),
            last_error: consumer.last_error().map(|error| error.as_str()),
        }
    }
}
