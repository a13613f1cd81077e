//! Analysis of a snapshot of the shared volume.
//!
//! [`Volume::read`] decodes the files, [`report::analyze`] lists groups, transactions and findings,
//! and [`diff::diff`] compares two snapshots. The input types are re-exported from
//! [`orrery_input`].

mod clock;
mod counts;
pub mod diff;
mod findings;
mod forecast;
mod groups;
pub mod report;
mod slots;

pub use orrery_input::Repair;
pub use orrery_input::policy::{LAYOUT, Layout, is_at_top, is_secret, may_open};
pub use orrery_input::volume::{
    AssignmentFile, BrokerFile, Content, File, FileKind, FileView, Gap, GroupFile, NOT_UTF8,
    Reader, SlotFile, Stray, StrayKind, Volume,
};

pub(crate) use clock::Clock;
#[doc(hidden)]
pub use findings::catalog;
pub use findings::{
    Finding, Kind as FindingKind, KindSummary, Severity, command_legend, kinds as finding_kinds,
    lint, shell_word,
};
pub(crate) use findings::{
    LIST_PODS, describe_offsets_topic, elect_preferred, frozen_brokers, prepend_counts,
    save_offsets, worst_problem,
};
pub use forecast::next_recompute;
