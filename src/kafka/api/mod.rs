//! The request handlers of Kafka's group coordinator, one module per API.
//!
//! This module runs the broker-level checks and dispatches. Each submodule states the versions that
//! it handles and what is not modelled.
//!
//! Source: apache/kafka 1eb7644, GroupCoordinatorService.java, KafkaApis.scala.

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

use self::join_group::Join;
use self::offset_commit::{commit_of, is_unheard};
use self::sync_group::lacks_protocol;
use super::coordinator::{Coordinator, Topics};
use super::rules;
use super::shard::Shard;
use super::turn::{Due, HandlerContext};
use crate::protocol::api::{ErrorCode, Joined, Left, Request, Response, Synced};
use crate::protocol::handler::{CorrelationId, InboundRequest, Refusal};

impl Coordinator {
    /// Handles a request. If a single-group request writes to a fenced partition, its effects are
    /// rolled back and it times out.
    pub(crate) fn handle(
        &mut self,
        turn: &mut HandlerContext<'_>,
        ask: &InboundRequest,
        topics: &Topics,
    ) {
        let Some(group) = group_of(&ask.request) else {
            return self.answer_many(turn, ask, topics);
        };
        let partition = self.partition(group);
        turn.place.partition = partition;
        if !self.fenced.contains(&partition) {
            return self.answer_one(turn, ask, group, topics);
        }
        let before = self.shards.get(&partition).cloned().unwrap_or_default();
        let (events, answers) = (turn.out.events.len(), turn.out.answers.len());
        let timers = turn.out.timers.clone();
        self.answer_one(turn, ask, group, topics);
        let wrote = self
            .shards
            .get(&partition)
            .is_some_and(|shard| shard.store.position() != before.store.position());
        if wrote {
            self.shards.insert(partition, before);
            turn.out.events.truncate(events);
            turn.out.answers.truncate(answers);
            turn.out.timers = timers;
            let known = |topic: &str, partition: i32| has_partition(topics, topic, partition);
            let due = Due::WriteTimeout {
                request: ask.ticket.clone(),
                response: error_answer(ask, ErrorCode::CoordinatorNotAvailable, &known),
            };
            turn.timer(turn.place.config.offsets_commit_timeout_ms, due);
        }
    }

    fn answer_one(
        &mut self,
        turn: &mut HandlerContext<'_>,
        ask: &InboundRequest,
        group: &Arc<str>,
        topics: &Topics,
    ) {
        let known = |topic: &str, partition: i32| has_partition(topics, topic, partition);
        let shard = match self.admit(ask, group, &known) {
            Ok(shard) => shard,
            Err(refusal) => {
                let response = error_answer(ask, refusal.error, &known);
                let (rule, inputs) = (refusal.rule, refusal.inputs);
                return turn.answer(&ask.ticket, Some(group), response, rule, inputs);
            }
        };
        match &ask.request {
            Request::JoinGroup(body) => {
                let join = Join {
                    ticket: ask.ticket.clone(),
                    version: ask.version,
                    client_id: &ask.client_id,
                    body,
                };
                shard.join(turn, &join);
            }
            Request::SyncGroup(body) => shard.sync(turn, &ask.ticket, body),
            Request::Heartbeat(body) => shard.heartbeat(turn, &ask.ticket, body),
            Request::LeaveGroup(body) => shard.leave(turn, &ask.ticket, body),
            Request::OffsetDelete(body) => shard.delete_offsets(turn, &ask.ticket, body, &known),
            request => {
                if let Some(commit) = commit_of(request) {
                    shard.commit(turn, &ask.ticket, ask.version, group, &commit, &known);
                }
            }
        }
    }

