//! Responses that wait for the high watermark of an offsets partition.
//!
//! A request that may write waits for all earlier records, even if it writes none. A request that
//! the coordinator rejects, and a read, gets its response at once.
//!
//! Source: Apache Kafka 4.4.0, CoordinatorRuntime.java, GroupCoordinatorService.java.

use borsh::{BorshDeserialize, BorshSerialize};

use super::{Handled, error_response, group_of, has_partition};
use crate::kafka::context::HandlerContext;
use crate::kafka::coordinator::Coordinator;
use crate::kafka::replication::Deferred;
use crate::kafka::rules;
use crate::protocol::api::offsets_topic::OFFSETS_TOPIC;
use crate::protocol::api::{ErrorCode, PartitionError, Request, Response, Topic};
use crate::protocol::event::EventKind;
use crate::protocol::handler::{InboundRequest, ResponseEnvelope};
use crate::protocol::rules::RuleId;

/// A response that waits for the high watermark.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct HeldResponse {
    envelope: ResponseEnvelope,
    /// The indexes of the batch entries that run when it is released.
    postponed: Vec<usize>,
}

impl Coordinator {
    /// Holds back the response to the request just handled, if it must wait. `answered` responses
    /// preceded the request.
    pub(super) fn defer_response(
        &self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        handled: Handled,
        answered: usize,
    ) {
        let Some(partition) = self.awaited_partition(&request.body) else {
            return;
        };
        context.env.partition = partition;
        let id = &request.correlation_id;
        let mut responses = context.out.answers.iter().enumerate().skip(answered);
        let Some((index, response)) = responses.find(|(_, response)| response.request == id.id)
        else {
            return context.defer(Deferred::Request(request.clone(), None));
        };
        if !waits_for_commit(&response.response, &handled) {
            return;
        }
        let response = context.out.answers.remove(index);
        let is_answer = |what: &EventKind| matches!(what, EventKind::Answered { request, .. } if *request == id.name);
        if let Some(event) = context.out.events.iter_mut().rfind(|event| is_answer(&event.what))
            && let Some(api) = response.response.api()
        {
            event.rule = RuleId::Coordinator(rules::MIN_ISR);
            event.what = EventKind::Parked { request: id.name.clone(), api };
        }
        let postponed = match handled {
            Handled::AsBatch { postponed } => postponed,
            Handled::ByConsumerGroup | Handled::ByClassicGroup | Handled::WithoutGroup => {
                Vec::new()
            }
        };
        let held = HeldResponse { envelope: response, postponed };
        context.defer(Deferred::Request(request.clone(), Some(held)));
    }

    /// Returns the first partition with uncommitted records that the request may write to.
    fn awaited_partition(&self, request: &Request) -> Option<u32> {
        let of_group = |id: &str| Some(self.partition(id)).filter(|at| self.has_uncommitted(*at));
        match request {
            Request::DeleteGroups(groups) => groups.iter().find_map(|id| of_group(id)),
            Request::OffsetFetch(body) if body.require_stable => {
                body.groups.iter().find_map(|group| of_group(&group.group_id))
            }
            Request::WriteTxnMarkers(markers) => markers
                .iter()
                .flat_map(|marker| &marker.topics)
                .filter(|topic| *topic.name == *OFFSETS_TOPIC)
                .flat_map(|topic| &topic.partitions)
                .filter_map(|index| u32::try_from(*index).ok())
                .find(|partition| self.has_uncommitted(*partition)),
            _ => of_group(group_of(request)?),
        }
    }

    pub(in crate::kafka) fn release_response(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        held: HeldResponse,
    ) {
        let HeldResponse { mut envelope, postponed } = held;
        if let Some(shard) = self.shards.get_mut(&context.env.partition) {
            shard.confirm_classic_member(context, &request.body, &envelope.response);
        }
        if let Response::DeleteGroups(results) = &mut envelope.response {
            let partition = context.env.partition;
            for index in postponed {
                if let Some((id, error)) = results.get_mut(index) {
                    *error = self.delete_group(context, id);
                }
            }
            context.env.partition = partition;
        }
        context.respond(
            &request.correlation_id,
            group_of(&request.body),
            envelope.response,
            envelope.rule,
            envelope.inputs.0,
        );
    }

    /// Responds with `error`. In a batch, only the parts that waited fail.
    pub(in crate::kafka) fn fail_request(
        &self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        held: Option<HeldResponse>,
        error: ErrorCode,
    ) {
        if !context.out.is_in_flight(&request.correlation_id) {
            return;
        }
        let waited = |group: &str| self.has_uncommitted(self.partition(group));
        let response = match held.map(|held| held.envelope.response) {
            Some(Response::DeleteGroups(mut results)) => {
                for result in results.iter_mut().filter(|(id, _)| waited(id)) {
                    result.1 = error;
                }
                Response::DeleteGroups(results)
            }
            Some(Response::OffsetFetch(mut groups)) => {
                for group in groups.iter_mut().filter(|group| waited(&group.group_id)) {
                    group.error_code = ErrorCode::NotCoordinator;
                    group.topics.clear();
                }
                Response::OffsetFetch(groups)
            }
            Some(Response::WriteTxnMarkers(mut markers)) => {
                for (_, topics) in &mut markers {
                    self.fail_marker(topics, error);
                }
                Response::WriteTxnMarkers(markers)
            }
            _ => error_response(request, error, &|topic, partition| {
                has_partition(&context.env.topics.counts, topic, partition)
            }),
        };
        context.respond(
            &request.correlation_id,
            group_of(&request.body),
            response,
            rules::MIN_ISR,
            Vec::new(),
        );
    }

    fn fail_marker(&self, topics: &mut [Topic<PartitionError>], error: ErrorCode) {
        let offsets = topics.iter_mut().filter(|topic| *topic.name == *OFFSETS_TOPIC);
        for partition in offsets.flat_map(|topic| &mut topic.partitions) {
            if u32::try_from(partition.partition_index)
                .is_ok_and(|index| self.has_uncommitted(index))
            {
                partition.error_code = match error {
                    ErrorCode::NotCoordinator => ErrorCode::NotLeaderOrFollower,
                    _ => ErrorCode::RequestTimedOut,
                };
            }
        }
    }
}

/// Returns whether Kafka produces the response as the result of a write operation. It sends the
/// others at once, because they come from an exception or from a classic group's own futures.
fn waits_for_commit(response: &Response, handled: &Handled) -> bool {
    let succeeded = response.error() == ErrorCode::None;
    match response {
        Response::JoinGroup(_) | Response::SyncGroup(_) => {
            succeeded && *handled == Handled::ByConsumerGroup
        }
        Response::Heartbeat(error) => succeeded || *error == ErrorCode::RebalanceInProgress,
        Response::LeaveGroup(left) => {
            left.error_code == ErrorCode::None && *handled != Handled::WithoutGroup
        }
        Response::OffsetCommit(topics) | Response::TxnOffsetCommit(topics) => {
            topics.iter().flat_map(|topic| &topic.partitions).any(|partition| {
                matches!(partition.error_code, ErrorCode::None | ErrorCode::OffsetMetadataTooLarge)
            })
        }
        Response::OffsetDelete(error, _) => *error == ErrorCode::None,
        Response::OffsetFetch(groups) => {
            groups.iter().any(|group| group.error_code == ErrorCode::None)
        }
        Response::DeleteGroups(_) | Response::WriteTxnMarkers(_) => true,
        _ => succeeded,
    }
}
