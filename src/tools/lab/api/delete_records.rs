//! DeleteRecords.

use kafka_protocol::ResponseError;
use kafka_protocol::messages::delete_records_request::DeleteRecordsPartition;
use kafka_protocol::messages::delete_records_response::{
    DeleteRecordsPartitionResult, DeleteRecordsTopicResult,
};
use kafka_protocol::messages::{DeleteRecordsRequest, DeleteRecordsResponse};

use super::{Handled, respond};
use crate::backend::Backend;
use crate::codec::Frame;
use crate::settings::items;

const HIGH_WATERMARK: i64 = -1;

pub(super) fn delete(backend: &mut Backend, frame: &Frame) -> Handled {
    let request: DeleteRecordsRequest = frame.decode()?;
    let topics = request.topics.iter().map(|topic| {
        let partitions = topic.partitions.iter().map(|wanted| {
            let start = raise_start(backend, &frame.broker, &topic.name, wanted);
            DeleteRecordsPartitionResult::default()
                .with_partition_index(wanted.partition_index)
                .with_low_watermark(start.unwrap_or(-1))
                .with_error_code(start.err().map_or(0, |error| error.code()))
        });
        DeleteRecordsTopicResult::default()
            .with_name(topic.name.clone())
            .with_partitions(partitions.collect())
    });
    respond(frame.header, &DeleteRecordsResponse::default().with_topics(topics.collect()))
}

fn raise_start(
    backend: &mut Backend,
    broker: &str,
    topic: &str,
    wanted: &DeleteRecordsPartition,
) -> Result<i64, ResponseError> {
    let key = backend.topology.led_by(broker, topic, wanted.partition_index)?;
    let policy = backend.settings.own(topic, "cleanup.policy");
    if policy.is_some_and(|policy| items(policy).all(|item| item != "delete")) {
        return Err(ResponseError::PolicyViolation);
    }
    let end = backend.records.log(&key).end;
    match wanted.offset {
        HIGH_WATERMARK => Ok(backend.records.delete_before(&key, end)),
        offset if (0..=end).contains(&offset) => Ok(backend.records.delete_before(&key, offset)),
        _ => Err(ResponseError::OffsetOutOfRange),
    }
}
