//! Finds the brokers whose replicas of topics other than `__consumer_offsets` are not in sync, and the topics that have lost replicas.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::cast::u32_of;

use super::problem::{Fault, Problem, Status};
use crate::answer::Assigned;
use crate::detectors::changes::TableFacts;
use crate::detectors::kafka::replication::subject_of_replica;
use crate::evidence::replicas::{Partition, Replicas, missing};
use crate::ignore::{Ignore, Subject};

/// One problem for each broker and status, without the brokers that are `absent` altogether.
pub fn problems(
    facts: TableFacts<'_>,
    replicas: [&Replicas; 2],
    absent: &[Problem],
    ignore: &mut Ignore,
) -> Vec<Problem> {
    let ([old, new], [old_extras, _]) = (replicas.map(lagging), facts.extras);
    let mut brokers = BTreeMap::<_, BTreeSet<_>>::new();
    for replica @ (broker, topic, partition) in new {
        let is_absent = absent.iter().any(|problem| {
            matches!(problem.fault, Fault::KafkaBroker { id, is_unsynced: true, .. } if id == broker)
        });
        let status = if is_absent || ignore.exempt(&subject_of_replica(broker, (topic, partition)))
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
    let problem = |((status, broker), partitions): (_, BTreeSet<(Arc<str>, u32)>)| {
        let [_, now] = replicas;
        let throttles = now.throttles_of(&partitions.iter().map(|(topic, _)| &**topic).collect());
        let mut problem = Problem::new(
            status,
            Fault::Replicas {
                broker,
                partitions,
                throttles,
            },
        );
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
pub fn reduced([old, new]: [&Replicas; 2], is_redacted: bool) -> impl Iterator<Item = Problem> {
    // A reassignment that was running can finish, or be cancelled.
    let factor = |one: &Partition| {
        let [original, target] = one.replication_factors();
        u32_of(original.min(target))
    };
    let old = BTreeMap::from_iter(old.partitions.iter().map(|one| (one.place(), one)));
    let mut topics = BTreeMap::new();
    for one in &new.partitions {
        let Some(before) = old
            .get(&one.place())
            .filter(|before| factor(one) < factor(before))
        else {
            continue;
        };
        let factors = (factor(one), factor(before));
        let (lowest, former) = topics
            .entry(one.topic.clone())
            .or_insert((factors, Vec::new()));
        *lowest = factors.min(*lowest);
        // The list of a partition that was being reassigned has both its old and its new replicas.
        let removing = before.roles.iter().flat_map(|roles| &roles.removing);
        let mut replicas = before.row.replicas.clone();
        replicas.retain(|id| !removing.clone().any(|gone| gone == id));
        former.extend((!is_redacted).then(|| Assigned {
            topic: one.topic.clone(),
            partition: one.row.index,
            replicas,
        }));
    }
    topics
        .into_iter()
        .map(|(topic, ((after, before), former))| {
            Problem::new(
                Status::Worse,
                Fault::FewerReplicas {
                    topic,
                    before,
                    after,
                    former,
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
