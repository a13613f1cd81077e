//! A record batch. It is stored as the producer sent it, so every compression type works.

use bytes::{Buf, BufMut, Bytes};
use kafka_protocol::ResponseError;
use kafka_protocol::records::{BatchDecodeInfo, Compression, RecordBatchDecoder};

use super::codec::read_varint;
use super::limits::BATCH_BYTES;

// Positions in the header of format 2. The checksum starts after the first two fields.
const BASE_OFFSET_AT: usize = 0;
const LEADER_EPOCH_AT: usize = 12;
const LAST_OFFSET_DELTA_AT: usize = 23;
const MAX_TIMESTAMP_AT: usize = 35;
const RECORDS_AT: usize = 61;

const NO_LEADER_EPOCH: i32 = -1;

pub(super) struct Batch {
    pub(super) header: BatchDecodeInfo,
    pub(super) bytes: Vec<u8>,
}

impl Batch {
    /// Checks that the bytes are exactly one intact batch, and not part of a transaction.
    pub(super) fn parse(bytes: &Bytes) -> Result<Self, ResponseError> {
        if bytes.len() > BATCH_BYTES {
            return Err(ResponseError::MessageTooLarge);
        }
        let mut rest = bytes.clone();
        let headers = RecordBatchDecoder::decode_batch_info(&mut rest);
        let mut headers = headers.map_err(|_| ResponseError::CorruptMessage)?;
        let last_delta = field(bytes, LAST_OFFSET_DELTA_AT).map(i32::from_be_bytes);
        let header = headers.pop().filter(|header| {
            let is_only = headers.is_empty() && rest.is_empty();
            let is_dense = header.record_count > 0 && last_delta == Some(header.record_count - 1);
            is_only && is_dense && !header.transactional && !header.control
        });
        Ok(Self {
            header: header.ok_or(ResponseError::InvalidRecord)?,
            bytes: bytes.to_vec(),
        })
    }

    /// Sets the first offset. The lab has no leader epochs, because no log is ever truncated.
    pub(super) fn place_at(&mut self, offset: i64) {
        self.header.min_offset = offset;
        self.overwrite(BASE_OFFSET_AT, &offset.to_be_bytes());
        self.overwrite(LEADER_EPOCH_AT, &NO_LEADER_EPOCH.to_be_bytes());
    }

    fn overwrite(&mut self, at: usize, value: &[u8]) {
        if let Some(field) = self.bytes.get_mut(at..at + value.len()) {
            field.copy_from_slice(value);
        }
    }

    /// The offset after its last record.
    pub(super) fn end(&self) -> i64 {
        self.header
            .min_offset
            .saturating_add(self.header.record_count.into())
    }

    /// Some producers leave the header's field unset, and rely on the broker to compute it.
    pub(super) fn max_timestamp(&self) -> i64 {
        let given = field(&self.bytes, MAX_TIMESTAMP_AT).map(i64::from_be_bytes);
        let computed = || self.timestamps().map(|(_, timestamp)| timestamp).max();
        given
            .filter(|timestamp| *timestamp >= 0)
            .or_else(computed)
            .unwrap_or(self.header.min_timestamp)
    }

    /// The offset and timestamp of the first record at or after a time. In a compressed batch, that
    /// of its first record.
    pub(super) fn find(&self, time: i64) -> (i64, i64) {
        self.timestamps()
            .find(|(_, timestamp)| *timestamp >= time)
            .unwrap_or((self.header.min_offset, self.header.min_timestamp))
    }

    /// The offset and timestamp of each record, unless the batch is compressed.
    fn timestamps(&self) -> impl Iterator<Item = (i64, i64)> {
        let header = &self.header;
        let records = self.bytes.get(RECORDS_AT..);
        let mut records = records
            .filter(|_| header.compression == Compression::None)
            .unwrap_or_default();
        let deltas = std::iter::from_fn(move || next_timestamp_delta(&mut records));
        (header.min_offset..self.end())
            .zip(deltas.map(|delta| header.min_timestamp.saturating_add(delta)))
    }
}

/// A batch without records, as Kafka's log cleaner leaves one. A consumer continues after its offset.
pub(super) fn empty_batch(offset: i64) -> Vec<u8> {
    const LENGTH: i32 = 49;
    const MAGIC: u8 = 2;
    let mut checked = Vec::new();
    checked.put_bytes(0, 6); // Attributes and last offset delta
    checked.put_bytes(0xff, 30); // No timestamps, producer or sequence
    checked.put_i32(0); // Record count
    let mut bytes = Vec::new();
    bytes.put_i64(offset);
    bytes.put_i32(LENGTH);
    bytes.put_i32(NO_LEADER_EPOCH);
    bytes.put_u8(MAGIC);
    bytes.put_u32(crc32c::crc32c(&checked));
    [bytes, checked].concat()
}

fn field<const N: usize>(bytes: &[u8], at: usize) -> Option<[u8; N]> {
    bytes.get(at..)?.first_chunk().copied()
}

/// Skips a record. The codec's record decoder would allocate for counts that the producer chose.
fn next_timestamp_delta(records: &mut &[u8]) -> Option<i64> {
    let length = usize::try_from(read_zigzag(records)?).ok()?;
    let mut record = records.split_off(..length)?;
    let _attributes = record.try_get_u8().ok()?;
    read_zigzag(&mut record)
}

fn read_zigzag(bytes: &mut &[u8]) -> Option<i64> {
    let value = read_varint(bytes).ok()?;
    Some((value >> 1).cast_signed() ^ -(value & 1).cast_signed())
}
