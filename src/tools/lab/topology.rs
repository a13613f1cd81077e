//! The brokers, topics and partition leaders that clients see.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kafka_protocol::ResponseError;
use orrery_model::base::cast::usize_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::api::consumer_group::TopicId;
use orrery_model::protocol::api::node_id;
use orrery_model::sim::System;
use orrery_model::{kaas, kafka};
use serde::Serialize;
use uuid::Uuid;

use super::records::PartitionKey;

pub(super) const LOOPBACK: &str = "127.0.0.1";
pub(super) const OFFSETS_TOPIC: &str = "__consumer_offsets";

/// A broker of a lab.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Broker {
    /// The id that steps use.
    pub id: Arc<str>,
    /// The id that clients see.
    pub node_id: i32,
    /// Whether it is running.
    pub up: bool,
}

#[derive(Default)]
pub(super) struct Topology {
    pub(super) brokers: Vec<Broker>,
    /// The running brokers, and the stopped ones that the cluster has yet to notice.
    pub(super) unfenced: BTreeSet<i32>,
    pub(super) controller: i32,
    pub(super) topics: BTreeMap<Arc<str>, Topic>,
    /// Includes deleted topics, because a member may still report their partitions.
    pub(super) topic_ids: BTreeMap<Uuid, TopicId>,
    /// The replication factors that clients have chosen.
    pub(super) factors: BTreeMap<Arc<str>, usize>,
    /// The advertised host, if it is not [`LOOPBACK`].
    pub(super) host: Option<String>,
    ports: BTreeMap<i32, u16>,
}

pub(super) struct Topic {
    pub(super) id: Uuid,
    pub(super) partitions: Vec<Partition>,
}

#[derive(Clone)]
pub(super) struct Partition {
    pub(super) leader: Option<i32>,
    pub(super) replicas: Vec<i32>,
    /// The replicas that have left the ISR. Those of fenced brokers are out of sync in any case.
    pub(super) out_of_sync: Vec<i32>,
    /// The eligible leader replicas.
    pub(super) elr: Vec<i32>,
}

impl Partition {
    /// Keeps the first replicas. The leader stays one, because records survive every failure.
    fn limit_replicas(&mut self, factor: usize) {
        self.replicas.truncate(factor);
        if let Some(leader) = self.leader.filter(|leader| !self.replicas.contains(leader)) {
            self.replicas.pop();
            self.replicas.push(leader);
        }
        self.elr.retain(|id| self.replicas.contains(id));
    }
}

impl Topology {
    pub(super) fn update(&mut self, system: &System) {
        let live = system.cluster().live_brokers();
        let broker = |id: Arc<str>| Broker { node_id: node(&id), up: live.contains(&id), id };
        self.brokers = system.cluster().all_brokers().into_iter().map(broker).collect();
        self.brokers.order_by_key(|broker| broker.node_id);
        self.unfenced = live.iter().map(|id| node(id)).into_set();
        // Every broker accepts topic changes, so any running one will do.
        self.controller = self.unfenced.first().copied().unwrap_or(-1);
        self.topics.clear();
        match system {
            System::Kaas(cluster) => self.read_kaas(cluster),
            System::Kafka(cluster) => self.read_kafka(cluster),
        }
    }

    /// Leaders come from the loaded assignment or, for a new partition, from the file.
    fn read_kaas(&mut self, cluster: &kaas::cluster::Cluster) {
        let views = cluster.file_view().into_iter().chain(cluster.in_force());
        let mut leaders = BTreeMap::new();
        for entry in views.flat_map(|view| &view.assignment().partitions) {
            leaders.insert((entry.topic.as_str(), entry.partition), node(&entry.broker));
        }
        let fallback = self.controller;
        for (name, count) in cluster.topics() {
            let partitions = (0..).take(usize_of(count)).map(|index| {
                let leader = leaders.get(&(&**name, index)).copied().unwrap_or(fallback);
                Partition {
                    leader: Some(leader),
                    replicas: vec![leader],
                    out_of_sync: Vec::new(),
                    elr: Vec::new(),
                }
            });
            self.add_topic(first_id(name), partitions.collect());
        }
        if let Some(assignment) = cluster.in_force().map(|view| view.assignment()) {
            self.controller = node(&assignment.controller);
            let listed = assignment.brokers.iter().filter(|row| row.health != Health::Dead);
            self.unfenced.extend(listed.map(|row| node(&row.id)));
        }
    }

