//! The APIs of transactional producers. The simulation answers them for kaas.

use kafka_protocol::ResponseError;
use kafka_protocol::messages::add_partitions_to_txn_response::{
    AddPartitionsToTxnPartitionResult, AddPartitionsToTxnTopicResult,
};
use kafka_protocol::messages::{
    AddOffsetsToTxnRequest, AddOffsetsToTxnResponse, AddPartitionsToTxnRequest,
    AddPartitionsToTxnResponse, EndTxnRequest, EndTxnResponse, InitProducerIdRequest,
    InitProducerIdResponse, TxnOffsetCommitRequest, TxnOffsetCommitResponse,
};
use orrery_scenario::Flavor;

use super::{Handled, groups, respond};
use crate::backend::Backend;
use crate::codec::Frame;

// The first versions that have PRODUCER_FENCED, and TRANSACTION_ABORTABLE.
const FENCED_VERSION: i16 = 2;
const INIT_FENCED_VERSION: i16 = 4;
const COMMIT_ABORTABLE_VERSION: i16 = 4;

pub(super) fn init(backend: &mut Backend, frame: &Frame) -> Handled {
    let request: InitProducerIdRequest = frame.decode()?;
    if let Some(id) = &request.transactional_id {
        backend.check_transactional_id(id).map_err(|reason| frame.header.invalid(reason))?;
        if backend.flavor == Flavor::Kaas {
            return groups::handle::<InitProducerIdRequest, InitProducerIdResponse>(backend, frame);
        }
    }
    let result = frame.check().and_then(|()| {
        let current = match (request.producer_id.0, request.producer_epoch) {
            (-1, -1) => None,
            (-1, _) | (_, -1) => return Err(ResponseError::InvalidRequest),
            current => Some(current),
        };
        let Some(id) = &request.transactional_id else {
            return Ok((backend.records.next_producer_id(), 0));
        };
        backend.check_coordinator(&frame.broker, id)?;
        backend.init_producer(id, request.transaction_timeout_ms, current)
    });
    let (id, epoch) = result.unwrap_or((-1, -1));
    let response = InitProducerIdResponse::default()
        .with_error_code(code(result.err(), frame.header.version >= INIT_FENCED_VERSION))
        .with_producer_id(id.into())
        .with_producer_epoch(epoch);
    respond(frame.header, &response)
}

pub(super) fn add_partitions(backend: &mut Backend, frame: &Frame) -> Handled {
    if backend.flavor == Flavor::Kaas {
        return groups::handle::<AddPartitionsToTxnRequest, AddPartitionsToTxnResponse>(
            backend, frame,
        );
    }
    let request: AddPartitionsToTxnRequest = frame.decode()?;
    let (id, topics) = (&request.v3_and_below_transactional_id, &request.v3_and_below_topics);
    let producer = (request.v3_and_below_producer_id.0, request.v3_and_below_producer_epoch);
    let key = |backend: &Backend, topic: &str, index: i32| {
        let key = (backend.topology.topics.get_key_value(topic)?.0.clone(), index);
        backend.topology.partition(&key).map(|_| key)
    };
    let wanted =
        topics.iter().flat_map(|topic| topic.partitions.iter().map(move |index| (topic, *index)));
    let keys: Option<Vec<_>> =
        wanted.map(|(topic, index)| key(backend, &topic.name, index)).collect();
    let result = frame.check().and_then(|()| {
        let keys = keys.ok_or(ResponseError::OperationNotAttempted)?;
        backend.check_coordinator(&frame.broker, id)?;
        backend.add_to_transaction(id, producer, keys)
    });
    let results = topics.iter().map(|topic| {
        let partitions = topic.partitions.iter().map(|&index| {
            let known =
                key(backend, &topic.name, index).ok_or(ResponseError::UnknownTopicOrPartition);
            AddPartitionsToTxnPartitionResult::default()
                .with_partition_index(index)
                .with_partition_error_code(code(
                    known.and(result).err(),
                    frame.header.version >= FENCED_VERSION,
                ))
        });
        AddPartitionsToTxnTopicResult::default()
            .with_name(topic.name.clone())
            .with_results_by_partition(partitions.collect())
    });
    respond(
        frame.header,
        &AddPartitionsToTxnResponse::default()
            .with_results_by_topic_v3_and_below(results.collect()),
    )
}

pub(super) fn add_offsets(backend: &mut Backend, frame: &Frame) -> Handled {
    if backend.flavor == Flavor::Kaas {
        return groups::handle::<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse>(backend, frame);
    }
    let request: AddOffsetsToTxnRequest = frame.decode()?;
    let (id, producer) =
        (&request.transactional_id, (request.producer_id.0, request.producer_epoch));
    let result = frame.check().and_then(|()| {
        backend.check_coordinator(&frame.broker, id)?;
        backend.add_to_transaction(id, producer, vec![backend.offsets_partition(&request.group_id)])
    });
    let error = code(result.err(), frame.header.version >= FENCED_VERSION);
    respond(frame.header, &AddOffsetsToTxnResponse::default().with_error_code(error))
}

pub(super) fn end(backend: &mut Backend, frame: &Frame) -> Handled {
    if backend.flavor == Flavor::Kaas {
        return groups::handle::<EndTxnRequest, EndTxnResponse>(backend, frame);
    }
    let request: EndTxnRequest = frame.decode()?;
    let (id, producer) =
        (&request.transactional_id, (request.producer_id.0, request.producer_epoch));
    let result = frame.check().and_then(|()| {
        backend.check_coordinator(&frame.broker, id)?;
        backend.end_transaction(id, producer, request.committed)
    });
    let error = code(result.err(), frame.header.version >= FENCED_VERSION);
    respond(frame.header, &EndTxnResponse::default().with_error_code(error))
}

/// Kafka's group coordinator first asks the transaction coordinator. kaas checks nothing.
pub(super) fn commit_offsets(backend: &mut Backend, frame: &Frame) -> Handled {
    let mut frame = frame.clone();
    if backend.flavor == Flavor::Kafka {
        let request: TxnOffsetCommitRequest = frame.decode()?;
        let producer = (request.producer_id.0, request.producer_epoch);
        let partition = backend.offsets_partition(&request.group_id);
        let verified = backend.transactions.verify(&request.transactional_id, producer, &partition);
        frame.error = frame.error.or(verified.err().map(|error| match error {
            ResponseError::TransactionAbortable
                if frame.header.version < COMMIT_ABORTABLE_VERSION =>
            {
                ResponseError::InvalidTxnState
            }
            error => error,
        }));
    }
    groups::handle::<TxnOffsetCommitRequest, TxnOffsetCommitResponse>(backend, &frame)
}

fn code(error: Option<ResponseError>, knows_fenced: bool) -> i16 {
    match error {
        Some(ResponseError::ProducerFenced) if !knows_fenced => {
            ResponseError::InvalidProducerEpoch.code()
        }
        error => error.map_or(0, |error| error.code()),
    }
}
