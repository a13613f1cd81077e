//! LeaveGroup (API key 13), versions 0 to 5.
//!
//! From v3, a request can remove several members, by member id or instance id.
//!
//! Not modelled: `reason`.
//!
//! Source: apache/kafka 1eb7644, GroupMetadataManager.java `classicGroupLeaveToClassicGroup`.

use std::sync::Arc;

use super::no_group;
use crate::kafka::group::State;
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::kafka::turn::{GroupContext, HandlerContext};
use crate::protocol::api::{ErrorCode, LeaveGroup, Left, LeftMember, Response};
use crate::protocol::handler::CorrelationId;

impl Shard {
    pub(super) fn leave(
        &mut self,
        turn: &mut HandlerContext<'_>,
        to: &CorrelationId,
        ask: &LeaveGroup,
    ) {
        let group = &ask.group_id;
        if self.work(group, turn, |work| work.leave(to, ask)).is_none() {
            let members = ask.members.iter().map(|(member_id, instance)| LeftMember {
                member_id: member_id.clone(),
                group_instance_id: instance.clone(),
                error_code: ErrorCode::UnknownMemberId,
            });
            let left = Left {
                error_code: ErrorCode::None,
                members: members.collect(),
            };
            let response = Response::LeaveGroup(left);
            no_group(turn, to, group, response);
        }
    }
}

impl GroupContext<'_, '_> {
    /// Removes all listed members, then starts or advances the rebalance once.
    pub(super) fn leave(&mut self, to: &CorrelationId, ask: &LeaveGroup) {
        let mut members = Vec::new();
        for (member_id, group_instance_id) in &ask.members {
            members.push(LeftMember {
                member_id: member_id.clone(),
                group_instance_id: group_instance_id.clone(),
                error_code: self.leave_one(member_id, group_instance_id.as_ref()),
            });
        }
        let somebody_left = members
            .iter()
            .any(|left| left.error_code == ErrorCode::None);
        if somebody_left {
            match self.group.state() {
                State::Stable | State::CompletingRebalance => self.prepare_rebalance(rules::LEAVE),
                State::PreparingRebalance => self.complete_if_all_joined(),
                State::Empty | State::Dead => {}
            }
        }
        let left = Left {
            error_code: ErrorCode::None,
            members,
        };
        self.answer(to, Response::LeaveGroup(left), rules::LEAVE, Vec::new());
    }

    fn leave_one(&mut self, member: &Arc<str>, instance: Option<&Arc<str>>) -> ErrorCode {
        let id = if member.is_empty() {
            // An operator removes a static member by its instance id.
            match instance.and_then(|instance| self.group.statics.get(instance)) {
                Some(id) => id.clone(),
                None => return ErrorCode::UnknownMemberId,
            }
        } else if self.group.pending.contains_key(member) {
            member.clone()
        } else {
            match self.identify(member, instance) {
                Ok(()) => member.clone(),
                Err(refusal) => return refusal.error,
            }
        };
        self.send_away(&id, rules::LEAVE);
        ErrorCode::None
    }
}
