//! The rebalance state machine: initial delay, join phase, leader election and sync deadline.
//!
//! Source: Apache Kafka 4.4.0, GroupMetadataManager.java.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::context::{GroupContext, TimerKind};
use super::group::Member;
use super::rules;
use crate::protocol::api::{ErrorCode, SyncGroupResponse};
use crate::protocol::event::EventKind;
use crate::protocol::group::GroupState;
use crate::protocol::rules::RuleRef;

impl GroupContext<'_, '_> {
    /// Starts a rebalance, or tries to complete the join phase of the current one.
    pub(crate) fn rebalance_or_complete(&mut self, rule: &'static RuleRef) {
        if self.group.state().may_become(GroupState::PreparingRebalance) {
            self.prepare_rebalance(rule);
        } else {
            self.complete_if_all_joined();
        }
    }

    pub(crate) fn prepare_rebalance(&mut self, rule: &'static RuleRef) {
        if self.group.state() == GroupState::CompletingRebalance {
            self.cancel_syncs(ErrorCode::RebalanceInProgress, rules::REBALANCE);
        }
        self.group.unsynced = BTreeSet::new();
        self.context.out.timers.cancel(self.group.sync_timer.take());
        let is_initial = self.group.state() == GroupState::Empty;
        if is_initial {
            let delay = self.context.env.config.group_initial_rebalance_delay_ms;
            let rest = self.group.rebalance_timeout_ms().saturating_sub(delay);
            self.delay_join_phase(delay, rest);
        }
        self.transition(GroupState::PreparingRebalance, rule);
        if is_initial {
            return;
        }
        if self.group.all_joined() {
            self.complete_join_phase();
        } else {
            self.limit_join_phase(0, rules::REBALANCE);
        }
    }

    /// Clears all assignments and fails pending SyncGroup requests with `error`.
    pub(super) fn cancel_syncs(&mut self, error: ErrorCode, rule: &'static RuleRef) {
        for id in self.group.members.ids() {
            self.group.members.change(&id, |member| member.assignment = Arc::default());
            if self.complete_pending_sync(&id, SyncGroupResponse::error(error), rule) {
                self.restart_session(&id, None);
            }
        }
    }

    fn delay_join_phase(&mut self, step: u32, rest: u32) {
        let group = self.group.id.clone();
        self.end_join_phase_after(
            step,
            TimerKind::InitialDelay { group, step, rest },
            rules::INITIAL_DELAY,
        );
    }

    fn limit_join_phase(&mut self, at_least: u32, rule: &'static RuleRef) {
        let due = TimerKind::JoinPhase { group: self.group.id.clone() };
        let timeout = self.group.rebalance_timeout_ms().max(at_least);
        self.end_join_phase_after(timeout, due, rule);
    }

    fn end_join_phase_after(&mut self, ms: u32, due: TimerKind, rule: &'static RuleRef) {
        self.context.out.timers.cancel(self.group.join_timer.take());
        let timer = self.context.schedule(ms, due);
        self.group.join_timer = Some(timer);
        let by = timer.deadline();
        self.emit(EventKind::JoinPhaseEnds { by }, rule);
    }

    /// Extends the initial delay if a new member arrived and time remains. Otherwise completes the
    /// join phase.
    pub(crate) fn on_initial_delay_timeout(&mut self, step: u32, rest: u32) {
        if self.group.new_member_added && rest != 0 {
            self.group.new_member_added = false;
            let next = self.context.env.config.group_initial_rebalance_delay_ms.min(rest);
            self.delay_join_phase(next, rest.saturating_sub(step));
        } else {
            self.complete_join_phase();
        }
    }

    /// Completes the join phase once all members have joined, except during the initial delay.
    pub(crate) fn complete_if_all_joined(&mut self) {
        let is_ordinary =
            self.group.state() == GroupState::PreparingRebalance && !self.group.is_initial();
        if is_ordinary && self.group.all_joined() {
            self.complete_join_phase();
        }
    }

    pub(crate) fn complete_join_phase(&mut self) {
        self.context.out.timers.cancel(self.group.join_timer.take());
        let absent: Vec<_> = self
            .group
            .members
            .iter()
            .filter(|member| member.join.is_none() && member.instance.is_none())
            .map(|member| member.id.clone())
            .collect();
        for id in absent {
            self.drop_member(&id, rules::JOIN_PHASE);
        }
        if !self.group.members.is_empty() && !self.ensure_joined_leader() {
            // Only static members remain and none has rejoined, so wait for one or for their
            // sessions to expire. Wait at least 1 ms: with a zero timeout Kafka spins here, which
            // would stall virtual time.
            return self.limit_join_phase(1, rules::JOIN_PHASE);
        }
        self.group.generation = self.group.generation.wrapping_add(1);
        self.vote();
        self.group.subscribed = self.group.subscription();
        self.group.unsynced = BTreeSet::new();
        if self.group.members.is_empty() {
            self.transition(GroupState::Empty, rules::JOIN_PHASE);
            return self.store.put_group(self.group, BTreeMap::new());
        }
        self.transition(GroupState::CompletingRebalance, rules::JOIN_PHASE);
        for id in self.group.members.ids() {
            self.complete_pending_join(&id, self.join_response(&id), rules::JOIN_PHASE);
            self.restart_session(&id, None);
            self.group.members.change(&id, |member| member.is_new = false);
            self.group.unsynced.insert(id);
        }
        let due = TimerKind::SyncDeadline { group: self.group.id.clone() };
        let timer = self.context.schedule(self.group.rebalance_timeout_ms(), due);
        self.context.out.timers.cancel(self.group.sync_timer.replace(timer));
    }

    pub(super) fn vote(&mut self) {
        self.group.protocol = self.group.vote();
        if let Some(protocol) = self.group.protocol.clone() {
            self.emit(EventKind::ProtocolChosen { protocol }, rules::VOTE);
        }
    }

    /// Replaces a leader that has not rejoined with a member that has. Returns whether the group
    /// has a joined leader.
    fn ensure_joined_leader(&mut self) -> bool {
        let joined = |member: &&Member| member.join.is_some();
        let leader = self.group.leader.as_deref();
        if leader.and_then(|id| self.group.members.get(id)).filter(joined).is_some() {
            return true;
        }
        let Some(next) = self.group.members.iter().find(joined) else {
            return false;
        };
        let before = self.group.leader.replace(next.id.clone());
        self.emit_leader_change(before, rules::LEADER);
        true
    }

    /// Removes the members that have not sent SyncGroup in time, and rebalances.
    pub(crate) fn on_sync_timeout(&mut self) {
        self.group.sync_timer = None;
        let is_waiting =
            matches!(self.group.state(), GroupState::CompletingRebalance | GroupState::Stable);
        if !is_waiting || self.group.unsynced.is_empty() {
            return;
        }
        for id in std::mem::take(&mut self.group.unsynced) {
            self.drop_member(&id, rules::SYNC_DEADLINE);
        }
        self.prepare_rebalance(rules::SYNC_DEADLINE);
    }
}
