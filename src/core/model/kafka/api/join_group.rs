//! JoinGroup (API key 11), versions 0 to 9.
//!
//! - v1 adds the rebalance timeout.
//! - v4 makes a new dynamic member rejoin with an issued id (KIP-394).
//! - v5 adds static membership (KIP-345).
//! - v9 lets a restarted static leader skip the assignment (KIP-814).
//!
//! Not modelled: `reason`.
//!
//! Source: Apache Kafka 4.4.0, GroupMetadataManager.java `classicGroupJoin` and its callees.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::respond_unknown_group;
use crate::kafka::config::NEW_MEMBER_JOIN_TIMEOUT_MS;
use crate::kafka::context::{GroupContext, HandlerContext, TimerKind};
use crate::kafka::group::{Group, Member};
use crate::kafka::replication::{Deferred, WriteResult};
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::protocol::api::{
    ApiKey, ErrorCode, JoinGroup, JoinGroupResponse, Response, SyncGroupResponse,
};
use crate::protocol::event::EventKind;
use crate::protocol::group::GroupState;
use crate::protocol::handler::{CorrelationId, Rejection};
use crate::protocol::rules::RuleRef;

/// A JoinGroup request with its header fields.
pub(super) struct JoinRequest<'j> {
    pub(crate) correlation_id: CorrelationId,
    pub(crate) version: i16,
    pub(crate) client_id: &'j Arc<str>,
    pub(crate) body: &'j JoinGroup,
}

/// A static member's restart in a Stable group, which is undone if its record is not committed.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct StaticReplacement {
    request: CorrelationId,
    version: i16,
    old: Member,
    id: Arc<str>,
    leader_before: Arc<str>,
}

impl Shard {
    pub(super) fn join(&mut self, context: &mut HandlerContext<'_>, request: &JoinRequest<'_>) {
        let (group, member) = (&request.body.group_id, &request.body.member_id);
        if self.group(group).is_none() {
            if !member.is_empty() {
                let error = JoinGroupResponse::error(ErrorCode::UnknownMemberId, member.clone());
                return respond_unknown_group(
                    context,
                    &request.correlation_id,
                    group,
                    Response::JoinGroup(error),
                );
            }
            self.create(context, group);
            // The new group is persisted even if the join is then rejected.
            let empty = Group::new(group.clone(), Some(context.unix_ms));
            self.store.put_group(&empty, BTreeMap::new());
        }
        self.with_group(group, context, |handler| handler.join(request));
    }
}

impl GroupContext<'_, '_> {
    pub(super) fn join(&mut self, request: &JoinRequest<'_>) {
        let member = &request.body.member_id;
        if !self.has_capacity_for(member) {
            // The rejected member also loses its membership or pending id.
            self.drop_member(member, rules::MAX_SIZE);
            let rejection = Rejection::new(ErrorCode::GroupMaxSizeReached, rules::MAX_SIZE);
            let limit = self.context.env.config.group_max_size;
            return self.reject_join(request, "", rejection.with("limit", limit));
        }
        if !self.group.supports(&request.body.protocol_type, &request.body.protocols) {
            let known = self.group.protocol_type.as_deref().unwrap_or_default();
            let rejection =
                Rejection::new(ErrorCode::InconsistentGroupProtocol, rules::COMMON_PROTOCOL)
                    .with("protocolType", known);
            return self.reject_join(request, member, rejection);
        }
        if member.is_empty() {
            self.join_new(request);
        } else {
            self.join_known(request);
        }
    }

    /// Sends an error response that carries the member id `member`.
    fn reject_join(&mut self, request: &JoinRequest<'_>, member: &str, rejection: Rejection) {
        let response =
            Response::JoinGroup(JoinGroupResponse::error(rejection.error, Arc::from(member)));
        self.respond(&request.correlation_id, response, rejection.rule, rejection.inputs);
    }

    fn has_capacity_for(&self, member: &str) -> bool {
        let (members, max) =
            (&self.group.members, u64::from(self.context.env.config.group_max_size));
        let known = members.get(member);
        match self.group.state() {
            GroupState::PreparingRebalance => {
                known.is_some_and(|known| known.join.is_some()) || members.joining() < max
            }
            GroupState::CompletingRebalance | GroupState::Stable => {
                known.is_some() || members.len() < max
            }
            GroupState::Empty
            | GroupState::Dead
            | GroupState::Assigning
            | GroupState::Reconciling => true,
        }
    }

