//! LeaveGroup (API key 13), versions 0 to 5.
//!
//! From v3, a request can remove several members and reports an error for each. Unlike Kafka, kaas
//! cannot remove a member by instance id, and leaving an unknown group succeeds.
//!
//! Not modelled: `reason`.
//!
//! Source: kaas-rs/kaas 44f5471, group.rs.

use crate::kaas::context::{GroupContext, HandlerContext};
use crate::kaas::coordinator::Broker;
use crate::kaas::group::State;
use crate::kaas::rules;
use crate::protocol::api::{ErrorCode, LeaveGroup, LeaveGroupResponse, LeftMember, Response};
use crate::protocol::handler::{CorrelationId, InboundRequest};

impl Broker {
    pub(super) fn handle_leave_group(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        body: &LeaveGroup,
    ) {
        let (to, group) = (&request.correlation_id, &body.group_id);
        let (error_code, rule) = if !self.accepts(group) {
            (ErrorCode::NotCoordinator, rules::COORDINATES)
        } else if self
            .with_group(context, group, |handler| handler.leave(to, request.version, body))
        {
            return;
        } else {
            (ErrorCode::None, rules::LEAVE_GROUP)
        };
        let response = Response::LeaveGroup(LeaveGroupResponse { error_code, members: Vec::new() });
        context.respond(to, Some(group), response, rule, Vec::new());
    }
}

impl GroupContext<'_, '_> {
    /// Removes members by member id. Before v3, an unknown id is not reported as an error. A Stable
    /// group rebalances even if no member was removed.
    fn leave(&mut self, to: &CorrelationId, version: i16, request: &LeaveGroup) {
        let mut rule = rules::LEAVE_GROUP;
        let mut members = Vec::new();
        for (member, instance) in &request.members {
            let found = self.remove(member, rules::LEAVE_GROUP);
            if !found && member.is_empty() && instance.is_some() {
                rule = rules::NO_INSTANCES;
            }
            members.push(LeftMember {
                member_id: member.clone(),
                group_instance_id: instance.clone(),
                error_code: if found || version < 3 {
                    ErrorCode::None
                } else {
                    ErrorCode::UnknownMemberId
                },
            });
        }
        if self.group.state == State::Stable {
            rule = rules::NON_MEMBER_LEAVES;
            self.rebalance(rule);
        }
        let left = LeaveGroupResponse { error_code: ErrorCode::None, members };
        self.respond(to, Response::LeaveGroup(left), rule, Vec::new());
    }
}
