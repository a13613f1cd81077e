//! Member validation, session expiry and removal.
//!
//! Source: kaas-rs/kaas 44f5471, group.rs.

use std::sync::Arc;

use super::group::State;
use super::rules;
use super::turn::GroupContext;
use crate::protocol::api::{ErrorCode, Identity, Response, Synced};
use crate::protocol::event::EventKind;
use crate::protocol::handler::Refusal;
use crate::protocol::rules::RuleRef;

impl GroupContext<'_, '_> {
    /// Checks the member id, then the generation. Returns the first failure.
    pub(super) fn stranger(&self, who: &Identity) -> Option<Refusal> {
        if !self.group.members.contains_key(&who.member_id) {
            let unknown = Refusal::new(ErrorCode::UnknownMemberId, rules::MEMBER);
            return Some(unknown.with("member", &*who.member_id));
        }
        let present = self.group.generation;
        let late = Refusal::new(ErrorCode::IllegalGeneration, rules::PRESENT_GENERATION);
        (who.generation_id != present).then(|| late.with("generation", present.to_string()))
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
    pub(super) fn remove(&mut self, id: &Arc<str>, rule: &'static RuleRef) -> bool {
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
