//! All findings of a volume, in a form that stays small for millions of entries.

use std::collections::BTreeMap;

use orrery_input::volume::Volume;
use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::base::sort::Sort;
use orrery_model::kaas::files::ASSIGNMENT;
use orrery_model::kaas::ownership::View;

use super::entries::EntryIssue;
use super::exposure::Exposure;
use crate::evidence::groups::{Group, GroupRef};
use crate::ignore::Ignore;
use crate::problem::Problem;
use crate::problem::preconditions::Preconditions;
use crate::registry::{Kind, TRANSACTION_ONGOING};

/// The findings of one kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KindSummary {
    /// The kind.
    pub kind: &'static Kind,
    /// Number of findings.
    pub count: u32,
    /// The indexes of the first findings in the report.
    pub indexes: Vec<usize>,
}

/// What findings are computed from.
#[derive(Clone, Copy)]
pub(crate) struct Source<'a> {
    pub volume: &'a Volume,
    pub view: Option<&'a View>,
    /// Sorted by id.
    pub groups: &'a [GroupRef],
    /// Caches [`Volume::has_all_groups`].
    pub has_all_groups: bool,
}

/// A finding about an entry that is not built yet. Ordered by position.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Deferred {
    pub entry: u32,
    pub issue: EntryIssue,
    /// Index into [`Source::groups`].
    pub group: u32,
}

/// Two sorted lists, read as one that is sorted by file, line, column and code.
#[derive(Default)]
pub(crate) struct FindingList {
    /// The findings that are not an [`EntryIssue`].
    pub built: Vec<Problem>,
    /// The problems that are no findings, because they have no place in a file.
    pub states: Vec<Problem>,
    /// Those of them that are exempt. They still keep the cluster from being called healthy.
    pub exempt_states: Vec<Problem>,
    pub preconditions: Preconditions,
    exposure: Exposure,
    deferred: Vec<Deferred>,
    /// For each built finding, its index in the combined list.
    positions: Vec<usize>,
    /// Pairs of indexes into the groups and into `built`, sorted.
    by_group: Vec<(u32, u32)>,
}

impl Source<'_> {
    pub fn group_index(self, id: &str) -> Option<usize> {
        let compare = |group: &GroupRef| group.resolve(self.volume).id.cmp(id);
        self.groups.binary_search_by(compare).ok()
    }

    /// Checks the entries of the group at `index`.
    pub(super) fn check_entries(
        self,
        index: usize,
        group: &Group<'_>,
        mut add: impl FnMut(Deferred),
    ) {
        let (Some(view), Some(entries)) = (self.view, group.entries) else {
            return;
        };
        for issue in EntryIssue::all(view, entries, self.has_all_groups && group.file.is_none()) {
            add(Deferred { entry: issue.entry(entries), issue, group: u32_of(index) });
        }
    }

    fn group(&self, index: usize) -> Option<Group<'_>> {
        Some(self.groups.get(index)?.resolve(self.volume))
    }

    fn deferred_of(self, index: usize) -> Vec<Deferred> {
        let mut found = Vec::new();
        if let Some(group) = self.group(index) {
            self.check_entries(index, &group, |deferred| found.push(deferred));
        }
        found
    }

    fn build(self, deferred: &Deferred) -> Option<Problem> {
        let file = self.volume.assignment.as_ref()?.loaded()?;
        let entries = self.group(usize_of(deferred.group))?.entries?;
        deferred.issue.finding(file, self.view?, entries)
    }
}

impl FindingList {
    /// `built` must be sorted. Call [`Self::index_step`] to the end before reading the list.
    pub(super) fn new(built: Vec<Problem>, mut deferred: Vec<Deferred>) -> Self {
        deferred.sort_unstable();
        Self { built, deferred, ..Self::default() }
    }

    /// Removes the exempt findings. Call it before [`Self::index_step`].
    pub fn exempt(&mut self, source: Source<'_>, ignore: &mut Ignore) {
        let mut is_kept = |finding: &Problem| !ignore.exempt_all(&finding.subjects());
        self.built.retain(&mut is_kept);
        self.exempt_states = self.states.extract_if(.., |one| !is_kept(one)).collect();
        (self.deferred).retain(|deferred| source.build(deferred).as_ref().is_none_or(&mut is_kept));
    }

    /// Whether a transaction is open and not known to be overdue.
    pub fn has_ongoing_transaction(&self) -> bool {
        self.has_built(TRANSACTION_ONGOING)
    }

    fn has_built(&self, kind: &Kind) -> bool {
        self.built.iter().any(|finding| finding.kind.id == kind.id)
    }

