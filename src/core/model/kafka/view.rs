//! Read-only queries on a Kafka cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::cluster::{Broker, Cluster};
use super::config::Config;
use super::consumer::ConsumerGroup;
use super::coordinator::offsets_partition;
use super::group::Group;
use super::isr::ReplicaSets;
use super::offsets::partition_offset;
use super::shard::Shard;
use super::store::{Offsets, Store};
use super::topics::TopicMetadata;
use crate::base::cast::{u32_of, usize_of};
use crate::protocol::Elections;
use crate::protocol::api::consumer_group::{
    DescribedConsumerGroup, GroupType, PROTOCOL_TYPE, TopicId,
};
use crate::protocol::api::{ApiKey, Bytes, JoinedMember};
use crate::protocol::event::PartitionOffset;
use crate::protocol::group::{GroupState, Member, ResidentGroup};

/// A read-only view of a group in one broker's memory.
#[derive(Clone, Copy, Debug)]
pub struct GroupView<'g> {
    group: AnyGroup<'g>,
    store: &'g Store,
    config: &'g Config,
    topics: &'g TopicMetadata,
}

#[derive(Clone, Copy, Debug)]
enum AnyGroup<'g> {
    Classic(&'g Group),
    Consumer(&'g ConsumerGroup),
}

impl Cluster {
    /// Returns the ids of all brokers, sorted.
    pub fn broker_ids(&self) -> impl Iterator<Item = &Arc<str>> {
        self.brokers.keys()
    }

    /// Returns the topics and their partition counts, sorted by name.
    pub fn topics(&self) -> impl Iterator<Item = (&Arc<str>, u32)> {
        self.topics.counts.iter().map(|(topic, partitions)| (topic, *partitions))
    }

    /// Returns the id of an existing topic.
    #[must_use]
    pub fn topic_id(&self, name: &str) -> Option<TopicId> {
        self.topics.id(name)
    }

    /// Returns the ids of the running brokers, sorted.
    pub fn live(&self) -> impl Iterator<Item = &Arc<str>> {
        let live = self.brokers.iter().filter(|(_, broker)| broker.up);
        live.map(|(id, _)| id)
    }

    /// Returns whether the broker is barred from leading partitions until it restarts.
    #[must_use]
    pub fn is_demoted(&self, broker: &str) -> bool {
        self.brokers.get(broker).is_some_and(|broker| broker.demoted)
    }

    /// Returns the number of requests awaiting a response.
    #[must_use]
    pub fn waiting(&self) -> u64 {
        self.out.waiting()
    }

    /// Returns the offsets partition of a group id or transactional id.
    #[must_use]
    pub fn partition(&self, key: &str) -> u32 {
        offsets_partition(key, u32_of(self.leaders.len()))
    }

    /// Returns the key's coordinator: the leader of its offsets partition.
    #[must_use]
    pub fn leader(&self, key: &str) -> Option<&Arc<str>> {
        self.leaders.get(usize_of(self.partition(key)))?.as_ref()
    }

    /// Returns the leader of each offsets partition.
    #[must_use]
    pub fn offsets_leaders(&self) -> &[Option<Arc<str>>] {
        &self.leaders
    }

    /// Returns the replicas of an offsets partition, with the preferred leader first.
    #[must_use]
    pub fn replicas(&self, partition: u32) -> &[Arc<str>] {
        self.replicas.get(usize_of(partition)).map_or(&[], Vec::as_slice)
    }

    /// The ISR and ELR of an offsets partition.
    pub fn replica_sets(&self, partition: u32) -> Option<&ReplicaSets<Arc<str>>> {
        self.replica_sets.get(usize_of(partition))
    }

    /// Returns whether failed leaders are replaced automatically.
    #[must_use]
    pub const fn elections(&self) -> Elections {
        self.elections
    }

    /// Returns the running brokers that consider themselves the group's coordinator, sorted.
    #[must_use]
    pub fn claimants(&self, group: &str) -> Vec<Arc<str>> {
        let partition = self.partition(group);
        let claims =
            |broker: &Broker| broker.up && broker.coordinator.shards.contains_key(&partition);
        let claimants = self.brokers.iter().filter(|(_, broker)| claims(broker));
        claimants.map(|(id, _)| id.clone()).collect()
    }

    /// Returns `group.consumer.session.timeout.ms`.
    pub const fn consumer_session_timeout_ms(&self) -> u32 {
        self.config.group_consumer_session_timeout_ms
    }

    /// Returns a group in the memory of `broker`, which defaults to its coordinator.
    #[must_use]
    pub fn group(&self, id: &str, broker: Option<&str>) -> Option<GroupView<'_>> {
        let broker = match broker {
            Some(broker) => self.brokers.get(broker)?,
            None => self.brokers.get(self.leader(id)?)?,
        };
        let shard = broker.coordinator.shards.get(&self.partition(id))?;
        Some(GroupView {
            group: match shard.group(id) {
                Some(group) => AnyGroup::Classic(group),
                None => AnyGroup::Consumer(shard.consumer_group(id)?),
            },
            config: &broker.coordinator.config,
            topics: broker.isolated.as_ref().unwrap_or(&self.topics),
            store: &shard.store,
        })
    }

    /// Returns the key's coordinator according to broker `via`. An isolated former leader still
    /// returns itself.
    #[must_use]
    pub fn leader_via(&self, key: &str, via: &str) -> Option<&Arc<str>> {
        let partition = self.partition(key);
        let own = self.brokers.get_key_value(via).filter(|(_, broker)| {
            broker.isolated.is_some() && broker.coordinator.shards.contains_key(&partition)
        });
        own.map(|(id, _)| id).or_else(|| self.leader(key))
    }

    /// Returns the groups in any broker's memory, and those that await an automatic election.
    #[must_use]
    pub fn group_ids(&self) -> BTreeSet<Arc<str>> {
        let brokers = self.broker_ids();
        let mut ids: BTreeSet<_> = brokers.flat_map(|broker| self.resident(broker)).collect();
        if self.elections == Elections::Auto {
            ids.extend(self.logs.values().flat_map(Store::group_ids).cloned());
        }
        ids
    }

    /// Returns the groups in one broker's memory.
    #[must_use]
    pub fn resident(&self, broker: &str) -> BTreeSet<Arc<str>> {
        let shards = self
            .brokers
            .get(broker)
            .into_iter()
            .flat_map(|broker| broker.coordinator.shards.values());
        shards.flat_map(Shard::group_ids).cloned().collect()
    }
}

