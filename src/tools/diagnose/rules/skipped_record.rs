//! Reports `record-skipped` where a consumer has gone on without a record that failed. The attempts at that record are
//! part of it, so they do not count as a partition that is stuck.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::log::{Kind, Signal};
use orrery_measure::answer::then;
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;

use super::common::{MINUTE, SECOND};
use super::failures::{ATTEMPTS, RETRY_MS, beside, deliveries, explain, near};
use crate::Confidence::{High, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Case, Cause};
use crate::keys;
use crate::timeline::Entry;

/// A consumer that a record ends has logged its end within this time.
const END_MS: i64 = MINUTE;
/// It logs little else in this time.
const ENDING_MS: i64 = 10 * SECOND;
/// A failure at a later offset within this time shows that the consumer did not wait for a repair.
const NEXT_MS: i64 = MINUTE;

/// A restart before the next commit can repeat a skip once.
const STUCK_MIN: u64 = 3;

pub(super) fn apply<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    let lines = group.open(ATTEMPTS);
    let mut by_record = BTreeMap::<_, Vec<_>>::new();
    for line in &lines {
        by_record.entry(line.record()).or_default().push(*line);
    }
    let unnamed = by_record.remove(&None).unwrap_or_default();
    // A record that is given up again was not skipped, as when its recoverer fails.
    let mut skips = Vec::from_iter(unnamed.iter().copied().filter(is_skip));
    let mut unretried = Vec::from_iter(unnamed.iter().copied().filter(is_report));
    for own in by_record.values() {
        let stated = Vec::from_iter(own.iter().copied().filter(is_skip));
        if (1..STUCK_MIN).contains(&deliveries(&stated)) {
            skips.extend(stated);
        } else if deliveries(own) == 1 && own.iter().all(|line| line.signal() != Signal::Seek) {
            unretried.extend(own);
        }
    }
    unretried.order_by_key(|line| line.id);
    let passed = passed_partitions(&unretried);
    let has_passed = |line: &Entry<'a>| {
        line.record().is_some_and(|(topic, partition, _)| passed.contains(&(topic, partition)))
    };
    let is_last = |line: &Entry<'_>| unretried.last().is_some_and(|last| last.id == line.id);
    let mut is_certain = !skips.is_empty();
    for line in unretried.iter().filter(|line| is_report(line) || has_passed(line)) {
        let mut ends = group.index.within(&[Signal::GaveUp], line.window(0, END_MS));
        if !ends.any(|end| end.file == line.file) {
            // An excerpt may stop just before the end of the task.
            is_certain |=
                is_report(line) && (!is_last(line) || cluster.time_after(line) > ENDING_MS);
            skips.push(*line);
        }
    }
    skips.order_by_key(|line| line.id);

    let records = skips.iter().filter_map(Entry::record).into_set();
    let mut attempts = beside(&skips, group);
    attempts.extend(lines.into_iter().filter(|line| match line.record() {
        Some(own) => records.contains(&own),
        None => near(line, &skips, SECOND, RETRY_MS),
    }));
    attempts.order_by_key(|line| line.id);
    attempts.dedup_by_key(|line| line.id);
    let is_unsaved =
        |line: &Entry<'_>| matches!(line.kind(), Some(Kind::DeadLetter | Kind::LostLetter));
    let (confidence, summary) = (if is_certain { High } else { Medium }, summary(&skips, &records));
    let mut finding = match skips.iter().any(is_unsaved) {
        true => Finding::of_case(&Case::DEAD_LETTER_LOST, confidence, skips),
        false => Finding::new(Cause::RecordSkipped, confidence, keys::RECORDS_SKIPPED, skips),
    };
    // The fault may be that of the dead-letter topic, which says nothing about other records.
    let fault = explain(&mut finding.evidence, group).filter(|_| finding.case.is_none());
    finding.summary = fault.into_iter().fold(then(summary, finding.summary), then);
    attempts.retain(|line| finding.evidence.binary_search_by_key(&line.id, |own| own.id).is_err());
    finding.consequences = attempts;
    group.report(finding);
}

fn is_skip(line: &Entry<'_>) -> bool {
    matches!(line.kind(), Some(Kind::Skipped | Kind::LostLetter))
}

fn is_report(line: &Entry<'_>) -> bool {
    line.kind() == Some(Kind::Reported)
}

/// The partitions in which a later offset fails soon after a record that no retry would have repaired.
fn passed_partitions<'a>(failures: &[Entry<'a>]) -> BTreeSet<(&'a str, u32)> {
    let (mut latest, mut passed) = (BTreeMap::new(), BTreeSet::new());
    for line in failures {
        let is_lasting =
            line.signal() == Signal::Undeserializable || line.kind() == Some(Kind::DeadLetter);
        if let Some((topic, partition, offset)) = line.record().filter(|_| is_lasting)
            && let Some((earlier, at)) =
                latest.insert((topic, partition, line.file), (offset, line.at))
            && earlier < offset
            && line.at - at <= NEXT_MS
        {
            passed.insert((topic, partition));
        }
    }
    passed
}

/// How many records were skipped and, if they are of one partition, at which offsets.
fn summary(skips: &[Entry<'_>], records: &BTreeSet<(&str, u32, u64)>) -> Message {
    let count = u64_of(records.len()).max(u64::from(!skips.is_empty()));
    let unnamed = Vec::from_iter(skips.iter().copied().filter(|line| line.record().is_none()));
    let key = match records.first().zip(records.last()) {
        Some((first, last)) if (first.0, first.1) == (last.0, last.1) => {
            Message::new(keys::RECORDS_SKIPPED_AT)
                .with("first", first.2.to_string())
                .with("last", last.2.to_string())
        }
        _ => {
            return Message::new(keys::RECORDS_SKIPPED_COUNT)
                .with("count", count.max(deliveries(&unnamed)));
        }
    };
    key.with("count", count)
}
