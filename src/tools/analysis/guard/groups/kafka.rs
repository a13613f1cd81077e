//! The rules for which groups of Apache Kafka the guard waits for. None of them changes anything.
//!
//! Before the step, each partition of a group has a [`Pace`]. It is *behind* if the group commits in it, with a lag of at
//! least 100 records that is at least 75 s old. It is *stopped* if its consumer has left, or commits nothing for 75 s while
//! records wait. Otherwise it is *current*. The guard waits to learn that pace if one of these rules applies:
//!
//! 1. [`has_too_few_commits`]: the group is behind, and has not committed four times yet.
//! 2. [`may_be_stuck`]: records wait in a partition without a new commit, and less than 75 s have passed.
//! 3. The group is rebalancing, and less than 75 s have passed.
//!
//! After the step, the guard waits for a group if one of these rules applies:
//!
//! 1. [`keeps_rebalancing`]: neither this snapshot nor the previous one shows the group stable, although it was before the step.
//! 2. [`is_lagging`]: the group has not kept up with a partition in any snapshot so far. It keeps up once the partition
//!    [has a small lag](has_small_lag). If the partition was behind, a commit at the [former pace](has_former_pace) will do.
//! 3. [`is_commit_overdue`]: a partition that was current has kept up, but its commits have stopped again.
//!
//! Rules 2 and 3 do not apply to a partition that was stopped, or that has [only leftover records](has_only_leftovers).

use super::progress::{GroupProgress, PartitionProgress};
use crate::detectors::changes::baseline::{Baseline, Pace};
use crate::evidence::changes::progress::{
    COMMIT_MS_MAX, Change, Flow, GroupPair, MARKER_LAG, WAITING_MIN, flow, is_rebalancing,
};

/// With this many commits, a measured pace is off by at most a third.
const PACE_COMMITS: u32 = 4;
/// The lag that can remain when every record is processed. One offset is a transaction marker, and one more is left by a
/// consumer that commits the offset of its last record instead of the next.
const DRAINED_LAG: u64 = MARKER_LAG + 1;

/// Whether the guard waits for this group before the step.
pub fn has_unknown_pace(group: &GroupProgress, pair: &GroupPair<'_>) -> bool {
    let is_early = pair.interval_ms.is_none_or(|ms| ms < COMMIT_MS_MAX);
    has_too_few_commits(group, pair)
        || (is_early && (may_be_stuck(pair) || is_rebalancing(pair.new)))
}

fn has_too_few_commits(group: &GroupProgress, pair: &GroupPair<'_>) -> bool {
    let behind = pair.changes.iter().filter(|change| Pace::of(change, pair) == Pace::Behind);
    (1..PACE_COMMITS).contains(&group.most_commits(&Vec::from_iter(behind)))
}

/// Records that arrived after the first snapshot count only if the group has not committed in any partition.
fn may_be_stuck(pair: &GroupPair<'_>) -> bool {
    let has_no_commit = pair.changes.iter().all(|change| change.consumed == 0);
    pair.changes.iter().any(|change| {
        Pace::of(change, pair) == Pace::Current
            && change.consumed == 0
            && change.after > MARKER_LAG
            && (has_no_commit || change.before > MARKER_LAG)
    })
}

/// Whether the guard waits for this group after the step.
pub fn has_not_recovered(group: &GroupProgress) -> bool {
    keeps_rebalancing(group)
        || lagging(group).any(|partition| !has_only_leftovers(partition, group.now_ms))
}

/// Whether a partition lags, and is not waited for because it has only leftover records.
pub fn has_leftover_records(group: &GroupProgress) -> bool {
    lagging(group).any(|partition| has_only_leftovers(partition, group.now_ms))
}

fn keeps_rebalancing(group: &GroupProgress) -> bool {
    group.is_stable == Some(false) && !group.was_stable
}

fn lagging(group: &GroupProgress) -> impl Iterator<Item = &PartitionProgress> {
    group.partitions.values().filter(|partition| is_lagging(partition))
}

fn is_lagging(partition: &PartitionProgress) -> bool {
    match partition.expected_pace {
        None | Some(Pace::Stopped) => false,
        Some(Pace::Behind) => !partition.has_kept_up,
        Some(Pace::Current) => !partition.has_kept_up || is_commit_overdue(partition),
    }
}

/// Whether the lag is at most a quarter of the records that have arrived since the first snapshot, or the partition is drained.
pub fn has_small_lag(flow: Flow) -> bool {
    flow.after <= DRAINED_LAG.max(flow.produced / 4)
}

/// Whether the group has committed four times in its `backlog`, and is not [slower](Baseline::is_slower) than before the step.
/// A consumer takes partitions with a backlog in turns, so only their sum has a pace.
pub fn has_former_pace(
    group: &GroupProgress,
    backlog: &[&Change<'_>],
    baseline: &Baseline<'_>,
) -> bool {
    let Some((first, first_ms)) = group.first_backlog_commit else {
        return false;
    };
    let total = flow(backlog);
    let since = Flow {
        consumed: total.consumed.saturating_sub(first.consumed),
        produced: total.produced.saturating_sub(first.produced),
        ..total
    };
    group.most_commits(backlog) >= PACE_COMMITS
        && !baseline.is_slower(backlog, since, group.now_ms.saturating_sub(first_ms), 0)
}

/// Whether records waited in the previous snapshot, and more have arrived since the last commit than any commit has covered.
fn is_commit_overdue(partition: &PartitionProgress) -> bool {
    partition.had_lag && partition.arrived_since_commit > partition.largest_commit.max(DRAINED_LAG)
}

/// Whether fewer than 20 records are left and nothing has changed for 75 s, as after an aborted transaction.
fn has_only_leftovers(partition: &PartitionProgress, now_ms: u64) -> bool {
    partition.flow.after < WAITING_MIN
        && now_ms.saturating_sub(partition.changed_ms) >= COMMIT_MS_MAX
}
