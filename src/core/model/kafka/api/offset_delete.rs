//! OffsetDelete (API key 47), version 0.
//!
//! Offsets of subscribed topics cannot be deleted. A group of another protocol type than `consumer`
//! must be Empty.
//!
//! Source: Apache Kafka 4.4.0, OffsetMetadataManager.java, ClassicGroup.java.

use std::sync::Arc;

use crate::assignor::Partition;
use crate::base::messages::Arg;
use crate::kafka::context::HandlerContext;
use crate::kafka::offsets::partition_offset;
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::protocol::api::{ErrorCode, OffsetDelete, PartitionError, Response, Topic};
use crate::protocol::event::EventKind;
use crate::protocol::group::GroupState;
use crate::protocol::handler::CorrelationId;

impl Shard {
    pub(super) fn delete_offsets(
        &mut self,
        context: &mut HandlerContext<'_>,
        to: &CorrelationId,
        request: &OffsetDelete,
        is_known: &dyn Fn(&str, i32) -> bool,
    ) {
        let group = &request.group_id;
        let has_consumers = self.group(group).is_none_or(|group| group.is_consumer());
        let refused = match self.state_of(group) {
            None => Some((ErrorCode::GroupIdNotFound, GroupState::Dead.as_str())),
            Some(state) if !has_consumers && state != GroupState::Empty => {
                Some((ErrorCode::NonEmptyGroup, state.as_str()))
            }
            Some(_) => None,
        };
        if let Some((error, state)) = refused {
            let response = Response::OffsetDelete(error, Vec::new());
            let inputs = vec![("state", Arg::from(state))];
            return context.respond(to, Some(group), response, rules::DELETE, inputs);
        }
        let topics = self.delete_unsubscribed(context, group, &request.topics, is_known);
        let response = Response::OffsetDelete(ErrorCode::None, topics);
        context.respond(to, Some(group), response, rules::DELETE, Vec::new());
    }

    /// Deletes the offsets of topics that the group does not subscribe to. The caller validates the
    /// group state.
    fn delete_unsubscribed(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        topics: &[Topic<i32>],
        is_known: &dyn Fn(&str, i32) -> bool,
    ) -> Vec<Topic<PartitionError>> {
        let mut removed = Vec::new();
        let mut answer = Vec::new();
        for topic in topics {
            let is_subscribed = self.is_subscribed(group, &topic.name);
            let mut partitions = Vec::new();
            for &partition_index in &topic.partitions {
                let error_code = if !is_known(&topic.name, partition_index) {
                    ErrorCode::UnknownTopicOrPartition
                } else if is_subscribed {
                    ErrorCode::GroupSubscribedToTopic
                } else {
                    let at = Partition::new(&topic.name, partition_index);
                    if self.store.remove_offset(group, &at) {
                        removed.push(partition_offset(&at, None));
                    }
                    ErrorCode::None
                };
                partitions.push(PartitionError { partition_index, error_code });
            }
            answer.push(Topic { name: topic.name.clone(), partitions });
        }
        if !removed.is_empty() {
            context.emit(
                Some(group),
                EventKind::OffsetsRemoved { offsets: removed },
                rules::DELETE,
            );
        }
        answer
    }
}
