//! The group coordinator of one broker: validates requests and dispatches them to shards.
//!
//! Source: apache/kafka 1eb7644, GroupCoordinatorService.java, KafkaApis.scala.

use std::collections::BTreeMap;
use std::num::NonZeroU32;
use std::sync::Arc;

use super::config::Config;
use super::join::Join;
use super::offsets::{Commit, fetch};
use super::rules;
use super::shard::{Shard, described};
use super::turn::{Due, HandlerContext};
use crate::protocol::api::offsets_topic::{OFFSETS_TOPIC, partition_for};
use crate::protocol::api::{
    ErrorCode, FetchedGroup, FetchedOffset, GroupOffsets, Joined, Left, Marker, OffsetFetch,
    PartitionError, Request, Response, Synced, Topic,
};
use crate::protocol::handler::{InboundRequest, Refusal};

/// A broker's in-memory coordinator state.
#[derive(Clone, Debug, Default)]
pub(crate) struct Coordinator {
    pub(crate) config: Config,
    /// One shard per `__consumer_offsets` partition that the broker leads or believes it leads.
    pub(crate) shards: BTreeMap<u32, Shard>,
    /// Partitions whose leadership moved while the broker was isolated. Writes to them never
    /// commit.
    pub(crate) fenced: Vec<u32>,
}

/// Partition counts by topic.
pub(crate) type Topics = BTreeMap<Arc<str>, u32>;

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

    /// Returns the group's shard if this broker leads and has loaded its partition.
    fn open(&mut self, group: &str) -> Result<&mut Shard, Refusal> {
        let partition = self.partition(group);
        let (error, rule) = match self.shards.get_mut(&partition) {
            Some(shard) if shard.is_loaded() => return Ok(shard),
            Some(_) => (ErrorCode::CoordinatorLoadInProgress, rules::LOADING),
            None => (ErrorCode::NotCoordinator, rules::LEADS_PARTITION),
        };
        Err(Refusal::new(error, rule).with("partition", partition))
    }

    fn partition(&self, group: &str) -> u32 {
        offsets_partition(group, self.config.offsets_topic_num_partitions)
    }

    /// Handles the APIs that do not address exactly one group.
    fn answer_many(
        &mut self,
        turn: &mut HandlerContext<'_>,
        ask: &InboundRequest,
        topics: &Topics,
    ) {
        let (response, rule) = match &ask.request {
            Request::OffsetFetch(body) => (self.fetch(body, ask.version), rules::FETCH),
            Request::DescribeGroups(groups) => {
                let describe = |id: &Arc<str>| match self.open(id) {
                    Ok(shard) => shard.describe(id),
                    Err(refusal) => described(id, refusal.error),
                };
                (
                    Response::DescribeGroups(groups.iter().map(describe).collect()),
                    rules::DESCRIBE,
                )
            }
            Request::ListGroups(body) => {
                let is_loading = self.shards.values().any(|shard| !shard.is_loaded());
                let response = if is_loading {
                    Response::ListGroups(ErrorCode::CoordinatorLoadInProgress, Vec::new())
                } else {
                    let groups = self.shards.values().flat_map(|shard| shard.list(body));
                    Response::ListGroups(ErrorCode::None, groups.collect())
                };
                (response, rules::DESCRIBE)
            }
            Request::DeleteGroups(groups) => {
                let mut deleted = Vec::new();
                for id in groups {
                    turn.place.partition = self.partition(id);
                    let error = match self.open(id) {
                        Ok(shard) => shard.delete(turn, id),
                        Err(refusal) => refusal.error,
                    };
                    deleted.push((id.clone(), error));
                }
                (Response::DeleteGroups(deleted), rules::DELETE)
            }
            Request::WriteTxnMarkers(markers) => {
                let ended = markers
                    .iter()
                    .map(|marker| self.end_transaction(turn, marker, topics));
                (
                    Response::WriteTxnMarkers(ended.collect()),
                    rules::TRANSACTION,
                )
            }
            _ => return,
        };
        turn.answer(&ask.ticket, None, response, rule, Vec::new());
    }

    fn fetch(&mut self, ask: &OffsetFetch, version: i16) -> Response {
        let groups = ask
            .groups
            .iter()
            .map(|asked| match self.open(&asked.group_id) {
                Ok(shard) => {
                    let exists = shard.group(&asked.group_id).is_some();
                    fetch(&shard.store, asked, exists, ask.require_stable)
                }
                Err(refusal) => no_offsets(asked, refusal.error, version),
            });
        Response::OffsetFetch(groups.collect())
    }

    fn end_transaction(
        &mut self,
        turn: &mut HandlerContext<'_>,
        marker: &Marker,
        topics: &Topics,
    ) -> (i64, Vec<Topic<PartitionError>>) {
        let mut ended = Vec::new();
        for topic in &marker.topics {
            let mut partitions = Vec::new();
            for &partition_index in &topic.partitions {
                let shard = u32::try_from(partition_index)
                    .ok()
                    .filter(|_| *topic.name == *OFFSETS_TOPIC);
                let shard =
                    shard.and_then(|partition| Some((partition, self.shards.get_mut(&partition)?)));
                let error_code = match shard {
                    Some((partition, shard)) if shard.is_loaded() => {
                        turn.place.partition = partition;
                        shard.end_transaction(turn, marker.producer_id, marker.transaction_result);
                        ErrorCode::None
                    }
                    _ if *topic.name == *OFFSETS_TOPIC => ErrorCode::NotLeaderOrFollower,
                    _ if has_partition(topics, &topic.name, partition_index) => ErrorCode::None,
                    _ => ErrorCode::UnknownTopicOrPartition,
                };
                partitions.push(PartitionError {
                    partition_index,
                    error_code,
                });
            }
            ended.push(Topic {
                name: topic.name.clone(),
                partitions,
            });
        }
        (marker.producer_id, ended)
    }
}

