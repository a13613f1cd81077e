//! A consumer's assigned partitions and its position in each.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::{DatedTopics, OffsetReset, Settings};
use crate::assignor::Partition;
use crate::base::collect::Collect;
use crate::base::time::Millis;
use crate::protocol::api::{FetchedOffset, Topic};
use crate::protocol::consumer_protocol::Partitions;

/// The assigned partitions with their positions, and the offsets that the consumer has committed.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Positions {
    records_per_second: u32,
    produced_per_second: Option<u32>,
    delay_ms: Millis,
    auto_offset_reset: OffsetReset,
    /// Checkpoints share it, because it stays the same while the positions only advance.
    held: Arc<BTreeMap<Partition, Option<Position>>>,
    committed: BTreeMap<Partition, i64>,
    is_paused: bool,
    /// The partitions that really exist. `None` unless they have end offsets.
    topics: Option<Arc<DatedTopics>>,
    /// Whether [`Self::partitions`] or [`Self::cursors`] may have changed since [`Self::take_change`].
    has_changed: bool,
}

/// The offset of the next record at time `since`. It advances at the consumption rate.
#[derive(Clone, Copy, Debug, BorshSerialize, BorshDeserialize)]
struct Position {
    offset: i64,
    since: Millis,
    /// When the partition was created.
    created_at: Millis,
    /// Whether fetching has stopped because the partition is about to be revoked.
    is_revoking: bool,
}

/// A position as a function of time, for as long as the consumer neither pauses nor seeks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Cursor {
    /// The position at `since`.
    pub offset: i64,
    pub since: Millis,
    /// The most records per second, which is 0 while the consumer is paused.
    pub processed: u32,
    /// The rate at which the end offset grows. Without one, the partition has no end.
    pub produced: Option<u32>,
    /// When the partition was created.
    pub created_at: Millis,
    /// How long a record has been in the partition, at least, when it is processed.
    pub delay_ms: Millis,
}

impl Cursor {
    /// Returns the position at a time.
    pub fn at(self, now: Millis) -> i64 {
        let read = records(self.processed, now.saturating_sub(self.since));
        let fetched_at = now.saturating_sub(self.delay_ms);
        let end =
            self.produced.map_or(i64::MAX, |rate| end_offset(rate, self.created_at, fetched_at));
        self.offset.saturating_add(read).min(end.max(self.offset))
    }
}

/// Returns the end offset of a partition that has received records at this rate since it was created.
pub fn end_offset(produced_per_second: u32, created_at: Millis, now: Millis) -> i64 {
    records(produced_per_second, now.saturating_sub(created_at))
}

fn records(per_second: u32, ms: Millis) -> i64 {
    // Wasm has no instruction that detects an overflow, and nearly all times are too short for one.
    let thousandths = match u32::try_from(ms) {
        Ok(ms) => u64::from(ms) * u64::from(per_second),
        Err(_) => ms.saturating_mul(per_second.into()),
    };
    0_i64.saturating_add_unsigned(thousandths / 1000)
}

impl Positions {
    /// Creates an empty assignment.
    pub(super) fn new(settings: &Settings) -> Self {
        Self {
            records_per_second: settings.records_per_second,
            produced_per_second: settings.produced_per_second,
            // `poll` sends the next Fetch before it returns. The following poll returns those
            // records, and the application has processed them by the one after.
            delay_ms: 2 * Millis::from(settings.poll_ms),
            auto_offset_reset: settings.auto_offset_reset,
            held: Arc::default(),
            committed: BTreeMap::new(),
            is_paused: false,
            topics: None,
            has_changed: true,
        }
    }

    /// Returns whether the partitions or their cursors may have changed since the last call.
    pub(super) fn take_change(&mut self) -> bool {
        std::mem::take(&mut self.has_changed)
    }

    fn held_mut(&mut self) -> &mut BTreeMap<Partition, Option<Position>> {
        self.has_changed = true;
        Arc::make_mut(&mut self.held)
    }

    /// Drops the positions in partitions that no longer exist. Returns whether the topics have
    /// changed, which only a consumer of partitions with end offsets can tell.
    pub(super) fn set_topics(&mut self, topics: &Arc<DatedTopics>) -> bool {
        let is_known = (self.topics.as_ref()).is_some_and(|own| Arc::ptr_eq(own, topics));
        if is_known || self.produced_per_second.is_none() {
            return false;
        }
        for (partition, position) in self.held_mut() {
            position.take_if(|own| topics.created_at(partition) != Some(own.created_at));
        }
        self.topics.replace(topics.clone()).is_some()
    }

    /// Returns when a partition was created, or `None` if a fetch from it would fail.
    fn created_at(&self, partition: &Partition) -> Option<Millis> {
        (self.topics.as_ref()).map_or(Some(0), |topics| topics.created_at(partition))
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
        self.cursors().map(|(partition, cursor)| (partition.clone(), cursor.at(now))).collect()
    }

