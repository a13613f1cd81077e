//! SyncGroup (API key 14), versions 0 to 5.
//!
//! Unlike Kafka, kaas has no SyncGroup deadline, does not validate the instance id or protocol, and
//! lets the leader replace the assignments of a Stable group.
//!
//! Source: kaas-rs/kaas 44f5471, group.rs.

use std::sync::Arc;

use crate::kaas::coordinator::Broker;
use crate::kaas::group::{State, Waiting};
use crate::kaas::rules;
use crate::kaas::turn::{GroupContext, HandlerContext};
use crate::protocol::api::{ErrorCode, Response, SyncGroup, Synced};
use crate::protocol::event::EventKind;
use crate::protocol::handler::{CorrelationId, InboundRequest};

impl Broker {
    pub(super) fn handle_sync_group(
        &mut self,
        turn: &mut HandlerContext<'_>,
        ask: &InboundRequest,
        body: &SyncGroup,
    ) {
        let (to, group) = (&ask.ticket, &body.group_id);
        let (error_code, rule) = if !self.accepts(group) {
            (ErrorCode::NotCoordinator, rules::COORDINATES)
        } else if self.work(turn, group, |work| work.sync(to, body)) {
            return;
        } else {
            (ErrorCode::UnknownMemberId, rules::MEMBER)
        };
        let response = Response::SyncGroup(Synced::error(error_code));
        turn.answer(to, Some(group), response, rule, Vec::new());
    }
}

impl GroupContext<'_, '_> {
    /// Stores the leader's assignments, or returns a follower's assignment once it is available.
    fn sync(&mut self, to: &CorrelationId, ask: &SyncGroup) {
        let member = &ask.who.member_id;
        if let Some(refusal) = self.stranger(&ask.who) {
            let error = Response::SyncGroup(Synced::error(refusal.error));
            return self.answer(to, error, refusal.rule, refusal.inputs);
        }
        let leads = *member == self.group.leader;
        match self.group.state {
            State::PreparingRebalance | State::Empty => {
                let error = Response::SyncGroup(Synced::error(ErrorCode::RebalanceInProgress));
                return self.answer(to, error, rules::ASSIGN, Vec::new());
            }
            State::CompletingRebalance if !leads => {
                let what = EventKind::Parked {
                    request: to.name.clone(),
                    api: "SyncGroup",
                };
                self.event(what, rules::ASSIGN);
                self.group.syncs.push(Waiting {
                    member: member.clone(),
                    request: to.clone(),
                });
                return;
            }
            State::CompletingRebalance | State::Stable => {}
        }
        if leads {
            self.group.assignments = ask.assignments.iter().cloned().collect();
            self.become_state(State::Stable, rules::ASSIGN);
        }
        self.answer_sync(member, to);
        for waiting in std::mem::take(&mut self.group.syncs) {
            self.answer_sync(&waiting.member, &waiting.request);
        }
    }

    /// Responds with the member's assignment for this generation, even if the member has since
    /// left.
    fn answer_sync(&mut self, member: &Arc<str>, to: &CorrelationId) {
        let own = self.group.assignments.get(member).cloned();
        let synced = Synced {
            error_code: ErrorCode::None,
            protocol_type: Some(self.group.protocol_type.clone()),
            protocol_name: Some(self.group.protocol.clone()),
            assignment: own.unwrap_or_default(),
        };
        self.answer(to, Response::SyncGroup(synced), rules::ASSIGN, Vec::new());
    }
}
