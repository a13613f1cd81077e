//! Marks it as unexplained if a consumer leaves or stops, and its program goes on without it.

use std::collections::BTreeSet;

use orrery_input::log::{Field, Program, Signal};
use orrery_model::base::collect::Collect;

use super::common::{MINUTE, WORKING, is_close_of_sarama};
use crate::group::{Cluster, Group};
use crate::remark_kind::Unexplained;
use crate::timeline::Entry;

/// A program that goes on for this long after its consumer has left is not shutting down.
const SHUTDOWN_MS: i64 = 5 * MINUTE;

pub(super) fn apply(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    // A static member and Kafka Streams stop without leaving. Programs also close consumers that never joined.
    let joins = WORKING.iter().flat_map(|signal| group.index.of(*signal));
    let joins = joins.filter(|join| !join.is_from_broker());
    let members: BTreeSet<_> =
        joins.map(|join| (join.process_key(), join.get(Field::Client))).into_set();
    let processes: BTreeSet<_> = members.iter().map(|(process, _)| *process).into_set();
    let has_been_member = |entry: &Entry<'_>| match entry.get(Field::Client) {
        _ if entry.signal() == Signal::Left => true,
        None => processes.contains(&entry.process_key()),
        client => {
            [client, None].iter().any(|client| members.contains(&(entry.process_key(), *client)))
        }
    };
    let mut leaves = group.open(&[Signal::Left, Signal::LeftWithoutReason, Signal::Stopping]);
    leaves.retain(|entry| {
        !entry.is_from_broker()
            && cluster.time_after(entry) >= SHUTDOWN_MS
            && group.index.next(WORKING, entry).is_none()
            && has_been_member(entry)
            && (entry.program != Program::Sarama || is_close_of_sarama(entry, group))
    });
    group.remark(Unexplained::Stopped, &leaves);
}
