//! The progress of a KIP-848 group towards its target assignment.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::natural_key;
use orrery_model::base::sort::Sort;
use orrery_model::protocol::api::consumer_group::{
    DescribedConsumer, DescribedConsumerGroup, GroupType, ReconciliationState, STATIC_LEAVE_EPOCH,
};
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::sim::System;

use super::coordinator::name_list;
use crate::keys;

/// What a member has yet to do. Kafka's own member state calls an outdated member `STABLE`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MemberProgress {
    /// It must revoke partitions and acknowledge that.
    Revoking,
    /// It has not sent a heartbeat since the target was computed.
    Outdated,
    /// It is static and has left. Its partitions are reserved until its session expires.
    Away,
    /// It waits for partitions that were held by other members.
    Waiting,
    /// It has its target assignment.
    Reconciled,
}

impl MemberProgress {
    /// The progress of one member of `group`.
    #[must_use]
    pub const fn of(member: &DescribedConsumer, group: &DescribedConsumerGroup) -> Self {
        match member.state {
            _ if member.member_epoch == STATIC_LEAVE_EPOCH => Self::Away,
            ReconciliationState::UnrevokedPartitions => Self::Revoking,
            ReconciliationState::UnreleasedPartitions => Self::Waiting,
            ReconciliationState::Stable if member.member_epoch == group.assignment_epoch => {
                Self::Reconciled
            }
            ReconciliationState::Stable => Self::Outdated,
        }
    }
}

/// The group at its coordinator, if it uses the consumer protocol.
#[must_use]
pub fn consumer_group(system: &System, group: &str) -> Option<DescribedConsumerGroup> {
    system.cluster().resident_group(group)?.consumer_group()
}

/// The group's type. During a failover no broker holds the group, so the type is taken from past
/// `events`.
#[must_use]
pub fn group_type(system: &System, events: &[Event], group: &str) -> GroupType {
    if let Some(group) = system.cluster().resident_group(group) {
        return group.group_type();
    }
    let mut of_group = events.iter().rev().filter(|event| event.group.as_deref() == Some(group));
    let last = of_group.find_map(|event| match event.what {
        EventKind::GroupEpochBumped { .. } => Some(GroupType::Consumer),
        EventKind::GroupCreated | EventKind::GroupConverted { to: GroupType::Classic } => {
            Some(GroupType::Classic)
        }
        _ => None,
    });
    last.unwrap_or_default()
}

/// Names the members that hold up the others.
pub(super) fn waiting_for(group: &DescribedConsumerGroup) -> Message {
    let progress = |member: &DescribedConsumer| MemberProgress::of(member, group);
    let slowest = group.members.iter().map(progress).min();
    let key = match slowest {
        None => keys::INSPECT_WAIT_EMPTY,
        _ if group.assignment_epoch < group.group_epoch => keys::INSPECT_WAIT_TARGET,
        Some(MemberProgress::Revoking) => keys::INSPECT_WAIT_REVOCATION,
        Some(MemberProgress::Outdated | MemberProgress::Waiting) => keys::INSPECT_WAIT_HEARTBEAT,
        Some(MemberProgress::Away) => keys::INSPECT_WAIT_STATIC,
        Some(MemberProgress::Reconciled) => keys::INSPECT_WAIT_RECONCILED,
    };
    let members = group.members.iter().filter(|member| Some(progress(member)) == slowest);
    let mut names: Vec<_> = members.map(|member| &*member.client_id).collect();
    names.order_by_cached_key(|id| natural_key(id));
    Message::new(key)
        .with("epoch", group.group_epoch.to_string())
        .with("count", u64_of(names.len()))
        .with("members", name_list(&names))
}
