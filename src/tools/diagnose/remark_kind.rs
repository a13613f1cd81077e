//! What can be said of lines that are no evidence of a cause.

use orrery_input::log::KafkaError;
use orrery_model::base::messages::Message;

use crate::{Role, keys};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum RemarkKind {
    Unexplained(Unexplained),
    Harmless(Harmless),
    /// A Kafka client or coordinator wrote the line, and no pattern knows it.
    Unknown,
    /// The line is normal only if it stops.
    Passing,
    /// Another part of the program wrote the line.
    Foreign,
}

/// The symptoms that a log can show without their cause. A report lists them in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Unexplained {
    BriefDisconnects,
    BrokerLost,
    Connection,
    /// A consumer gave up, and no later line shows that it started again.
    Ended,
    Error,
    Eviction,
    Flapping,
    GaveUp,
    Generation,
    KaasOffsets,
    /// A consumer subscribed, and never found its coordinator.
    NeverJoined,
    NoRecovery,
    Repeated,
    Restarts,
    StaleAssignment,
    Stopped,
    Storm,
    /// A join without an end, beside a slow rebalance that has one.
    StillJoining,
    Unfinished,
}

impl From<Unexplained> for RemarkKind {
    fn from(kind: Unexplained) -> Self {
        Self::Unexplained(kind)
    }
}

/// The reasons why alarming lines are normal. A report lists them in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Harmless {
    Deleted,
    EmptyFetch,
    Fetch,
    FetchSession,
    Idle,
    InProgress,
    LeaderChange,
    MemberId,
    Metadata,
    NoOffset,
    OtherBroker,
    Rebalance,
    Reconnect,
    StaleAssignment,
    Startup,
    Topic,
    Unstable,
}

impl From<Harmless> for RemarkKind {
    fn from(kind: Harmless) -> Self {
        Self::Harmless(kind)
    }
}

impl RemarkKind {
    pub const fn role(self) -> Role {
        match self {
            Self::Unexplained(_) => Role::Unexplained,
            Self::Harmless(_) | Self::Passing => Role::Harmless,
            Self::Unknown | Self::Foreign => Role::Context,
        }
    }

    /// `error` is the protocol error that the lines name.
    pub fn message(self, error: Option<&'static KafkaError>) -> Message {
        let key = match self {
            Self::Unexplained(kind) => match kind {
                Unexplained::BriefDisconnects => keys::UNEXPLAINED_BRIEF_DISCONNECTS,
                Unexplained::BrokerLost => keys::UNEXPLAINED_BROKER_LOST,
                Unexplained::Connection => keys::UNEXPLAINED_CONNECTION,
                Unexplained::Error => keys::UNEXPLAINED_ERROR,
                Unexplained::Eviction => keys::UNEXPLAINED_EVICTION,
                Unexplained::Flapping => keys::UNEXPLAINED_FLAPPING,
                Unexplained::Ended | Unexplained::GaveUp => keys::UNEXPLAINED_GAVE_UP,
                Unexplained::Generation => keys::UNEXPLAINED_GENERATION,
                Unexplained::KaasOffsets => keys::UNEXPLAINED_KAAS_OFFSETS,
                Unexplained::NeverJoined => keys::UNEXPLAINED_NEVER_JOINED,
                Unexplained::NoRecovery => keys::UNEXPLAINED_NO_RECOVERY,
                Unexplained::Repeated => keys::UNEXPLAINED_REPEATED,
                Unexplained::Restarts => keys::UNEXPLAINED_RESTARTS,
                Unexplained::StaleAssignment => keys::UNEXPLAINED_STALE_ASSIGNMENT,
                Unexplained::Stopped => keys::UNEXPLAINED_STOPPED,
                Unexplained::Storm => keys::UNEXPLAINED_STORM,
                Unexplained::StillJoining | Unexplained::Unfinished => keys::UNEXPLAINED_UNFINISHED,
            },
            Self::Harmless(kind) => match kind {
                Harmless::Deleted => keys::HARMLESS_DELETED,
                Harmless::EmptyFetch => keys::HARMLESS_EMPTY_FETCH,
                Harmless::Fetch => keys::HARMLESS_FETCH,
                Harmless::FetchSession => keys::HARMLESS_FETCH_SESSION,
                Harmless::Idle => keys::HARMLESS_IDLE,
                Harmless::InProgress => keys::HARMLESS_IN_PROGRESS,
                Harmless::LeaderChange => keys::HARMLESS_LEADER_CHANGE,
                Harmless::MemberId => keys::HARMLESS_MEMBER_ID,
                Harmless::Metadata => keys::HARMLESS_METADATA,
                Harmless::NoOffset => keys::HARMLESS_NO_OFFSET,
                Harmless::OtherBroker => keys::HARMLESS_OTHER_BROKER,
                Harmless::Rebalance => keys::HARMLESS_REBALANCE,
                Harmless::Reconnect => keys::HARMLESS_RECONNECT,
                Harmless::StaleAssignment => keys::HARMLESS_STALE_ASSIGNMENT,
                Harmless::Startup => keys::HARMLESS_STARTUP,
                Harmless::Topic => keys::HARMLESS_TOPIC,
                Harmless::Unstable => keys::HARMLESS_UNSTABLE,
            },
            Self::Unknown => keys::UNKNOWN_LINE,
            Self::Passing => keys::PASSING_LINE,
            Self::Foreign => keys::UNKNOWN_OTHER_LINE,
        };
        Message::new(key).with("error", Vec::from_iter(error.map(KafkaError::named)))
    }
}
