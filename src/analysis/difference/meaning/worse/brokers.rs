//! Finds the brokers that have not come back after a step.

use std::collections::BTreeSet;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;

use super::problem::{Fault, Problem, Status};
use crate::tables::replicas::Replicas;
use crate::tables::tally;

/// The kaas brokers that are not alive, or have no Ready pod. Removing a dead broker from the list is no problem.
pub fn of_views(old: &View, new: &View, extras: [&Extras; 2]) -> Vec<Problem> {
    let rows = [old, new].map(|view| &view.assignment().brokers);
    let [_, pods] = extras.map(|extras| &extras.pods);
    let mut ids = BTreeSet::from_iter(rows.into_iter().flatten().map(|row| row.id.clone()));
    ids.extend(pods.iter().flatten().map(|(id, _)| id.clone()));
    let mut problems = Vec::new();
    for id in ids {
        let health = new.health(&id);
        let has_pod = pods.as_ref().is_some_and(|pods| pods.contains_key(&id));
        let [was_ready, is_ready] = extras.map(|extras| extras.is_ready(&id) != Some(false));
        let status = match (old.health(&id), health) {
            (_, Some(Health::Alive)) if is_ready => continue,
            (Some(Health::Dead), None) if !has_pod => continue,
            (Some(Health::Dead), _) => Status::Known,
            (_, Some(Health::Alive)) if was_ready => Status::Worse,
            (was, is) if was == is => Status::Known,
            _ => Status::Worse,
        };
        problems.push(Problem::new(status, Fault::KaasBroker { id, health }));
    }
    problems
}

/// The Kafka brokers that are no longer in sync for any partition, or no longer lead an offsets partition.
///
/// Leadership returns by itself. It stands in for the replicas of other topics, unless the second copy `shows_all_topics`.
pub fn of_tables(
    tables @ [before, after]: [&Tables; 2],
    [old, new]: [&Replicas; 2],
    shows_all_topics: bool,
    followers: &mut Vec<u32>,
) -> Vec<Problem> {
    if before.whole_topic().is_none() || after.whole_topic().is_none() {
        return Vec::new();
    }
    let [led, leads] =
        tables.map(|tables| tally(tables.partitions().iter().filter_map(|row| row.leader)));
    let rows = after.partitions().iter();
    let preferred = tally(rows.filter_map(|row| row.replicas.first().copied()));
    let mut brokers = new.brokers.clone();
    // kcat also lists the brokers that hold no replica.
    if !after.listed_brokers.is_empty() {
        brokers.extend(&before.listed_brokers);
    }
    let mut problems = Vec::new();
    for id in brokers {
        let preferred = preferred.get(&id).copied().unwrap_or_default();
        let is_unsynced = old.running.contains(&id) && !new.running.contains(&id);
        let only_follows = preferred > 0 && led.contains_key(&id) && !leads.contains_key(&id);
        if only_follows && !is_unsynced && shows_all_topics {
            followers.push(id);
        } else if is_unsynced || only_follows {
            let fault = Fault::KafkaBroker {
                id,
                is_unsynced,
                preferred,
            };
            problems.push(Problem::new(Status::Worse, fault));
        }
    }
    problems
}
