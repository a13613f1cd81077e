//! What each step does to the partitions of all topics, and whether another plan could avoid that.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_input::tables::OffsetsPartition;
use orrery_model::base::collect::Collect;
use serde::Serialize;

use super::leadership::Leadership;
use super::steps::Step;
use crate::evidence::replicas::{Replicas, State, missing};

/// How a failure bears on the decision, mildest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FailureSeverity {
    /// The failure is in an offsets partition, and is already counted as an outage of that partition's groups.
    None,
    /// Restarting any one replica of the partition would cause the same failure.
    Condition,
    Veto,
    Loss,
}

/// Why a partition fails. Each cause has another remedy.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Cause {
    /// The plan removes a broker that has a replica.
    Removal,
    /// A replica was out of sync before the first step.
    OutOfSync,
    /// The plan has several of its replicas down at one time.
    SeveralDown,
    /// The partition has too few replicas to tolerate the loss of one.
    TooFewReplicas,
    /// No setting helps a partition with one replica.
    OnlyReplica,
}

/// A partition that a step leaves in a worse state.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "UnavailablePartition"))]
pub struct Unavailable {
    pub topic: Arc<str>,
    pub partition: u32,
    pub state: State,
    #[serde(skip)]
    pub(super) severity: FailureSeverity,
}

fn state_of(row: &OffsetsPartition, brokers: &BTreeSet<u32>) -> Option<State> {
    let state = State::of(row)?;
    let is_kept = row.replicas.iter().any(|id| brokers.contains(id));
    Some(if is_kept { state } else { State::Lost })
}

/// Why the partitions that stop the plan fail in the state `all`.
pub(super) fn causes(
    all: &Leadership,
    replicas: &Replicas,
    worse: &[Unavailable],
) -> BTreeSet<Cause> {
    let vetoes = worse.iter().filter(|one| one.severity >= FailureSeverity::Veto);
    let vetoes = vetoes.map(|one| (&*one.topic, one.partition)).into_set();
    let mut causes = BTreeSet::new();
    for (first, row) in replicas.partitions.iter().zip(&all.partitions) {
        if !(first.holds_offsets() && row.is_unwritable() || vetoes.contains(&first.place())) {
            continue;
        }
        let (before, now) = (Vec::from_iter(missing(&first.row)), Vec::from_iter(missing(row)));
        if row.replicas.iter().any(|id| !all.brokers.contains(id)) {
            causes.insert(Cause::Removal);
            continue;
        }
        let stopped = now.iter().filter(|id| !before.contains(id));
        let without_one = State::without_one_of(row.replicas.len(), row.min_isr);
        let found = [
            (Cause::OutOfSync, now.iter().any(|id| before.contains(id))),
            (Cause::SeveralDown, stopped.count() > 1),
            (Cause::TooFewReplicas, without_one == Some(State::BelowMinIsr)),
            (Cause::OnlyReplica, without_one > Some(State::BelowMinIsr)),
        ];
        causes.extend(found.into_iter().filter_map(|(cause, applies)| applies.then_some(cause)));
    }
    causes
}

/// Applies the step to `all`, which follows every partition of `replicas`.
pub(super) fn apply(step: &Step, all: &mut Leadership, replicas: &Replicas) -> Vec<Unavailable> {
    let before = Vec::from_iter(all.partitions.iter().map(|row| state_of(row, &all.brokers)));
    all.apply(step.action, &step.brokers);
    let rows = replicas.partitions.iter().zip(&all.partitions).zip(before);
    let worse = rows.filter_map(|((partition, row), before)| {
        let state = state_of(row, &all.brokers).filter(|state| Some(*state) > before)?;
        let severity = if state == State::Lost {
            FailureSeverity::Loss
        } else if partition.holds_offsets() {
            FailureSeverity::None
        } else if step.is_of_restart && Some(state) <= partition.in_any_restart() {
            FailureSeverity::Condition
        } else {
            FailureSeverity::Veto
        };
        Some(Unavailable { topic: partition.topic.clone(), partition: row.index, state, severity })
    });
    worse.collect()
}
