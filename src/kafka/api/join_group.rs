//! JoinGroup (API key 11), versions 0 to 9.
//!
//! - v1 adds the rebalance timeout.
//! - v4 makes a new dynamic member rejoin with an issued id (KIP-394).
//! - v5 adds static membership (KIP-345).
//! - v9 lets a restarted static leader skip the assignment (KIP-814).
//!
//! Not modelled: `reason`, and joining a group that uses the consumer protocol (KIP-848).
//!
//! Source: apache/kafka 1eb7644, GroupMetadataManager.java `classicGroupJoin` and its callees.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::no_group;
use crate::kafka::config::NEW_MEMBER_JOIN_TIMEOUT_MS;
use crate::kafka::group::{Group, Member, State};
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::kafka::turn::{Due, GroupContext, HandlerContext};
use crate::protocol::api::{ErrorCode, JoinGroup, Joined, Response, Synced};
use crate::protocol::event::EventKind;
use crate::protocol::handler::{CorrelationId, Refusal};
use crate::protocol::rules::RuleRef;

/// A JoinGroup request with its header fields.
pub(super) struct Join<'j> {
    pub(crate) ticket: CorrelationId,
    pub(crate) version: i16,
    pub(crate) client_id: &'j Arc<str>,
    pub(crate) body: &'j JoinGroup,
}

impl Shard {
    pub(super) fn join(&mut self, turn: &mut HandlerContext<'_>, ask: &Join<'_>) {
        let (group, member) = (&ask.body.group_id, &ask.body.member_id);
        if self.group(group).is_none() {
            if !member.is_empty() {
                let error = Joined::error(ErrorCode::UnknownMemberId, member.clone());
                return no_group(turn, &ask.ticket, group, Response::JoinGroup(error));
            }
            self.create(turn, group);
            // The new group is persisted even if the join is then rejected.
            let empty = Group::new(group.clone(), Some(turn.wall));
            self.store.put_group(&empty, BTreeMap::new());
        }
        self.work(group, turn, |work| work.join(ask));
    }
}

impl GroupContext<'_, '_> {
    pub(super) fn join(&mut self, ask: &Join<'_>) {
        let member = &ask.body.member_id;
        if !self.has_seat(member) {
            // The rejected member also loses its membership or pending id.
            self.drop_member(member, rules::MAX_SIZE);
            let refusal = Refusal::new(ErrorCode::GroupMaxSizeReached, rules::MAX_SIZE);
            let limit = self.turn.place.config.group_max_size;
            return self.refuse_join(ask, "", refusal.with("limit", limit));
        }
        if !self
            .group
            .supports(&ask.body.protocol_type, &ask.body.protocols)
        {
            let known = self.group.protocol_type.as_deref().unwrap_or_default();
            let refusal =
                Refusal::new(ErrorCode::InconsistentGroupProtocol, rules::COMMON_PROTOCOL)
                    .with("protocolType", known);
            return self.refuse_join(ask, member, refusal);
        }
        if member.is_empty() {
            self.join_new(ask);
        } else {
            self.join_known(ask);
        }
    }

    /// Sends an error response that carries the member id `member`.
    fn refuse_join(&mut self, ask: &Join<'_>, member: &str, refusal: Refusal) {
        let response = Response::JoinGroup(Joined::error(refusal.error, Arc::from(member)));
        self.answer(&ask.ticket, response, refusal.rule, refusal.inputs);
    }

    fn has_seat(&self, member: &str) -> bool {
        let (members, max) = (
            &self.group.members,
            u64::from(self.turn.place.config.group_max_size),
        );
        let known = members.get(member);
        match self.group.state() {
            State::Empty | State::Dead => true,
            State::PreparingRebalance => {
                known.is_some_and(|known| known.join.is_some()) || members.joining() < max
            }
            State::CompletingRebalance | State::Stable => known.is_some() || members.len() < max,
        }
    }

