//! Member validation, session expiry and removal.
//!
//! Source: kaas-rs/kaas 44f5471, group.rs.

use std::sync::Arc;

use super::context::GroupContext;
use super::group::State;
use super::rules;
use crate::protocol::api::{ErrorCode, Identity, Response, SyncGroupResponse};
use crate::protocol::event::EventKind;
use crate::protocol::handler::Rejection;
use crate::protocol::rules::RuleRef;

impl GroupContext<'_, '_> {
    /// Checks the member id, then the generation. Returns the first failure.
    pub(super) fn validate_member(&self, who: &Identity) -> Option<Rejection> {
        if !self.group.members.contains_key(&who.member_id) {
            let unknown = Rejection::new(ErrorCode::UnknownMemberId, rules::MEMBER);
            return Some(unknown.with("member", &*who.member_id));
        }
        let present = self.group.generation;
        let late = Rejection::new(ErrorCode::IllegalGeneration, rules::PRESENT_GENERATION);
        (who.generation_id != present).then(|| late.with("generation", present.to_string()))
    }

    /// Removes a member whose session has timed out.
    pub(crate) fn expire_session(&mut self, member: &Arc<str>) {
        let waits = self.group.joins.iter().any(|join| join.member == *member);
        let rule = if waits { rules::SESSION_WHILE_WAITING } else { rules::SESSION_TIMEOUT };
        self.remove(member, rule);
    }

    /// Removes a member and returns whether it existed. Only its first pending JoinGroup gets a
    /// response; a pending SyncGroup stays pending.
    pub(super) fn remove(&mut self, id: &Arc<str>, rule: &'static RuleRef) -> bool {
        let Some(member) = self.group.members.remove(id) else {
            return false;
        };
        self.context.out.timers.cancel(Some(member.session));
        let has_pending_syncs =
            self.group.state == State::CompletingRebalance && !self.group.syncs.is_empty();
        let gone = EventKind::MemberRemoved { member: id.clone() };
        self.emit(gone, if has_pending_syncs { rules::FOLLOWERS_WAIT } else { rule });
        let waiting = self.group.joins.iter().position(|join| join.member == *id);
        if let Some(index) = waiting {
            let waiting = self.group.joins.remove(index);
            self.reject_join(waiting, rule);
        }
        if self.group.members.is_empty() {
            self.transition(State::Empty, rule);
        } else if self.group.state == State::Stable {
            self.rebalance(rule);
        }
        true
    }

    /// Fails all pending requests and cancels all timers before the group is dropped.
    pub(crate) fn relinquish(&mut self, rule: &'static RuleRef) {
        for join in std::mem::take(&mut self.group.joins) {
            self.reject_join(join, rule);
        }
        for sync in std::mem::take(&mut self.group.syncs) {
            let refused =
                Response::SyncGroup(SyncGroupResponse::error(ErrorCode::RebalanceInProgress));
            self.respond(&sync.request, refused, rule, Vec::new());
        }
        self.context.out.timers.cancel(self.group.join_timer);
        for member in self.group.members.values() {
            self.context.out.timers.cancel(Some(member.session));
        }
    }
}
