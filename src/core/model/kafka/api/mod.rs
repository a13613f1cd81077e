//! The request handlers of Kafka's group coordinator, one module per API.
//!
//! This module runs the broker-level checks and dispatches. Each submodule states the versions that
//! it handles and what is not modelled.
//!
//! Source: Apache Kafka 4.4.0, GroupCoordinatorService.java, KafkaApis.scala.

mod deferred;
mod delete_groups;
mod describe_groups;
mod find_coordinator;
mod heartbeat;
mod join_group;
mod leave_group;
mod list_groups;
mod offset_commit;
mod offset_delete;
mod offset_fetch;
mod sync_group;
mod txn_offset_commit;
mod write_txn_markers;

use std::sync::Arc;

pub(super) use self::deferred::HeldResponse;
use self::join_group::JoinRequest;
pub(super) use self::join_group::{MEMBER_ID_REQUIRED_SINCE, StaticReplacement};
use self::offset_commit::{commit_of, has_no_known_partition};
use self::sync_group::lacks_protocol;
use super::consumer::validate_heartbeat;
use super::context::{HandlerContext, TimerKind};
use super::coordinator::{Coordinator, Topics};
use super::rules;
use super::shard::Shard;
use crate::protocol::api::consumer_group::ConsumerGroupHeartbeatResponse;
use crate::protocol::api::{
    ErrorCode, JoinGroupResponse, LeaveGroupResponse, Request, Response, SyncGroupResponse,
};
use crate::protocol::handler::{CorrelationId, InboundRequest, Rejection};

/// How a request was handled, which decides whether its response waits for the high watermark.
#[derive(PartialEq, Eq)]
enum Handled {
    ByConsumerGroup,
    ByClassicGroup,
    /// It failed validation, or its group did not exist.
    WithoutGroup,
    /// The entries at the `postponed` indexes have not run yet.
    AsBatch {
        postponed: Vec<usize>,
    },
}

impl Coordinator {
    /// Handles a request. Reads see only committed records, and other requests wait for them.
    pub(crate) fn handle(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        topics: &Topics,
    ) {
        let may_stall = self.config.min_insync_replicas > 1;
        if may_stall
            && is_read(&request.body)
            && let Some(mut committed) = self.at_high_watermark()
        {
            committed.handle_batch(context, request, topics);
            return;
        }
        let answered = context.out.answers.len();
        let handled = self.dispatch(context, request, topics);
        if may_stall {
            self.defer_response(context, request, handled, answered);
        }
        if let Some(shard) = self.shards.get_mut(&context.env.partition) {
            shard.resolve_requested_regexes(context);
        }
    }

    /// If a single-group request writes to a fenced partition, its effects are rolled back and it
    /// times out.
    fn dispatch(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        topics: &Topics,
    ) -> Handled {
        let Some(group) = group_of(&request.body) else {
            return self.handle_batch(context, request, topics);
        };
        let partition = self.partition(group);
        context.env.partition = partition;
        if !self.fenced.contains(&partition) {
            return self.handle_single_group(context, request, group, topics);
        }
        let before = self.shards.get(&partition).cloned().unwrap_or_default();
        let (events, answers) = (context.out.events.len(), context.out.answers.len());
        let timers = context.out.timers.clone();
        let handled = self.handle_single_group(context, request, group, topics);
        let wrote = self
            .shards
            .get(&partition)
            .is_some_and(|shard| shard.store.position() != before.store.position());
        if wrote {
            self.shards.insert(partition, before);
            context.out.events.truncate(events);
            context.out.answers.truncate(answers);
            context.out.timers = timers;
            let known = |topic: &str, partition: i32| has_partition(topics, topic, partition);
            let due = TimerKind::WriteTimeout {
                request: request.correlation_id.clone(),
                response: error_response(request, ErrorCode::CoordinatorNotAvailable, &known),
            };
            context.schedule(context.env.config.offsets_commit_timeout_ms, due);
        }
        handled
    }

    fn handle_single_group(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        group: &Arc<str>,
        topics: &Topics,
    ) -> Handled {
        let known = |topic: &str, partition: i32| has_partition(topics, topic, partition);
        let shard = match self.validate_request(request, group, &known) {
            Ok(shard) => shard,
            Err(rejection) => {
                let response = error_response(request, rejection.error, &known);
                let (rule, inputs) = (rejection.rule, rejection.inputs);
                context.respond(&request.correlation_id, Some(group), response, rule, inputs);
                return Handled::WithoutGroup;
            }
        };
        if shard.handle_consumer_request(context, request, group) {
            return Handled::ByConsumerGroup;
        }
        let handled = match shard.group(group) {
            Some(_) => Handled::ByClassicGroup,
            None => Handled::WithoutGroup,
        };
        match &request.body {
            Request::JoinGroup(body) => {
                let join = JoinRequest {
                    correlation_id: request.correlation_id.clone(),
                    version: request.version,
                    client_id: &request.client_id,
                    body,
                };
                shard.join(context, &join);
            }
            Request::SyncGroup(body) => shard.sync(context, &request.correlation_id, body),
            Request::Heartbeat(body) => shard.heartbeat(context, &request.correlation_id, body),
            Request::LeaveGroup(body) => shard.leave(context, &request.correlation_id, body),
            Request::OffsetDelete(body) => {
                shard.delete_offsets(context, &request.correlation_id, body, &known)
            }
            body => {
                if let Some(commit) = commit_of(body) {
                    shard.commit(
                        context,
                        &request.correlation_id,
                        request.version,
                        group,
                        &commit,
                        &known,
                    );
                }
            }
        }
        handled
    }

