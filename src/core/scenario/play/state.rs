//! The state of a cluster, as `expectGroup` and the package's `Cluster` show it.

use std::sync::Arc;

use indexmap::IndexMap;
use orrery_model::base::time::Millis;
use orrery_model::kaas::cluster::{BrokerView, GroupView};
use orrery_model::kafka::cluster as kafka;
use orrery_model::protocol::Cluster as _;
use orrery_model::protocol::api::consumer_group::{
    DescribedConsumer, GroupType, ReconciliationState, TopicPartitions,
};
use orrery_model::protocol::event::PartitionOffset;
use orrery_model::protocol::group::{GroupState, ResidentGroup};
use orrery_model::protocol::handler::Deadline;
use orrery_model::sim::System;
use serde::Serialize;

/// A cluster of either system at one moment.
#[derive(Debug, Serialize)]
#[serde(untagged)]
pub enum State {
    Kaas(ClusterState),
    Kafka(KafkaClusterState),
}

/// A kaas cluster at one moment.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ClusterState {
    /// Virtual time in ms.
    at: Millis,
    /// In slot order, and then those that `assignment.json` does not list.
    brokers: Vec<BrokerView>,
    /// Sorted by id.
    #[cfg_attr(feature = "typescript", ts(type = "(GroupView & Partial<GroupMembership>)[]"))]
    groups: Vec<GroupView>,
    /// What `kafka-consumer-groups --list` shows: the groups that any broker lists.
    listed: Vec<Arc<str>>,
    /// The pending timers, earliest first, without the intervals of the clock `auto`.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<Deadline<String>>"))]
    next: Vec<Deadline>,
}

/// An Apache Kafka cluster at one moment.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct KafkaClusterState {
    /// Virtual time in ms.
    at: Millis,
    brokers: Vec<KafkaBrokerView>,
    #[cfg_attr(
        feature = "typescript",
        ts(type = "(KafkaGroupView & Partial<LoadedGroup & ConsumerGroup>)[]")
    )]
    groups: Vec<KafkaGroupView>,
    /// The pending timers, earliest first.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<Deadline<String>>"))]
    next: Vec<Deadline>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
struct KafkaBrokerView {
    id: Arc<str>,
    up: bool,
}

/// It also has the fields of [`LoadedGroup`] while its coordinator has it in memory.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct KafkaGroupView {
    id: Arc<str>,
    /// The leader of its offsets partition, if that has one.
    coordinator: Option<String>,
    /// Its partition of `__consumer_offsets`.
    partition: u32,
    #[serde(flatten)]
    #[cfg_attr(feature = "typescript", ts(skip))]
    loaded: Option<LoadedGroup>,
}

/// A group in a broker's memory. Under the consumer protocol (KIP-848), it also has the fields of [`ConsumerGroup`].
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct LoadedGroup {
    state: GroupState,
    generation_id: i32,
    protocol_type: Option<String>,
    protocol_name: Option<String>,
    /// The leader's member id.
    leader: Option<String>,
    /// The member ids.
    members: Vec<Arc<str>>,
    /// The committed offsets by `topic/partition`. Unlike other offsets these are numbers, which are exact up to 2^53.
    #[cfg_attr(feature = "typescript", ts(type = "Record<string, number>"))]
    offsets: Offsets,
    /// The offsets of open transactions, by producer id.
    #[cfg_attr(feature = "typescript", ts(type = "Record<string, Record<string, number>>"))]
    pending_offsets: IndexMap<String, Offsets>,
    #[serde(flatten)]
    #[cfg_attr(feature = "typescript", ts(skip))]
    consumer_group: Option<ConsumerGroup>,
}

type Offsets = IndexMap<String, i64>;

/// What only a group of the consumer protocol has.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct ConsumerGroup {
    r#type: GroupType,
    /// Increases with every change that needs a new target assignment. It equals `generationId`.
    group_epoch: i32,
    /// The group epoch for which the target assignment was computed.
    assignment_epoch: i32,
    consumers: Vec<ConsumerGroupMember>,
}

