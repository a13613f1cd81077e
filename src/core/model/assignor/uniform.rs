//! The `uniform` assignor, the server-side default of KIP-848.
//!
//! Source: UniformHomogeneousAssignmentBuilder.java, UniformHeterogeneousAssignmentBuilder.java.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::indexed::{IndexedAssignment, IndexedGroup};
use super::record_order::Transfer;
use super::{Exception, StoredState, SubscriptionType, java};
use crate::base::collect::grouped;

/// Assigns all partitions, and appends each change of owner to `transfers`.
pub(super) fn assign(
    group: &IndexedGroup<'_>,
    stored: StoredState<'_>,
    transfers: &mut Vec<Transfer>,
) -> Result<Vec<IndexedAssignment>, Exception> {
    let order = group.in_map_order();
    let mut before = vec![None; group.partitions.len()];
    for (member, claims) in group.claims.iter().enumerate() {
        for partition in claims {
            before[*partition] = Some(member);
        }
    }
    let owner = if stored.subscriptions == SubscriptionType::Homogeneous {
        homogeneous(group, &order, &before, stored.target_topic_counts, transfers)?
    } else {
        Heterogeneous::new(group, &order, &before, transfers).assign()
    };
    let owners = owner.into_iter().enumerate();
    let assignments = owners.filter_map(|(partition, owner)| {
        Some(IndexedGroup::assignment(partition, owner?, before[partition]))
    });
    Ok(assignments.collect())
}

/// Lets members keep partitions up to their quota, then fills the members below it.
fn homogeneous(
    group: &IndexedGroup<'_>,
    order: &[usize],
    before: &[Option<usize>],
    topic_counts: &[usize],
    transfers: &mut Vec<Transfer>,
) -> Result<Vec<Option<usize>>, Exception> {
    let mut owner = before.to_vec();
    let mut unassigned: VecDeque<usize> = VecDeque::new();
    for topic in topics_in_order(group, order) {
        let partitions = group.topics[topic].partitions();
        unassigned.extend(partitions.filter(|partition| before[*partition].is_none()));
    }
    let quota = group.total / order.len().max(1);
    let mut extra = group.total % order.len().max(1);
    let mut unfilled = Vec::new();
    for (at, member) in order.iter().enumerate() {
        let mut remaining_quota = quota + usize::from(extra > 0);
        let buckets = java::grown_to(topic_counts.get(*member).copied().unwrap_or(0));
        for partitions in owned_in_order(group, *member, buckets) {
            let (_, surplus) = partitions.split_at(remaining_quota.min(partitions.len()));
            remaining_quota -= partitions.len() - surplus.len();
            for partition in surplus {
                owner[*partition] = None;
                transfers.push(Transfer::new(*partition, Some(*member), None));
                unassigned.push_back(*partition);
            }
        }
        // An extra partition is left for a later member that may already own one (KAFKA-18688).
        if extra > 0 && remaining_quota > 0 && order.len() - at > extra {
            remaining_quota -= 1;
        } else {
            extra = extra.saturating_sub(1);
        }
        unfilled.push((*member, remaining_quota));
    }
    for (member, remaining_quota) in unfilled {
        for partition in unassigned.drain(..remaining_quota.min(unassigned.len())) {
            owner[partition] = Some(member);
            transfers.push(Transfer::new(partition, None, Some(member)));
        }
    }
    if unassigned.is_empty() { Ok(owner) } else { Err(Exception::PartitionAssignor) }
}

/// Returns the topics in the order of Java's set of topic ids, which is filled from the set of
/// names.
fn topics_in_order(group: &IndexedGroup<'_>, order: &[usize]) -> Vec<usize> {
    let Some(first) = order.first() else {
        return Vec::new();
    };
    let size = java::capacity_for(group.members[*first].topics.len());
    let known = group.subscription_in_set_order(*first);
    let hashes = known.iter().map(|topic| java::uuid_hash(group.topics[*topic].id));
    let order = java::iteration_order(hashes, size).into_iter();
    order.map(|at| known[at]).collect()
}

