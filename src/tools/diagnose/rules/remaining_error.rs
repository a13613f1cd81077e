//! Marks the remaining evictions, warnings and errors as consequences of an earlier fault, or else as unexplained.

use orrery_input::log::{Kind, Signal};

use super::common::{CLOSING_MS, MINUTE, STALL_MS, WORKING, removes_member};
use crate::group::{Cluster, Group};
use crate::remark_kind::{Harmless, Unexplained};
use crate::timeline::Entry;

/// A rebalance normally takes less than this.
const JOIN_MS: i64 = MINUTE;

const EVICTION: &[Signal] = &[
    Signal::UnknownMember,
    Signal::IllegalGeneration,
    Signal::EpochFenced,
    Signal::CommitFailed,
    Signal::PartitionsLost,
];

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let mut evictions = group.attribute(EVICTION, STALL_MS, removes_member);
    evictions.retain(|entry| !is_part_of_close(entry, group));
    if evictions.iter().all(|entry| is_commit_during_join(entry, group)) {
        group.remark(Harmless::Rebalance, &std::mem::take(&mut evictions));
    }
    let (refusals, evictions) = evictions.into_iter().partition(is_refused_to_member);
    remark(group, Unexplained::Eviction, evictions);
    remark(group, Unexplained::Error, refusals);
    let signals = [Signal::OtherError, Signal::Warning, Signal::Stated, Signal::RecordFailed];
    let errors = group.attribute(&signals, STALL_MS, removes_member);
    remark(group, Unexplained::Error, errors);
    let ends = group.attribute(&[Signal::GaveUp], STALL_MS, removes_member);
    remark(group, Unexplained::GaveUp, ends);
}

/// That a consumer has ended for good matters more than the error in its last line.
fn remark<'a>(group: &mut Group<'a>, kind: Unexplained, entries: Vec<Entry<'a>>) {
    let (ends, others): (Vec<_>, Vec<_>) =
        entries.into_iter().partition(|entry| group.has_ended_at(entry));
    group.remark(Unexplained::Ended, &ends);
    group.remark(kind, &others);
}

/// Whether a commit failed with an error that says nothing about the membership.
fn is_refused_to_member(entry: &Entry<'_>) -> bool {
    entry.signal() == Signal::CommitFailed && entry.error.is_some_and(|error| !error.has_rule())
}

/// A cooperative consumer processes records while it rejoins, and cannot commit them until it has.
fn is_commit_during_join(entry: &Entry<'_>, group: &Group<'_>) -> bool {
    let mut joins = group.index.within(&[Signal::Joining], entry.window(JOIN_MS, 0));
    let end = group.index.next_of_consumer(WORKING, entry);
    entry.kind() == Some(Kind::NotSent)
        && joins.any(|join| join.id < entry.id && join.is_about_consumer_of(entry))
        && end.is_some_and(|end| end.follows_within(entry, JOIN_MS))
}

/// A KIP-848 consumer that unsubscribes and then closes reports its former partitions as lost.
fn is_part_of_close(entry: &Entry<'_>, group: &Group<'_>) -> bool {
    let mut leaves =
        group.index.within(&[Signal::Left, Signal::Stopping], entry.window(CLOSING_MS, 0));
    entry.signal() == Signal::PartitionsLost
        && leaves.any(|left| {
            left.pattern.is_consumer_protocol
                && !left.is_from_broker()
                && left.id < entry.id
                && left.is_about_consumer_of(entry)
        })
}
