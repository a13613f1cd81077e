//! A group in a broker's memory, in one shape for both systems and both group protocols.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Serialize;

use crate::base::collect::Collect;
use crate::base::sort::Sort;
use crate::protocol::api::consumer_group::{DescribedConsumerGroup, GroupType};
use crate::protocol::api::{ApiKey, Bytes, JoinedMember, Protocol};
use crate::protocol::consumer_protocol::{Assignment, Subscription};
use crate::protocol::event::PartitionOffset;

/// The state of a group. It prints as Kafka's name, and sorts by that name.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    strum::Display,
    strum::IntoStaticStr,
    BorshSerialize,
    BorshDeserialize,
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum GroupState {
    /// KIP-848: the target assignment is out of date.
    Assigning,
    /// Members have joined and wait for the leader's assignments.
    CompletingRebalance,
    /// The group has been removed. This state is final.
    Dead,
    /// No members.
    Empty,
    /// The coordinator is waiting for members to join.
    PreparingRebalance,
    /// KIP-848: the members are moving to the target assignment.
    Reconciling,
    /// The latest assignment is available to all members.
    Stable,
}

impl GroupState {
    /// Returns Kafka's name for the state.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns whether a KIP-848 group has yet to reach its target assignment.
    #[must_use]
    pub const fn awaits_target(self) -> bool {
        matches!(self, Self::Assigning | Self::Reconciling)
    }
}

/// A read-only view of a group in one broker's memory.
///
/// Only the methods that return a collection or a description visit members or offsets. Where Kafka
/// has no protocol type, protocol or leader, kaas has an empty one.
pub trait ResidentGroup {
    /// The group type.
    fn group_type(&self) -> GroupType;

    /// The group state.
    fn state(&self) -> GroupState;

    /// The generation id, or the group epoch under KIP-848.
    fn generation(&self) -> i32;

    /// The protocol type, such as `consumer`.
    fn protocol_type(&self) -> Option<&str>;

    /// The selected protocol, or the assignor under KIP-848.
    fn protocol_name(&self) -> Option<&str>;

    /// The leader's member id.
    fn leader(&self) -> Option<&str>;

    /// The number of members.
    fn member_count(&self) -> usize;

    /// The members: sorted by id in kaas, oldest first in Kafka.
    fn members(&self) -> Vec<Member<'_>>;

    /// Classic groups: the input of the leader's assignor.
    fn joined_members(&self) -> Vec<JoinedMember>;

    /// Classic groups: the leader's latest assignments, by member id.
    fn assignments(&self) -> BTreeMap<Arc<str>, Bytes>;

    /// The epochs, and each member's current and target assignment. `None` for a classic group.
    fn consumer_group(&self) -> Option<DescribedConsumerGroup>;

    /// The committed offsets in the broker's memory.
    fn offsets(&self) -> Vec<PartitionOffset>;

    /// The pending transactional offsets, by producer id.
    fn pending_offsets(&self) -> Vec<(i64, Vec<PartitionOffset>)>;

    /// Classic groups: the sorted partitions of each topic, by member id. Empty unless the group is
    /// Stable. An assignment that cannot be decoded is left out.
    fn assigned_partitions(&self) -> BTreeMap<Arc<str>, Vec<(String, Vec<i32>)>> {
        if self.state() != GroupState::Stable {
            return BTreeMap::new();
        }
        let decode = |(member, bytes): (Arc<str>, Bytes)| {
            let mut topics = Assignment::decode(&bytes).ok()?.partitions;
            topics.retain(|(_, partitions)| !partitions.is_empty());
            for (_, partitions) in &mut topics {
                partitions.order();
            }
            Some((member, topics))
        };
        self.assignments().into_iter().filter_map(decode).into_map()
    }
}

/// A member of a [`ResidentGroup`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Member<'g> {
    /// The member id.
    pub id: &'g Arc<str>,
    /// The `client.id`.
    pub client_id: &'g Arc<str>,
    /// The `group.instance.id` of a static member.
    pub instance: Option<&'g str>,
    /// The JoinGroup or SyncGroup request whose response the coordinator has deferred.
    pub pending_request: Option<ApiKey>,
    /// The supported protocols, in order of preference. Empty if it uses the consumer protocol.
    pub protocols: &'g [Protocol],
}

impl Member<'_> {
    /// Returns the protocol of this name, if the member supports it.
    #[must_use]
    pub fn protocol(&self, name: &str) -> Option<&Protocol> {
        self.protocols.iter().find(|own| *own.name == *name)
    }

    /// Returns the topics in the member's metadata for `protocol`, or else for its first protocol.
    /// `None` if the metadata cannot be decoded.
    #[must_use]
    pub fn subscribed_topics(&self, protocol: &str) -> Option<Vec<String>> {
        let metadata = &self.protocol(protocol).or(self.protocols.first())?.metadata;
        Some(Subscription::decode(metadata).ok()?.topics)
    }
}
