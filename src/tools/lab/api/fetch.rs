//! Fetch. Session id 0 in each response tells clients to keep sending full requests.

use std::sync::Arc;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::fetch_response::{
    AbortedTransaction, FetchableTopicResponse, PartitionData,
};
use kafka_protocol::messages::{FetchRequest, FetchResponse};
use orrery_model::base::time::Millis;

use super::{Handled, Pending, READ_COMMITTED, Reply, respond};
use crate::backend::Backend;
use crate::batch::empty_batch;
use crate::codec::{Frame, Header};
use crate::limits::FETCH_BYTES;
use crate::records::{PartitionKey, Records};
use crate::topology::Topology;
use crate::verdict::Delivery;

const TOPIC_ID_VERSION: i16 = 13;

/// A request that waits for `min_bytes` until its deadline.
pub(crate) struct PendingFetch {
    pub(crate) deadline: Millis,
    /// The partitions whose new records can end the wait.
    pub(crate) partitions: Vec<PartitionKey>,
    header: Header,
    broker: Arc<str>,
    error: Option<ResponseError>,
    request: FetchRequest,
}

/// The record bytes of a response.
struct Budget {
    used: usize,
    limit: usize,
    /// Whether waiting is pointless, because a partition failed or a batch did not fit.
    is_final: bool,
}

pub(super) fn fetch(backend: &mut Backend, frame: &Frame) -> Handled {
    let request: FetchRequest = frame.decode()?;
    if request.session_epoch > 0 {
        let error = ResponseError::FetchSessionIdNotFound.code();
        return respond(frame.header, &FetchResponse::default().with_error_code(error));
    }
    let now = backend.simulation().now();
    let mut fetch = Box::new(PendingFetch {
        deadline: now + Millis::try_from(request.max_wait_ms).unwrap_or_default(),
        partitions: Vec::new(),
        header: frame.header,
        broker: frame.broker.clone(),
        error: frame.error,
        request,
    });
    for topic in &fetch.request.topics {
        for wanted in &topic.partitions {
            if let Ok(key) = fetch.key(&backend.topology, topic, wanted) {
                backend.observer.fetch(
                    frame,
                    &key,
                    wanted.fetch_offset,
                    backend.records.log(&key),
                    now,
                );
                fetch.partitions.push(key);
            }
        }
    }
    fetch.attempt(backend)
}

impl PendingFetch {
    /// Responds, or keeps waiting.
    pub(crate) fn attempt(self: Box<Self>, backend: &Backend) -> Handled {
        let mut budget = Budget {
            used: 0,
            limit: size(self.request.max_bytes).min(FETCH_BYTES),
            is_final: self.request.topics.is_empty(),
        };
        let mut deliveries = Vec::new();
        let response = self.read(backend, &mut budget, &mut deliveries);
        let is_due = backend.simulation().now() >= self.deadline;
        if is_due || budget.is_final || budget.used >= size(self.request.min_bytes) {
            Ok(Reply::Now(self.header.encode(&response)?, deliveries))
        } else {
            Ok(Reply::Later(Pending::Fetch(self)))
        }
    }

    fn key(
        &self,
        topology: &Topology,
        topic: &FetchTopic,
        wanted: &FetchPartition,
    ) -> Result<PartitionKey, ResponseError> {
        self.error.map_or(Ok(()), Err)?;
        let id = (self.header.version >= TOPIC_ID_VERSION).then_some(topic.topic_id);
        topology.led_by(&self.broker, topology.resolve(&topic.topic, id)?, wanted.partition)
    }

    fn read(
        &self,
        backend: &Backend,
        budget: &mut Budget,
        deliveries: &mut Vec<Delivery>,
    ) -> FetchResponse {
        let is_committed = self.request.isolation_level == READ_COMMITTED;
        let topics = self.request.topics.iter().map(|topic| {
            let partitions = topic.partitions.iter().map(|wanted| {
                let data = self.key(&backend.topology, topic, wanted).and_then(|key| {
                    let (data, end) =
                        read_log(&backend.records, &key, wanted, is_committed, budget)?;
                    deliveries.extend(
                        (end > wanted.fetch_offset).then_some((key, wanted.fetch_offset..end)),
                    );
                    Ok(data)
                });
                budget.is_final |= data.is_err();
                data.unwrap_or_else(|error| {
                    PartitionData::default().with_error_code(error.code()).with_high_watermark(-1)
                })
                .with_partition_index(wanted.partition)
            });
            FetchableTopicResponse::default()
                .with_topic(topic.topic.clone())
                .with_topic_id(topic.topic_id)
                .with_partitions(partitions.collect())
        });
        FetchResponse::default().with_responses(topics.collect())
    }
}

/// Returns the data and the offset after it.
fn read_log(
    stored: &Records,
    key: &PartitionKey,
    wanted: &FetchPartition,
    is_committed: bool,
    budget: &mut Budget,
) -> Result<(PartitionData, i64), ResponseError> {
    let log = stored.log(key);
    let (first, last_stable_offset) = (wanted.fetch_offset, log.last_stable_offset());
    if !(log.start..=log.end).contains(&first) {
        return Err(ResponseError::OffsetOutOfRange);
    }
    let limit = budget.limit.min(budget.used + size(wanted.partition_max_bytes));
    let (mut records, mut end) = (Vec::new(), first);
    let batches = log.batches_from(first);
    for batch in batches.take_while(|batch| !is_committed || batch.end() <= last_stable_offset) {
        // The first batch may exceed the limits, so that the consumer makes progress.
        if budget.used > 0 && budget.used + batch.size() > limit {
            budget.is_final = true;
            break;
        }
        budget.used += batch.size();
        stored.read(batch, &mut records);
        end = batch.end();
    }
    // A log that ends in a gap. The batch does not count towards `min_bytes`, because a client that
    // ignores it would otherwise fetch without a pause.
    if first < log.end && log.batches_from(first).next().is_none() {
        records = empty_batch(log.end - 1);
    }
    let aborted = log.aborted_in(first..end).filter(|_| end > first).map(|(producer, offset)| {
        AbortedTransaction::default().with_producer_id(producer.into()).with_first_offset(offset)
    });
    let data = PartitionData::default()
        .with_high_watermark(log.end)
        .with_last_stable_offset(last_stable_offset)
        .with_log_start_offset(log.start)
        .with_aborted_transactions(is_committed.then(|| aborted.collect()))
        .with_records(Some(records.into()));
    Ok((data, end))
}

fn size(bytes: i32) -> usize {
    usize::try_from(bytes).unwrap_or_default()
}
