//! The group epoch and the target assignment.
//!
//! Source: Apache Kafka 4.4.0, GroupMetadataManager.java, TargetAssignmentBuilder.java.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::member::{Member, Target};
use super::resident::ConsumerContext;
use super::update::Update;
use crate::assignor::{self, Assignor, StoredState, SubscriptionType};
use crate::base::collect::Collect;
use crate::base::limits::PARTITIONS_MAX;
use crate::base::sort::Sort;
use crate::kafka::config::ServerAssignor;
use crate::kafka::rules;
use crate::protocol::api::ErrorCode;
use crate::protocol::api::consumer_group::TopicId;
use crate::protocol::event::EventKind;
use crate::protocol::handler::Rejection;

impl ConsumerContext<'_, '_> {
    /// Raises the group epoch if `changed` is set or a subscribed topic has changed. Returns whether
    /// it did.
    pub(super) fn update_epoch(&mut self, changed: bool) -> bool {
        let topics = self.group.topics_in(self.context.env.topics);
        if !changed && topics == self.group.topics {
            return false;
        }
        let epoch = self.group.epoch.saturating_add(1);
        let group = self.write();
        group.topics = topics;
        group.epoch = epoch;
        self.emit(EventKind::GroupEpochBumped { epoch }, rules::GROUP_EPOCH);
        true
    }

    /// Returns whether the assignment interval has passed.
    pub(super) fn may_assign(&self) -> bool {
        let config = self.context.env.config;
        let interval = u64::from(config.group_consumer_assignment_interval_ms);
        let last = self.group.assigned_at;
        last.is_none_or(|last| self.context.now >= last + interval)
    }

    /// Computes the target assignment of the group epoch. The assignor gets the members in `order`.
    pub(super) fn assign(
        &mut self,
        assignor: ServerAssignor,
        order: &[Arc<str>],
        update: &Update<'_>,
        is_homogeneous: bool,
    ) -> Result<(), Rejection> {
        let topics = self.group.topics_in(self.context.env.topics);
        let partitions: u64 = topics.iter().map(|(_, count)| u64::from(*count)).sum();
        if partitions > PARTITIONS_MAX {
            // The rejection only ends the request. `Cluster::check_size` then stops the simulation.
            self.context.out.excess_partitions = Some(partitions);
            return Err(Rejection::new(ErrorCode::UnknownServerError, rules::TARGET_ASSIGNMENT));
        }
        let mut input = self.assignor_input(topics, order);
        restore_request_order(&mut input, update);
        let algorithm = match assignor {
            ServerAssignor::Uniform => Assignor::Uniform,
            ServerAssignor::Range => Assignor::ServerRange,
        };
        let subscriptions = match is_homogeneous {
            true => SubscriptionType::Homogeneous,
            false => SubscriptionType::Heterogeneous,
        };
        let stored =
            StoredState { subscriptions, target_topic_counts: &self.target_topic_counts(order) };
        let assigned = algorithm.assign_as(&input, stored).map_err(|exception| {
            Rejection::new(ErrorCode::UnknownServerError, rules::TARGET_ASSIGNMENT)
                .with("exception", exception.as_str())
        })?;
        let mut targets = vec![Target::default(); input.members.len()];
        for assigned in assigned {
            if let Some(target) = targets.get_mut(assigned.member)
                && let Some(topic) = self.context.env.topics.id(&assigned.partition.topic)
            {
                target.insert((topic, assigned.partition.partition));
            }
        }
        let (now, epoch) = (self.context.now, self.group.epoch);
        let group = self.write();
        for (member, target) in input.members.iter().zip(targets) {
            group.members.set_target(&member.id, target);
        }
        group.assignment_epoch = epoch;
        group.assigned_at = Some(now);
        let assignor = assignor.as_str();
        self.emit(EventKind::TargetAssigned { epoch, assignor }, rules::TARGET_ASSIGNMENT);
        Ok(())
    }

    fn assignor_input(&self, topics: Vec<(TopicId, u32)>, order: &[Arc<str>]) -> assignor::Group {
        let topics = topics.into_iter().map(|(id, partitions)| {
            let topic = assignor::Topic { id: id.uuid(), ..assignor::Topic::of(partitions) };
            (id.name, topic)
        });
        let members = order.iter().filter_map(|id| self.group.members.get(id));
        assignor::Group {
            topics: topics.into_map(),
            members: members.map(|member| self.assignor_member(member)).collect(),
            ..assignor::Group::default()
        }
    }

    fn target_topic_counts(&self, order: &[Arc<str>]) -> Vec<usize> {
        let members = order.iter().filter_map(|id| self.group.members.get(id));
        members
            .map(|member| member.target.iter().map(|(topic, _)| topic).into_set().len())
            .collect()
    }

    fn assignor_member(&self, member: &Member) -> assignor::Member {
        let owned =
            member.target.iter().filter(|(topic, _)| self.context.env.topics.exists(topic)).map(
                |(topic, index)| assignor::Partition {
                    topic: topic.name.clone(),
                    partition: *index,
                },
            );
        assignor::Member {
            id: member.id.clone(),
            instance: member.metadata.instance.clone(),
            topics: Vec::from_iter(self.group.subscription_of(&member.metadata).iter().cloned()),
            owned: owned.collect(),
            ..assignor::Member::default()
        }
    }
}

/// Orders the sender's topics as its request lists them. Kafka sorts them only in the member's
/// record, which is replayed after the assignor has run.
fn restore_request_order(input: &mut assignor::Group, update: &Update<'_>) {
    let id = &update.sender.member.id;
    if let Some(sender) = input.members.iter_mut().find(|member| member.id == *id) {
        let listed = update.listed_topics.iter().enumerate().rev();
        let positions: BTreeMap<&str, usize> = listed.map(|(at, name)| (&**name, at)).into_map();
        sender.topics.order_by_cached_key(|name| positions.get(&**name).copied());
    }
}
