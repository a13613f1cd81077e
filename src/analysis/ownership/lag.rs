//! Applies a workload to a group's history. See docs/MODEL.md, Lag.
//!
//! The workload does not take part in the simulation, so it changes no trace. Offsets are counted in
//! thousandths of a record, which is what one record per second amounts to in a millisecond.

use orrery_model::assignor::Partition;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::kaas::cluster::offsets_group;
use orrery_model::protocol::event::{Event, EventKind};

use super::{Consumption, Owner, Ownership, Row, Span};
use crate::keys;

/// The Java consumer's `auto.commit.interval.ms`.
const COMMIT_INTERVAL_MS: u32 = 5_000;
const SAMPLES_MAX: usize = 600;
/// Bounds samples times partitions.
const EVALUATIONS_MAX: usize = 1_000_000;

/// The rates in each partition, in records per second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Workload {
    /// How many records are produced.
    pub produced: u32,
    /// How many records its consumer can process.
    pub processed: u32,
}

impl Default for Workload {
    fn default() -> Self {
        Self {
            produced: 10,
            processed: 30,
        }
    }
}

impl Workload {
    /// The highest rate.
    pub const RATE_MAX: u32 = 1_000_000;

    /// States what the lag assumes.
    #[must_use]
    pub fn assumption(self) -> Message {
        Message::new(keys::FIGURE_WORKLOAD)
            .with("produced", self.produced)
            .with("processed", self.processed)
    }
}

/// The lag of a whole group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lag {
    /// The sum over all partitions, at evenly spaced times and at both ends of each wait.
    pub samples: Vec<(Millis, Backlog)>,
    /// The records that were processed again.
    pub repeated: u64,
    /// The records that a consumer without a committed offset skipped.
    pub skipped: u64,
}

/// How far consumption is behind the end offset, in records.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Backlog {
    /// The records after the committed offset, or after the position of a group without one.
    pub lag: u64,
    /// The records that no consumer has processed.
    pub unprocessed: u64,
}

impl Ownership {
    /// The group's lag over time.
    #[must_use]
    pub fn lag(&self, workload: Workload) -> Lag {
        if let Some(observed) = &self.observed {
            return observed.lag();
        }
        let count = u64_of((EVALUATIONS_MAX / self.rows.len().max(1)).clamp(2, SAMPLES_MAX));
        let time = |index: u64| self.start + self.end.saturating_sub(self.start) * index / count;
        let mut times: Vec<_> = (0..=count).map(time).collect();
        // In a long run, a whole interruption can lie between two samples.
        let waits = self.waits.iter().filter(|wait| wait.start >= self.start);
        times.extend(
            waits
                .flat_map(|wait| [wait.start, wait.end])
                .take(times.len()),
        );
        times.sort();
        let mut lag = Lag {
            samples: times
                .into_iter()
                .map(|at| (at, Backlog::default()))
                .collect(),
            ..Lag::default()
        };
        for row in &self.rows {
            let mut offsets = Offsets::new(self, row, workload);
            for (at, total) in &mut lag.samples {
                let backlog = offsets.backlog_at(*at);
                total.lag = total.lag.saturating_add(backlog.lag);
                total.unprocessed = total.unprocessed.saturating_add(backlog.unprocessed);
            }
            lag.repeated = lag.repeated.saturating_add(offsets.repeated / 1000);
            lag.skipped = lag.skipped.saturating_add(offsets.skipped / 1000);
        }
        lag
    }

    /// One partition's backlog at a time.
    #[must_use]
    pub fn backlog(&self, row: &Row, workload: Workload, at: Millis) -> Backlog {
        Offsets::new(self, row, workload).backlog_at(at)
    }
}

impl Lag {
    /// The greatest sample.
    #[must_use]
    pub fn peak(&self) -> u64 {
        self.samples
            .iter()
            .map(|(_, backlog)| backlog.lag)
            .max()
            .unwrap_or_default()
    }
}

pub(super) fn offset_losses(events: &[Event], group: &str) -> Vec<(Millis, Option<Partition>)> {
    let mut losses = Vec::new();
    for event in events {
        let is_own = event.group.as_deref() == Some(group);
        match &event.what {
            _ if is_own && event.deletes_group() => losses.push((event.at, None)),
            EventKind::FileRemoved { path } if offsets_group(path) == Some(group) => {
                losses.push((event.at, None));
            }
            EventKind::OffsetsRemoved { offsets } if is_own => {
                losses.extend(offsets.iter().map(|removed| {
                    let partition = Partition {
                        topic: removed.topic.clone(),
                        partition: removed.partition,
                    };
                    (event.at, Some(partition))
                }));
            }
            _ => {}
        }
    }
    losses
}