    fn join_new(&mut self, ask: &Join<'_>) {
        let name = ask.body.group_instance_id.as_ref().unwrap_or(ask.client_id);
        let id = self.turn.member_id(name);
        if let Some(instance) = &ask.body.group_instance_id {
            return match self.group.statics.get(instance).cloned() {
                Some(old) => self.replace_static(ask, &old, &id),
                None => self.add_member(ask, id),
            };
        }
        if ask.version < MEMBER_ID_REQUIRED_SINCE {
            return self.add_member(ask, id);
        }
        let due = Due::Session {
            group: self.group.id.clone(),
            member: id.clone(),
        };
        let timeout = u32::try_from(ask.body.session_timeout_ms).unwrap_or_default();
        let timer = self.turn.timer(timeout, due);
        self.group.pending.insert(id.clone(), timer);
        let given = EventKind::MemberIdGiven { member: id.clone() };
        self.event(given, rules::MEMBER_ID_REQUIRED);
        let refusal = Refusal::new(ErrorCode::MemberIdRequired, rules::MEMBER_ID_REQUIRED);
        self.refuse_join(ask, &id, refusal);
    }

    fn join_known(&mut self, ask: &Join<'_>) {
        let (id, instance) = (&ask.body.member_id, &ask.body.group_instance_id);
        if self.group.pending.contains_key(id) {
            if instance.is_some() {
                // Kafka throws on a pending static member and maps the exception to this error.
                let refusal = Refusal::new(ErrorCode::UnknownServerError, rules::PENDING_MEMBER);
                return self.refuse_join(ask, "", refusal);
            }
            return self.add_member(ask, id.clone());
        }
        if let Err(refusal) = self.identify(id, instance.as_ref()) {
            return self.refuse_join(ask, id, refusal);
        }
        let is_leader = self.group.leader.as_ref() == Some(id);
        let is_same = self
            .group
            .members
            .get(id)
            .is_some_and(|member| member.protocols == ask.body.protocols);
        match self.group.state() {
            State::CompletingRebalance if is_same => self.tell_generation(ask, is_leader),
            State::Stable if is_same && !is_leader => self.tell_generation(ask, false),
            State::PreparingRebalance | State::CompletingRebalance | State::Stable => {
                self.update_member(id, ask);
                self.rebalance_or_complete(rules::REJOIN);
            }
            State::Empty | State::Dead => {
                let refusal = Refusal::new(ErrorCode::UnknownMemberId, rules::REJOIN);
                self.refuse_join(ask, id, refusal);
            }
        }
    }

    /// Responds with the current generation to a member whose metadata has not changed.
    fn tell_generation(&mut self, ask: &Join<'_>, with_members: bool) {
        let mut joined = self.joined(&ask.body.member_id);
        if !with_members {
            joined.members = Vec::new();
        }
        self.answer(
            &ask.ticket,
            Response::JoinGroup(joined),
            rules::REJOIN,
            Vec::new(),
        );
    }

    /// Builds a successful JoinGroup response. The leader's includes the member list.
    pub(crate) fn joined(&self, member: &Arc<str>) -> Joined {
        let is_leader = self.group.leader.as_ref() == Some(member);
        Joined {
            error_code: ErrorCode::None,
            generation_id: self.group.generation,
            protocol_type: self.group.protocol_type.clone(),
            protocol_name: self.group.protocol.clone(),
            leader: self.group.leader.clone().unwrap_or_default(),
            skip_assignment: false,
            member_id: member.clone(),
            members: if is_leader {
                self.group.for_leader()
            } else {
                Vec::new()
            },
        }
    }

