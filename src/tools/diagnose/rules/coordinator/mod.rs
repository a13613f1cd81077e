//! Tells a coordinator that moved from one that is unavailable or loading, and both from start-up.
//!
//! The same errors occur in all four, so the rule judges a whole episode. [`cause`] has the order of its tests.

mod episode;
mod handover;
mod loading;
mod moved;
mod offsets_file;
mod startup;
mod unavailable;
mod unreachable;

use orrery_input::log::Signal::{
    self, CoordinatorDown, CoordinatorLost, Loading, NotAvailable, NotCoordinator, PartitionLoaded,
    Redirected, WriteFailed,
};
use orrery_model::base::sort::Sort;

pub(super) use self::episode::PAUSE_MS;
pub(crate) use self::episode::is_partition_fault;
use self::episode::{Episode, LOSSES_MIN, OUTAGE_MS, continues};
use super::common::{MINUTE, RECOVERY};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::remark_kind::{Harmless, RemarkKind, Unexplained};
use crate::timeline::Entry;

/// Idle connections close every 9 or 10 minutes. Brief episodes that are closer than this are related.
const FLAPPING_MS: i64 = 5 * MINUTE;

const ERRORS: &[Signal] = &[
    CoordinatorLost,
    CoordinatorDown,
    NotCoordinator,
    Redirected,
    NotAvailable,
    Loading,
    WriteFailed,
];

pub(super) fn apply<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    let mut entries = group.open(&[PartitionLoaded]);
    entries.retain(is_partition_fault);
    entries.extend(group.open(ERRORS));
    entries.extend(handover::lines(group, cluster));
    entries.order_by_key(|entry| entry.id);
    let mut brief = Vec::new();
    let runs: Vec<_> = entries.chunk_by(|one, next| continues(one, next, group)).collect();
    for entries in runs {
        let Some(episode) = Episode::new(entries, group) else {
            continue;
        };
        if let Some(finding) = episode.offsets_file(group, cluster) {
            group.report(with_consequences(finding, &episode, group));
        } else if episode.is_startup(group) {
            group.remark(Harmless::Startup, entries);
        } else if episode.may_be_first_join(group) && episode.is_moment_at_end(cluster) {
            group.remark(Harmless::InProgress, entries);
        } else if let Some(finding) = cause(&episode, group, cluster) {
            group.report(with_consequences(finding, &episode, group));
        } else if let Some(finding) = episode.never_answered(group) {
            group.report(finding);
        } else if group
            .index
            .next_of_consumer(RECOVERY, &episode.last)
            .is_some_and(|line| line.follows_within(&episode.first, PAUSE_MS))
        {
            brief.push(episode);
        } else {
            group.remark(Unexplained::Connection, entries);
        }
    }

    for run in brief.chunk_by(|one, next| next.first.at - one.last.at <= FLAPPING_MS) {
        let kind: RemarkKind = match run.len() {
            ..LOSSES_MIN => Harmless::Reconnect.into(),
            _ => Unexplained::Flapping.into(),
        };
        for episode in run {
            group.remark(kind, episode.entries);
        }
    }
}

/// A failover also has a short outage, a load and refusals. So the faults that outlast one are tested before the
/// move, and lost connections, which all of them have, last.
fn cause<'a>(
    episode: &Episode<'_, 'a>,
    group: &Group<'a>,
    cluster: &Cluster<'a>,
) -> Option<Finding<'a>> {
    episode
        .outage(group)
        .or_else(|| episode.loading())
        .or_else(|| episode.unavailable(group))
        .or_else(|| episode.refused_again(group))
        .or_else(|| episode.keeps_refusing())
        .or_else(|| episode.moved(group, cluster))
        .or_else(|| episode.unreachable(group))
        .map(|finding| episode.long_absence(&finding, group).unwrap_or(finding))
}

/// Adds the episode's other lines, and the failed connections before it.
fn with_consequences<'a>(
    mut finding: Finding<'a>,
    episode: &Episode<'_, 'a>,
    group: &Group<'a>,
) -> Finding<'a> {
    let is_evidence = |entry: &Entry<'_>| {
        finding.evidence.binary_search_by_key(&entry.id, |line| line.id).is_ok()
    };
    finding.consequences =
        episode.entries.iter().filter(|entry| !is_evidence(entry)).copied().collect();
    // kafkajs retries for a while before it reports the crash.
    let retries = episode.first.window(OUTAGE_MS, 0);
    finding
        .consequences
        .extend(group.index.within(&[Signal::BrokerUnreachable, Signal::Disconnected], retries));
    finding
}
