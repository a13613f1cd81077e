//! Reads the topic that each group's consumers name in their logs.

use std::collections::BTreeMap;

use crate::TimelineEntry;

/// Java consumers list their partitions after these words.
const ASSIGNED: &str = "newly assigned partitions";

/// The first topic of each group. It is read after masking, because a replay with it can be shared as a link.
pub(super) fn assigned(timeline: &[TimelineEntry]) -> BTreeMap<Option<&str>, &str> {
    let mut topics = BTreeMap::new();
    for event in timeline {
        if let Some(topic) = first_topic(&event.line.text) {
            topics.entry(event.group_id.as_deref()).or_insert(topic);
        }
    }
    topics
}

fn first_topic(line: &str) -> Option<&str> {
    let (_, list) = line.split_once(ASSIGNED)?;
    let mut words = list.split([':', ' ', '[', ']', ',']);
    let (topic, partition) = words.find(|word| !word.is_empty())?.rsplit_once('-')?;
    partition.parse::<u32>().ok().map(|_| topic)
}
