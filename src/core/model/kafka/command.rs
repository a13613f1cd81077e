//! The inputs of a Kafka cluster other than requests: its setup and the commands.

use std::collections::BTreeMap;

use super::config::{Config, SettingValue};
use crate::protocol::Elections;

/// The initial state of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Setup {
    /// The broker ids, each ending in its node id. If empty, the single broker `b0`.
    pub brokers: Vec<String>,
    /// Partition counts by topic.
    pub topics: BTreeMap<String, u32>,
    /// Settings of all brokers.
    pub config: Config,
    /// Overrides for the leaders of offsets partitions, which are otherwise assigned round robin.
    pub leaders: BTreeMap<u32, Option<String>>,
    /// Overrides for the replicas of offsets partitions, with the preferred leader first.
    pub replicas: BTreeMap<u32, Vec<String>>,
    /// Whether failed leaders are replaced automatically.
    pub elections: Elections,
    /// The RFC 3339 time of virtual time 0.
    pub started_at: Option<String>,
    /// Seeds the random part of member ids, and nothing else.
    pub seed: u64,
}

/// An operator action or injected fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Kills the broker process. It loses its in-memory state and closes its connections.
    Kill {
        /// The broker id.
        broker: String,
    },
    /// A controlled shutdown: other replicas take over, then the process stops.
    Shutdown {
        /// The broker id.
        broker: String,
    },
    /// Moves the broker's partitions to other replicas. It is not elected until it restarts.
    Demote {
        /// The broker id.
        broker: String,
    },
    /// Registers and starts a broker. A new broker holds no replicas.
    Add {
        /// The broker id.
        broker: String,
    },
    /// Shuts the broker down and unregisters it. Its replicas are not reassigned.
    Remove {
        /// The broker id.
        broker: String,
    },
    /// Switches automatic leader elections on or off.
    Elections {
        /// The new mode.
        mode: Elections,
    },
    /// Returns partitions to their preferred leaders.
    ElectPreferred,
    /// Starts a new broker process, which resumes leading its former partitions that have no
    /// leader.
    Restart {
        /// The broker id.
        broker: String,
        /// How long loading the partitions takes.
        load_ms: u32,
        /// Setting overrides for this broker, keyed as in a scenario's `config`.
        config: Vec<(String, SettingValue)>,
    },
    /// Cuts the broker off from the controller. Clients and followers can still reach it.
    Isolate {
        /// The broker id.
        broker: String,
    },
    /// Ends the isolation. The broker catches up immediately.
    Rejoin {
        /// The broker id.
        broker: String,
    },
    /// Moves the leadership of offsets partitions.
    Leader {
        /// The partitions to move.
        partitions: PartitionSelector,
        /// The new leader, or `None` to leave the partitions offline.
        broker: Option<String>,
        /// How long loading the partitions takes.
        load_ms: u32,
    },
    /// Creates Empty groups at their coordinators.
    AddGroups {
        /// The group ids.
        groups: Vec<String>,
    },
    /// Deletes groups with their offsets, even if they have members.
    RemoveGroups {
        /// The group ids.
        groups: Vec<String>,
    },
    /// Creates a topic or adds partitions to it.
    SetTopic {
        /// The topic name.
        topic: String,
        /// The new partition count.
        partitions: u32,
        /// `true` to create the topic, `false` to expand an existing one.
        create: bool,
    },
    /// Deletes a topic and its committed offsets.
    DeleteTopic {
        /// The topic name.
        topic: String,
    },
}

/// Selects partitions of `__consumer_offsets`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PartitionSelector {
    /// All partitions.
    All,
    /// The partitions that this broker leads.
    By(String),
    /// The partitions with these indexes.
    These(Vec<u32>),
}
