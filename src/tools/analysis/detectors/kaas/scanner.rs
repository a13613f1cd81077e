//! Runs all checks in batches and sorts their findings.

use orrery_input::copy::Extras;
use orrery_input::volume::{RunningVersion, Volume};
use orrery_model::base::sort::Sort;
use orrery_model::kaas::offsets::Fence;
use orrery_model::kaas::ownership::View;

use super::list::{Deferred, FindingList, Source};
use super::{activity, assignment, health, markers, names, offsets, staged, transactions};
use crate::detectors::kaas::counts::GroupCounts;
use crate::evidence::clock::Clock;
use crate::evidence::groups::{Group, GroupRef};
use crate::evidence::slots::SlotCount;
use crate::problem::Problem;

/// Runs the checks: first group by group, then for the volume as a whole.
pub(crate) struct Scanner {
    version: RunningVersion,
    found: Vec<Problem>,
    sorted: SortedRuns,
    deferred: Vec<Deferred>,
    topics: Option<offsets::KnownPartitions>,
    /// See [`offsets::fence_ahead`].
    ahead: Option<Fence>,
    names: names::NameChecker,
}

impl Scanner {
    pub fn new(volume: &Volume, view: Option<&View>, clock: &Clock) -> Self {
        Self {
            version: volume.version,
            found: Vec::new(),
            sorted: SortedRuns::default(),
            deferred: Vec::new(),
            topics: view.map(offsets::KnownPartitions::of),
            ahead: view.and_then(|view| offsets::fence_ahead(volume, view, clock)),
            names: names::NameChecker::with_capacity(GroupRef::count_hint(volume)),
        }
    }

    /// Checks one group. Must be called for every group, in id order.
    pub fn check_group(&mut self, source: Source<'_>, index: usize, group: &Group<'_>) {
        let Source { volume, view, .. } = source;
        let (found, topics) = (&mut self.found, self.topics.as_ref());
        source.check_entries(index, group, |deferred| self.deferred.push(deferred));
        // `check_volume` handles nested files, because some belong to no listed group.
        if let Some(file) = group.file.filter(|file| !file.is_nested()) {
            offsets::check_file(found, file, view, topics, self.ahead);
        }
        found.extend(self.names.check_group(volume, group));
    }

    /// Sorts the findings added since the last call, and keeps those that the release of the brokers can have.
    pub fn sort(&mut self) {
        let found = self.found.drain(..).filter(|one| one.kind.occurs_in(self.version));
        (self.sorted).add(found.map(|one| one.in_version(self.version)).collect());
    }

    /// Runs the volume-wide checks, after the last group.
    pub fn check_volume(
        &mut self,
        source: Source<'_>,
        counts: &GroupCounts,
        clock: &Clock,
        slots: SlotCount,
        extras: &Extras,
    ) {
        let (volume, view) = (source.volume, source.view);
        let found = &mut self.found;
        found.extend(assignment::findings(volume, view, counts));
        for file in &volume.nested_groups {
            offsets::check_file(found, file, view, self.topics.as_ref(), self.ahead);
        }
        if let Some(view) = view {
            found.extend(offsets::fences(volume, view));
            found.extend(self.ahead.map(|fence| offsets::outdated_assignment(view, fence)));
            found.extend(activity::findings(volume, view, clock, extras));
            // An outdated file does not show which brokers are listed as dead now.
            if self.ahead.is_none() {
                found.extend(activity::listed_dead(volume, view, clock, extras));
                found.extend(health::findings(volume, view, clock, extras));
            }
        }
        found.extend(self.names.findings(volume, source.groups));
        found.extend(transactions::findings(volume, view, clock, slots));
        found.extend(staged::findings(volume, view, clock, slots));
        found.extend(markers::findings(volume, view, slots));
    }

    /// Does one merge step. The last step returns all findings, sorted by file, line, column and
    /// code.
    pub fn merge_step(&mut self) -> Option<FindingList> {
        let built = self.sorted.merge_step()?;
        Some(FindingList::new(built, std::mem::take(&mut self.deferred)))
    }
}

/// An incremental merge sort: sorted runs of decreasing length. Sorting 100,000 findings in one
/// call would block the page.
#[derive(Default)]
struct SortedRuns(Vec<Vec<Problem>>);

impl SortedRuns {
    fn add(&mut self, mut more: Vec<Problem>) {
        if more.is_empty() {
            return;
        }
        more.order_by(Problem::order);
        while let Some(last) = self.0.pop_if(|last| last.len() < 2 * more.len()) {
            more = merge(last, more);
        }
        self.0.push(more);
    }

    /// Merges the last two runs, or returns the result if only one is left.
    fn merge_step(&mut self) -> Option<Vec<Problem>> {
        let last = self.0.pop().unwrap_or_default();
        let Some(before) = self.0.pop() else {
            return Some(last);
        };
        self.0.push(merge(before, last));
        None
    }
}

/// A stable merge.
fn merge(earlier: Vec<Problem>, later: Vec<Problem>) -> Vec<Problem> {
    let mut all = Vec::with_capacity(earlier.len() + later.len());
    let mut earlier = earlier.into_iter().peekable();
    for next in later {
        while let Some(first) = earlier.next_if(|first| first.order(&next).is_le()) {
            all.push(first);
        }
        all.push(next);
    }
    all.extend(earlier);
    all
}
