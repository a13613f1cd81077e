//! Produce, Fetch and ListOffsets.

use bytes::{Buf, Bytes};
use kafka_protocol::records::{
    Compression, Record, RecordBatchDecoder, RecordBatchEncoder, RecordEncodeOptions, TimestampType,
};
use orrery_lab::{Lab, Source};
use serde_json::json;

use super::wire::{Request, responses, start, start_from};

/// The length of what [`Request::partition`] writes, which responses repeat.
const PARTITION_BYTES: usize = 20;
/// The position of the records in a Fetch response.
const RECORDS_AT: usize = PARTITION_BYTES + 30;
const LATEST: i64 = -1;
const EARLIEST: i64 = -2;

/// Two records of producer 1, each with its sequence number in seconds as its timestamp.
pub fn batch(epoch: i16, sequence: i32, value_bytes: usize) -> Vec<u8> {
    batch_in(false, epoch, sequence, value_bytes)
}

pub fn batch_in(transactional: bool, epoch: i16, sequence: i32, value_bytes: usize) -> Vec<u8> {
    let records = [0, 1].map(|index| Record {
        transactional,
        control: false,
        delete_horizon: false,
        partition_leader_epoch: 0,
        producer_id: 1,
        producer_epoch: epoch,
        timestamp_type: TimestampType::Creation,
        offset: index.into(),
        sequence: sequence + index,
        timestamp: i64::from(sequence + index) * 1_000,
        key: None,
        value: Some(vec![0; value_bytes].into()),
        headers: Default::default(),
    });
    let options = RecordEncodeOptions { version: 2, compression: Compression::None };
    let mut bytes = Vec::new();
    RecordBatchEncoder::encode(&mut bytes, &records, &options).unwrap();
    bytes
}

fn produce_request(acks: i16, batch: &[u8]) -> Request {
    Request::new(0, 3).i16(-1).i16(acks).i32(30_000).partition().bytes(batch)
}

/// Returns the error code and the base offset.
pub fn produce(lab: &mut Lab, batch: &[u8]) -> (i16, i64) {
    let mut body = produce_request(-1, batch).call(lab).split_off(PARTITION_BYTES);
    (body.get_i16(), body.get_i64())
}

pub fn fetch(offset: i64) -> Request {
    let request = Request::new(1, 4).i32(-1).i32(500).i32(1).i32(i32::MAX);
    request.raw(&[0]).partition().i64(offset).i32(1_000)
}

/// The error code and the records' offsets.
fn fetched(mut body: Bytes) -> (i16, Vec<i64>) {
    body.advance(4 + PARTITION_BYTES);
    let error = body.get_i16();
    body.advance(24);
    let batches = RecordBatchDecoder::decode_all(&mut body).unwrap();
    let records = batches.iter().flat_map(|batch| &batch.records);
    (error, records.map(|record| record.offset).collect())
}

fn offset_at(lab: &mut Lab, time: i64) -> i64 {
    let mut body = Request::new(2, 1).i32(-1).partition().i64(time).call(lab);
    body.split_off(PARTITION_BYTES + 10).get_i64()
}

#[test]
fn an_idempotent_producer_writes_each_batch_once_and_in_order() {
    let mut lab = start("kafka");
    let attempts = [(0, 0), (0, 2), (0, 0), (0, 6), (1, 4), (1, 0), (0, 4)];
    assert_eq!(
        attempts.map(|(epoch, sequence)| produce(&mut lab, &batch(epoch, sequence, 1))),
        [(0, 0), (0, 2), (0, 0), (45, -1), (45, -1), (0, 4), (47, -1)]
    );
    assert_eq!(fetched(fetch(3).call(&mut lab)), (0, vec![2, 3, 4, 5]));
    let times = [EARLIEST, LATEST, 1, 2_000, -3, 3_001];
    assert_eq!(times.map(|time| offset_at(&mut lab, time)), [0, 6, 1, 2, 3, -1]);
}

#[test]
fn a_batch_without_a_maximum_timestamp_is_found_by_time() {
    let mut lab = start("kafka");
    let mut unset = batch(0, 0, 1);
    unset[35..43].fill(0xff);
    let checksum = crc32c::crc32c(&unset[21..]);
    unset[17..21].copy_from_slice(&checksum.to_be_bytes());
    assert_eq!(produce(&mut lab, &unset), (0, 0));
    assert_eq!([1_000, 1_001].map(|time| offset_at(&mut lab, time)), [1, -1]);
}

#[test]
fn invalid_batches_are_not_stored() {
    let mut lab = start("kaas");
    let mut corrupt = batch(0, 0, 1);
    corrupt[62] ^= 1;
    let batches = [corrupt, Vec::new(), batch(0, 0, 1).repeat(2), batch(0, 0, 600_000)];
    assert_eq!(batches.map(|batch| produce(&mut lab, &batch).0), [2, 87, 87, 10]);
    assert_eq!(offset_at(&mut lab, LATEST), 0);
}

#[test]
fn a_fetch_waits_for_records_or_its_deadline() {
    let mut lab = start("kaas");
    lab.receive(1, &[fetch(0).frame(), fetch(2).frame()].concat());
    assert_eq!(lab.drain_output(), []);
    lab.receive(2, &produce_request(0, &batch(0, 0, 1)).frame());
    for (time, offsets) in [(499, vec![0, 1]), (500, vec![])] {
        lab.advance_to(time);
        let [(_, body)] = responses(&mut lab).try_into().unwrap();
        assert_eq!(fetched(body), (0, offsets));
    }
}

#[test]
fn the_oldest_records_are_dropped_at_the_limit() {
    let mut lab = start("kafka");
    for sequence in (0..140).step_by(2) {
        assert_eq!(produce(&mut lab, &batch(0, sequence, 500_000)), (0, sequence.into()));
    }
    assert_eq!(offset_at(&mut lab, EARLIEST), 6);
    assert_eq!(fetched(fetch(5).call(&mut lab)), (1, vec![]));
    assert_eq!(fetched(fetch(6).call(&mut lab)), (0, vec![6, 7]));
}

#[test]
fn logs_continue_after_the_committed_offsets_of_a_volume_until_the_topic_is_deleted() {
    let file = json!({"scenario": 1, "name": "s", "title": "s", "flavor": "kaas", "brokers": ["kaas-0"],
        "volume": {"__consumer_offsets/g.json": {"offsets": {"events/0": 42}}, "credentials.json": "hunter2"},
        "steps": [{"at": 5, "cluster": "heal"}]});
    let source = Source::Scenario(Box::new(orrery_scenario::parse(&file.to_string()).unwrap()));
    let mut lab = start_from(source, json!({"topics": {"events": 1}}));
    lab.receive(1, &fetch(0).frame());
    assert_eq!(responses(&mut lab), []);
    lab.advance_to(500);
    let [(_, mut body)] = responses(&mut lab).try_into().unwrap();
    body.advance(RECORDS_AT);
    let [empty] = RecordBatchDecoder::decode_batch_info(&mut body).unwrap().try_into().unwrap();
    assert_eq!((empty.min_offset, empty.record_count, body.len()), (41, 0, 0));
    assert_eq!(produce(&mut lab, &batch(0, 0, 1)), (0, 42));
    assert_eq!(fetched(fetch(0).call(&mut lab)), (0, vec![42, 43]));
    assert!(!(lab.initial_state() + &lab.scenario("s").unwrap().text).contains("hunter2"));
    lab.apply(r#"[{"cluster": "deleteTopic", "topic": "events"}, {"cluster": "createTopic", "topic": "events"}]"#).unwrap();
    assert_eq!(offset_at(&mut lab, LATEST), 0);
}
