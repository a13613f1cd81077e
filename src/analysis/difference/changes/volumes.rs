//! Compares two volumes: which groups change coordinator, and why.

use std::ops::Range;
use std::sync::Arc;

use orrery_input::volume::{Gap, Volume};
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::kaas::movement::{Move, moves};
use orrery_model::kaas::ownership::View;
use orrery_model::localize_fields;
use serde::Serialize;

use crate::difference::changes::offsets::OffsetDiff;
use crate::redact::Redaction;
use crate::volume::report::{group_ids, view_of};
use crate::volume::{Clock, PRECISION_MS};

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
    /// The assignments before and after.
    views: [Option<Arc<View>>; 2],
}

impl LazyDiff {
    /// Compares two volumes.
    #[must_use]
    pub fn of(before: &Volume, after: &Volume) -> Self {
        let gaps = |volume: &Volume| volume.gaps().iter().map(Gap::message).collect();
        Self {
            gaps: DiffGaps {
                before: gaps(before),
                after: gaps(after),
            },
            reversed: is_older(after, before),
            ..Self::between(
                [before, after].map(|volume| view_of(volume).map(Arc::new)),
                [before, after].map(group_ids),
            )
        }
    }

    /// Compares the offsets of the same volumes, unless they are in the wrong order.
    #[doc(hidden)]
    pub fn offsets(&self, before: &Volume, after: &Volume) -> Option<OffsetDiff> {
        (!self.reversed).then(|| OffsetDiff::of_volumes(before, after))
    }

    /// Compares two complete states, given their assignments and their sorted group ids.
    pub(crate) fn between(views: [Option<Arc<View>>; 2], [before, after]: [Vec<&str>; 2]) -> Self {
        let only = |ids: &[&str], others: &[&str]| -> Vec<Arc<str>> {
            let only = ids.iter().filter(|id| others.binary_search(id).is_err());
            only.copied().map(Arc::from).collect()
        };
        let (only_before, only_after) = (only(&before, &after), only(&after, &before));
        let has_moved = |id: &&str| {
            let [from, to] = views.each_ref().map(|view| view.as_ref()?.coordinator(id));
            from != to
        };
        let all = before
            .iter()
            .copied()
            .chain(only_after.iter().map(|id| &**id));
        let mut moved: Vec<Arc<str>> = all.filter(has_moved).map(Arc::from).collect();
        moved.sort_unstable();
        Self {
            groups: u32_of(before.len() + only_after.len()),
            only_before,
            only_after,
            gaps: DiffGaps {
                before: Vec::new(),
                after: Vec::new(),
            },
            reversed: false,
            moved,
            views,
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
        let [before, after] = &self.views;
        moves(before.as_deref(), after.as_deref(), ids)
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
#[doc(hidden)]
#[must_use]
pub fn is_older(volume: &Volume, other: &Volume) -> bool {
    let (clock, other_clock) = (Clock::of(volume, None), Clock::of(other, None));
    let writes = clock.snapshot_ms.zip(other_clock.snapshot_ms);
    match clock.assignment_ms.zip(other_clock.assignment_ms) {
        Some((time, other)) if time != other => time < other,
        _ => writes.is_some_and(|(time, last)| {
            let is_later = |ms: i64| ms.saturating_sub(time) > PRECISION_MS;
            let later = (other.groups.iter()).filter(|file| {
                other_clock
                    .written_ms(file.modified_ms)
                    .is_some_and(is_later)
            });
            let mut later = later.peekable();
            // A volume that has lost its newest offsets files only looks older.
            is_later(last)
                && (later.peek().is_none()
                    || later.any(|file| volume.file_of(&file.group_id).is_some()))
        }),
    }
}

impl Redaction {
    /// Redacts a diff.
    pub fn diff(&self, diff: &mut Diff) {
        self.moves(&mut diff.moved);
        self.gaps(&mut diff.gaps);
        for groups in [&mut diff.only_before, &mut diff.only_after] {
            groups
                .iter_mut()
                .for_each(|group| *group = self.pseudonym(group).to_string());
        }
    }

    #[doc(hidden)]
    pub fn offsets(&self, offsets: &mut OffsetDiff) {
        for change in offsets.lost.iter_mut().chain(&mut offsets.reset) {
            change.group_id = self.pseudonym(&change.group_id);
            change.topic = self.pseudonym(&change.topic);
        }
        for group in &mut offsets.not_compared {
            *group = self.pseudonym(group);
        }
    }

    /// Redacts the gaps of a diff.
    pub fn gaps(&self, gaps: &mut DiffGaps) {
        for message in gaps.before.iter_mut().chain(&mut gaps.after) {
            self.message(message);
        }
    }
}
