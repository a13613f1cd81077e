//! ListOffsets.

use std::collections::BTreeSet;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::list_offsets_response::{
    ListOffsetsPartitionResponse, ListOffsetsTopicResponse,
};
use kafka_protocol::messages::{ListOffsetsRequest, ListOffsetsResponse};
use orrery_scenario::Flavor;

use super::{Handled, READ_COMMITTED, respond};
use crate::backend::Backend;
use crate::codec::Frame;
use crate::records::{PartitionKey, Records};

const LATEST: i64 = -1;
const EARLIEST: i64 = -2;
const MAX_TIMESTAMP: i64 = -3;
/// An offset or timestamp that does not exist.
const NONE: i64 = -1;

pub(super) fn list(backend: &mut Backend, frame: &Frame) -> Handled {
    let request: ListOffsetsRequest = frame.decode()?;
    let mut seen = BTreeSet::new();
    // kaas ignores the isolation level here.
    let is_committed = request.isolation_level == READ_COMMITTED && backend.flavor == Flavor::Kafka;
    let topics = request.topics.iter().map(|topic| {
        let partitions = topic.partitions.iter().map(|wanted| {
            let index = wanted.partition_index;
            let response = ListOffsetsPartitionResponse::default().with_partition_index(index);
            match frame
                .check()
                .and_then(|()| backend.topology.led_by(&frame.broker, &topic.name, index))
            {
                Ok(key) if seen.insert(key.clone()) => {
                    let (offset, timestamp) =
                        find(&backend.records, &key, wanted.timestamp, is_committed)
                            .unwrap_or((NONE, NONE));
                    response.with_offset(offset).with_timestamp(timestamp)
                }
                Ok(_) => response.with_error_code(ResponseError::InvalidRequest.code()),
                Err(error) => response.with_error_code(error.code()),
            }
        });
        ListOffsetsTopicResponse::default()
            .with_name(topic.name.clone())
            .with_partitions(partitions.collect())
    });
    respond(frame.header, &ListOffsetsResponse::default().with_topics(topics.collect()))
}

/// Returns an offset and its timestamp.
fn find(
    records: &Records,
    key: &PartitionKey,
    time: i64,
    is_committed: bool,
) -> Option<(i64, i64)> {
    let log = records.log(key);
    let end = if is_committed { log.last_stable_offset() } else { log.end };
    let batches = || log.batches_from(log.start).take_while(|batch| batch.header.min_offset < end);
    let time = match time {
        LATEST => return Some((end, NONE)),
        EARLIEST => return Some((log.start, NONE)),
        MAX_TIMESTAMP => batches().map(|batch| batch.max_timestamp).max()?,
        time => time,
    };
    let batch = batches().find(|batch| batch.max_timestamp >= time)?;
    let (offset, timestamp) = records.load(batch).find(time);
    Some((offset.max(log.start), timestamp))
}
