//! Fetch. Session id 0 in each response tells clients to keep sending full requests.

use std::sync::Arc;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::fetch_request::FetchPartition;
use kafka_protocol::messages::fetch_response::{FetchableTopicResponse, PartitionData};
use kafka_protocol::messages::{FetchRequest, FetchResponse};

use super::{Handled, Pending, Reply, respond};
use crate::base::time::Millis;
use crate::lab::backend::Backend;
use crate::lab::batch::empty_batch;
use crate::lab::codec::{Frame, Header};
use crate::lab::limits::FETCH_BYTES;
use crate::lab::records::{Log, PartitionKey};

/// A request that waits for `min_bytes` until its deadline.
pub(in crate::lab) struct PendingFetch {
    pub(in crate::lab) deadline: Millis,
    header: Header,
    broker: Arc<str>,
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
        return respond(
            frame.header,
            &FetchResponse::default().with_error_code(error),
        );
    }
    let fetch = Box::new(PendingFetch {
        deadline: backend.simulation().now()
            + Millis::try_from(request.max_wait_ms).unwrap_or_default(),
        header: frame.header,
        broker: frame.broker.clone(),
        request,
    });
    fetch.attempt(backend)
}

impl PendingFetch {
    pub(in crate::lab) fn includes(&self, (name, index): &PartitionKey) -> bool {
        let topics = self
            .request
            .topics
            .iter()
            .filter(|topic| topic.topic.as_str() == &**name);
        topics
            .flat_map(|topic| &topic.partitions)
            .any(|partition| partition.partition == *index)
    }

    /// Responds, or keeps waiting.
    pub(in crate::lab) fn attempt(self: Box<Self>, backend: &Backend) -> Handled {
        let mut budget = Budget {
            used: 0,
            limit: size(self.request.max_bytes).min(FETCH_BYTES),
            is_final: self.request.topics.is_empty(),
        };
        let response = self.read(backend, &mut budget);
        let is_due = backend.simulation().now() >= self.deadline;
        if is_due || budget.is_final || budget.used >= size(self.request.min_bytes) {
            respond(self.header, &response)
        } else {
            Ok(Reply::Later(Pending::Fetch(self)))
        }
    }

    fn read(&self, backend: &Backend, budget: &mut Budget) -> FetchResponse {
        let topics = self.request.topics.iter().map(|topic| {
            let partitions = topic.partitions.iter().map(|wanted| {
                let key = backend
                    .topology
                    .led_by(&self.broker, &topic.topic, wanted.partition);
                let data = key.and_then(|key| read_log(backend.records.log(&key), wanted, budget));
                budget.is_final |= data.is_err();
                data.unwrap_or_else(|error| {
                    PartitionData::default()
                        .with_error_code(error.code())
                        .with_high_watermark(-1)
                })
                .with_partition_index(wanted.partition)
            });
            FetchableTopicResponse::default()
                .with_topic(topic.topic.clone())
                .with_partitions(partitions.collect())
        });
        FetchResponse::default().with_responses(topics.collect())
    }
}

fn read_log(
    log: &Log,
    wanted: &FetchPartition,
    budget: &mut Budget,
) -> Result<PartitionData, ResponseError> {
    if !(log.start..=log.end).contains(&wanted.fetch_offset) {
        return Err(ResponseError::OffsetOutOfRange);
    }
    let limit = budget
        .limit
        .min(budget.used + size(wanted.partition_max_bytes));
    let mut records = Vec::new();
    for batch in log.batches_from(wanted.fetch_offset) {
        // The first batch may exceed the limits, so that the consumer makes progress.
        if budget.used > 0 && budget.used + batch.bytes.len() > limit {
            budget.is_final = true;
            break;
        }
        budget.used += batch.bytes.len();
        records.extend_from_slice(&batch.bytes);
    }
    // A log that ends in a gap. The batch does not count towards `min_bytes`, because a client that
    // ignores it would otherwise fetch without a pause.
    if wanted.fetch_offset < log.end && log.batches_from(wanted.fetch_offset).next().is_none() {
        records = empty_batch(log.end - 1);
    }
    Ok(PartitionData::default()
        .with_high_watermark(log.end)
        .with_last_stable_offset(log.end)
        .with_log_start_offset(log.start)
        .with_records(Some(records.into())))
}

fn size(bytes: i32) -> usize {
    usize::try_from(bytes).unwrap_or_default()
}