/// Returns a member's owned partitions by topic, both levels in Java's iteration order. The map of
/// topics has at least `buckets` buckets.
fn owned_in_order(group: &IndexedGroup<'_>, member: usize, buckets: u32) -> Vec<Vec<usize>> {
    let mut seen = BTreeSet::new();
    let partitions = group.claims[member].iter().filter(|partition| seen.insert(**partition));
    let topics =
        grouped(partitions.map(|partition| (group.partitions[*partition].topic, *partition)));
    let hashes = topics.iter().map(|(topic, _)| java::uuid_hash(group.topics[*topic].id));
    let order = java::iteration_order(hashes, buckets).into_iter();
    let in_order = order.map(|at| {
        let partitions = &topics[at].1;
        let numbers = partitions.iter().map(|partition| group.partitions[*partition].number);
        let order = java::iteration_order(numbers, java::capacity_for(partitions.len()));
        order.into_iter().map(|at| partitions[at]).collect()
    });
    in_order.collect()
}

/// Assignment state for members with different subscriptions. Members are positions in `order`.
struct Heterogeneous<'t> {
    group: &'t IndexedGroup<'t>,
    order: &'t [usize],
    /// Subscribers of each topic.
    subscribers: Vec<Vec<usize>>,
    /// Owner of each partition.
    owner: Vec<Option<usize>>,
    /// Number of partitions assigned to each member.
    size: Vec<usize>,
    transfers: &'t mut Vec<Transfer>,
}

impl<'t> Heterogeneous<'t> {
    fn new(
        group: &'t IndexedGroup<'t>,
        order: &'t [usize],
        before: &[Option<usize>],
        transfers: &'t mut Vec<Transfer>,
    ) -> Self {
        let mut at = vec![0; order.len()];
        for (position, member) in order.iter().enumerate() {
            at[*member] = position;
        }
        let mut size = vec![0; order.len()];
        let owner = before.iter().enumerate().map(|(partition, owner)| {
            let topic = group.partitions[partition].topic;
            let owner =
                owner.filter(|owner| group.subscriptions[*owner].binary_search(&topic).is_ok())?;
            size[at[owner]] += 1;
            Some(at[owner])
        });
        let owner = owner.collect();
        Self { group, order, subscribers: group.subscribers(order), owner, size, transfers }
    }

    fn assign(mut self) -> Vec<Option<usize>> {
        let mut topics: Vec<usize> = (0..self.group.topics.len()).collect();
        topics.sort_by(|left, right| self.compare_topics(*left, *right));
        for topic in &topics {
            self.fill(*topic);
        }
        topics.retain(|topic| self.subscribers[*topic].len() > 1);
        let mut last_moved = None;
        for topic in topics.iter().cycle().take(ROUNDS_MAX * topics.len()) {
            if last_moved == Some(topic) {
                break;
            }
            if self.balance_topic(*topic) || last_moved.is_none() {
                last_moved = Some(topic);
            }
        }
        self.owner.into_iter().map(|owner| owner.map(|at| self.order[at])).collect()
    }

    /// Orders topics by most partitions per subscriber, then fewest subscribers, then topic id.
    fn compare_topics(&self, left: usize, right: usize) -> std::cmp::Ordering {
        let key = |topic: usize| {
            (self.group.topics[topic].partition_count, self.subscribers[topic].len())
        };
        let ((partitions, subscribers), (right_partitions, right_subscribers)) =
            (key(left), key(right));
        let load = (right_partitions * subscribers).cmp(&(partitions * right_subscribers));
        let id = |topic: usize| {
            let id = self.group.topics[topic].id.cast_signed();
            // Java compares the lower 64 bits as a signed number too.
            id ^ (1 << 63)
        };
        load.then(subscribers.cmp(&right_subscribers)).then_with(|| id(left).cmp(&id(right)))
    }

    /// Assigns a topic's unassigned partitions to its least loaded subscribers.
    fn fill(&mut self, topic: usize) {
        let mut least_loaded = LeastLoaded::new(self.by_size(topic), &self.size);
        for partition in self.group.topics[topic].partitions() {
            if self.owner[partition].is_none()
                && let Some(member) = least_loaded.next(&self.size)
            {
                self.transfer(partition, member);
            }
        }
    }

