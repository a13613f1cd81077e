//! The catalogue of causes.

use serde::Serialize;
use strum::{IntoStaticStr, VariantArray};

use crate::base::messages::{Message, keys};
use crate::scenario::Flavor;

/// The root cause of an incident, ordered from the commonest to the rarest.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, IntoStaticStr, VariantArray,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Cause {
    /// A consumer took too long between polls.
    PollTimeout,
    /// A consumer stopped sending heartbeats.
    SessionTimeout,
    /// Consumers keep joining and leaving.
    MemberChurn,
    /// The coordinator moved to another broker.
    CoordinatorMoved,
    /// The group has no working coordinator.
    CoordinatorUnavailable,
    /// A consumer held up a rebalance.
    RebalanceTimeout,
    /// The coordinator is still loading the group.
    CoordinatorLoading,
    /// Topics, partitions or subscriptions changed.
    MetadataChanged,
    /// The committed offsets expired.
    OffsetsExpired,
    /// Two consumers use the same group.instance.id.
    DuplicateInstanceId,
    /// A consumer's assignor or protocol is not supported.
    ProtocolMismatch,
    /// The consumer is not authorized for the group.
    NotAuthorized,
    /// The session timeout is outside the broker's range.
    InvalidSessionTimeout,
    /// The consumer's settings contradict each other.
    ConflictingSettings,
    /// A consumer joined but never sent SyncGroup.
    SyncTimeout,
    /// The group has reached its maximum size.
    GroupFull,
    /// Two consumers share one member id.
    DuplicateMemberId,
}

impl Cause {
    /// Every cause, in order.
    pub const ALL: &[Self] = Self::VARIANTS;

