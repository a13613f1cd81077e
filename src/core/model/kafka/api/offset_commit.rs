//! OffsetCommit (API key 8), versions 0 to 9.
//!
//! v1 has a commit timestamp, and v2 to v4 a retention time. From v9, a member of an unknown group
//! gets `GROUP_ID_NOT_FOUND` instead of `ILLEGAL_GENERATION`.
//!
//! Not modelled: the ZooKeeper storage of v0, which is handled like later versions.
//!
//! Source: Apache Kafka 4.4.0, OffsetMetadataManager.java, ClassicGroup.java.

use std::sync::Arc;

use super::respond_unknown_group;
use crate::assignor::Partition;
use crate::base::cast::usize_of;
use crate::base::messages::Arg;
use crate::kafka::context::{GroupContext, HandlerContext};
use crate::kafka::offsets::offsets_stored;
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::kafka::store::Offset;
use crate::protocol::api::{
    CommittedOffset, ErrorCode, Identity, PartitionError, Request, Response, Topic,
};
use crate::protocol::group::GroupState;
use crate::protocol::handler::{CorrelationId, Rejection};

/// The fields that OffsetCommit and TxnOffsetCommit share.
pub(super) struct Commit<'c> {
    pub(crate) who: &'c Identity,
    pub(crate) topics: &'c [Topic<CommittedOffset>],
    /// The retention time, or -1 for the broker's setting.
    pub(crate) retention_time_ms: i64,
    /// The producer id, for a transactional commit.
    pub(crate) producer: Option<i64>,
}

impl Commit<'_> {
    /// Builds a response with `error` for every existing partition.
    pub(super) fn error_response(
        &self,
        is_known: &dyn Fn(&str, i32) -> bool,
        error: ErrorCode,
    ) -> Response {
        self.response(&|topic, partition| {
            if is_known(topic, partition.partition_index) {
                error
            } else {
                ErrorCode::UnknownTopicOrPartition
            }
        })
    }

    fn accepted(
        &self,
        context: &HandlerContext<'_>,
        is_valid: &dyn Fn(&str, &CommittedOffset) -> bool,
    ) -> Vec<(Partition, Offset)> {
        let (now, mut offsets) = (context.unix_ms, Vec::new());
        for topic in self.topics {
            // One copy of a topic's name makes its partitions quick to compare.
            let known = context.env.topics.counts.get_key_value(&topic.name);
            let name = known.map_or(&topic.name, |(name, _)| name);
            for partition in topic.partitions.iter().filter(|part| is_valid(&topic.name, part)) {
                let offset = Offset {
                    offset: partition.committed_offset,
                    leader_epoch: partition.committed_leader_epoch,
                    metadata: partition.committed_metadata.clone().unwrap_or_default(),
                    committed: match partition.commit_timestamp {
                        -1 => now,
                        timestamp => timestamp,
                    },
                    expires: match self.retention_time_ms {
                        -1 => None,
                        kept => Some(now.saturating_add(kept)),
                    },
                    position: 0,
                };
                offsets.push((Partition::new(name, partition.partition_index), offset));
            }
        }
        offsets
    }

    fn response(&self, error: &dyn Fn(&str, &CommittedOffset) -> ErrorCode) -> Response {
        let topics = self.topics.iter().map(|topic| Topic {
            name: topic.name.clone(),
            partitions: topic
                .partitions
                .iter()
                .map(|partition| PartitionError {
                    partition_index: partition.partition_index,
                    error_code: error(&topic.name, partition),
                })
                .collect(),
        });
        match self.producer {
            None => Response::OffsetCommit(topics.collect()),
            Some(_) => Response::TxnOffsetCommit(topics.collect()),
        }
    }
}

