//! TxnOffsetCommit (API key 28), versions 0 to 3.
//!
//! Unlike Kafka, kaas validates neither the member nor the producer epoch.
//!
//! Source: kaas-rs/kaas 44f5471, handlers/txn_offset_commit.rs, manager.rs, offset_store.rs.

use super::offset_commit::commit_results;
use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::offset_store::{Offsets, WriteOutcome, write_rules};
use crate::kaas::offsets::Staged;
use crate::kaas::rules;
use crate::protocol::api::{ErrorCode, Response, TxnOffsetCommit};
use crate::protocol::handler::InboundRequest;
use crate::protocol::version::Behaviour;

impl Broker {
    pub(super) fn handle_txn_offset_commit(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        body: &TxnOffsetCommit,
    ) {
        let (group, mut is_checked) = (&body.group_id, false);
        let (error, rule) = if context.refuses_group_id(group) {
            (ErrorCode::InvalidGroupId, rules::GROUP_ID_LENGTH)
        } else if self.accepts(group) {
            let Offsets { offsets, metadata, .. } = Offsets::of(&body.topics, context);
            let (staged, [fenced, failed]) = (Staged { offsets, metadata }, write_rules(context));
            is_checked = true;
            match self.offsets.stage(context, group, body.producer_id, staged, self.fence()) {
                WriteOutcome::Saved if context.has(Behaviour::StagesInFile) => {
                    (ErrorCode::None, rules::STAGED_IN_FILE)
                }
                WriteOutcome::Saved => (ErrorCode::None, rules::STAGED),
                WriteOutcome::Fenced => (ErrorCode::NotCoordinator, fenced),
                WriteOutcome::Failed => (ErrorCode::CoordinatorNotAvailable, failed),
            }
        } else {
            (ErrorCode::NotCoordinator, rules::COORDINATES)
        };
        let results = commit_results(&body.topics, |topic, partition| {
            match is_checked && context.refuses_partition(topic, partition) {
                true => ErrorCode::UnknownTopicOrPartition,
                false => error,
            }
        });
        let response = Response::TxnOffsetCommit(results);
        context.respond(&request.correlation_id, Some(group), response, rule, Vec::new());
    }
}
