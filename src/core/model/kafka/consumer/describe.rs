//! ConsumerGroupDescribe (API key 69), versions 0 to 1.
//!
//! v1 adds the member type. A classic group is reported as not found.
//!
//! Not modelled: client hosts and authorized operations.

use std::sync::Arc;

use super::group::ConsumerGroup;
use super::member::Member;
use crate::kafka::config::Config;
use crate::kafka::context::ShardEnv;
use crate::kafka::coordinator::Coordinator;
use crate::kafka::topics::TopicMetadata;
use crate::protocol::api::consumer_group::{DescribedConsumer, DescribedConsumerGroup, GroupType};
use crate::protocol::api::{ErrorCode, Response};

impl Coordinator {
    pub(crate) fn handle_consumer_group_describe(
        &mut self,
        env: &ShardEnv<'_>,
        groups: &[Arc<str>],
    ) -> Response {
        let describe = |id: &Arc<str>| match self.loaded_shard(id) {
            _ if id.is_empty() => failure(id, ErrorCode::InvalidGroupId),
            Ok(shard) => match shard.written_consumer_group(id) {
                Some(group) => group.describe(env.config, env.topics),
                None => failure(id, ErrorCode::GroupIdNotFound),
            },
            Err(rejection) => failure(id, rejection.error),
        };
        Response::ConsumerGroupDescribe(groups.iter().map(describe).collect())
    }
}

impl ConsumerGroup {
    pub(crate) fn describe(
        &self,
        config: &Config,
        topics: &TopicMetadata,
    ) -> DescribedConsumerGroup {
        let members = self.members.iter();
        DescribedConsumerGroup {
            error_code: ErrorCode::None,
            group_id: self.id.clone(),
            group_state: self.state().as_str(),
            group_epoch: self.epoch,
            assignment_epoch: self.assignment_epoch,
            assignor_name: self.assignor(config).as_str(),
            members: members.map(|member| describe_member(member, topics)).collect(),
        }
    }
}

fn describe_member(member: &Member, topics: &TopicMetadata) -> DescribedConsumer {
    let (metadata, current) = (&member.metadata, &member.current);
    DescribedConsumer {
        member_id: member.id.clone(),
        instance_id: metadata.instance.clone(),
        rack_id: metadata.rack.clone(),
        member_epoch: current.epoch,
        client_id: metadata.client_id.clone(),
        subscribed_topic_names: metadata.topics.iter().cloned().collect(),
        subscribed_topic_regex: metadata.regex.clone().unwrap_or_default(),
        assignment: topics.existing(current.held()),
        target_assignment: topics.existing(member.target.iter()),
        member_type: match member.is_classic() {
            true => GroupType::Classic,
            false => GroupType::Consumer,
        },
        state: current.state,
        revoking: topics.existing(current.revoking.keys()),
    }
}

fn failure(id: &Arc<str>, error_code: ErrorCode) -> DescribedConsumerGroup {
    DescribedConsumerGroup {
        error_code,
        group_id: id.clone(),
        group_state: "",
        group_epoch: 0,
        assignment_epoch: 0,
        assignor_name: "",
        members: Vec::new(),
    }
}