    /// The stable kebab-case id.
    #[must_use]
    pub fn id(self) -> &'static str {
        self.into()
    }

    /// A one-line title.
    #[must_use]
    pub fn title(self) -> Message {
        Message::new(match self {
            Self::PollTimeout => keys::POLL_TIMEOUT_TITLE,
            Self::SessionTimeout => keys::SESSION_TIMEOUT_TITLE,
            Self::MemberChurn => keys::MEMBER_CHURN_TITLE,
            Self::CoordinatorMoved => keys::COORDINATOR_MOVED_TITLE,
            Self::CoordinatorUnavailable => keys::COORDINATOR_UNAVAILABLE_TITLE,
            Self::RebalanceTimeout => keys::REBALANCE_TIMEOUT_TITLE,
            Self::CoordinatorLoading => keys::COORDINATOR_LOADING_TITLE,
            Self::MetadataChanged => keys::METADATA_CHANGED_TITLE,
            Self::OffsetsExpired => keys::OFFSETS_EXPIRED_TITLE,
            Self::DuplicateInstanceId => keys::DUPLICATE_INSTANCE_ID_TITLE,
            Self::ProtocolMismatch => keys::PROTOCOL_MISMATCH_TITLE,
            Self::NotAuthorized => keys::NOT_AUTHORIZED_TITLE,
            Self::InvalidSessionTimeout => keys::INVALID_SESSION_TIMEOUT_TITLE,
            Self::ConflictingSettings => keys::CONFLICTING_SETTINGS_TITLE,
            Self::SyncTimeout => keys::SYNC_TIMEOUT_TITLE,
            Self::GroupFull => keys::GROUP_FULL_TITLE,
            Self::DuplicateMemberId => keys::DUPLICATE_MEMBER_ID_TITLE,
        })
    }

    /// What happens, and its effect on the group.
    #[must_use]
    pub fn explanation(self) -> Message {
        Message::new(match self {
            Self::PollTimeout => keys::POLL_TIMEOUT_EXPLANATION,
            Self::SessionTimeout => keys::SESSION_TIMEOUT_EXPLANATION,
            Self::MemberChurn => keys::MEMBER_CHURN_EXPLANATION,
            Self::CoordinatorMoved => keys::COORDINATOR_MOVED_EXPLANATION,
            Self::CoordinatorUnavailable => keys::COORDINATOR_UNAVAILABLE_EXPLANATION,
            Self::RebalanceTimeout => keys::REBALANCE_TIMEOUT_EXPLANATION,
            Self::CoordinatorLoading => keys::COORDINATOR_LOADING_EXPLANATION,
            Self::MetadataChanged => keys::METADATA_CHANGED_EXPLANATION,
            Self::OffsetsExpired => keys::OFFSETS_EXPIRED_EXPLANATION,
            Self::DuplicateInstanceId => keys::DUPLICATE_INSTANCE_ID_EXPLANATION,
            Self::ProtocolMismatch => keys::PROTOCOL_MISMATCH_EXPLANATION,
            Self::NotAuthorized => keys::NOT_AUTHORIZED_EXPLANATION,
            Self::InvalidSessionTimeout => keys::INVALID_SESSION_TIMEOUT_EXPLANATION,
            Self::ConflictingSettings => keys::CONFLICTING_SETTINGS_EXPLANATION,
            Self::SyncTimeout => keys::SYNC_TIMEOUT_EXPLANATION,
            Self::GroupFull => keys::GROUP_FULL_EXPLANATION,
            Self::DuplicateMemberId => keys::DUPLICATE_MEMBER_ID_EXPLANATION,
        })
    }

    /// Which log to fetch, and what to look for in it.
    #[must_use]
    pub fn confirmation(self) -> Message {
        Message::new(match self {
            Self::PollTimeout => keys::POLL_TIMEOUT_CONFIRMATION,
            Self::SessionTimeout => keys::SESSION_TIMEOUT_CONFIRMATION,
            Self::MemberChurn => keys::MEMBER_CHURN_CONFIRMATION,
            Self::CoordinatorMoved => keys::COORDINATOR_MOVED_CONFIRMATION,
            Self::CoordinatorUnavailable => keys::COORDINATOR_UNAVAILABLE_CONFIRMATION,
            Self::RebalanceTimeout => keys::REBALANCE_TIMEOUT_CONFIRMATION,
            Self::CoordinatorLoading => keys::COORDINATOR_LOADING_CONFIRMATION,
            Self::MetadataChanged => keys::METADATA_CHANGED_CONFIRMATION,
            Self::OffsetsExpired => keys::OFFSETS_EXPIRED_CONFIRMATION,
            Self::DuplicateInstanceId => keys::DUPLICATE_INSTANCE_ID_CONFIRMATION,
            Self::ProtocolMismatch => keys::PROTOCOL_MISMATCH_CONFIRMATION,
            Self::NotAuthorized => keys::NOT_AUTHORIZED_CONFIRMATION,
            Self::InvalidSessionTimeout => keys::INVALID_SESSION_TIMEOUT_CONFIRMATION,
            Self::ConflictingSettings => keys::CONFLICTING_SETTINGS_CONFIRMATION,
            Self::SyncTimeout => keys::SYNC_TIMEOUT_CONFIRMATION,
            Self::GroupFull => keys::GROUP_FULL_CONFIRMATION,
            Self::DuplicateMemberId => keys::DUPLICATE_MEMBER_ID_CONFIRMATION,
        })
    }

    /// Whether the cause can occur in this system.
    #[must_use]
    pub fn applies_to(self, flavor: Flavor) -> bool {
        match self {
            Self::CoordinatorLoading
            | Self::OffsetsExpired
            | Self::DuplicateInstanceId
            | Self::InvalidSessionTimeout
            | Self::SyncTimeout
            | Self::GroupFull => flavor == Flavor::Kafka,
            Self::DuplicateMemberId => flavor == Flavor::Kaas,
            _ => true,
        }
    }

    /// What logs, exceptions and admin tools show. One text can have several causes.
    #[must_use]
    pub const fn error_texts(self) -> &'static [&'static str] {
        match self {
            Self::PollTimeout => &[
                "consumer poll timeout has expired",
                "Application maximum poll interval",
                "MAX_POLL_EXCEEDED",
                "CommitFailedException",
                "not part of an active group",
                "UNKNOWN_MEMBER_ID",
                "ILLEGAL_GENERATION",
            ],
            Self::SessionTimeout => &[
                "on heartbeat expiration",
                "has failed, removing it from the group",
                "the member session expired",
                "Consumer group session timed out",
                "The coordinator is not aware of this member",
                "Broker: Unknown member",
                "CommitFailedException",
                "UNKNOWN_MEMBER_ID",
                "FENCED_MEMBER_EPOCH",
            ],
            Self::MemberChurn => &[
                "Adding new member",
                "on LeaveGroup",
                "group is already rebalancing",
                "The group is rebalancing",
                "REBALANCE_IN_PROGRESS",
            ],
            Self::CoordinatorMoved => &[
                "NOT_COORDINATOR",
                "This is not the correct coordinator",
                "Broker: Not coordinator",
                "is unavailable or invalid",
                "Resigned as the group coordinator",
                "coordinator moved",
                "UNKNOWN_MEMBER_ID",
            ],
            Self::CoordinatorUnavailable => &[
                "COORDINATOR_NOT_AVAILABLE",
                "The coordinator is not available",
                "Coordinator not available",
                "Failed to find group coordinator",
                "is unavailable or invalid",
                "session timed out without receiving a heartbeat response",
                "NotEnoughReplicasException",
                "Leader: none",
                "does not meet the required replication factor",
                "when storing group assignment",
            ],
            Self::RebalanceTimeout => &[
                "removed dynamic members who haven't joined",
                "failed to transition from epoch",
                "evicting dynamic member",
                "REBALANCE_IN_PROGRESS",
                "UNKNOWN_MEMBER_ID",
                "FENCED_MEMBER_EPOCH",
            ],
            Self::CoordinatorLoading => &[
                "COORDINATOR_LOAD_IN_PROGRESS",
                "The coordinator is loading",
                "Coordinator load in progress",
            ],
            Self::MetadataChanged => &[
                "cached metadata has changed",
                "Updating metadata for member",
                "doesn't match our current subscription",
                "updated its subscribed topics",
                "REBALANCE_IN_PROGRESS",
            ],
            Self::OffsetsExpired => &[
                "expired offsets",
                "transitioned to Dead",
                "Found no committed offset",
                "NoOffsetForPartitionException",
                "GROUP_ID_NOT_FOUND",
            ],
            Self::DuplicateInstanceId => &[
                "FENCED_INSTANCE_ID",
                "FencedInstanceIdException",
                "Static consumer fenced",
                "UNRELEASED_INSTANCE_ID",
                "UnreleasedInstanceIdException",
                "instance ID is still used by another member",
            ],
            Self::ProtocolMismatch => &[
                "INCONSISTENT_GROUP_PROTOCOL",
                "InconsistentGroupProtocolException",
                "supported protocols are incompatible",
                "Inconsistent group protocol",
                "UNSUPPORTED_ASSIGNOR",
                "UNSUPPORTED_VERSION",
                "does not support the new CONSUMER group protocol",
                "Protocol read buffer underflow",
            ],
            Self::NotAuthorized => &[
                "GROUP_AUTHORIZATION_FAILED",
                "GroupAuthorizationException",
                "Not authorized to access group",
                "Group authorization failed",
            ],
            Self::InvalidSessionTimeout => &[
                "INVALID_SESSION_TIMEOUT",
                "InvalidSessionTimeoutException",
                "session timeout is not within the range",
                "Invalid session timeout",
            ],
            Self::ConflictingSettings => &[
                "Heartbeat must be set lower than the session timeout",
                "must be lower than sessionTimeout",
                "cannot be set when group.protocol",
            ],
            Self::SyncTimeout => &[
                "pending sync request expiration",
                "haven't sent their sync request",
                "CompletingRebalance",
                "UNKNOWN_MEMBER_ID",
            ],
            Self::GroupFull => &[
                "GROUP_MAX_SIZE_REACHED",
                "GroupMaxSizeReachedException",
                "already has the configured maximum number of members",
                "has reached its max",
                "reached maximum size",
            ],
            Self::DuplicateMemberId => &["ILLEGAL_GENERATION"],
        }
    }
}
