//! Committed offsets that a group had and no longer has.

use std::collections::BTreeMap;

use orrery_input::log::Field;
use orrery_input::log::Signal::{
    Added, DeletedOnRequest, Empty, EpochBumped, GroupDeleted, Joined, Left, NoOffset, OffsetFound,
    OffsetsExpired,
};

use super::{MINUTE, SECOND};
use crate::Confidence::{High, Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::timeline::Entry;
use crate::{Role, keys};

pub(super) fn check<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    if is_deleted_on_request(group) {
        group.attribute(
            &[NoOffset, GroupDeleted],
            i64::from(i32::MAX),
            |finding, _, _| finding.cause == Cause::OffsetsDeleted,
        );
        return;
    }
    deletions(group, cluster);
    restarts(group, cluster);
    let lost = lost_offsets(group);
    // kaas never expires offsets.
    if cluster.is_kaas
        || lost.iter().any(|entry| {
            group
                .index
                .previous(&[Joined], entry)
                .is_some_and(|joined| joined.has_kaas_member_id())
        })
    {
        let missing: Vec<_> = lost
            .into_iter()
            .filter(|entry| entry.signal() == NoOffset)
            .collect();
        group.remark(Role::Unexplained, keys::UNEXPLAINED_KAAS_OFFSETS, &missing);
    } else {
        group.report(Finding::new(
            Cause::OffsetsExpired,
            Medium,
            keys::OFFSETS_LOST,
            lost,
        ));
    }
    group.attribute(&[NoOffset], MINUTE, |finding, _, _| {
        finding.cause == Cause::OffsetsExpired
    });
}

/// Reports a deletion that removed offsets or after which a consumer returned.
fn is_deleted_on_request(group: &mut Group<'_>) -> bool {
    for deleted in group.open(&[DeletedOnRequest]) {
        let returned = group
            .index
            .next(&[NoOffset], &deleted)
            .or_else(|| group.index.next(&[Added, Joined], &deleted));
        if deleted.number(Field::Count) == Some(0) {
            group.remark(Role::Harmless, keys::HARMLESS_DELETED, &[deleted]);
        } else {
            let evidence = [deleted].into_iter().chain(returned).collect();
            let confidence = if returned.is_some() { High } else { Low };
            group.report(Finding::new(
                Cause::OffsetsDeleted,
                confidence,
                keys::DELETED_ON_REQUEST,
                evidence,
            ));
        }
    }
    group
        .findings
        .iter()
        .any(|finding| finding.cause == Cause::OffsetsDeleted)
}

/// Brokers before 4.0 log which group they delete.
fn deletions<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    let is_temporary = group
        .id
        .is_some_and(|id| id.starts_with("console-consumer-"));
    for deleted in group.open(&[GroupDeleted]) {
        let cleanup = cluster
            .index
            .within(&[OffsetsExpired], deleted.window(SECOND, 5 * SECOND))
            .next();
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
        let idle_ms = emptied.map_or(0, |emptied| {
            returned.unwrap_or(deleted).at.abs_diff(emptied.at)
        });
        let evidence = [emptied, Some(deleted), cleanup, returned]
            .into_iter()
            .flatten()
            .collect();
        group.report(
            Finding::new(Cause::OffsetsExpired, confidence, summary, evidence).lasting(idle_ms),
        );
    }
}

/// Later brokers log only that they cleaned up. A deleted group then counts generations anew.
fn restarts<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    for returned in group.open(&[Added, EpochBumped, Joined]) {
        let Some(left) = group.index.previous(&[Empty, Left], &returned) else {
            continue;
        };
        let counted_by: &[_] = if returned.signal() == Joined {
            &[Joined]
        } else {
            &[Empty, EpochBumped]
        };
        let before = group
            .index
            .previous(counted_by, &returned)
            .filter(|before| before.at <= left.at + SECOND);
        let generations = before
            .and_then(|before| before.number(Field::Generation))
            .zip(returned.number(Field::Generation));
        let is_new = generations
            .is_some_and(|(old, new)| new < old || (new == old && returned.signal() == Joined));
        let cleanup = cluster
            .index
            .within(&[OffsetsExpired], left.at..=returned.at)
            .find(|cleanup| {
                left.get(Field::Partition)
                    .is_none_or(|own| cleanup.get(Field::Partition) == Some(own))
            });
        let missing = group
            .index
            .within(&[NoOffset], returned.window(0, MINUTE))
            .next();
        // The shortest possible retention is a minute.
        if !is_new
            || returned.at - left.at < MINUTE
            || returned.has_kaas_member_id()
            || cleanup.or(missing).is_none()
        {
            continue;
        }
        let confidence = if cleanup.and(missing).is_some() {
            High
        } else {
            Medium
        };
        let evidence = [Some(left), cleanup, Some(returned), missing]
            .into_iter()
            .flatten()
            .collect();
        let finding = Finding::new(
            Cause::OffsetsExpired,
            confidence,
            keys::OFFSETS_EXPIRED,
            evidence,
        );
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
