//! Follows each group from one copy on, until the later copies show how it consumes.
//!
//! | Group | Before the step, it is awaited until | After the step, until |
//! |---|---|---|
//! | Kafka, current | Each partition with a lag has a new commit, or 75 s have passed | Each partition has once lagged by at most a quarter of what arrived since |
//! | Kafka, behind | It has committed four times | It has committed four times and in each partition, and is not [slower](Baseline::is_slower) |
//! | Kafka, stopped | | |
//! | kaas | It has committed 10 s after the first copy, or not for 75 s | It has committed, or 75 s have passed |

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;

use orrery_input::tables::Group;

use super::copy::ClusterCopy;
use crate::difference::changes::progress::{
    COMMIT_MS_MAX, Change, Flow, GroupPair, MARKER_LAG, flow, is_rebalancing,
};
use crate::difference::meaning::worse::baseline::{Baseline, Habit};
use crate::difference::meaning::worse::problem::{CONSUMPTION_STOPPED, PROGRESS_UNKNOWN};
use crate::ignore::{Field, Ignore, Subject};
use crate::volume::Clock;

/// With this many commits, a measured pace is off by at most a third.
const PACE_COMMITS: u32 = 4;
/// A consumer that was told to stop before the first copy makes its last commit within this time.
const CLOSE_MS: i64 = 10_000;
/// A consumer that commits the offset of its last record, and not the next, leaves one more than a marker.
const DRAINED_LAG: u64 = MARKER_LAG + 1;

type Partition = (Arc<str>, u32);

pub(super) struct Groups {
    pub start: Rc<ClusterCopy>,
    /// Whether any group has committed since `start`.
    pub has_commits: bool,
    progress: BTreeMap<String, Progress>,
}

#[derive(Default)]
struct Progress {
    /// The partitions that have yet to catch up. `None` until the group is first compared.
    waiting: Option<BTreeSet<Partition>>,
    /// For each partition with a backlog, the records consumed so far and the commits seen.
    commits: BTreeMap<Partition, (u64, u32)>,
    /// The flow and the time up to the first of those commits, which may cover work from before the step.
    first_commit: Option<(Flow, u64)>,
}

impl Groups {
    pub const fn since(start: Rc<ClusterCopy>) -> Self {
        Self {
            start,
            has_commits: false,
            progress: BTreeMap::new(),
        }
    }

    /// The groups whose habit the copies up to this one do not show.
    pub fn unknown(&mut self, copy: &ClusterCopy, ignore: &Ignore) -> Vec<String> {
        let mut ids = self.in_tables(copy, ignore, Progress::is_unknown);
        ids.extend(self.in_volume(copy, None, ignore).unwrap_or_default());
        ids
    }

    /// The groups that have yet to show that they consume as they did between `earlier` and `before`.
    pub fn unconfirmed(
        &mut self,
        [earlier, before, copy]: [&ClusterCopy; 3],
        ignore: &Ignore,
    ) -> Vec<String> {
        let mut ids = self.in_tables(copy, ignore, |progress, pair| {
            let old = before
                .tables()
                .and_then(|tables| tables.groups.get(pair.id));
            old.is_some_and(|old| {
                progress.is_unconfirmed(pair, old, &Baseline::of(pair.id, earlier.tables(), old))
            })
        });
        ids.extend(
            self.in_volume(copy, Some(before), ignore)
                .unwrap_or_default(),
        );
        ids
    }

