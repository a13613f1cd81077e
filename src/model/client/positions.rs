//! A consumer's assigned partitions and its position in each.

use std::collections::{BTreeMap, BTreeSet};

use borsh::{BorshDeserialize, BorshSerialize};

use crate::assignor::Partition;
use crate::base::time::Millis;
use crate::protocol::api::{FetchedOffset, Topic};
use crate::protocol::consumer_protocol::Partitions;

/// The assigned partitions with their positions, and the offsets that the consumer has committed.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Positions {
    records_per_second: u32,
    held: BTreeMap<Partition, Option<Position>>,
    committed: BTreeMap<Partition, i64>,
    is_paused: bool,
}

/// The offset of the next record at time `since`. It advances at the consumption rate.
#[derive(Clone, Copy, Debug, BorshSerialize, BorshDeserialize)]
struct Position {
    offset: i64,
    since: Millis,
}

impl Positions {
    /// Creates an empty assignment.
    pub(super) const fn new(records_per_second: u32) -> Self {
        Self {
            records_per_second,
            held: BTreeMap::new(),
            committed: BTreeMap::new(),
            is_paused: false,
        }
    }

    /// Returns the assigned partitions, sorted.
    pub fn partitions(&self) -> impl Iterator<Item = &Partition> {
        self.held.keys()
    }

    pub(super) fn contains(&self, partition: &Partition) -> bool {
        self.held.contains_key(partition)
    }

    /// Returns the known positions at virtual time `now`.
    #[must_use]
    pub fn offsets(&self, now: Millis) -> Vec<(Partition, i64)> {
        let known = self.held.iter();
        let known = known.filter_map(|(partition, position)| {
            Some((partition.clone(), self.offset((*position)?, now)))
        });
        known.collect()
    }

    /// Returns the latest offset that this consumer has committed for each partition.
    pub fn commits(&self) -> impl Iterator<Item = (&Partition, i64)> {
        let committed = self.committed.iter();
        committed.map(|(partition, offset)| (partition, *offset))
    }

    /// Replaces the assignment. Returns the revoked partitions.
    pub(super) fn replace(&mut self, given: &[Partition]) -> Vec<Partition> {
        let kept: BTreeSet<&Partition> = given.iter().collect();
        let revoked = self.keep(|partition| kept.contains(partition));
        for partition in given {
            self.held.entry(partition.clone()).or_insert(None);
        }
        revoked
    }

    /// Revokes and returns the partitions for which `keeps` returns `false`.
    pub(super) fn keep(&mut self, keeps: impl Fn(&Partition) -> bool) -> Vec<Partition> {
        let revoked = self.held.keys().filter(|partition| !keeps(partition));
        let revoked: Vec<Partition> = revoked.cloned().collect();
        for partition in &revoked {
            self.held.remove(partition);
        }
        revoked
    }

    /// Returns the partitions that have no position yet.
    pub(super) fn unknown(&self) -> Vec<Partition> {
        let unknown = self.held.iter().filter(|(_, position)| position.is_none());
        unknown.map(|(partition, _)| partition.clone()).collect()
    }

    /// Initializes missing positions to the committed offset, or to 0 if there is none.
    pub(super) fn start<'o>(
        &mut self,
        topics: impl Iterator<Item = &'o Topic<FetchedOffset>>,
        now: Millis,
    ) {
        for topic in topics {
            for fetched in &topic.partitions {
                let partition = Partition {
                    topic: topic.name.clone(),
                    partition: fetched.partition_index,
                };
                if let Some(position @ None) = self.held.get_mut(&partition) {
                    *position = Some(Position {
                        offset: fetched.committed_offset.max(0),
                        since: now,
                    });
                }
            }
        }
    }

    /// Clears all positions, so that the consumer fetches the committed offsets again.
    pub(super) fn reset(&mut self) {
        for position in self.held.values_mut() {
            *position = None;
        }
    }

    /// Records a successful commit.
    pub(super) fn record_commit(&mut self, offsets: &[(Partition, i64)]) {
        self.committed.extend(offsets.iter().cloned());
    }

    /// Stops positions from advancing.
    pub(super) fn pause(&mut self, now: Millis) {
        self.advance(now);
        self.is_paused = true;
    }

    pub(super) fn resume(&mut self, now: Millis) {
        self.advance(now);
        self.is_paused = false;
    }

    /// Returns the owned partitions in the form used by a subscription.
    pub(super) fn by_topic(&self) -> Partitions {
        let mut topics = Partitions::new();
        for Partition { topic, partition } in self.held.keys() {
            topics
                .entry(topic.to_string())
                .or_default()
                .push(*partition);
        }
        topics
    }

    fn advance(&mut self, now: Millis) {
        let offsets = self.offsets(now);
        for (partition, offset) in offsets {
            self.held
                .insert(partition, Some(Position { offset, since: now }));
        }
    }

    fn offset(&self, position: Position, now: Millis) -> i64 {
        let passed = if self.is_paused {
            0
        } else {
            now.saturating_sub(position.since)
        };
        let read = passed.saturating_mul(self.records_per_second.into()) / 1000;
        position.offset.saturating_add_unsigned(read)
    }
}

/// Formats a partition as `topic/partition`, as scenarios do.
pub fn name(partition: &Partition) -> String {
    format!("{}/{}", partition.topic, partition.partition)
}
