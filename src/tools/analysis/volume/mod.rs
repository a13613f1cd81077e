//! Analysis of a snapshot of the shared volume.
//!
//! [`Volume::read`] decodes the files, [`report::analyze`] lists groups, transactions and findings,
//! and [`diff::LazyDiff`] compares two snapshots. The input types are re-exported from
//! [`orrery_input`].

pub(crate) mod forecast;
pub mod report;

pub use orrery_input::Repair;
pub use orrery_input::policy::{LAYOUT, Layout, is_at_top, is_secret, may_open};
pub use orrery_input::volume::{
    AssignmentFile, BrokerFile, Content, File, FileKind, FileView, Gap, GroupFile, NOT_UTF8,
    Reader, RunningVersion, SlotFile, Stray, StrayKind, Volume,
};

pub use crate::detectors::kaas::assignment::lint;
pub use crate::detectors::kaas::list::KindSummary;
pub use crate::problem::Problem;
pub use crate::registry::Severity;
pub use crate::wording::shell_word;
pub use forecast::{RecomputeForecast, next_recompute};

/// Compares two volumes: which groups change coordinator, and why.
pub mod diff {
    pub use crate::evidence::changes::volumes::LazyDiff;
    pub use crate::evidence::changes::volumes::is_older;
    pub use crate::evidence::changes::{DiffGaps, DiffTotals};
}
