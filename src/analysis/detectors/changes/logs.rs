//! Finds the topics that are lost, and the partitions whose log has lost its end offset, or records.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use super::problem::{Fault, LogDamage, Problem, Status};
use crate::answer::System;
use crate::detectors::changes::TableFacts;
use crate::evidence::LAG_MIN;
use crate::evidence::changes::deletions::Proof;
use crate::evidence::changes::progress::paired_rows;
use crate::evidence::changes::topics::LostTopics;
use crate::evidence::replicas::Replicas;
use crate::ignore::{Field, Ignore, Subject};
use crate::keys;

/// One problem for each kind of damage to a topic, however many groups show it.
pub fn problems(facts: TableFacts<'_>, replicas: &Replicas) -> impl Iterator<Item = Problem> {
    let described = replicas
        .partitions
        .iter()
        .filter(|one| one.row.leader.is_none());
    let described = BTreeSet::from_iter(described.map(|one| (one.topic.clone(), one.row.index)));
    let mut damaged = BTreeMap::<_, BTreeSet<u32>>::new();
    let mut offline = Vec::new();
    for group in facts.groups {
        let [Some(old), Some(new)] = facts.judged.map(|tables| tables.groups.get(&group.id)) else {
            continue;
        };
        for (old, new) in paired_rows(old, new) {
            let Some(place) = &new.partition else {
                continue;
            };
            let has_lost_end = old.end.is_some() && new.end.is_none();
            if has_lost_end && !described.contains(place) && !facts.counters.has_lost_records(place)
            {
                // Kafka's tool prints no log end offset for a partition without a leader. Partitions that the topic
                // description shows as offline are skipped here, because a finding reports them.
                offline.push((LogDamage::Offline, place));
            }
        }
    }
    let shorter = facts.counters.damaged_logs().map(|place @ (topic, _)| {
        match facts.counters.is_recreated(topic) {
            true => (LogDamage::Recreated, place),
            false => (LogDamage::Truncated, place),
        }
    });
    for (damage, (topic, partition)) in shorter.chain(offline) {
        let partitions = damaged.entry((damage, topic.clone())).or_default();
        partitions.insert(*partition);
    }
    damaged.into_iter().map(|((damage, topic), partitions)| {
        let fault = Fault::Log {
            damage,
            topic,
            partitions,
        };
        Problem::new(Status::Worse, fault)
    })
}

/// One problem for each group and topic with records that were deleted unread.
pub fn deleted_records(facts: TableFacts<'_>) -> impl Iterator<Item = Problem> {
    let [before, _] = facts.judged;
    let unread = facts
        .deletions
        .unread()
        .filter(|((group, _), ..)| before.groups.contains_key(&**group));
    unread.map(|((group, topic), proof, partitions)| {
        let fault = Fault::Deleted {
            group: group.clone(),
            topic: topic.clone(),
            partitions: partitions.clone(),
            is_seen: proof != Proof::Pace,
        };
        Problem::new(
            if proof == Proof::Old {
                Status::Known
            } else {
                Status::Worse
            },
            fault,
        )
    })
}

/// The limit of a pass if a group had a backlog, and the copies do not show whether that was deleted.
pub fn unseen_deletions(facts: TableFacts<'_>) -> Option<Message> {
    let [before, _] = facts.judged;
    let mut rows = before.groups.values().flat_map(|group| &group.offsets);
    rows.any(|row| {
        row.lag >= Some(LAG_MIN)
            && row
                .partition
                .as_ref()
                .is_some_and(|place| !facts.deletions.covers(place))
    })
    .then(|| keys::WORSE_NO_LOG_STARTS.into())
}

/// A topic that groups read and that was created again is a problem of its logs, unless the cluster was wiped.
pub fn lost_topics(facts: TableFacts<'_>, ignore: &mut Ignore) -> Option<Problem> {
    let lost = LostTopics::of(facts.whole, facts.extras);
    let (mut names, is_wiped) = (lost.deleted, lost.is_wiped);
    let read = BTreeSet::from_iter(facts.counters.damaged_logs().map(|(topic, _)| topic));
    names.extend(
        lost.recreated
            .into_iter()
            .filter(|name| is_wiped || !read.contains(name)),
    );
    names.extend(is_wiped.then(|| OFFSETS_TOPIC.into()));
    unless_exempt(names, is_wiped, System::Kafka, ignore)
}

/// One problem for the lost topics that are not exempt.
pub fn unless_exempt(
    mut names: BTreeSet<Arc<str>>,
    is_wiped: bool,
    system: System,
    ignore: &mut Ignore,
) -> Option<Problem> {
    let subject = Subject::of(Field::Code, crate::answer::HarmKind::TopicLost.code());
    names.retain(|name| !ignore.exempt(&subject.clone().with(Field::Topic, name.clone())));
    let is_any = !names.is_empty();
    let fault = Fault::Topics {
        names,
        is_wiped,
        system,
    };
    is_any.then(|| Problem::new(Status::Worse, fault))
}
