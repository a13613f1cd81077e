//! Finds the partitions whose log has lost its end offset, or records.

use std::collections::{BTreeMap, BTreeSet};

use super::problem::{Fault, LogDamage, Problem, Status};
use crate::difference::changes::progress::paired_rows;
use crate::difference::meaning::TableFacts;

/// One problem for each kind of damage to a topic, however many groups show it.
pub fn problems(facts: TableFacts<'_>) -> impl Iterator<Item = Problem> {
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
            } else if old.end.is_some() && new.end.is_none() {
                // The tool prints no end offset for a partition without a leader.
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
