//! JoinGroup, and the rounds in which members join.
//!
//! Source: kaas-rs/kaas 44f5471, group.rs.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::group::{Member, State, Waiting};
use super::rules;
use super::turn::{Due, GroupContext};
use crate::base::cast::u64_of;
use crate::base::time::Millis;
use crate::protocol::api::{ErrorCode, JoinGroup, Joined, Response, Synced};
use crate::protocol::event::EventKind;
use crate::protocol::handler::InboundRequest;
use crate::protocol::rules::RuleRef;

impl GroupContext<'_, '_> {
    /// Admits the member without validation and defers the response until the join phase ends.
    pub(crate) fn join(&mut self, ask: &InboundRequest, body: &JoinGroup) {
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

    /// Fails pending SyncGroup requests and starts a rebalance.
    pub(crate) fn rebalance(&mut self, rule: &'static RuleRef) {
        for waiting in std::mem::take(&mut self.group.syncs) {
            let refused = Response::SyncGroup(Synced::error(ErrorCode::RebalanceInProgress));
            self.answer(&waiting.request, refused, rule, Vec::new());
        }
        self.begin_round(rule);
    }

    /// Starts a join phase limited by the longest rebalance timeout of any member.
    fn begin_round(&mut self, rule: &'static RuleRef) {
        self.become_state(State::PreparingRebalance, rule);
        self.restart_round(self.group.rebalance_timeout_ms());
    }

    /// Completes the join phase. The sender of the first pending JoinGroup becomes leader. On
    /// timeout, dynamic members that have not rejoined are removed.
    pub(crate) fn end_round(&mut self, at_timer: bool) {
        self.turn.out.timers.cancel(self.group.round.take());
        if self.group.joins.is_empty() {
            return self.event(EventKind::RoundWithoutTimer, rules::EMPTY_TIMER);
        }
        let present: BTreeSet<Arc<str>> = self
            .group
            .joins
            .iter()
            .map(|join| join.member.clone())
            .collect();
        if at_timer {
            self.evict_all_but(&present);
        }
        for forgotten in std::mem::take(&mut self.group.syncs) {
            let what = EventKind::RequestForgotten {
                request: forgotten.request.name,
                api: "SyncGroup",
            };
            self.event(what, rules::FORGOTTEN_SYNC);
        }
        self.group.generation += 1;
        self.group.protocol = self.group.common_protocol();
        let leader = self.group.joins.first().map(|join| join.member.clone());
        self.group.leader = leader.unwrap_or_default();
        self.group.assignments = std::collections::BTreeMap::new();
        let rule = self.rule_of_round(u64_of(present.len()));
        self.become_state(State::CompletingRebalance, rule);
        let (member, protocol) = (self.group.leader.clone(), self.group.protocol.clone());
        self.event(EventKind::LeaderChosen { member }, rule);
        self.event(EventKind::ProtocolChosen { protocol }, rule);
        let members = self.group.for_leader();
        self.group.told = Arc::from(members.as_slice());
        for waiting in std::mem::take(&mut self.group.joins) {
            let leads = waiting.member == self.group.leader;
            let joined = Joined {
                error_code: ErrorCode::None,
                generation_id: self.group.generation,
                protocol_type: Some(self.group.protocol_type.clone()),
                protocol_name: Some(self.group.protocol.clone()),
                leader: self.group.leader.clone(),
                skip_assignment: false,
                member_id: waiting.member,
                members: if leads { members.clone() } else { Vec::new() },
            };
            self.answer(
                &waiting.request,
                Response::JoinGroup(joined),
                rule,
                Vec::new(),
            );
        }
    }

    fn evict_all_but(&mut self, present: &BTreeSet<Arc<str>>) {
        let members = self.group.members.iter();
        let absent =
            members.filter(|(id, member)| member.instance.is_none() && !present.contains(*id));
        let absent: Vec<_> = absent.map(|(id, _)| id.clone()).collect();
        for member in absent {
            if let Some(gone) = self.group.members.remove(&member) {
                self.turn.out.timers.cancel(Some(gone.session));
                self.event(EventKind::MemberRemoved { member }, rules::EVICTION);
            }
        }
    }

    /// Returns the rule that best explains the outcome, given the number of distinct members that
    /// joined.
    fn rule_of_round(&self, different: u64) -> &'static RuleRef {
        if !self.group.members.contains_key(&self.group.leader) {
            rules::STRANGER_LEADS
        } else if self.group.protocol.is_empty() {
            rules::NO_PROTOCOL
        } else if different < u64_of(self.group.joins.len()) {
            rules::COUNTED_TWICE
        } else {
            rules::ROUND
        }
    }

    /// Fails the pending JoinGroup of a removed member.
    pub(crate) fn refuse_join(&mut self, waiting: Waiting, rule: &'static RuleRef) {
        self.answer(&waiting.request, refused(&waiting.member), rule, Vec::new());
    }
}

/// Builds the JoinGroup response for a removed member. Its generation is 0, while other errors use
/// -1.
fn refused(member: &Arc<str>) -> Response {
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