    /// Moves a topic's partitions from the most to the least loaded subscribers. Returns whether
    /// any moved.
    fn balance_topic(&mut self, topic: usize) -> bool {
        let mut owned: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for partition in self.group.topics[topic].partitions() {
            if let Some(owner) = self.owner[partition] {
                owned.entry(owner).or_default().push(partition);
            }
        }
        let by_size = self.by_size(topic);
        let mut most_loaded = MostLoaded::new(by_size.clone(), &self.size);
        let mut least_loaded = LeastLoaded::new(by_size, &self.size);
        let mut moved = false;
        while let Some(partition) = most_loaded.next(&self.size, &mut owned) {
            let Some(to) = least_loaded.next(&self.size) else {
                break;
            };
            if most_loaded.level <= least_loaded.level + 1 {
                break;
            }
            self.transfer(partition, to);
            moved = true;
        }
        moved
    }

    fn transfer(&mut self, partition: usize, to: usize) {
        let from = self.owner[partition].replace(to);
        if let Some(from) = from {
            self.size[from] -= 1;
        }
        self.size[to] += 1;
        let from = from.map(|at| self.order[at]);
        self.transfers.push(Transfer::new(partition, from, Some(self.order[to])));
    }

    /// Returns a topic's subscribers, least loaded first.
    fn by_size(&self, topic: usize) -> Vec<usize> {
        let mut subscribers = self.subscribers[topic].clone();
        subscribers.sort_by_key(|member| self.size[*member]);
        subscribers
    }
}

/// Cycles through the least loaded members.
struct LeastLoaded {
    members: Vec<usize>,
    /// Number of members at the lowest load.
    end: usize,
    next: usize,
    /// Their load at the start of this cycle.
    level: usize,
}

impl LeastLoaded {
    fn new(members: Vec<usize>, size: &[usize]) -> Self {
        let level = members.first().map_or(0, |member| size[*member]);
        let end = members.iter().take_while(|member| size[**member] == level).count();
        Self { members, end, next: 0, level }
    }

    fn next(&mut self, size: &[usize]) -> Option<usize> {
        if self.next == self.end {
            self.level += 1;
            self.next = 0;
            let rest = self.members[self.end..].iter();
            self.end += rest.take_while(|member| size[**member] == self.level).count();
        }
        self.next += 1;
        self.members.get(self.next - 1).copied()
    }
}

/// Cycles through the most loaded members.
struct MostLoaded {
    members: Vec<usize>,
    /// Index of the first member at the highest load.
    start: usize,
    /// Number of members from `start` that this cycle has yet to visit.
    left: usize,
    /// Their load at the start of this cycle.
    level: usize,
}

impl MostLoaded {
    fn new(members: Vec<usize>, size: &[usize]) -> Self {
        let level = members.last().map_or(0, |member| size[*member]);
        let mut most_loaded = Self { start: members.len(), left: 0, level, members };
        most_loaded.widen(size);
        most_loaded
    }

    /// Returns the next member's last partition of the topic. Drops members that have none.
    fn next(&mut self, size: &[usize], owned: &mut BTreeMap<usize, Vec<usize>>) -> Option<usize> {
        loop {
            while self.left == 0 {
                if self.members.is_empty() || self.level == 0 {
                    return None;
                }
                self.level -= 1;
                self.widen(size);
            }
            self.left -= 1;
            let at = self.start + self.left;
            let member = self.members[at];
            if let Some(partition) = owned.get_mut(&member).and_then(Vec::pop) {
                return Some(partition);
            }
            self.members.swap_remove(at);
        }
    }

    fn widen(&mut self, size: &[usize]) {
        let rest = self.members[..self.start].iter().rev();
        self.start -= rest.take_while(|member| size[**member] == self.level).count();
        self.left = self.members.len() - self.start;
    }
}

const ROUNDS_MAX: usize = 16;
