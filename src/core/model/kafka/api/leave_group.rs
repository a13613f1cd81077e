//! LeaveGroup (API key 13), versions 0 to 5.
//!
//! From v3, a request can remove several members, by member id or instance id.
//!
//! Not modelled: `reason`.
//!
//! Source: Apache Kafka 4.4.0, GroupMetadataManager.java `classicGroupLeaveToClassicGroup`.

use std::sync::Arc;

use super::respond_unknown_group;
use crate::kafka::context::{GroupContext, HandlerContext};
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::protocol::api::{ErrorCode, LeaveGroup, LeaveGroupResponse, LeftMember, Response};
use crate::protocol::group::GroupState;
use crate::protocol::handler::CorrelationId;

impl Shard {
    pub(super) fn leave(
        &mut self,
        context: &mut HandlerContext<'_>,
        to: &CorrelationId,
        request: &LeaveGroup,
    ) {
        let group = &request.group_id;
        if self.with_group(group, context, |handler| handler.leave(to, request)).is_none() {
            let members = request.members.iter().map(|(member_id, instance)| LeftMember {
                member_id: member_id.clone(),
                group_instance_id: instance.clone(),
                error_code: ErrorCode::UnknownMemberId,
            });
            let left =
                LeaveGroupResponse { error_code: ErrorCode::None, members: members.collect() };
            let response = Response::LeaveGroup(left);
            respond_unknown_group(context, to, group, response);
        }
    }
}

impl GroupContext<'_, '_> {
    /// Removes all listed members, then starts or advances the rebalance once.
    pub(super) fn leave(&mut self, to: &CorrelationId, request: &LeaveGroup) {
        let mut members = Vec::new();
        for (member_id, group_instance_id) in &request.members {
            members.push(LeftMember {
                member_id: member_id.clone(),
                group_instance_id: group_instance_id.clone(),
                error_code: self.leave_one(member_id, group_instance_id.as_ref()),
            });
        }
        let any_left = members.iter().any(|left| left.error_code == ErrorCode::None);
        if any_left {
            match self.group.state() {
                GroupState::Stable | GroupState::CompletingRebalance => {
                    self.prepare_rebalance(rules::LEAVE)
                }
                GroupState::PreparingRebalance => self.complete_if_all_joined(),
                GroupState::Empty
                | GroupState::Dead
                | GroupState::Assigning
                | GroupState::Reconciling => {}
            }
        }
        let left = LeaveGroupResponse { error_code: ErrorCode::None, members };
        self.respond(to, Response::LeaveGroup(left), rules::LEAVE, Vec::new());
    }

    fn leave_one(&mut self, member: &Arc<str>, instance: Option<&Arc<str>>) -> ErrorCode {
        let id = if member.is_empty() {
            // An operator removes a static member by its instance id.
            match instance.and_then(|instance| self.group.static_members.get(instance)) {
                Some(id) => id.clone(),
                None => return ErrorCode::UnknownMemberId,
            }
        } else if self.group.pending.contains_key(member) {
            member.clone()
        } else {
            match self.validate_member(member, instance) {
                Ok(()) => member.clone(),
                Err(rejection) => return rejection.error,
            }
        };
        self.evict(&id, rules::LEAVE);
        ErrorCode::None
    }
}
