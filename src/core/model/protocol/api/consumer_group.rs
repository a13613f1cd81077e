//! The messages of the consumer group protocol (KIP-848).

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Serialize;
use strum::{Display, IntoStaticStr, VariantNames};

use super::ErrorCode;
use crate::base::hash::xxh64;

/// The member epoch with which a member joins or rejoins.
pub const JOIN_EPOCH: i32 = 0;
/// The member epoch with which a member leaves.
pub const LEAVE_EPOCH: i32 = -1;
/// The member epoch with which a static member leaves and keeps its partitions.
pub const STATIC_LEAVE_EPOCH: i32 = -2;
/// The first version of OffsetCommit and OffsetFetch that carries a member epoch.
pub const MEMBER_EPOCH_SINCE: i16 = 9;
/// The protocol type of every consumer group.
pub const PROTOCOL_TYPE: &str = "consumer";

/// Identifies a topic. A topic that is deleted and created again has a new id.
///
/// Its text form is the name, followed by `#1`, `#2` and so on after each deletion.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, BorshSerialize, BorshDeserialize)]
pub struct TopicId {
    /// The topic name.
    pub name: Arc<str>,
    /// How many topics of this name were deleted before this one was created.
    pub incarnation: u32,
}

impl TopicId {
    /// Parses the text form.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        let numbered = text.rsplit_once('#');
        let numbered = numbered.and_then(|(name, number)| Some((name, number.parse().ok()?)));
        let (name, incarnation) = numbered.unwrap_or((text, 0));
        Self { name: name.into(), incarnation }
    }

    /// Returns the UUID: the name's XXH64 in the high half, the incarnation plus 1 in the low half.
    #[must_use]
    pub fn uuid(&self) -> u128 {
        u128::from(xxh64(self.name.as_bytes())) << 64 | (u128::from(self.incarnation) + 1)
    }
}

impl fmt::Display for TopicId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Scenarios allow `#` in a topic name, which Kafka does not.
        if self.incarnation == 0 && !self.name.contains('#') {
            f.write_str(&self.name)
        } else {
            write!(f, "{}#{}", self.name, self.incarnation)
        }
    }
}

/// Partition indexes by topic.
pub type TopicPartitions = BTreeMap<TopicId, BTreeSet<i32>>;

/// The protocol of a group or of one of its members.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    Serialize,
    Display,
    IntoStaticStr,
    BorshSerialize,
    BorshDeserialize,
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename_all = "lowercase"))]
#[serde(into = "&'static str")]
#[strum(serialize_all = "lowercase")]
pub enum GroupType {
    /// JoinGroup, SyncGroup and Heartbeat. The group leader assigns partitions.
    #[default]
    Classic,
    /// ConsumerGroupHeartbeat. The coordinator assigns partitions.
    Consumer,
}

impl GroupType {
    /// Returns Kafka's name for the type.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// A request to join a group, stay in it, acknowledge an assignment or leave.
///
/// `None` means that a field has not changed since the previous heartbeat.
#[derive(Clone, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct ConsumerGroupHeartbeat {
    /// The group id.
    pub group_id: Arc<str>,
    /// The member id. The client generates it; in v0 it may leave that to the coordinator.
    pub member_id: Arc<str>,
    /// The member epoch, [`JOIN_EPOCH`], [`LEAVE_EPOCH`] or [`STATIC_LEAVE_EPOCH`].
    pub member_epoch: i32,
    /// The `group.instance.id` of a static member.
    pub instance_id: Option<Arc<str>>,
    /// The `client.rack`.
    pub rack_id: Option<Arc<str>>,
    /// How long the member may take to revoke partitions. `None` is -1 on the wire.
    pub rebalance_timeout_ms: Option<i32>,
    /// The subscribed topics.
    pub subscribed_topic_names: Option<Vec<Arc<str>>>,
    /// An RE2 pattern that selects further topics (v1+). An empty one removes the pattern.
    pub subscribed_topic_regex: Option<Arc<str>>,
    /// The preferred assignor: `uniform` or `range`.
    pub server_assignor: Option<Arc<str>>,
    /// The partitions that the member owns.
    pub topic_partitions: Option<TopicPartitions>,
}

