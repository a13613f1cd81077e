//! Heartbeat (API key 12), versions 0 to 4.
//!
//! Unlike Kafka, kaas returns `REBALANCE_IN_PROGRESS` in CompletingRebalance and does not validate
//! the instance id.
//!
//! Source: kaas-rs/kaas 44f5471, group.rs.

use std::sync::Arc;

use crate::base::messages::Arg;
use crate::kaas::coordinator::Broker;
use crate::kaas::group::State;
use crate::kaas::rules;
use crate::kaas::turn::{Due, GroupContext, HandlerContext};
use crate::protocol::api::{ErrorCode, Heartbeat, Identity, Response};
use crate::protocol::handler::{CorrelationId, InboundRequest};

impl Broker {
    pub(super) fn handle_heartbeat(
        &mut self,
        turn: &mut HandlerContext<'_>,
        ask: &InboundRequest,
        body: &Heartbeat,
    ) {
        let (to, group) = (&ask.ticket, &body.group_id);
        let (error_code, rule) = if !self.accepts(group) {
            (ErrorCode::NotCoordinator, rules::COORDINATES)
        } else if self.work(turn, group, |work| work.heartbeat(to, &body.who)) {
            return;
        } else {
            (ErrorCode::UnknownMemberId, rules::MEMBER)
        };
        let response = Response::Heartbeat(error_code);
        turn.answer(to, Some(group), response, rule, Vec::new());
    }
}

impl GroupContext<'_, '_> {
    /// Restarts the member's session timer, even if the response is `REBALANCE_IN_PROGRESS`.
    fn heartbeat(&mut self, to: &CorrelationId, who: &Identity) {
        if let Some(refusal) = self.stranger(who) {
            let error = Response::Heartbeat(refusal.error);
            return self.answer(to, error, refusal.rule, refusal.inputs);
        }
        self.renew_session(&who.member_id);
        let error = match self.group.state {
            State::Stable => ErrorCode::None,
            _ => ErrorCode::RebalanceInProgress,
        };
        let inputs = vec![("state", Arg::from(self.group.state.as_str()))];
        self.answer(to, Response::Heartbeat(error), rules::BEAT, inputs);
    }

    fn renew_session(&mut self, id: &Arc<str>) {
        let due = Due::Session {
            group: self.id.clone(),
            member: id.clone(),
        };
        if let Some(member) = self.group.members.get_mut(id).map(Arc::make_mut) {
            self.turn.out.timers.cancel(Some(member.session));
            member.session = self.turn.timer(member.session_timeout_ms, due);
        }
    }
}