impl Shard {
    /// Handles a commit. A commit without a generation creates a group that only stores offsets.
    pub(super) fn commit(
        &mut self,
        context: &mut HandlerContext<'_>,
        to: &CorrelationId,
        version: i16,
        group: &Arc<str>,
        request: &Commit<'_>,
        is_known: &dyn Fn(&str, i32) -> bool,
    ) {
        if self.state_of(group).is_none() {
            if request.who.generation_id >= 0 {
                let error = if request.producer.is_none() && version >= GROUP_ID_NOT_FOUND_SINCE {
                    ErrorCode::GroupIdNotFound
                } else {
                    ErrorCode::IllegalGeneration
                };
                let response = request.error_response(is_known, error);
                return respond_unknown_group(context, to, group, response);
            }
            self.create(context, group);
        }
        let limit = context.env.config.offset_metadata_max_bytes;
        let is_too_long = |partition: &CommittedOffset| {
            let metadata = partition.committed_metadata.as_deref().unwrap_or_default();
            metadata.encode_utf16().count() > usize_of(limit)
        };
        let offsets = request.accepted(context, &|topic, partition| {
            is_known(topic, partition.partition_index) && !is_too_long(partition)
        });
        if let Err(rejection) = self.admit_commit(context, version, group, request, &offsets) {
            let response = request.error_response(is_known, rejection.error);
            return context.respond(to, Some(group), response, rejection.rule, rejection.inputs);
        }
        if !offsets.is_empty() {
            let stored = offsets.iter().map(|(at, offset)| (at, offset));
            context.emit(Some(group), offsets_stored(stored, request.producer), rules::COMMIT);
            self.store.put_offsets(group, offsets, request.producer);
        }
        let response = request.response(&|topic, partition| {
            if !is_known(topic, partition.partition_index) {
                ErrorCode::UnknownTopicOrPartition
            } else if is_too_long(partition) {
                ErrorCode::OffsetMetadataTooLarge
            } else {
                ErrorCode::None
            }
        });
        let (rule, inputs) = if response.error() == ErrorCode::OffsetMetadataTooLarge {
            (rules::METADATA_SIZE, vec![("limit", Arg::from(limit))])
        } else {
            (rules::COMMIT, Vec::new())
        };
        context.respond(to, Some(group), response, rule, inputs);
    }

    /// Checks that the sender may commit these offsets.
    fn admit_commit(
        &mut self,
        context: &mut HandlerContext<'_>,
        version: i16,
        id: &str,
        request: &Commit<'_>,
        offsets: &[(Partition, Offset)],
    ) -> Result<(), Rejection> {
        let in_transaction = request.producer.is_some();
        if let Some(group) = self.consumer_group(id) {
            let partitions = offsets
                .iter()
                .filter_map(|(at, _)| Some((context.env.topics.id(&at.topic)?, at.partition)));
            return group.validate_commit(request.who, in_transaction, version, partitions);
        }
        self.with_group(id, context, |handler| handler.admit_commit(request.who, in_transaction))
            .unwrap_or(Ok(()))
    }
}

impl GroupContext<'_, '_> {
    /// Validates a commit to a classic group, where it also counts as a heartbeat.
    fn admit_commit(&mut self, who: &Identity, in_transaction: bool) -> Result<(), Rejection> {
        self.validate_commit(who, in_transaction)?;
        let keeps_session =
            matches!(self.group.state(), GroupState::Stable | GroupState::PreparingRebalance);
        if keeps_session && !in_transaction {
            self.restart_session(&who.member_id, None);
        }
        Ok(())
    }

    /// Validates a commit. Non-members may commit while the group is Empty, and members in every
    /// state except CompletingRebalance. Transactional commits skip the state checks.
    fn validate_commit(&self, who: &Identity, in_transaction: bool) -> Result<(), Rejection> {
        let state = self.group.state();
        if who.generation_id < 0 && state == GroupState::Empty {
            return Ok(());
        }
        let refuse =
            |error| Err(Rejection::new(error, rules::COMMIT).with("state", state.as_str()));
        let is_anonymous =
            who.generation_id < 0 && who.member_id.is_empty() && who.group_instance_id.is_none();
        if !is_anonymous {
            self.validate_generation(who)?;
        } else if !in_transaction && state != GroupState::Empty {
            return refuse(ErrorCode::UnknownMemberId);
        }
        if !in_transaction && state == GroupState::CompletingRebalance {
            return refuse(ErrorCode::RebalanceInProgress);
        }
        Ok(())
    }
}

/// Returns the commit in an OffsetCommit or TxnOffsetCommit request.
pub(super) fn commit_of(request: &Request) -> Option<Commit<'_>> {
    match request {
        Request::OffsetCommit(body) => Some(Commit {
            who: &body.who,
            topics: &body.topics,
            retention_time_ms: body.retention_time_ms,
            producer: None,
        }),
        Request::TxnOffsetCommit(body) => Some(Commit::transactional(body)),
        _ => None,
    }
}

/// Returns whether a commit has no existing partition. Such a request never reaches the
/// coordinator.
pub(super) fn has_no_known_partition(
    request: &Request,
    is_known: &dyn Fn(&str, i32) -> bool,
) -> bool {
    commit_of(request).is_some_and(|commit| {
        let mut all = commit
            .topics
            .iter()
            .flat_map(|topic| topic.partitions.iter().map(|at| (&topic.name, at.partition_index)));
        !all.any(|(topic, partition)| is_known(topic, partition))
    })
}

const GROUP_ID_NOT_FOUND_SINCE: i16 = 9;
