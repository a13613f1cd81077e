//! Generations that climb without a reason that another rule has found.

use orrery_input::log::{Field, Signal};
use orrery_model::base::cast::u64_of;

use super::MINUTE;
use crate::Confidence::{High, Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Cause, Detail};
use crate::keys;
use crate::timeline::{Entry, span};

/// A consumer sees as many generations in a rolling restart of ten others.
const POSSIBLE_GENERATIONS: u64 = 20;
const LIKELY_GENERATIONS: u64 = 50;
/// A group gets this far by years of deployments, or by hours of rebalancing in a loop.
const HIGH_GENERATION: u64 = 1_000;
/// Other members need longer than this to notice a rebalance.
const AT_ONCE_MS: i64 = 100;

pub(super) fn check(group: &mut Group<'_>) {
    let forced = group.open(&[Signal::ForcedRebalance]);
    let confidence = if forced.len() > 1 { High } else { Low };
    let finding = Finding::new(
        Cause::RebalanceLoop,
        confidence,
        keys::FORCED_REBALANCES,
        forced,
    );
    group.report(finding.detailed(Detail::ConfigTopicBehind));
    if !group.findings.is_empty() {
        return;
    }
    joins_without_leaves(group);
    let generation = |entry: &Entry<'_>| entry.number(Field::Generation);
    let mut completed = group.open(&[Signal::Joined, Signal::Stable, Signal::SessionEnded]);
    completed.retain(|entry| {
        generation(entry).is_some() && entry.time.is_some() && !entry.pattern.is_consumer_protocol
    });
    completed.dedup_by_key(|entry| generation(entry));
    for run in completed.chunk_by(|one, next| next.at - one.at < MINUTE) {
        let [first, .., last] = run else { continue };
        let climbed = generation(last)
            .unwrap_or(0)
            .saturating_sub(generation(first).unwrap_or(0));
        let count = climbed.min(4 * u64_of(run.len()));
        // Leaves show a deployment, and a rising number of members a scale-out.
        let leaves = u64_of(
            group
                .index
                .within(&[Signal::Left], first.at..=last.at)
                .count(),
        );
        let growth = last
            .number(Field::Count)
            .zip(first.number(Field::Count))
            .map_or(0, |(last, first)| last.saturating_sub(first));
        let confidence = match count.saturating_sub(2 * (leaves + growth)) {
            LIKELY_GENERATIONS.. => Medium,
            POSSIBLE_GENERATIONS.. => Low,
            _ => continue,
        };
        let finding = Finding::new(
            Cause::RebalanceLoop,
            confidence,
            keys::GENERATIONS_CLIMB,
            run.to_vec(),
        );
        group.report(
            finding
                .with("count", climbed)
                .lasting(span(run).unsigned_abs()),
        );
    }
}

/// The completed rebalances with a very high generation, if the log is too short to show their rate.
pub(super) fn at_high_generation<'a>(group: &Group<'a>, cluster: &Cluster<'_>) -> Vec<Entry<'a>> {
    let is_short = group
        .entries
        .first()
        .is_some_and(|first| cluster.end - first.at < 10 * MINUTE);
    let mut high = group.open(&[Signal::Joined, Signal::Stable]);
    high.retain(|entry| {
        is_short
            && !entry.pattern.is_consumer_protocol
            && entry.number(Field::Generation) >= Some(HIGH_GENERATION)
    });
    high
}

/// Runs before the rule for metadata, which would take each turn of the loop for a change of topics.
pub(super) fn in_excerpt(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    let high = at_high_generation(group, cluster);
    let reasons = [
        Signal::Added,
        Signal::Left,
        Signal::MetadataChanged,
        Signal::PartitionsChanged,
        Signal::SubscriptionChanged,
    ];
    let mut rejoins = group.open(&[Signal::Rejoined, Signal::RebalanceInProgress]);
    if high.is_empty()
        || rejoins.len() < 2
        || !group.findings.is_empty()
        || group.index.has(&reasons)
    {
        return;
    }
    rejoins.extend(high);
    group.report(Finding::new(
        Cause::RebalanceLoop,
        Low,
        keys::HIGH_GENERATION,
        rejoins,
    ));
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
    for run in joins.chunk_by(|one, next| next.at - one.at < MINUTE) {
        let [first, .., last] = run else { continue };
        if !group
            .index
            .has_within(&[Signal::Left, Signal::Empty], first.at..=last.at)
        {
            let confidence = if run.len() > 3 { Medium } else { Low };
            let finding = Finding::new(
                Cause::RebalanceLoop,
                confidence,
                keys::JOINS_WITHOUT_LEAVES,
                run.to_vec(),
            );
            group.report(finding.with("count", u64_of(run.len())));
        }
    }
}