/// A member of such a group, as its coordinator sees it. Partitions are listed by topic name.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
struct ConsumerGroupMember {
    member_id: Arc<str>,
    /// The `group.instance.id` of a static member.
    instance_id: Option<Arc<str>>,
    client_id: Arc<str>,
    /// The member's protocol. A group has both kinds during an online migration.
    r#type: GroupType,
    /// It is -2 while a static member has left and its partitions are reserved.
    member_epoch: i32,
    state: ReconciliationState,
    /// The partitions that it holds, including `revoking`.
    #[cfg_attr(feature = "typescript", ts(type = "Record<string, number[]>"))]
    assignment: Partitions,
    /// The partitions that it must give up before its epoch advances.
    #[cfg_attr(feature = "typescript", ts(type = "Record<string, number[]>"))]
    revoking: Partitions,
    /// The partitions that it holds once the group is Stable.
    #[cfg_attr(feature = "typescript", ts(type = "Record<string, number[]>"))]
    target_assignment: Partitions,
}

type Partitions = IndexMap<Arc<str>, Vec<i32>>;

impl State {
    #[must_use]
    pub fn of(system: &System) -> Self {
        match system {
            System::Kafka(cluster) => Self::Kafka(KafkaClusterState::of(cluster)),
            System::Kaas(cluster) => {
                let (brokers, groups) = cluster.views();
                Self::Kaas(ClusterState {
                    at: cluster.now(),
                    brokers,
                    groups,
                    listed: cluster.listed_union(),
                    next: cluster.deadlines().collect(),
                })
            }
        }
    }
}

impl KafkaClusterState {
    fn of(cluster: &kafka::Cluster) -> Self {
        let live = Vec::from_iter(cluster.live());
        let brokers = cluster
            .broker_ids()
            .map(|id| KafkaBrokerView { id: id.clone(), up: live.contains(&id) });
        let groups = cluster.group_ids().into_iter().map(|id| KafkaGroupView {
            coordinator: cluster.coordinator(&id).map(ToString::to_string),
            partition: cluster.partition(&id),
            loaded: cluster.resident_group(&id).map(|group| LoadedGroup::of(&*group)),
            id,
        });
        Self {
            at: cluster.now(),
            brokers: brokers.collect(),
            groups: groups.collect(),
            next: cluster.timers().map(Deadline::named).collect(),
        }
    }
}

impl LoadedGroup {
    pub(super) fn of(group: &dyn ResidentGroup) -> Self {
        let pending = group.pending_offsets().into_iter();
        Self {
            state: group.state(),
            generation_id: group.generation(),
            protocol_type: group.protocol_type().map(str::to_owned),
            protocol_name: group.protocol_name().map(str::to_owned),
            leader: group.leader().map(str::to_owned),
            members: group.members().iter().map(|member| member.id.clone()).collect(),
            offsets: by_partition(group.offsets()),
            pending_offsets: pending
                .map(|(producer, all)| (producer.to_string(), by_partition(all)))
                .collect(),
            consumer_group: group.consumer_group().map(|group| ConsumerGroup {
                r#type: GroupType::Consumer,
                group_epoch: group.group_epoch,
                assignment_epoch: group.assignment_epoch,
                consumers: group.members.iter().map(ConsumerGroupMember::of).collect(),
            }),
        }
    }
}

impl ConsumerGroupMember {
    fn of(member: &DescribedConsumer) -> Self {
        let by_topic =
            |topics: &TopicPartitions| {
                Partitions::from_iter(topics.iter().map(|(topic, indexes)| {
                    (topic.name.clone(), indexes.iter().copied().collect())
                }))
            };
        Self {
            member_id: member.member_id.clone(),
            instance_id: member.instance_id.clone(),
            client_id: member.client_id.clone(),
            r#type: member.member_type,
            member_epoch: member.member_epoch,
            state: member.state,
            assignment: by_topic(&member.assignment),
            revoking: by_topic(&member.revoking),
            target_assignment: by_topic(&member.target_assignment),
        }
    }
}

fn by_partition(all: Vec<PartitionOffset>) -> Offsets {
    let entry = |at: PartitionOffset| {
        (format!("{}/{}", at.topic, at.partition), at.offset.unwrap_or_default())
    };
    all.into_iter().map(entry).collect()
}
