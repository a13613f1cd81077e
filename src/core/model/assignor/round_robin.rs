//! The `roundrobin` assignor. Source: RoundRobinAssignor.java.

use super::Why;
use super::indexed::{IndexedAssignment, IndexedGroup};

pub(super) fn assign(group: &IndexedGroup<'_>) -> Vec<IndexedAssignment> {
    let order = group.by_instance();
    let mut assignments = Vec::with_capacity(group.total);
    // Position in `order` at which the search for the next member starts. It carries over between
    // topics.
    let mut next = 0;
    for (topic, subscribers) in group.topics.iter().zip(group.subscribers(&order)) {
        for partition in topic.partitions() {
            let at = subscribers.partition_point(|subscriber| *subscriber < next);
            let Some(subscriber) = subscribers.get(at).or(subscribers.first()) else {
                continue;
            };
            next = subscriber + 1;
            assignments.push(IndexedAssignment {
                partition,
                member: order[*subscriber],
                why: Why::Share,
            });
        }
    }
    assignments
}