    /// Indexes up to `batch` more findings, and returns whether any remain.
    pub fn index_step(&mut self, source: Source<'_>, batch: usize) -> bool {
        let next = self.built.iter().enumerate().skip(self.positions.len());
        for (index, finding) in next.take(batch) {
            let preceding = self.positions.last().map_or(0, |last| last + 1 - index);
            let rest = self.deferred.get(preceding..).unwrap_or_default();
            self.positions.push(index + preceding + count_before(source, rest, finding));
            let groups = finding.groups.iter().filter_map(|id| source.group_index(id));
            self.by_group.extend(groups.map(|group| (u32_of(group), u32_of(index))));
        }
        let is_done = self.positions.len() == self.built.len();
        if is_done {
            self.by_group.sort_unstable();
            self.preconditions = Preconditions::of(&self.built, source.view);
            self.exposure = Exposure::of(&self.built, source);
        }
        !is_done
    }

    pub fn len(&self) -> usize {
        self.built.len() + self.deferred.len()
    }

    pub fn get(&self, source: Source<'_>, index: usize) -> Option<Problem> {
        let finding = match self.positions.binary_search(&index) {
            Ok(at) => self.built.get(at)?.clone(),
            Err(built_before) => source.build(self.deferred.get(index - built_before)?)?,
        };
        Some(self.completed(finding))
    }

    /// Adds what a finding's steps need from the other findings and from the groups.
    fn completed(&self, finding: Problem) -> Problem {
        self.exposure.added_to(self.preconditions.added_to(finding))
    }

    /// Builds the problems of some kinds: the findings, worst first, and then the states.
    pub fn problems<'a>(
        &'a self,
        source: Source<'a>,
        is_wanted: impl Fn(&Kind) -> bool + 'a,
    ) -> impl Iterator<Item = Problem> + 'a {
        let states = Vec::from_iter(self.states.iter().filter(|one| is_wanted(one.kind)).cloned());
        let kinds =
            self.by_kind(usize::MAX).into_iter().filter(move |summary| is_wanted(summary.kind));
        kinds
            .flat_map(|summary| summary.indexes)
            .filter_map(move |index| self.get(source, index))
            .chain(states)
    }

    /// The kind of each finding, in order.
    pub fn kinds(&self) -> impl Iterator<Item = &'static Kind> {
        let mut built = self.positions.iter().zip(&self.built).peekable();
        let mut deferred = self.deferred.iter();
        (0..self.len()).filter_map(move |index| match built.next_if(|(at, _)| **at == index) {
            Some((_, finding)) => Some(finding.kind),
            None => Some(deferred.next()?.issue.kind()),
        })
    }

    /// Worst first.
    pub fn by_kind(&self, limit: usize) -> Vec<KindSummary> {
        let mut summaries = BTreeMap::new();
        for (index, kind) in self.kinds().enumerate() {
            let summary = summaries.entry(kind.id).or_insert(KindSummary {
                kind,
                count: 0,
                indexes: Vec::new(),
            });
            summary.count += 1;
            if summary.indexes.len() < limit {
                summary.indexes.push(index);
            }
        }
        let mut summaries = Vec::from_iter(summaries.into_values());
        summaries.order_by_key(|summary| summary.kind.id);
        summaries
    }

    /// The kinds of the findings about the group at `index`, sorted by code.
    pub fn kinds_of_group(&self, source: Source<'_>, index: usize) -> Vec<&'static Kind> {
        let start = self.by_group.partition_point(|(group, _)| usize_of(*group) < index);
        let built = self.by_group.iter().skip(start);
        let built = built.take_while(|(group, _)| usize_of(*group) == index);
        let built = built.filter_map(|(_, at)| Some(self.built.get(usize_of(*at))?.kind));
        let deferred = source.deferred_of(index);
        let mut kinds: Vec<_> =
            built.chain(deferred.iter().map(|deferred| deferred.issue.kind())).collect();
        kinds.order_by_key(|kind| kind.name);
        kinds
    }

    /// The findings about a group, which need not have an entry or a file. Worst first.
    pub fn of_group(&self, source: Source<'_>, id: &str) -> Vec<Problem> {
        let deferred = source.group_index(id).map(|index| source.deferred_of(index));
        let deferred = deferred.iter().flatten().filter_map(|deferred| source.build(deferred));
        let built = self.built.iter().filter(|finding| finding.bears_on(id));
        let all = deferred.chain(built.cloned());
        let mut found = Vec::from_iter(all.map(|finding| self.completed(finding)));
        found.order_by_key(|finding| finding.kind.id);
        found
    }
}

/// How many of `deferred` sort before `finding`.
fn count_before(source: Source<'_>, deferred: &[Deferred], finding: &Problem) -> usize {
    let is_before = |deferred: &Deferred| match finding.file.as_str() {
        ASSIGNMENT => source.build(deferred).is_some_and(|built| built.order(finding).is_lt()),
        other => ASSIGNMENT < other,
    };
    // Each comparison builds a finding. Doubling the range keeps their total number linear.
    let mut end = 1;
    while deferred.get(end - 1).is_some_and(is_before) {
        end *= 2;
    }
    deferred.get(..end - 1).unwrap_or(deferred).partition_point(is_before)
}
