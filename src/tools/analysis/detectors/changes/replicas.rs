//! Finds the brokers whose replicas of topics other than `__consumer_offsets` are not in sync, and the topics that have lost replicas.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_measure::answer::Assigned;
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;

use crate::detectors::changes::{TOPICS_NAMED_MAX, TableFacts};
use crate::detectors::kafka::replication::{subject_of_replica, subject_of_replicas};
use crate::evidence::replicas::{Partition, Replicas};
use crate::ignore::{Field, Ignore, Subject};
use crate::problem::{Detail, Problem, Standing};
use crate::remedy::Remedy;
use crate::wording::listed_partitions;
use crate::{keys, registry};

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
        let is_absent = absent.iter().any(|problem| problem.facts().out_of_sync == [broker]);
        let status = if is_absent || ignore.exempt(&subject_of_replica(broker, (topic, partition)))
        {
            continue;
        } else if old.contains(&replica) {
            Standing::Known
        } else if old_extras.under_replicated.is_some() || old_extras.topics.contains_key(topic) {
            Standing::Worse
        } else {
            Standing::Unknown
        };
        brokers.entry((status, broker)).or_default().insert((topic.clone(), partition));
    }
    let problem = |((status, broker), partitions): ((_, u32), BTreeSet<(Arc<str>, u32)>)| {
        let [_, now] = replicas;
        let topics = partitions.iter().map(|(topic, _)| &**topic).into_set();
        let places = || partitions.iter().map(|(topic, index)| (&**topic, *index));
        let subjects = match topics.len() <= TOPICS_NAMED_MAX {
            true => {
                Vec::from_iter(topics.iter().map(|topic| subject_of_replicas(broker, Some(topic))))
            }
            false => vec![subject_of_replicas(broker, None)],
        };
        let mut problem = Problem::of(registry::UNDER_REPLICATED, status, keys::WORSE_REPLICAS)
            .with_broker(&broker.to_string())
            .with("state", "lagging")
            .headed(keys::WORSE_BROKER)
            .with("items", listed_partitions(places()))
            .about(subjects)
            .with_out_of_sync(vec![broker], now.throttles_of(&topics))
            .repaired_by([Remedy::StartBrokers(vec![broker]).step()])
            .detailed(Detail::Replicas(
                places().map(|place| subject_of_replica(broker, place)).collect(),
            ));
        // An entry without a partition would accept only what the broker was lacking before.
        if status != Standing::Known && old.iter().any(|(id, ..)| *id == broker) {
            let each = problem.subjects_by_partition().into_iter();
            *problem.subjects_mut() = each.map(Subject::naming_partition).collect();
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
    let old = old.partitions.iter().map(|one| (one.place(), one)).into_map();
    let mut topics = BTreeMap::new();
    for one in &new.partitions {
        let Some(before) = old.get(&one.place()).filter(|before| factor(one) < factor(before))
        else {
            continue;
        };
        let factors = (factor(one), factor(before));
        let (lowest, former) = topics.entry(one.topic.clone()).or_insert((factors, Vec::new()));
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
    topics.into_iter().map(|(topic, ((after, before), former))| {
        Problem::of(registry::REPLICAS_REDUCED, Standing::Worse, keys::WORSE_FEWER_REPLICAS_REASON)
            .with("topic", &*topic)
            .with("before", before)
            .with("after", after)
            .headed(keys::WORSE_FEWER_REPLICAS)
            .about_each(Field::Topic, [&topic])
            .detailed(Detail::FormerReplicas(former))
    })
}

/// The broker, topic and partition of each replica that is not in sync.
fn lagging(replicas: &Replicas) -> BTreeSet<(u32, &Arc<str>, u32)> {
    let others = replicas.partitions.iter().filter(|one| !one.holds_offsets());
    others.flat_map(|one| one.out_of_sync().map(|id| (*id, &one.topic, one.row.index))).into_set()
}
