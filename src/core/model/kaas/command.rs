//! The initial setup, settings and commands of a kaas cluster.

use std::collections::BTreeMap;
use std::num::NonZeroU32;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use crate::base::time::Millis;
use crate::kaas::routing::TXN_SLOTS;
use crate::protocol::Elections;
use crate::protocol::design::Rules;

/// The initial state of a cluster. The defaults match the scenario format.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Setup {
    /// The broker ids. If empty, the brokers in the volume's assignment, or else `kaas-0` to
    /// `kaas-2`.
    pub brokers: Vec<String>,
    /// Partition counts by topic. Defaults to the topics in the volume's assignment, or else `t`
    /// with 4 partitions.
    pub topics: Option<BTreeMap<String, u32>>,
    /// Design-rule variants.
    pub rules: Rules,
    /// The settings of all brokers.
    pub config: Config,
    /// Whether periodic tasks run as time advances.
    pub clock: Clock,
    /// Whether a stopped controller is replaced automatically.
    pub elections: Elections,
    /// The initial controller. Defaults to the one in the volume's assignment, or else the lowest
    /// broker id.
    pub controller: Option<String>,
    /// Whether the cluster is already running or still bootstrapping.
    pub start: Start,
    /// File contents by path under `__cluster`.
    pub volume: BTreeMap<String, String>,
    /// The RFC 3339 time of virtual time 0. Defaults to the volume's `generatedAt`, or else
    /// 2026-01-01.
    pub started_at: Option<String>,
    /// Seeds the random part of member ids, and nothing else.
    pub seed: u64,
}

/// Whether periodic tasks run as time advances.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    BorshSerialize,
    BorshDeserialize,
)]
#[serde(rename_all = "lowercase")]
pub enum Clock {
    /// Periodic tasks run only on command. The controller always sees each broker's current status.
    #[default]
    Manual,
    /// Status reports, liveness checks, file polls and the transaction reaper run at their
    /// intervals.
    Auto,
}

/// Whether the cluster is already running or still bootstrapping.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Start {
    /// All brokers are up and connected and have loaded an assignment.
    #[default]
    Running,
    /// All brokers are up, but there is no controller or assignment yet.
    Bootstrap,
}

/// Broker settings. The intervals apply under [`Clock::Auto`]; 0 disables a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, BorshSerialize, BorshDeserialize)]
#[serde(rename_all = "camelCase")]
pub struct Config {
    /// How often a broker reports its status to the controller.
    pub status_ms: Millis,
    /// How often the controller checks which brokers are alive.
    pub alive_check_ms: Millis,
    /// How often a broker reads `assignment.json`.
    pub file_poll_ms: Millis,
    /// How often a broker checks for timed-out transactions.
    pub reaper_ms: Millis,
    /// Number of transaction slot files.
    #[serde(rename = "txnNumSlots")]
    pub txn_slots: NonZeroU32,
    /// The value at which each process starts to count member ids, which is 0 in kaas. With `None`,
    /// ids are unique in the cluster, as the vectors assume.
    pub first_member_id: Option<u64>,
}

