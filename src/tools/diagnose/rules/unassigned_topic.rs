//! Reports `topic-missing` if the group's leader assigned a subscribed topic to no member, and no later line assigns it.

use orrery_input::log::{Field, Signal};

use crate::Confidence::{Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Case;
use crate::remark_kind::Harmless;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let warnings = group.open(&[Signal::TopicUnassigned]);
    let Some(last) = warnings.last().copied() else {
        return;
    };
    let is_assigned = |topic: &&str| {
        let later = group.entries.iter().filter(|line| line.id > last.id);
        later.filter_map(|line| line.partitions()).any(|list| list.by_topic.contains_key(topic))
    };
    let mut topics = last.event.get(Field::Topic).unwrap_or_default().split(", ");
    let Some(topic) = topics.find(|topic| !is_assigned(topic)) else {
        return group.remark(Harmless::Topic, &warnings);
    };
    // A later rebalance may have had another leader, or given the topic to a member whose log is missing.
    let confidence = match group.index.next_of_consumer(&[Signal::Joined], &last) {
        Some(_) => Low,
        None => Medium,
    };
    group.report(Finding::of_case(&Case::TOPIC_UNASSIGNED, confidence, warnings).about(topic));
}