    fn add_member(&mut self, ask: &Join<'_>, id: Arc<str>) {
        if self.group.state() == State::PreparingRebalance && self.group.is_initial() {
            self.group.new_member_added = true;
        }
        let pending = self.group.pending.get(&id).copied();
        self.turn.out.timers.cancel(pending);
        let member = Member {
            id: id.clone(),
            instance: ask.body.group_instance_id.clone(),
            client_id: ask.client_id.clone(),
            rebalance_timeout_ms: ask.body.rebalance_timeout_ms,
            session_timeout_ms: ask.body.session_timeout_ms,
            protocols: ask.body.protocols.clone(),
            assignment: Arc::default(),
            join: Some(ask.ticket.clone()),
            sync: None,
            is_new: true,
            timer: None,
        };
        self.group.add(member, &ask.body.protocol_type);
        self.event(
            EventKind::MemberAdded { member: id.clone() },
            rules::NEW_MEMBER,
        );
        self.parked(ask, rules::NEW_MEMBER);
        // A new member cannot heartbeat yet, but must expire if its client has given up.
        self.restart_session(&id, Some(NEW_MEMBER_JOIN_TIMEOUT_MS));
        self.rebalance_or_complete(rules::NEW_MEMBER);
    }

    fn update_member(&mut self, id: &Arc<str>, ask: &Join<'_>) {
        self.group.members.change(id, |member| {
            member.protocols = ask.body.protocols.clone();
            member.rebalance_timeout_ms = ask.body.rebalance_timeout_ms;
            member.session_timeout_ms = ask.body.session_timeout_ms;
            // An earlier pending JoinGroup is replaced and never gets a response.
            member.join = Some(ask.ticket.clone());
        });
        self.parked(ask, rules::REJOIN);
    }

    fn parked(&mut self, ask: &Join<'_>, rule: &'static RuleRef) {
        let what = EventKind::Parked {
            request: ask.ticket.name.clone(),
            api: "JoinGroup",
        };
        self.event(what, rule);
    }

    fn replace_static(&mut self, ask: &Join<'_>, old: &Arc<str>, id: &Arc<str>) {
        let leader_before = self.group.leader.clone().unwrap_or_default();
        self.fence(old);
        let Some(replaced) = self.group.replace(old, id) else {
            return;
        };
        self.turn.out.timers.cancel(replaced);
        let what = EventKind::MemberReplaced {
            old: old.clone(),
            member: id.clone(),
        };
        self.event(what, rules::STATIC_REPLACEMENT);
        // This uses the previous session timeout. The new one applies when the timer next restarts.
        self.restart_session(id, None);
        self.update_member(id, ask);
        match self.group.state() {
            State::Stable if self.group.vote() == self.group.protocol => {
                self.store.put_group(self.group, self.group.assignments());
                let mut joined = self.joined(id);
                if ask.version < SKIP_ASSIGNMENT_SINCE {
                    // A restarted leader sees its previous id as the leader's, so it acts as a
                    // follower.
                    joined.leader = leader_before;
                    joined.members = Vec::new();
                } else {
                    joined.skip_assignment = self.group.leader.as_ref() == Some(id);
                }
                self.release_join(id, joined, rules::STATIC_REPLACEMENT);
            }
            State::Stable | State::CompletingRebalance => {
                self.prepare_rebalance(rules::STATIC_REPLACEMENT);
            }
            _ => self.complete_if_all_joined(),
        }
    }

    /// Fails the pending requests of a replaced static member with `FENCED_INSTANCE_ID`.
    fn fence(&mut self, old: &Arc<str>) {
        let error = ErrorCode::FencedInstanceId;
        self.release_join(
            old,
            Joined::error(error, old.clone()),
            rules::STATIC_REPLACEMENT,
        );
        self.release_sync(old, Synced::error(error), rules::STATIC_REPLACEMENT);
    }
}

/// The first version in which a new dynamic member gets `MEMBER_ID_REQUIRED` (KIP-394).
const MEMBER_ID_REQUIRED_SINCE: i16 = 4;

/// The first version with the `skip_assignment` flag (KIP-814).
const SKIP_ASSIGNMENT_SINCE: i16 = 9;
