//! Follows each group from one copy on, until the later copies show how it consumes.
//!
//! | Group | Before the step, it is awaited until | After the step, until |
//! |---|---|---|
//! | Kafka, current | Each partition with a lag has a new commit, or 75 s have passed | Each partition has once lagged by at most a quarter of what arrived since, and no commit is [overdue](Track::is_overdue) |
//! | Kafka, behind | It has committed four times | It has committed four times and in each partition, and is not [slower](Baseline::is_slower) |
//! | Kafka, rebalancing | It is stable, or 75 s have passed | It is stable in this copy or the previous one |
//! | Kafka, stopped | Not awaited | Not awaited |
//! | kaas | It has committed 10 s after the first copy, or not for 75 s | It has committed, or 75 s have passed |

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use orrery_input::tables::Group;

use super::copy::ClusterCopy;
use crate::difference::changes::progress::{
    COMMIT_MS_MAX, Change, Flow, GroupPair, MARKER_LAG, Rows, WAITING_MIN, flow, is_rebalancing,
};
use crate::difference::meaning::worse::baseline::{Baseline, Pace};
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
    tracks: BTreeMap<Partition, Track>,
    /// The flow of the backlog and the time up to its first commit, which may cover work from before the step.
    first_commit: Option<(Flow, u64)>,
    was_stable: bool,
    has_remainder: bool,
}

/// What the copies since the start have shown of one partition.
#[derive(Default)]
struct Track {
    flow: Flow,
    commits: u32,
    /// The most records that were committed between two copies.
    largest_commit: u64,
    /// The records that have arrived since a copy last showed a new commit.
    arrived: u64,
    /// When a copy last showed a new commit or a new record.
    changed_ms: u64,
    /// Whether records were waiting in the previous copy.
    had_lag: bool,
    has_kept_up: bool,
}

impl Track {
    fn add(&mut self, flow: Flow, now_ms: u64) {
        let consumed = flow.consumed.saturating_sub(self.flow.consumed);
        let produced = flow.produced.saturating_sub(self.flow.produced);
        self.arrived = self.arrived.saturating_add(produced);
        if consumed > 0 {
            (self.commits, self.arrived) = (self.commits + 1, 0);
            self.largest_commit = self.largest_commit.max(consumed);
        }
        if consumed > 0 || produced > 0 {
            self.changed_ms = now_ms;
        }
        self.had_lag = self.flow.after > MARKER_LAG;
        self.has_kept_up |= flow.after <= DRAINED_LAG.max(flow.produced / 4);
        self.flow = flow;
    }

    /// Whether more has arrived without a commit than any of its commits has covered.
    fn is_overdue(&self) -> bool {
        self.had_lag && self.arrived > self.largest_commit.max(DRAINED_LAG)
    }

    /// Whether a few records are left in a partition that gets no more, as after an aborted transaction.
    fn is_remainder(&self, now_ms: u64) -> bool {
        self.flow.after < WAITING_MIN && now_ms.saturating_sub(self.changed_ms) >= COMMIT_MS_MAX
    }
}

impl Groups {
    pub const fn since(start: Rc<ClusterCopy>) -> Self {
        Self {
            start,
            has_commits: false,
            progress: BTreeMap::new(),
        }
    }

    /// The groups that are no longer awaited although a few records are left.
    pub fn with_remainder(&self) -> impl Iterator<Item = &String> {
        self.progress
            .iter()
            .filter(|(_, progress)| progress.has_remainder)
            .map(|(id, _)| id)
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
            let progress = self.progress.entry(pair.id.to_owned()).or_default();
            for change in &pair.changes {
                progress
                    .tracks
                    .entry(partition(change))
                    .or_default()
                    .add(change.flow(), pair.interval_ms.unwrap_or_default());
            }
            if !pair.changes.is_empty() && is_awaited(progress, &pair) {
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
                .filter(move |change| Pace::of(change, pair) == habit)
        };
        let is_silent = pair.changes.iter().all(|change| change.consumed == 0);
        let may_be_stuck = with(Pace::Current).any(|change| {
            change.consumed == 0
                && change.after > MARKER_LAG
                && (is_silent || change.before > MARKER_LAG)
        });
        (1..PACE_COMMITS).contains(&self.most_commits(&Vec::from_iter(with(Pace::Behind))))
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
                .filter(|change| baseline.pace(change) != Pace::Current),
        );
        let (commits, mut flow) = (self.most_commits(&backlog), flow(&backlog));
        let mut has_pace = false;
        if let (1.., Some(interval_ms)) = (commits, pair.interval_ms) {
            let (first, first_ms) = *self.first_commit.get_or_insert((flow, interval_ms));
            flow.consumed = flow.consumed.saturating_sub(first.consumed);
            flow.produced = flow.produced.saturating_sub(first.produced);
            has_pace = commits >= PACE_COMMITS
                && !baseline.is_slower(&backlog, flow, interval_ms.saturating_sub(first_ms), 0);
        }
        let old_rows = Rows::of(&before.offsets);
        let is_stable = !is_rebalancing(pair.new) || is_rebalancing(before);
        let mut is_awaited = !is_stable && !self.was_stable;
        (self.was_stable, self.has_remainder) = (is_stable, false);
        for (index, change) in pair.changes.iter().enumerate() {
            let track = self.tracks.entry(partition(change)).or_default();
            // A group that is behind is no faster in a partition that the step has added.
            let is_behind = match baseline.pace(change) {
                Pace::Stopped => continue,
                Pace::Behind => true,
                Pace::Current => commits > 0 && old_rows.like(index, change.new).is_none(),
            };
            track.has_kept_up |= is_behind && has_pace && track.commits > 0;
            if !track.has_kept_up || !is_behind && track.is_overdue() {
                let is_remainder = track.is_remainder(pair.interval_ms.unwrap_or_default());
                self.has_remainder |= is_remainder;
                is_awaited |= !is_remainder;
            }
        }
        is_awaited
    }

    /// The most commits that were seen in one of the partitions.
    fn most_commits(&self, changes: &[&Change<'_>]) -> u32 {
        let tracks = changes
            .iter()
            .filter_map(|change| self.tracks.get(&partition(change)));
        tracks.map(|track| track.commits).max().unwrap_or_default()
    }
}

fn partition(change: &Change<'_>) -> Partition {
    (change.topic.clone(), change.partition)
}
