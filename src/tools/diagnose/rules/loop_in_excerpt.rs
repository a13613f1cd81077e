//! Reports `rebalance-loop` for rebalances without a reason at a very high generation, if they are milliseconds apart or
//! the log is short.

use orrery_input::log::{Field, Signal};

use super::common::{AT_ONCE_MS, at_high_generation};
use crate::Confidence::{Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::timeline::Entry;
use crate::{keys, rivals};

/// No number of deployments gets a group this far.
const LOOP_GENERATION: u64 = 100_000;

const REASONS: &[Signal] = &[
    Signal::Added,
    Signal::Left,
    Signal::MetadataChanged,
    Signal::PartitionsChanged,
    Signal::SubscriptionChanged,
];

pub(super) fn apply(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    if group.index.has(REASONS) {
        return;
    }
    let completed = group.open(&[Signal::Stable]);
    if let Some(generation) = immediate_generation(&completed) {
        // The line that begins a rebalance names the member that asked for it.
        let evidence = group.open(&[Signal::Stable, Signal::Rebalance, Signal::Rejoined]);
        let finding =
            Finding::new(Cause::RebalanceLoop, Medium, keys::IMMEDIATE_REBALANCES, evidence);
        return group.report(finding.with("generation", generation));
    }
    let high = at_high_generation(group, cluster);
    let rejoins = group.open(&[Signal::Rejoined, Signal::RebalanceInProgress]);
    if !high.is_empty() && rejoins.len() >= 2 {
        group.report(
            Finding::new(
                Cause::RebalanceLoop,
                Low,
                keys::HIGH_GENERATION,
                [rejoins, high].concat(),
            )
            .rivalled_by(rivals::MANY_REBALANCES),
        );
    }
}

/// A very high generation that was completed at once after the one before it.
/// Only a broker also logs the join or leave that would explain the two rounds of a cooperative rebalance.
fn immediate_generation(completed: &[Entry<'_>]) -> Option<u64> {
    completed.iter().zip(completed.iter().skip(1)).find_map(|(one, next)| {
        let (old, new) = one.number(Field::Generation).zip(next.number(Field::Generation))?;
        (next.is_from_broker()
            && new > old
            && new >= LOOP_GENERATION
            && !next.pattern.is_consumer_protocol
            && next.follows_within(one, AT_ONCE_MS))
        .then_some(new)
    })
}
