//! Who has owned which partitions since when, in bounded memory.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::DatedTopics;
use super::positions::Cursor;
use crate::assignor::Partition;
use crate::base::time::Millis;

/// Entries per chunk. Checkpoints share full chunks.
const CHUNK_LEN: usize = 256;
/// The log holds about this many partitions, of 24 bytes each, before it drops its older half.
const WEIGHT_MAX: usize = 1_000_000;
/// The size of an entry itself, in partitions.
const ENTRY_WEIGHT: usize = 5;

type Chunk = Vec<(Millis, Entry)>;

/// The changes of ownership in all groups, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct OwnershipLog {
    chunks: Arc<Vec<Arc<Chunk>>>,
    /// The weight that was added since the last truncation, and half of that before it.
    weight: usize,
    truncated_at: Option<Millis>,
}

/// One change.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub enum Entry {
    /// The topics that exist from now on.
    Topics(Arc<DatedTopics>),
    /// A group, every topic that it has subscribed to so far, and when it subscribed to the new
    /// ones. That is earlier than now if a pattern has found them.
    Subscribed(Arc<str>, Vec<Arc<str>>, Millis),
    /// A consumer and what it owns from now on.
    Owned(Arc<str>, Arc<OwnedPartitions>),
    /// A consumer whose partitions have an end offset, and its positions from now on.
    Reads(Arc<str>, Arc<Cursors>),
}

/// A consumer's group and its positions, sorted by partition.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Cursors {
    pub group: Arc<str>,
    pub cursors: Vec<(Partition, Cursor)>,
}

/// A consumer's group and the partitions that it owns, sorted.
#[derive(Clone, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct OwnedPartitions {
    pub group: Arc<str>,
    pub partitions: Vec<Partition>,
    pub status: OwnerStatus,
}

/// What a consumer can do with its partitions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct OwnerStatus {
    /// Whether the application gets to process records.
    pub is_processing: bool,
    /// Whether it is a member and reaches its coordinator, as far as it knows.
    pub can_commit: bool,
    /// Whether a classic consumer has sent JoinGroup. It does not commit until it has its assignment.
    pub is_rejoining: bool,
    /// Whether it gives partitions up in order. Otherwise it has crashed or lost them.
    pub revokes_cleanly: bool,
    /// Whether it is closing, and waits for a coordinator to commit.
    pub commits_on_close: bool,
    pub auto_commit_interval_ms: Option<u32>,
    /// After a crash, the length of a batch that an auto-commit may have covered before it was processed.
    pub unsafe_batch_ms: u32,
    /// Whether `auto.offset.reset` is `latest`.
    pub starts_at_end: bool,
    /// The rates at which its partitions grow and at which it processes them, if they have an end.
    pub rates: Option<(u32, u32)>,
}

impl OwnershipLog {
    pub(super) fn push(&mut self, at: Millis, entry: Entry) {
        self.weight += entry.weight();
        let chunks = Arc::make_mut(&mut self.chunks);
        match chunks.last_mut() {
            Some(chunk) if chunk.len() < CHUNK_LEN => Arc::make_mut(chunk).push((at, entry)),
            _ => chunks.push(Arc::new(vec![(at, entry)])),
        }
        if self.weight > WEIGHT_MAX {
            self.truncate();
        }
    }

    pub fn entries(&self) -> impl Iterator<Item = &(Millis, Entry)> {
        self.chunks.iter().flat_map(|chunk| chunk.iter())
    }

    /// The time before which the log has no history, if it has dropped entries.
    pub const fn truncated_at(&self) -> Option<Millis> {
        self.truncated_at
    }

    /// Replaces the older entries by the state that they lead to.
    fn truncate(&mut self) {
        let chunks = Arc::make_mut(&mut self.chunks);
        let (mut latest, mut cut, mut kept) = (BTreeMap::new(), 0, 0);
        let dropped = chunks.iter().rposition(|chunk| {
            kept += chunk.iter().map(|(_, entry)| entry.weight()).sum::<usize>();
            kept > WEIGHT_MAX / 2
        });
        for chunk in chunks.drain(..dropped.map_or(0, |last| last + 1)) {
            for (at, entry) in chunk.iter() {
                cut = *at;
                latest.insert(entry.subject(), entry.clone());
            }
        }
        let state = latest.into_values().map(|entry| (cut, entry));
        chunks.insert(0, Arc::new(state.collect()));
        (self.weight, self.truncated_at) = (WEIGHT_MAX / 2, Some(cut));
    }
}

impl Entry {
    fn weight(&self) -> usize {
        ENTRY_WEIGHT
            + match self {
                Self::Topics(topics) => topics.counts.len(),
                Self::Subscribed(_, topics, _) => topics.len(),
                Self::Owned(_, owned) => owned.partitions.len(),
                Self::Reads(_, reads) => 2 * reads.cursors.len(),
            }
    }

    /// An entry supersedes the earlier ones with the same subject.
    fn subject(&self) -> (u8, Arc<str>) {
        match self {
            Self::Topics(_) => (0, Arc::default()),
            Self::Subscribed(group, ..) => (1, group.clone()),
            Self::Owned(consumer, _) => (2, consumer.clone()),
            Self::Reads(consumer, _) => (3, consumer.clone()),
        }
    }
}

impl OwnedPartitions {
    /// Returns the partitions that `other` does not own in the same group.
    pub fn difference<'r>(&'r self, other: &'r Self) -> impl Iterator<Item = &'r Partition> {
        let is_same = self.group == other.group;
        let partitions = self.partitions.iter();
        partitions.filter(move |own| !is_same || other.partitions.binary_search(own).is_err())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_log_keeps_its_recent_entries_and_the_state_before_them() {
        let owned = |count| {
            Arc::new(OwnedPartitions {
                partitions: Partition::of_topic("t".into(), 0..count).collect(),
                ..OwnedPartitions::default()
            })
        };
        let (mut log, busy) = (OwnershipLog::default(), owned(100));
        log.push(0, Entry::Owned("steady".into(), owned(1)));
        for at in 1..=100_000 {
            log.push(at, Entry::Owned("busy".into(), busy.clone()));
        }
        let cut = log.truncated_at().unwrap();
        assert!(log.entries().map(|(_, entry)| entry.weight()).sum::<usize>() <= WEIGHT_MAX + 200);
        let steady = (cut, Entry::Owned("steady".into(), owned(1)));
        assert!(log.entries().any(|entry| *entry == steady));
        assert!(log.entries().skip(2).map(|(at, _)| *at).eq(cut + 1..=100_000));
    }
}