    /// Returns the partitions that have a position, sorted.
    pub(super) fn cursors(&self) -> impl Iterator<Item = (&Partition, Cursor)> {
        self.held.iter().filter_map(|(partition, position)| {
            let Position { offset, since, created_at, is_revoking } = (*position)?;
            let cursor = Cursor {
                offset,
                since,
                processed: self.records_per_second * u32::from(!self.is_paused && !is_revoking),
                produced: self.produced_per_second,
                created_at,
                delay_ms: self.delay_ms,
            };
            Some((partition, cursor))
        })
    }

    /// Returns the latest offset that this consumer has committed for each partition.
    pub fn commits(&self) -> impl Iterator<Item = (&Partition, i64)> {
        let committed = self.committed.iter();
        committed.map(|(partition, offset)| (partition, *offset))
    }

    /// Replaces the assignment. Returns the revoked partitions.
    pub(super) fn replace(&mut self, given: &[Partition]) -> Vec<Partition> {
        let kept: BTreeSet<&Partition> = given.iter().into_set();
        let revoked = self.keep(|partition| kept.contains(partition));
        for partition in given {
            // One copy of a topic's name makes its partitions quick to compare.
            let known = self.committed.keys().chain(self.held.keys()).next();
            let topic = known
                .filter(|known| known.topic == partition.topic)
                .unwrap_or(partition)
                .topic
                .clone();
            self.held_mut().entry(Partition { topic, ..*partition }).or_insert(None);
        }
        revoked
    }

    /// Revokes and returns the partitions for which `keeps` returns `false`.
    pub(super) fn keep(&mut self, keeps: impl Fn(&Partition) -> bool) -> Vec<Partition> {
        let revoked = self.held.keys().filter(|partition| !keeps(partition));
        let revoked: Vec<Partition> = revoked.cloned().collect();
        for partition in &revoked {
            self.held_mut().remove(partition);
        }
        revoked
    }

    /// Returns the partitions that exist and have no position yet.
    pub(super) fn unknown(&self) -> impl Iterator<Item = &Partition> {
        let unknown = self.held.iter().filter(|(partition, position)| {
            position.is_none() && self.created_at(partition).is_some()
        });
        unknown.map(|(partition, _)| partition)
    }

    /// Initializes missing positions to the committed offset, or else by `auto.offset.reset`.
    /// Returns the partitions that are left without one because that is `none`.
    pub(super) fn start<'o>(
        &mut self,
        topics: impl Iterator<Item = &'o Topic<FetchedOffset>>,
        now: Millis,
    ) -> Vec<Partition> {
        let mut missing = Vec::new();
        for topic in topics {
            for fetched in &topic.partitions {
                let partition =
                    Partition { topic: topic.name.clone(), partition: fetched.partition_index };
                let Some(created_at) = self.created_at(&partition) else {
                    continue;
                };
                let end = self.produced_per_second.map(|rate| end_offset(rate, created_at, now));
                let reset = match self.auto_offset_reset {
                    OffsetReset::Earliest => Some(0),
                    OffsetReset::Latest => Some(end.unwrap_or_default()),
                    OffsetReset::None => None,
                };
                let in_range = |offset: &i64| (0..=end.unwrap_or(i64::MAX)).contains(offset);
                if let Some(position @ None) = self.held_mut().get_mut(&partition) {
                    match Some(fetched.committed_offset).filter(in_range).or(reset) {
                        Some(offset) => {
                            *position = Some(Position {
                                offset,
                                since: now,
                                created_at,
                                is_revoking: false,
                            })
                        }
                        None => missing.push(partition),
                    }
                }
            }
        }
        missing
    }

    /// Clears all positions, so that the consumer fetches the committed offsets again.
    pub(super) fn reset(&mut self) {
        for position in self.held_mut().values_mut() {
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

    /// Stops fetching the partitions that are not kept (`SubscriptionState.markPendingRevocation`).
    pub(super) fn stop_fetching(&mut self, now: Millis, keeps: impl Fn(&Partition) -> bool) {
        for (partition, offset) in self.offsets(now) {
            if !keeps(&partition)
                && let Some(Some(position)) = self.held_mut().get_mut(&partition)
            {
                (position.offset, position.since) = (offset, now);
                position.is_revoking = true;
            }
        }
    }

    /// Returns whether the consumer fetches from any partition, or will once it has a position.
    pub(super) fn is_fetching(&self) -> bool {
        self.held.values().any(|position| position.is_none_or(|own| !own.is_revoking))
    }

    /// Returns whether a poll would return records.
    pub(super) fn has_records(&self) -> bool {
        self.cursors().any(|(_, cursor)| cursor.processed > 0 && cursor.produced != Some(0))
    }

    /// Returns the owned partitions in the form used by a subscription.
    pub(super) fn by_topic(&self) -> Partitions {
        let mut topics = Partitions::new();
        for Partition { topic, partition } in self.held.keys() {
            topics.entry(topic.to_string()).or_default().push(*partition);
        }
        topics
    }

    fn advance(&mut self, now: Millis) {
        for (partition, offset) in self.offsets(now) {
            if let Some(Some(position)) = self.held_mut().get_mut(&partition) {
                (position.offset, position.since) = (offset, now);
            }
        }
    }
}

/// Formats a partition as `topic/partition`, as scenarios do.
pub fn name(partition: &Partition) -> String {
    format!("{}/{}", partition.topic, partition.partition)
}
