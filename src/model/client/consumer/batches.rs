//! The times at which an application polls, if its batches differ in length.
//!
//! The lengths follow from a hash of the consumer's id and of the time of the first poll. They
//! repeat after [`CYCLE`] polls, so that finding a poll takes the same time in a run of any length.

use borsh::{BorshDeserialize, BorshSerialize};

use crate::base::hash::xxh64;
use crate::base::time::Millis;

/// The lengths that one hash yields.
const DRAWS: usize = 8;
const CYCLE: usize = 4 * DRAWS;

/// How much a consumer's batches vary.
#[derive(Clone, Copy, Debug, BorshSerialize, BorshDeserialize)]
pub(super) struct Batches {
    /// Each batch is up to this much shorter or longer than the interval, with an even distribution.
    pub(super) percent: u32,
    seed: u64,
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
        Self {
            percent: percent.min(100),
            seed: xxh64(consumer.as_bytes()),
        }
    }

    /// An idle application has no batches that could vary.
    pub(super) fn unless(self, is_idle: bool) -> Self {
        let percent = self.percent * u32::from(!is_idle);
        Self { percent, ..self }
    }

    pub(super) fn longest(self, interval: Millis) -> Millis {
        longest_batch(interval, self.percent)
    }

    fn spread(self, interval: Millis) -> Millis {
        self.longest(interval) - interval
    }

    /// Returns the batch that is in progress at a time. `first` is a poll, and `interval` is positive.
    pub(super) fn at(self, first: Millis, interval: Millis, at: Millis) -> Batch {
        let elapsed = at.saturating_sub(first);
        let batch = |start, length, index: u64| Batch {
            start,
            end: start + length,
            is_odd: index % 2 == 1,
        };
        if self.percent == 0 {
            let index = elapsed / interval;
            return batch(first + index * interval, interval, index);
        }
        let lengths = self.lengths(first, interval);
        let cycle: Millis = lengths.iter().sum();
        let mut start = first + elapsed / cycle * cycle;
        for (index, length) in (0..).zip(lengths) {
            if start + length > at {
                return batch(start, length, index);
            }
            start += length;
        }
        batch(start, interval, 0)
    }

    fn lengths(self, first: Millis, interval: Millis) -> [Millis; CYCLE] {
        let (mut lengths, spread) = ([0; CYCLE], self.spread(interval));
        let mut hash = self.seed ^ first;
        for chunk in lengths.chunks_mut(DRAWS) {
            hash = xxh64(&hash.to_le_bytes());
            for (length, draw) in chunk.iter_mut().zip(hash.to_le_bytes()) {
                *length = (interval - spread + (2 * Millis::from(draw) + 1) * spread / 256).max(1);
            }
        }
        lengths
    }
}

#[cfg(test)]
mod tests {
    use super::*;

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
        lengths.sort();
        assert!((700..800).contains(&lengths[0]), "{lengths:?}");
        assert!(
            (1_200..=1_300).contains(lengths.last().unwrap()),
            "{lengths:?}"
        );
    }
}
