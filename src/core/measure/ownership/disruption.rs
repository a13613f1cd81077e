//! How the simulated consumers of many groups have fared since a time.

use std::borrow::Borrow;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use orrery_model::base::time::Millis;
use orrery_model::client::ownership_log::OwnershipLog;
use orrery_model::sim::Simulation;

use super::{Consumption, Interval, Ownership, RecordCounts, Row};

/// The totals over all partitions. A partition is paused while it has no owner, or one that
/// processes nothing. One that was paused before the start and still is does not count.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Disruption {
    /// For each partition that has paused, the length of its longest pause. Without [`Self::longest`], that of all its pauses.
    pub pauses: Vec<Millis>,
    /// Whether a partition has paused more than once.
    pub pauses_recur: bool,
    /// The longest pause of all.
    pub longest: Option<Pause>,
    /// The longest pause that has not ended.
    pub open: Option<Pause>,
    /// The change of owner that has repeated the most records.
    pub rewind: Option<Rewind>,
    /// The group of each partition that is still paused.
    pub still_paused: Vec<Arc<str>>,
    /// The time without an owner.
    pub unconsumed_ms: Millis,
    /// The time with an owner that processes nothing.
    pub stalled_ms: Millis,
    /// The time with several owners.
    pub duplicate_ms: Millis,
    /// `None` if no group has [simulated records](Ownership::workload).
    pub records: Option<RecordCounts>,
    /// The rates at which those records are produced, per partition and second.
    pub rates: BTreeSet<u32>,
    /// The groups that have skipped records.
    pub skipping: Vec<Arc<str>>,
    /// Whether a group has no simulated records.
    pub has_uncounted_records: bool,
    /// Whether a part of the history was dropped to bound its memory.
    pub is_truncated: bool,
}

/// A time in which one partition's records wait.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pause {
    pub group: Arc<str>,
    pub time: Range<Millis>,
}

/// A partition was read again from before the position that `consumer` had reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rewind {
    pub group: Arc<str>,
    pub consumer: Arc<str>,
    /// From when it stopped reading to when the next read began.
    pub time: Range<Millis>,
    records: i64,
}

impl Disruption {
    /// Measures the groups that `counts` accepts. `None` if none of them has had a consumer.
    #[must_use]
    pub fn since(
        simulation: &Simulation,
        start: Millis,
        counts: impl Fn(&str) -> bool,
    ) -> Option<Self> {
        let log = simulation.clients().ownership_log();
        Self::of_histories(log, start, Ownership::of_groups(simulation, counts))
    }

    /// Like [`Self::since`], for groups whose histories in this log are known already.
    #[must_use]
    pub fn of_histories(
        log: &OwnershipLog,
        start: Millis,
        groups: impl Iterator<Item = (Arc<str>, impl Borrow<Ownership>)>,
    ) -> Option<Self> {
        let mut groups = groups.peekable();
        let mut total = groups.peek().map(|_| Self::default())?;
        total.is_truncated = log.truncated_at().is_some_and(|at| at > start);
        for (group, history) in groups {
            let history = history.borrow();
            total.has_uncounted_records |= history.workload.is_none();
            total.rates.extend(history.workload.map(|rates| rates.produced));
            let skipped = |total: &Self| total.records.map_or(0, |records| records.skipped);
            let before = skipped(&total);
            for row in &history.rows {
                total.add_times(&group, history, row, start);
                total.add_records(history, row, start);
                total.add_rewinds(&group, history, row, start);
            }
            if skipped(&total) > before {
                total.skipping.push(group);
            }
        }
        Some(total)
    }

