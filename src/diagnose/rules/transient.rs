//! Failures after which a program tries again. They are harmless only if a recovery follows.

use orrery_input::log::{Field, Program, Signal};

use super::members::removes_member;
use super::{MINUTE, SECOND, STALL_MS, WORKING};
use crate::Confidence::Medium;
use crate::Role::{Harmless, Unexplained};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Cause, Detail};
use crate::keys;
use crate::timeline::{Entry, during, span};

/// Clients try again sooner than this, so a longer gap ends an episode.
pub(super) const GAP_MS: i64 = 3 * MINUTE;
/// A rebalance or a broker's restart takes less than this.
const LASTING_MS: i64 = 2 * MINUTE;
/// A consumer that closes cancels its requests.
pub(super) const CLOSING_MS: i64 = 10 * SECOND;

/// Signals that a consumer or a coordinator works again.
const RECOVERY: &[Signal] = &[
    Signal::CoordinatorFound,
    Signal::Joined,
    Signal::Stable,
    Signal::OffsetFound,
    Signal::PartitionLoaded,
];
const CLOSING: &[Signal] = &[
    Signal::Left,
    Signal::LeftWithoutReason,
    Signal::SessionEnded,
    Signal::Stopping,
];

pub(super) fn check<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    let mut failures = group.attribute(&[Signal::Transient], STALL_MS, removes_member);
    // Requests time out before the lines that show why.
    failures.retain(|failure| {
        let mut evidence = group
            .findings
            .iter()
            .map(|finding| during(&finding.evidence, &failure.window(0, LASTING_MS)));
        evidence.all(<[_]>::is_empty)
    });
    for episode in episodes(failures, group) {
        let (role, key) = match span(&episode) {
            LASTING_MS.. => (Unexplained, keys::UNEXPLAINED_REPEATED),
            _ if has_recovered(&episode, group, cluster) => (Harmless, keys::HARMLESS_RECONNECT),
            _ => (Unexplained, keys::UNEXPLAINED_NO_RECOVERY),
        };
        group.remark(role, key, &episode);
    }
}

/// Under the consumer protocol a commit fails if the member's epoch changes while it is under way. The next
/// heartbeat brings the new epoch, which the client logs only if its partitions change.
pub(super) fn stale_commits<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    let failures = group.attribute(&[Signal::StaleEpoch], STALL_MS, |finding, line, failure| {
        removes_member(finding, line, failure) && failure.at - line.at < LASTING_MS
    });
    let mut brief = Vec::new();
    for episode in episodes(failures, group) {
        let Some(last) = episode.last() else { continue };
        let ms = span(&episode);
        let has_new_epoch = || {
            let next = group.index.next_of_consumer(&[Signal::StaleEpoch], last);
            next.is_some_and(|next| next.get(Field::Generation).is_some())
        };
        if ms >= LASTING_MS {
            let finding = Finding::new(
                Cause::CommitDuringRebalance,
                Medium,
                keys::COMMITS_KEEP_FAILING,
                episode,
            );
            group.report(
                finding
                    .detailed(Detail::StaleEpoch)
                    .lasting(ms.unsigned_abs()),
            );
        } else if has_recovered(&episode, group, cluster) || has_new_epoch() {
            group.remark(Harmless, keys::HARMLESS_REBALANCE, &episode);
        } else {
            brief.push((*last, episode));
        }
    }
    // Silence shows that the next commit succeeded, unless the failures keep returning.
    for run in
        brief.chunk_by(|(one, _), (next, _)| next.at.abs_diff(one.at) <= STALL_MS.unsigned_abs())
    {
        for (last, episode) in run {
            let (role, key) = match run.len() {
                3.. => (Unexplained, keys::UNEXPLAINED_REPEATED),
                _ if cluster.time_after(last) > GAP_MS => (Harmless, keys::HARMLESS_REBALANCE),
                _ => (Unexplained, keys::UNEXPLAINED_NO_RECOVERY),
            };
            group.remark(role, key, episode);
        }
    }
}

/// Each process's failures, divided at a completed join and at a new epoch or, if they have none, a long gap.
pub(super) fn episodes<'a>(mut failures: Vec<Entry<'a>>, group: &Group<'a>) -> Vec<Vec<Entry<'a>>> {
    failures.sort_by_key(|entry| entry.process_key());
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
fn has_recovered(episode: &[Entry<'_>], group: &Group<'_>, cluster: &Cluster<'_>) -> bool {
    let Some(last) = episode.last() else {
        return false;
    };
    let mut stops = group
        .index
        .within(CLOSING, last.window(CLOSING_MS, CLOSING_MS))
        // Sarama closes the clients of producers with the same words.
        .filter(|stop| (stop.program, stop.signal()) != (Program::Sarama, Signal::Stopping));
    // A line that names no group is followed by one that does.
    let of_any_group = cluster
        .joins
        .next_of_consumer(WORKING, last)
        .filter(|_| group.id.is_none());
    let mut next = group
        .index
        .next_of_consumer(RECOVERY, last)
        .into_iter()
        .chain(of_any_group);
    next.any(|line| line.at - last.at < LASTING_MS)
        || span(episode) < CLOSING_MS && stops.any(|stop| stop.is_about_consumer_of(last))
}
