//! What simulated consumers have read and committed in each partition. See docs/MODEL.md, Lag.

use std::ops::{Deref, Range};

use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::client::positions::{Cursor, end_offset};

use super::{Backlog, Ownership, Row};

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

/// The time in which a partition exists under one topic id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Lifetime {
    pub(super) created_at: Millis,
    pub(super) deleted_at: Option<Millis>,
    /// Whether the partition was created while the group was subscribed. The group is then expected to read it from
    /// offset 0, whereas it may start anywhere in an older partition.
    pub(super) is_new: bool,
}

/// [`Records`], which also knows of a new partition's records before its first read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartitionRecords {
    records: Records,
    is_new: bool,
    /// The number of records at the start of the partition that no consumer has read or will read.
    missed: u64,
}

/// The numbers of repeated and skipped records.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RecordCounts {
    /// Records that were processed again, counted once for each repetition.
    pub repeated: u64,
    /// Processed records that a consumer will process again, because its position has moved back.
    pub to_repeat: u64,
    /// Records that no consumer has processed or will process.
    pub skipped: u64,
    /// The skipped records that precede the first read of a new partition.
    pub missed: u64,
    /// How many more may have been skipped, by a race that is not simulated.
    pub at_risk: u64,
}

impl Row {
    /// Whether the partition is first created after a time.
    #[must_use]
    pub fn is_created_after(&self, at: Millis) -> bool {
        self.lifetimes.first().is_some_and(|first| first.created_at > at)
    }
}

impl Ownership {
    /// A partition's records. `None` unless the group's commits are [simulated](Self::workload).
    #[must_use]
    pub fn records(&self, row: &Row, at: Millis) -> Option<Records> {
        Some(self.partition_records(row, at)?.records)
    }

    /// The records of the partition that exists at a time.
    #[must_use]
    pub fn partition_records(&self, row: &Row, at: Millis) -> Option<PartitionRecords> {
        let produced = self.workload?.produced;
        let current = row.lifetimes.iter().rfind(|lifetime| lifetime.created_at <= at);
        let current = current.filter(|lifetime| lifetime.deleted_at.is_none_or(|end| at < end));
        Some(current.map_or_else(PartitionRecords::default, |lifetime| {
            self.records_in(row, *lifetime, produced, at)
        }))
    }

    /// The totals up to a time, under every topic id that the partition has had.
    #[must_use]
    pub fn record_counts(&self, row: &Row, at: Millis) -> Option<RecordCounts> {
        let produced = self.workload?.produced;
        let lifetimes = row.lifetimes.iter().filter(|lifetime| lifetime.created_at <= at);
        let counts = lifetimes.map(|lifetime| {
            let end = lifetime.deleted_at.map_or(at, |end| end.min(at));
            self.records_in(row, *lifetime, produced, end).counts()
        });
        let batches = row.unsafe_batches.iter().filter(|(crash, _)| *crash <= at);
        let at_risk = batches.map(|(_, ms)| (u64::from(*ms) * u64::from(produced)).div_ceil(1000));
        let risk = RecordCounts {
            at_risk: at_risk.fold(0, u64::saturating_add),
            ..RecordCounts::default()
        };
        Some(counts.fold(risk, RecordCounts::plus))
    }

    fn records_in(
        &self,
        row: &Row,
        lifetime: Lifetime,
        produced: u32,
        at: Millis,
    ) -> PartitionRecords {
        let Lifetime { created_at, is_new, .. } = lifetime;
        let known = row.commits.partition_point(|commit| commit.at <= at);
        let commits = row.commits.iter().take(known).rev();
        let commits = commits.take_while(|commit| commit.at >= created_at);
        let mut commits = commits.map(|commit| u64::try_from(commit.offset?).ok());
        let committed = commits.next().flatten();
        let records = Records {
            end: end_offset(produced, created_at, at).unsigned_abs(),
            committed,
            lost: committed.is_none().then(|| commits.flatten().next()).flatten(),
            reads: reads(&row.cursors, created_at, at),
        };
        let first_read = records.reads.iter().map(|read| read.offsets.start).min();
        let next_start = committed.or(self.starts_at_end.then_some(records.end));
        let missed = first_read.or(next_start).filter(|_| is_new).unwrap_or_default();
        PartitionRecords { records, is_new, missed }
    }
}