impl<'g> GroupView<'g> {
    fn id(&self) -> &'g str {
        match self.group {
            AnyGroup::Classic(group) => &group.id,
            AnyGroup::Consumer(group) => &group.id,
        }
    }

    const fn classic(&self) -> Option<&'g Group> {
        match self.group {
            AnyGroup::Classic(group) => Some(group),
            AnyGroup::Consumer(_) => None,
        }
    }

    /// Returns the member ids that were issued but not yet used to join, sorted.
    #[must_use]
    pub fn pending_members(&self) -> Vec<Arc<str>> {
        let pending = self.classic().into_iter();
        pending.flat_map(|group| group.pending.keys().cloned()).collect()
    }
}

impl ResidentGroup for GroupView<'_> {
    fn group_type(&self) -> GroupType {
        match self.group {
            AnyGroup::Classic(_) => GroupType::Classic,
            AnyGroup::Consumer(_) => GroupType::Consumer,
        }
    }

    fn state(&self) -> GroupState {
        match self.group {
            AnyGroup::Classic(group) => group.state(),
            AnyGroup::Consumer(group) => group.state(),
        }
    }

    fn generation(&self) -> i32 {
        match self.group {
            AnyGroup::Classic(group) => group.generation,
            AnyGroup::Consumer(group) => group.epoch,
        }
    }

    fn protocol_type(&self) -> Option<&str> {
        match self.group {
            AnyGroup::Classic(group) => group.protocol_type.as_deref(),
            AnyGroup::Consumer(_) => Some(PROTOCOL_TYPE),
        }
    }

    fn protocol_name(&self) -> Option<&str> {
        match self.group {
            AnyGroup::Classic(group) => group.protocol.as_deref(),
            AnyGroup::Consumer(group) => Some(group.assignor(self.config).as_str()),
        }
    }

    fn leader(&self) -> Option<&str> {
        self.classic()?.leader.as_deref()
    }

    fn member_count(&self) -> usize {
        match self.group {
            AnyGroup::Classic(group) => group.members.iter().len(),
            AnyGroup::Consumer(group) => group.member_count(),
        }
    }

    fn members(&self) -> Vec<Member<'_>> {
        let group = match self.group {
            AnyGroup::Classic(group) => group,
            AnyGroup::Consumer(group) => return group.member_views(),
        };
        let members = group.members.iter().map(|member| Member {
            id: &member.id,
            client_id: &member.client_id,
            instance: member.instance.as_deref(),
            pending_request: match (&member.join, &member.sync) {
                (Some(_), _) => Some(ApiKey::JoinGroup),
                (None, sync) => sync.as_ref().map(|_| ApiKey::SyncGroup),
            },
            protocols: &member.protocols,
        });
        members.collect()
    }

    fn joined_members(&self) -> Vec<JoinedMember> {
        self.classic().map(Group::leader_member_list).unwrap_or_default()
    }

    fn assignments(&self) -> BTreeMap<Arc<str>, Bytes> {
        self.classic().map(Group::assignments).unwrap_or_default()
    }

    fn consumer_group(&self) -> Option<DescribedConsumerGroup> {
        match self.group {
            AnyGroup::Classic(_) => None,
            AnyGroup::Consumer(group) => Some(group.describe(self.config, self.topics)),
        }
    }

    fn offsets(&self) -> Vec<PartitionOffset> {
        all(&self.store.offsets(self.id()))
    }

    fn pending_offsets(&self) -> Vec<(i64, Vec<PartitionOffset>)> {
        let producers = self.store.pending(self.id()).into_iter();
        producers.map(|(producer, offsets)| (producer, all(offsets))).collect()
    }
}

fn all(offsets: &Offsets) -> Vec<PartitionOffset> {
    offsets.iter().map(|(at, offset)| partition_offset(at, Some(offset.offset))).collect()
}
