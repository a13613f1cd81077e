//! The order in which a target assignment record lists a member's partitions.
//!
//! It is the iteration order of the `HashMap` of `HashSet`s that the assignor filled. Replaying the
//! record keeps that order among topics or partitions that share a bucket. There it decides which
//! partitions the member loses in a later `uniform` assignment.
//!
//! Source: AssignorHelpers.java, RangeAssignor.java, Assignment.java.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::indexed::{IndexedAssignment, IndexedGroup};
use super::{StoredState, SubscriptionType, java};
use crate::base::cast::u32_of;

/// A change of a partition's owner. All fields are indexes.
pub(super) struct Transfer {
    partition: usize,
    from: Option<usize>,
    to: Option<usize>,
}

impl Transfer {
    pub(super) const fn new(partition: usize, from: Option<usize>, to: Option<usize>) -> Self {
        Self { partition, from, to }
    }
}

/// A topic's position within its bucket.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Position {
    /// Added by the transfer with this index. `computeIfAbsent` inserts at the front.
    Added(Reverse<usize>),
    /// Copied from this index of the previous record.
    Copied(usize),
}

/// The set that holds one member's partitions of one topic.
struct PartitionSet {
    len: usize,
    buckets: u32,
    position: Position,
}

/// The map from topic to partitions that `uniform` edits for one member.
struct TopicMap {
    sets: BTreeMap<usize, PartitionSet>,
    buckets: u32,
}

impl TopicMap {
    /// Copies a member's previous target of `topic_count` topics, and keeps the subscribed ones.
    fn copy(group: &IndexedGroup<'_>, member: usize, topic_count: usize) -> Self {
        let mut sets = BTreeMap::new();
        for (at, partition) in group.claims[member].iter().enumerate() {
            let topic = group.partitions[*partition].topic;
            let set = sets.entry(topic).or_insert(PartitionSet {
                len: 0,
                buckets: 0,
                position: Position::Copied(at),
            });
            set.len += 1;
            set.buckets = java::capacity_for(set.len);
        }
        sets.retain(|topic, _| group.subscriptions[member].binary_search(topic).is_ok());
        let buckets = java::resized(u32_of(topic_count).next_power_of_two(), topic_count);
        Self { sets, buckets }
    }

    fn remove_partition(&mut self, topic: usize) {
        if let Some(set) = self.sets.get_mut(&topic) {
            set.len -= 1;
            if set.len == 0 {
                self.sets.remove(&topic);
            }
        }
    }

    fn add_partition(&mut self, topic: usize, initial_buckets: u32, transfer: usize) {
        // Unlike `put`, `computeIfAbsent` resizes before it inserts.
        self.buckets = java::resized(self.buckets, self.sets.len());
        let set = self.sets.entry(topic).or_insert(PartitionSet {
            len: 0,
            buckets: initial_buckets,
            position: Position::Added(Reverse(transfer)),
        });
        set.len += 1;
        set.buckets = java::resized(set.buckets, set.len);
    }
}

/// Sorts the result of `uniform`, which made `transfers`, into the order of each member's record.
pub(super) fn sort_uniform(
    assignments: &mut [IndexedAssignment],
    group: &IndexedGroup<'_>,
    transfers: &[Transfer],
    stored: StoredState<'_>,
) {
    let mut arrival = vec![0; group.partitions.len()];
    let claimed = group.claims.iter().flatten().copied();
    let transferred = transfers.iter().map(|transfer| transfer.partition);
    for (time, partition) in claimed.chain(transferred).enumerate() {
        arrival[partition] = time;
    }
    let maps = topic_maps(group, transfers, stored);
    assignments.sort_by_cached_key(|assignment| {
        let partition = group.partitions[assignment.partition];
        let map = &maps[assignment.member];
        let set = &map.sets[&partition.topic];
        (
            topic_bucket(group, partition.topic, map.buckets),
            set.position,
            java::bucket(partition.number, set.buckets),
            arrival[assignment.partition],
        )
    });
}

/// Sorts the result of `range`, which fills a new map for each member in subscription order.
pub(super) fn sort_range(
    assignments: &mut [IndexedAssignment],
    group: &IndexedGroup<'_>,
    subscriptions: SubscriptionType,
) {
    let layout = |member: usize, topic_count: usize| {
        let topics = group.subscription_in_set_order(member).into_iter();
        let positions: BTreeMap<usize, usize> = topics.zip(0..).collect();
        (java::presized(topic_count), positions)
    };
    let order = group.by_instance();
    let mut layouts = BTreeMap::new();
    assignments.sort_by_cached_key(|assignment| {
        let (member, topic_count) = match subscriptions {
            SubscriptionType::Homogeneous => (order[0], group.topics.len()),
            SubscriptionType::Heterogeneous => {
                (assignment.member, group.members[assignment.member].topics.len())
            }
        };
        let (buckets, positions) =
            &*layouts.entry(member).or_insert_with(|| layout(member, topic_count));
        let partition = group.partitions[assignment.partition];
        (
            topic_bucket(group, partition.topic, *buckets),
            positions[&partition.topic],
            partition.number,
        )
    });
}

fn topic_bucket(group: &IndexedGroup<'_>, topic: usize, buckets: u32) -> u32 {
    java::bucket(java::uuid_hash(group.topics[topic].id), buckets)
}

/// Returns each member's map after `transfers`.
fn topic_maps(
    group: &IndexedGroup<'_>,
    transfers: &[Transfer],
    stored: StoredState<'_>,
) -> Vec<TopicMap> {
    let counts = stored.target_topic_counts.iter().enumerate();
    let mut maps: Vec<_> =
        counts.map(|(member, count)| TopicMap::copy(group, member, *count)).collect();
    let initial = initial_buckets(group, stored.subscriptions);
    for (at, transfer) in transfers.iter().enumerate() {
        let topic = group.partitions[transfer.partition].topic;
        if let Some(member) = transfer.from {
            maps[member].remove_partition(topic);
        }
        if let Some(member) = transfer.to {
            maps[member].add_partition(topic, initial[topic], at);
        }
    }
    maps
}

/// Returns the number of buckets of a new set, by topic.
fn initial_buckets(group: &IndexedGroup<'_>, subscriptions: SubscriptionType) -> Vec<u32> {
    if subscriptions == SubscriptionType::Homogeneous {
        return vec![java::DEFAULT_CAPACITY; group.topics.len()];
    }
    let subscribers = group.subscribers(&Vec::from_iter(0..group.members.len()));
    let topics = group.topics.iter().zip(subscribers);
    topics
        .map(|(topic, subscribers)| topic.partition_count.div_ceil(subscribers.len().max(1)))
        .map(java::presized)
        .collect()
}
