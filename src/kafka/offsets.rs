//! Offsets of a group: commit, fetch, delete, the end of a transaction, expiry.
//!
//! Source: apache/kafka 1eb7644, OffsetMetadataManager.java, ClassicGroup.java.

use std::sync::Arc;

use super::group::State;
use super::rules;
use super::store::{At, Offset, Store};
use super::turn::GroupContext;
use crate::base::messages::Arg;
use crate::protocol::api::{
    CommittedOffset, ErrorCode, FetchedGroup, FetchedOffset, GroupOffsets, Identity,
    PartitionError, Response, Topic,
};
use crate::protocol::event::{EventKind, PartitionOffset};
use crate::protocol::handler::{CorrelationId, Refusal};

/// The fields that OffsetCommit and TxnOffsetCommit share.
pub(crate) struct Commit<'c> {
    pub(crate) who: &'c Identity,
    pub(crate) topics: &'c [Topic<CommittedOffset>],
    /// The retention time, or -1 for the broker's setting.
    pub(crate) retention_time_ms: i64,
    /// The producer id, for a transactional commit.
    pub(crate) producer: Option<i64>,
}

impl Commit<'_> {
    /// Builds a response with `error` for every existing partition.
    pub(crate) fn refused(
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

impl GroupContext<'_, '_> {
    pub(crate) fn commit(
        &mut self,
        to: &CorrelationId,
        ask: &Commit<'_>,
        is_known: &dyn Fn(&str, i32) -> bool,
    ) {
        if let Err(refusal) = self.may_commit(ask.who, ask.producer.is_some()) {
            let response = ask.refused(is_known, refusal.error);
            return self.answer(to, response, refusal.rule, refusal.inputs);
        }
        let keeps_session = matches!(
            self.group.state(),
            State::Stable | State::PreparingRebalance
        );
        if keeps_session && ask.producer.is_none() {
            self.restart_session(&ask.who.member_id, None);
        }
        let limit = crate::base::cast::usize_of(self.turn.place.config.offset_metadata_max_bytes);
        let is_too_long = |partition: &CommittedOffset| {
            let metadata = partition.committed_metadata.as_deref().unwrap_or_default();
            metadata.encode_utf16().count() > limit
        };
        let offsets = self.accepted(ask, &|topic, partition| {
            is_known(topic, partition.partition_index) && !is_too_long(partition)
        });
        if !offsets.is_empty() {
            let stored = offsets.iter().map(|(at, offset)| (at, offset));
            self.event(offsets_stored(stored, ask.producer), rules::COMMIT);
            self.store
                .put_offsets(&self.group.id, offsets, ask.producer);
        }
        let response = ask.response(&|topic, partition| {
            if !is_known(topic, partition.partition_index) {
                ErrorCode::UnknownTopicOrPartition
            } else if is_too_long(partition) {
                ErrorCode::OffsetMetadataTooLarge
            } else {
                ErrorCode::None
            }
        });
        let (rule, inputs) = if response.error() == ErrorCode::OffsetMetadataTooLarge {
            let limit = Arg::from(self.turn.place.config.offset_metadata_max_bytes);
            (rules::METADATA_SIZE, vec![("limit", limit)])
        } else {
            (rules::COMMIT, Vec::new())
        };
        self.answer(to, response, rule, inputs);
    }

    /// Validates a commit. Non-members may commit while the group is Empty, and members in every
    /// state except CompletingRebalance. Transactional commits skip the state checks.
    fn may_commit(&self, who: &Identity, in_transaction: bool) -> Result<(), Refusal> {
        let state = self.group.state();
        if who.generation_id < 0 && state == State::Empty {
            return Ok(());
        }
        let refuse = |error| Err(Refusal::new(error, rules::COMMIT).with("state", state.as_str()));
        let is_anonymous =
            who.generation_id < 0 && who.member_id.is_empty() && who.group_instance_id.is_none();
        if !is_anonymous {
            self.verify(who)?;
        } else if !in_transaction && state != State::Empty {
            return refuse(ErrorCode::UnknownMemberId);
        }
        if !in_transaction && state == State::CompletingRebalance {
            return refuse(ErrorCode::RebalanceInProgress);
        }
        Ok(())
    }

    fn accepted(
        &self,
        ask: &Commit<'_>,
        is_fine: &dyn Fn(&str, &CommittedOffset) -> bool,
    ) -> Vec<(At, Offset)> {
        let now = self.turn.wall;
        let mut offsets = Vec::new();
        for topic in ask.topics {
            for partition in topic
                .partitions
                .iter()
                .filter(|part| is_fine(&topic.name, part))
            {
                let offset = Offset {
                    offset: partition.committed_offset,
                    leader_epoch: partition.committed_leader_epoch,
                    metadata: partition.committed_metadata.clone().unwrap_or_default(),
                    committed: match partition.commit_timestamp {
                        -1 => now,
                        said => said,
                    },
                    expires: match ask.retention_time_ms {
                        -1 => None,
                        kept => Some(now.saturating_add(kept)),
                    },
                    position: 0,
                };
                offsets.push(((topic.name.clone(), partition.partition_index), offset));
            }
        }
        offsets
    }

    /// Deletes the offsets of topics that the group does not subscribe to. The caller validates the
    /// group state.
    pub(crate) fn delete_offsets(
        &mut self,
        topics: &[Topic<i32>],
        is_known: &dyn Fn(&str, i32) -> bool,
    ) -> Vec<Topic<PartitionError>> {
        let mut removed = Vec::new();
        let mut answer = Vec::new();
        for topic in topics {
            let is_subscribed = self.group.is_subscribed(&topic.name);
            let mut partitions = Vec::new();
            for &partition_index in &topic.partitions {
                let error_code = if !is_known(&topic.name, partition_index) {
                    ErrorCode::UnknownTopicOrPartition
                } else if is_subscribed {
                    ErrorCode::GroupSubscribedToTopic
                } else {
                    let at = (topic.name.clone(), partition_index);
                    if self.store.remove_offset(&self.group.id, &at) {
                        removed.push(told(&at, None));
                    }
                    ErrorCode::None
                };
                partitions.push(PartitionError {
                    partition_index,
                    error_code,
                });
            }
            answer.push(Topic {
                name: topic.name.clone(),
                partitions,
            });
        }
        if !removed.is_empty() {
            self.event(
                EventKind::OffsetsRemoved { offsets: removed },
                rules::DELETE,
            );
        }
        answer
    }

    /// Removes expired offsets. Returns whether no offsets remain to keep the group alive.
    pub(crate) fn expire(&mut self) -> bool {
        let offsets = self.store.offsets(&self.group.id);
        if offsets.is_empty() {
            // As in Kafka, pending transactional offsets are ignored here but considered below.
            return true;
        }
        // Retention counts from when the group became Empty, or else from each commit. In the
        // remaining states nothing expires.
        let since_empty = match (&self.group.protocol_type, self.group.state()) {
            (None, _) => None,
            (Some(_), State::Empty) => self.group.since(),
            (Some(_), State::Stable)
                if self.group.is_consumer() && self.group.subscribed.is_some() =>
            {
                None
            }
            _ => return false,
        };
        let retention = i64::from(self.turn.place.config.offsets_retention_minutes) * 60_000;
        let now = self.turn.wall;
        let is_old = |offset: &Offset| match offset.expires {
            Some(expires) => now >= expires,
            None => now - since_empty.unwrap_or(offset.committed) >= retention,
        };
        let mut removed = Vec::new();
        for (at, offset) in offsets.iter() {
            let is_spared =
                self.group.is_subscribed(&at.0) || self.store.is_pending(&self.group.id, at);
            if !is_spared && is_old(offset) {
                self.store.remove_offset(&self.group.id, at);
                removed.push(told(at, None));
            }
        }
        let nothing_left = removed.len() == offsets.len();
        if !removed.is_empty() {
            self.event(
                EventKind::OffsetsRemoved { offsets: removed },
                rules::EXPIRY,
            );
        }
        nothing_left && self.store.pending(&self.group.id).is_empty()
    }
}

/// Builds the event for committed offsets, or for pending ones if `producer` is set.
pub(crate) fn offsets_stored<'o>(
    offsets: impl Iterator<Item = (&'o At, &'o Offset)>,
    producer: Option<i64>,
) -> EventKind {
    EventKind::OffsetsStored {
        offsets: offsets
            .map(|(at, offset)| told(at, Some(offset.offset)))
            .collect(),
        producer,
    }
}

