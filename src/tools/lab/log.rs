//! The records of one partition, with the state of their producers.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

use kafka_protocol::ResponseError;
use kafka_protocol::records::BatchDecodeInfo;
use orrery_model::base::time::Millis;

use super::batch::end_of;

/// Kafka recognises a retry of this many of a producer's latest batches.
const RETRY_WINDOW: usize = 5;

#[derive(Default)]
pub(super) struct Log {
    pub(super) start: i64,
    pub(super) end: i64,
    batches: VecDeque<StoredBatch>,
    producers: BTreeMap<i64, ProducerState>,
    /// The first offset of each producer's open transaction.
    open: BTreeMap<i64, i64>,
    /// Each aborted transaction's producer and offsets, up to its marker. In the order of the markers.
    aborted: VecDeque<(i64, Range<i64>)>,
}

pub(super) struct StoredBatch {
    pub(super) header: BatchDecodeInfo,
    /// Where its bytes are in the [blocks](crate::blocks).
    pub(super) positions: Range<u64>,
    pub(super) max_timestamp: i64,
    pub(super) stored_at: Millis,
    /// Whether it is part of a transaction that was aborted.
    pub(super) is_aborted: bool,
}

impl StoredBatch {
    /// The offset after its last record.
    pub(super) fn end(&self) -> i64 {
        end_of(&self.header)
    }

    /// Its number of bytes.
    pub(super) fn size(&self) -> usize {
        usize::try_from(self.positions.end - self.positions.start).unwrap_or_default()
    }

    /// Whether a consumer of committed records passes it to the application.
    const fn has_data(&self) -> bool {
        !self.header.control && !self.is_aborted
    }
}

#[derive(Default)]
struct ProducerState {
    epoch: i16,
    /// Its latest batches in this epoch.
    recent: VecDeque<BatchDecodeInfo>,
    /// The offset of its last batch or marker.
    last_offset: i64,
}

pub(super) static EMPTY: Log = Log {
    start: 0,
    end: 0,
    batches: VecDeque::new(),
    producers: BTreeMap::new(),
    open: BTreeMap::new(),
    aborted: VecDeque::new(),
};

impl Log {
    /// The batches that have records at or after an offset.
    pub(super) fn batches_from(&self, offset: i64) -> impl Iterator<Item = &StoredBatch> {
        self.batches.range(self.position(offset)..)
    }

    fn position(&self, offset: i64) -> usize {
        self.batches.partition_point(|batch| batch.end() <= offset)
    }

    /// The last stable offset: no open transaction has records before it.
    pub(super) fn last_stable_offset(&self) -> i64 {
        let first = self.open.values().copied().min();
        first.unwrap_or(self.end).max(self.start)
    }

    /// The number of stored records in a range, without markers and aborted records.
    pub(super) fn count(&self, range: Range<i64>) -> u64 {
        let start = range.start.max(self.start);
        self.batches_from(start)
            .take_while(|batch| batch.header.min_offset < range.end && start < range.end)
            .filter(|batch| batch.has_data())
            .map(|batch| batch.end().min(range.end).abs_diff(batch.header.min_offset.max(start)))
            .sum()
    }

    /// The first batch from an offset on that is neither a marker nor aborted.
    pub(super) fn next_data(&self, offset: i64) -> Option<&StoredBatch> {
        self.batches_from(offset.max(self.start)).find(|batch| batch.has_data())
    }

    /// The producer and first offset of each aborted transaction that overlaps a range.
    pub(super) fn aborted_in(&self, range: Range<i64>) -> impl Iterator<Item = (i64, i64)> {
        let first = self.aborted.partition_point(|(_, own)| own.end < range.start);
        let later = self.aborted.range(first..);
        later.filter_map(move |(producer, own)| {
            (own.start < range.end).then_some((*producer, own.start))
        })
    }

    pub(super) fn has_open_transaction(&self, producer: i64) -> bool {
        self.open.contains_key(&producer)
    }

    /// Returns the offset of the original if the batch is a retry.
    pub(super) fn check_sequence(
        &self,
        batch: &BatchDecodeInfo,
    ) -> Result<Option<i64>, ResponseError> {
        let Some(state) = self.producers.get(&batch.producer_id) else {
            return Ok(None);
        };
        if batch.producer_epoch < state.epoch {
            return Err(ResponseError::InvalidProducerEpoch);
        }
        let mut recent = state.recent.iter().filter(|_| batch.producer_epoch == state.epoch);
        let expected = recent
            .clone()
            .next_back()
            .map_or(0, |last| last.base_sequence.wrapping_add(last.record_count) & i32::MAX);
        let identity = |batch: &BatchDecodeInfo| (batch.base_sequence, batch.record_count);
        match recent.find(|earlier| identity(earlier) == identity(batch)) {
            None if batch.base_sequence != expected => Err(ResponseError::OutOfOrderSequenceNumber),
            original => Ok(original.map(|original| original.min_offset)),
        }
    }

    /// The batch must start at the log's end.
    pub(super) fn push(&mut self, batch: StoredBatch) {
        self.end = batch.end();
        let header = &batch.header;
        if header.producer_id >= 0 {
            let state = self.producers.entry(header.producer_id).or_default();
            if header.producer_epoch > state.epoch {
                state.epoch = header.producer_epoch;
                state.recent.clear();
            }
            state.last_offset = header.min_offset;
            if !header.control {
                if state.recent.len() == RETRY_WINDOW {
                    state.recent.pop_front();
                }
                state.recent.push_back(header.clone());
            }
            if header.transactional && !header.control {
                self.open.entry(header.producer_id).or_insert(header.min_offset);
            }
        }
        self.batches.push_back(batch);
    }

    /// Ends a producer's open transaction, if it has one. The marker must follow.
    pub(super) fn close_transaction(&mut self, producer: i64, commit: bool) {
        let Some(first) = self.open.remove(&producer).filter(|_| !commit) else {
            return;
        };
        self.aborted.push_back((producer, first..self.end));
        for batch in self.batches.range_mut(self.position(first)..) {
            batch.is_aborted |= batch.header.transactional && batch.header.producer_id == producer;
        }
    }

    /// The offsets that the next [`Self::drop_oldest`] removes.
    pub(super) fn oldest(&self) -> Range<i64> {
        self.start..self.batches.front().map_or(self.start, StoredBatch::end).max(self.start)
    }

    /// A producer is forgotten with its last batch.
    pub(super) fn drop_oldest(&mut self) {
        let Some(batch) = self.batches.pop_front() else {
            return;
        };
        self.start = self.start.max(batch.end());
        self.batches.shrink_to(2 * self.batches.len().next_power_of_two());
        let producer = batch.header.producer_id;
        if self.producers.get(&producer).is_some_and(|state| state.last_offset < batch.end()) {
            self.producers.remove(&producer);
            self.open.remove(&producer);
        }
        while self.aborted.front().is_some_and(|(_, own)| own.end < self.start) {
            self.aborted.pop_front();
        }
    }
}
