//! TxnOffsetCommit (API key 28), versions 0 to 3.
//!
//! Unlike Kafka, kaas keeps pending offsets only in memory, and validates neither the member nor the
//! producer epoch. 0.3.7 drops their metadata.
//!
//! Source: kaas-rs/kaas 44f5471, handlers/txn_offset_commit.rs, manager.rs, offset_store.rs.

use super::offset_commit::commit_results;
use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::offset_store::Offsets;
use crate::kaas::rules;
use crate::protocol::api::{ErrorCode, Response, TxnOffsetCommit};
use crate::protocol::handler::InboundRequest;

impl Broker {
    pub(super) fn handle_txn_offset_commit(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        body: &TxnOffsetCommit,
    ) {
        let group = &body.group_id;
        let (error, rule) = if context.refuses_group_id(group) {
            (ErrorCode::InvalidGroupId, rules::GROUP_ID_LENGTH)
        } else if self.accepts(group) {
            let offsets = Offsets::of(&body.topics, context);
            self.offsets.stage(context, group, body.producer_id, offsets);
            (ErrorCode::None, rules::STAGED)
        } else {
            (ErrorCode::NotCoordinator, rules::COORDINATES)
        };
        let results = commit_results(&body.topics, |topic, partition| match error {
            ErrorCode::None if context.refuses_partition(topic, partition) => {
                ErrorCode::UnknownTopicOrPartition
            }
            error => error,
        });
        let response = Response::TxnOffsetCommit(results);
        context.respond(&request.correlation_id, Some(group), response, rule, Vec::new());
    }
}
