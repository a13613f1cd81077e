//! JoinGroup (API key 11), versions 2 to 9.
//!
//! Unlike Kafka, kaas admits unknown member ids, never returns `MEMBER_ID_REQUIRED` (KIP-394) and
//! does not replace static members (KIP-345). It does not validate the group id, session timeout,
//! group size or protocols.
//!
//! Not modelled: `reason`.
//!
//! Source: kaas-rs/kaas 44f5471, group.rs.

use crate::kaas::INITIAL_DELAY_MS;
use std::sync::Arc;

use crate::base::cast::u64_of;
use crate::base::time::Millis;
use crate::kaas::context::{GroupContext, HandlerContext, TimerKind};
use crate::kaas::coordinator::Broker;
use crate::kaas::group::{Member, PendingRequest, State};
use crate::kaas::rules;
use crate::protocol::api::{ApiKey, ErrorCode, JoinGroup, JoinGroupResponse, Response};
use crate::protocol::event::EventKind;
use crate::protocol::handler::InboundRequest;
use crate::protocol::rules::RuleRef;

impl Broker {
    pub(super) fn handle_join_group(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        body: &JoinGroup,
    ) {
        let group = &body.group_id;
        if !self.accepts(group) {
            let error = JoinGroupResponse::error(ErrorCode::NotCoordinator, body.member_id.clone());
            let response = Response::JoinGroup(error);
            return context.respond(
                &request.correlation_id,
                Some(group),
                response,
                rules::COORDINATES,
                Vec::new(),
            );
        }
        self.create(context, group);
        let id = if body.member_id.is_empty() {
            self.new_member_id(context)
        } else {
            body.member_id.clone()
        };
        self.with_group(context, group, |handler| handler.join(id, request, body));
    }

    /// Generates a member id. kaas writes the principal, which is empty without authentication, and
    /// the process's counter with its lowest byte first.
    fn new_member_id(&mut self, context: &mut HandlerContext<'_>) -> Arc<str> {
        let Some(first) = context.env.first_member_id else {
            let (unique, _) = context.out.random();
            return format!("ANONYMOUS-{unique:016x}").into();
        };
        let counter = first.wrapping_add(self.member_ids_issued);
        self.member_ids_issued += 1;
        format!("-{:016x}", counter.swap_bytes()).into()
    }
}

impl GroupContext<'_, '_> {
    /// Admits the member without validation and defers the response until the join phase ends.
    fn join(&mut self, id: Arc<str>, request: &InboundRequest, body: &JoinGroup) {
        let is_new = self.admit(&id, request, body);
        self.rebalance_on_join(is_new);
        let request = request.correlation_id.clone();
        let api = ApiKey::JoinGroup;
        let parked = EventKind::Parked { request: request.name.clone(), api };
        self.emit(parked, rules::JOIN);
        self.group.joins.push(PendingRequest { member: id, request });
        let waiting = u64_of(self.group.joins.len());
        if self.group.generation > 0 && waiting >= u64_of(self.group.members.len()) {
            self.complete_join_phase(false);
        }
    }

    /// Adds or updates a member. Returns whether it is new.
    ///
    /// The session timer is set before the join timer, so it fires first if both have the same
    /// deadline.
    fn admit(&mut self, id: &Arc<str>, request: &InboundRequest, body: &JoinGroup) -> bool {
        let known = self.group.members.get(id).map(|member| member.session);
        self.context.out.timers.cancel(known);
        let session_timeout_ms = timeout_or_default(body.session_timeout_ms);
        let due = TimerKind::Session { group: self.id.clone(), member: id.clone() };
        let member = Member {
            instance: body.group_instance_id.clone(),
            client_id: request.client_id.clone(),
            session_timeout_ms,
            rebalance_timeout_ms: timeout_or_default(body.rebalance_timeout_ms),
            protocols: body.protocols.clone(),
            session: self.context.schedule(session_timeout_ms, due),
        };
        self.group.members.insert(id.clone(), Arc::new(member));
        if !body.protocol_type.is_empty() {
            self.group.protocol_type = body.protocol_type.clone();
        }
        if known.is_none() {
            let member = id.clone();
            self.emit(EventKind::MemberAdded { member }, rules::ANY_MEMBER_ID);
        }
        known.is_none()
    }

    /// Starts a rebalance, or extends the initial delay for a new member.
    fn rebalance_on_join(&mut self, is_new: bool) {
        let is_first = self.group.generation == 0;
        match self.group.state {
            State::Empty if is_first => {
                let longest = self.group.rebalance_timeout_ms();
                self.group.initial_delay_deadline = self.context.now + u64::from(longest);
                self.transition(State::PreparingRebalance, rules::INITIAL_DELAY);
                self.extend_initial_delay();
            }
            State::PreparingRebalance if is_first && is_new => self.extend_initial_delay(),
            State::PreparingRebalance => {}
            State::Empty => self.start_join_phase(rules::JOIN),
            State::CompletingRebalance | State::Stable => self.rebalance(rules::JOIN),
        }
    }

    fn extend_initial_delay(&mut self) {
        let rest = self.group.initial_delay_deadline.saturating_sub(self.context.now);
        let wait = INITIAL_DELAY_MS.min(u32::try_from(rest).unwrap_or(u32::MAX));
        self.reset_join_timer(wait);
        let by: Millis = self.context.now + u64::from(wait);
        self.emit(EventKind::JoinPhaseEnds { by }, rules::INITIAL_DELAY);
    }

    /// Fails the pending JoinGroup of a removed member.
    pub(crate) fn reject_join(&mut self, waiting: PendingRequest, rule: &'static RuleRef) {
        self.respond(&waiting.request, removed_member_response(&waiting.member), rule, Vec::new());
    }
}

/// Builds the JoinGroup response for a removed member. Its generation is 0, while other errors use
/// -1.
fn removed_member_response(member: &Arc<str>) -> Response {
    Response::JoinGroup(JoinGroupResponse {
        generation_id: 0,
        ..JoinGroupResponse::error(ErrorCode::UnknownMemberId, member.clone())
    })
}

/// Replaces a zero or negative timeout with kaas' default of 30 s.
fn timeout_or_default(requested: i32) -> u32 {
    match u32::try_from(requested) {
        Ok(requested) if requested > 0 => requested,
        _ => 30_000,
    }
}