/// An operator action or injected fault.
///
/// In a scenario it is a step such as `{"cluster":"kill","broker":"kaas-1"}`.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "cluster", rename_all = "camelCase")]
pub enum Command {
    /// Kills the broker process. The broker stays registered.
    Kill { broker: String },
    /// Sends SIGTERM. It acts as [`Command::Kill`], except that a controller releases its lease.
    Shutdown { broker: String },
    /// Switches automatic controller elections on or off.
    Elections { mode: Elections },
    /// Switches the periodic tasks on or off.
    Clock { mode: Clock },
    /// Starts a new broker process, first killing the running one, if any.
    Restart { broker: String },
    /// Restarts the broker with setting overrides, keyed as in a scenario's `config`.
    #[serde(rename = "restart")]
    Reconfigure { broker: String, config: Vec<(String, u64)> },
    /// Announces the broker's shutdown. The broker keeps serving requests.
    Drain { broker: String },
    /// Closes the broker's heartbeat stream to the controller.
    Disconnect { broker: String },
    /// Reopens the broker's heartbeat stream to the controller.
    Reconnect { broker: String },
    /// Stops the broker's heartbeats and assignment reads, and with `volume` all its file access.
    /// Clients can still reach it.
    Isolate {
        broker: String,
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        volume: bool,
    },
    /// Ends the isolation. The broker reads the assignment immediately.
    Rejoin { broker: String },
    /// Registers and starts a new broker.
    Add { broker: String },
    /// Stops and deregisters the broker.
    Remove { broker: String },
    /// Omits the given groups, or all groups, from the broker's status reports.
    Quiet { broker: String, groups: Option<Vec<String>> },
    /// Restores the broker's complete status reports.
    Report { broker: String },
    /// Makes the controller compute and write a new assignment.
    Recompute { apply: Option<Apply> },
    /// Makes the given brokers, or all running ones, read `assignment.json`.
    Apply { broker: Option<Vec<String>> },
    /// Kills the controller and gives the lease to another broker.
    CrashController { to: Option<String>, apply: Option<Apply> },
    /// Moves the controller lease without stopping a broker.
    MoveController { to: String, apply: Option<Apply> },
    /// Overwrites `assignment.json` without updating the controller's in-memory copy.
    SetAssignment {
        #[serde(rename = "assignment")]
        text: String,
        apply: Option<Apply>,
    },
    /// Writes a file under `__cluster`.
    PutFile { path: String, text: String },
    /// Removes a file under `__cluster`.
    RemoveFile { path: String },
    /// Makes writes to a path or `dir/*` fail, optionally for one broker or a limited number of
    /// times.
    WriteFails { path: String, broker: Option<String>, times: Option<u32> },
    /// Clears a write fault.
    WriteWorks { path: String, broker: Option<String> },
    /// Ends the broker's bootstrap mode and makes it read `assignment.json`.
    HotSwap { broker: String },
    /// Elects the first controller of a bootstrapping cluster.
    ElectFirst { apply: Option<Apply> },
    /// Creates a topic.
    CreateTopic { topic: String, partitions: u32 },
    /// Increases a topic's partition count to `partitions`.
    AddPartitions { topic: String, partitions: u32 },
    /// Deletes a topic and its committed offsets.
    DeleteTopic { topic: String },
    /// Runs the transaction reaper on every running broker.
    Reap,
    /// Creates the group in memory as a first JoinGroup would, but Empty and without members.
    ///
    /// `broker` defaults to the group's coordinator.
    Touch { group: String, broker: Option<String> },
    /// Makes all running brokers load `assignment.json` without sweeping. In kaas this state lasts
    /// microseconds.
    Read,
    /// Runs the takeover sweeps that [`Command::Read`] deferred.
    Sweep,
    /// Creates Empty groups at their coordinators or, if `inactive`, only their offsets files.
    AddGroups { groups: Vec<String>, inactive: bool },
    /// Removes groups from all brokers' memory, with their offsets files and pins.
    RemoveGroups { groups: Vec<String> },
    /// Writes the next version of `assignment.json` with the groups pinned to `broker`, or unpinned.
    /// Includes [`Command::ReloadController`].
    Pin { groups: Vec<String>, broker: Option<String> },
    /// Makes the controller continue from `assignment.json`. kaas does so only when a controller
    /// starts; otherwise its next recompute overwrites a hand-edited file.
    ReloadController,
}

/// Which brokers read `assignment.json` immediately after it is written.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Apply {
    /// `"all"` or `"none"`.
    Word(ApplyWord),
    /// The given brokers.
    Brokers(Vec<String>),
}

/// The keywords of [`Apply`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ApplyWord {
    /// All running brokers.
    All,
    /// No broker.
    None,
}

impl Config {
    /// Overrides one setting, by its key in the scenario format. Unknown keys and out-of-range
    /// values change nothing.
    #[must_use]
    pub fn with(mut self, key: &str, value: u64) -> Self {
        let setting = match key {
            "statusMs" => &mut self.status_ms,
            "aliveCheckMs" => &mut self.alive_check_ms,
            "filePollMs" => &mut self.file_poll_ms,
            "reaperMs" => &mut self.reaper_ms,
            "txnNumSlots" => {
                let slots = u32::try_from(value).ok().and_then(NonZeroU32::new);
                self.txn_slots = slots.unwrap_or(self.txn_slots);
                return self;
            }
            "firstMemberId" => self.first_member_id.insert(0),
            _ => return self,
        };
        *setting = value;
        self
    }
}

impl Default for Config {
    fn default() -> Self {
        Self {
            status_ms: 1000,
            alive_check_ms: 2000,
            file_poll_ms: 1000,
            reaper_ms: 10_000,
            txn_slots: TXN_SLOTS,
            first_member_id: None,
        }
    }
}
