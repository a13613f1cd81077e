//! Compares two volumes: which groups change coordinator, and why.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::Serialize;

use crate::analysis::volume::report::{group_ids, view_of};
use crate::base::cast::u32_of;
use crate::input::volume::Volume;
use crate::kaas::movement::{Move, moves};

/// The differences between two volumes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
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
}

/// Counts of a diff.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DiffTotals {
    /// Groups in either volume.
    pub groups: u32,
    /// Groups that change coordinator.
    pub moved: u32,
    /// Groups that keep their coordinator.
    pub stayed: u32,
    /// Groups only in the first volume.
    pub only_before: u32,
    /// Groups only in the second volume.
    pub only_after: u32,
}

/// Compares two volumes.
#[must_use]
pub fn diff(before: &Volume, after: &Volume) -> Diff {
    let (known_before, known_after) = (group_ids(before), group_ids(after));
    let known_before: BTreeSet<&str> = known_before.into_iter().collect();
    let known_after: BTreeSet<&str> = known_after.into_iter().collect();
    let all: BTreeSet<&str> = known_before.iter().chain(&known_after).copied().collect();
    let all: Vec<Arc<str>> = all.into_iter().map(Arc::from).collect();
    let moved = moves(view_of(before).as_ref(), view_of(after).as_ref(), &all);
    let only = |left: &BTreeSet<&str>, right: &BTreeSet<&str>| -> Vec<String> {
        left.difference(right)
            .map(|group| (*group).to_owned())
            .collect()
    };
    let only_before = only(&known_before, &known_after);
    let only_after = only(&known_after, &known_before);
    let totals = DiffTotals {
        groups: u32_of(all.len()),
        moved: u32_of(moved.len()),
        stayed: u32_of(all.len().saturating_sub(moved.len())),
        only_before: u32_of(only_before.len()),
        only_after: u32_of(only_after.len()),
    };
    Diff {
        moved,
        only_before,
        only_after,
        totals,
    }
}
