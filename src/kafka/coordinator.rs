//! The group coordinator of one broker: who may ask, and which partition answers.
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

/// The part of a broker that dies with its process.
#[derive(Clone, Debug, Default)]
pub(crate) struct Coordinator {
    pub(crate) config: Config,
    /// By partition of `__consumer_offsets`, those that it leads or believes to lead.
    pub(crate) shards: BTreeMap<u32, Shard>,
    /// Partitions that somebody else leads, which it has not heard of: what it writes there is void.
    pub(crate) fenced: Vec<u32>,
}

/// Topics and their numbers of partitions.
pub(crate) type Topics = BTreeMap<Arc<str>, u32>;

impl Coordinator {
    /// Takes a request of one group, and holds writes to partitions back that somebody else leads.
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

    /// The partition of a request, unless something stops it before it reaches the group. The order is Kafka's.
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
            // Its session starts anew with the loaded group.
            ErrorCode::CoordinatorLoadInProgress if is_heartbeat => Refusal {
                error: ErrorCode::None,
                ..refusal
            },
            _ => refusal,
        })
    }

    /// The partition of a group, if this broker leads and has read it.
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

    /// Requests about several groups, or none.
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

/// Offsets partition of a group or transactional id, of so many.
pub(crate) fn offsets_partition(key: &str, partitions: u32) -> u32 {
    NonZeroU32::new(partitions).map_or(0, |partitions| partition_for(key, partitions))
}

/// The group of a request about exactly one.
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

/// From v5 on a SyncGroup must name the protocol and its type.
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

/// Whether a commit is about partitions only that the cluster does not have: no coordinator is asked then.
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

/// An error in the shape of the answer to a request.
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

/// Before v2 an answer has no room for an error but at each partition.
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
