//! Starts and completes the join phase of a rebalance, which kaas calls a round.
//!
//! Source: kaas-rs/kaas 44f5471, group.rs.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::context::GroupContext;
use super::group::State;
use super::rules;
use crate::base::cast::u64_of;
use crate::base::collect::Collect;
use crate::protocol::api::{ApiKey, ErrorCode, JoinGroupResponse, Response, SyncGroupResponse};
use crate::protocol::event::EventKind;
use crate::protocol::rules::RuleRef;

impl GroupContext<'_, '_> {
    /// Fails pending SyncGroup requests and starts a rebalance.
    pub(crate) fn rebalance(&mut self, rule: &'static RuleRef) {
        for waiting in std::mem::take(&mut self.group.syncs) {
            let refused =
                Response::SyncGroup(SyncGroupResponse::error(ErrorCode::RebalanceInProgress));
            self.respond(&waiting.request, refused, rule, Vec::new());
        }
        self.start_join_phase(rule);
    }

    /// Starts a join phase limited by the longest rebalance timeout of any member.
    pub(super) fn start_join_phase(&mut self, rule: &'static RuleRef) {
        self.transition(State::PreparingRebalance, rule);
        self.reset_join_timer(self.group.rebalance_timeout_ms());
    }

    /// Completes the join phase. The sender of the first pending JoinGroup becomes leader. On
    /// timeout, dynamic members that have not rejoined are removed.
    pub(crate) fn complete_join_phase(&mut self, timed_out: bool) {
        self.context.out.timers.cancel(self.group.join_timer.take());
        if self.group.joins.is_empty() {
            return self.emit(EventKind::RoundWithoutTimer, rules::EMPTY_TIMER);
        }
        let present: BTreeSet<Arc<str>> =
            self.group.joins.iter().map(|join| join.member.clone()).into_set();
        if timed_out {
            self.evict_all_but(&present);
        }
        for forgotten in std::mem::take(&mut self.group.syncs) {
            let what = EventKind::RequestForgotten {
                request: forgotten.request.name,
                api: ApiKey::SyncGroup,
            };
            self.emit(what, rules::FORGOTTEN_SYNC);
        }
        self.group.generation += 1;
        self.group.protocol = self.group.common_protocol();
        let leader = self.group.joins.first().map(|join| join.member.clone());
        self.group.leader = leader.unwrap_or_default();
        self.group.assignments = std::collections::BTreeMap::new();
        let rule = self.join_phase_rule(u64_of(present.len()));
        self.transition(State::CompletingRebalance, rule);
        let (member, protocol) = (self.group.leader.clone(), self.group.protocol.clone());
        self.emit(EventKind::LeaderChosen { member }, rule);
        self.emit(EventKind::ProtocolChosen { protocol }, rule);
        let members = self.group.leader_member_list();
        self.group.joined_members = Arc::from(members.as_slice());
        for waiting in std::mem::take(&mut self.group.joins) {
            let leads = waiting.member == self.group.leader;
            let joined = JoinGroupResponse {
                error_code: ErrorCode::None,
                generation_id: self.group.generation,
                protocol_type: Some(self.group.protocol_type.clone()),
                protocol_name: Some(self.group.protocol.clone()),
                leader: self.group.leader.clone(),
                skip_assignment: false,
                member_id: waiting.member,
                members: if leads { members.clone() } else { Vec::new() },
            };
            self.respond(&waiting.request, Response::JoinGroup(joined), rule, Vec::new());
        }
    }

    fn evict_all_but(&mut self, present: &BTreeSet<Arc<str>>) {
        let members = self.group.members.iter();
        let absent =
            members.filter(|(id, member)| member.instance.is_none() && !present.contains(*id));
        let absent: Vec<_> = absent.map(|(id, _)| id.clone()).collect();
        for member in absent {
            if let Some(gone) = self.group.members.remove(&member) {
                self.context.out.timers.cancel(Some(gone.session));
                self.emit(EventKind::MemberRemoved { member }, rules::EVICTION);
            }
        }
    }

    /// Returns the rule that best explains the outcome, given the number of distinct members that
    /// joined.
    fn join_phase_rule(&self, distinct_members: u64) -> &'static RuleRef {
        if !self.group.members.contains_key(&self.group.leader) {
            rules::NON_MEMBER_LEADS
        } else if self.group.protocol.is_empty() {
            rules::NO_PROTOCOL
        } else if distinct_members < u64_of(self.group.joins.len()) {
            rules::COUNTED_TWICE
        } else {
            rules::JOIN_PHASE
        }
    }
}
