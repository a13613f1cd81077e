//! A group's lag over time. See docs/MODEL.md, Lag.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;

use super::assumed::Offsets;
use super::{Ownership, Row};
use crate::keys;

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
        Self { produced: 10, processed: 30 }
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
    /// States where the lag comes from. `assumed` applies unless the run has a workload of its own.
    #[must_use]
    pub fn lag_source(&self, assumed: Workload) -> Message {
        self.workload.map_or(assumed.assumption(), |workload| {
            Message::new(keys::FIGURE_SIMULATED_WORKLOAD)
                .with("produced", workload.produced)
                .with("processed", workload.processed)
        })
    }

    /// The group's lag over time. `workload` applies unless the run has one of its own.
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
        times.extend(waits.flat_map(|wait| [wait.start, wait.end]).take(times.len()));
        times.order();
        let mut lag = Lag {
            samples: times.into_iter().map(|at| (at, Backlog::default())).collect(),
            ..Lag::default()
        };
        for row in &self.rows {
            let mut offsets = Offsets::new(self, row, workload);
            for (at, total) in &mut lag.samples {
                let backlog = self
                    .partition_records(row, *at)
                    .map_or_else(|| offsets.backlog_at(*at), |records| records.backlog());
                total.lag = total.lag.saturating_add(backlog.lag);
                total.unprocessed = total.unprocessed.saturating_add(backlog.unprocessed);
            }
            let (repeated, skipped) = match self.record_counts(row, self.end) {
                Some(counts) => (counts.repeated, counts.skipped),
                None => (offsets.repeated / 1000, offsets.skipped / 1000),
            };
            lag.repeated = lag.repeated.saturating_add(repeated);
            lag.skipped = lag.skipped.saturating_add(skipped);
        }
        lag
    }

    /// One partition's backlog at a time.
    #[must_use]
    pub fn backlog(&self, row: &Row, workload: Workload, at: Millis) -> Backlog {
        match self.partition_records(row, at) {
            Some(records) => records.backlog(),
            None => Offsets::new(self, row, workload).backlog_at(at),
        }
    }
}

impl Lag {
    /// The greatest sample.
    #[must_use]
    pub fn peak(&self) -> u64 {
        self.samples.iter().map(|(_, backlog)| backlog.lag).max().unwrap_or_default()
    }
}
