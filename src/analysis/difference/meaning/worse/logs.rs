//! Finds the partitions whose log has lost its end offset, or records.

use std::collections::{BTreeMap, BTreeSet};

use super::problem::{Fault, LogDamage, Problem, Status};
use crate::difference::changes::progress::paired_rows;
use crate::difference::meaning::TableFacts;

/// One problem for each kind of damage to a topic, however many groups show it.
pub fn problems(facts: TableFacts<'_>) -> impl Iterator<Item = Problem> {
    let mut damaged = BTreeMap::<_, BTreeSet<u32>>::new();
    for group in facts.groups {
        let [Some(old), Some(new)] = facts.judged.map(|tables| tables.groups.get(&group.id)) else {
            continue;
        };
        for (old, new) in paired_rows(old, new) {
            let Some(place @ (topic, partition)) = &new.partition else {
                continue;
            };
            let damage = match (old.end, new.end) {
                // If the committed offset is lower too, as in a recreated topic, that is the problem reported.
                _ if facts.counters.has_lost_records(place) && new.committed >= old.committed => {
                    LogDamage::Truncated
                }
                // The tool prints no end offset for a partition without a leader.
                (Some(_), None) => LogDamage::Offline,
                _ => continue,
            };
            damaged
                .entry((damage, topic.clone()))
                .or_default()
                .insert(*partition);
        }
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
