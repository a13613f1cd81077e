//! SyncGroup, Heartbeat and LeaveGroup, and the end of a membership.
//!
//! Source: kaas-rs/kaas 44f5471, group.rs.

use std::sync::Arc;

use super::group::{State, Waiting};
use super::rules;
use super::turn::{Due, GroupContext};
use crate::base::messages::Arg;
use crate::protocol::api::{
    ErrorCode, Identity, LeaveGroup, Left, LeftMember, Response, SyncGroup, Synced,
};
use crate::protocol::event::EventKind;
use crate::protocol::handler::{CorrelationId, Refusal};
use crate::protocol::rules::RuleRef;

impl GroupContext<'_, '_> {
    /// Stores the leader's assignments, or returns a follower's assignment once it is available.
    pub(crate) fn sync(&mut self, to: &CorrelationId, ask: &SyncGroup) {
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

    /// Restarts the member's session timer, even if the response is `REBALANCE_IN_PROGRESS`.
    pub(crate) fn heartbeat(&mut self, to: &CorrelationId, who: &Identity) {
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

    /// Checks the member id, then the generation. Returns the first failure.
    fn stranger(&self, who: &Identity) -> Option<Refusal> {
        if !self.group.members.contains_key(&who.member_id) {
            let unknown = Refusal::new(ErrorCode::UnknownMemberId, rules::MEMBER);
            return Some(unknown.with("member", &*who.member_id));
        }
        let present = self.group.generation;
        let late = Refusal::new(ErrorCode::IllegalGeneration, rules::PRESENT_GENERATION);
        (who.generation_id != present).then(|| late.with("generation", present.to_string()))
    }

    /// Removes members by member id. Before v3, an unknown id is not reported as an error. A Stable
    /// group rebalances even if no member was removed.
    pub(crate) fn leave(&mut self, to: &CorrelationId, version: i16, ask: &LeaveGroup) {
        let mut rule = rules::LEAVE_GROUP;
        let mut members = Vec::new();
        for (member, instance) in &ask.members {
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
            rule = rules::STRANGER_LEAVES;
            self.rebalance(rule);
        }
        let left = Left {
            error_code: ErrorCode::None,
            members,
        };
        self.answer(to, Response::LeaveGroup(left), rule, Vec::new());
    }

    /// Removes a member whose session has timed out.
    pub(crate) fn session_over(&mut self, member: &Arc<str>) {
        let waits = self.group.joins.iter().any(|join| join.member == *member);
        let rule = if waits {
            rules::SESSION_WHILE_WAITING
        } else {
            rules::SESSION_TIMEOUT
        };
        self.remove(member, rule);
    }

    /// Removes a member and returns whether it existed. Only its first pending JoinGroup gets a
    /// response; a pending SyncGroup stays pending.
    fn remove(&mut self, id: &Arc<str>, rule: &'static RuleRef) -> bool {
        let Some(member) = self.group.members.remove(id) else {
            return false;
        };
        self.turn.out.timers.cancel(Some(member.session));
        let is_owed =
            self.group.state == State::CompletingRebalance && !self.group.syncs.is_empty();
        let gone = EventKind::MemberRemoved { member: id.clone() };
        self.event(gone, if is_owed { rules::FOLLOWERS_WAIT } else { rule });
        let waiting = self.group.joins.iter().position(|join| join.member == *id);
        if let Some(index) = waiting {
            let waiting = self.group.joins.remove(index);
            self.refuse_join(waiting, rule);
        }
        if self.group.members.is_empty() {
            self.become_state(State::Empty, rule);
        } else if self.group.state == State::Stable {
            self.rebalance(rule);
        }
        true
    }

    /// Fails all pending requests and cancels all timers before the group is dropped.
    pub(crate) fn relinquish(&mut self, rule: &'static RuleRef) {
        for join in std::mem::take(&mut self.group.joins) {
            self.refuse_join(join, rule);
        }
        for sync in std::mem::take(&mut self.group.syncs) {
            let refused = Response::SyncGroup(Synced::error(ErrorCode::RebalanceInProgress));
            self.answer(&sync.request, refused, rule, Vec::new());
        }
        self.turn.out.timers.cancel(self.group.round);
        for member in self.group.members.values() {
            self.turn.out.timers.cancel(Some(member.session));
        }
    }
}
