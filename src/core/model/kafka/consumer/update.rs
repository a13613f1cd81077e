//! The steps that ConsumerGroupHeartbeat and a classic member's JoinGroup share: store the member's
//! metadata, update the group epoch and the target assignment, and reconcile the member.

use std::sync::Arc;

use super::admission::Sender;
use super::group::ConsumerGroup;
use super::member::{CurrentAssignment, HeldPartitions, Member, MemberMetadata};
use super::reconcile::Reconciliation;
use super::resident::ConsumerContext;
use super::timers::Timeout;
use crate::assignor::Partition;
use crate::kafka::offsets::partition_offset;
use crate::kafka::rules;
use crate::protocol::api::consumer_group::{ReconciliationState, TopicPartitions};
use crate::protocol::event::{EventKind, PartitionOffset};
use crate::protocol::handler::Rejection;

/// What a request says about its sender.
pub(super) struct Update<'u> {
    pub(super) sender: Sender,
    pub(super) metadata: MemberMetadata,
    /// The topic names in the order of the request. Empty if it lists none.
    pub(super) listed_topics: &'u [Arc<str>],
    /// The partitions that it owns, or `None` if they have not changed.
    pub(super) owned: Option<&'u TopicPartitions>,
}

impl Update<'_> {
    fn changes_member(&self) -> bool {
        self.sender.replaces.is_some() || *self.sender.member.metadata != self.metadata
    }
}

impl ConsumerContext<'_, '_> {
    /// Applies a request and returns the updated member. An error leaves the group unchanged.
    pub(super) fn update(&mut self, update: &Update<'_>) -> Result<Member, Rejection> {
        let may_need_target = update.changes_member() || !self.is_target_current(&update.metadata);
        // Keeping the previous state makes the first write copy the member table. That is
        // affordable only if the assignor, which also visits every member, is likely to run.
        let before = (self.may_assign() && may_need_target).then(|| self.group.clone());
        let events = self.context.out.events.len();
        let instance = update.metadata.instance.as_ref();
        let is_new_instance =
            instance.is_some() && self.group.members.with_instance(instance).is_none();
        let is_homogeneous = self.subscribe(update);
        let before = before.filter(|_| self.group.epoch > self.group.assignment_epoch);
        // Kafka looks up a stored target by instance id, so it finds none for a new one.
        let has_target = before.is_some() || !is_new_instance;
        if let Some(before) = before
            && let Err(rejection) = self.assign_after(&before, update, is_homogeneous)
        {
            *self.group = before;
            self.wrote = false;
            self.fresh.topics = false;
            self.context.out.events.truncate(events);
            return Err(rejection);
        }
        if let Some(old) = &update.sender.replaces {
            self.cancel_timer(old, Timeout::Session);
        }
        Ok(self.reconcile(update, has_target))
    }

    /// Returns whether the target assignment stays as it is in a request of an unchanged member.
    pub(super) fn is_target_current(&self, sender: &MemberMetadata) -> bool {
        let (group, config) = (&self.group, self.context.env.config);
        group.epoch <= group.assignment_epoch
            && self.fresh.topics
            && group.assignor_for(sender, config) == group.assignor(config)
    }

    /// Stores the member's metadata and updates the group epoch. Returns whether the assignor
    /// treats the group as homogeneous, which Kafka re-evaluates only together with the topics.
    pub(super) fn subscribe(&mut self, update: &Update<'_>) -> bool {
        let (old, new) = (&update.sender.member.metadata, &update.metadata);
        let config = self.context.env.config;
        let (assignor, was_homogeneous) = (self.group.assignor(config), self.group.was_homogeneous);
        if update.changes_member() {
            self.store_member(update);
        }
        let is_resolved = |regex: &Arc<str>| self.group.resolved.contains_key(regex);
        let changed = old.topics != new.topics
            || old.regex != new.regex && new.regex.as_ref().is_none_or(is_resolved)
            || new.classic.is_none() && self.group.assignor_for(new, config) != assignor;
        if !changed && self.fresh.topics {
            return was_homogeneous;
        }
        self.update_epoch(changed);
        self.fresh.topics = true;
        self.group.is_homogeneous()
    }

    fn store_member(&mut self, update: &Update<'_>) {
        let Sender { member, replaces } = &update.sender;
        let id = member.id.clone();
        if let Some(old) = replaces.clone() {
            self.write().remove(&old);
            self.emit(EventKind::MemberReplaced { old, member: id }, rules::INSTANCE_RELEASE);
        } else if self.group.members.get(&id).is_none() {
            self.emit(EventKind::MemberAdded { member: id }, rules::NEW_MEMBER);
        }
        let group = self.write();
        group.put(Member { metadata: Arc::new(update.metadata.clone()), ..member.clone() });
        group.drop_unused_regexes();
    }

    /// Runs the assignor on the members in their order `before` the request, with a new one last.
    fn assign_after(
        &mut self,
        before: &ConsumerGroup,
        update: &Update<'_>,
        is_homogeneous: bool,
    ) -> Result<(), Rejection> {
        let id = &update.sender.member.id;
        let mut order = before.members.table_order();
        order.extend(before.members.get(id).is_none().then(|| id.clone()));
        let assignor = self.group.assignor_for(&update.metadata, self.context.env.config);
        self.assign(assignor, &order, update, is_homogeneous)
    }

    /// Moves the sender one step towards its target, or towards no partitions without `has_target`.
    pub(super) fn reconcile(&mut self, update: &Update<'_>, has_target: bool) -> Member {
        let (old, new) = (&update.sender.member, &update.metadata);
        let mut member = self.group.members.get(&old.id).unwrap_or(old).clone();
        let without_target =
            (!has_target).then(|| Member { target: Arc::default(), ..member.clone() });
        let reconciliation = Reconciliation {
            group: self.group,
            topics: self.context.env.topics,
            member: without_target.as_ref().unwrap_or(&member),
            owned: update.owned,
        };
        let resubscribed = old.metadata.topics != new.topics || old.metadata.regex != new.regex;
        if let Some(next) = reconciliation.step(resubscribed) {
            self.store_assignment(&mut member, next);
        }
        member
    }

    fn store_assignment(&mut self, member: &mut Member, next: CurrentAssignment) {
        let old = std::mem::replace(&mut member.current, Arc::new(next));
        let new = &member.current;
        self.write().set_current(&member.id, new);
        if (old.epoch, old.state, &old.assigned) != (new.epoch, new.state, &new.assigned) {
            let what = EventKind::MemberReconciled {
                member: member.id.clone(),
                epoch: new.epoch,
                state: new.state,
                partitions: event_partitions(&new.assigned),
                revoking: event_partitions(&new.revoking),
            };
            self.emit(what, rules::RECONCILIATION);
        }
        match new.state {
            _ if member.is_classic() => {}
            ReconciliationState::UnrevokedPartitions => {
                self.start_timer(member, Timeout::Rebalance)
            }
            _ => self.cancel_timer(&member.id, Timeout::Rebalance),
        }
    }
}

fn event_partitions(partitions: &HeldPartitions) -> Vec<PartitionOffset> {
    partitions
        .keys()
        .map(|(topic, index)| partition_offset(&Partition::new(&topic.name, *index), None))
        .collect()
}