/// Returns the partition for a group id or transactional id, or 0 if there are no partitions.
pub(crate) fn offsets_partition(key: &str, partitions: u32) -> u32 {
    NonZeroU32::new(partitions).map_or(0, |partitions| partition_for(key, partitions))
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

fn commit_of(request: &Request) -> Option<Commit<'_>> {
    match request {
        Request::OffsetCommit(body) => Some(Commit {
            who: &body.who,
            topics: &body.topics,
            retention_time_ms: body.retention_time_ms,
            producer: None,
        }),
        Request::TxnOffsetCommit(body) => Some(Commit {
            who: &body.who,
            topics: &body.topics,
            retention_time_ms: -1,
            producer: Some(body.producer_id),
        }),
        _ => None,
    }
}

/// Returns whether a SyncGroup request omits the protocol type or name, which v5+ requires.
fn lacks_protocol(ask: &InboundRequest) -> bool {
    match &ask.request {
        Request::SyncGroup(body) if ask.version >= 5 => {
            body.protocol_type.is_none() || body.protocol_name.is_none()
        }
        _ => false,
    }
}

fn has_partition(topics: &Topics, topic: &str, partition: i32) -> bool {
    let count = topics.get(topic).copied().unwrap_or_default();
    u32::try_from(partition).is_ok_and(|partition| partition < count)
}

/// Returns whether a commit has no existing partition. Such a request never reaches the
/// coordinator.
fn is_unheard(request: &Request, is_known: &dyn Fn(&str, i32) -> bool) -> bool {
    commit_of(request).is_some_and(|commit| {
        let mut all = commit.topics.iter().flat_map(|topic| {
            topic
                .partitions
                .iter()
                .map(|at| (&topic.name, at.partition_index))
        });
        !all.any(|(topic, partition)| is_known(topic, partition))
    })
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

/// Builds a group's error result. Before v2 there is no top-level error code, so each partition
/// carries it.
fn no_offsets(asked: &FetchedGroup, error: ErrorCode, version: i16) -> GroupOffsets {
    let each = |topic: &Topic<i32>| Topic {
        name: topic.name.clone(),
        partitions: topic
            .partitions
            .iter()
            .map(|&partition_index| FetchedOffset {
                partition_index,
                committed_offset: -1,
                committed_leader_epoch: -1,
                metadata: Some(Arc::default()),
                error_code: error,
            })
            .collect(),
    };
    let topics = asked.topics.iter().flatten().filter(|_| version < 2);
    GroupOffsets {
        group_id: asked.group_id.clone(),
        error_code: error,
        topics: topics.map(each).collect(),
    }
}
