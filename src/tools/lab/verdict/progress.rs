//! What one group has fetched, processed and committed in one partition.

use std::collections::VecDeque;
use std::ops::{AddAssign, Range};
use std::sync::Arc;

use orrery_model::base::time::Millis;

use super::offsets::Offsets;
use crate::ConnectionId;
use crate::codec::Frame;
use crate::log::Log;

/// How many of the latest connections that fetched the partition are remembered.
const READERS_MAX: usize = 8;

/// Numbers of records.
#[derive(Clone, Copy, Default)]
pub(super) struct Counts {
    pub(super) fetched: u64,
    pub(super) fetched_again: u64,
    pub(super) processed_again: u64,
    /// Passed without a fetch.
    pub(super) skipped: u64,
    /// Fetched and committed, but not reported as processed.
    pub(super) lost: u64,
    /// Dropped at the storage limit before the group reached them.
    pub(super) dropped: u64,
}

#[derive(Default)]
pub(super) struct Progress {
    /// The member that it was last assigned to. It may have left.
    pub(super) owner: Option<Arc<str>>,
    pub(super) assigned_at: Millis,
    /// Whether the group no longer subscribes to its topic.
    pub(super) is_released: bool,
    pub(super) committed: Option<i64>,
    /// The end offset at the first assignment.
    first_end: i64,
    /// The lowest and the latest offset of a fetch.
    requested: Option<(i64, i64)>,
    pub(super) fetched_at: Option<Millis>,
    /// When its position last changed.
    advanced_at: Millis,
    /// The offset after the highest record that is known to be its own report, and when that came.
    reported: Option<(i64, Millis)>,
    delivered: Offsets,
    processed: Offsets,
    /// Without the skipped and lost records that are still stored.
    counts: Counts,
    /// Whether it has asked for records that were already dropped, and is about to reset its offset.
    pub(super) is_overrun: bool,
    /// The end offset when the lab's producer stopped.
    pub(super) goal: Option<i64>,
    /// The broker that was asked last.
    broker: Arc<str>,
    /// The latest is last.
    readers: VecDeque<ConnectionId>,
    /// Whether the latest reader has not closed its connection.
    pub(super) has_reader: bool,
    /// When the latest reader took over from another.
    reader_since: Millis,
    /// When two connections last fetched it in turns.
    pub(super) contested_at: Option<Millis>,
}

impl Progress {
    pub(super) fn new(committed: Option<i64>, log: &Log, now: Millis) -> Self {
        Self { committed, first_end: log.end, advanced_at: now, ..Self::default() }
    }

    pub(super) fn is_read_by(&self, connection: ConnectionId) -> bool {
        self.readers.contains(&connection)
    }

    pub(super) fn hang_up(&mut self, connection: ConnectionId) {
        self.has_reader &= self.readers.back() != Some(&connection);
    }

    /// Notes a Fetch request. It is progress only in a group that neither commits nor reports records.
    pub(super) fn request(
        &mut self,
        frame: &Frame,
        offset: i64,
        commits: bool,
        log: &Log,
        now: Millis,
    ) {
        let (lowest, latest) = self.requested.unwrap_or((offset, offset));
        self.requested = Some((lowest.min(offset), offset));
        (self.fetched_at, self.has_reader) = (Some(now), true);
        if offset > latest && !commits && self.processed.end().is_none() {
            self.advanced_at = now;
        }
        if std::mem::take(&mut self.is_overrun) && offset > log.start {
            // What the reset passes over is missed because of the limit too.
            self.counts.dropped += count(log, self.delivered.gaps(log.start..offset));
            self.delivered.insert(log.start..offset);
            self.processed.insert(log.start..offset);
        }
        if self.broker != frame.broker {
            self.broker = frame.broker.clone();
            self.readers.clear();
        }
        let connection = frame.connection;
        if self.readers.back() == Some(&connection) {
            return;
        }
        // A client does not return to an old connection to a broker, so this reader is another consumer.
        if self.is_read_by(connection) && self.assigned_at <= self.reader_since {
            self.contested_at = Some(now);
        }
        self.readers.retain(|reader| *reader != connection);
        self.readers.drain(..self.readers.len().saturating_sub(READERS_MAX));
        self.readers.push_back(connection);
        self.reader_since = now;
    }

    pub(super) fn deliver(&mut self, range: Range<i64>, log: &Log) {
        self.counts.fetched += log.count(range.clone());
        self.counts.fetched_again += count(log, self.delivered.within(range.clone()));
        self.delivered.insert(range);
    }