/// A ConsumerGroupHeartbeat response.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct ConsumerGroupHeartbeatResponse {
    /// The error code.
    pub error_code: ErrorCode,
    /// The member id, or `None` on error.
    pub member_id: Option<Arc<str>>,
    /// The member epoch.
    pub member_epoch: i32,
    /// The time until the next heartbeat, or 0 on error and after leaving.
    pub heartbeat_interval_ms: i32,
    /// The partitions that the member may consume, or `None` if they have not changed.
    pub assignment: Option<TopicPartitions>,
}

impl ConsumerGroupHeartbeatResponse {
    /// Builds an error response.
    #[must_use]
    pub const fn error(error_code: ErrorCode) -> Self {
        Self {
            error_code,
            member_id: None,
            member_epoch: 0,
            heartbeat_interval_ms: 0,
            assignment: None,
        }
    }
}

/// One group of a ConsumerGroupDescribe response.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct DescribedConsumerGroup {
    /// The error code.
    pub error_code: ErrorCode,
    /// The group id.
    pub group_id: Arc<str>,
    /// `Empty`, `Assigning`, `Reconciling` or `Stable`; empty on error.
    #[borsh(deserialize_with = "crate::base::restore::text")]
    pub group_state: &'static str,
    /// Increases with every change that needs a new target assignment.
    pub group_epoch: i32,
    /// The group epoch for which the target assignment was computed.
    pub assignment_epoch: i32,
    /// `uniform` or `range`; empty on error.
    #[borsh(deserialize_with = "crate::base::restore::text")]
    pub assignor_name: &'static str,
    /// The members, oldest first.
    pub members: Vec<DescribedConsumer>,
}

/// One member in a ConsumerGroupDescribe response.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct DescribedConsumer {
    /// The member id.
    pub member_id: Arc<str>,
    /// The `group.instance.id` of a static member.
    pub instance_id: Option<Arc<str>>,
    /// The `client.rack`.
    pub rack_id: Option<Arc<str>>,
    /// The member epoch.
    pub member_epoch: i32,
    /// The `client.id`.
    pub client_id: Arc<str>,
    /// The topics subscribed by name.
    pub subscribed_topic_names: Vec<Arc<str>>,
    /// The subscribed pattern, or empty.
    pub subscribed_topic_regex: Arc<str>,
    /// The partitions that the member holds, including those that it must revoke.
    pub assignment: TopicPartitions,
    /// The partitions that the member holds once the group is Stable.
    pub target_assignment: TopicPartitions,
    /// The member's protocol. On the wire, classic is 0 and consumer is 1.
    pub member_type: GroupType,
    /// The progress towards the target assignment. Not sent on the wire.
    pub state: ReconciliationState,
    /// The partitions that the member must revoke. Not sent on the wire.
    pub revoking: TopicPartitions,
}

/// The coordinator's state of one member of a consumer group.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    Serialize,
    Display,
    IntoStaticStr,
    BorshSerialize,
    BorshDeserialize,
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename_all = "SCREAMING_SNAKE_CASE"))]
#[serde(into = "&'static str")]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE")]
pub enum ReconciliationState {
    /// The member holds the target assignment of its epoch.
    #[default]
    Stable,
    /// The member must revoke partitions before its epoch advances.
    UnrevokedPartitions,
    /// The member waits for partitions that other members still hold.
    UnreleasedPartitions,
}

impl ReconciliationState {
    /// Returns Kafka's name for the state.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// A consumer's own state under the consumer protocol.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    Serialize,
    Display,
    IntoStaticStr,
    VariantNames,
    BorshSerialize,
    BorshDeserialize,
)]
#[serde(into = "&'static str")]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE")]
pub enum MemberState {
    /// It has not joined yet, or has closed.
    #[default]
    Unsubscribed,
    /// It sends heartbeats with epoch 0 until it gets an assignment.
    Joining,
    /// It has an assignment to apply at its next poll.
    Reconciling,
    /// It has applied an assignment and has yet to tell the coordinator.
    Acknowledging,
    /// It owns the partitions that it was last assigned.
    Stable,
    /// The coordinator rejected its id or epoch. It drops its partitions at its next poll and rejoins.
    Fenced,
    /// It is about to leave. This takes no virtual time.
    PrepareLeaving,
    /// It is sending its last heartbeat. This takes no virtual time.
    Leaving,
    /// It left after `max.poll.interval.ms`. It drops its partitions at its next poll and rejoins.
    Stale,
    /// A heartbeat failed with a non-retriable error.
    Fatal,
}

impl MemberState {
    /// Returns the name that the Java consumer logs.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}
