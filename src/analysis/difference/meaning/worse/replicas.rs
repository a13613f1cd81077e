//! Finds the brokers whose replicas of topics other than `__consumer_offsets` are not in sync, and the topics that have lost replicas.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::cast::u32_of;

use super::problem::{Fault, Problem, Status};
use crate::difference::meaning::TableFacts;
use crate::ignore::Subject;
use crate::tables::replicas::{Partition, Replicas, missing};
use crate::tables::replication::subject_of_replica;

/// One problem for each broker and status, without the brokers that are `absent` altogether.
pub fn problems(
    facts: TableFacts<'_>,
    replicas: [&Replicas; 2],
    absent: &[Problem],
) -> Vec<Problem> {
    let ([old, new], [old_extras, _]) = (replicas.map(lagging), facts.extras);
    let mut brokers = BTreeMap::<_, BTreeSet<_>>::new();
    for replica @ (broker, topic, partition) in new {
        let is_absent = absent.iter().any(|problem| {
            matches!(problem.fault, Fault::KafkaBroker { id, is_unsynced: true, .. } if id == broker)
        });
        let status = if is_absent
            || facts
                .ignore
                .exempts(&subject_of_replica(broker, (topic, partition)))
        {
            continue;
        } else if old.contains(&replica) {
            Status::Known
        } else if old_extras.under_replicated.is_some() || old_extras.topics.contains_key(topic) {
            Status::Worse
        } else {
            Status::Unknown
        };
        brokers
            .entry((status, broker))
            .or_default()
            .insert((topic.clone(), partition));
    }
    let problem = |((status, broker), partitions)| {
        let mut problem = Problem::new(status, Fault::Replicas { broker, partitions });
        // An entry without a partition would accept only what the broker was lacking before.
        if status != Status::Known && old.iter().any(|(id, ..)| *id == broker) {
            let each = problem.subjects_by_partition().into_iter();
            problem.subjects = each.map(Subject::naming_partition).collect();
        }
        problem
    };
    brokers.into_iter().map(problem).collect()
}

/// One problem for each topic in which partitions have fewer replicas than before, with the numbers of the lowest.
pub fn reduced([old, new]: [&Replicas; 2]) -> impl Iterator<Item = Problem> {
    // A reassignment that was running can finish, or be cancelled.
    let factor = |one: &Partition| {
        let [original, target] = one.replication_factors();
        u32_of(original.min(target))
    };
    let old = BTreeMap::from_iter(old.partitions.iter().map(|one| (one.place(), factor(one))));
    let mut topics = BTreeMap::new();
    for one in &new.partitions {
        let after = factor(one);
        if let Some(&before) = old.get(&one.place()).filter(|before| after < **before) {
            let lowest = topics.entry(one.topic.clone()).or_insert((after, before));
            *lowest = (after, before).min(*lowest);
        }
    }
    topics.into_iter().map(|(topic, (after, before))| {
        Problem::new(
            Status::Worse,
            Fault::FewerReplicas {
                topic,
                before,
                after,
            },
        )
    })
}

/// The broker, topic and partition of each replica that is not in sync.
fn lagging(replicas: &Replicas) -> BTreeSet<(u32, &Arc<str>, u32)> {
    let others = replicas
        .partitions
        .iter()
        .filter(|one| !one.holds_offsets());
    others
        .flat_map(|one| missing(&one.row).map(|id| (*id, &one.topic, one.row.index)))
        .collect()
}
