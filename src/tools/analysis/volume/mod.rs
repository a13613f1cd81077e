//! Analysis of a snapshot of the shared volume.
//!
//! [`Volume::read`] decodes the files, [`report::analyze`] lists groups, transactions and findings,
//! and [`diff::LazyDiff`] compares two snapshots. The input types are re-exported from
//! [`orrery_input`].

pub(crate) mod forecast;
mod notes;
pub mod report;

use crate::registry::{ENTRY_NAMES_DEAD_BROKER, ENTRY_NAMES_UNKNOWN_BROKER, NO_BROKER_ALIVE};
use orrery_measure::answer::Answer;
use orrery_measure::arguments::ArgumentError;
use orrery_model::base::messages::Message;

use crate::keys;

pub use orrery_input::Repair;
pub use orrery_input::policy::{LAYOUT, Layout, is_at_top, may_open};
pub use orrery_input::volume::{
    AssignmentFile, BrokerFile, Content, File, FileKind, FileView, Gap, GroupFile, NOT_UTF8,
    Reader, RunningVersion, SlotFile, Stray, StrayKind, VersionSource, Volume,
};

pub use crate::detectors::kaas::assignment::lint;
pub use crate::detectors::kaas::list::KindSummary;
pub use crate::problem::Problem;
pub use crate::registry::Severity;
pub use forecast::{RecomputeForecast, next_recompute};
pub use notes::notes;

/// Compares two volumes: which groups change coordinator, and why.
pub mod diff {
    pub use crate::evidence::changes::volumes::LazyDiff;
    pub use crate::evidence::changes::volumes::is_older;
    pub use crate::evidence::changes::{DiffGaps, DiffTotals};
}

/// Whether the volume has the offsets that the steps of its answer save: it is whole, and the groups cannot commit.
#[must_use]
pub fn is_backup(volume: &Volume, answer: &Answer) -> bool {
    let unserved = [ENTRY_NAMES_DEAD_BROKER, ENTRY_NAMES_UNKNOWN_BROKER, NO_BROKER_ALIVE];
    answer
        .leading_harm()
        .is_some_and(|harm| unserved.iter().any(|kind| harm.kinds.contains(&kind.name)))
        && volume.gaps().is_empty()
        && !volume.lacks_offsets_files()
}

/// The `assignment.json` of a volume.
///
/// # Errors
/// The file is missing or unreadable, or brokers would reject it.
pub fn assignment_of(volume: &Volume) -> Result<&AssignmentFile, ArgumentError> {
    match &volume.assignment {
        Some(Content::Loaded(file)) => Ok(file),
        Some(Content::Refused(error)) => Err(error.clone().into()),
        Some(Content::Empty) => Err(Message::new(keys::JSON_EMPTY).into()),
        Some(Content::Unreadable(problem)) => {
            let message = Message::new(keys::REQUEST_ASSIGNMENT_UNREADABLE);
            Err(message.with("reason", problem.as_str()).into())
        }
        Some(Content::Directory) => {
            let message = Message::new(keys::REQUEST_ASSIGNMENT_UNREADABLE);
            Err(message.with("reason", "directory").into())
        }
        None => Err(Message::new(keys::REQUEST_ASSIGNMENT_MISSING).into()),
    }
}
