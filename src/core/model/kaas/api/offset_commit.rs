//! OffsetCommit (API key 8), versions 2 to 8.
//!
//! Unlike Kafka, kaas validates neither the member nor the generation, and the group need not be in
//! memory. 0.3.7 also accepts any partition, and reports a failed write as success unless it was fenced. The
//! retention time, commit timestamp and leader epoch are not stored. The proposed rule `commitCheck` validates the member.
//!
//! Source: kaas-rs/kaas 44f5471, manager.rs, offset_store.rs.

use std::sync::Arc;

use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::offset_store::{CacheUse, Offsets, WriteOutcome, write_rules};
use crate::kaas::rules;
use crate::protocol::api::{
    CommittedOffset, ErrorCode, Identity, OffsetCommit, PartitionError, Response, Topic,
};
use crate::protocol::design::CommitCheck;
use crate::protocol::handler::InboundRequest;
use crate::protocol::rules::RuleRef;
use crate::protocol::version::Behaviour;

impl Broker {
    pub(super) fn handle_offset_commit(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        body: &OffsetCommit,
    ) {
        let group = &body.group_id;
        let offsets = Offsets::of(&body.topics, context);
        let (error, rule) =
            if offsets.offsets.is_empty() && context.has(Behaviour::ChecksPartitions) {
                (ErrorCode::None, rules::UNKNOWN_PARTITION)
            } else {
                self.commit_offsets(context, group, &body.who, offsets)
            };
        let results = commit_results(&body.topics, |topic, partition| {
            match context.refuses_partition(topic, partition) {
                true => ErrorCode::UnknownTopicOrPartition,
                false => error,
            }
        });
        let response = Response::OffsetCommit(results);
        context.respond(&request.correlation_id, Some(group), response, rule, Vec::new());
    }

    /// Checks and stores a commit. Returns the error code of every partition, and the rule that decided.
    pub(crate) fn commit_offsets(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        who: &Identity,
        offsets: Offsets,
    ) -> (ErrorCode, &'static RuleRef) {
        if !self.accepts(group) {
            return (ErrorCode::NotCoordinator, rules::COORDINATES);
        }
        let rule = match context.env.design.commit_check {
            CommitCheck::None => rules::COMMIT_UNCHECKED,
            CommitCheck::Member if self.may_commit(group, who) => rules::MEMBER,
            CommitCheck::Member => return (ErrorCode::UnknownMemberId, rules::MEMBER),
        };
        if context.refuses_group_id(group) {
            return (ErrorCode::InvalidGroupId, rules::GROUP_ID_LENGTH);
        }
        if self.offsets.prepare(context, group, CacheUse::Commit).is_err() {
            return (ErrorCode::CoordinatorNotAvailable, rules::UNREADABLE);
        }
        let [fenced, failed] = write_rules(context);
        match self.offsets.commit(context, group, offsets, self.fence(), rule) {
            WriteOutcome::Saved => (ErrorCode::None, rule),
            WriteOutcome::Fenced => (ErrorCode::NotCoordinator, fenced),
            WriteOutcome::Failed if context.has(Behaviour::WritesFirst) => {
                (ErrorCode::CoordinatorNotAvailable, failed)
            }
            WriteOutcome::Failed => (ErrorCode::None, failed),
        }
    }

    /// Whether the client claims no membership, or is a member of the group's current generation.
    fn may_commit(&self, group: &str, who: &Identity) -> bool {
        (who.generation_id < 0 && who.member_id.is_empty())
            || self.resident.get(group).is_some_and(|group| {
                group.members.contains_key(&who.member_id) && group.generation == who.generation_id
            })
    }
}

/// Builds a result from the error code of each topic and partition.
pub(super) fn commit_results(
    topics: &[Topic<CommittedOffset>],
    error_of: impl Fn(&str, i32) -> ErrorCode,
) -> Vec<Topic<PartitionError>> {
    let topics = topics.iter().map(|topic| Topic {
        name: topic.name.clone(),
        partitions: topic
            .partitions
            .iter()
            .map(|at| PartitionError {
                partition_index: at.partition_index,
                error_code: error_of(&topic.name, at.partition_index),
            })
            .collect(),
    });
    topics.collect()
}