    /// Runs the checks that precede the group's own, in Kafka's order, and returns the group's
    /// shard.
    fn validate_request(
        &mut self,
        request: &InboundRequest,
        group: &Arc<str>,
        is_known: &dyn Fn(&str, i32) -> bool,
    ) -> Result<&mut Shard, Rejection> {
        if has_no_known_partition(&request.body, is_known) {
            return Err(Rejection::new(ErrorCode::None, rules::KNOWN_PARTITION));
        }
        if lacks_protocol(request) {
            let error = ErrorCode::InconsistentGroupProtocol;
            return Err(Rejection::new(error, rules::COMMON_PROTOCOL));
        }
        if let Request::ConsumerGroupHeartbeat(body) = &request.body {
            validate_heartbeat(body, request.version, &self.config)?;
        }
        let may_be_empty = matches!(request.body, Request::OffsetCommit(_));
        if group.is_empty() && !may_be_empty {
            return Err(Rejection::new(ErrorCode::InvalidGroupId, rules::GROUP_ID));
        }
        if let Request::JoinGroup(join) = &request.body {
            let min = self.config.group_min_session_timeout_ms;
            let max = self.config.group_max_session_timeout_ms;
            let requested = u32::try_from(join.session_timeout_ms).ok();
            if !requested.is_some_and(|requested| (min..=max).contains(&requested)) {
                let rejection =
                    Rejection::new(ErrorCode::InvalidSessionTimeout, rules::SESSION_BOUNDS);
                return Err(rejection.with("least", min).with("most", max));
            }
        }
        let is_heartbeat = matches!(request.body, Request::Heartbeat(_));
        self.loaded_shard(group).map_err(|rejection| match rejection.error {
            // Heartbeats succeed during loading, because sessions restart once the group is loaded.
            ErrorCode::CoordinatorLoadInProgress if is_heartbeat => {
                Rejection { error: ErrorCode::None, ..rejection }
            }
            _ => rejection,
        })
    }

    /// Handles the APIs that do not address exactly one group.
    fn handle_batch(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        topics: &Topics,
    ) -> Handled {
        let mut postponed = Vec::new();
        let (response, rule) = match &request.body {
            Request::OffsetFetch(body) => {
                (self.handle_offset_fetch(body, request.version), rules::FETCH)
            }
            Request::DescribeGroups(groups) => {
                (self.handle_describe_groups(groups, request.version), rules::DESCRIBE)
            }
            Request::ListGroups(body) => (self.handle_list_groups(body), rules::DESCRIBE),
            Request::ConsumerGroupDescribe(groups) => {
                (self.handle_consumer_group_describe(&context.env, groups), rules::DESCRIBE)
            }
            Request::DeleteGroups(groups) => {
                postponed = self.postponed_deletions(groups);
                (self.handle_delete_groups(context, groups, &postponed), rules::DELETE)
            }
            Request::WriteTxnMarkers(markers) => {
                (self.handle_write_txn_markers(context, markers, topics), rules::TRANSACTION)
            }
            _ => return Handled::WithoutGroup,
        };
        context.respond(&request.correlation_id, None, response, rule, Vec::new());
        Handled::AsBatch { postponed }
    }
}

const fn is_read(request: &Request) -> bool {
    match request {
        Request::OffsetFetch(body) => !body.require_stable,
        Request::DescribeGroups(_) | Request::ListGroups(_) | Request::ConsumerGroupDescribe(_) => {
            true
        }
        _ => false,
    }
}

/// Returns the group id, for group coordinator APIs that address exactly one group.
fn group_of(request: &Request) -> Option<&Arc<str>> {
    Some(match request {
        Request::JoinGroup(body) => &body.group_id,
        Request::SyncGroup(body) => &body.group_id,
        Request::Heartbeat(body) => &body.group_id,
        Request::LeaveGroup(body) => &body.group_id,
        Request::ConsumerGroupHeartbeat(body) => &body.group_id,
        Request::OffsetCommit(body) => &body.group_id,
        Request::TxnOffsetCommit(body) => &body.group_id,
        Request::OffsetDelete(body) => &body.group_id,
        _ => return None,
    })
}

fn has_partition(topics: &Topics, topic: &str, partition: i32) -> bool {
    let count = topics.get(topic).copied().unwrap_or_default();
    u32::try_from(partition).is_ok_and(|partition| partition < count)
}

/// Builds the error response for a single-group request.
pub(super) fn error_response(
    request: &InboundRequest,
    error: ErrorCode,
    is_known: &dyn Fn(&str, i32) -> bool,
) -> Response {
    match &request.body {
        Request::JoinGroup(body) => {
            let keeps_id =
                matches!(error, ErrorCode::InvalidGroupId | ErrorCode::InvalidSessionTimeout);
            let member = keeps_id.then(|| body.member_id.clone());
            Response::JoinGroup(JoinGroupResponse::error(error, member.unwrap_or_default()))
        }
        Request::SyncGroup(_) => Response::SyncGroup(SyncGroupResponse::error(error)),
        Request::LeaveGroup(_) => {
            Response::LeaveGroup(LeaveGroupResponse { error_code: error, members: Vec::new() })
        }
        Request::ConsumerGroupHeartbeat(_) => {
            Response::ConsumerGroupHeartbeat(ConsumerGroupHeartbeatResponse::error(error))
        }
        Request::OffsetDelete(_) => Response::OffsetDelete(error, Vec::new()),
        body => match commit_of(body) {
            Some(commit) => commit.error_response(is_known, error),
            None => Response::Heartbeat(error),
        },
    }
}

fn respond_unknown_group(
    context: &mut HandlerContext<'_>,
    to: &CorrelationId,
    group: &Arc<str>,
    response: Response,
) {
    context.respond(to, Some(group), response, rules::GROUP_EXISTS, Vec::new());
}
