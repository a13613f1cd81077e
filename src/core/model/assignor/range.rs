//! The `range` assignor: each member receives consecutive partitions of each topic.
//!
//! Source: RangeAssignor.java of the clients and, without racks, of the group coordinator.

use std::collections::{BTreeMap, VecDeque};

use super::Why;
use super::indexed::{IndexedAssignment, IndexedGroup};

/// With `racks`, members prefer partitions with a replica in their rack, within their quotas.
pub(super) fn assign(group: &IndexedGroup<'_>, racks: bool) -> Vec<IndexedAssignment> {
    let order = group.by_instance();
    let subscribers = group.subscribers(&order).into_iter().enumerate();
    let mut states: Vec<TopicState<'_>> = subscribers
        .map(|(topic, subscribers)| TopicState::new(group, topic, &order, subscribers))
        .collect();
    let mut assignments = Vec::with_capacity(group.total);
    if racks && states.iter().any(TopicState::use_rack_awareness) {
        by_rack(&mut states, &mut assignments);
    }
    for state in &mut states {
        for subscriber in 0..state.subscribers.len() {
            state.take(subscriber, false, &mut assignments);
        }
    }
    assignments
}

/// Assigns rack-local partitions. Topics with the same subscribers and partition count are assigned
/// together, so that they stay co-partitioned.
fn by_rack(states: &mut [TopicState<'_>], assignments: &mut Vec<IndexedAssignment>) {
    let mut co_partitioned: BTreeMap<(Vec<usize>, usize), Vec<usize>> = BTreeMap::new();
    for (topic, state) in states.iter().enumerate() {
        let mut subscribers = state.subscribers.iter();
        let has_racks = subscribers.any(|member| state.group.rack(*member).is_some());
        // Kafka counts the partitions only if a subscriber has a rack.
        let partitions = if has_racks { state.unassigned.len() } else { 0 };
        co_partitioned.entry((state.subscribers.clone(), partitions)).or_default().push(topic);
    }
    for ((subscribers, partitions), topics) in &co_partitioned {
        match topics.as_slice() {
            [topic] => {
                let state = &mut states[*topic];
                if state.use_rack_awareness() {
                    (0..subscribers.len())
                        .for_each(|subscriber| state.take(subscriber, true, assignments));
                }
            }
            topics => assign_co_partitioned(states, topics, subscribers, *partitions, assignments),
        }
    }
}

/// Assigns the same partition number of all `topics` to a member whose rack has a replica of each.
fn assign_co_partitioned(
    states: &mut [TopicState<'_>],
    topics: &[usize],
    subscribers: &[usize],
    partitions: usize,
    assignments: &mut Vec<IndexedAssignment>,
) {
    let mut left: Vec<usize> = (0..subscribers.len()).collect();
    for number in 0..partitions {
        let fits = |subscriber: &usize| {
            topics.iter().all(|topic| {
                let state = &states[*topic];
                state.remaining_quota(*subscriber) > 0
                    && state.group.rack_compatible(subscribers[*subscriber], state.first + number)
            })
        };
        let Some(at) = left.iter().position(fits) else {
            continue;
        };
        let subscriber = left[at];
        for topic in topics {
            let state = &mut states[*topic];
            state.assign_to(subscriber, state.first + number, Why::Rack, assignments);
        }
        if topics.iter().all(|topic| states[*topic].remaining_quota(subscriber) == 0) {
            left.remove(at);
        }
    }
}

/// Assignment state of one topic.
struct TopicState<'t> {
    group: &'t IndexedGroup<'t>,
    first: usize,
    /// Subscribed members, in assignment order.
    subscribers: Vec<usize>,
    unassigned: VecDeque<usize>,
    /// Number of partitions that every subscriber receives.
    quota: usize,
    /// Number of subscribers that may still exceed the quota by one.
    extras: usize,
    /// Number of partitions assigned to each subscriber.
    counts: Vec<usize>,
}

impl<'t> TopicState<'t> {
    fn new(
        group: &'t IndexedGroup<'t>,
        topic: usize,
        order: &[usize],
        subscribers: Vec<usize>,
    ) -> Self {
        let row = &group.topics[topic];
        Self {
            group,
            first: row.first,
            unassigned: row.partitions().collect(),
            quota: row.partition_count / subscribers.len().max(1),
            extras: row.partition_count % subscribers.len().max(1),
            counts: vec![0; subscribers.len()],
            subscribers: subscribers.into_iter().map(|at| order[at]).collect(),
        }
    }

    fn use_rack_awareness(&self) -> bool {
        let partitions = self.first..self.first + self.unassigned.len();
        self.group.use_rack_awareness(self.subscribers.iter().copied(), partitions)
    }

    /// Returns how many more partitions the subscriber may receive.
    fn remaining_quota(&self, subscriber: usize) -> usize {
        (self.quota + usize::from(self.extras > 0)).saturating_sub(self.counts[subscriber])
    }

    fn take(
        &mut self,
        subscriber: usize,
        rack_compatible: bool,
        assignments: &mut Vec<IndexedAssignment>,
    ) {
        let member = self.subscribers[subscriber];
        let unassigned = self.unassigned.iter().copied();
        let fitting = unassigned
            .filter(|partition| !rack_compatible || self.group.rack_compatible(member, *partition));
        for partition in fitting.take(self.remaining_quota(subscriber)).collect::<Vec<_>>() {
            let why = if rack_compatible {
                Why::Rack
            } else if self.counts[subscriber] < self.quota {
                Why::Share
            } else {
                Why::Extra
            };
            self.assign_to(subscriber, partition, why, assignments);
        }
    }

    fn assign_to(
        &mut self,
        subscriber: usize,
        partition: usize,
        why: Why,
        assignments: &mut Vec<IndexedAssignment>,
    ) {
        if let Ok(at) = self.unassigned.binary_search(&partition) {
            self.unassigned.remove(at);
        }
        self.counts[subscriber] += 1;
        self.extras -= usize::from(self.counts[subscriber] > self.quota);
        assignments.push(IndexedAssignment {
            partition,
            member: self.subscribers[subscriber],
            why,
        });
    }
}
