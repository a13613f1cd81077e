//! The configuration of a simulated consumer.

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use crate::assignor::Assignor;
use crate::client::{GroupProtocol, numbered};

/// A consumer's configuration.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Settings {
    /// `group.id`.
    pub group: Arc<str>,
    /// `group.protocol`. Under the consumer protocol, the broker's assignors, session timeout and
    /// heartbeat interval apply instead of the consumer's.
    pub group_protocol: GroupProtocol,
    /// `group.remote.assignor`. Consumer protocol only.
    pub remote_assignor: Option<Arc<str>>,
    /// An RE2 pattern, instead of `topics`. Under the consumer protocol, the coordinator resolves it.
    /// A classic consumer matches it against its own metadata.
    pub regex: Option<Arc<str>>,
    /// The topics to subscribe to, or `None` for all topics in the consumer's metadata.
    pub topics: Option<Vec<Arc<str>>>,
    /// `partition.assignment.strategy`, in order of preference.
    pub assignors: Vec<Assignor>,
    /// `group.instance.id`: set for a static member.
    pub instance: Option<Arc<str>>,
    /// `session.timeout.ms`.
    pub session_timeout_ms: u32,
    /// `heartbeat.interval.ms`.
    pub heartbeat_interval_ms: u32,
    /// `max.poll.interval.ms`.
    pub max_poll_interval_ms: u32,
    /// `client.id`. Defaults to the consumer's id in the simulation.
    pub client_id: Option<Arc<str>>,
    /// The bootstrap broker. Defaults to the first running broker.
    pub bootstrap: Option<Arc<str>>,
    /// The interval between the application's calls to `poll`, or 0 to poll continuously.
    pub poll_ms: u32,
    /// Whether the application polls continuously while it has no partitions, and so no records to
    /// process. Its poll interval then starts when it gets partitions.
    pub polls_when_idle: bool,
    /// The time that `onPartitionsAssigned` takes for each added partition.
    pub assign_ms: u32,
    /// The time that `onPartitionsRevoked` takes for each partition that a rebalance revokes.
    pub revoke_ms: u32,
    /// The consumption rate of each assigned partition.
    pub records_per_second: u32,
    /// The rate at which each partition has received records since time 0. The position does not
    /// pass the end offset that follows from it. `None` for partitions without an end.
    pub produced_per_second: Option<u32>,
    /// `auto.offset.reset`.
    pub auto_offset_reset: OffsetReset,
    /// `auto.commit.interval.ms`, or `None` if `enable.auto.commit` is off.
    pub auto_commit_interval_ms: Option<u32>,
    /// `metadata.max.age.ms`.
    pub metadata_max_age_ms: u32,
    /// `transactional.id`, if the application commits offsets in transactions.
    pub transactional_id: Option<Arc<str>>,
    /// The interval between transactions.
    pub transaction_ms: u32,
    /// `transaction.timeout.ms`.
    pub transaction_timeout_ms: u32,
}

/// Where a consumer starts if the committed offset is missing or out of range.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, BorshSerialize, BorshDeserialize,
)]
#[serde(rename_all = "lowercase")]
pub enum OffsetReset {
    /// At offset 0.
    Earliest,
    /// At the end offset.
    Latest,
    /// Nowhere: `poll` throws, and the application closes the consumer.
    None,
}

impl Settings {
    /// Returns the defaults of a scenario's `start` step. The timeouts are the Java consumer's.
    #[must_use]
    pub fn new(group: Arc<str>) -> Self {
        Self {
            group,
            group_protocol: GroupProtocol::Classic,
            remote_assignor: None,
            regex: None,
            topics: None,
            assignors: vec![Assignor::Range],
            instance: None,
            session_timeout_ms: 45_000,
            heartbeat_interval_ms: 3_000,
            max_poll_interval_ms: 300_000,
            client_id: None,
            bootstrap: None,
            poll_ms: 0,
            polls_when_idle: false,
            assign_ms: 0,
            revoke_ms: 0,
            records_per_second: 0,
            produced_per_second: None,
            auto_offset_reset: OffsetReset::Earliest,
            auto_commit_interval_ms: None,
            metadata_max_age_ms: 300_000,
            transactional_id: None,
            transaction_ms: 1_000,
            transaction_timeout_ms: 60_000,
        }
    }

    /// Returns the first assignor that makes a classic consumer revoke all partitions before it rejoins.
    #[must_use]
    pub fn eager_assignor(&self) -> Option<Assignor> {
        let mut assignors = self.assignors.iter().copied();
        assignors.find(|one| *one != Assignor::CooperativeSticky)
    }

    /// Returns the settings for one consumer of a batch, with a unique instance id and
    /// transactional id.
    pub fn numbered(&self, number: u64) -> Self {
        let own = |name: &Arc<str>| Arc::from(numbered(name, number));
        Self {
            instance: self.instance.as_ref().map(own),
            transactional_id: self.transactional_id.as_ref().map(own),
            ..self.clone()
        }
    }
}
