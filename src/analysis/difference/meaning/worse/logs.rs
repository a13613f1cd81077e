//! Finds the topics that are lost, and the partitions whose log has lost its end offset, or records.

use std::collections::{BTreeMap, BTreeSet};

use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use super::problem::{Fault, LogDamage, Problem, Status, TOPIC_LOST};
use crate::difference::changes::progress::paired_rows;
use crate::difference::changes::topics::LostTopics;
use crate::difference::meaning::TableFacts;
use crate::ignore::{Field, Subject};
use crate::tables::replicas::Replicas;

/// One problem for each kind of damage to a topic, however many groups show it.
pub fn problems(facts: TableFacts<'_>, replicas: &Replicas) -> impl Iterator<Item = Problem> {
    let described = replicas
        .partitions
        .iter()
        .filter(|one| one.row.leader.is_none());
    let described = BTreeSet::from_iter(described.map(|one| (one.topic.clone(), one.row.index)));
    let mut damaged = BTreeMap::<_, BTreeSet<u32>>::new();
    // Whether every group that reads a partition has a lower offset in it, which is then the problem reported.
    let mut is_reset = BTreeMap::new();
    let mut offline = Vec::new();
    for group in facts.groups {
        let [Some(old), Some(new)] = facts.judged.map(|tables| tables.groups.get(&group.id)) else {
            continue;
        };
        for (old, new) in paired_rows(old, new) {
            let Some(place) = &new.partition else {
                continue;
            };
            if facts.counters.has_lost_records(place) {
                *is_reset.entry(place).or_insert(true) &= new.committed < old.committed;
            } else if old.end.is_some() && new.end.is_none() && !described.contains(place) {
                // The tool prints no end offset for a partition without a leader. A finding has those described so.
                offline.push((LogDamage::Offline, place));
            }
        }
    }
    let truncated = facts
        .counters
        .damaged_logs()
        .filter(|place| is_reset.get(place) != Some(&true));
    for (damage, (topic, partition)) in truncated
        .map(|place| (LogDamage::Truncated, place))
        .chain(offline)
    {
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

/// A topic that groups read and that was created again is a problem of its logs or offsets, unless the cluster was wiped.
pub fn lost_topics(facts: TableFacts<'_>) -> Option<Problem> {
    let lost = LostTopics::of(facts.whole, facts.extras);
    let (mut names, is_wiped) = (lost.deleted, lost.is_wiped);
    let read = BTreeSet::from_iter(facts.counters.damaged_logs().map(|(topic, _)| topic));
    names.extend(
        lost.recreated
            .into_iter()
            .filter(|name| is_wiped || !read.contains(name)),
    );
    names.extend(is_wiped.then(|| OFFSETS_TOPIC.into()));
    let subject = Subject::of(Field::Code, TOPIC_LOST);
    names.retain(|name| {
        !facts
            .ignore
            .exempts(&subject.clone().with(Field::Topic, name.clone()))
    });
    (!names.is_empty()).then(|| Problem::new(Status::Worse, Fault::Topics { names, is_wiped }))
}
