//! What members do between join phases: SyncGroup, Heartbeat, LeaveGroup, and falling silent.
//!
//! Source: apache/kafka 1eb7644, GroupMetadataManager.java.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::group::State;
use super::rules;
use super::turn::GroupContext;
use crate::protocol::api::{
    Bytes, ErrorCode, Identity, Joined, LeaveGroup, Left, LeftMember, Response, SyncGroup, Synced,
};
use crate::protocol::event::EventKind;
use crate::protocol::handler::{CorrelationId, Refusal};
use crate::protocol::rules::RuleRef;

impl GroupContext<'_, '_> {
    /// Validates the instance id, then the member id.
    pub(crate) fn identify(
        &self,
        member: &Arc<str>,
        instance: Option<&Arc<str>>,
    ) -> Result<(), Refusal> {
        let refuse = |error, name, value: &str| {
            let refusal = Refusal::new(error, rules::IDENTITY);
            Err(refusal.with(name, value))
        };
        if let Some(instance) = instance {
            match self.group.statics.get(instance) {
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
    pub(crate) fn verify(&self, who: &Identity) -> Result<(), Refusal> {
        self.identify(&who.member_id, who.group_instance_id.as_ref())?;
        if who.generation_id != self.group.generation {
            let refusal = Refusal::new(ErrorCode::IllegalGeneration, rules::GENERATION);
            return Err(refusal.with("generationId", self.group.generation.to_string()));
        }
        Ok(())
    }

    pub(crate) fn sync(&mut self, to: &CorrelationId, ask: &SyncGroup) {
        if let Err(refusal) = self.may_sync(ask) {
            let response = Response::SyncGroup(Synced::error(refusal.error));
            return self.answer(to, response, refusal.rule, refusal.inputs);
        }
        let member = &ask.who.member_id;
        if self.group.state() == State::Stable {
            self.synced(member);
            let response = Response::SyncGroup(self.assignment_of(member));
            return self.answer(to, response, rules::SYNC, Vec::new());
        }
        self.group
            .members
            .change(member, |member| member.sync = Some(to.clone()));
        let what = EventKind::Parked {
            request: to.name.clone(),
            api: "SyncGroup",
        };
        self.event(what, rules::SYNC);
        self.synced(member);
        if self.group.leader.as_ref() == Some(member) {
            self.assign(ask);
        }
    }

    fn may_sync(&self, ask: &SyncGroup) -> Result<(), Refusal> {
        if self.group.state() == State::Empty {
            return Err(Refusal::new(ErrorCode::UnknownMemberId, rules::SYNC));
        }
        self.verify(&ask.who)?;
        let differs = |asked: &Option<Arc<str>>, own: &Option<Arc<str>>| {
            asked.is_some() && own.is_some() && asked != own
        };
        if differs(&ask.protocol_type, &self.group.protocol_type)
            || differs(&ask.protocol_name, &self.group.protocol)
        {
            let own = self.group.protocol.as_deref().unwrap_or_default();
            let refusal =
                Refusal::new(ErrorCode::InconsistentGroupProtocol, rules::COMMON_PROTOCOL);
            return Err(refusal.with("protocolName", own));
        }
        match self.group.state() {
            State::CompletingRebalance | State::Stable => Ok(()),
            _ => Err(Refusal::new(ErrorCode::RebalanceInProgress, rules::SYNC)),
        }
    }

    fn synced(&mut self, member: &Arc<str>) {
        self.group.unsynced.remove(member);
        if self.group.unsynced.is_empty() {
            self.turn.out.timers.cancel(self.group.sync_timer.take());
        }
    }

    fn assignment_of(&self, member: &str) -> Synced {
        let member = self.group.members.get(member);
        Synced {
            error_code: ErrorCode::None,
            protocol_type: self.group.protocol_type.clone(),
            protocol_name: self.group.protocol.clone(),
            assignment: member
                .map(|member| member.assignment.clone())
                .unwrap_or_default(),
        }
    }

    /// Stores and distributes the leader's assignments. Omitted members get an empty one.
    fn assign(&mut self, ask: &SyncGroup) {
        let given: BTreeMap<&Arc<str>, &Bytes> = ask
            .assignments
            .iter()
            .map(|(id, bytes)| (id, bytes))
            .collect();
        for id in self.group.members.ids() {
            let assignment = given.get(&id).map(|bytes| Bytes::clone(bytes));
            self.group.members.change(&id, |member| {
                member.assignment = assignment.unwrap_or_default();
            });
        }
        self.store.put_group(self.group, self.group.assignments());
        for id in self.group.members.ids() {
            if self.release_sync(&id, self.assignment_of(&id), rules::SYNC) {
                self.restart_session(&id, None);
            }
        }
        self.transition(State::Stable, rules::SYNC);
    }

    /// Removes the members that have not sent SyncGroup in time, and rebalances.
    pub(crate) fn sync_deadline_over(&mut self) {
        self.group.sync_timer = None;
        let is_waiting = matches!(
            self.group.state(),
            State::CompletingRebalance | State::Stable
        );
        if !is_waiting || self.group.unsynced.is_empty() {
            return;
        }
        for id in std::mem::take(&mut self.group.unsynced) {
            self.drop_member(&id, rules::SYNC_DEADLINE);
        }
        self.prepare_rebalance(rules::SYNC_DEADLINE);
    }

    pub(crate) fn heartbeat(&mut self, to: &CorrelationId, who: &Identity) {
        if let Err(refusal) = self.verify(who) {
            let response = Response::Heartbeat(refusal.error);
            return self.answer(to, response, refusal.rule, refusal.inputs);
        }
        let error = match self.group.state() {
            State::Empty | State::Dead => ErrorCode::UnknownMemberId,
            State::PreparingRebalance => ErrorCode::RebalanceInProgress,
            State::CompletingRebalance | State::Stable => ErrorCode::None,
        };
        self.restart_session(&who.member_id, None);
        let response = Response::Heartbeat(error);
        self.answer(to, response, rules::HEARTBEAT, Vec::new());
    }

    /// Removes all listed members, then starts or advances the rebalance once.
    pub(crate) fn leave(&mut self, to: &CorrelationId, ask: &LeaveGroup) {
        let mut members = Vec::new();
        for (member_id, group_instance_id) in &ask.members {
            members.push(LeftMember {
                member_id: member_id.clone(),
                group_instance_id: group_instance_id.clone(),
                error_code: self.leave_one(member_id, group_instance_id.as_ref()),
            });
        }
        let somebody_left = members
            .iter()
            .any(|left| left.error_code == ErrorCode::None);
        if somebody_left {
            match self.group.state() {
                State::Stable | State::CompletingRebalance => self.prepare_rebalance(rules::LEAVE),
                State::PreparingRebalance => self.complete_if_all_joined(),
                State::Empty | State::Dead => {}
            }
        }
        let left = Left {
            error_code: ErrorCode::None,
            members,
        };
        self.answer(to, Response::LeaveGroup(left), rules::LEAVE, Vec::new());
    }

    fn leave_one(&mut self, member: &Arc<str>, instance: Option<&Arc<str>>) -> ErrorCode {
        let id = if member.is_empty() {
            // An operator removes a static member by its instance id.
            match instance.and_then(|instance| self.group.statics.get(instance)) {
                Some(id) => id.clone(),
                None => return ErrorCode::UnknownMemberId,
            }
        } else if self.group.pending.contains_key(member) {
            member.clone()
        } else {
            match self.identify(member, instance) {
                Ok(()) => member.clone(),
                Err(refusal) => return refusal.error,
            }
        };
        self.send_away(&id, rules::LEAVE);
        ErrorCode::None
    }

    /// Removes a member. Its pending JoinGroup fails with `UNKNOWN_MEMBER_ID`; its pending
    /// SyncGroup never gets a response.
    fn send_away(&mut self, id: &Arc<str>, rule: &'static RuleRef) {
        let start_anew = Joined::error(ErrorCode::UnknownMemberId, Arc::default());
        self.release_join(id, start_anew, rule);
        self.drop_member(id, rule);
    }

    /// Handles the session timeout of a member or pending member.
    pub(crate) fn session_over(&mut self, id: &Arc<str>) {
        if self.group.pending.contains_key(id) {
            self.drop_member(id, rules::PENDING_MEMBER);
        } else {
            match self.group.members.get(id) {
                Some(member) if !member.is_excused() => self.send_away(id, rules::SESSION),
                _ => return,
            }
            if matches!(
                self.group.state(),
                State::Stable | State::CompletingRebalance
            ) {
                return self.prepare_rebalance(rules::SESSION);
            }
        }
        // Unlike LeaveGroup, an expiry can also end the initial delay.
        if self.group.state() == State::PreparingRebalance && self.group.all_joined() {
            self.complete_join_phase();
        }
    }
}
