//! Who consumed each partition of a group over time, what they read and committed, and the lag.

mod assumed;
mod build;
mod commits;
pub mod disruption;
pub mod impact;
mod lag;
mod observed;
mod records;
mod states;
mod timers;

use std::ops::Range;
use std::sync::Arc;

use orrery_model::assignor::Partition;
use orrery_model::base::cast::usize_of;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::client::ownership_log::{OwnerStatus, OwnershipLog};
use orrery_model::protocol::event::Event;
use orrery_model::sim::Simulation;
use orrery_scenario::Playback;
use serde::{Deserialize, Serialize};

pub use self::commits::{Commit, Commits, commits, is_fenced};
pub use self::lag::{Backlog, Lag, Workload};
pub use self::observed::{Observed, ObservedMember, ObservedRow};
pub use self::records::{PartitionRecords, RecordCounts};
pub use self::records::{Read, Records};
pub use self::timers::TimerWait;

const RECOVERY_MS_MAX: Millis = 60_000;
/// More clients take too long to simulate at once.
const RECOVERY_CLIENTS_MAX: usize = 500;

/// The history of one group's partitions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ownership {
    /// When the group's first consumer started, or where the recorded history starts.
    pub start: Millis,
    /// The end of the run.
    pub end: Millis,
    /// Whether the history before `start` was dropped to bound its memory.
    pub is_truncated: bool,
    /// The consumers, in the order in which they first started.
    pub consumers: Vec<Arc<str>>,
    /// One row per partition, sorted.
    pub rows: Vec<Row>,
    /// The timers that ended an interruption.
    pub waits: Vec<TimerWait>,
    /// What a lab has seen, if this is the history of real consumers.
    pub observed: Option<Arc<Observed>>,
    /// The rates of the run, if all consumers read partitions that have an end offset. Positions
    /// and commits are then those of the simulation. Otherwise they are assumed.
    pub workload: Option<Workload>,
    pub states: states::States,
    /// Whether every consumer has `auto.offset.reset=latest`.
    starts_at_end: bool,
    /// When committed offsets were deleted: of one partition, or else of all.
    offset_losses: Vec<(Millis, Option<Partition>)>,
    /// When the coordinator could store no commits, in order.
    commit_outages: Vec<Range<Millis>>,
}

/// The history of one partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The partition.
    pub partition: Partition,
    /// Each span lasts until the next one starts, which may be at the same time.
    spans: Vec<Span>,
    cursors: Vec<records::LoggedCursor>,
    /// More than one if the topic was deleted and created again.
    lifetimes: Vec<records::Lifetime>,
    /// When an owner crashed whose auto-commit may have covered its batch, and how long a batch takes.
    unsafe_batches: Vec<(Millis, u32)>,
    commits: Vec<Commit>,
}

/// What happens to a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Consumption {
    /// Its topic is deleted.
    Deleted,
    /// It waits for the group's first assignment, which does not count as unconsumed.
    Starting,
    /// No consumer owns it.
    Unconsumed,
    /// The consumer with this index processes its records.
    Consumed(usize),
    /// The consumer with this index owns it and processes nothing.
    Stalled(usize),
    /// These two consumers, and possibly more, own it.
    Duplicate(usize, usize),
}