/// Joins the cursors with which a consumer continues where it was.
fn reads(cursors: &[LoggedCursor], created_at: Millis, at: Millis) -> Vec<Read> {
    let mut reads = Vec::<Read>::new();
    let started = cursors.iter().take_while(|logged| logged.start <= at);
    for logged in started.filter(|logged| logged.cursor.created_at == created_at) {
        let end = logged.end.filter(|end| *end <= at);
        let [from, to] =
            [logged.start, end.unwrap_or(at)].map(|at| logged.cursor.at(at).unsigned_abs());
        let (consumer, is_current) = (logged.consumer, end.is_none());
        match reads.iter_mut().rfind(|read| read.consumer == consumer) {
            Some(read) if read.offsets.end == from => {
                (read.offsets.end, read.is_current) = (to, is_current);
            }
            _ => reads.push(Read { consumer, offsets: from..to, is_current }),
        }
    }
    reads
}

impl Records {
    /// The processed records that lie ahead of the present consumer.
    #[must_use]
    pub fn to_repeat(&self) -> Option<Range<u64>> {
        let position = self.reads.last().filter(|last| last.is_current)?.offsets.end;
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

    /// The records between two reads that no consumer has processed.
    #[must_use]
    pub fn skipped(&self) -> Vec<Range<u64>> {
        self.against_earlier(|reached, next| reached..next.start)
    }

    /// Compares each read with the offset that the reads of lower offsets have reached.
    fn against_earlier(&self, compare: fn(u64, &Range<u64>) -> Range<u64>) -> Vec<Range<u64>> {
        let mut sorted = Vec::from_iter(self.reads.iter().map(|read| &read.offsets));
        sorted.order_by_key(|offsets| offsets.start);
        let mut reached = sorted.first().map_or(0, |first| first.start);
        let ranges = sorted.into_iter().map(|next| {
            let range = compare(reached, next);
            reached = reached.max(next.end);
            range
        });
        ranges.filter(|range| !range.is_empty()).collect()
    }
}

impl PartitionRecords {
    /// The records that no consumer has processed, and that none will.
    #[must_use]
    pub fn skipped(&self) -> Vec<Range<u64>> {
        let missed = (self.missed > 0).then_some(0..self.missed);
        missed.into_iter().chain(self.records.skipped()).collect()
    }

    /// The records of a new partition wait until it is first read, unless they will be skipped.
    pub(super) fn backlog(&self) -> Backlog {
        let waiting = self.end.saturating_sub(self.missed);
        if self.is_new && self.reads.is_empty() {
            Backlog { lag: waiting, unprocessed: waiting }
        } else {
            self.records.backlog()
        }
    }

    fn counts(&self) -> RecordCounts {
        let sum = |ranges: Vec<Range<u64>>| {
            let lengths = ranges.into_iter().map(|range| range.end - range.start);
            lengths.fold(0, u64::saturating_add)
        };
        RecordCounts {
            repeated: sum(self.repeated()),
            to_repeat: sum(Vec::from_iter(self.to_repeat())),
            skipped: sum(self.skipped()),
            missed: self.missed,
            at_risk: 0,
        }
    }
}

impl Deref for PartitionRecords {
    type Target = Records;

    fn deref(&self) -> &Records {
        &self.records
    }
}

impl From<Records> for PartitionRecords {
    fn from(records: Records) -> Self {
        Self { records, ..Self::default() }
    }
}

impl RecordCounts {
    pub(super) fn plus(self, other: Self) -> Self {
        self.combined(other, u64::saturating_add)
    }

    /// What has been added since `before`. A record counts as repeated once a consumer has gone back to it.
    pub(super) fn since(self, before: Self) -> Self {
        let foreseen = |counts: Self| Self {
            repeated: counts.repeated.saturating_add(counts.to_repeat),
            to_repeat: 0,
            ..counts
        };
        foreseen(self).combined(foreseen(before), u64::saturating_sub)
    }

    fn combined(self, other: Self, combine: fn(u64, u64) -> u64) -> Self {
        Self {
            repeated: combine(self.repeated, other.repeated),
            to_repeat: combine(self.to_repeat, other.to_repeat),
            skipped: combine(self.skipped, other.skipped),
            missed: combine(self.missed, other.missed),
            at_risk: combine(self.at_risk, other.at_risk),
        }
    }
}