    fn in_tables(
        &mut self,
        copy: &ClusterCopy,
        ignore: &Ignore,
        is_awaited: impl Fn(&mut Progress, &GroupPair<'_>) -> bool,
    ) -> Vec<String> {
        let groups = copy.tables().into_iter().flat_map(|tables| &tables.groups);
        let mut ids = Vec::new();
        for mut pair in
            groups.filter_map(|(id, group)| GroupPair::since(self.start.tables()?, id, group))
        {
            pair.changes.retain(|change| {
                let subject = |code| {
                    Subject::of_group(pair.id, code).with(Field::Topic, change.topic.clone())
                };
                ignore.is_empty()
                    || ![CONSUMPTION_STOPPED, PROGRESS_UNKNOWN]
                        .into_iter()
                        .any(|code| ignore.exempts(&subject(code)))
            });
            self.has_commits |= pair.changes.iter().any(|change| change.consumed > 0);
            if is_awaited(self.progress.entry(pair.id.to_owned()).or_default(), &pair) {
                ids.push(pair.id.to_owned());
            }
        }
        ids
    }

    /// `before` is `None` until the step has run.
    fn in_volume(
        &mut self,
        copy: &ClusterCopy,
        before: Option<&ClusterCopy>,
        ignore: &Ignore,
    ) -> Option<Vec<String>> {
        let clock_of = |copy: &ClusterCopy| Some(Clock::of(copy.volume()?, copy.extras.time));
        let (clock, start_ms) = (clock_of(copy)?, clock_of(&self.start)?.snapshot_ms?);
        let silent_ms = |copy| Some(clock_of(copy)?.snapshot_ms? - COMMIT_MS_MAX.cast_signed());
        // A group is awaited while its last write is within these times.
        let (from_ms, to_ms) = match before {
            None => (silent_ms(copy)?, start_ms + CLOSE_MS),
            Some(before) if silent_ms(copy)? < start_ms => (silent_ms(before)?, start_ms),
            Some(_) => (start_ms, start_ms),
        };
        let mut ids = Vec::new();
        for file in &copy.volume()?.groups {
            let written_ms = clock.written_ms(file.modified_ms);
            self.has_commits |= written_ms > Some(start_ms);
            if Some(from_ms) < written_ms
                && written_ms <= Some(to_ms)
                && !ignore.exempts(&Subject::of_group(&file.group_id, PROGRESS_UNKNOWN))
            {
                ids.push(file.group_id.clone());
            }
        }
        Some(ids)
    }
}

impl Progress {
    fn is_unknown(&mut self, pair: &GroupPair<'_>) -> bool {
        let with = |habit| {
            pair.changes
                .iter()
                .filter(move |change| Habit::of(change, pair) == habit)
        };
        let is_silent = pair.changes.iter().all(|change| change.consumed == 0);
        let may_be_stuck = with(Habit::Current).any(|change| {
            change.consumed == 0
                && change.after > MARKER_LAG
                && (is_silent || change.before > MARKER_LAG)
        });
        (1..PACE_COMMITS).contains(&self.count_commits(&Vec::from_iter(with(Habit::Behind))))
            || (may_be_stuck || is_rebalancing(pair.new)) && pair.interval_ms < Some(COMMIT_MS_MAX)
    }

    fn is_unconfirmed(
        &mut self,
        pair: &GroupPair<'_>,
        before: &Group,
        baseline: &Baseline<'_>,
    ) -> bool {
        // Partitions with a backlog are consumed in turns, so only their sum has a pace.
        let backlog = Vec::from_iter(
            pair.changes
                .iter()
                .filter(|change| baseline.habit(change) != Habit::Current),
        );
        let (commits, mut flow) = (self.count_commits(&backlog), flow(&backlog));
        let mut has_pace = false;
        if let (1.., Some(interval_ms)) = (commits, pair.interval_ms) {
            let (first, first_ms) = *self.first_commit.get_or_insert((flow, interval_ms));
            flow.consumed = flow.consumed.saturating_sub(first.consumed);
            flow.produced = flow.produced.saturating_sub(first.produced);
            has_pace = commits >= PACE_COMMITS
                && !baseline.is_slower(&backlog, flow, interval_ms.saturating_sub(first_ms), 0);
        }
        let waiting = self
            .waiting
            .get_or_insert_with(|| pair.changes.iter().map(partition).collect());
        // A group that is behind is no faster in a partition that the step has added.
        let is_added = |change: &Change<'_>| {
            before
                .offsets
                .iter()
                .all(|row| row.partition != change.new.partition)
        };
        let lagging = pair
            .changes
            .iter()
            .filter(|change| match baseline.habit(change) {
                Habit::Stopped => false,
                habit
                    if has_pace
                        && change.consumed > 0
                        && (habit == Habit::Behind || is_added(change)) =>
                {
                    false
                }
                _ => change.after > DRAINED_LAG.max(change.flow().produced / 4),
            });
        *waiting = lagging
            .map(partition)
            .filter(|partition| waiting.contains(partition))
            .collect();
        !waiting.is_empty()
    }

    /// Notes the new commits, and returns the most that were seen in one of the partitions.
    fn count_commits(&mut self, changes: &[&Change<'_>]) -> u32 {
        let mut most = 0;
        for change in changes {
            let (consumed, count) = self.commits.entry(partition(change)).or_default();
            *count += u32::from(change.flow().consumed > *consumed);
            *consumed = change.flow().consumed;
            most = most.max(*count);
        }
        most
    }
}

fn partition(change: &Change<'_>) -> Partition {
    (change.topic.clone(), change.partition)
}
