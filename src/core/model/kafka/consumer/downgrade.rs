//! Converts a consumer group to a classic group once only classic members remain.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::classic_assignment::encode_assignment;
use super::group::ConsumerGroup;
use super::member::Member;
use super::update::Update;
use crate::base::cast::usize_of;
use crate::kafka::config::Config;
use crate::kafka::context::HandlerContext;
use crate::kafka::group::{self as classic, Group};
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::protocol::api::consumer_group::{GroupType, PROTOCOL_TYPE};
use crate::protocol::event::{Event, EventKind};
use crate::protocol::group::GroupState;
use crate::protocol::rules::RuleId;

impl ConsumerGroup {
    /// Returns whether the group becomes classic when these members leave and `joining` classic
    /// members arrive.
    pub(super) fn downgrades_without(
        &self,
        leaving: &BTreeSet<Arc<str>>,
        joining: usize,
        config: &Config,
    ) -> bool {
        let members = &self.members;
        let leavers = leaving.iter().filter_map(|id| members.get(id));
        let consumers = leavers.filter(|member| !member.is_classic()).count();
        let size = members.len() + joining - leaving.len();
        members.classic_count + consumers == members.len()
            && config.group_consumer_migration_policy.allows_downgrade()
            && (1..=usize_of(config.group_max_size)).contains(&size)
    }

    /// Returns the other members in Kafka's order.
    pub(super) fn members_except(&self, leaving: &BTreeSet<Arc<str>>) -> Vec<Member> {
        let ids = self.members.table_order().into_iter();
        ids.filter(|id| !leaving.contains(id))
            .filter_map(|id| self.members.get(&id).cloned())
            .collect()
    }

    /// Builds a Stable classic group in which each member has its target assignment.
    fn to_classic(&self, members: &[Member], context: &HandlerContext<'_>) -> Group {
        let mut group = Group::new(self.id.clone(), Some(context.unix_ms));
        group.generation = self.epoch;
        let protocol_type = PROTOCOL_TYPE.into();
        for member in members.iter().filter_map(classic_member) {
            group.add(member, &protocol_type);
        }
        group.restore();
        group.protocol = group.vote();
        group.subscribed = group.subscription();
        let protocol = group.protocol.clone().unwrap_or_default();
        for Member { id, target, .. } in members {
            group.members.change(id, |member| {
                let subscription = member.metadata(&protocol);
                member.assignment =
                    encode_assignment(target.iter(), &subscription, context.env.topics);
            });
        }
        group
    }
}

impl Shard {
    /// Replaces a consumer group with a classic group of `members`. The first becomes the leader.
    pub(super) fn downgrade(
        &mut self,
        context: &mut HandlerContext<'_>,
        id: &Arc<str>,
        members: &[Member],
        rebalances: bool,
    ) {
        let Some(old) = self.consumer_group(id) else {
            return;
        };
        let (from, group) = (old.state(), old.to_classic(members, context));
        let to = GroupType::Classic;
        context.emit(Some(id), EventKind::GroupConverted { to }, rules::DOWNGRADE);
        if from != GroupState::Stable {
            let what = EventKind::StateChanged {
                from,
                to: GroupState::Stable,
                generation: group.generation,
            };
            context.emit(Some(id), what, rules::DOWNGRADE);
        }
        self.drop_consumer_group(context, id);
        self.store.put_group(&group, group.assignments());
        self.insert_classic_group(context, group);
        if rebalances {
            self.with_group(id, context, |handler| handler.prepare_rebalance(rules::DOWNGRADE));
        }
    }

    /// Downgrades a group whose last member of the consumer protocol restarts as a classic member,
    /// and returns that member. The group rebalances only if its target assignment is out of date.
    pub(super) fn downgrade_by_replacement(
        &mut self,
        context: &mut HandlerContext<'_>,
        id: &Arc<str>,
        replaced: &BTreeSet<Arc<str>>,
        update: &Update<'_>,
    ) -> Option<Member> {
        let fresh = self.with_consumer_group(id, context, |handler| handler.fresh)?;
        let mut group = self.consumer_group(id)?.clone();
        let mut members = group.members_except(replaced);
        let mut handler = self.draft(&mut group, context);
        handler.fresh = fresh;
        handler.subscribe(update);
        let rebalances = handler.group.epoch > handler.group.assignment_epoch;
        if !rebalances {
            handler.reconcile(update, true);
        }
        let member = group.members.get(&update.sender.member.id)?;
        members.push(member.clone());
        self.downgrade(context, id, &members, rebalances);
        Some(member.clone())
    }

    /// Drops an Empty consumer group that receives a JoinGroup. Kafka writes no tombstone unless
    /// that request goes on to create a classic group.
    pub(super) fn give_way_to_classic_group(
        &mut self,
        context: &mut HandlerContext<'_>,
        id: &Arc<str>,
    ) {
        self.consumers.forget(id, self.store.position());
        context.emit(Some(id), EventKind::GroupRemoved, rules::DOWNGRADE);
    }
}

impl Event {
    /// Whether a group is gone, and with it its offsets. An empty consumer group that gives way to
    /// a classic one is removed too, but keeps them.
    #[must_use]
    pub fn deletes_group(&self) -> bool {
        self.what == EventKind::GroupRemoved && self.rule != RuleId::Coordinator(rules::DOWNGRADE)
    }
}

fn classic_member(member: &Member) -> Option<classic::Member> {
    let (metadata, classic) = (&member.metadata, member.metadata.classic.as_ref()?);
    Some(classic::Member {
        id: member.id.clone(),
        instance: metadata.instance.clone(),
        client_id: metadata.client_id.clone(),
        rebalance_timeout_ms: metadata.rebalance_timeout_ms,
        session_timeout_ms: classic.session_timeout_ms,
        protocols: classic.protocols.clone(),
        assignment: Arc::default(),
        join: None,
        sync: None,
        is_new: false,
        timer: None,
    })
}
