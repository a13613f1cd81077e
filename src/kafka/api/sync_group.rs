//! SyncGroup (API key 14), versions 0 to 5.
//!
//! v3 adds the instance id. v5 requires the protocol type and name.
//!
//! Not modelled: the time that storing the assignments takes.
//!
//! Source: apache/kafka 1eb7644, GroupMetadataManager.java `classicGroupSyncToClassicGroup`.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::no_group;
use crate::kafka::group::State;
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::kafka::turn::{GroupContext, HandlerContext};
use crate::protocol::api::{Bytes, ErrorCode, Request, Response, SyncGroup, Synced};
use crate::protocol::event::EventKind;
use crate::protocol::handler::{CorrelationId, InboundRequest, Refusal};

impl Shard {
    pub(super) fn sync(
        &mut self,
        turn: &mut HandlerContext<'_>,
        to: &CorrelationId,
        ask: &SyncGroup,
    ) {
        let group = &ask.group_id;
        if self.work(group, turn, |work| work.sync(to, ask)).is_none() {
            let response = Response::SyncGroup(Synced::error(ErrorCode::UnknownMemberId));
            no_group(turn, to, group, response);
        }
    }
}

impl GroupContext<'_, '_> {
    pub(super) fn sync(&mut self, to: &CorrelationId, ask: &SyncGroup) {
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
}

/// Returns whether a SyncGroup request omits the protocol type or name, which v5+ requires.
pub(super) fn lacks_protocol(ask: &InboundRequest) -> bool {
    match &ask.request {
        Request::SyncGroup(body) if ask.version >= 5 => {
            body.protocol_type.is_none() || body.protocol_name.is_none()
        }
        _ => false,
    }
}