/// Converts a topic partition and offset to the form used in events.
pub(crate) fn told(at: &At, offset: Option<i64>) -> PartitionOffset {
    PartitionOffset {
        topic: at.0.clone(),
        partition: at.1,
        offset,
    }
}

/// Returns a group's committed offsets. A group that does not exist has none.
pub(crate) fn fetch(
    store: &Store,
    ask: &FetchedGroup,
    exists: bool,
    require_stable: bool,
) -> GroupOffsets {
    let offsets = if exists {
        store.offsets(&ask.group_id)
    } else {
        Arc::default()
    };
    let one = |topic: &Arc<str>, partition: i32| {
        let at = (topic.clone(), partition);
        // This applies even if the group no longer exists.
        let is_unstable = require_stable && store.is_pending(&ask.group_id, &at);
        let offset = offsets.get(&at).filter(|_| !is_unstable);
        FetchedOffset {
            partition_index: partition,
            committed_offset: offset.map_or(-1, |offset| offset.offset),
            committed_leader_epoch: offset.map_or(-1, |offset| offset.leader_epoch),
            metadata: Some(
                offset
                    .map(|offset| offset.metadata.clone())
                    .unwrap_or_default(),
            ),
            error_code: if is_unstable {
                ErrorCode::UnstableOffsetCommit
            } else {
                ErrorCode::None
            },
        }
    };
    let mut topics: Vec<Topic<FetchedOffset>> = Vec::new();
    match &ask.topics {
        Some(asked) => topics.extend(asked.iter().map(|topic| {
            Topic {
                name: topic.name.clone(),
                partitions: topic
                    .partitions
                    .iter()
                    .map(|partition| one(&topic.name, *partition))
                    .collect(),
            }
        })),
        None => {
            for (topic, partition) in offsets.keys() {
                let offset = one(topic, *partition);
                match topics.last_mut().filter(|last| last.name == *topic) {
                    Some(last) => last.partitions.push(offset),
                    None => topics.push(Topic {
                        name: topic.clone(),
                        partitions: vec![offset],
                    }),
                }
            }
        }
    }
    GroupOffsets {
        group_id: ask.group_id.clone(),
        error_code: ErrorCode::None,
        topics,
    }
}
