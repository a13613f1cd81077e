//! Reports `poison-record` for a record that cannot be deserialized, an offset that fails repeatedly, or a
//! framework that keeps retrying.

use std::collections::BTreeMap;

use orrery_input::log::{Field, Signal};

use super::common::{MINUTE, SECOND, WORKING, episodes};
use crate::Confidence::{High, Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Cause, Detail};
use crate::keys;
use crate::timeline::Entry;

/// An error and the seek that retries its record are at most this far apart.
const SEEK_MS: i64 = SECOND;
/// A retry this soon after a failed record is for that record.
const RETRY_MS: i64 = MINUTE;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    undeserializable(group);
    same_offset(group);
    retries(group);
}

fn undeserializable(group: &mut Group<'_>) {
    let unreadable = group.open(&[Signal::Undeserializable]);
    let has_offset = unreadable
        .iter()
        .any(|entry| entry.get(Field::Offset).is_some());
    let (confidence, summary) = if unreadable
        .iter()
        .any(|entry| entry.says(&["Error retrieving "]))
    {
        (Low, keys::SCHEMA_UNAVAILABLE)
    } else {
        (
            if has_offset { High } else { Medium },
            keys::UNDESERIALIZABLE,
        )
    };
    let finding = Finding::new(Cause::PoisonRecord, confidence, summary, unreadable);
    group.report(finding.detailed(Detail::Deserialization));
}

fn same_offset(group: &mut Group<'_>) {
    let mut by_record = BTreeMap::<_, Vec<Entry<'_>>>::new();
    for entry in group.open(&[Signal::RecordFailed, Signal::Seek]) {
        if let Some(offset) = entry.number(Field::Offset) {
            by_record
                .entry((
                    entry.event.get(Field::Topic),
                    entry.number(Field::Partition),
                    offset,
                ))
                .or_default()
                .push(entry);
        }
    }
    for ((.., offset), attempts) in by_record {
        let count = |signal| {
            attempts
                .iter()
                .filter(|entry| entry.signal() == signal)
                .map(|entry| entry.count)
                .sum::<u64>()
        };
        let (failures, seeks) = (count(Signal::RecordFailed), count(Signal::Seek));
        // An application may also seek to one offset after each rebalance.
        let follows_error = |entry: &Entry<'_>| {
            group.index.has_within(
                &[
                    Signal::OtherError,
                    Signal::RecordFailed,
                    Signal::RecordRetried,
                ],
                entry.window(SEEK_MS, SEEK_MS),
            )
        };
        let has_rejoined = |entries: &[Entry<'_>]| matches!(entries, [first, .., last] if group.index.has_within(WORKING, first.at + 1..=last.at));
        let (confidence, summary) = match failures {
            3.. => (High, keys::SAME_OFFSET),
            2 => (Medium, keys::SAME_OFFSET),
            _ if seeks >= 2 && attempts.iter().any(follows_error) => (Medium, keys::SAME_OFFSET),
            _ if seeks >= 5 && !has_rejoined(&attempts) => (Low, keys::SAME_SEEK),
            _ => continue,
        };
        let finding = Finding::new(Cause::PoisonRecord, confidence, summary, attempts);
        group.report(
            finding
                .with("offset", offset)
                .with("count", failures.max(seeks)),
        );
    }
}

fn retries(group: &mut Group<'_>) {
    let retries = group.attribute(&[Signal::RecordRetried], RETRY_MS, |finding, _, _| {
        finding.cause == Cause::PoisonRecord
    });
    for episode in episodes(retries, group) {
        let count: u64 = episode.iter().map(|entry| entry.count).sum();
        let confidence = if count > 2 { Medium } else { Low };
        group.report(
            Finding::new(
                Cause::PoisonRecord,
                confidence,
                keys::RECORD_RETRIED,
                episode,
            )
            .with("count", count),
        );
    }
}
