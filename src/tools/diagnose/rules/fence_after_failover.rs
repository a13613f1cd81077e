//! Reports `duplicate-instance-id` as uncertain if the fencing follows a failover and no join. Before Kafka 2.6.1, a
//! new coordinator can load the member id that a static member had before its restart (KAFKA-10284).

use orrery_input::log::Signal::{
    Added, CoordinatorLost, GroupLoaded, InstanceFenced, Joined, Moved, NotCoordinator,
    PartitionLoaded, Redirected, Routine,
};
use orrery_input::log::{Field, Program};

use super::common::MINUTE;
use crate::Confidence::Medium;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Case;
use crate::timeline::Entry;

/// A member has reached its new coordinator within this time.
const REACHED_MS: i64 = MINUTE;

pub(super) fn apply<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    let follows_failover = |fence: &Entry<'_>| {
        let signals = [GroupLoaded, Moved, CoordinatorLost, NotCoordinator, Redirected];
        let load = cluster.index.previous(&[PartitionLoaded], fence).filter(|_| group.id.is_none());
        group.index.previous(&signals, fence).or(load).is_some_and(|moved| {
            let mut since = group.index.within(&[Added, Joined, Routine], moved.at..=fence.at);
            let is_join = |line: Entry<'_>| {
                line.signal() != Routine
                    || line.is_from_broker() && line.get(Field::Instance).is_some()
            };
            fence.follows_within(&moved, REACHED_MS) && !since.any(is_join)
        })
    };
    let shows_fixed_release = |line: &Entry<'_>| {
        line.pattern.is_consumer_protocol
            || line.program == Program::Kafka && line.pattern.oldest_release() > Some((2, 6))
    };
    let fences = group.open(&[InstanceFenced]);
    if !fences.is_empty()
        && fences.iter().all(follows_failover)
        && !group.entries.iter().any(shows_fixed_release)
    {
        group.report(Finding::of_case(&Case::FENCED_AFTER_FAILOVER, Medium, fences));
    }
}
