//! The released result of comparing two volumes.

use std::sync::Arc;

use orrery_input::volume::Volume;
use orrery_model::kaas::movement::Move;
use serde::Serialize;

use crate::evidence::changes::volumes::LazyDiff;
use crate::evidence::changes::{DiffGaps, DiffTotals};
use crate::redact::Redaction;

/// The differences between two volumes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "system", rename = "kaas", rename_all = "camelCase")]
pub struct Diff {
    /// Groups that change coordinator, sorted by id. Any id can be routed, so this includes groups
    /// present in only one volume.
    pub moved: Vec<Move>,
    /// Groups with an entry or offsets file only in the first volume.
    pub only_before: Vec<String>,
    /// Groups with an entry or offsets file only in the second volume.
    pub only_after: Vec<String>,
    /// Counts.
    pub totals: DiffTotals,
    /// What the copies lack.
    pub gaps: DiffGaps,
    /// Whether the second volume is older than the first.
    pub reversed: bool,
}

/// Compares two volumes.
#[must_use]
pub fn diff(before: &Volume, after: &Volume) -> Diff {
    let diff = LazyDiff::of(before, after);
    let owned = |ids: &[Arc<str>]| ids.iter().map(ToString::to_string).collect();
    Diff {
        moved: diff.moves(0..usize::MAX),
        only_before: owned(&diff.only_before),
        only_after: owned(&diff.only_after),
        totals: diff.totals(),
        gaps: diff.gaps,
        reversed: diff.reversed,
    }
}

impl Redaction {
    /// Redacts a diff.
    pub fn diff(&self, diff: &mut Diff) {
        self.moves(&mut diff.moved);
        self.gaps(&mut diff.gaps);
        for group in diff.only_before.iter_mut().chain(&mut diff.only_after) {
            *group = self.pseudonym(group).to_string();
        }
    }
}
