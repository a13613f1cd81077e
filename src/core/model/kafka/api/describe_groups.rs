//! DescribeGroups (API key 15), versions 0 to 6.
//!
//! An unknown group or a consumer group is described as Dead, from v6 with `GROUP_ID_NOT_FOUND`
//! (KIP-1043).
//!
//! Not modelled: client hosts and authorized operations.
//!
//! Source: Apache Kafka 4.4.0, GroupMetadataManager.java `describeGroups`.

use std::sync::Arc;

use crate::kafka::coordinator::Coordinator;
use crate::kafka::group::Member;
use crate::kafka::shard::Shard;
use crate::protocol::api::{DescribedGroup, DescribedMember, ErrorCode, Response};
use crate::protocol::group::GroupState;

/// The first version that reports an unknown group as an error.
const NOT_FOUND_SINCE: i16 = 6;

impl Coordinator {
    pub(super) fn handle_describe_groups(&mut self, groups: &[Arc<str>], version: i16) -> Response {
        let describe = |id: &Arc<str>| match self.loaded_shard(id) {
            Ok(shard) => shard.describe(id, version),
            Err(rejection) => empty_description(id, rejection.error),
        };
        Response::DescribeGroups(groups.iter().map(describe).collect())
    }
}

impl Shard {
    /// Describes a group. Assignments are always included, member metadata only while the group is
    /// Stable.
    fn describe(&self, id: &Arc<str>, version: i16) -> DescribedGroup {
        let Some(group) = self.group(id).filter(|group| self.is_written(group)) else {
            let error = if version < NOT_FOUND_SINCE {
                ErrorCode::None
            } else {
                ErrorCode::GroupIdNotFound
            };
            return DescribedGroup {
                group_state: GroupState::Dead.as_str(),
                ..empty_description(id, error)
            };
        };
        let protocol = group.protocol.clone().filter(|_| group.state() == GroupState::Stable);
        let member = |member: &Member| DescribedMember {
            member_id: member.id.clone(),
            group_instance_id: member.instance.clone(),
            client_id: member.client_id.clone(),
            member_metadata: protocol
                .as_ref()
                .map(|protocol| member.metadata(protocol))
                .unwrap_or_default(),
            member_assignment: member.assignment.clone(),
        };
        DescribedGroup {
            error_code: ErrorCode::None,
            group_id: id.clone(),
            group_state: group.state().as_str(),
            protocol_type: group.protocol_type.clone().unwrap_or_default(),
            protocol_data: protocol.clone().unwrap_or_default(),
            members: group.members.iter().map(member).collect(),
        }
    }
}

/// Builds a description that has only a group id and an error code.
fn empty_description(id: &Arc<str>, error_code: ErrorCode) -> DescribedGroup {
    DescribedGroup {
        error_code,
        group_id: id.clone(),
        group_state: "",
        protocol_type: Arc::default(),
        protocol_data: Arc::default(),
        members: Vec::new(),
    }
}
