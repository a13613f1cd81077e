//! Creates a consumer group, from nothing or from a classic group and its members.

use std::sync::Arc;

use super::classic_assignment::decode_assignment;
use super::group::ConsumerGroup;
use super::member::{ClassicMetadata, CurrentAssignment, Member, MemberMetadata};
use super::resident::{ConsumerContext, Freshness};
use super::timers::Timeout;
use crate::assignor::java;
use crate::base::collect::Collect;
use crate::base::hash::java_hash_code;
use crate::kafka::context::{GroupContext, HandlerContext};
use crate::kafka::group::{self as classic, Group};
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::kafka::topics::TopicMetadata;
use crate::protocol::api::consumer_group::GroupType;
use crate::protocol::api::{ErrorCode, JoinGroupResponse, SyncGroupResponse};
use crate::protocol::consumer_protocol::Subscription;
use crate::protocol::event::EventKind;
use crate::protocol::group::GroupState;
use crate::protocol::handler::Rejection;

impl Shard {
    /// Runs a handler on a new consumer group, which replaces a classic group of the same id. The
    /// new group is discarded if the handler fails.
    pub(super) fn with_new_consumer_group<T>(
        &mut self,
        id: &Arc<str>,
        context: &mut HandlerContext<'_>,
        run: impl FnOnce(&mut ConsumerContext<'_, '_>) -> Result<T, Rejection>,
    ) -> Result<T, Rejection> {
        let state = self.group(id).map(|group| group.state());
        let upgraded = self.with_group(id, context, |handler| handler.upgrade());
        let upgraded = upgraded.transpose()?.flatten();
        let mut group =
            Arc::new(upgraded.unwrap_or_else(|| ConsumerGroup::new(id.clone(), INITIAL_EPOCH)));
        let inherited = group.members.table_order();
        let events = context.out.events.len();
        let mut handler = self.draft(&mut group, context);
        let to = GroupType::Consumer;
        match state {
            None => handler.emit(EventKind::GroupCreated, rules::GROUP_EXISTS),
            Some(_) => handler.emit(EventKind::GroupConverted { to }, rules::UPGRADE),
        }
        let result =
            run(&mut handler).inspect_err(|_| handler.context.out.events.truncate(events))?;
        handler.adopt(&inherited);
        handler.emit_transition(state.unwrap_or(GroupState::Empty));
        self.drop_classic_group(context, id);
        self.store.put_consumer_group(group);
        self.consumers.insert(id);
        self.schedule_expiry(context);
        Ok(result)
    }

    /// Returns a context for a group that is not in the store.
    pub(super) fn draft<'w, 't>(
        &'w mut self,
        group: &'w mut Arc<ConsumerGroup>,
        context: &'w mut HandlerContext<'t>,
    ) -> ConsumerContext<'w, 't> {
        ConsumerContext {
            group,
            fresh: Freshness::default(),
            timers: Arc::make_mut(&mut self.consumers.timers),
            context,
            wrote: false,
        }
    }
}

impl ConsumerContext<'_, '_> {
    /// Starts the sessions of the former classic group's members. Kafka rebuilds the group from
    /// records that it writes in the order of `inherited`.
    fn adopt(&mut self, inherited: &[Arc<str>]) {
        self.write().members.reorder(inherited);
        for id in inherited {
            if let Some(member) = self.group.members.get(id).cloned() {
                self.start_timer(&member, Timeout::Session);
            }
        }
    }
}

impl GroupContext<'_, '_> {
    /// Returns the equivalent consumer group, or `None` if the group is Empty. Pending requests
    /// fail even if the members then cannot be converted.
    fn upgrade(&mut self) -> Result<Option<ConsumerGroup>, Rejection> {
        let config = self.context.env.config;
        if self.group.state() == GroupState::Empty {
            return Ok(None);
        } else if !config.group_consumer_migration_policy.allows_upgrade() {
            return Err(refusal("migration-policy"));
        } else if !self.group.is_consumer() {
            return Err(refusal("protocol-type"));
        } else if self.group.members.len() > u64::from(config.group_consumer_max_size) {
            return Err(refusal("max-size"));
        }
        let error = ErrorCode::RebalanceInProgress;
        for id in self.group.members.ids() {
            self.complete_pending_join(
                &id,
                JoinGroupResponse::error(error, id.clone()),
                rules::UPGRADE,
            );
            self.complete_pending_sync(&id, SyncGroupResponse::error(error), rules::UPGRADE);
        }
        convert_group(self.group, self.context.env.topics).map(Some)
    }
}

fn convert_group(old: &Group, topics: &TopicMetadata) -> Result<ConsumerGroup, Rejection> {
    let mut group = ConsumerGroup::new(old.id.clone(), old.generation);
    let members: Vec<_> = old.members.iter().collect();
    let hashes = members.iter().map(|member| java_hash_code(&member.id));
    let order = java::iteration_order(hashes, java::DEFAULT_CAPACITY);
    for member in order.into_iter().filter_map(|index| members.get(index)) {
        let member = convert_member(member, old, topics)?;
        if member.current.held().any(|partition| group.members.held.of(partition) > 0) {
            return Err(exception("partition-assigned-twice"));
        }
        group.put(member);
    }
    group.topics = group.topics_in(topics);
    Ok(group)
}

fn convert_member(
    old: &classic::Member,
    group: &Group,
    topics: &TopicMetadata,
) -> Result<Member, Rejection> {
    let target = decode_assignment(&old.assignment, topics).map_err(refusal)?;
    let mut protocols = old.protocols.iter();
    let selected = protocols.find(|protocol| group.protocol.as_ref() == Some(&protocol.name));
    let selected = selected.ok_or_else(|| exception("no-selected-protocol"))?;
    let subscription =
        Subscription::decode(&selected.metadata).map_err(|_| refusal("malformed-subscription"))?;
    let epoch = group.generation;
    Ok(Member {
        id: old.id.clone(),
        metadata: Arc::new(MemberMetadata {
            instance: old.instance.clone(),
            client_id: old.client_id.clone(),
            rebalance_timeout_ms: old.rebalance_timeout_ms,
            classic: Some(ClassicMetadata {
                session_timeout_ms: old.session_timeout_ms,
                protocols: old.protocols.clone(),
            }),
            ..MemberMetadata::from(&subscription)
        }),
        current: Arc::new(CurrentAssignment {
            epoch,
            previous_epoch: epoch,
            assigned: target.iter().map(|partition| (partition.clone(), epoch)).into_map(),
            ..CurrentAssignment::default()
        }),
        target: Arc::new(target),
    })
}

fn refusal(reason: &str) -> Rejection {
    Rejection::new(ErrorCode::GroupIdNotFound, rules::UPGRADE).with("reason", reason)
}

/// A case in which Kafka throws an unexpected exception.
fn exception(reason: &str) -> Rejection {
    Rejection::new(ErrorCode::UnknownServerError, rules::UPGRADE).with("reason", reason)
}

/// The group epoch and assignment epoch of a new group.
const INITIAL_EPOCH: i32 = 1;
