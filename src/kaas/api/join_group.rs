//! JoinGroup (API key 11), versions 0 to 9.
//!
//! Unlike Kafka, kaas admits unknown member ids, never returns `MEMBER_ID_REQUIRED` (KIP-394) and
//! does not replace static members (KIP-345). It does not validate the group id, session timeout,
//! group size or protocols.
//!
//! Not modelled: `reason`.
//!
//! Source: kaas-rs/kaas 44f5471, group.rs.

use std::sync::Arc;

use crate::base::cast::u64_of;
use crate::base::time::Millis;
use crate::kaas::coordinator::Broker;
use crate::kaas::group::{Member, State, Waiting};
use crate::kaas::rules;
use crate::kaas::turn::{Due, GroupContext, HandlerContext};
use crate::protocol::api::{ErrorCode, JoinGroup, Joined, Response};
use crate::protocol::event::EventKind;
use crate::protocol::handler::InboundRequest;
use crate::protocol::rules::RuleRef;

impl Broker {
    pub(super) fn handle_join_group(
        &mut self,
        turn: &mut HandlerContext<'_>,
        ask: &InboundRequest,
        body: &JoinGroup,
    ) {
        let group = &body.group_id;
        if !self.accepts(group) {
            let error = Joined::error(ErrorCode::NotCoordinator, body.member_id.clone());
            let response = Response::JoinGroup(error);
            return turn.answer(
                &ask.ticket,
                Some(group),
                response,
                rules::COORDINATES,
                Vec::new(),
            );
        }
        self.create(turn, group);
        self.work(turn, group, |work| work.join(ask, body));
    }
}

impl GroupContext<'_, '_> {
    /// Admits the member without validation and defers the response until the join phase ends.
    fn join(&mut self, ask: &InboundRequest, body: &JoinGroup) {
        let id = if body.member_id.is_empty() {
            self.turn.member_id()
        } else {
            body.member_id.clone()
        };
        let is_new = self.admit(&id, ask, body);
        self.call_members(is_new);
        let request = ask.ticket.clone();
        let api = "JoinGroup";
        let parked = EventKind::Parked {
            request: request.name.clone(),
            api,
        };
        self.event(parked, rules::JOIN);
        self.group.joins.push(Waiting {
            member: id,
            request,
        });
        let waiting = u64_of(self.group.joins.len());
        if self.group.generation > 0 && waiting >= u64_of(self.group.members.len()) {
            self.end_round(false);
        }
    }

    /// Adds or updates a member. Returns whether it is new.
    ///
    /// The session timer is set before the join timer, so it fires first if both have the same
    /// deadline.
    fn admit(&mut self, id: &Arc<str>, ask: &InboundRequest, body: &JoinGroup) -> bool {
        let known = self.group.members.get(id).map(|member| member.session);
        self.turn.out.timers.cancel(known);
        let session_timeout_ms = timeout_or_default(body.session_timeout_ms);
        let due = Due::Session {
            group: self.id.clone(),
            member: id.clone(),
        };
        let member = Member {
            instance: body.group_instance_id.clone(),
            client_id: ask.client_id.clone(),
            session_timeout_ms,
            rebalance_timeout_ms: timeout_or_default(body.rebalance_timeout_ms),
            protocols: body.protocols.clone(),
            session: self.turn.timer(session_timeout_ms, due),
        };
        self.group.members.insert(id.clone(), Arc::new(member));
        if !body.protocol_type.is_empty() {
            self.group.protocol_type = body.protocol_type.clone();
        }
        if known.is_none() {
            let member = id.clone();
            self.event(EventKind::MemberAdded { member }, rules::ANY_MEMBER);
        }
        known.is_none()
    }

    /// Starts a rebalance, or extends the initial delay for a new member.
    fn call_members(&mut self, is_new: bool) {
        let is_first = self.group.generation == 0;
        match self.group.state {
            State::Empty if is_first => {
                let longest = self.group.rebalance_timeout_ms();
                self.group.first_round_ends = self.turn.now + u64::from(longest);
                self.become_state(State::PreparingRebalance, rules::FIRST_LIFE);
                self.wait_for_newcomers();
            }
            State::PreparingRebalance if is_first && is_new => self.wait_for_newcomers(),
            State::PreparingRebalance => {}
            State::Empty => self.begin_round(rules::JOIN),
            State::CompletingRebalance | State::Stable => self.rebalance(rules::JOIN),
        }
    }

    fn wait_for_newcomers(&mut self) {
        let rest = self.group.first_round_ends.saturating_sub(self.turn.now);
        let wait = FIRST_DELAY_MS.min(u32::try_from(rest).unwrap_or(u32::MAX));
        self.restart_round(wait);
        let by: Millis = self.turn.now + u64::from(wait);
        self.event(EventKind::JoinPhaseEnds { by }, rules::FIRST_LIFE);
    }

    /// Fails the pending JoinGroup of a removed member.
    pub(crate) fn refuse_join(&mut self, waiting: Waiting, rule: &'static RuleRef) {
        self.answer(
            &waiting.request,
            removed_member_response(&waiting.member),
            rule,
            Vec::new(),
        );
    }
}

/// Builds the JoinGroup response for a removed member. Its generation is 0, while other errors use
/// -1.
fn removed_member_response(member: &Arc<str>) -> Response {
    Response::JoinGroup(Joined {
        generation_id: 0,
        ..Joined::error(ErrorCode::UnknownMemberId, member.clone())
    })
}

/// Replaces a zero or negative timeout with kaas' default of 30 s.
fn timeout_or_default(asked: i32) -> u32 {
    match u32::try_from(asked) {
        Ok(asked) if asked > 0 => asked,
        _ => 30_000,
    }
}

const FIRST_DELAY_MS: u32 = 3000;
