//! A group with names replaced by indexes, because the assignors compare them millions of times.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use super::{AssignedPartition, Group, Member, Partition, Why, java};
use crate::base::cast::usize_of;
use crate::base::hash::java_hash_code;

pub(super) struct IndexedGroup<'g> {
    pub(super) members: &'g [Member],
    /// Subscribed topics that have partitions, sorted by name.
    pub(super) topics: Vec<IndexedTopic<'g>>,
    /// All partitions by topic and number, followed by claimed partitions that do not exist.
    pub(super) partitions: Vec<IndexedPartition>,
    /// Number of partitions that exist.
    pub(super) total: usize,
    /// Subscribed topics of each member, sorted.
    pub(super) subscriptions: Vec<Vec<usize>>,
    /// Partitions that each member claims to own.
    pub(super) claims: Vec<Vec<usize>>,
    /// Highest generation that the assignor instance has seen before, or -1.
    pub(super) generation_seen: i32,
}

/// A topic.
pub(super) struct IndexedTopic<'g> {
    pub(super) name: &'g Arc<str>,
    pub(super) id: u128,
    /// Index of the topic's partition 0.
    pub(super) first: usize,
    pub(super) partition_count: usize,
    racks: &'g [Vec<Arc<str>>],
}

/// A partition.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct IndexedPartition {
    pub(super) topic: usize,
    pub(super) number: i32,
}

/// A partition assigned to a member, both by index.
#[derive(Clone, Copy)]
pub(super) struct IndexedAssignment {
    pub(super) partition: usize,
    pub(super) member: usize,
    pub(super) why: Why,
}

impl IndexedTopic<'_> {
    /// Returns the indexes of the topic's partitions.
    pub(super) fn partitions(&self) -> Range<usize> {
        self.first..self.first + self.partition_count
    }
}

impl<'g> IndexedGroup<'g> {
    pub(super) fn of(group: &'g Group) -> Self {
        let mut numbers: BTreeMap<&str, Option<usize>> = BTreeMap::new();
        for topic in group.members.iter().flat_map(|member| &member.topics) {
            numbers.insert(topic, None);
        }
        let mut topics: Vec<IndexedTopic<'g>> = Vec::new();
        let mut partitions = Vec::new();
        for (name, topic) in &group.topics {
            let Some(number) = numbers.get_mut(&**name).filter(|_| topic.partitions > 0) else {
                continue;
            };
            *number = Some(topics.len());
            let partition_numbers = (0..).take(usize_of(topic.partitions));
            let row = topics.len();
            topics.push(IndexedTopic {
                name,
                id: topic.id,
                first: partitions.len(),
                partition_count: usize_of(topic.partitions),
                racks: &topic.racks,
            });
            partitions
                .extend(partition_numbers.map(|number| IndexedPartition { topic: row, number }));
        }
        let number_of = |topic: &str| numbers.get(topic).copied().flatten();
        let subscriptions = group.members.iter().map(|member| {
            let mut subscriptions: Vec<usize> =
                member.topics.iter().filter_map(|topic| number_of(topic)).collect();
            subscriptions.sort();
            subscriptions.dedup();
            subscriptions
        });
        let mut indexed = Self {
            members: &group.members,
            total: partitions.len(),
            subscriptions: subscriptions.collect(),
            claims: Vec::new(),
            generation_seen: group.generation_seen.unwrap_or(-1),
            topics,
            partitions,
        };
        let mut nonexistent = BTreeMap::new();
        for member in &group.members {
            let claims = member.owned.iter().filter_map(|owned| {
                let partition =
                    IndexedPartition { topic: number_of(&owned.topic)?, number: owned.partition };
                Some(indexed.number_of(partition, &mut nonexistent))
            });
            let claims = claims.collect();
            indexed.claims.push(claims);
        }
        indexed
    }

    fn number_of(
        &mut self,
        partition: IndexedPartition,
        nonexistent: &mut BTreeMap<IndexedPartition, usize>,
    ) -> usize {
        let topic = &self.topics[partition.topic];
        let number =
            usize::try_from(partition.number).ok().filter(|number| *number < topic.partition_count);
        if let Some(number) = number {
            return topic.first + number;
        }
        let known = *nonexistent.entry(partition).or_insert(self.partitions.len());
        if known == self.partitions.len() {
            self.partitions.push(partition);
        }
        known
    }

    /// Returns the members sorted by id.
    pub(super) fn by_id(&self) -> Vec<usize> {
        self.sorted(|left, right| java::compare(&left.id, &right.id))
    }

    /// Returns the order of `range` and `roundrobin`: static members by instance id, then the rest
    /// by id.
    pub(super) fn by_instance(&self) -> Vec<usize> {
        self.sorted(|left, right| match (&left.instance, &right.instance) {
            (Some(left), Some(right)) => java::compare(left, right),
            (None, None) => java::compare(&left.id, &right.id),
            (left, right) => right.is_some().cmp(&left.is_some()),
        })
    }

