//! Records what successive snapshots show of one Kafka group. All times count from the first snapshot of the watch.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_input::tables::Group;

use super::kafka;
use crate::detectors::changes::baseline::{Baseline, Pace};
use crate::evidence::changes::progress::{
    Change, Flow, GroupPair, MARKER_LAG, Rows, flow, is_rebalancing,
};

#[derive(Default)]
pub(super) struct GroupProgress {
    /// The partitions, by topic and index.
    pub partitions: BTreeMap<(Arc<str>, u32), PartitionProgress>,
    /// The time of the latest snapshot.
    pub now_ms: u64,
    /// The records and the time up to the first commit in a partition with a backlog. That commit may cover work from
    /// before the step, so the pace is measured from there.
    pub first_backlog_commit: Option<(Flow, u64)>,
    /// Whether the latest snapshot shows no new rebalance. It is `None` before the step, and for a group that is newer than the step.
    pub is_stable: Option<bool>,
    /// Whether the previous snapshot showed no new rebalance.
    pub was_stable: bool,
}

#[derive(Default)]
pub(super) struct PartitionProgress {
    /// The records that were produced and consumed since the first snapshot, and the lag then and now.
    pub flow: Flow,
    /// The number of snapshots that showed a new commit.
    pub commits: u32,
    /// The most records that were committed between two snapshots.
    pub largest_commit: u64,
    /// The records that have arrived since a snapshot last showed a new commit.
    pub arrived_since_commit: u64,
    /// When a snapshot last showed a new commit or a new record.
    pub changed_ms: u64,
    /// Whether records were waiting in the previous snapshot.
    pub had_lag: bool,
    /// Whether any snapshot has shown that the group keeps up with it.
    pub has_kept_up: bool,
    /// The pace that it must return to. It is `None` before the step, and if the latest snapshot lacks the partition.
    pub expected_pace: Option<Pace>,
}

impl GroupProgress {
    /// `pair` is the group in the first snapshot and in the latest one.
    pub fn record(&mut self, pair: &GroupPair<'_>) {
        let now_ms = pair.interval_ms.unwrap_or_default();
        self.now_ms = now_ms;
        for change in &pair.changes {
            self.partition_mut(change).record(change.flow(), now_ms);
        }
    }

    /// Records how the latest snapshot compares with the group `before` the step. Call it after [`Self::record`].
    pub fn record_recovery(
        &mut self,
        pair: &GroupPair<'_>,
        before: &Group,
        baseline: &Baseline<'_>,
    ) {
        let is_stable = !is_rebalancing(pair.new) || is_rebalancing(before);
        self.was_stable = self.is_stable.replace(is_stable) == Some(true);

        // The backlog is in the partitions that were behind or stopped before the step.
        let backlog = Vec::from_iter(
            pair.changes.iter().filter(|change| baseline.pace(change) != Pace::Current),
        );
        let consumes_backlog = self.most_commits(&backlog) > 0;
        if consumes_backlog && let Some(now_ms) = pair.interval_ms {
            self.first_backlog_commit.get_or_insert((flow(&backlog), now_ms));
        }
        let has_former_pace =
            pair.interval_ms.is_some() && kafka::has_former_pace(self, &backlog, baseline);

        for partition in self.partitions.values_mut() {
            partition.expected_pace = None;
        }
        let old_rows = Rows::of(&before.offsets);
        for (index, change) in pair.changes.iter().enumerate() {
            let pace = match baseline.pace(change) {
                // A group that is behind is no faster in a partition that the step has added.
                Pace::Current if consumes_backlog && old_rows.like(index, change.new).is_none() => {
                    Pace::Behind
                }
                pace => pace,
            };
            let partition = self.partition_mut(change);
            partition.expected_pace = Some(pace);
            partition.has_kept_up |=
                pace == Pace::Behind && has_former_pace && partition.commits > 0;
        }
    }

    /// The most commits that were seen in one of these partitions.
    pub fn most_commits(&self, changes: &[&Change<'_>]) -> u32 {
        let partitions = changes.iter().filter_map(|change| self.partitions.get(&key(change)));
        partitions.map(|partition| partition.commits).max().unwrap_or_default()
    }

    fn partition_mut(&mut self, change: &Change<'_>) -> &mut PartitionProgress {
        self.partitions.entry(key(change)).or_default()
    }
}

impl PartitionProgress {
    fn record(&mut self, flow: Flow, now_ms: u64) {
        let consumed = flow.consumed.saturating_sub(self.flow.consumed);
        let produced = flow.produced.saturating_sub(self.flow.produced);
        self.arrived_since_commit = self.arrived_since_commit.saturating_add(produced);
        if consumed > 0 {
            self.commits += 1;
            self.arrived_since_commit = 0;
            self.largest_commit = self.largest_commit.max(consumed);
        }
        if consumed > 0 || produced > 0 {
            self.changed_ms = now_ms;
        }
        self.had_lag = self.flow.after > MARKER_LAG;
        self.has_kept_up |= kafka::has_small_lag(flow);
        self.flow = flow;
    }
}

fn key(change: &Change<'_>) -> (Arc<str>, u32) {
    (change.topic.clone(), change.partition)
}
