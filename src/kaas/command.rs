//! What can be done to a cluster, and how one starts.

use std::collections::BTreeMap;
use std::num::NonZeroU32;

use serde::{Deserialize, Serialize};

use crate::base::time::Millis;
use crate::kaas::routing::TXN_SLOTS;
use crate::protocol::rules::Rules;

/// How a cluster starts. The defaults are those of the scenario format.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Setup {
    /// Broker ids; empty: the rows of the volume's assignment, else kaas-0, kaas-1, kaas-2.
    pub brokers: Vec<String>,
    /// Topic name -> number of partitions; `None`: those of the volume's assignment, else `t` with 4.
    pub topics: Option<BTreeMap<String, u32>>,
    /// Design-rule variants.
    pub rules: Rules,
    /// Intervals.
    pub config: Config,
    /// Whether anything happens by itself.
    pub clock: Clock,
    /// Broker that holds the lease; `None`: the one the volume names, else the lowest.
    pub controller: Option<String>,
    /// Whether the cluster runs or boots.
    pub start: Start,
    /// Files under `__cluster`: path -> text.
    pub volume: BTreeMap<String, String>,
    /// RFC 3339 wall time of ms 0; `None`: the volume's `generatedAt`, else 2026-01-01.
    pub started_at: Option<String>,
    /// Decides the random part of member ids and nothing else.
    pub seed: u64,
}

/// Whether the cluster acts by itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Clock {
    /// Nothing happens by itself and reports are always fresh.
    #[default]
    Manual,
    /// Reports, recomputes and reads happen at their intervals.
    Auto,
}

/// How a cluster starts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Start {
    /// All brokers up and connected, an assignment written and applied.
    #[default]
    Running,
    /// Processes up; no controller, no file.
    Bootstrap,
}

/// Settings. Intervals are those of the clock `auto`, in ms; 0 switches a phase off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Config {
    /// Brokers report to the controller.
    pub status_ms: Millis,
    /// The controller looks at the alive set.
    pub alive_check_ms: Millis,
    /// Brokers read `assignment.json`.
    pub file_poll_ms: Millis,
    /// Brokers look for transactions that are open for too long.
    pub reaper_ms: Millis,
    /// Number of transaction slot files.
    #[serde(rename = "txnNumSlots")]
    pub txn_slots: NonZeroU32,
}

/// A command to the cluster: what a person, a machine room or a client does to it.
///
/// In JSON the step of a scenario: `{"cluster":"kill","broker":"kaas-1"}`.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "cluster", rename_all = "camelCase")]
#[allow(missing_docs, reason = "the fields are those of the scenario step")]
pub enum Command {
    /// The process dies; it stays registered.
    Kill { broker: String },
    /// Dies if it runs, then a fresh process.
    Restart { broker: String },
    /// The same, with other settings of its own from now on: keys of `config` in scenarios.
    #[serde(rename = "restart")]
    Reconfigure {
        broker: String,
        config: Vec<(String, u64)>,
    },
    /// Announces its shutdown; still serves.
    Drain { broker: String },
    /// Only the heartbeat stream goes.
    Disconnect { broker: String },
    /// Only the heartbeat stream returns.
    Reconnect { broker: String },
    /// No heartbeat, no reading of the file; clients still reach it.
    Isolate {
        broker: String,
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        volume: bool,
    },
    /// Catches up at once.
    Rejoin { broker: String },
    /// Registers and starts a new broker.
    Add { broker: String },
    /// Stops and deregisters it.
    Remove { broker: String },
    /// Its reports leave out all groups, or these.
    Quiet {
        broker: String,
        groups: Option<Vec<String>>,
    },
    /// Its reports are truthful again.
    Report { broker: String },
    /// The controller recomputes now and writes.
    Recompute { apply: Option<Apply> },
    /// Brokers read the file now (none named: all live ones).
    Apply { broker: Option<Vec<String>> },
    /// The controller's broker is killed and another takes the lease.
    CrashController {
        to: Option<String>,
        apply: Option<Apply>,
    },
    /// Only the lease moves.
    MoveController { to: String, apply: Option<Apply> },
    /// Somebody writes `assignment.json`; the controller's memory is not touched.
    SetAssignment {
        #[serde(rename = "assignment")]
        text: String,
        apply: Option<Apply>,
    },
    /// Somebody writes a file under `__cluster`.
    PutFile { path: String, text: String },
    /// Somebody removes a file under `__cluster`.
    RemoveFile { path: String },
    /// Writes to this path (or `dir/*`) fail, by this broker only if one is named.
    WriteFails {
        path: String,
        broker: Option<String>,
        times: Option<u32>,
    },
    /// Writes work again.
    WriteWorks {
        path: String,
        broker: Option<String>,
    },
    /// Boot: swap in the cluster's group source and read the file.
    HotSwap { broker: String },
    /// Boot: the first controller starts.
    ElectFirst { apply: Option<Apply> },
    /// A topic appears.
    CreateTopic { topic: String, partitions: u32 },
    /// A topic grows to this number of partitions.
    AddPartitions { topic: String, partitions: u32 },
    /// A topic goes.
    DeleteTopic { topic: String },
    /// Every live broker looks for transactions that are open for too long.
    Reap,
    /// The group's first join: it becomes resident and Empty, without members.
    ///
    /// The broker asked is the group's coordinator unless one is named.
    Touch {
        group: String,
        broker: Option<String>,
    },
    /// All live brokers read the file, but do not sweep yet: a moment that lasts microseconds.
    Read,
    /// All live brokers that have read without sweeping sweep.
    Sweep,
}

/// Which brokers read the file at once after a write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Apply {
    /// `"all"` or `"none"`.
    Word(ApplyWord),
    /// These.
    Brokers(Vec<String>),
}

/// The words of [`Apply`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ApplyWord {
    /// All live brokers.
    All,
    /// Nobody.
    None,
}

impl Config {
    /// These settings with another value for one, by its key in scenarios. Unknown keys and impossible values change
    /// nothing.
    #[must_use]
    pub fn with(mut self, key: &str, value: u64) -> Self {
        let interval = match key {
            "statusMs" => &mut self.status_ms,
            "aliveCheckMs" => &mut self.alive_check_ms,
            "filePollMs" => &mut self.file_poll_ms,
            "reaperMs" => &mut self.reaper_ms,
            "txnNumSlots" => {
                let slots = u32::try_from(value).ok().and_then(NonZeroU32::new);
                self.txn_slots = slots.unwrap_or(self.txn_slots);
                return self;
            }
            _ => return self,
        };
        *interval = value;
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
        }
    }
}
