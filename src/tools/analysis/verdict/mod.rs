//! The verdict on a volume or on admin tables, as facts.
//!
//! Each kind of input has an `assess` function that finds them. Both the answer and the
//! [`Verdict`] are derived from its result.

mod answer;
mod conditions;
mod harms;
mod headline;
mod overall;
mod problem;

mod summary;
mod tables;

use orrery_model::base::messages::Message;
use serde::Serialize;

use crate::detectors::kaas::rollback::WaitingUpgrade;
use crate::evidence::coverage::Coverage;
use crate::keys;
use crate::problem::Problem;

pub use self::answer::{Draft, Redact, ReportAnswer};
pub use self::conditions::{Conditions, Judged};
pub(crate) use self::harms::{Sample, found};
pub(crate) use self::headline::Headline;
pub use self::overall::Verdict;
pub(crate) use self::problem::{NAMES_MAX, SAMPLE_MAX, listing};

pub(crate) use self::summary::{Line, Outage};
pub use self::tables::Table;
pub use crate::evidence::unchecked::{GroupData, GroupNames, Unchecked};

/// What an analysis concludes from its findings and from the gaps in its input.
pub(crate) struct Assessment {
    pub upgrade: Option<WaitingUpgrade>,
    pub status: Status,
    pub headline: Headline,
    pub errors: u32,
    pub warnings: u32,
    pub notes: u32,
    /// The problems that are no findings.
    pub states: Vec<Problem>,
    pub summary: Vec<Line>,
    pub unchecked: Vec<Unchecked>,
    /// What a pass does not cover. Unlike `unchecked`, it keeps no gate from passing.
    pub unseen: Vec<Message>,
}

/// The result of an analysis.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "SnapshotStatus"))]
#[serde(rename_all = "lowercase")]
pub enum Status {
    /// At least one finding is an error.
    Errors,
    /// The worst finding is a warning.
    Warnings,
    /// The copy is damaged, or nothing was found but some checks could not run.
    Incomplete,
    /// A broker is not alive, but there is no error or warning.
    Degraded,
    /// There is no error or warning, but a broker may be frozen or restarting.
    Inconclusive,
    /// All checks ran and found no error or warning.
    Healthy,
}

impl Status {
    /// Whether an error or a warning decides the result.
    pub(crate) const fn has_problem(self) -> bool {
        matches!(self, Self::Errors | Self::Warnings)
    }
}

/// The coverage of an analysis, in which every check that could not run is missing.
pub(crate) fn coverage(groups: u32, unchecked: &[Unchecked]) -> Coverage {
    Coverage {
        read: vec![Message::new(keys::COVERAGE_GROUPS).with("count", groups)],
        missing: unchecked.iter().map(Unchecked::message).collect(),
        assumed: Vec::new(),
    }
}