/// One partition's offsets, advanced through its spans.
struct Offsets<'r> {
    workload: Workload,
    spans: &'r [Span],
    /// The remaining times at which the committed offset is deleted, last first.
    losses: Vec<Millis>,
    now: Millis,
    /// Records arrive from the first assignment on.
    is_producing: bool,
    end: u64,
    /// The offset before which every record has been processed or skipped.
    processed: u64,
    committed: Option<u64>,
    /// The offset from which the lag counts. It outlasts a deleted `committed`.
    lag_start: u64,
    readers: Vec<Reader>,
    repeated: u64,
    skipped: u64,
}

#[derive(Clone, Copy)]
struct Reader {
    owner: Owner,
    position: u64,
    assigned_at: Millis,
}

impl<'r> Offsets<'r> {
    fn new(ownership: &Ownership, row: &'r Row, workload: Workload) -> Self {
        let losses = ownership.offset_losses.iter().rev();
        let own =
            losses.filter(|(_, lost)| lost.as_ref().is_none_or(|lost| *lost == row.partition));
        Self {
            workload,
            spans: &row.spans,
            losses: own.map(|(at, _)| *at).collect(),
            now: 0,
            is_producing: false,
            end: 0,
            processed: 0,
            committed: None,
            lag_start: 0,
            readers: Vec::new(),
            repeated: 0,
            skipped: 0,
        }
    }

    /// `time` must not decrease between calls.
    fn backlog_at(&mut self, time: Millis) -> Backlog {
        while let Some((span, later)) = self
            .spans
            .split_first()
            .filter(|(span, _)| span.start <= time)
        {
            self.advance(span.start);
            self.enter(span);
            self.spans = later;
        }
        self.advance(time);
        Backlog {
            lag: (self.end - self.lag_start) / 1000,
            unprocessed: (self.end - self.processed) / 1000,
        }
    }

    fn enter(&mut self, span: &Span) {
        let revoked = self
            .readers
            .iter()
            .find(|reader| Some(reader.owner.consumer) == span.revoked_by);
        if let Some(reader) = revoked
            .copied()
            .filter(|reader| reader.owner.status.can_commit)
        {
            self.commit(reader.position);
        }
        if span.consumption == Consumption::Deleted {
            (self.processed, self.lag_start, self.committed) = (self.end, self.end, None);
        }
        self.is_producing = !matches!(
            span.consumption,
            Consumption::Starting | Consumption::Deleted
        );
        let earlier = std::mem::take(&mut self.readers);
        for owner in span.owners.into_iter().flatten() {
            let known = earlier
                .iter()
                .find(|reader| reader.owner.consumer == owner.consumer);
            let reader = match known {
                Some(known) => Reader { owner, ..*known },
                None => Reader {
                    owner,
                    position: self.first_position(),
                    assigned_at: self.now,
                },
            };
            self.readers.push(reader);
        }
    }

    /// The committed offset, or else the end offset, as with `auto.offset.reset=latest`.
    fn first_position(&mut self) -> u64 {
        self.committed.unwrap_or_else(|| {
            self.skipped += self.end - self.processed;
            (self.processed, self.lag_start) = (self.end, self.end);
            self.end
        })
    }

    const fn commit(&mut self, offset: u64) {
        (self.committed, self.lag_start) = (Some(offset), offset);
    }

    fn advance(&mut self, time: Millis) {
        while let Some(at) = self.losses.pop_if(|at| *at < time) {
            self.process(at);
            self.committed = None;
        }
        self.process(time);
    }

    /// Produces, processes and commits until `time`, with the same readers throughout.
    fn process(&mut self, time: Millis) {
        let (from, time) = (self.now, time.max(self.now));
        let rate = |rate: u32| u64::from(rate.min(Workload::RATE_MAX));
        let produced = rate(self.workload.produced) * u64::from(self.is_producing);
        let (end, processed) = (self.end, rate(self.workload.processed));
        let mut last_commit = None;
        for reader in self
            .readers
            .iter_mut()
            .filter(|reader| reader.owner.status.is_processing)
        {
            let (start, status) = (reader.position, reader.owner.status);
            let position =
                |at: Millis| (start + processed * (at - from)).min(end + produced * (at - from));
            let interval = Millis::from(
                status
                    .auto_commit_interval_ms
                    .unwrap_or(COMMIT_INTERVAL_MS)
                    .max(1),
            );
            let commit_at = time - (time - reader.assigned_at) % interval;
            if status.can_commit && commit_at > from {
                last_commit = last_commit.max(Some((commit_at, position(commit_at))));
            }
            reader.position = position(time);
            self.repeated += reader.position.min(self.processed).saturating_sub(start);
            self.processed = self.processed.max(reader.position);
        }
        if let Some((_, offset)) = last_commit {
            self.commit(offset);
        }
        (self.now, self.end) = (time, end + produced * (time - from));
    }
}
