//! What can be asked of a cluster.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::cluster::{Broker, Cluster};
use super::coordinator::offsets_partition;
use super::group::{Group, State};
use super::offsets::told;
use super::shard::Shard;
use super::store::{Offsets, Store};
use crate::base::cast::{u32_of, usize_of};
use crate::base::time::Millis;
use crate::protocol::event::PartitionOffset;
use crate::protocol::handler::Deadline;

/// A group in the memory of a broker.
#[derive(Clone, Copy, Debug)]
pub struct GroupView<'g> {
    group: &'g Group,
    store: &'g Store,
}

impl Cluster {
    /// What will happen if nobody speaks, in order.
    pub fn deadlines(&self) -> impl Iterator<Item = Deadline> {
        self.out.timers.iter().map(|(at, timer)| {
            let (what, group, member) = timer.what.told();
            Deadline {
                at,
                broker: timer.broker.clone(),
                what,
                group,
                member,
            }
        })
    }

    /// When the first of them is.
    pub(crate) fn next_timer(&self) -> Option<Millis> {
        self.out.timers.next_due()
    }

    /// Ids of all brokers, sorted.
    pub fn broker_ids(&self) -> impl Iterator<Item = &Arc<str>> {
        self.brokers.keys()
    }

    /// Topics and their numbers of partitions, by name.
    pub fn topics(&self) -> impl Iterator<Item = (&Arc<str>, u32)> {
        self.topics
            .iter()
            .map(|(topic, partitions)| (topic, *partitions))
    }

    /// The same as they are kept.
    pub(crate) const fn known_topics(&self) -> &Arc<super::coordinator::Topics> {
        &self.topics
    }

    /// Ids of the brokers that run, sorted.
    pub fn live(&self) -> impl Iterator<Item = &Arc<str>> {
        let live = self.brokers.iter().filter(|(_, broker)| broker.up);
        live.map(|(id, _)| id)
    }

    /// Requests that wait for an answer.
    #[must_use]
    pub fn waiting(&self) -> u64 {
        self.out.waiting()
    }

    /// Offsets partition of a group or transactional id.
    #[must_use]
    pub fn partition(&self, key: &str) -> u32 {
        offsets_partition(key, u32_of(self.leaders.len()))
    }

    /// Who leads that partition.
    #[must_use]
    pub fn leader(&self, key: &str) -> Option<&Arc<str>> {
        self.leaders.get(usize_of(self.partition(key)))?.as_ref()
    }

    /// Brokers that run and would take the group's requests, sorted.
    #[must_use]
    pub fn claimants(&self, group: &str) -> Vec<Arc<str>> {
        let partition = self.partition(group);
        let claims =
            |broker: &Broker| broker.up && broker.coordinator.shards.contains_key(&partition);
        let claimants = self.brokers.iter().filter(|(_, broker)| claims(broker));
        claimants.map(|(id, _)| id.clone()).collect()
    }

    /// A group in the memory of a broker; `None`: of its coordinator.
    #[must_use]
    pub fn group(&self, id: &str, broker: Option<&str>) -> Option<GroupView<'_>> {
        let broker = match broker {
            Some(broker) => self.brokers.get(broker)?,
            None => self.brokers.get(self.leader(id)?)?,
        };
        let shard = broker.coordinator.shards.get(&self.partition(id))?;
        Some(GroupView {
            group: shard.group(id)?,
            store: &shard.store,
        })
    }

    /// Who coordinates a group or transactional id in the view of a broker: one that is cut off still
    /// counts on itself.
    #[must_use]
    pub fn leader_via(&self, key: &str, via: &str) -> Option<&Arc<str>> {
        let partition = self.partition(key);
        let own = self.brokers.get_key_value(via).filter(|(_, broker)| {
            broker.isolated.is_some() && broker.coordinator.shards.contains_key(&partition)
        });
        own.map(|(id, _)| id).or_else(|| self.leader(key))
    }

    /// Groups in the memory of any broker, sorted.
    #[must_use]
    pub fn group_ids(&self) -> BTreeSet<Arc<str>> {
        let brokers = self.broker_ids();
        brokers.flat_map(|broker| self.resident(broker)).collect()
    }

    /// Groups in the memory of a broker, sorted.
    #[must_use]
    pub fn resident(&self, broker: &str) -> BTreeSet<Arc<str>> {
        let shards = self
            .brokers
            .get(broker)
            .into_iter()
            .flat_map(|broker| broker.coordinator.shards.values());
        shards
            .flat_map(Shard::groups)
            .map(|group| group.id.clone())
            .collect()
    }
}

impl<'g> GroupView<'g> {
    /// Its state.
    #[must_use]
    pub const fn state(&self) -> State {
        self.group.state()
    }

    /// Its generation.
    #[must_use]
    pub const fn generation(&self) -> i32 {
        self.group.generation
    }

    /// Its protocol type; `None`: it never had members.
    #[must_use]
    pub fn protocol_type(&self) -> Option<&'g str> {
        self.group.protocol_type.as_deref()
    }

    /// The protocol chosen.
    #[must_use]
    pub fn protocol_name(&self) -> Option<&'g str> {
        self.group.protocol.as_deref()
    }

    /// Member id of its leader.
    #[must_use]
    pub fn leader(&self) -> Option<&'g str> {
        self.group.leader.as_deref()
    }

    /// Member ids, the oldest first.
    #[must_use]
    pub fn members(&self) -> Vec<Arc<str>> {
        self.group.members.ids()
    }

    /// Member ids that were given out and not used yet, sorted.
    #[must_use]
    pub fn pending_members(&self) -> Vec<Arc<str>> {
        self.group.pending.keys().cloned().collect()
    }

    /// Visible offsets.
    #[must_use]
    pub fn offsets(&self) -> Vec<PartitionOffset> {
        all(&self.store.offsets(&self.group.id))
    }

    /// Offsets of open transactions, by producer.
    #[must_use]
    pub fn pending_offsets(&self) -> Vec<(i64, Vec<PartitionOffset>)> {
        let producers = self.store.pending(&self.group.id).into_iter();
        producers
            .map(|(producer, offsets)| (producer, all(offsets)))
            .collect()
    }
}

fn all(offsets: &Offsets) -> Vec<PartitionOffset> {
    offsets
        .iter()
        .map(|(at, offset)| told(at, Some(offset.offset)))
        .collect()
}