/// A time during which a partition's [`Consumption`] stays the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Interval {
    /// The start.
    pub start: Millis,
    /// The end, which is later.
    pub end: Millis,
    /// What happens.
    pub consumption: Consumption,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Span {
    start: Millis,
    consumption: Consumption,
    /// The oldest owner, and the newest if there are several.
    owners: [Option<Owner>; 2],
    /// The consumer that revokes the partition in order at `start`.
    revoked_by: Option<u32>,
    /// Whether that consumer closes, and commits even if it must first find its coordinator.
    commits_on_close: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Owner {
    consumer: u32,
    status: OwnerStatus,
}

impl Row {
    fn since_assigned(&self) -> impl Iterator<Item = &Span> {
        self.spans.iter().skip_while(|span| span.owners == [None; 2])
    }

    /// The intervals in which the partition is not consumed, each with whether it had an owner that did not poll. An
    /// interval that has not ended lasts until [`Millis::MAX`].
    #[must_use]
    pub fn pauses(&self) -> Vec<(Range<Millis>, bool)> {
        let ends = self.spans.iter().skip(1).map(|next| next.start);
        let spans = self.spans.iter().zip(ends.chain([Millis::MAX]));
        let mut pauses = Vec::<(Range<Millis>, bool)>::new();
        for (span, end) in
            spans.filter(|(span, end)| span.consumption.is_interrupted() && span.start < *end)
        {
            let is_stalled = matches!(span.consumption, Consumption::Stalled(_));
            match pauses.last_mut() {
                Some((time, was_stalled)) if time.end == span.start => {
                    time.end = end;
                    *was_stalled |= is_stalled;
                }
                _ => pauses.push((span.start..end, is_stalled)),
            }
        }
        pauses
    }

    /// Whether its records still wait at the end. A pause can end at that instant, which no interval covers.
    #[must_use]
    pub fn is_waiting(&self) -> bool {
        let last = self.spans.last();
        last.is_some_and(|span| span.consumption.is_interrupted())
    }
}

impl Ownership {
    /// The history of a group over a whole playback.
    #[must_use]
    pub fn of(playback: &Playback, group: &str) -> Self {
        Self::of_run(playback.last_state(), playback.events(), group, playback.end())
    }

    /// The same for a run that has these events, and the state `last` at `end`.
    #[must_use]
    pub fn of_run(last: &Simulation, events: &[Event], group: &str, end: Millis) -> Self {
        Self::of_log(last.clients().ownership_log(), group, end)
            .with_events(events, group)
            .with_commits(events, last, group)
    }

    /// The history of each group that `counts` accepts, without timers and commits.
    pub fn of_groups(
        simulation: &Simulation,
        counts: impl Fn(&str) -> bool,
    ) -> impl Iterator<Item = (Arc<str>, Self)> {
        let (log, end) = (simulation.clients().ownership_log(), simulation.now());
        let groups = impact::by_group(log).into_iter();
        groups.filter(move |(group, _)| counts(group)).map(move |(group, entries)| {
            let history =
                build::replay_entries(entries.into_iter(), log.truncated_at(), group, end);
            (group.into(), history)
        })
    }

    /// Like [`Self::of`]. A run ends as soon as it has recovered, so this simulates a little longer
    /// to show the recovery and the falling lag, provided that the group stays as it is.
    #[must_use]
    pub fn with_recovery(playback: &Playback, group: &str) -> Self {
        let history = Self::of(playback, group);
        let is_served = |row: &Row| !row.spans.is_empty() && !row.is_waiting();
        let mut later = playback.last_state().clone();
        if history.waits.is_empty()
            || !history.rows.iter().all(is_served)
            || later.clients().iter().nth(RECOVERY_CLIENTS_MAX).is_some()
        {
            return history;
        }
        let end = history.end + ((history.end - history.start) / 3).min(RECOVERY_MS_MAX);
        if later.advance_to(end).is_err() {
            return history;
        }
        let longer = Self::of_log(later.clients().ownership_log(), group, end);
        let spans = |row: &Row| row.spans.clone();
        if longer.rows.iter().map(spans).ne(history.rows.iter().map(spans)) {
            return history;
        }
        let events = later.drain_events();
        Self { end, rows: longer.rows, ..history }.with_commits(
            playback.events().iter().chain(&events),
            &later,
            group,
        )
    }

    /// Leaves out the time before `start`.
    pub(crate) fn since(self, start: Millis) -> Self {
        Self {
            start: self.start.max(start),
            is_truncated: self.is_truncated && self.start > start,
            ..self
        }
    }

    /// When consumers revoked a row's partition in order, even if it had an owner again at once.
    pub fn revocations<'r>(&self, row: &'r Row) -> impl Iterator<Item = Millis> + use<'r> {
        let start = self.start;
        let revoking =
            row.spans.iter().filter(move |span| span.revoked_by.is_some() && span.start >= start);
        revoking.map(|span| span.start)
    }

    pub(crate) fn of_log(log: &OwnershipLog, group: &str, end: Millis) -> Self {
        build::replay(log, group, end)
    }

    fn with_events(self, events: &[Event], group: &str) -> Self {
        Self {
            states: states::of(events, group),
            waits: timers::waits(&self, events, group),
            offset_losses: assumed::offset_losses(events, group),
            commit_outages: assumed::commit_outages(events, group),
            ..self
        }
    }

    /// `events` are those that led to `last`.
    fn with_commits<'e>(
        mut self,
        events: impl IntoIterator<Item = &'e Event>,
        last: &Simulation,
        group: &str,
    ) -> Self {
        if self.workload.is_some() {
            let mut all = commits(events, group);
            commits::add_overwrites(&mut all, last.system(), group);
            for row in &mut self.rows {
                row.commits = all.remove(&row.partition).unwrap_or_default();
            }
        }
        self
    }

    /// The intervals of a row, in order.
    #[must_use]
    pub fn intervals(&self, row: &Row) -> Vec<Interval> {
        let ends = row.spans.iter().skip(1).map(|next| next.start);
        let mut intervals: Vec<Interval> = Vec::new();
        for (span, end) in row.spans.iter().zip(ends.chain([self.end])) {
            let start = span.start.max(self.start);
            match intervals.last_mut() {
                _ if end <= start => {}
                Some(last) if last.consumption == span.consumption => last.end = end,
                _ => intervals.push(Interval { start, end, consumption: span.consumption }),
            }
        }
        intervals
    }

    /// When the first partition was assigned.
    #[must_use]
    pub fn first_assignment(&self) -> Option<Millis> {
        self.rows.iter().filter_map(|row| Some(row.since_assigned().next()?.start)).min()
    }

    /// The times in which any partition waits. What has not ended lasts to [`Millis::MAX`].
    #[must_use]
    pub fn pauses(&self) -> Vec<Range<Millis>> {
        let mut times =
            Vec::from_iter(self.rows.iter().flat_map(Row::pauses).map(|(time, _)| time));
        times.order_by_key(|time| time.start);
        times.dedup_by(|later, first| {
            let touches = later.start <= first.end;
            if touches {
                first.end = first.end.max(later.end);
            }
            touches
        });
        times
    }

    /// The middle of the longest time after `start` in which a partition is interrupted or has two owners.
    #[must_use]
    pub fn worst_time(&self, start: Millis) -> Option<Millis> {
        let intervals = self.rows.iter().flat_map(|row| self.intervals(row));
        let bad = intervals.filter(|interval| {
            interval.start >= start
                && (interval.consumption.is_interrupted()
                    || matches!(interval.consumption, Consumption::Duplicate(..)))
        });
        bad.max_by_key(|interval| interval.end - interval.start)
            .map(|interval| interval.start.midpoint(interval.end))
    }

    /// The time without a consumer, summed over all partitions.
    #[must_use]
    pub fn unconsumed_ms(&self) -> Millis {
        self.total_ms(|consumption| consumption == Consumption::Unconsumed)
    }

    /// The time for which partitions are in a state that `counts` accepts, summed over all.
    #[must_use]
    pub fn total_ms(&self, counts: fn(Consumption) -> bool) -> Millis {
        let intervals = self.rows.iter().flat_map(|row| self.intervals(row));
        let counted = intervals.filter(|interval| counts(interval.consumption));
        counted.map(|interval| interval.end - interval.start).sum()
    }
}

impl Consumption {
    /// Whether records wait although the group has started.
    #[must_use]
    pub const fn is_interrupted(self) -> bool {
        matches!(self, Self::Unconsumed | Self::Stalled(_))
    }
}

impl Owner {
    const fn index(self) -> usize {
        usize_of(self.consumer)
    }
}
