//! A record batch. It is stored as the producer sent it, so every compression type works.

use bytes::{Buf, BufMut, Bytes};
use kafka_protocol::ResponseError;
use kafka_protocol::records::{BatchDecodeInfo, Compression, RecordBatchDecoder, TimestampType};
use orrery_model::base::cast::u32_of;

use super::codec::read_varint;

// Positions in the header of format 2. The checksum starts after the first two fields.
const BASE_OFFSET_AT: usize = 0;
const LEADER_EPOCH_AT: usize = 12;
const CHECKSUM_AT: usize = 17;
const ATTRIBUTES_AT: usize = 21;
const LAST_OFFSET_DELTA_AT: usize = 23;
const MAX_TIMESTAMP_AT: usize = 35;
const RECORDS_AT: usize = 61;

const NO_LEADER_EPOCH: i32 = -1;
const MAGIC: u8 = 2;

// Attributes.
const LOG_APPEND_TIME: u16 = 1 << 3;
const TRANSACTIONAL: u16 = 1 << 4;
const CONTROL: u16 = 1 << 5;

/// A producer id and its epoch.
pub(super) type Producer = (i64, i16);

pub(super) struct Batch {
    pub(super) header: BatchDecodeInfo,
    pub(super) bytes: Vec<u8>,
}

impl Batch {
    /// Checks that the bytes are exactly one intact batch, and no control batch.
    pub(super) fn parse(bytes: &Bytes) -> Result<Self, ResponseError> {
        let mut rest = bytes.clone();
        let headers = RecordBatchDecoder::decode_batch_info(&mut rest);
        let mut headers = headers.map_err(|_| ResponseError::CorruptMessage)?;
        let last_delta = field(bytes, LAST_OFFSET_DELTA_AT).map(i32::from_be_bytes);
        let header = headers.pop().filter(|header| {
            let is_only = headers.is_empty() && rest.is_empty();
            let is_dense = header.record_count > 0 && last_delta == Some(header.record_count - 1);
            is_only && is_dense && !header.control
        });
        Ok(Self { header: header.ok_or(ResponseError::InvalidRecord)?, bytes: bytes.to_vec() })
    }

    /// A batch of keys and values from no particular producer.
    pub(super) fn of_records(records: &[[Vec<u8>; 2]], timestamp: i64) -> Option<Self> {
        Self::encode(0, (-1, -1), timestamp, records)
    }

    /// The control batch that ends a transaction.
    pub(super) fn marker(producer: Producer, commit: bool, timestamp: i64) -> Option<Self> {
        // Both start with version 0. The value ends with the coordinator's epoch.
        let record = [vec![0, 0, 0, commit.into()], vec![0; 6]];
        Self::encode(TRANSACTIONAL | CONTROL, producer, timestamp, &[record])
    }

    fn encode(
        attributes: u16,
        (id, epoch): Producer,
        timestamp: i64,
        records: &[[Vec<u8>; 2]],
    ) -> Option<Self> {
        let count = u32_of(records.len());
        let mut checked = Vec::new();
        checked.put_u16(attributes);
        checked.put_u32(count.checked_sub(1)?);
        checked.put_i64(timestamp);
        checked.put_i64(timestamp);
        checked.put_i64(id);
        checked.put_i16(epoch);
        checked.put_i32(-1); // No sequence
        checked.put_u32(count);
        for (index, fields) in records.iter().enumerate() {
            let mut record = vec![0, 0]; // Attributes and timestamp delta
            put_zigzag(&mut record, index);
            for field in fields {
                put_zigzag(&mut record, field.len());
                record.extend(field);
            }
            record.push(0); // No headers
            put_zigzag(&mut checked, record.len());
            checked.extend(record);
        }
        let bytes = with_header(0, checked);
        let mut headers =
            RecordBatchDecoder::decode_batch_info(&mut Bytes::from(bytes.clone())).ok()?;
        Some(Self { header: headers.pop()?, bytes })
    }

    /// Gives all records this timestamp, as `message.timestamp.type=LogAppendTime` does.
    pub(super) fn stamp(&mut self, timestamp: i64) {
        let attributes = field(&self.bytes, ATTRIBUTES_AT).map_or(0, u16::from_be_bytes);
        self.overwrite(ATTRIBUTES_AT, &(attributes | LOG_APPEND_TIME).to_be_bytes());
        self.overwrite(MAX_TIMESTAMP_AT, &timestamp.to_be_bytes());
        let checksum = crc32c::crc32c(self.bytes.get(ATTRIBUTES_AT..).unwrap_or_default());
        self.overwrite(CHECKSUM_AT, &checksum.to_be_bytes());
        self.header.timestamp_type = TimestampType::LogAppend;
        self.header.min_timestamp = timestamp;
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

    /// The offset and timestamp of each record, unless the batch is compressed or has one time for all.
    fn timestamps(&self) -> impl Iterator<Item = (i64, i64)> {
        let header = &self.header;
        let records = self.bytes.get(RECORDS_AT..);
        let mut records = records
            .filter(|_| {
                header.compression == Compression::None
                    && header.timestamp_type == TimestampType::Creation
            })
            .unwrap_or_default();
        let deltas = std::iter::from_fn(move || next_timestamp_delta(&mut records));
        (header.min_offset..end_of(header))
            .zip(deltas.map(|delta| header.min_timestamp.saturating_add(delta)))
    }
}

/// The offset after a batch's last record.
pub(super) fn end_of(header: &BatchDecodeInfo) -> i64 {
    header.min_offset.saturating_add(header.record_count.into())
}

/// A batch without records, as Kafka's log cleaner leaves one. A consumer continues after its offset.
pub(super) fn empty_batch(offset: i64) -> Vec<u8> {
    let mut checked = Vec::new();
    checked.put_bytes(0, 6); // Attributes and last offset delta
    checked.put_bytes(0xff, 30); // No timestamps, producer or sequence
    checked.put_i32(0); // Record count
    with_header(offset, checked)
}

/// Adds the fields before those that the checksum covers.
fn with_header(offset: i64, checked: Vec<u8>) -> Vec<u8> {
    let mut bytes = Vec::new();
    bytes.put_i64(offset);
    bytes.put_u32(u32_of(checked.len() + ATTRIBUTES_AT - LEADER_EPOCH_AT));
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

fn put_zigzag(bytes: &mut Vec<u8>, number: usize) {
    let mut rest = number << 1;
    loop {
        let [low, ..] = rest.to_le_bytes();
        rest >>= 7;
        bytes.push(low & 0x7f | u8::from(rest > 0) << 7);
        if rest == 0 {
            return;
        }
    }
}

fn read_zigzag(bytes: &mut &[u8]) -> Option<i64> {
    let value = read_varint(bytes).ok()?;
    Some((value >> 1).cast_signed() ^ -(value & 1).cast_signed())
}