    /// Runs the checks that precede the group's own, in Kafka's order, and returns the group's
    /// shard.
    fn admit(
        &mut self,
        ask: &InboundRequest,
        group: &Arc<str>,
        is_known: &dyn Fn(&str, i32) -> bool,
    ) -> Result<&mut Shard, Refusal> {
        if is_unheard(&ask.request, is_known) {
            return Err(Refusal::new(ErrorCode::None, rules::KNOWN_PARTITION));
        }
        if lacks_protocol(ask) {
            let error = ErrorCode::InconsistentGroupProtocol;
            return Err(Refusal::new(error, rules::COMMON_PROTOCOL));
        }
        let may_be_empty = matches!(ask.request, Request::OffsetCommit(_));
        if group.is_empty() && !may_be_empty {
            return Err(Refusal::new(ErrorCode::InvalidGroupId, rules::GROUP_ID));
        }
        if let Request::JoinGroup(join) = &ask.request {
            let least = self.config.group_min_session_timeout_ms;
            let most = self.config.group_max_session_timeout_ms;
            let asked = u32::try_from(join.session_timeout_ms).ok();
            if !asked.is_some_and(|asked| (least..=most).contains(&asked)) {
                let refusal = Refusal::new(ErrorCode::InvalidSessionTimeout, rules::SESSION_BOUNDS);
                return Err(refusal.with("least", least).with("most", most));
            }
        }
        let is_heartbeat = matches!(ask.request, Request::Heartbeat(_));
        self.open(group).map_err(|refusal| match refusal.error {
            // Heartbeats succeed during loading, because sessions restart once the group is loaded.
            ErrorCode::CoordinatorLoadInProgress if is_heartbeat => Refusal {
                error: ErrorCode::None,
                ..refusal
            },
            _ => refusal,
        })
    }

    /// Handles the APIs that do not address exactly one group.
    fn answer_many(
        &mut self,
        turn: &mut HandlerContext<'_>,
        ask: &InboundRequest,
        topics: &Topics,
    ) {
        let (response, rule) = match &ask.request {
            Request::OffsetFetch(body) => {
                (self.handle_offset_fetch(body, ask.version), rules::FETCH)
            }
            Request::DescribeGroups(groups) => {
                (self.handle_describe_groups(groups), rules::DESCRIBE)
            }
            Request::ListGroups(body) => (self.handle_list_groups(body), rules::DESCRIBE),
            Request::DeleteGroups(groups) => {
                (self.handle_delete_groups(turn, groups), rules::DELETE)
            }
            Request::WriteTxnMarkers(markers) => (
                self.handle_write_txn_markers(turn, markers, topics),
                rules::TRANSACTION,
            ),
            _ => return,
        };
        turn.answer(&ask.ticket, None, response, rule, Vec::new());
    }
}

/// Returns the group id, for group coordinator APIs that address exactly one group.
fn group_of(request: &Request) -> Option<&Arc<str>> {
    Some(match request {
        Request::JoinGroup(body) => &body.group_id,
        Request::SyncGroup(body) => &body.group_id,
        Request::Heartbeat(body) => &body.group_id,
        Request::LeaveGroup(body) => &body.group_id,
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
fn error_answer(
    ask: &InboundRequest,
    error: ErrorCode,
    is_known: &dyn Fn(&str, i32) -> bool,
) -> Response {
    match &ask.request {
        Request::JoinGroup(body) => {
            let keeps_id = matches!(
                error,
                ErrorCode::InvalidGroupId | ErrorCode::InvalidSessionTimeout
            );
            let member = keeps_id.then(|| body.member_id.clone());
            Response::JoinGroup(Joined::error(error, member.unwrap_or_default()))
        }
        Request::SyncGroup(_) => Response::SyncGroup(Synced::error(error)),
        Request::LeaveGroup(_) => Response::LeaveGroup(Left {
            error_code: error,
            members: Vec::new(),
        }),
        Request::OffsetDelete(_) => Response::OffsetDelete(error, Vec::new()),
        request => match commit_of(request) {
            Some(commit) => commit.refused(is_known, error),
            None => Response::Heartbeat(error),
        },
    }
}

fn no_group(
    turn: &mut HandlerContext<'_>,
    to: &CorrelationId,
    group: &Arc<str>,
    response: Response,
) {
    turn.answer(to, Some(group), response, rules::GROUP_EXISTS, Vec::new());
}