    /// Returns the members in the iteration order of the leader's subscription map.
    pub(super) fn in_map_order(&self) -> Vec<usize> {
        let ids = self.members.iter().map(|member| &member.id);
        java::iteration_order(ids.map(|id| java_hash_code(id)), java::DEFAULT_CAPACITY)
    }

    /// Returns a member's existing topics in the iteration order of its set of subscribed names.
    pub(super) fn subscription_in_set_order(&self, member: usize) -> Vec<usize> {
        let names = &self.members[member].topics;
        let hashes = names.iter().map(|name| java_hash_code(name));
        let order = java::iteration_order(hashes, java::capacity_for(names.len()));
        let find =
            |at: usize| self.topics.binary_search_by(|topic| topic.name.cmp(&names[at])).ok();
        order.into_iter().filter_map(find).collect()
    }

    /// Returns each topic's subscribers as positions in `order`.
    pub(super) fn subscribers(&self, order: &[usize]) -> Vec<Vec<usize>> {
        let mut subscribers = vec![Vec::new(); self.topics.len()];
        for (at, member) in order.iter().enumerate() {
            for topic in &self.subscriptions[*member] {
                subscribers[*topic].push(at);
            }
        }
        subscribers
    }

    /// Returns the partitions of `all` that are not in `kept`.
    ///
    /// Like Kafka, this merges two sorted lists. A kept partition that does not exist never
    /// matches, so every kept partition after it counts as unassigned.
    pub(super) fn unassigned(
        &self,
        all: &[usize],
        kept: &mut [usize],
        topic_rank: &[usize],
    ) -> Vec<usize> {
        let key = |partition: &usize| {
            let partition = self.partitions[*partition];
            (topic_rank[partition.topic], partition.number)
        };
        kept.sort_by_key(key);
        let mut kept = kept.iter().peekable();
        let unassigned = all.iter().filter(|partition| kept.next_if_eq(partition).is_none());
        unassigned.copied().collect()
    }

    /// Whether the member has no rack, or its rack has a replica of the partition.
    pub(super) fn rack_compatible(&self, member: usize, partition: usize) -> bool {
        self.rack(member).is_none_or(|_| self.rack_local(member, partition))
    }

    /// Whether the member's rack has a replica of the partition.
    pub(super) fn rack_local(&self, member: usize, partition: usize) -> bool {
        let rack = self.rack(member);
        rack.is_some_and(|rack| self.has_replica_in(partition, rack))
    }

    fn has_replica_in(&self, partition: usize, rack: &str) -> bool {
        self.racks(partition).iter().any(|known| **known == *rack)
    }

    pub(super) fn rack(&self, member: usize) -> Option<&'g str> {
        self.members[member].rack.as_deref().filter(|rack| !rack.is_empty())
    }

    pub(super) fn racks(&self, partition: usize) -> &'g [Arc<str>] {
        let IndexedPartition { topic, number } = self.partitions[partition];
        let racks =
            usize::try_from(number).ok().and_then(|number| self.topics[topic].racks.get(number));
        racks.map_or(&[], Vec::as_slice)
    }

    /// Whether to assign by rack: a member shares a rack with a replica, and some partition is not
    /// replicated to every rack.
    pub(super) fn use_rack_awareness(
        &self,
        members: impl Iterator<Item = usize>,
        partitions: Range<usize>,
    ) -> bool {
        let all = partitions.clone().flat_map(|partition| self.racks(partition));
        let racks: BTreeSet<&str> =
            all.map(|rack| &**rack).filter(|rack| !rack.is_empty()).collect();
        let mut of_members = members.filter_map(|member| self.rack(member));
        let shared = of_members.any(|rack| racks.contains(rack));
        let everywhere = |partition| racks.iter().all(|rack| self.has_replica_in(partition, rack));
        shared && !partitions.into_iter().all(everywhere)
    }

    /// Creates an assignment whose reason follows from the previous owner.
    pub(super) fn assignment(
        partition: usize,
        member: usize,
        before: Option<usize>,
    ) -> IndexedAssignment {
        let why = match before {
            Some(before) if before == member => Why::Kept,
            Some(_) => Why::Moved,
            None => Why::Balanced,
        };
        IndexedAssignment { partition, member, why }
    }

    pub(super) fn resolve(&self, assignment: IndexedAssignment) -> AssignedPartition {
        let IndexedPartition { topic, number } = self.partitions[assignment.partition];
        let partition = Partition { topic: Arc::clone(self.topics[topic].name), partition: number };
        AssignedPartition { partition, member: assignment.member, why: assignment.why }
    }

    fn sorted(&self, compare: impl Fn(&Member, &Member) -> std::cmp::Ordering) -> Vec<usize> {
        let mut members: Vec<usize> = (0..self.members.len()).collect();
        members.sort_by(|left, right| compare(&self.members[*left], &self.members[*right]));
        members
    }
}
