//! Reports `rebalance-loop` for generations that climb although no member leaves and the group does not grow.

use orrery_input::log::{Field, Signal};
use orrery_model::base::cast::u64_of;

use super::common::{AT_ONCE_MS, MINUTE};
use crate::Confidence::{Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::timeline::{Entry, span};
use crate::{keys, rivals};

/// A consumer sees as many generations in a rolling restart of ten others.
const POSSIBLE_GENERATIONS: u64 = 20;
const LIKELY_GENERATIONS: u64 = 50;
/// Rebalances further apart than this are not of one loop.
const TURN_MS: i64 = MINUTE;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    joins_without_leaves(group);
    climbing_generations(group);
}

/// Each new member finds the group without others, although none was seen to leave.
fn joins_without_leaves(group: &mut Group<'_>) {
    let alone = |added: &Entry<'_>| {
        let stable = group.index.next(&[Signal::Stable], added);
        stable.is_some_and(|stable| {
            stable.follows_within(added, AT_ONCE_MS) && stable.number(Field::Count) <= Some(1)
        })
    };
    let mut joins = group.open(&[Signal::Added]);
    joins.retain(|added| added.number(Field::Generation) > Some(0) && alone(added));
    for run in joins.chunk_by(|one, next| next.at - one.at < TURN_MS) {
        let [first, .., last] = run else { continue };
        if !group.index.has_within(&[Signal::Left, Signal::Empty], first.at..=last.at) {
            let confidence = if run.len() > 3 { Medium } else { Low };
            let finding = Finding::new(
                Cause::RebalanceLoop,
                confidence,
                keys::JOINS_WITHOUT_LEAVES,
                run.to_vec(),
            )
            .rivalled_by(rivals::MANY_REBALANCES);
            group.report(finding.with("count", u64_of(run.len())));
        }
    }
}

fn climbing_generations(group: &mut Group<'_>) {
    let generation = |entry: &Entry<'_>| entry.number(Field::Generation);
    let mut completed = group.open(&[Signal::Joined, Signal::Stable, Signal::SessionEnded]);
    completed.retain(|entry| {
        generation(entry).is_some() && entry.time.is_some() && !entry.pattern.is_consumer_protocol
    });
    completed.dedup_by_key(|entry| generation(entry));
    for run in completed.chunk_by(|one, next| next.at - one.at < TURN_MS) {
        let [first, .., last] = run else { continue };
        let climbed = generation(last).unwrap_or(0).saturating_sub(generation(first).unwrap_or(0));
        let count = climbed.min(4 * u64_of(run.len()));
        // Leaves show a deployment, and a rising number of members a scale-out.
        let leaves = u64_of(group.index.within(&[Signal::Left], first.at..=last.at).count());
        let growth = last
            .number(Field::Count)
            .zip(first.number(Field::Count))
            .map_or(0, |(last, first)| last.saturating_sub(first));
        let confidence = match count.saturating_sub(2 * (leaves + growth)) {
            LIKELY_GENERATIONS.. => Medium,
            POSSIBLE_GENERATIONS.. => Low,
            _ => continue,
        };
        let finding =
            Finding::new(Cause::RebalanceLoop, confidence, keys::GENERATIONS_CLIMB, run.to_vec())
                .rivalled_by(rivals::MANY_REBALANCES);
        group.report(finding.with("count", climbed).lasting(span(run).unsigned_abs()));
    }
}
