//! The timers of brokers and simulated clients.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Serialize;

/// The kind of a timer. Its name in kebab case appears in traces and JSON output.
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
#[serde(into = "&'static str")]
#[strum(serialize_all = "kebab-case")]
pub enum Timer {
    /// The session of a member or pending member expires.
    Session,
    /// A delayed request reaches the broker.
    Arrival,

    /// kaas: the join phase ends.
    Round,
    /// kaas: another broker acquires the lease of a stopped controller.
    Lease,
    /// kaas: a new controller stops waiting for brokers to connect.
    ControllerGrace,
    /// kaas: the periodic check for timed-out transactions runs.
    Reaper,

    /// Kafka: one step of `group.initial.rebalance.delay.ms` ends.
    InitialDelay,
    /// Kafka: the join phase ends.
    JoinPhase,
    /// Kafka: the members of a classic group must have sent SyncGroup.
    SyncDeadline,
    /// KIP-848: a member must have acknowledged a revocation.
    RebalanceTimeout,
    /// KIP-848: a classic member must have sent JoinGroup.
    JoinTimeout,
    /// KIP-848: a classic member must have sent SyncGroup.
    SyncTimeout,
    /// Kafka: the offset retention check runs.
    Expiry,
    /// Kafka: an offsets partition finishes loading.
    Loaded,
    /// Kafka: a write to an offsets partition times out.
    WriteTimeout,
    /// Kafka: a broker's session with the controller expires.
    BrokerSession,
    /// Kafka: the controller returns partitions to their preferred leaders.
    PreferredLeader,

    /// Client: the application polls.
    Poll,
    /// Client: `max.poll.interval.ms` passes without a poll.
    MaxPollInterval,
    /// Client: `session.timeout.ms` passes without a heartbeat response.
    ClientSession,
    /// Client: a request times out.
    RequestTimeout,
    /// Client: the topic metadata is refreshed.
    Metadata,
    /// Client: the transactional producer takes its next step.
    Transaction,
}

impl Timer {
    /// Returns the name used in traces and reports.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns whether the timer limits the join phase of a classic group.
    #[must_use]
    pub const fn ends_join_phase(self) -> bool {
        matches!(self, Self::Round | Self::InitialDelay | Self::JoinPhase)
    }
}
