//! The report on a volume: brokers, groups, transactions and findings.

mod build;
mod lazy;
mod sections;

use std::num::NonZeroU32;

use orrery_input::volume::Volume;
use orrery_model::base::json;
use orrery_model::base::time::WallTime;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::Tier;
use orrery_model::localize_fields;
use serde::Serialize;

use crate::problem::Problem;

pub use self::lazy::LazyReport;
pub(crate) use self::sections::file_report;
pub use crate::assessment::{Status, Verdict};
pub use crate::detectors::kaas::scan::Analysis;
pub use crate::evidence::{group_ids, view_of};

/// Facts that a volume does not store. Each is inferred if it is not given.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// When the snapshot was taken.
    pub now: Option<WallTime>,
    /// The brokers' `KAAS_TXN_NUM_SLOTS`.
    pub transaction_slots: Option<NonZeroU32>,
}

/// The result of [`analyze`].
#[derive(Clone, Debug, Serialize)]
#[serde(tag = "system", rename = "kaas", rename_all = "camelCase")]
pub struct Report {
    /// The overall result.
    pub verdict: Verdict,
    /// [`Options::now`], or else the time of the last write, in RFC 3339. `None` if unknown.
    pub snapshot_time: Option<String>,
    /// The given or inferred number of transaction slots. `None` if the volume does not show it.
    pub transaction_slots: Option<u32>,
    /// Whether brokers accept `assignment.json`. If not, no group has a coordinator.
    pub assignment_accepted: bool,
    /// Assignment version; serialized as a decimal string from 2^53.
    #[serde(serialize_with = "json::safe_or_null")]
    pub assignment_version: Option<i64>,
    /// Controller epoch; serialized as a decimal string from 2^53.
    #[serde(serialize_with = "json::safe_or_null")]
    pub controller_epoch: Option<i64>,
    /// The controller that wrote the assignment.
    pub controller: Option<String>,
    /// The assignment's `generatedAt`, verbatim.
    pub generated_at: Option<String>,
    /// Brokers in slot order, duplicates included.
    pub brokers: Vec<BrokerReport>,
    /// Every group that has an entry or a file in `__consumer_offsets`, sorted by the bytes of its id.
    pub groups: Vec<GroupReport>,
    /// Every transaction in a slot that kaas reads, sorted by the bytes of its id, then by slot.
    pub transactions: Vec<TransactionReport>,
    /// Findings, sorted by file, line, column and code.
    pub findings: Vec<Problem>,
    /// Counts.
    pub totals: Totals,
}

localize_fields!(Report: verdict, findings);

/// A broker listed in `assignment.json`, with its load.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct BrokerReport {
    /// Broker id.
    pub id: String,
    /// The value of `hash % broker count` that selects this broker.
    pub slot: u32,
    /// Health. If the broker is listed more than once, the last record wins.
    pub health: Health,
    /// Whether its pod is Ready. Null if the snapshot does not show the pods.
    pub pod_ready: Option<bool>,
    /// The broker's `lastSeen`, verbatim.
    pub last_seen: String,
    /// Groups that it coordinates.
    pub groups: u32,
    /// How many of those groups are pinned by an entry.
    pub explicit: u32,
    /// Transactions that it coordinates.
    pub transactions: u32,
    /// Partitions that it leads.
    pub partitions: u32,
}

/// A consumer group with its coordinator and committed offsets.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "KaasGroupReport"))]
#[serde(rename_all = "camelCase")]
pub struct GroupReport {
    /// Group id.
    pub group_id: String,
    /// The coordinator, regardless of its health.
    pub coordinator: Option<String>,
    /// Whether the coordinator is listed as alive or draining.
    pub served: bool,
    /// Whether an entry or the hash selected the coordinator.
    pub tier: Tier,
    /// Number of entries for this group in `assignment.json`.
    pub entries: u32,
    /// The coordinator that the group would have without an entry.
    pub hash_coordinator: Option<String>,
    /// The broker that the hash selects when all brokers are alive.
    pub preferred: Option<String>,
    /// The group's offsets file, if any.
    pub file: Option<FileReport>,
    /// The offsets that OffsetFetch finds, sorted by the bytes of `topic/partition`.
    pub offsets: Vec<OffsetReport>,
    /// False if its file is unreadable, or missing from a partial snapshot. `offsets` is then empty although it may have some.
    pub offsets_known: bool,
    /// When its file was last written, in RFC 3339. Null without a file, or if the snapshot has not kept the times.
    pub last_commit_at: Option<String>,
    /// Codes of the findings about this group, sorted, each once.
    #[cfg_attr(feature = "typescript", ts(type = "FindingCode[]"))]
    pub kinds: Vec<&'static str>,
}

/// A summary of an offsets file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct FileReport {
    /// Relative to `__cluster`.
    pub path: String,
    /// Whether kaas loads the file. If not, both counts are 0.
    pub loads: bool,
    /// Number of distinct keys.
    pub keys_in_file: u32,
    /// Keys under which OffsetFetch finds an offset.
    pub reachable_offsets: u32,
}

/// A committed offset.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "CommittedOffset"))]
pub struct OffsetReport {
    /// Topic.
    pub topic: String,
    /// Partition.
    pub partition: i32,
    /// The offset, decimal.
    pub offset: String,
    /// Metadata committed with it.
    pub metadata: Option<String>,
}

/// A transaction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct TransactionReport {
    /// Transactional id.
    pub transactional_id: String,
    /// The transaction coordinator, selected by hash.
    pub coordinator: Option<String>,
    /// The slot file that stores the transaction.
    pub slot: u32,
    /// The state, by its Kafka name.
    pub state: &'static str,
    /// Producer id, decimal.
    pub producer_id: String,
    /// Producer epoch.
    pub epoch: i16,
    /// Groups whose offsets are part of it.
    pub groups: Vec<String>,
}

/// Counts of a report.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Totals {
    /// Groups.
    pub groups: u32,
    /// Groups pinned by an entry.
    pub explicit: u32,
    /// Groups placed by hash.
    pub hash: u32,
    /// Groups without a running coordinator.
    pub unserved: u32,
    /// Entries in the file, duplicates included.
    pub entries: u32,
    /// Groups with an offsets file.
    pub files: u32,
    /// Offsets that OffsetFetch finds.
    pub offsets: u32,
    /// Transactions.
    pub transactions: u32,
    /// Findings that are errors.
    pub errors: u32,
    /// Findings that are warnings.
    pub warnings: u32,
    /// Informational findings.
    pub infos: u32,
}

/// Analyzes a volume. Never fails: invalid content becomes findings.
#[must_use]
pub fn analyze(volume: &Volume) -> Report {
    analyze_with(volume, Options::default())
}

/// Like [`analyze`], with facts that would otherwise be inferred.
#[must_use]
pub fn analyze_with(volume: &Volume, options: Options) -> Report {
    LazyReport::of(volume, options).into_report(volume)
}
