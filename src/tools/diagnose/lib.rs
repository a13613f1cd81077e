//! Finds why consumer groups fail, from logs, settings, admin tables and volumes.
//!
//! It does not parse files, which `orrery-input` does, and draws nothing.
//!
//! ```
//! use orrery_diagnose::{Inputs, Options};
//!
//! let mut inputs = Inputs::default();
//! inputs.add("broker.log", b"Member m-1 in group billing has failed, removing it from the group");
//! let report = inputs.report(Options::default());
//! assert_eq!(report.diagnoses[0].cause.id(), "session-timeout");
//! ```
//!
//! [`Inputs`] reads files into events. `timeline` orders them and sorts them by group, `rules` finds
//! causes in each group, and `assemble` collects the facts in an `Investigation`. From those facts,
//! `answer` says what they mean, and `report` writes the [`Report`].
#![cfg_attr(not(test), deny(clippy::disallowed_fields))]

pub mod activity;
mod answer;
mod assemble;
mod facts;
mod finding;
mod group;

pub mod incident;
mod inputs;
mod investigation;
mod mask;
mod names;
mod note;
mod remark_kind;
mod remarks;
mod report;
mod rivals;
mod rules;
mod seen;
mod series;
mod snapshots;
mod timeline;
mod timer;
mod trace;
mod verdict;

/// The keys of the messages in `messages/`.
pub mod keys {
    pub(crate) use orrery_input::keys::*;
    use orrery_model::base::messages::{Catalogue, Key, Translations};

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}

pub use self::answer::Section;
pub use self::inputs::Inputs;
pub use self::investigation::{DiagnosedCause, Investigation};
pub use self::mask::without_secrets;
pub use self::report::{
    Confidence, Diagnosis, FileKind, FileSummary, Line, Options, Remark, Report, Role, Status,
    TimelineEntry,
};
pub use self::rules::rule_names;
pub use self::trace::TracedLine;
