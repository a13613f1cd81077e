//! Reports `metadata-changed` if a Java consumer skips the first records of a partition that was added to its topic.
//!
//! Such a partition has a higher index than any that the running group had, no committed offset, and a first
//! position above 0. So has an idle partition that comes from a member whose log is missing. The diagnosis is
//! therefore only as certain as the change of metadata before it, and a guess without one.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::log::{Field, Kind, Signal};
use orrery_model::base::cast::usize_of;

use super::common::{LASTING_MS, MINUTE, SECOND};
use crate::Confidence::Low;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Case, Cause};
use crate::timeline::Entry;

/// Until the members of a new group have committed, any partition that moves has no offset.
const STARTING_MS: i64 = 30 * SECOND;
/// A consumer finds its position within this time after an assignment.
const RESET_MS: i64 = MINUTE;

/// A partition that the group had not had.
struct Gain<'a> {
    line: Entry<'a>,
    /// Whether the log shows every partition below it.
    follows_all: bool,
}

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    if !group.index.has(&[Signal::PositionReset]) {
        return;
    }
    let gains = gains(group);
    for reset in group.open(&[Signal::PositionReset]) {
        let Some((topic, index)) = reset.event.topic_partition() else {
            continue;
        };
        let Some(offset @ 1..) = reset.number(Field::Offset) else {
            continue;
        };
        let Some(gain) = gains.get(&(topic, index)) else {
            continue;
        };
        if gain.line.id > reset.id || !reset.follows_within(&gain.line, RESET_MS) {
            continue;
        }
        let missing = group.index.within(&[Signal::NoOffset], gain.line.at..=reset.at);
        let missing = Vec::from_iter(
            missing.filter(|line| line.id > gain.line.id && line.names_topic(topic)),
        );
        // If an older partition has no offset either, the group does not commit, or has lost its offsets.
        let is_new = |line: &Entry<'_>| {
            line.topic_partition().is_some_and(|partition| gains.contains_key(&partition))
        };
        let no_offset = missing.iter().find(|line| line.topic_partition() == Some((topic, index)));
        let Some(no_offset) = no_offset
            .filter(|line| missing.iter().all(is_new) && !group.roles.contains_key(&line.id))
        else {
            continue;
        };
        let change = group.findings.iter().find(|finding| {
            let mut lines = finding.before(&gain.line, LASTING_MS);
            finding.cause == Cause::MetadataChanged
                && finding.detail.is_none()
                && lines.any(|line| line.is_from_broker() || line.names_topic(topic))
        });
        let Some(confidence) =
            change.map(|change| change.confidence).or(gain.follows_all.then_some(Low))
        else {
            continue;
        };
        let finding = Finding::of_case(
            &Case::ADDED_PARTITION_SKIPPED,
            confidence,
            vec![gain.line, *no_offset, reset],
        );
        group.report(finding.with("partition", index).with("offset", offset).about(topic));
    }
}

/// The first assignment of each partition above those that the group began with, to a consumer that had the topic before.
fn gains<'a>(group: &Group<'a>) -> BTreeMap<(&'a str, u32), Gain<'a>> {
    let mut topics = BTreeMap::<&str, (i64, BTreeSet<u32>)>::new();
    let (mut readers, mut gains) = (BTreeSet::new(), BTreeMap::new());
    for line in group.entries.iter().filter(|line| line.kind() == Some(Kind::Gain)) {
        for (topic, indexes) in line.event.partitions().unwrap_or_default().by_topic {
            let (since, old) = topics.entry(topic).or_insert((line.at, BTreeSet::new()));
            let is_reader = !readers.insert((line.event.writer(), topic));
            if line.at - *since <= STARTING_MS || !is_reader {
                old.extend(indexes);
                continue;
            }
            let highest = old.last().copied().unwrap_or(0);
            let follows_all = old.len() > usize_of(highest);
            for index in indexes.into_iter().filter(|index| *index > highest) {
                gains.entry((topic, index)).or_insert(Gain { line: *line, follows_all });
            }
        }
    }
    gains
}
