//! The request handlers of a kaas broker, one module per API.
//!
//! Each module states the versions that kaas serves, how it differs from Kafka, and what is not
//! modelled.
//!
//! Source: kaas-rs/kaas 44f5471, manager.rs and the group handlers.

mod add_offsets_to_txn;
mod add_partitions_to_txn;
mod delete_groups;
mod describe_groups;
mod end_txn;
mod find_coordinator;
mod heartbeat;
mod init_producer_id;
mod join_group;
mod leave_group;
mod list_groups;
mod offset_commit;
mod offset_delete;
mod offset_fetch;
mod sync_group;
mod txn_offset_commit;

pub(super) use self::find_coordinator::handle_find_coordinator;

use super::context::HandlerContext;
use super::coordinator::Broker;
use crate::protocol::api::{ErrorCode, Request, Response};
use crate::protocol::handler::InboundRequest;
use crate::protocol::version::Behaviour;

impl Broker {
    /// Dispatches a request. Single-group handlers send their own response, which they may defer.
    pub(crate) fn handle(&mut self, context: &mut HandlerContext<'_>, request: &InboundRequest) {
        let (mut response, rule) = match &request.body {
            Request::JoinGroup(body) => return self.handle_join_group(context, request, body),
            Request::SyncGroup(body) => return self.handle_sync_group(context, request, body),
            Request::Heartbeat(body) => return self.handle_heartbeat(context, request, body),
            Request::LeaveGroup(body) => return self.handle_leave_group(context, request, body),
            Request::OffsetCommit(body) => {
                return self.handle_offset_commit(context, request, body);
            }
            Request::TxnOffsetCommit(body) => {
                return self.handle_txn_offset_commit(context, request, body);
            }
            Request::OffsetDelete(body) => {
                return self.handle_offset_delete(context, request, body);
            }
            Request::OffsetFetch(body) => self.handle_offset_fetch(context, body, request.version),
            Request::DescribeGroups(groups) => self.handle_describe_groups(context, groups),
            Request::ListGroups(body) => {
                self.handle_list_groups(body, context.env.design.read_filter)
            }
            Request::DeleteGroups(groups) => self.handle_delete_groups(context, groups),
            Request::InitProducerId(body) => self.handle_init_producer_id(context, body),
            Request::AddPartitionsToTxn(producer, topics) => {
                self.handle_add_partitions_to_txn(context, producer, topics)
            }
            Request::AddOffsetsToTxn(producer, group) => {
                self.handle_add_offsets_to_txn(context, producer, group)
            }
            Request::EndTxn(producer, commit) => self.handle_end_txn(context, producer, *commit),
            // The cluster handles FindCoordinator. Markers travel as files, not as requests.
            Request::FindCoordinator(_) | Request::WriteTxnMarkers(_) => return,
            // The cluster has rejected these: kaas serves no version of them.
            Request::ConsumerGroupHeartbeat(_) | Request::ConsumerGroupDescribe(_) => return,
        };
        if context.has(Behaviour::FencesLikeKafka) {
            for_old_producers(&mut response, request.version);
        }
        context.respond(&request.correlation_id, None, response, rule, Vec::new());
    }
}

/// Replaces PRODUCER_FENCED in the versions of a response that do not have it.
fn for_old_producers(response: &mut Response, version: i16) {
    let replace = |error: &mut ErrorCode| {
        if *error == ErrorCode::ProducerFenced {
            *error = ErrorCode::InvalidProducerEpoch;
        }
    };
    match (response, version) {
        (Response::InitProducerId(error, ..), ..4)
        | (Response::AddOffsetsToTxn(error) | Response::EndTxn(error), ..2) => replace(error),
        (Response::AddPartitionsToTxn(topics), ..2) => {
            let partitions = topics.iter_mut().flat_map(|topic| &mut topic.partitions);
            partitions.for_each(|partition| replace(&mut partition.error_code));
        }
        _ => {}
    }
}