    fn join_new(&mut self, request: &JoinRequest<'_>) {
        let name = request.body.group_instance_id.as_ref().unwrap_or(request.client_id);
        let id = self.context.new_member_id(name);
        if let Some(instance) = &request.body.group_instance_id {
            return match self.group.static_members.get(instance).cloned() {
                Some(old) => self.replace_static(request, &old, &id),
                None => self.add_member(request, id),
            };
        }
        if request.version < MEMBER_ID_REQUIRED_SINCE {
            return self.add_member(request, id);
        }
        let due = TimerKind::Session { group: self.group.id.clone(), member: id.clone() };
        let timeout = u32::try_from(request.body.session_timeout_ms).unwrap_or_default();
        let timer = self.context.schedule(timeout, due);
        self.group.pending.insert(id.clone(), timer);
        let given = EventKind::MemberIdGiven { member: id.clone() };
        self.emit(given, rules::MEMBER_ID_REQUIRED);
        let rejection = Rejection::new(ErrorCode::MemberIdRequired, rules::MEMBER_ID_REQUIRED);
        self.reject_join(request, &id, rejection);
    }

    fn join_known(&mut self, request: &JoinRequest<'_>) {
        let (id, instance) = (&request.body.member_id, &request.body.group_instance_id);
        if self.group.pending.contains_key(id) {
            if instance.is_some() {
                // Kafka throws on a pending static member and maps the exception to this error.
                let rejection =
                    Rejection::new(ErrorCode::UnknownServerError, rules::PENDING_MEMBER);
                return self.reject_join(request, "", rejection);
            }
            return self.add_member(request, id.clone());
        }
        if let Err(rejection) = self.validate_member(id, instance.as_ref()) {
            return self.reject_join(request, id, rejection);
        }
        let is_leader = self.group.leader.as_ref() == Some(id);
        let is_same = self
            .group
            .members
            .get(id)
            .is_some_and(|member| member.protocols == request.body.protocols);
        match self.group.state() {
            GroupState::CompletingRebalance if is_same => {
                self.respond_with_generation(request, is_leader)
            }
            GroupState::Stable if is_same && !is_leader => {
                self.respond_with_generation(request, false)
            }
            GroupState::PreparingRebalance
            | GroupState::CompletingRebalance
            | GroupState::Stable => {
                self.update_member(id, request);
                self.rebalance_or_complete(rules::REJOIN);
            }
            GroupState::Empty
            | GroupState::Dead
            | GroupState::Assigning
            | GroupState::Reconciling => {
                let rejection = Rejection::new(ErrorCode::UnknownMemberId, rules::REJOIN);
                self.reject_join(request, id, rejection);
            }
        }
    }

    /// Responds with the current generation to a member whose metadata has not changed.
    fn respond_with_generation(&mut self, request: &JoinRequest<'_>, with_members: bool) {
        let mut joined = self.join_response(&request.body.member_id);
        if !with_members {
            joined.members = Vec::new();
        }
        self.respond(
            &request.correlation_id,
            Response::JoinGroup(joined),
            rules::REJOIN,
            Vec::new(),
        );
    }

    /// Builds a successful JoinGroup response. The leader's includes the member list.
    pub(crate) fn join_response(&self, member: &Arc<str>) -> JoinGroupResponse {
        let is_leader = self.group.leader.as_ref() == Some(member);
        JoinGroupResponse {
            error_code: ErrorCode::None,
            generation_id: self.group.generation,
            protocol_type: self.group.protocol_type.clone(),
            protocol_name: self.group.protocol.clone(),
            leader: self.group.leader.clone().unwrap_or_default(),
            skip_assignment: false,
            member_id: member.clone(),
            members: if is_leader { self.group.leader_member_list() } else { Vec::new() },
        }
    }

    fn add_member(&mut self, request: &JoinRequest<'_>, id: Arc<str>) {
        if self.group.state() == GroupState::PreparingRebalance && self.group.is_initial() {
            self.group.new_member_added = true;
        }
        let pending = self.group.pending.get(&id).copied();
        self.context.out.timers.cancel(pending);
        let member = Member {
            id: id.clone(),
            instance: request.body.group_instance_id.clone(),
            client_id: request.client_id.clone(),
            rebalance_timeout_ms: request.body.rebalance_timeout_ms,
            session_timeout_ms: request.body.session_timeout_ms,
            protocols: request.body.protocols.clone(),
            assignment: Arc::default(),
            join: Some(request.correlation_id.clone()),
            sync: None,
            is_new: true,
            timer: None,
        };
        self.group.add(member, &request.body.protocol_type);
        self.emit(EventKind::MemberAdded { member: id.clone() }, rules::NEW_MEMBER);
        self.emit_deferred(request, rules::NEW_MEMBER);
        // A new member cannot heartbeat yet, but must expire if its client has given up.
        self.restart_session(&id, Some(NEW_MEMBER_JOIN_TIMEOUT_MS));
        self.rebalance_or_complete(rules::NEW_MEMBER);
    }

