//! SyncGroup (API key 14), versions 0 to 5.
//!
//! v3 adds the instance id. v5 requires the protocol type and name.
//!
//! Not modelled: the time that storing the assignments takes.
//!
//! Source: Apache Kafka 4.4.0, GroupMetadataManager.java `classicGroupSyncToClassicGroup`.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::respond_unknown_group;
use crate::base::collect::Collect;
use crate::kafka::context::{GroupContext, HandlerContext};
use crate::kafka::replication::{Deferred, WriteResult};
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::protocol::api::{
    ApiKey, Bytes, ErrorCode, Request, Response, SyncGroup, SyncGroupResponse,
};
use crate::protocol::event::EventKind;
use crate::protocol::group::GroupState;
use crate::protocol::handler::{CorrelationId, InboundRequest, Rejection};

impl Shard {
    pub(super) fn sync(
        &mut self,
        context: &mut HandlerContext<'_>,
        to: &CorrelationId,
        request: &SyncGroup,
    ) {
        let group = &request.group_id;
        if self.with_group(group, context, |handler| handler.sync(to, request)).is_none() {
            let response =
                Response::SyncGroup(SyncGroupResponse::error(ErrorCode::UnknownMemberId));
            respond_unknown_group(context, to, group, response);
        }
    }
}

impl GroupContext<'_, '_> {
    pub(super) fn sync(&mut self, to: &CorrelationId, request: &SyncGroup) {
        if let Err(rejection) = self.validate_sync(request) {
            let response = Response::SyncGroup(SyncGroupResponse::error(rejection.error));
            return self.respond(to, response, rejection.rule, rejection.inputs);
        }
        let member = &request.who.member_id;
        if self.group.state() == GroupState::Stable {
            self.mark_synced(member);
            let response = Response::SyncGroup(self.assignment_of(member));
            return self.respond(to, response, rules::SYNC, Vec::new());
        }
        self.group.members.change(member, |member| member.sync = Some(to.clone()));
        let what = EventKind::Parked { request: to.name.clone(), api: ApiKey::SyncGroup };
        self.emit(what, rules::SYNC);
        self.mark_synced(member);
        if self.group.leader.as_ref() == Some(member) {
            self.assign(request);
        }
    }

    fn validate_sync(&self, request: &SyncGroup) -> Result<(), Rejection> {
        if self.group.state() == GroupState::Empty {
            return Err(Rejection::new(ErrorCode::UnknownMemberId, rules::SYNC));
        }
        self.validate_generation(&request.who)?;
        let differs = |requested: &Option<Arc<str>>, own: &Option<Arc<str>>| {
            requested.is_some() && own.is_some() && requested != own
        };
        if differs(&request.protocol_type, &self.group.protocol_type)
            || differs(&request.protocol_name, &self.group.protocol)
        {
            let own = self.group.protocol.as_deref().unwrap_or_default();
            let rejection =
                Rejection::new(ErrorCode::InconsistentGroupProtocol, rules::COMMON_PROTOCOL);
            return Err(rejection.with("protocolName", own));
        }
        match self.group.state() {
            GroupState::CompletingRebalance | GroupState::Stable => Ok(()),
            _ => Err(Rejection::new(ErrorCode::RebalanceInProgress, rules::SYNC)),
        }
    }

    fn mark_synced(&mut self, member: &Arc<str>) {
        self.group.unsynced.remove(member);
        if self.group.unsynced.is_empty() {
            self.context.out.timers.cancel(self.group.sync_timer.take());
        }
    }

    fn assignment_of(&self, member: &str) -> SyncGroupResponse {
        let member = self.group.members.get(member);
        SyncGroupResponse {
            error_code: ErrorCode::None,
            protocol_type: self.group.protocol_type.clone(),
            protocol_name: self.group.protocol.clone(),
            assignment: member.map(|member| member.assignment.clone()).unwrap_or_default(),
        }
    }

    /// Stores the leader's assignments.
    fn assign(&mut self, request: &SyncGroup) {
        let assignments: BTreeMap<_, _> = request.assignments.iter().cloned().into_map();
        let generation = self.group.generation;
        self.store.put_group(self.group, assignments.clone());
        if self.store.has_uncommitted() {
            self.context.defer(Deferred::Assignments {
                group: self.group.id.clone(),
                generation,
                assignments,
            });
        } else {
            self.on_assignments_written(generation, &assignments, Ok(()));
        }
    }

    /// Distributes the assignments, or rebalances if the write failed. Omitted members get an empty one.
    pub(in crate::kafka) fn on_assignments_written(
        &mut self,
        generation: i32,
        assignments: &BTreeMap<Arc<str>, Bytes>,
        result: WriteResult,
    ) {
        if self.group.state() != GroupState::CompletingRebalance
            || self.group.generation != generation
        {
            return;
        }
        if let Err(error) = result {
            self.cancel_syncs(error, rules::MIN_ISR);
            return self.prepare_rebalance(rules::MIN_ISR);
        }
        for id in self.group.members.ids() {
            self.group.members.change(&id, |member| {
                member.assignment = assignments.get(&id).cloned().unwrap_or_default();
            });
            if self.complete_pending_sync(&id, self.assignment_of(&id), rules::SYNC) {
                self.restart_session(&id, None);
            }
        }
        self.transition(GroupState::Stable, rules::SYNC);
    }
}

/// Returns whether a SyncGroup request omits the protocol type or name, which v5+ requires.
pub(super) fn lacks_protocol(request: &InboundRequest) -> bool {
    match &request.body {
        Request::SyncGroup(body) if request.version >= 5 => {
            body.protocol_type.is_none() || body.protocol_name.is_none()
        }
        _ => false,
    }
}
