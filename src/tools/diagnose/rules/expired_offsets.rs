//! Reports `offsets-expired` if an empty group is deleted and returns, or a partition loses its committed offset.
//! It does not apply to a group that was deleted on request.

use std::collections::BTreeMap;

use orrery_input::log::Field;
use orrery_input::log::Signal::{
    Added, Empty, EpochBumped, GroupDeleted, Joined, Left, NoOffset, OffsetFound, OffsetsExpired,
};

use super::common::{MINUTE, SECOND};
use crate::Confidence::{High, Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::keys;
use crate::remark_kind::Unexplained;
use crate::timeline::Entry;

/// A consumer that has joined fetches its offsets within this time.
const FETCH_MS: i64 = MINUTE;
/// The shortest possible `offsets.retention.minutes`.
const RETENTION_MS_MIN: i64 = MINUTE;
/// The lines of one step of a coordinator are at most this far apart.
const STEP_MS: i64 = SECOND;
/// A broker logs a clean-up within this time after it has deleted a group in it.
const CLEANUP_MS: i64 = 5 * SECOND;

pub(super) fn apply<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    if group.has(Cause::OffsetsDeleted) {
        return;
    }
    deletions(group, cluster);
    restarts(group, cluster);
    let lost = lost_offsets(group);
    // kaas never expires offsets.
    if cluster.is_kaas
        || lost.iter().any(|entry| {
            group.index.previous(&[Joined], entry).is_some_and(|joined| joined.has_kaas_member_id())
        })
    {
        let missing: Vec<_> = lost.into_iter().filter(|entry| entry.signal() == NoOffset).collect();
        group.remark(Unexplained::KaasOffsets, &missing);
    } else {
        group.report(Finding::new(Cause::OffsetsExpired, Medium, keys::OFFSETS_LOST, lost));
    }
    group.attribute(&[NoOffset], FETCH_MS, |finding, _, _| finding.cause == Cause::OffsetsExpired);
}

/// Brokers before 4.0 log which group they delete.
fn deletions<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    let is_temporary = group.id.is_some_and(|id| id.starts_with("console-consumer-"));
    for deleted in group.open(&[GroupDeleted]) {
        let cleanup =
            cluster.index.within(&[OffsetsExpired], deleted.window(STEP_MS, CLEANUP_MS)).next();
        let returned = group
            .index
            .next(&[NoOffset], &deleted)
            .or_else(|| group.index.next(&[Added, Joined], &deleted));
        let (confidence, summary) = match (cleanup, returned) {
            (Some(_), Some(_)) => (High, keys::OFFSETS_EXPIRED),
            // Any empty group without offsets is deleted in this way.
            (None, Some(_)) => (Low, keys::OFFSETS_EXPIRED),
            (Some(_), None) if !is_temporary => (Low, keys::OFFSETS_REMOVED),
            _ => continue,
        };
        let emptied = group.index.previous(&[Empty], &deleted);
        let idle_ms =
            emptied.map_or(0, |emptied| returned.unwrap_or(deleted).at.abs_diff(emptied.at));
        let evidence = [emptied, Some(deleted), cleanup, returned].into_iter().flatten().collect();
        group.report(
            Finding::new(Cause::OffsetsExpired, confidence, summary, evidence).lasting(idle_ms),
        );
    }
}

/// Brokers since 4.0 log only that they cleaned up. A deleted group then counts generations anew.
fn restarts<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    for returned in group.open(&[Added, EpochBumped, Joined]) {
        let Some(left) = group.index.previous(&[Empty, Left], &returned) else {
            continue;
        };
        let counted_by: &[_] =
            if returned.signal() == Joined { &[Joined] } else { &[Empty, EpochBumped] };
        let before = group
            .index
            .previous(counted_by, &returned)
            .filter(|before| before.at <= left.at + STEP_MS);
        let generations = before
            .and_then(|before| before.number(Field::Generation))
            .zip(returned.number(Field::Generation));
        let is_new = generations
            .is_some_and(|(old, new)| new < old || (new == old && returned.signal() == Joined));
        let cleanup =
            cluster.index.within(&[OffsetsExpired], left.at..=returned.at).find(|cleanup| {
                left.get(Field::Partition)
                    .is_none_or(|partition| cleanup.get(Field::Partition) == Some(partition))
            });
        let missing = group.index.within(&[NoOffset], returned.window(0, FETCH_MS)).next();

        if !is_new
            || returned.at - left.at < RETENTION_MS_MIN
            || returned.has_kaas_member_id()
            || cleanup.or(missing).is_none()
        {
            continue;
        }
        let confidence = if cleanup.and(missing).is_some() { High } else { Medium };
        let evidence =
            [Some(left), cleanup, Some(returned), missing].into_iter().flatten().collect();
        let finding =
            Finding::new(Cause::OffsetsExpired, confidence, keys::OFFSETS_EXPIRED, evidence);
        group.report(finding.lasting(returned.at.abs_diff(left.at)));
    }
}

/// For each partition that had a committed offset and later none, both lines.
fn lost_offsets<'a>(group: &Group<'a>) -> Vec<Entry<'a>> {
    let mut found = BTreeMap::new();
    let mut lines = Vec::new();
    for entry in group.open(&[OffsetFound, NoOffset]) {
        let partition = entry.event.get(Field::Topic);
        if entry.signal() == OffsetFound {
            found.insert(partition, entry);
        } else if let Some(earlier) = found.remove(&partition) {
            lines.extend([earlier, entry]);
        }
    }
    lines
}
