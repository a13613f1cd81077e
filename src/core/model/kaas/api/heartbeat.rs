//! Heartbeat (API key 12), versions 0 to 4.
//!
//! Unlike Kafka, kaas returns `REBALANCE_IN_PROGRESS` in CompletingRebalance and does not validate
//! the instance id.
//!
//! Source: kaas-rs/kaas 44f5471, group.rs.

use std::sync::Arc;

use crate::base::messages::Arg;
use crate::kaas::context::{GroupContext, HandlerContext, TimerKind};
use crate::kaas::coordinator::Broker;
use crate::kaas::group::State;
use crate::kaas::rules;
use crate::protocol::api::{ErrorCode, Heartbeat, Identity, Response};
use crate::protocol::handler::{CorrelationId, InboundRequest};

impl Broker {
    pub(super) fn handle_heartbeat(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        body: &Heartbeat,
    ) {
        let (to, group) = (&request.correlation_id, &body.group_id);
        let (error_code, rule) = if !self.accepts(group) {
            (ErrorCode::NotCoordinator, rules::COORDINATES)
        } else if self.with_group(context, group, |handler| handler.heartbeat(to, &body.who)) {
            return;
        } else {
            (ErrorCode::UnknownMemberId, rules::MEMBER)
        };
        let response = Response::Heartbeat(error_code);
        context.respond(to, Some(group), response, rule, Vec::new());
    }
}

impl GroupContext<'_, '_> {
    /// Restarts the member's session timer, even if the response is `REBALANCE_IN_PROGRESS`.
    fn heartbeat(&mut self, to: &CorrelationId, who: &Identity) {
        if let Some(rejection) = self.validate_member(who) {
            let error = Response::Heartbeat(rejection.error);
            return self.respond(to, error, rejection.rule, rejection.inputs);
        }
        self.renew_session(&who.member_id);
        let error = match self.group.state {
            State::Stable => ErrorCode::None,
            _ => ErrorCode::RebalanceInProgress,
        };
        let inputs = vec![("state", Arg::from(self.group.state.as_str()))];
        self.respond(to, Response::Heartbeat(error), rules::HEARTBEAT, inputs);
    }

    fn renew_session(&mut self, id: &Arc<str>) {
        let Some(member) = self.group.members.get_mut(id).map(Arc::make_mut) else {
            return;
        };
        let due = || TimerKind::Session { group: self.id.clone(), member: id.clone() };
        let timeout = member.session_timeout_ms;
        let deadline = self.context.now + u64::from(timeout);
        let moved = self.context.out.timers.reschedule(member.session, deadline);
        member.session = moved.unwrap_or_else(|| self.context.schedule(timeout, due()));
    }
}
