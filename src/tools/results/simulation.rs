//! The results of routing, of simulations and of searches.

use std::sync::Arc;

use orrery_measure::deployment;
use orrery_measure::ownership::impact::RunImpact;
use orrery_model::base::messages::Locale;
use orrery_model::kaas::controller::Decision;
use orrery_model::protocol::version::Version;
use orrery_scenario::summary::RunSummary;
use orrery_scenario::value::ForJavaScript;
use orrery_session::scripted::{EditMove, Swept};
use orrery_verify::explore::Report;
use serde::Serialize;

use crate::Answer;

/// Where a key goes by the hash.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Route {
    /// Null if no broker is alive.
    pub coordinator: Option<String>,
    /// The FNV-1a hash of the key.
    pub hash: u32,
    /// The hash modulo the number of brokers: an index into their sorted ids. Null without brokers.
    pub slot: Option<u32>,
    /// The broker of that slot, alive or not.
    pub preferred: Option<String>,
    /// If the fallback broker serves instead, its index among the sorted alive brokers.
    pub alternate_index: Option<u32>,
}

/// A rolling deployment under each protocol.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DeploymentComparison {
    pub answer: Answer,
    #[serde(flatten)]
    pub runs: deployment::DeploymentComparison,
}

impl DeploymentComparison {
    #[must_use]
    pub fn new(runs: deployment::DeploymentComparison, lang: Locale) -> Self {
        Self { answer: Answer::new(runs.answer(), lang), runs }
    }
}

/// What `Cluster.edit` has done, once the cluster is at rest.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Edited {
    /// Sorted by group id. A group that has moved away and back is not listed.
    pub moved: Vec<EditMove>,
    /// Only the brokers that have dropped a group. One that is killed or removed loses its memory without a sweep.
    pub swept: Vec<Swept>,
    pub answer: Answer,
}

/// Two scenarios side by side.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ScenarioComparison {
    /// Its `costs` have a column for each scenario, and `worse` is `"first"` or `"second"` if one is.
    pub answer: Answer,
}

/// A scenario's run.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RunReport {
    #[serde(flatten)]
    pub summary: RunSummary,
    /// One event a line. The command adds it with `--trace`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(as = "Vec<String>"))]
    pub trace: Option<Vec<String>>,
    /// The library simulates it when it is first read.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(as = "Answer"))]
    pub answer: Option<Answer>,
    #[serde(flatten)]
    pub impact: Impact,
}

/// What the controller writes next.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Recompute {
    /// Its entries are sorted by group id, although kaas leaves their order open.
    #[cfg_attr(feature = "typescript", ts(type = "Assignment"))]
    pub assignment: ForJavaScript,
    /// The same as text, which is exact for numbers of any size.
    pub text: String,
    /// One for each group that has or had an entry or is reported, sorted by group id.
    pub decisions: Vec<Decision>,
}

/// The impact on simulated consumers, from the start of the run. Records are counted only in a group all of whose consumers
/// were started with the same `producedPerSecond`. Give them `recordsPerSecond` and `autoCommitIntervalMs` too.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Impact {
    /// Null unless some coordinators are down and will not be replaced without a further step. The consumers of their groups then
    /// keep their partitions but cannot commit or rebalance, so the numbers can be 0.
    pub no_failover: Option<NoFailover>,
    #[serde(flatten)]
    pub impact: RunImpact,
}

/// The groups that get no coordinator.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct NoFailover {
    pub groups: Vec<Arc<str>>,
    /// Names the remedy.
    pub message: String,
}

/// The guarantees about ownership, in every order of events.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Explored {
    #[serde(flatten)]
    pub ownership: Report,
    /// The same for the guarantees about offsets. That search always has one group on two brokers, and ends early at 50,000 states.
    pub offsets: Report,
    /// One sentence for each given rule that has no effect on the searches.
    pub remarks: Vec<String>,
    /// Null unless a rule is changed.
    pub against_kaas: Option<AgainstKaas>,
    /// The release of kaas that was searched.
    pub version: Version,
}

/// How changed rules compare with kaas.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct AgainstKaas {
    pub conclusion: String,
    /// The ids of the invariants that only they keep.
    pub repaired: Vec<&'static str>,
    /// The ids of those that only kaas keeps.
    pub broken: Vec<&'static str>,
}
