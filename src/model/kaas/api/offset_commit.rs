//! OffsetCommit (API key 8), versions 2 to 8.
//!
//! Unlike Kafka, kaas validates neither the member, the generation nor the partitions, and the
//! group need not be in memory. A failed write is reported as success unless it was fenced. The
//! retention time, commit timestamp and leader epoch are not stored.
//!
//! Source: kaas-rs/kaas 44f5471, manager.rs, offset_store.rs.

use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::offset_store::{Offsets, WriteOutcome};
use crate::kaas::rules;
use crate::protocol::api::{
    CommittedOffset, ErrorCode, OffsetCommit, PartitionError, Response, Topic,
};
use crate::protocol::handler::InboundRequest;

impl Broker {
    pub(super) fn handle_offset_commit(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        body: &OffsetCommit,
    ) {
        let group = &body.group_id;
        let (error, rule) = if self.accepts(group) {
            let rule = rules::COMMIT_UNCHECKED;
            let offsets = Offsets::of(&body.topics);
            match self
                .offsets
                .commit(context, group, offsets, self.fence(), rule)
            {
                WriteOutcome::Saved => (ErrorCode::None, rule),
                WriteOutcome::Fenced => (ErrorCode::NotCoordinator, rules::FENCE),
                WriteOutcome::Failed => (ErrorCode::None, rules::WRITE_ERROR),
            }
        } else {
            (ErrorCode::NotCoordinator, rules::COORDINATES)
        };
        let response = Response::OffsetCommit(commit_results(&body.topics, error));
        context.respond(
            &request.correlation_id,
            Some(group),
            response,
            rule,
            Vec::new(),
        );
    }
}

/// Builds a result with the same error code for every partition.
pub(super) fn commit_results(
    topics: &[Topic<CommittedOffset>],
    error_code: ErrorCode,
) -> Vec<Topic<PartitionError>> {
    let topics = topics.iter().map(|topic| Topic {
        name: topic.name.clone(),
        partitions: topic
            .partitions
            .iter()
            .map(|at| PartitionError {
                partition_index: at.partition_index,
                error_code,
            })
            .collect(),
    });
    topics.collect()
}