    /// Takes the totals of a dropped history from the consumers' counters, which are whole. `before` is the state at the start.
    pub fn count_dropped(
        &mut self,
        before: Option<&Simulation>,
        now: &Simulation,
        counts: impl Fn(&str) -> bool,
    ) {
        if !self.is_truncated {
            return;
        }
        let (earlier, mut totals, mut duplicate_ms) =
            (before.map(Simulation::impact).unwrap_or_default(), Vec::new(), 0);
        for (group, impact) in now.impact().iter().filter(|(group, _)| counts(group)) {
            for (partition, stats) in &impact.partitions {
                let old = earlier.get(group).and_then(|own| own.partitions.get(partition));
                totals.push(stats.unread_ms.saturating_sub(old.map_or(0, |own| own.unread_ms)));
                duplicate_ms +=
                    stats.contested_ms.saturating_sub(old.map_or(0, |own| own.contested_ms));
            }
        }
        totals.retain(|ms| *ms > 0);
        self.duplicate_ms = self.duplicate_ms.max(duplicate_ms);
        let (total, worst) = (totals.iter().sum(), totals.iter().max());
        // The counters know nothing of stalls, so a longer one in the kept history stands.
        if total > self.unconsumed_ms && worst >= self.pauses.iter().max() {
            (self.pauses, self.longest) = (totals, None);
        }
        self.unconsumed_ms = self.unconsumed_ms.max(total);
    }

    fn add_times(&mut self, group: &Arc<str>, history: &Ownership, row: &Row, start: Millis) {
        let is_paused = |interval: &Interval| interval.consumption.is_interrupted();
        let intervals = history.intervals(row);
        let mut periods =
            Vec::from_iter(intervals.chunk_by(|one, next| is_paused(one) == is_paused(next)));
        let last = periods.last().and_then(|period| period.first());
        let is_open = row.is_waiting();
        match last.filter(|first| is_open && is_paused(first)) {
            Some(first) if first.start < start => _ = periods.pop(),
            _ => self.still_paused.extend(is_open.then(|| group.clone())),
        }
        for interval in periods.iter().copied().flatten() {
            let ms = interval.end.saturating_sub(interval.start.max(start));
            match interval.consumption {
                Consumption::Unconsumed => self.unconsumed_ms += ms,
                Consumption::Stalled(_) => self.stalled_ms += ms,
                Consumption::Duplicate(..) => self.duplicate_ms += ms,
                _ => {}
            }
        }
        let pauses = periods.iter().filter_map(|period| {
            let first = period.first().filter(|first| is_paused(first))?;
            Some(first.start.max(start)..period.last()?.end).filter(|time| !time.is_empty())
        });
        if let Some(first) =
            last.filter(|first| is_open && is_paused(first) && first.start >= start)
            && self.open.as_ref().is_none_or(|open| first.start < open.time.start)
        {
            let (group, time) = (group.clone(), first.start..history.end);
            self.open = Some(Pause { group, time });
        }
        self.pauses_recur |= pauses.clone().count() > 1;
        if let Some(time) = pauses.rev().max_by_key(|time| time.end - time.start) {
            let ms = time.end - time.start;
            self.pauses.push(ms);
            if ms > self.longest_ms() {
                let group = group.clone();
                self.longest = Some(Pause { group, time });
            }
        }
    }

    fn add_records(&mut self, history: &Ownership, row: &Row, start: Millis) {
        let counts = |at| history.record_counts(row, at);
        let Some(now) = counts(history.end) else {
            return;
        };
        let before = start.checked_sub(1).and_then(counts).unwrap_or_default();
        let total = self.records.get_or_insert_default();
        *total = total.plus(now.since(before));
    }

    fn add_rewinds(&mut self, group: &Arc<str>, history: &Ownership, row: &Row, start: Millis) {
        let mut positions = BTreeMap::new();
        for (old, new) in row.cursors.iter().zip(row.cursors.iter().skip(1)) {
            let end = old.end.unwrap_or(history.end);
            let (reached, resumed) = (old.cursor.at(end), new.cursor.at(new.start));
            positions.insert(old.consumer, (end, reached));
            let continues = positions.get(&new.consumer) == Some(&(new.start, resumed));
            let records = reached.saturating_sub(resumed);
            if new.start >= start
                && !continues
                && old.cursor.created_at == new.cursor.created_at
                && records > self.rewind.as_ref().map_or(0, |most| most.records)
                && let Some(consumer) = history.consumers.get(old.consumer).cloned()
            {
                let (group, time) = (group.clone(), end.min(new.start)..new.start);
                self.rewind = Some(Rewind { group, consumer, time, records });
            }
        }
    }

    /// The length of the longest pause.
    #[must_use]
    pub fn longest_ms(&self) -> Millis {
        let longest = self.longest.as_ref();
        longest.map_or(0, |pause| pause.time.end - pause.time.start)
    }
}
