//! JoinGroup, SyncGroup and Heartbeat of classic members in a consumer group.
//!
//! Each member rebalances alone and as a follower. Its generation is its member epoch.

use std::sync::Arc;

use super::classic_assignment::encode_assignment;
use super::group::ConsumerGroup;
use super::heartbeat::{Accepted, group_not_found};
use super::member::{ClassicMetadata, Member, MemberMetadata, Partition};
use super::resident::ConsumerContext;
use super::timers::Timeout;
use super::update::Update;
use crate::base::collect::Collect;
use crate::kafka::api::MEMBER_ID_REQUIRED_SINCE;
use crate::kafka::config::MigrationPolicy;
use crate::kafka::context::HandlerContext;
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::protocol::api::consumer_group::{GroupType, PROTOCOL_TYPE, ReconciliationState};
use crate::protocol::api::{
    ErrorCode, Identity, JoinGroup, JoinGroupResponse, Protocol, Request, Response, SyncGroup,
    SyncGroupResponse,
};
use crate::protocol::consumer_protocol::Subscription;
use crate::protocol::handler::{InboundRequest, Rejection};

impl Shard {
    /// Restarts a classic member's timers once its successful JoinGroup or SyncGroup is committed.
    pub(crate) fn confirm_classic_member(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &Request,
        response: &Response,
    ) {
        let (group, id, met) = match (request, response) {
            (Request::JoinGroup(body), Response::JoinGroup(joined)) => {
                (&body.group_id, &joined.member_id, Timeout::Join)
            }
            (Request::SyncGroup(body), _) => (&body.group_id, &body.who.member_id, Timeout::Sync),
            _ => return,
        };
        self.with_consumer_group(group, context, |handler| {
            if let Some(member) = handler.group.members.get(id).cloned() {
                handler.cancel_timer(id, met);
                // The member may have changed its timeouts or its protocol while the request waited.
                if let Request::JoinGroup(body) = request {
                    handler.start_timer_for(body.session_timeout_ms, &member, Timeout::Session);
                    handler.start_timer_for(body.rebalance_timeout_ms, &member, Timeout::Sync);
                } else {
                    handler.start_timer(&member, Timeout::Session);
                }
            }
        });
    }

    pub(super) fn classic_join(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        body: &JoinGroup,
    ) -> Result<Accepted, Rejection> {
        let group = self.consumer_group(&body.group_id).ok_or_else(group_not_found)?;
        let id = group.check_classic_join(context, body)?;
        let instance = body.group_instance_id.as_ref();
        let sender = match (instance, body.member_id.is_empty()) {
            (None, true) if request.version >= MEMBER_ID_REQUIRED_SINCE => {
                let response = JoinGroupResponse::error(ErrorCode::MemberIdRequired, id);
                return Ok(Response::JoinGroup(response).into());
            }
            (Some(_), false) => group.identify(&id, instance)?.into(),
            _ => group.admit(&id, instance, GroupType::Classic)?,
        };
        let preferred = body.protocols.first().ok_or_else(inconsistent)?;
        let subscription = Subscription::decode(&preferred.metadata).map_err(|_| inconsistent())?;
        let metadata = merge(&sender.member.metadata, &request.client_id, body, &subscription);
        let owned = context.env.topics.identify(subscription.owned_partitions);
        let names = subscription.topics.iter();
        let listed_topics: Vec<Arc<str>> = names.map(|name| name.as_str().into()).collect();
        let update =
            Update { sender, metadata, listed_topics: &listed_topics, owned: Some(&owned) };
        let replaced = group.members.with_instance(instance).filter(|old| !old.is_classic());
        let replaced = replaced.map(|old| old.id.clone()).into_set();
        let result = if !replaced.is_empty()
            && group.downgrades_without(&replaced, 1, context.env.config)
        {
            let member = self.downgrade_by_replacement(context, &body.group_id, &replaced, &update);
            member.map(|member| Ok(join_response(&member).into()))
        } else {
            self.with_consumer_group(&body.group_id, context, |handler| {
                handler.classic_join(&update)
            })
        };
        result.ok_or_else(group_not_found)?
    }
}

impl ConsumerGroup {
    /// Checks that the group can take the member, and returns its member id.
    fn check_classic_join(
        &self,
        context: &mut HandlerContext<'_>,
        body: &JoinGroup,
    ) -> Result<Arc<str>, Rejection> {
        let config = context.env.config;
        if config.group_consumer_migration_policy == MigrationPolicy::Disabled {
            return Err(inconsistent().with("migrationPolicy", "disabled"));
        }
        let id = context.consumer_member_id(&body.member_id);
        self.check_capacity(&id, body.group_instance_id.as_ref(), config)?;
        let members = &self.members;
        let is_common = |protocol: &Protocol| {
            members.classic_protocols.of(&protocol.name) == members.classic_count
        };
        if *body.protocol_type != *PROTOCOL_TYPE || !body.protocols.iter().any(is_common) {
            return Err(inconsistent());
        }
        Ok(id)
    }

