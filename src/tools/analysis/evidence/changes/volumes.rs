//! Compares two volumes: which groups change coordinator, and why.

use std::ops::Range;
use std::sync::Arc;

use orrery_input::volume::{Gap, GroupFile, Volume};
use orrery_model::base::cast::u32_of;
use orrery_model::kaas::movement::{Move, moved};
use orrery_model::kaas::ownership::View;

use super::{DiffGaps, DiffTotals};
use crate::evidence::clock::{Clock, PRECISION_MS};
use crate::evidence::{group_ids, view_of};

/// A comparison of volumes that keeps only group ids, and builds each move with its
/// reason on demand.
pub struct LazyDiff {
    /// Groups with an entry or offsets file only in the first volume.
    pub only_before: Vec<Arc<str>>,
    /// Groups with an entry or offsets file only in the second volume.
    pub only_after: Vec<Arc<str>>,
    /// What the snapshots lack.
    pub gaps: DiffGaps,
    /// Whether the second volume is older than the first.
    pub reversed: bool,
    /// Whether a gap comes from a failed copy.
    pub(crate) is_damaged: bool,
    /// Whether the first volume pins groups but has no offsets file, and no gap explains that.
    pub(crate) lacks_offsets_files: bool,
    /// Whether a snapshot has only offsets files, so that coordinators are not compared.
    pub(crate) is_offsets_only: bool,
    /// The number of groups without a running coordinator, before and after.
    pub(crate) unserved: [u32; 2],
    pub moved: Vec<Arc<str>>,
    /// The number of groups that [`Self::totals`] counts.
    groups: u32,
    groups_in_both: u32,
    /// The assignments before and after.
    pub views: [Option<Arc<View>>; 2],
}

impl LazyDiff {
    /// Compares two volumes.
    #[must_use]
    pub fn of(before: &Volume, after: &Volume) -> Self {
        let (old_gaps, new_gaps) = (before.gaps(), after.gaps());
        let is_offsets_only = before.is_offsets_only() || after.is_offsets_only();
        let view = |volume| view_of(volume).filter(|_| !is_offsets_only).map(Arc::new);
        Self {
            is_offsets_only,
            gaps: DiffGaps {
                before: old_gaps.iter().map(Gap::message).collect(),
                after: new_gaps.iter().map(Gap::message).collect(),
            },
            reversed: is_older(after, before),
            is_damaged: old_gaps.iter().chain(&new_gaps).any(Gap::is_damage),
            lacks_offsets_files: old_gaps.is_empty() && before.lacks_offsets_files(),
            ..Self::between([before, after].map(view), [before, after].map(group_ids))
        }
    }

    /// Compares two complete states, given their assignments and their sorted group ids.
    pub(super) fn between(views: [Option<Arc<View>>; 2], [before, after]: [Vec<&str>; 2]) -> Self {
        let mut diff = Self {
            views,
            only_before: Vec::new(),
            only_after: Vec::new(),
            gaps: DiffGaps { before: Vec::new(), after: Vec::new() },
            reversed: false,
            is_damaged: false,
            lacks_offsets_files: false,
            is_offsets_only: false,
            unserved: [0, 0],
            moved: Vec::new(),
            groups: 0,
            groups_in_both: 0,
        };
        for id in &before {
            diff.add(id, true, after.binary_search(id).is_ok());
        }
        for id in after.iter().filter(|id| before.binary_search(id).is_err()) {
            diff.add(id, false, true);
        }
        diff.moved.sort_unstable();
        diff
    }

    fn add(&mut self, id: &str, existed: bool, exists: bool) {
        let [(from, was_served), (to, is_served)] = self.views.each_ref().map(|view| {
            let Some(view) = view else {
                return (None, false);
            };
            let broker = view.coordinator(id);
            (broker, broker.is_some_and(|broker| view.serves(broker)))
        });
        if from != to {
            self.moved.push(id.into());
        }
        self.unserved[0] += u32::from(existed && !was_served);
        self.unserved[1] += u32::from(exists && !is_served);
        self.groups += 1;
        if !existed {
            self.only_after.push(id.into());
        } else if !exists {
            self.only_before.push(id.into());
        } else {
            self.groups_in_both += 1;
        }
    }

