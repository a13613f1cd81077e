//! The times at which an application polls, if its batches differ in length.
//!
//! The lengths follow from a hash of the consumer's id and of the time of the first poll. They
//! repeat after [`CYCLE`] polls, so that finding a poll takes the same time in a run of any length.

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use crate::base::hash::xxh64;
use crate::base::time::Millis;

/// The lengths that one hash yields.
const DRAWS: usize = 8;
const CYCLE: usize = 4 * DRAWS;

/// How much a consumer's batches vary.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(super) struct Batches {
    /// Each batch is up to this much shorter or longer than the interval, with an even distribution.
    pub(super) percent: u32,
    seed: u64,
    /// Caches the cycle that is in use.
    #[borsh(skip)]
    cycle: Option<Arc<Cycle>>,
}

/// The batches that follow a poll.
#[derive(Debug)]
struct Cycle {
    first: Millis,
    interval: Millis,
    /// The time from `first` to the end of each batch.
    ends: [Millis; CYCLE],
}

/// The time from one poll to the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Batch {
    pub(super) start: Millis,
    pub(super) end: Millis,
    /// Whether an odd number of batches precede it.
    pub(super) is_odd: bool,
}

/// The longest time between two polls that vary by up to `percent` around `interval`.
#[must_use]
pub fn longest_batch(interval: Millis, percent: u32) -> Millis {
    interval + interval * Millis::from(percent) / 100
}

impl Batches {
    pub(super) fn new(consumer: &str, percent: u32) -> Self {
        Self { percent: percent.min(100), seed: xxh64(consumer.as_bytes()), cycle: None }
    }

    pub(super) fn longest(&self, interval: Millis) -> Millis {
        longest_batch(interval, self.percent)
    }

    /// Makes [`Self::at`] fast for these arguments.
    pub(super) fn prepare(&mut self, first: Millis, interval: Millis) {
        if self.percent > 0 && self.cached(first, interval).is_none() {
            self.cycle = Some(Arc::new(self.cycle(first, interval)));
        }
    }

    /// Returns the batch that is in progress at a time. `first` is a poll, and `interval` is positive.
    pub(super) fn at(&self, first: Millis, interval: Millis, at: Millis) -> Batch {
        match self.cached(first, interval) {
            _ if self.percent == 0 => Batch::regular(first, interval, at),
            Some(cycle) => cycle.at(at),
            None => self.cycle(first, interval).at(at),
        }
    }

    fn cached(&self, first: Millis, interval: Millis) -> Option<&Cycle> {
        let cycle = self.cycle.as_deref();
        cycle.filter(|cycle| (cycle.first, cycle.interval) == (first, interval))
    }

    fn cycle(&self, first: Millis, interval: Millis) -> Cycle {
        let (mut ends, spread) = ([0; CYCLE], self.longest(interval) - interval);
        let (mut hash, mut elapsed) = (self.seed ^ first, 0);
        for chunk in ends.chunks_mut(DRAWS) {
            hash = xxh64(&hash.to_le_bytes());
            for (end, draw) in chunk.iter_mut().zip(hash.to_le_bytes()) {
                elapsed += (interval - spread + (2 * Millis::from(draw) + 1) * spread / 256).max(1);
                *end = elapsed;
            }
        }
        Cycle { first, interval, ends }
    }
}

impl Cycle {
    fn at(&self, at: Millis) -> Batch {
        let (elapsed, &[.., length]) = (at.saturating_sub(self.first), &self.ends);
        let began = self.first + elapsed / length * length;
        let index = self.ends.partition_point(|end| *end <= elapsed % length);
        let end_of = |index: Option<usize>| {
            began + index.and_then(|index| self.ends.get(index)).unwrap_or(&0)
        };
        Batch {
            start: end_of(index.checked_sub(1)),
            end: end_of(Some(index)),
            is_odd: index % 2 == 1,
        }
    }
}

impl Batch {
    /// The batch at a time, if all have one length.
    pub(super) const fn regular(first: Millis, interval: Millis, at: Millis) -> Self {
        let index = at.saturating_sub(first) / interval;
        let start = first + index * interval;
        Self { start, end: start + interval, is_odd: index % 2 == 1 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::sort::Sort;

    #[test]
    fn batches_follow_each_other_and_fill_their_range() {
        let batches = Batches::new("app-1", 30);
        let (mut at, mut lengths) = (700, Vec::new());
        for index in 0..3 * CYCLE {
            let batch = batches.at(700, 1_000, at);
            assert_eq!((batch.start, batch.is_odd), (at, index % 2 == 1));
            assert_eq!(batches.at(700, 1_000, batch.end - 1), batch);
            lengths.push(batch.end - batch.start);
            at = batch.end;
        }
        lengths.order();
        assert!((700..800).contains(&lengths[0]), "{lengths:?}");
        assert!((1_200..=1_300).contains(lengths.last().unwrap()), "{lengths:?}");
    }
}
