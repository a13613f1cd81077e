//! Member validation, deferred responses, session expiry and removal.
//!
//! Source: Apache Kafka 4.4.0, GroupMetadataManager.java.

use std::sync::Arc;

use super::context::GroupContext;
use super::rules;
use crate::protocol::api::{ErrorCode, Identity, JoinGroupResponse, Response, SyncGroupResponse};
use crate::protocol::event::EventKind;
use crate::protocol::group::GroupState;
use crate::protocol::handler::{CorrelationId, Rejection};
use crate::protocol::rules::RuleRef;

impl GroupContext<'_, '_> {
    /// Validates the instance id, then the member id.
    pub(crate) fn validate_member(
        &self,
        member: &Arc<str>,
        instance: Option<&Arc<str>>,
    ) -> Result<(), Rejection> {
        let refuse = |error, name, value: &str| {
            let rejection = Rejection::new(error, rules::IDENTITY);
            Err(rejection.with(name, value))
        };
        if let Some(instance) = instance {
            match self.group.static_members.get(instance) {
                None => return refuse(ErrorCode::UnknownMemberId, "groupInstanceId", instance),
                Some(known) if known != member => {
                    return refuse(ErrorCode::FencedInstanceId, "knownAs", known);
                }
                Some(_) => {}
            }
        }
        if self.group.members.get(member).is_none() {
            return refuse(ErrorCode::UnknownMemberId, "memberId", member);
        }
        Ok(())
    }

    /// Validates the member's identity, then its generation.
    pub(crate) fn validate_generation(&self, who: &Identity) -> Result<(), Rejection> {
        self.validate_member(&who.member_id, who.group_instance_id.as_ref())?;
        if who.generation_id != self.group.generation {
            let rejection = Rejection::new(ErrorCode::IllegalGeneration, rules::GENERATION);
            return Err(rejection.with("generationId", self.group.generation.to_string()));
        }
        Ok(())
    }

    /// Responds to a member's pending JoinGroup, if there is one.
    pub(crate) fn complete_pending_join(
        &mut self,
        member: &str,
        joined: JoinGroupResponse,
        rule: &'static RuleRef,
    ) {
        let parked = self.group.members.change(member, |member| member.join.take());
        if let Some(parked) = parked.flatten() {
            self.respond_once(&parked, Response::JoinGroup(joined), rule);
        }
    }

    /// Responds to a member's pending SyncGroup. Returns whether there was one.
    pub(crate) fn complete_pending_sync(
        &mut self,
        member: &str,
        synced: SyncGroupResponse,
        rule: &'static RuleRef,
    ) -> bool {
        let parked = self.group.members.change(member, |member| member.sync.take());
        let Some(parked) = parked.flatten() else {
            return false;
        };
        self.respond_once(&parked, Response::SyncGroup(synced), rule);
        true
    }

    /// Responds to a pending request, unless its write timeout has done so.
    pub(super) fn respond_once(
        &mut self,
        to: &CorrelationId,
        response: Response,
        rule: &'static RuleRef,
    ) {
        if self.context.out.is_in_flight(to) {
            self.respond(to, response, rule, Vec::new());
        }
    }

    /// Handles the session timeout of a member or pending member.
    pub(crate) fn expire_session(&mut self, id: &Arc<str>) {
        if self.group.pending.contains_key(id) {
            self.drop_member(id, rules::PENDING_MEMBER);
        } else {
            match self.group.members.get(id) {
                Some(member) if !member.is_kept_alive() => self.evict(id, rules::SESSION),
                _ => return,
            }
            if matches!(self.group.state(), GroupState::Stable | GroupState::CompletingRebalance) {
                return self.prepare_rebalance(rules::SESSION);
            }
        }
        // Unlike LeaveGroup, an expiry can also end the initial delay.
        if self.group.state() == GroupState::PreparingRebalance && self.group.all_joined() {
            self.complete_join_phase();
        }
    }

    /// Removes a member. Its pending JoinGroup fails with `UNKNOWN_MEMBER_ID`; its pending
    /// SyncGroup never gets a response.
    pub(super) fn evict(&mut self, id: &Arc<str>, rule: &'static RuleRef) {
        let response = JoinGroupResponse::error(ErrorCode::UnknownMemberId, Arc::default());
        self.complete_pending_join(id, response, rule);
        self.drop_member(id, rule);
    }

    /// Removes a member or pending member and cancels its timer.
    pub(crate) fn drop_member(&mut self, id: &Arc<str>, rule: &'static RuleRef) {
        let pending = self.group.pending.get(id).copied();
        let leader = self.group.leader.clone();
        let removed = self.group.remove(id);
        if pending.is_none() && removed.is_none() {
            return;
        }
        let timer = removed.and_then(|member| member.timer);
        self.context.out.timers.cancel(pending.or(timer));
        self.emit(EventKind::MemberRemoved { member: id.clone() }, rule);
        self.emit_leader_change(leader, rule);
    }

    pub(super) fn emit_leader_change(&mut self, before: Option<Arc<str>>, rule: &'static RuleRef) {
        if let Some(member) = self.group.leader.clone().filter(|now| before.as_ref() != Some(now)) {
            self.emit(EventKind::LeaderChosen { member }, rule);
        }
    }
}
