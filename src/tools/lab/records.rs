//! The records of all partitions. They survive the failure of any broker.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use kafka_protocol::ResponseError;
use orrery_model::base::time::Millis;

use super::batch::{Batch, Producer};
use super::blocks::Blocks;
use super::limits::RECORD_BYTES;
use super::log::{EMPTY, Log, StoredBatch};

/// The memory of a batch apart from its bytes.
const BATCH_OVERHEAD: usize = 256;

/// A topic name and a partition index.
pub(super) type PartitionKey = (Arc<str>, i32);

#[derive(Default)]
pub(super) struct Records {
    logs: BTreeMap<PartitionKey, Log>,
    blocks: Blocks,
    /// Oldest first.
    order: VecDeque<Entry>,
    bytes: usize,
    producer_ids: i64,
    /// The Unix time in ms at virtual time 0.
    pub(super) unix_ms: i64,
    /// The partitions with records that pending fetches have not seen.
    pub(super) appended: BTreeSet<PartitionKey>,
}

/// A batch's place in the order in which batches are dropped.
struct Entry {
    /// `None` once its topic is deleted.
    partition: Option<PartitionKey>,
    /// With its overhead.
    size: usize,
    /// The position after its bytes.
    end: u64,
}

impl Records {
    /// Appends the bytes of a batch to `output`.
    pub(super) fn read(&self, batch: &StoredBatch, output: &mut Vec<u8>) {
        self.blocks.read(&batch.positions, output);
    }

    pub(super) fn load(&self, batch: &StoredBatch) -> Batch {
        let mut bytes = Vec::new();
        self.read(batch, &mut bytes);
        let header = batch.header.clone();
        Batch { header, bytes }
    }

    pub(super) fn log(&self, key: &PartitionKey) -> &Log {
        self.logs.get(key).unwrap_or(&EMPTY)
    }

    pub(super) const fn next_producer_id(&mut self) -> i64 {
        self.producer_ids += 1;
        self.producer_ids
    }

    pub(super) const fn timestamp(&self, now: Millis) -> i64 {
        self.unix_ms.saturating_add_unsigned(now)
    }

    /// Returns the batch's first offset. A retry gets that of the original and is not stored.
    pub(super) fn append(
        &mut self,
        key: &PartitionKey,
        batch: Batch,
        now: Millis,
    ) -> Result<i64, ResponseError> {
        let original = self.log(key).check_sequence(&batch.header)?;
        Ok(original.unwrap_or_else(|| self.store(key, batch, now)))
    }

    /// Ends a producer's transaction in one partition.
    pub(super) fn write_marker(
        &mut self,
        key: &PartitionKey,
        producer: Producer,
        commit: bool,
        now: Millis,
    ) {
        if let Some(marker) = Batch::marker(producer, commit, self.timestamp(now)) {
            let log = self.logs.entry(key.clone()).or_default();
            log.close_transaction(producer.0, commit);
            self.store(key, marker, now);
        }
    }

    pub(super) fn store(&mut self, key: &PartitionKey, mut batch: Batch, now: Millis) -> i64 {
        let log = self.logs.entry(key.clone()).or_default();
        let (offset, size) = (log.end, batch.bytes.len() + BATCH_OVERHEAD);
        batch.place_at(offset);
        let positions = self.blocks.push(&batch.bytes);
        self.bytes += size;
        self.order.push_back(Entry { partition: Some(key.clone()), size, end: positions.end });
        log.push(StoredBatch {
            positions,
            max_timestamp: batch.max_timestamp(),
            header: batch.header,
            stored_at: now,
            is_aborted: false,
        });
        self.appended.insert(key.clone());
        offset
    }

    /// Drops the oldest batches beyond the limit. `before` sees each log just before it loses one.
    pub(super) fn trim(&mut self, before: &mut dyn FnMut(&PartitionKey, &Log)) {
        while self.bytes > RECORD_BYTES
            && let Some(oldest) = self.order.pop_front()
        {
            self.bytes -= oldest.size;
            if let Some(key) = oldest.partition
                && let Some(log) = self.logs.get_mut(&key)
            {
                before(&key, log);
                log.drop_oldest();
            }
            self.blocks.release_before(oldest.end);
        }
    }

    /// Raises the start offset, and returns it. The memory is freed in its turn.
    pub(super) fn delete_before(&mut self, key: &PartitionKey, offset: i64) -> i64 {
        let log = self.logs.entry(key.clone()).or_default();
        log.start = log.start.max(offset);
        log.start
    }

    /// Raises the end offset without adding records, which leaves a gap as compaction does.
    pub(super) fn extend_to(&mut self, key: PartitionKey, offset: Option<i64>) {
        let log = self.logs.entry(key).or_default();
        log.end = log.end.max(offset.unwrap_or_default());
    }

    /// The memory is freed in its turn.
    pub(super) fn delete_topic(&mut self, name: &Arc<str>) {
        self.logs.retain(|(topic, _), _| topic != name);
        for entry in &mut self.order {
            entry.partition.take_if(|(topic, _)| topic == name);
        }
    }
}
