//! Moves one member towards its target assignment: it revokes first, and receives a partition only
//! after the previous owner has released it.
//!
//! Source: Apache Kafka 4.4.0, CurrentAssignmentBuilder.java.

use super::group::ConsumerGroup;
use super::member::{CurrentAssignment, HeldPartitions, Member, Partition, TopicNames};
use crate::kafka::topics::TopicMetadata;
use crate::protocol::api::consumer_group::{ReconciliationState, TopicPartitions};

/// The inputs of one reconciliation step.
pub(super) struct Reconciliation<'r> {
    pub(super) group: &'r ConsumerGroup,
    pub(super) topics: &'r TopicMetadata,
    pub(super) member: &'r Member,
    /// The partitions that the member reports, or `None` if it reports no change.
    pub(super) owned: Option<&'r TopicPartitions>,
}

impl Reconciliation<'_> {
    /// Returns the member's next assignment, or `None` if it stays the same.
    pub(super) fn step(&self, subscription_changed: bool) -> Option<CurrentAssignment> {
        let current = &*self.member.current;
        let can_advance = match current.state {
            ReconciliationState::UnrevokedPartitions => !self.may_own_any(&current.revoking),
            _ => !current.is_reconciled_to(self.group.assignment_epoch),
        };
        if !can_advance && !subscription_changed {
            return None;
        }
        let subscription = self.group.subscription_of(&self.member.metadata);
        let next = if can_advance {
            self.advance(&subscription)
        } else {
            self.revoke_unsubscribed(&subscription)?
        };
        (next != *current).then_some(next)
    }

    fn advance(&self, subscription: &TopicNames) -> CurrentAssignment {
        let (current, target) = (&self.member.current, &self.member.target);
        let is_subscribed = |partition: &Partition| self.is_in(subscription, partition);
        let (kept, surplus) =
            self.split(|partition| target.contains(partition) && is_subscribed(partition));
        if !surplus.is_empty() && self.may_own_any(&surplus) {
            return self.revoke(kept, surplus);
        }
        let mut next = CurrentAssignment {
            epoch: self.group.assignment_epoch,
            previous_epoch: current.epoch,
            assigned: kept,
            ..CurrentAssignment::default()
        };
        for partition in target.iter() {
            if current.assigned.contains_key(partition) || !is_subscribed(partition) {
                continue;
            }
            let is_free = self.group.members.held.of(partition) == 0;
            if is_free || current.revoking.contains_key(partition) {
                next.assigned.insert(partition.clone(), next.epoch);
            } else {
                next.state = ReconciliationState::UnreleasedPartitions;
            }
        }
        next
    }

    /// Takes away unsubscribed topics without waiting for a new target assignment.
    fn revoke_unsubscribed(&self, subscription: &TopicNames) -> Option<CurrentAssignment> {
        let current = &*self.member.current;
        let (kept, mut surplus) = self.split(|partition| self.is_in(subscription, partition));
        // An empty subscription ends the grace for the previous epoch even if nothing is revoked.
        let is_reset = subscription.is_empty() && current.revoking.is_empty();
        if surplus.is_empty() && !is_reset {
            return None;
        }
        surplus.extend(current.revoking.clone());
        if !surplus.is_empty() && self.may_own_any(&surplus) {
            return Some(self.revoke(kept, surplus));
        }
        Some(CurrentAssignment { previous_epoch: current.epoch, assigned: kept, ..current.clone() })
    }

    /// The member stays in its epoch until it acknowledges the revocation.
    fn revoke(&self, assigned: HeldPartitions, revoking: HeldPartitions) -> CurrentAssignment {
        let epoch = self.member.current.epoch;
        CurrentAssignment {
            epoch,
            previous_epoch: epoch,
            state: ReconciliationState::UnrevokedPartitions,
            assigned,
            revoking,
        }
    }

    /// Splits the assigned partitions into those to keep and the rest.
    fn split(&self, keep: impl Fn(&Partition) -> bool) -> (HeldPartitions, HeldPartitions) {
        let assigned = self.member.current.assigned.iter();
        assigned
            .map(|(partition, epoch)| (partition.clone(), *epoch))
            .partition(|(partition, _)| keep(partition))
    }

    fn is_in(&self, subscription: &TopicNames, (topic, _): &Partition) -> bool {
        subscription.contains(&topic.name) && self.topics.exists(topic)
    }

    fn may_own_any(&self, partitions: &HeldPartitions) -> bool {
        self.owned.is_none_or(|owned| {
            let mut partitions = partitions.keys();
            partitions.any(|(topic, index)| owned.get(topic).is_some_and(|all| all.contains(index)))
        })
    }
}