    fn update_member(&mut self, id: &Arc<str>, request: &JoinRequest<'_>) {
        self.group.members.change(id, |member| {
            member.protocols = request.body.protocols.clone();
            member.rebalance_timeout_ms = request.body.rebalance_timeout_ms;
            member.session_timeout_ms = request.body.session_timeout_ms;
            // An earlier pending JoinGroup is replaced and never gets a response.
            member.join = Some(request.correlation_id.clone());
        });
        self.emit_deferred(request, rules::REJOIN);
    }

    fn emit_deferred(&mut self, request: &JoinRequest<'_>, rule: &'static RuleRef) {
        let what = EventKind::Parked {
            request: request.correlation_id.name.clone(),
            api: ApiKey::JoinGroup,
        };
        self.emit(what, rule);
    }

    fn replace_static(&mut self, request: &JoinRequest<'_>, old: &Arc<str>, id: &Arc<str>) {
        let leader_before = self.group.leader.clone().unwrap_or_default();
        self.fence(old);
        let Some(old) = self.group.members.get(old).cloned() else {
            return;
        };
        // This uses the previous session timeout. The new one applies when the timer next restarts.
        self.rename_member(&old.id, id, rules::STATIC_REPLACEMENT);
        self.update_member(id, request);
        match self.group.state() {
            GroupState::Stable if self.group.vote() == self.group.protocol => {
                self.store.put_group(self.group, self.group.assignments());
                let replacement = StaticReplacement {
                    request: request.correlation_id.clone(),
                    version: request.version,
                    old,
                    id: id.clone(),
                    leader_before,
                };
                if self.store.has_uncommitted() {
                    self.context
                        .defer(Deferred::StaticReplacement(self.group.id.clone(), replacement));
                } else {
                    self.on_replacement_written(&replacement, Ok(()));
                }
            }
            GroupState::Stable | GroupState::CompletingRebalance => {
                self.prepare_rebalance(rules::STATIC_REPLACEMENT);
            }
            _ => self.complete_if_all_joined(),
        }
    }

    fn rename_member(&mut self, old: &Arc<str>, id: &Arc<str>, rule: &'static RuleRef) {
        let Some(replaced) = self.group.replace(old, id) else {
            return;
        };
        self.context.out.timers.cancel(replaced);
        let what = EventKind::MemberReplaced { old: old.clone(), member: id.clone() };
        self.emit(what, rule);
        self.restart_session(id, None);
    }

    pub(in crate::kafka) fn on_replacement_written(
        &mut self,
        replacement: &StaticReplacement,
        result: WriteResult,
    ) {
        if let Err(error) = result {
            return self.undo_replacement(replacement, error);
        }
        let id = &replacement.id;
        let mut joined = self.join_response(id);
        if replacement.version < SKIP_ASSIGNMENT_SINCE {
            // A restarted leader sees its previous id as the leader's, so it acts as a follower.
            joined.leader.clone_from(&replacement.leader_before);
            joined.members = Vec::new();
        } else {
            joined.skip_assignment = self.group.leader.as_ref() == Some(id);
        }
        self.complete_pending_join(id, joined, rules::STATIC_REPLACEMENT);
    }

    fn undo_replacement(&mut self, replacement: &StaticReplacement, error_code: ErrorCode) {
        let StaticReplacement { old, id, .. } = replacement;
        self.group.members.change(id, |member| {
            member.protocols = old.protocols.clone();
            member.rebalance_timeout_ms = old.rebalance_timeout_ms;
            member.session_timeout_ms = old.session_timeout_ms;
            member.join = None;
        });
        self.fence(id);
        self.rename_member(id, &old.id, rules::MIN_ISR);
        let failed = JoinGroupResponse {
            error_code,
            leader: replacement.leader_before.clone(),
            ..self.join_response(&Arc::default())
        };
        self.respond_once(&replacement.request, Response::JoinGroup(failed), rules::MIN_ISR);
    }

    /// Fails the pending requests of a replaced static member with `FENCED_INSTANCE_ID`.
    fn fence(&mut self, old: &Arc<str>) {
        let error = ErrorCode::FencedInstanceId;
        self.complete_pending_join(
            old,
            JoinGroupResponse::error(error, old.clone()),
            rules::STATIC_REPLACEMENT,
        );
        self.complete_pending_sync(old, SyncGroupResponse::error(error), rules::STATIC_REPLACEMENT);
    }
}

/// The first version in which a new dynamic member gets `MEMBER_ID_REQUIRED` (KIP-394).
pub(crate) const MEMBER_ID_REQUIRED_SINCE: i16 = 4;

/// The first version with the `skip_assignment` flag (KIP-814).
const SKIP_ASSIGNMENT_SINCE: i16 = 9;
