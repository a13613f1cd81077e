//! Produce.

use std::sync::Arc;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::produce_request::PartitionProduceData;
use kafka_protocol::messages::produce_response::{PartitionProduceResponse, TopicProduceResponse};
use kafka_protocol::messages::{ProduceRequest, ProduceResponse};
use orrery_model::base::messages::Message;

use super::{Handled, Reply, respond};
use crate::backend::Backend;
use crate::batch::Batch;
use crate::codec::Frame;
use crate::keys;
use crate::topology::OFFSETS_TOPIC;

/// Kafka 4 advertises the versions before this one, for librdkafka's sake, but does not serve them.
const FIRST_VERSION: i16 = 3;
const ABORTABLE_VERSION: i16 = 11;
const TOPIC_ID_VERSION: i16 = 13;
const ALL_REPLICAS: i16 = -1;

pub(super) fn produce(backend: &mut Backend, frame: &Frame) -> Handled {
    if frame.header.version < FIRST_VERSION {
        return Err(frame.header.invalid(Message::new(keys::LAB_NOT_SERVED)));
    }
    let request: ProduceRequest = frame.decode()?;
    let mut failure = None;
    let topics = request.topic_data.iter().map(|topic| {
        let id = (frame.header.version >= TOPIC_ID_VERSION).then_some(topic.topic_id);
        let name = backend.topology.resolve(&topic.name, id).map(Arc::<str>::from);
        let partitions = topic.partition_data.iter().map(|data| {
            let result =
                name.clone().and_then(|name| append(backend, frame, &request, &name, data));
            let response = result.unwrap_or_else(|error| {
                failure = Some(error);
                PartitionProduceResponse::default()
                    .with_error_code(error.code())
                    .with_base_offset(-1)
            });
            response.with_index(data.index)
        });
        TopicProduceResponse::default()
            .with_name(topic.name.clone())
            .with_topic_id(topic.topic_id)
            .with_partition_responses(partitions.collect())
    });
    let response = ProduceResponse::default().with_responses(topics.collect());
    match (request.acks, failure) {
        (0, None) => Ok(Reply::Nothing),
        // As in Kafka, the closed connection makes the producer refresh its metadata.
        (0, Some(error)) => {
            Err(Message::new(keys::LAB_UNACKNOWLEDGED).with("error", error.to_string()))
        }
        _ => respond(frame.header, &response),
    }
}

fn append(
    backend: &mut Backend,
    frame: &Frame,
    request: &ProduceRequest,
    topic: &str,
    data: &PartitionProduceData,
) -> Result<PartitionProduceResponse, ResponseError> {
    frame.check()?;
    if !(ALL_REPLICAS..=1).contains(&request.acks) {
        return Err(ResponseError::InvalidRequiredAcks);
    }
    if topic == OFFSETS_TOPIC {
        return Err(ResponseError::InvalidTopicException);
    }
    let key = backend.topology.led_by(&frame.broker, topic, data.index)?;
    let lacks_replicas =
        |partition| backend.topology.lacks_replicas(partition, backend.settings.min_isr(topic));
    if request.acks == ALL_REPLICAS && backend.topology.partition(&key).is_some_and(lacks_replicas)
    {
        return Err(ResponseError::NotEnoughReplicas);
    }
    let bytes = data.records.as_ref().ok_or(ResponseError::InvalidRecord)?;
    if bytes.len() > backend.settings.batch_bytes(topic) {
        return Err(ResponseError::MessageTooLarge);
    }
    let mut batch = Batch::parse(bytes)?;
    let id = request.transactional_id.as_ref().map(|id| id.as_str());
    backend.admit(&frame.broker, id, &key, &batch.header).map_err(|error| match error {
        ResponseError::TransactionAbortable if frame.header.version < ABORTABLE_VERSION => {
            ResponseError::InvalidTxnState
        }
        error => error,
    })?;
    let (now, mut response) = (backend.simulation().now(), PartitionProduceResponse::default());
    if backend.settings.stamps_records(topic) {
        response.log_append_time_ms = backend.records.timestamp(now);
        batch.stamp(response.log_append_time_ms);
    }
    response.base_offset = backend.records.append(&key, batch, now)?;
    backend.trim_records();
    Ok(response.with_log_start_offset(backend.records.log(&key).start))
}
