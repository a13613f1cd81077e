//! Reports `record-skipped` where a framework has given up on a record. The attempts at that record are part of it, so
//! they do not count as a partition that is stuck.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::log::{Field, Kind, Signal};

use super::common::{MINUTE, SECOND};
use crate::Confidence::High;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::keys;
use crate::timeline::{Entry, Index};

/// A retry that names no record is for one that is given up within this time.
const RETRY_MS: i64 = MINUTE;
/// The exception of a record follows its line within this time.
const EXCEPTION_MS: i64 = SECOND;

/// A restart before the next commit can repeat a skip once.
const STUCK_MIN: u64 = 3;

const ATTEMPTS: &[Signal] = &[
    Signal::RecordFailed,
    Signal::RecordRetried,
    Signal::Seek,
    Signal::Undeserializable,
];

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let (mut skips, mut attempts): (Vec<_>, Vec<_>) = group
        .open(ATTEMPTS)
        .into_iter()
        .partition(|line| line.kind() == Some(Kind::Skipped));
    // A record that is given up again was not skipped, as when its recoverer fails.
    let mut counts = BTreeMap::<_, u64>::new();
    for line in &skips {
        *counts.entry(record(line)).or_default() += line.count;
    }
    skips.retain(|line| record(line).is_none_or(|own| counts.get(&Some(own)) < Some(&STUCK_MIN)));
    let (records, index) = (
        BTreeSet::from_iter(skips.iter().filter_map(record)),
        Index::new(skips.iter().copied()),
    );
    attempts.retain(|line| match record(line) {
        Some(own) => records.contains(&own),
        None => index.has_within(&[Signal::RecordFailed], line.window(EXCEPTION_MS, RETRY_MS)),
    });
    group.report(Finding {
        consequences: attempts,
        ..Finding::new(Cause::RecordSkipped, High, keys::RECORDS_SKIPPED, skips)
    });
}

/// The topic, partition and offset that a line names.
fn record<'a>(line: &Entry<'a>) -> Option<(Option<&'a str>, Option<u64>, u64)> {
    let (topic, partition) = (line.event.get(Field::Topic), line.number(Field::Partition));
    Some((topic, partition, line.number(Field::Offset)?))
}