    fn classic_member(&self, who: &Identity) -> Result<Member, Rejection> {
        let member = self.identify(&who.member_id, who.group_instance_id.as_ref())?;
        if !member.is_classic() {
            return Err(Rejection::new(ErrorCode::UnknownMemberId, rules::CLASSIC_MEMBER));
        }
        if member.current.epoch != who.generation_id {
            let rejection = Rejection::new(ErrorCode::IllegalGeneration, rules::GENERATION);
            return Err(rejection.with("generationId", member.current.epoch.to_string()));
        }
        Ok(member.clone())
    }

    /// Returns whether a JoinGroup would move the member towards its target.
    fn must_rejoin(&self, member: &Member) -> bool {
        let current = &member.current;
        let is_available = |partition: &Partition| {
            current.assigned.contains_key(partition) || self.members.held.of(partition) == 0
        };
        current.epoch < self.assignment_epoch
            || match current.state {
                ReconciliationState::Stable => false,
                ReconciliationState::UnrevokedPartitions => true,
                ReconciliationState::UnreleasedPartitions => member.target.iter().all(is_available),
            }
    }
}

impl ConsumerContext<'_, '_> {
    fn classic_join(&mut self, update: &Update<'_>) -> Result<Accepted, Rejection> {
        let resolves_regexes = self.check_regexes(update)?;
        let member = self.update(update)?;
        Ok(Accepted { response: join_response(&member), resolves_regexes })
    }

    pub(super) fn classic_sync(&mut self, body: &SyncGroup) -> Result<Response, Rejection> {
        let member = self.group.classic_member(&body.who)?;
        let protocol = preferred_protocol(&member).ok_or_else(inconsistent)?;
        let differs =
            |sent: &Option<Arc<str>>, own: &str| sent.as_deref().is_some_and(|sent| sent != own);
        if differs(&body.protocol_type, PROTOCOL_TYPE)
            || differs(&body.protocol_name, &protocol.name)
        {
            return Err(inconsistent().with("protocolName", &*protocol.name));
        }
        let current = &member.current;
        if current.epoch < self.group.assignment_epoch
            && current.state != ReconciliationState::UnrevokedPartitions
        {
            return Err(self.request_rejoin(&member));
        }
        let topics = self.context.env.topics;
        Ok(Response::SyncGroup(SyncGroupResponse {
            error_code: ErrorCode::None,
            protocol_type: body.protocol_type.clone(),
            protocol_name: body.protocol_name.clone(),
            assignment: encode_assignment(current.assigned.keys(), &protocol.metadata, topics),
        }))
    }

    pub(super) fn classic_heartbeat(&mut self, who: &Identity) -> Result<Response, Rejection> {
        let member = self.group.classic_member(who)?;
        self.start_timer(&member, Timeout::Session);
        if self.group.must_rejoin(&member) {
            return Err(self.request_rejoin(&member));
        }
        Ok(Response::Heartbeat(ErrorCode::None))
    }

    fn request_rejoin(&mut self, member: &Member) -> Rejection {
        if !self.has_timer(&member.id, Timeout::Join) {
            self.start_timer(member, Timeout::Join);
        }
        Rejection::new(ErrorCode::RebalanceInProgress, rules::CLASSIC_MEMBER)
    }
}

/// Overwrites the fields that a JoinGroup carries.
fn merge(
    old: &MemberMetadata,
    client_id: &Arc<str>,
    body: &JoinGroup,
    subscription: &Subscription,
) -> MemberMetadata {
    let subscribed = MemberMetadata::from(subscription);
    MemberMetadata {
        instance: body.group_instance_id.clone().or_else(|| old.instance.clone()),
        rack: subscribed.rack.or_else(|| old.rack.clone()),
        client_id: client_id.clone(),
        rebalance_timeout_ms: body.rebalance_timeout_ms,
        assignor: old.assignor,
        classic: Some(ClassicMetadata {
            session_timeout_ms: body.session_timeout_ms,
            protocols: body.protocols.clone(),
        }),
        ..subscribed
    }
}

impl From<&Subscription> for MemberMetadata {
    fn from(subscription: &Subscription) -> Self {
        let topics = subscription.topics.iter().map(|name| name.as_str().into());
        Self {
            rack: subscription.rack_id.as_deref().map(Arc::from),
            topics: Arc::new(topics.into_set()),
            ..Self::default()
        }
    }
}

fn join_response(member: &Member) -> Response {
    Response::JoinGroup(JoinGroupResponse {
        generation_id: member.current.epoch,
        protocol_type: Some(PROTOCOL_TYPE.into()),
        protocol_name: preferred_protocol(member).map(|protocol| protocol.name.clone()),
        ..JoinGroupResponse::error(ErrorCode::None, member.id.clone())
    })
}

fn preferred_protocol(member: &Member) -> Option<&Protocol> {
    member.metadata.classic.as_ref()?.protocols.first()
}

const fn inconsistent() -> Rejection {
    Rejection::new(ErrorCode::InconsistentGroupProtocol, rules::COMMON_PROTOCOL)
}
