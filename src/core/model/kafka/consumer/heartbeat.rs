//! ConsumerGroupHeartbeat (API key 68), versions 0 to 1.
//!
//! v1 adds regex subscriptions and makes the client generate its member id (KIP-1082).
//!
//! Not modelled: `errorMessage`, authorization, and settings of a single group.

use std::sync::Arc;

use super::admission::Sender;
use super::member::{Member, MemberMetadata, by_topic};
use super::resident::ConsumerContext;
use super::timers::Timeout;
use super::update::Update;
use crate::base::collect::Collect;
use crate::kafka::config::Config;
use crate::kafka::context::HandlerContext;
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::protocol::api::consumer_group::{
    ConsumerGroupHeartbeat, ConsumerGroupHeartbeatResponse, GroupType, JOIN_EPOCH, LEAVE_EPOCH,
    STATIC_LEAVE_EPOCH,
};
use crate::protocol::api::{ErrorCode, Response};
use crate::protocol::handler::{InboundRequest, Rejection};

/// The result of a request that updated a member.
pub(super) struct Accepted {
    pub(super) response: Response,
    /// Whether the group's regexes are resolved after the response.
    pub(super) resolves_regexes: bool,
}

impl From<Response> for Accepted {
    fn from(response: Response) -> Self {
        Self { response, resolves_regexes: false }
    }
}

/// Runs the checks that precede the lookup of the group's shard.
pub(crate) fn validate_heartbeat(
    body: &ConsumerGroupHeartbeat,
    version: i16,
    config: &Config,
) -> Result<(), Rejection> {
    if let Some(field) = invalid_field(body, version) {
        let rejection = Rejection::new(ErrorCode::InvalidRequest, rules::HEARTBEAT_FIELDS);
        return Err(rejection.with("field", field));
    }
    match body.server_assignor.as_deref() {
        Some(name) if config.assignor(name).is_none() => {
            let rejection = Rejection::new(ErrorCode::UnsupportedAssignor, rules::HEARTBEAT_FIELDS);
            Err(rejection.with("serverAssignor", name))
        }
        _ => Ok(()),
    }
}

fn invalid_field(body: &ConsumerGroupHeartbeat, version: i16) -> Option<&'static str> {
    // Java's `trim` removes spaces and control characters.
    let is_blank = |text: &str| text.bytes().all(|byte| byte <= b' ');
    let epoch = body.member_epoch;
    let joins = epoch == JOIN_EPOCH;
    let needs_id = version >= 1 || epoch > JOIN_EPOCH || epoch == LEAVE_EPOCH;
    let owns_nothing = body.topic_partitions.as_ref().is_some_and(|owned| owned.is_empty());
    let instance = body.instance_id.as_deref();
    let checks = [
        ("memberId", needs_id && is_blank(&body.member_id)),
        ("groupId", is_blank(&body.group_id)),
        ("instanceId", instance.map_or(epoch == STATIC_LEAVE_EPOCH, is_blank)),
        ("rackId", body.rack_id.as_deref().is_some_and(is_blank)),
        ("rebalanceTimeoutMs", joins && body.rebalance_timeout_ms.is_none()),
        ("topicPartitions", joins && !owns_nothing),
        ("subscribedTopicNames", joins && !has_subscription(body)),
        ("memberEpoch", epoch < STATIC_LEAVE_EPOCH),
    ];
    checks.into_iter().find_map(|(field, is_invalid)| is_invalid.then_some(field))
}

const fn has_subscription(body: &ConsumerGroupHeartbeat) -> bool {
    body.subscribed_topic_names.is_some() || body.subscribed_topic_regex.is_some()
}

impl Shard {
    /// Handles a heartbeat that has passed [`validate_heartbeat`].
    pub(super) fn consumer_heartbeat(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        body: &ConsumerGroupHeartbeat,
    ) -> Result<Accepted, Rejection> {
        let id = &body.group_id;
        if body.member_epoch < JOIN_EPOCH {
            self.leave_consumer_group(context, body)?;
            let response = Response::ConsumerGroupHeartbeat(ConsumerGroupHeartbeatResponse {
                member_id: Some(body.member_id.clone()),
                member_epoch: body.member_epoch,
                ..ConsumerGroupHeartbeatResponse::error(ErrorCode::None)
            });
            return Ok(response.into());
        }
        let run =
            |handler: &mut ConsumerContext<'_, '_>| handler.heartbeat(&request.client_id, body);
        match self.with_consumer_group(id, context, run) {
            Some(result) => result,
            None if body.member_epoch == JOIN_EPOCH => {
                self.with_new_consumer_group(id, context, run)
            }
            None => Err(group_not_found()),
        }
    }
}

