//! The durations and tests that several rules share.

use orrery_input::log::{Field, Kind, Program, Signal};
use orrery_model::base::sort::Sort;

use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::timeline::{Entry, span};

pub const SECOND: i64 = 1_000;
pub const MINUTE: i64 = 60 * SECOND;
/// How long after its removal a stalled consumer may notice it.
pub const STALL_MS: i64 = 30 * MINUTE;
/// How long after a coordinator's failure sessions may still expire.
pub const FAILOVER_MS: i64 = 2 * MINUTE;
/// Clients try again sooner than this, so a longer gap ends an episode.
pub const GAP_MS: i64 = 3 * MINUTE;
/// A rebalance or a broker's restart normally takes less than this.
pub const LASTING_MS: i64 = 2 * MINUTE;
/// Creating a topic, electing a leader or ending a transaction takes less than this.
pub const PASSING_MS: i64 = 30 * SECOND;
/// A rebalance or a revocation that takes this long is reported.
pub const LONG_WAIT_MS: i64 = 30 * SECOND;
/// A consumer that closes cancels its requests within this time.
pub const CLOSING_MS: i64 = 10 * SECOND;
/// `group.min.session.timeout.ms` by default. No session expires sooner.
pub const SESSION_MS_MIN: i64 = 6 * SECOND;
/// Other members need longer than this to notice a rebalance.
pub const AT_ONCE_MS: i64 = 100;
/// A log shorter than this does not show how often a group rebalances.
const SHORT_LOG_MS: i64 = 10 * MINUTE;
/// A group gets this far by years of deployments, or by hours of rebalancing in a loop.
const HIGH_GENERATION: u64 = 1_000;

/// Signals that a group has a working member.
pub const WORKING: &[Signal] = &[Signal::Joined, Signal::Stable];

/// Signals that a consumer has a coordinator again.
pub const RECOVERY: &[Signal] = &[Signal::CoordinatorFound, Signal::Joined, Signal::Stable];

/// Signals that a consumer or a coordinator works again.
const WORKS_AGAIN: &[Signal] = &[
    Signal::CoordinatorFound,
    Signal::Joined,
    Signal::Stable,
    Signal::OffsetFound,
    Signal::PartitionLoaded,
];
const CLOSING: &[Signal] =
    &[Signal::Left, Signal::LeftWithoutReason, Signal::SessionEnded, Signal::Stopping];

/// Whether a finding can have cost the consumer of `symptom` its membership.
pub fn removes_member<'a>(finding: &Finding<'a>, line: &Entry<'a>, symptom: &Entry<'a>) -> bool {
    match finding.cause {
        Cause::MetadataChanged
        | Cause::MemberChurn
        | Cause::OffsetsExpired
        | Cause::OffsetsDeleted => false,
        // These end no membership, but a consumer that fails with them logs further errors.
        Cause::OffsetOutOfRange
        | Cause::TopicMissing
        | Cause::PoisonRecord
        | Cause::RecordSkipped
        | Cause::MissingCodec
        | Cause::CommitTooLarge
        | Cause::MultiThreadedAccess
        | Cause::UnstableOffsets
        | Cause::GroupIdShared => {
            !symptom.signal().ends_membership() && symptom.at - line.at <= FAILOVER_MS
        }
        _ if finding.affects_whole_group() => symptom.at - line.at <= FAILOVER_MS,
        _ => line.may_share_consumer(symptom),
    }
}

/// Each process's failures, divided at a completed join and at a new epoch or, if they have none, a long gap.
pub fn episodes<'a>(mut failures: Vec<Entry<'a>>, group: &Group<'a>) -> Vec<Vec<Entry<'a>>> {
    failures.order_by_key(|entry| entry.process_key());
    let continues = |one: &Entry<'a>, next: &Entry<'a>| {
        let is_unchanged = match (one.get(Field::Generation), next.get(Field::Generation)) {
            (Some(epoch), Some(later)) => epoch == later,
            _ => next.at - one.at <= GAP_MS,
        };
        let join = group.index.next_of_consumer(WORKING, one);
        one.process_key() == next.process_key()
            && is_unchanged
            && join.is_none_or(|join| join.id > next.id)
    };
    failures.chunk_by(continues).map(<[_]>::to_vec).collect()
}

/// Whether the consumer works again, or failed only while it was closing.
pub fn has_recovered(episode: &[Entry<'_>], group: &Group<'_>, cluster: &Cluster<'_>) -> bool {
    let Some(last) = episode.last() else {
        return false;
    };
    let mut stops = group
        .index
        .within(CLOSING, last.window(CLOSING_MS, CLOSING_MS))
        // Sarama closes the clients of producers with the same words.
        .filter(|stop| (stop.program, stop.signal()) != (Program::Sarama, Signal::Stopping));
    // A line that names no group is followed by one that does.
    let of_any_group = cluster.joins.next_of_consumer(WORKING, last).filter(|_| group.id.is_none());
    let mut next = group.index.next_of_consumer(WORKS_AGAIN, last).into_iter().chain(of_any_group);
    next.any(|line| line.at - last.at < LASTING_MS)
        || span(episode) < CLOSING_MS && stops.any(|stop| stop.is_about_consumer_of(last))
}

/// The completed rebalances with a very high generation, if the log is too short to show their rate.
pub fn at_high_generation<'a>(group: &Group<'a>, cluster: &Cluster<'_>) -> Vec<Entry<'a>> {
    let is_short = group.entries.first().is_some_and(|first| cluster.end - first.at < SHORT_LOG_MS);
    let mut high = group.open(&[Signal::Joined, Signal::Stable]);
    high.retain(|entry| {
        is_short
            && !entry.pattern.is_consumer_protocol
            && entry.number(Field::Generation) >= Some(HIGH_GENERATION)
    });
    high
}

/// Whether the consumer of a line subscribes, as at its start, from `before` ms earlier to `after` ms later.
pub fn subscribes(line: &Entry<'_>, before: i64, after: i64, group: &Group<'_>) -> bool {
    let times = line.window(before, after);
    let mut joins = group.index.within(&[Signal::Joining], times);
    joins.any(|own| own.kind() == Some(Kind::Subscribed) && own.writer() == line.writer())
}

/// Whether a line names an address that only the broker's own host can reach.
pub fn is_loopback(entry: &Entry<'_>) -> bool {
    entry.says(&["127.0.0.1", "localhost", "[::1]"])
}

/// Sarama logs no leave, and closes the clients of producers with the same words as that of a group.
pub fn is_close_of_sarama(stop: &Entry<'_>, group: &Group<'_>) -> bool {
    let mut ends = group.index.within(&[Signal::SessionEnded], stop.window(CLOSING_MS, 0));
    stop.program == Program::Sarama
        && ends.any(|end| end.id < stop.id && end.is_about_consumer_of(stop))
}
