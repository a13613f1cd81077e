//! Reports `offset-out-of-range` for a topic that was deleted and created again under a Java consumer.
//!
//! The consumer keeps its position in the old topic, and logs a truncation or an offset out of range. Before that,
//! the topic's id changes, or the topic is unknown and then gets an id.

use orrery_input::log::{Field, Kind, Signal};

use super::common::MINUTE;
use crate::Confidence::High;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Case;
use crate::timeline::Entry;

/// A consumer checks its position within this time after it has learned the new id. That covers a slow rebalance.
const VALIDATION_MS: i64 = 6 * MINUTE;
/// While a topic is missing, a consumer asks for it again within this time.
const REFRESH_MS: i64 = 6 * MINUTE;

/// What the deletion and the creation cause besides.
const CONSEQUENCES: &[Signal] =
    &[Signal::TopicUnknown, Signal::MetadataChanged, Signal::PartitionsChanged];

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    if !group.index.has(&[Signal::TopicIdChanged]) {
        return;
    }
    for lost in group.open(&[Signal::LogTruncated, Signal::OffsetOutOfRange]) {
        let Some((topic, _)) = lost.event.topic_partition() else {
            continue;
        };
        let Some([start, new_id]) = recreation(group, topic, &lost) else {
            continue;
        };
        let mut finding = Finding::of_case(&Case::TOPIC_RECREATED, High, vec![start, new_id, lost]);
        let meanwhile = group.index.within(CONSEQUENCES, start.at..=lost.at);
        finding.consequences.extend(meanwhile.filter(|line| {
            line.id != start.id && line.names_topic(topic) && !group.roles.contains_key(&line.id)
        }));
        group.report(finding.about(topic));
    }
}

/// The first sign of it, and the line with the new id.
fn recreation<'a>(group: &Group<'a>, topic: &str, lost: &Entry<'a>) -> Option<[Entry<'a>; 2]> {
    let mut ids = group.index.within(&[Signal::TopicIdChanged], lost.window(VALIDATION_MS, 0));
    ids.find_map(|new_id| {
        let is_before = |line: &Entry<'_>, later: &Entry<'_>| {
            line.id < later.id && line.is_about_consumer_of(lost) && line.names_topic(topic)
        };
        if !is_before(&new_id, lost) {
            return None;
        }
        if new_id.kind() != Some(Kind::FirstId) {
            return Some([new_id, new_id]);
        }
        // A consumer also logs a first id at each start, and a topic is also unknown while a partition is reassigned.
        let mut unknown = group.index.within(&[Signal::TopicUnknown], new_id.window(REFRESH_MS, 0));
        let deleted = unknown.find(|line| is_before(line, &new_id))?;
        let mut earlier = group.index.within(&[Signal::TopicIdChanged], i64::MIN..=deleted.at);
        let is_old_id = earlier.any(|line| {
            line.id < deleted.id && line.get(Field::TopicId) == new_id.get(Field::TopicId)
        });
        (!is_old_id).then_some([deleted, new_id])
    })
}