    /// Returns whether the group has fetched the record. A shared report may be another group's,
    /// so it is progress only where there is no commit to go by.
    pub(super) fn process(&mut self, offset: i64, is_shared: bool, now: Millis) -> bool {
        let is_fetched = self.delivered.contains(offset);
        if is_fetched {
            self.counts.processed_again += u64::from(self.processed.contains(offset));
            self.processed.insert(offset..offset + 1);
            let is_new = self.reported.is_none_or(|(end, _)| offset >= end);
            if is_new && (!is_shared || self.committed.is_none()) {
                self.reported = Some((offset + 1, now));
            }
        }
        is_fetched
    }

    pub(super) fn commit(&mut self, offset: Option<i64>, now: Millis) {
        if offset != self.committed {
            (self.committed, self.advanced_at) = (offset, now);
        }
    }

    /// The offset of the first record that the group is not done with.
    pub(super) fn position(&self, commits: bool) -> i64 {
        let requested = self.requested.map(|(lowest, latest)| {
            if commits { lowest } else { self.processed.end().unwrap_or(latest) }
        });
        self.committed.or(requested).unwrap_or(self.first_end)
    }

    /// The offset after all that was fetched.
    pub(super) fn delivered_end(&self, commits: bool) -> i64 {
        self.delivered.end().unwrap_or_default().max(self.position(commits))
    }

    pub(super) fn lag(&self, log: &Log, commits: bool) -> u64 {
        log.end.saturating_sub(self.position(commits).max(log.start)).try_into().unwrap_or(0)
    }

    /// Since when records have waited without progress, if any do.
    pub(super) fn waiting_since(&self, log: &Log, commits: bool) -> Option<Millis> {
        let (end, at) = self.reported.unwrap_or_default();
        let since = self.unread_since(self.position(commits).max(end), log)?;
        Some(since.max(at))
    }

    /// Since when its position has stood before a record, whatever it has reported meanwhile.
    pub(super) fn behind_since(&self, log: &Log, commits: bool) -> Option<Millis> {
        self.unread_since(self.position(commits), log)
    }

    /// Whether a Fetch response has carried records of it to the group.
    pub(super) const fn has_fetched(&self) -> bool {
        self.counts.fetched > 0
    }

    fn unread_since(&self, offset: i64, log: &Log) -> Option<Millis> {
        let next = log.next_data(offset).filter(|_| !self.is_released)?;
        (next.header.min_offset < log.last_stable_offset())
            .then(|| next.stored_at.max(self.advanced_at))
    }

    /// Since when its next record has been held back by an open transaction, if it is.
    pub(super) fn blocked_since(&self, log: &Log, commits: bool) -> Option<Millis> {
        let next = log.next_data(self.position(commits)).filter(|_| !self.is_released)?;
        (next.header.min_offset >= log.last_stable_offset()).then_some(next.stored_at)
    }

    /// Whether it is done with all records, or with those before its goal.
    pub(super) fn is_caught_up(&self, log: &Log, commits: bool) -> bool {
        let position = self.position(commits);
        let next = log.next_data(position).filter(|_| !self.is_released);
        next.is_none_or(|next| {
            self.goal.is_some_and(|goal| next.header.min_offset.max(position) >= goal)
        })
    }

    pub(super) fn counts(&self, log: &Log) -> Counts {
        self.counts_before(log.end, log)
    }

    /// Settles the counts for the oldest batch, which is about to be dropped.
    pub(super) fn settle_oldest(&mut self, log: &Log) {
        let oldest = log.oldest();
        self.counts = self.counts_before(oldest.end, log);
        let passed = self.passed().map_or(self.position(false), |passed| passed.end);
        self.counts.dropped +=
            count(log, self.delivered.gaps(oldest.start.max(passed)..oldest.end));
        self.delivered.forget_before(oldest.end);
        self.processed.forget_before(oldest.end);
    }

    /// What the group has moved past. The records before its first fetch are not its concern.
    fn passed(&self) -> Option<Range<i64>> {
        let (lowest, latest) = self.requested?;
        Some(lowest..latest.max(self.committed.unwrap_or(latest)))
    }

    fn counts_before(&self, end: i64, log: &Log) -> Counts {
        let (mut counts, passed) = (self.counts, self.passed().unwrap_or_default());
        let start = passed.start.max(log.start);
        counts.skipped += count(log, self.delivered.gaps(start..passed.end.min(end)));
        let unprocessed = self.processed.gaps(start..self.committed.unwrap_or(start).min(end));
        counts.lost += count(log, unprocessed.flat_map(|gap| self.delivered.within(gap)));
        counts
    }
}

fn count(log: &Log, ranges: impl Iterator<Item = Range<i64>>) -> u64 {
    ranges.map(|range| log.count(range)).sum()
}

impl AddAssign for Counts {
    fn add_assign(&mut self, other: Self) {
        self.fetched += other.fetched;
        self.fetched_again += other.fetched_again;
        self.processed_again += other.processed_again;
        self.skipped += other.skipped;
        self.lost += other.lost;
        self.dropped += other.dropped;
    }
}
