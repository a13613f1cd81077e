//! Finds the brokers whose replicas of topics other than `__consumer_offsets` are not in sync.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Extras;

use super::problem::{Fault, Problem, Status, replica_subject};
use crate::difference::meaning::TableFacts;

/// One problem for each broker and status, without the brokers that are `absent` altogether.
pub fn problems(facts: TableFacts<'_>, absent: &[Problem]) -> Vec<Problem> {
    let [old, new] = facts.extras.map(lagging);
    let mut brokers = BTreeMap::<_, BTreeSet<_>>::new();
    for replica @ (broker, topic, partition) in new.unwrap_or_default() {
        let is_absent = absent.iter().any(|problem| {
            matches!(problem.fault, Fault::KafkaBroker { id, is_unsynced: true, .. } if id == broker)
        });
        let status = match &old {
            _ if is_absent || facts.ignore.exempts(&replica_subject(broker, Some(topic))) => {
                continue;
            }
            Some(old) if old.contains(&replica) => Status::Known,
            Some(_) => Status::Worse,
            None => Status::Unknown,
        };
        brokers
            .entry((status, broker))
            .or_default()
            .insert((topic.clone(), partition));
    }
    let problem = |((status, broker), partitions)| {
        Problem::new(status, Fault::Replicas { broker, partitions })
    };
    brokers.into_iter().map(problem).collect()
}

/// The broker, topic and partition of each replica that is not in sync, if the copy shows them.
fn lagging(extras: &Extras) -> Option<BTreeSet<(u32, &Arc<str>, u32)>> {
    let rows = extras.under_replicated.as_ref()?.iter();
    let rows = rows.filter(|row| &*row.topic != "__consumer_offsets");
    Some(
        rows.flat_map(|row| {
            row.missing
                .iter()
                .map(|id| (*id, &row.topic, row.partition))
        })
        .collect(),
    )
}
