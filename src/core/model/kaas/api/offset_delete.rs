//! OffsetDelete (API key 47), version 0.
//!
//! Unlike Kafka, kaas deletes offsets of subscribed topics, and reports a missing group or offset
//! as `UNKNOWN_TOPIC_OR_PARTITION` on each partition.
//!
//! Source: kaas-rs/kaas 44f5471, manager.rs, offset_store.rs.

use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::offset_store::WriteOutcome;
use crate::kaas::offsets::key_of;
use crate::kaas::rules;
use crate::protocol::api::{ErrorCode, OffsetDelete, PartitionError, Response, Topic};
use crate::protocol::handler::InboundRequest;
use crate::protocol::version::Behaviour;

impl Broker {
    pub(super) fn handle_offset_delete(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        body: &OffsetDelete,
    ) {
        let group = &body.group_id;
        if !self.accepts(group) {
            let topics = delete_results(body, std::iter::repeat(true));
            let response = Response::OffsetDelete(ErrorCode::NotCoordinator, topics);
            return context.respond(
                &request.correlation_id,
                Some(group),
                response,
                rules::COORDINATES,
                Vec::new(),
            );
        }
        let keys = body.topics.iter().flat_map(|topic| {
            let partitions = topic.partitions.iter();
            partitions.map(move |partition| key_of(&topic.name, *partition))
        });
        let keys: Vec<_> = keys.collect();
        let (outcome, found) = self.offsets.delete(context, group, &keys, self.fence());
        let (error, removed) = match outcome {
            WriteOutcome::Saved => (ErrorCode::None, found),
            // The client sees no such offsets, which are indeed gone from the cache.
            _ if !context.has(Behaviour::WritesFirst) => (ErrorCode::None, Vec::new()),
            WriteOutcome::Fenced => (ErrorCode::NotCoordinator, vec![true; keys.len()]),
            WriteOutcome::Failed => (ErrorCode::CoordinatorNotAvailable, vec![true; keys.len()]),
        };
        let response = Response::OffsetDelete(error, delete_results(body, removed));
        context.respond(
            &request.correlation_id,
            Some(group),
            response,
            rules::OFFSET_DELETE,
            Vec::new(),
        );
    }
}

/// Builds the per-partition results from one `removed` flag per requested partition.
fn delete_results(
    request: &OffsetDelete,
    removed: impl IntoIterator<Item = bool>,
) -> Vec<Topic<PartitionError>> {
    let mut removed = removed.into_iter();
    let topics = request.topics.iter().map(|topic| Topic {
        name: topic.name.clone(),
        partitions: topic
            .partitions
            .iter()
            .map(|&partition_index| PartitionError {
                partition_index,
                error_code: match removed.next() {
                    Some(true) => ErrorCode::None,
                    _ => ErrorCode::UnknownTopicOrPartition,
                },
            })
            .collect(),
    });
    topics.collect()
}
