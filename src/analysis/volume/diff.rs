//! Compares two volumes: which groups change coordinator, and why.

use std::ops::Range;
use std::sync::Arc;

use serde::Serialize;

use crate::analysis::volume::clock::{Clock, PRECISION_MS};
use crate::analysis::volume::report::view_of;
use crate::base::cast::u32_of;
use crate::base::messages::{Message, localize_fields};
use crate::input::volume::{Gap, Volume};
use crate::kaas::movement::{Move, moves};
use crate::kaas::ownership::View;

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
    /// What the copies lack.
    pub gaps: DiffGaps,
    /// Whether the second volume is older than the first.
    pub reversed: bool,
}

/// What each copy lacks. A group that is absent from such a copy may still exist.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct DiffGaps {
    /// Of the first volume.
    #[serde(serialize_with = "Message::as_texts")]
    pub before: Vec<Message>,
    /// Of the second volume.
    #[serde(serialize_with = "Message::as_texts")]
    pub after: Vec<Message>,
}

localize_fields!(DiffGaps: before, after);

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
    let diff = LazyDiff::of(before, after);
    let owned = |ids: &[Arc<str>]| ids.iter().map(ToString::to_string).collect();
    Diff {
        moved: diff.moves(0..diff.moved.len()),
        only_before: owned(&diff.only_before),
        only_after: owned(&diff.only_after),
        totals: diff.totals(),
        gaps: diff.gaps,
        reversed: diff.reversed,
    }
}

/// A [`Diff`] that keeps only group ids, and builds each move with its reason on demand.
pub struct LazyDiff {
    /// See [`Diff::only_before`].
    pub only_before: Vec<Arc<str>>,
    /// See [`Diff::only_after`].
    pub only_after: Vec<Arc<str>>,
    /// See [`Diff::gaps`].
    pub gaps: DiffGaps,
    /// See [`Diff::reversed`].
    pub reversed: bool,
    moved: Vec<Arc<str>>,
    groups: u32,
    before: Option<View>,
    after: Option<View>,
}

impl LazyDiff {
    /// Compares two volumes.
    #[must_use]
    pub fn of(before: &Volume, after: &Volume) -> Self {
        let (before, after) = (Side::of(before), Side::of(after));
        let mut only_after: Vec<_> = after.groups().filter(|id| !before.has(id)).collect();
        let (mut only_before, mut moved, mut groups) = (Vec::new(), Vec::new(), 0);
        for id in before.groups().chain(only_after.iter().cloned()) {
            groups += 1;
            if !after.has(&id) {
                only_before.push(id.clone());
            }
            if before.coordinator(&id) != after.coordinator(&id) {
                moved.push(id);
            }
        }
        for ids in [&mut only_before, &mut only_after, &mut moved] {
            ids.sort_unstable();
        }
        Self {
            only_before,
            only_after,
            gaps: DiffGaps {
                before: before.gaps(),
                after: after.gaps(),
            },
            reversed: is_older(after.volume, before.volume),
            moved,
            groups,
            before: before.view,
            after: after.view,
        }
    }

    /// Removes created and deleted groups from the moves and the group count. Call it at most once.
    ///
    /// A group that is absent from a partial copy may still exist, so it stays.
    pub fn exclude_created_and_deleted(&mut self) {
        for (absent, gaps) in [
            (&self.only_before, &self.gaps.after),
            (&self.only_after, &self.gaps.before),
        ] {
            if gaps.is_empty() {
                self.moved.retain(|id| absent.binary_search(id).is_err());
                self.groups -= u32_of(absent.len());
            }
        }
    }

    /// Builds a range of [`Diff::moved`].
    #[must_use]
    pub fn moves(&self, range: Range<usize>) -> Vec<Move> {
        let ids = self.moved.iter().skip(range.start).take(range.len());
        moves(self.before.as_ref(), self.after.as_ref(), ids)
    }

    /// Counts.
    #[must_use]
    pub fn totals(&self) -> DiffTotals {
        let moved = u32_of(self.moved.len());
        DiffTotals {
            groups: self.groups,
            moved,
            stayed: self.groups - moved,
            only_before: u32_of(self.only_before.len()),
            only_after: u32_of(self.only_after.len()),
        }
    }
}

/// Compares the times of the assignments, then those of the last writes.
fn is_older(volume: &Volume, other: &Volume) -> bool {
    let (clock, other) = (Clock::of(volume, None), Clock::of(other, None));
    let writes = clock.snapshot_ms.zip(other.snapshot_ms);
    match clock.assignment_ms.zip(other.assignment_ms) {
        Some((time, other)) if time != other => time < other,
        _ => writes.is_some_and(|(time, other)| other.saturating_sub(time) > PRECISION_MS),
    }
}

/// One of the two volumes.
struct Side<'a> {
    volume: &'a Volume,
    view: Option<View>,
}

impl<'a> Side<'a> {
    fn of(volume: &'a Volume) -> Self {
        let view = view_of(volume);
        Self { volume, view }
    }

    /// Each group with an entry or a top-level offsets file, once.
    fn groups(&self) -> impl Iterator<Item = Arc<str>> {
        let first_entries = self.view.iter().flat_map(|view| {
            view.assignment().consumer_groups.iter().filter(|entry| {
                let first = view.entry_of(&entry.group_id);
                first.is_some_and(|first| std::ptr::eq(first, *entry))
            })
        });
        let files = self.volume.groups.iter().map(|file| file.group_id.as_str());
        let unpinned = files.filter(|id| !self.is_pinned(id)).map(Arc::from);
        first_entries
            .map(|entry| entry.group_id.clone())
            .chain(unpinned)
    }

    fn gaps(&self) -> Vec<Message> {
        self.volume.gaps().iter().map(Gap::message).collect()
    }

    fn has(&self, id: &str) -> bool {
        self.is_pinned(id) || (!id.contains('/') && self.volume.file_of(id).is_some())
    }

    fn is_pinned(&self, id: &str) -> bool {
        self.view
            .as_ref()
            .is_some_and(|view| view.entry_of(id).is_some())
    }

    fn coordinator(&self, id: &str) -> Option<&str> {
        self.view.as_ref()?.coordinator(id)
    }
}