    /// Removes created and deleted groups from the moves and the group count.
    ///
    /// A group that is absent from a partial snapshot may still exist, so it stays.
    pub fn exclude_created_and_deleted(&mut self) {
        let (groups, moved) = self.without_created_and_deleted();
        (self.groups, self.moved) = (groups, moved.into_iter().cloned().collect());
    }

    /// The number of groups that may exist in both states, and those of them that have moved.
    pub fn without_created_and_deleted(&self) -> (u32, Vec<&Arc<str>>) {
        let (mut groups, mut moved) = (self.groups_in_both, Vec::from_iter(&self.moved));
        for (absent, gaps) in
            [(&self.only_before, &self.gaps.after), (&self.only_after, &self.gaps.before)]
        {
            if gaps.is_empty() {
                moved.retain(|id| absent.binary_search(id).is_err());
            } else {
                groups += u32_of(absent.len());
            }
        }
        (groups, moved)
    }

    /// Builds a range of the moves, which are sorted by group id.
    #[must_use]
    pub fn moves(&self, range: Range<usize>) -> Vec<Move> {
        let ids = self.moved.iter().skip(range.start).take(range.len());
        ids.filter_map(|id| self.move_of(id)).collect()
    }

    pub(crate) fn move_of(&self, id: &Arc<str>) -> Option<Move> {
        let [before, after] = &self.views;
        moved(before.as_deref(), after.as_deref(), id)
    }

    /// Counts.
    #[must_use]
    pub fn totals(&self) -> DiffTotals {
        let moved = u32_of(self.moved.len());
        DiffTotals {
            groups: self.groups,
            moved,
            stayed: if self.is_offsets_only { 0 } else { self.groups - moved },
            only_before: u32_of(self.only_before.len()),
            only_after: u32_of(self.only_after.len()),
        }
    }
}

/// Whether a `later` copy has an older volume. Times alone do not show that, because the newest file may be a temporary one,
/// and the clock of a new controller can be behind.
pub fn has_gone_back(volume: &Volume, later: &Volume) -> bool {
    let version = |volume: &Volume| {
        volume.accepted().map(|own| (own.controller_epoch, own.assignment_version))
    };
    let has_older_file = || {
        let mut times = volume
            .groups
            .iter()
            .filter_map(|file| file.modified_ms.zip(later.file_of(&file.group_id)?.modified_ms));
        times.any(|(old, new)| old.saturating_sub(new) > PRECISION_MS)
    };
    is_older(later, volume)
        && (version(volume).zip(version(later)).is_some_and(|(old, new)| new < old)
            || has_older_file())
}

/// Compares the times of the assignments, then those of the last writes.
#[must_use]
pub fn is_older(volume: &Volume, other: &Volume) -> bool {
    let (clock, other_clock) = (Clock::of(volume, None), Clock::of(other, None));
    if let (Some(time), Some(other_time)) = (clock.assignment_ms, other_clock.assignment_ms)
        && time != other_time
    {
        return time < other_time;
    }
    let (Some(time), Some(other_time)) = (clock.snapshot_ms, other_clock.snapshot_ms) else {
        return false;
    };
    let is_later = |ms: i64| ms.saturating_sub(time) > PRECISION_MS;
    let written = |file: &GroupFile| other_clock.written_ms(file.modified_ms);
    let mut later = other.groups.iter().filter(|file| written(file).is_some_and(is_later));
    // A volume that has lost its newest offsets files only looks older.
    is_later(other_time)
        && (later.clone().next().is_none()
            || later.any(|file| volume.file_of(&file.group_id).is_some()))
}
