//! SyncGroup (API key 14), versions 0 to 5.
//!
//! Unlike Kafka, kaas has no SyncGroup deadline, does not validate the instance id or protocol, and
//! lets the leader replace the assignments of a Stable group.
//!
//! Source: kaas-rs/kaas 44f5471, group.rs.

use std::sync::Arc;

use crate::base::collect::Collect;
use crate::kaas::context::{GroupContext, HandlerContext};
use crate::kaas::coordinator::Broker;
use crate::kaas::group::{PendingRequest, State};
use crate::kaas::rules;
use crate::protocol::api::{ApiKey, ErrorCode, Response, SyncGroup, SyncGroupResponse};
use crate::protocol::event::EventKind;
use crate::protocol::handler::{CorrelationId, InboundRequest};

impl Broker {
    pub(super) fn handle_sync_group(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        body: &SyncGroup,
    ) {
        let (to, group) = (&request.correlation_id, &body.group_id);
        let (error_code, rule) = if !self.accepts(group) {
            (ErrorCode::NotCoordinator, rules::COORDINATES)
        } else if self.with_group(context, group, |handler| handler.sync(to, body)) {
            return;
        } else {
            (ErrorCode::UnknownMemberId, rules::MEMBER)
        };
        let response = Response::SyncGroup(SyncGroupResponse::error(error_code));
        context.respond(to, Some(group), response, rule, Vec::new());
    }
}

impl GroupContext<'_, '_> {
    /// Stores the leader's assignments, or returns a follower's assignment once it is available.
    fn sync(&mut self, to: &CorrelationId, request: &SyncGroup) {
        let member = &request.who.member_id;
        if let Some(rejection) = self.validate_member(&request.who) {
            let error = Response::SyncGroup(SyncGroupResponse::error(rejection.error));
            return self.respond(to, error, rejection.rule, rejection.inputs);
        }
        let leads = *member == self.group.leader;
        match self.group.state {
            State::PreparingRebalance | State::Empty => {
                let error =
                    Response::SyncGroup(SyncGroupResponse::error(ErrorCode::RebalanceInProgress));
                return self.respond(to, error, rules::ASSIGN, Vec::new());
            }
            State::CompletingRebalance if !leads => {
                let what = EventKind::Parked { request: to.name.clone(), api: ApiKey::SyncGroup };
                self.emit(what, rules::ASSIGN);
                self.group
                    .syncs
                    .push(PendingRequest { member: member.clone(), request: to.clone() });
                return;
            }
            State::CompletingRebalance | State::Stable => {}
        }
        if leads {
            self.group.assignments = request.assignments.iter().cloned().into_map();
            self.transition(State::Stable, rules::ASSIGN);
        }
        self.respond_with_assignment(member, to);
        for waiting in std::mem::take(&mut self.group.syncs) {
            self.respond_with_assignment(&waiting.member, &waiting.request);
        }
    }

    /// Responds with the member's assignment for this generation, even if the member has since
    /// left.
    fn respond_with_assignment(&mut self, member: &Arc<str>, to: &CorrelationId) {
        let own = self.group.assignments.get(member).cloned();
        let synced = SyncGroupResponse {
            error_code: ErrorCode::None,
            protocol_type: Some(self.group.protocol_type.clone()),
            protocol_name: Some(self.group.protocol.clone()),
            assignment: own.unwrap_or_default(),
        };
        self.respond(to, Response::SyncGroup(synced), rules::ASSIGN, Vec::new());
    }
}
