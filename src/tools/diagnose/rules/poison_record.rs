//! Reports `poison-record` for a record that cannot be deserialized, an offset that fails repeatedly, or a
//! framework that keeps retrying.

use std::collections::BTreeMap;

use orrery_input::log::{ClientLibrary, Field, Signal};

use super::common::{SECOND, WORKING, episodes};
use super::failures::{RETRY_MS, deliveries};
use crate::Confidence::{High, Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Case, Cause, Detail};
use crate::keys;
use crate::timeline::Entry;

/// An error and the seek that retries its record are at most this far apart.
const SEEK_MS: i64 = SECOND;

pub(super) fn apply(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    undeserializable(group);
    same_offset(group, cluster);
    retries(group, cluster);
}

fn undeserializable(group: &mut Group<'_>) {
    let unreadable = group.open(&[Signal::Undeserializable]);
    let has_offset = unreadable.iter().any(|entry| entry.get(Field::Offset).is_some());
    let confidence = if has_offset { High } else { Medium };
    let finding = Finding::new(Cause::PoisonRecord, confidence, keys::UNDESERIALIZABLE, unreadable);
    group.report(finding.detailed(Detail::Deserialization));
}

fn same_offset(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    let mut by_record = BTreeMap::<_, Vec<Entry<'_>>>::new();
    for entry in group.open(&[Signal::RecordFailed, Signal::Seek]) {
        if let Some(offset) = entry.number(Field::Offset) {
            by_record
                .entry((entry.event.get(Field::Topic), entry.number(Field::Partition), offset))
                .or_default()
                .push(entry);
        }
    }
    for ((.., offset), attempts) in by_record {
        let count = |signal| {
            let own = attempts.iter().filter(|entry| entry.signal() == signal);
            deliveries(&Vec::from_iter(own.copied()))
        };
        let (failures, seeks) = (count(Signal::RecordFailed), count(Signal::Seek));
        // An application may also seek to one offset after each rebalance.
        let follows_error = |entry: &Entry<'_>| {
            group.index.has_within(
                &[Signal::OtherError, Signal::RecordFailed, Signal::RecordRetried],
                entry.window(SEEK_MS, SEEK_MS),
            )
        };
        let has_rejoined = |entries: &[Entry<'_>]| matches!(entries, [first, .., last] if group.index.has_within(WORKING, first.at + 1..=last.at));
        let confidence = match failures {
            3.. => High,
            2 => Medium,
            _ if seeks >= 2 && attempts.iter().any(follows_error) => Medium,
            _ if seeks >= 5 && !has_rejoined(&attempts) => Low,
            _ => continue,
        };
        // Connect never seeks to retry one record. It rewinds when the sink has not stored what it was given.
        let is_of_sink = |entry: &Entry<'_>| entry.client == Some(ClientLibrary::ConnectTask);
        let finding = if failures == 0 && attempts.iter().any(is_of_sink) {
            Finding::of_case(&Case::FAILING_SINK, confidence, attempts)
        } else if attempts.iter().any(|entry| cluster.has_outage_at(entry)) {
            Finding::of_case(&Case::FAILING_DEPENDENCY, confidence.max(Medium), attempts)
        } else if failures == 0 {
            Finding::of_case(&Case::SAME_SEEK, confidence, attempts)
        } else {
            Finding::new(Cause::PoisonRecord, confidence, keys::SAME_OFFSET, attempts)
        };
        group.report(finding.with("offset", offset).with("count", failures.max(seeks)));
    }
}

fn retries(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    let retries = group.attribute(&[Signal::RecordRetried], RETRY_MS, |finding, _, _| {
        finding.cause == Cause::PoisonRecord
    });
    for episode in episodes(retries, group) {
        let count: u64 = episode.iter().map(|entry| entry.count).sum();
        let confidence = if count > 2 { Medium } else { Low };
        let case = match episode.iter().any(|entry| cluster.has_outage_at(entry)) {
            true => &Case::FAILING_DEPENDENCY,
            false => &Case::RECORD_RETRIED,
        };
        group.report(Finding::of_case(case, confidence, episode).with("count", count));
    }
}