pub(super) const fn group_not_found() -> Rejection {
    Rejection::new(ErrorCode::GroupIdNotFound, rules::GROUP_EXISTS)
}

impl ConsumerContext<'_, '_> {
    fn heartbeat(
        &mut self,
        client_id: &Arc<str>,
        body: &ConsumerGroupHeartbeat,
    ) -> Result<Accepted, Rejection> {
        let config = self.context.env.config;
        let sender = self.heartbeat_sender(body)?;
        if self.is_steady(&sender.member, client_id, body) {
            return Ok(self.accept(sender.member, false).into());
        }
        let update = Update {
            metadata: merge(&sender.member.metadata, client_id, body, config),
            listed_topics: body.subscribed_topic_names.as_deref().unwrap_or_default(),
            owned: body.topic_partitions.as_ref(),
            sender,
        };
        let resolves_regexes = self.check_regexes(&update)?;
        let member = self.update(&update)?;
        // A client sends all fields when it joins and after an error.
        let is_full =
            body.rebalance_timeout_ms.is_some() && has_subscription(body) && update.owned.is_some();
        let (old, new) = (&update.sender.member.current, &member.current);
        let has_changed = !Arc::ptr_eq(old, new) && old.assigned != new.assigned;
        Ok(Accepted { response: self.accept(member, is_full || has_changed), resolves_regexes })
    }

    /// Returns whether the heartbeat can only renew the session.
    fn is_steady(
        &self,
        member: &Member,
        client_id: &Arc<str>,
        body: &ConsumerGroupHeartbeat,
    ) -> bool {
        let has_metadata = has_subscription(body)
            || body.rebalance_timeout_ms.is_some()
            || body.rack_id.is_some()
            || body.server_assignor.is_some();
        !has_metadata
            && !member.is_classic()
            && member.metadata.client_id == *client_id
            && member.current.is_reconciled_to(self.group.assignment_epoch)
            && self.is_target_current(&member.metadata)
            && self.group.members.regexes.keys().next().is_none()
    }

    /// Renews the member's session and returns its response.
    fn accept(&mut self, member: Member, with_assignment: bool) -> Response {
        self.start_timer(&member, Timeout::Session);
        let interval = self.context.env.config.group_consumer_heartbeat_interval_ms;
        Response::ConsumerGroupHeartbeat(ConsumerGroupHeartbeatResponse {
            error_code: ErrorCode::None,
            member_epoch: member.current.epoch,
            heartbeat_interval_ms: i32::try_from(interval).unwrap_or(i32::MAX),
            assignment: with_assignment.then(|| by_topic(member.current.assigned.keys())),
            member_id: Some(member.id),
        })
    }

    fn heartbeat_sender(&mut self, body: &ConsumerGroupHeartbeat) -> Result<Sender, Rejection> {
        let (id, instance) = (&body.member_id, body.instance_id.as_ref());
        self.group.check_capacity(id, instance, self.context.env.config)?;
        if body.member_epoch == JOIN_EPOCH {
            let id = self.context.consumer_member_id(id);
            return self.group.admit(&id, instance, GroupType::Consumer);
        }
        let member = self.group.identify(id, instance)?;
        member.current.check_epoch(body.member_epoch, body.topic_partitions.as_ref())?;
        Ok(member.into())
    }
}

/// Overwrites the fields that the heartbeat carries.
fn merge(
    old: &MemberMetadata,
    client_id: &Arc<str>,
    body: &ConsumerGroupHeartbeat,
    config: &Config,
) -> MemberMetadata {
    let latest =
        |new: &Option<Arc<str>>, old: &Option<Arc<str>>| new.as_ref().or(old.as_ref()).cloned();
    let assignor = body.server_assignor.as_deref();
    MemberMetadata {
        instance: latest(&body.instance_id, &old.instance),
        rack: latest(&body.rack_id, &old.rack),
        client_id: client_id.clone(),
        rebalance_timeout_ms: body.rebalance_timeout_ms.unwrap_or(old.rebalance_timeout_ms),
        topics: match &body.subscribed_topic_names {
            Some(names) => Arc::new(names.iter().cloned().into_set()),
            None => old.topics.clone(),
        },
        regex: latest(&body.subscribed_topic_regex, &old.regex).filter(|regex| !regex.is_empty()),
        assignor: assignor.and_then(|name| config.assignor(name)).or(old.assignor),
        classic: None,
    }
}