    /// The simulation elects leaders for the offsets topic only. Other topics follow its partitions.
    fn read_kafka(&mut self, cluster: &kafka::cluster::Cluster) {
        let offsets = (0..).zip(cluster.offsets_leaders()).map(|(index, leader)| {
            let (replicas, sets) = (cluster.replicas(index), cluster.replica_sets(index));
            let is_out = |id: &&Arc<str>| sets.is_some_and(|sets| !sets.isr.contains(id));
            Partition {
                leader: leader.as_deref().map(node),
                replicas: replicas.iter().map(|id| node(id)).collect(),
                out_of_sync: replicas.iter().filter(is_out).map(|id| node(id)).collect(),
                elr: sets.iter().flat_map(|sets| &sets.elr).map(|id| node(id)).collect(),
            }
        });
        let offsets: Vec<_> = offsets.collect();
        self.unfenced.extend(offsets.iter().filter_map(|partition| partition.leader));
        for (name, count) in cluster.topics() {
            let id = cluster.topic_id(name).unwrap_or_else(|| first_id(name));
            self.add_topic(id, offsets.iter().cycle().take(usize_of(count)).cloned().collect());
        }
        self.add_topic(first_id(OFFSETS_TOPIC), offsets);
    }

    fn add_topic(&mut self, topic: TopicId, mut partitions: Vec<Partition>) {
        if let Some(&factor) = self.factors.get(&topic.name) {
            partitions.iter_mut().for_each(|partition| partition.limit_replicas(factor));
        }
        let id = Uuid::from_u128(topic.uuid());
        self.topics.insert(topic.name.clone(), Topic { id, partitions });
        self.topic_ids.insert(id, topic);
    }

    /// The name of the existing topic with this id.
    pub(super) fn topic_name(&self, id: Uuid) -> Option<&Arc<str>> {
        let name = &self.topic_ids.get(&id)?.name;
        (self.topics.get(name)?.id == id).then_some(name)
    }

    /// A request's topic, which newer versions give by id.
    pub(super) fn resolve<'n>(
        &'n self,
        name: &'n str,
        id: Option<Uuid>,
    ) -> Result<&'n str, ResponseError> {
        id.map_or(Ok(name), |id| {
            self.topic_name(id).map(|name| &**name).ok_or(ResponseError::UnknownTopicId)
        })
    }

    pub(super) fn partition(&self, (topic, index): &PartitionKey) -> Option<&Partition> {
        self.topics.get(topic)?.partitions.get(usize::try_from(*index).ok()?)
    }

    /// The broker that leads a partition. It may be down.
    pub(super) fn leader(&self, key: &PartitionKey) -> Option<&Broker> {
        let leader = self.partition(key)?.leader?;
        self.brokers.iter().find(|broker| broker.node_id == leader)
    }

    /// As in Kafka, the replication factor caps `min.insync.replicas`.
    pub(super) fn lacks_replicas(&self, partition: &Partition, min_isr: usize) -> bool {
        let in_sync = partition.replicas.iter().filter(|node| self.unfenced.contains(node));
        in_sync.count() < min_isr.min(partition.replicas.len())
    }

    pub(super) fn host(&self) -> &str {
        self.host.as_deref().unwrap_or(LOOPBACK)
    }

    pub(super) fn set_port(&mut self, broker: &str, port: u16) {
        self.ports.insert(node(broker), port);
    }

    pub(super) fn port(&self, node: i32) -> Option<i32> {
        self.ports.get(&node).copied().map(i32::from)
    }

    /// The node id and port of each broker that metadata lists.
    pub(super) fn endpoints(&self) -> impl Iterator<Item = (i32, i32)> {
        self.unfenced.iter().filter_map(|node| Some((*node, self.port(*node)?)))
    }

    /// The key of a partition's records, if the broker leads it.
    pub(super) fn led_by(
        &self,
        broker: &str,
        topic: &str,
        index: i32,
    ) -> Result<PartitionKey, ResponseError> {
        let find = || {
            let (name, topic) = self.topics.get_key_value(topic)?;
            Some((name, topic.partitions.get(usize::try_from(index).ok()?)?))
        };
        match find() {
            Some((name, partition)) if partition.leader == Some(node(broker)) => {
                Ok((name.clone(), index))
            }
            Some(_) => Err(ResponseError::NotLeaderOrFollower),
            None => Err(ResponseError::UnknownTopicOrPartition),
        }
    }
}

fn node(broker: &str) -> i32 {
    node_id(broker).parse().unwrap_or_default()
}

fn first_id(name: &str) -> TopicId {
    TopicId { name: name.into(), incarnation: 0 }
}
