//! What simulated consumers have read and committed in each partition. See docs/MODEL.md, Lag.

use std::ops::Range;

use orrery_model::base::time::Millis;
use orrery_model::client::positions::{Cursor, end_offset};

use super::{Backlog, Consumption, Ownership, Row};

/// One partition's records at a time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Records {
    /// The offset of the next record to arrive.
    pub end: u64,
    /// The committed offset.
    pub committed: Option<u64>,
    /// The last committed offset, if it has been lost or deleted and there is no new one.
    pub lost: Option<u64>,
    /// What consumers have processed, in the order in which they started to.
    pub reads: Vec<Read>,
}

/// Consecutive records that one consumer has processed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Read {
    /// An index into [`Ownership::consumers`].
    pub consumer: usize,
    /// From where it started to its position.
    pub offsets: Range<u64>,
    /// Whether the consumer still has this position.
    pub is_current: bool,
}

/// A consumer's position from `start` until it pauses, seeks or loses the partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct LoggedCursor {
    pub(super) consumer: usize,
    pub(super) cursor: Cursor,
    pub(super) start: Millis,
    pub(super) end: Option<Millis>,
}

impl Ownership {
    /// A partition's records. `None` unless the group's commits are [simulated](Self::workload).
    #[must_use]
    pub fn records(&self, row: &Row, at: Millis) -> Option<Records> {
        let produced = self.workload?.produced;
        let span = row.spans.iter().rfind(|span| span.start <= at);
        if span.is_some_and(|span| span.consumption == Consumption::Deleted) {
            return Some(Records::default());
        }
        let known = row.commits.partition_point(|commit| commit.at <= at);
        let commits = row.commits.iter().take(known).rev();
        let mut commits = commits.map(|commit| u64::try_from(commit.offset?).ok());
        let committed = commits.next().flatten();
        Some(Records {
            end: end_offset(produced, at).unsigned_abs(),
            committed,
            lost: committed
                .is_none()
                .then(|| commits.flatten().next())
                .flatten(),
            reads: reads(&row.cursors, at),
        })
    }
}

/// Joins the cursors with which a consumer continues where it was.
fn reads(cursors: &[LoggedCursor], at: Millis) -> Vec<Read> {
    let mut reads = Vec::<Read>::new();
    for logged in cursors.iter().take_while(|logged| logged.start <= at) {
        let end = logged.end.filter(|end| *end <= at);
        let [from, to] =
            [logged.start, end.unwrap_or(at)].map(|at| logged.cursor.at(at).unsigned_abs());
        let (consumer, is_current) = (logged.consumer, end.is_none());
        match reads.iter_mut().rfind(|read| read.consumer == consumer) {
            Some(read) if read.offsets.end == from => {
                (read.offsets.end, read.is_current) = (to, is_current);
            }
            _ => reads.push(Read {
                consumer,
                offsets: from..to,
                is_current,
            }),
        }
    }
    reads
}

impl Records {
    /// The processed records that lie ahead of the present consumer.
    #[must_use]
    pub fn to_repeat(&self) -> Option<Range<u64>> {
        let position = self
            .reads
            .last()
            .filter(|last| last.is_current)?
            .offsets
            .end;
        let processed = self
            .reads
            .iter()
            .map(|read| &read.offsets)
            .filter(|offsets| offsets.contains(&position));
        Some(position..processed.map(|offsets| offsets.end).max()?)
    }

    /// How far consumption is behind. Without a committed offset, the lag counts from the lost one
    /// or from where the latest consumer started.
    #[must_use]
    pub fn backlog(&self) -> Backlog {
        let started = self.reads.last().map(|read| read.offsets.start);
        let processed = self.reads.iter().map(|read| read.offsets.end).max();
        let behind =
            |offset: Option<u64>| offset.map_or(0, |offset| self.end.saturating_sub(offset));
        Backlog {
            lag: behind(self.committed.or(self.lost.max(started))),
            unprocessed: behind(processed),
        }
    }

    /// The records that were processed again, once for each repetition.
    #[must_use]
    pub fn repeated(&self) -> Vec<Range<u64>> {
        self.against_earlier(|reached, next| next.start..next.end.min(reached))
    }

    /// The records that consumers have passed without processing them.
    #[must_use]
    pub fn skipped(&self) -> Vec<Range<u64>> {
        self.against_earlier(|reached, next| reached..next.start)
    }

    /// Compares each read with the offset that the reads of lower offsets have reached.
    fn against_earlier(&self, compare: fn(u64, &Range<u64>) -> Range<u64>) -> Vec<Range<u64>> {
        let mut sorted = Vec::from_iter(self.reads.iter().map(|read| &read.offsets));
        sorted.sort_by_key(|offsets| offsets.start);
        let mut reached = sorted.first().map_or(0, |first| first.start);
        let ranges = sorted.into_iter().map(|next| {
            let range = compare(reached, next);
            reached = reached.max(next.end);
            range
        });
        ranges.filter(|range| !range.is_empty()).collect()
    }
}
