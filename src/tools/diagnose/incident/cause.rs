//! The causes of incidents.

use orrery_analysis::registry::Kind;
use orrery_measure::answer::{System, Target};
use orrery_model::base::messages::Message;
use orrery_scenario::Flavor;
use serde::Serialize;
use strum::{IntoStaticStr, VariantArray};

use super::Facts;
use super::advice::about;
use super::catalogue::{STATEMENTS, confirmation, entry};

/// The root cause of an incident. Up to `DuplicateMemberId`, the commonest come first.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, IntoStaticStr, VariantArray,
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "CauseId"))]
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
    /// A consumer's offset is no longer in the log.
    OffsetOutOfRange,
    /// The group or its offsets were deleted.
    OffsetsDeleted,
    /// An open transaction blocks the committed offsets.
    UnstableOffsets,
    /// A consumer restarted without leaving the group.
    UncleanShutdown,
    /// A commit failed during a rebalance or with a stale epoch.
    CommitDuringRebalance,
    /// The group rebalances again and again.
    RebalanceLoop,
    /// One record fails again and again.
    PoisonRecord,
    /// The application does not keep up or has stopped processing.
    ProcessingStalled,
    /// A subscribed topic does not exist.
    TopicMissing,
    /// The consumer cannot connect to the brokers.
    BrokerUnreachable,
    /// The group leader's assignor failed.
    AssignorFailed,
    /// Different applications use the same group.id.
    GroupIdShared,
    /// A transactional producer was fenced.
    ProducerFenced,
    /// A framework gave up on a record and skipped it.
    RecordSkipped,
    /// The client lacks the codec of a batch.
    MissingCodec,
    /// The coordinator refuses a commit for its size.
    CommitTooLarge,
    /// Two threads call one consumer.
    MultiThreadedAccess,
}

impl Cause {
    /// What its remedies achieve.
    pub(crate) fn repair(self) -> Message {
        self.kind().repair()
    }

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
        self.kind().label()
    }

    /// What happens, and its effect on the group.
    #[must_use]
    pub fn explanation(self) -> Message {
        self.kind().explanation()
    }

    /// What confirms it, and where to look.
    #[must_use]
    pub fn confirmation(self) -> Message {
        let key = entry(self).confirmation;
        about(key, &Facts::default(), &Target::default()).with("system", "any")
    }

    /// What confirms one incident: for its variant, and without what applies only to kaas unless that is the system.
    pub(crate) fn confirmation_for(self, facts: &Facts, target: &Target) -> Message {
        let key = facts.detail.and_then(confirmation);
        let system = match facts.flavor {
            Some(Flavor::Kaas) => "any",
            _ => "kafka",
        };
        about(key.unwrap_or(entry(self).confirmation), facts, target).with("system", system)
    }

    /// Whether the cause can occur in this system.
    #[must_use]
    pub fn applies_to(self, flavor: Flavor) -> bool {
        self.kind().system.is_none_or(|only| (only == System::Kaas) == (flavor == Flavor::Kaas))
    }

    /// What logs, exceptions and admin tools show. One text can have several causes.
    #[must_use]
    pub const fn error_texts(self) -> &'static [&'static str] {
        entry(self).error_texts
    }

    /// The messages that state it, or one of its cases.
    pub fn stated_texts(self) -> impl Iterator<Item = &'static str> {
        let own = STATEMENTS.iter().filter(move |one| one.case.cause == self);
        own.flat_map(|one| orrery_input::log::texts_of(one.kind))
    }

    /// Its row in the registry.
    pub const fn kind(self) -> &'static Kind {
        &entry(self).kind
    }
}
