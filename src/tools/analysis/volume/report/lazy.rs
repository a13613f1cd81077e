//! A report whose long lists are built on demand.

use std::cell::LazyCell;
use std::ops::Range;
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::volume::Volume;
use orrery_model::kaas::ownership::View;

use super::sections::group_report;
use super::{Analysis, GroupReport, Options, Report};
use crate::detectors::kaas::list::{FindingList, Source};
use crate::evidence::clock::Clock;
use crate::evidence::groups::GroupRef;
use crate::ignore::Ignore;
use crate::registry::Kind;
use crate::remedy::name_moved_groups;
use crate::verdict::{Assessment, Draft, Redact, SAMPLE_MAX, Sample};
use crate::volume::{KindSummary, Problem, RecomputeForecast};

/// A report that builds groups and findings on demand, because together they need far more memory
/// than the volume. Pass the analyzed volume to every method.
pub struct LazyReport {
    /// The report, with `groups` and `findings` left empty.
    pub report: Report,
    /// The accepted assignment under the default rules.
    pub view: Option<Arc<View>>,
    /// The facts of the verdict. Redacting the report leaves their names as they are.
    pub(crate) assessment: Assessment,
    /// Sorted by group id.
    pub(crate) groups: Vec<GroupRef>,
    pub(crate) findings: FindingList,
    pub(super) has_all_groups: bool,
    pub(super) clock: Clock,
}

impl LazyReport {
    /// Analyzes a volume in one call.
    #[must_use]
    pub fn of(volume: &Volume, options: Options) -> Self {
        Analysis::with_options(volume, options).finish(volume)
    }

    /// Like [`Self::of`], with the pods that the copy shows, and without the exempt findings.
    #[must_use]
    pub fn of_copy(
        volume: &Volume,
        extras: &Extras,
        options: Options,
        ignore: &mut Ignore,
    ) -> Self {
        let mut analysis = Analysis::of_copy(volume, extras, options);
        analysis.complete(volume, ignore);
        analysis.finish(volume)
    }

    /// Builds all groups and findings.
    #[must_use]
    pub fn into_report(self, volume: &Volume) -> Report {
        Report {
            groups: self.groups(volume, 0..self.len()).collect(),
            findings: self.findings(volume, 0..self.finding_count()).collect(),
            ..self.report
        }
    }

    /// Drafts the answer. It shows names unless a `redaction` is given, even if the report is redacted.
    #[must_use]
    pub fn draft(&self, volume: &Volume, redaction: Option<&dyn Redact>) -> Draft<'_> {
        let finding = |index| self.findings.get(self.source(volume), index);
        let mut kinds = self.findings_by_kind(SAMPLE_MAX);
        // Of the notes that cannot be the conclusion, a gate needs only one.
        for summary in kinds.iter_mut().filter(|one| !one.kind.matters()) {
            summary.indexes.truncate(1);
        }
        let samples = Vec::from_iter(kinds.into_iter().map(|summary| Sample {
            kind: summary.kind,
            count: summary.count,
            findings: summary.indexes.into_iter().filter_map(finding).collect(),
        }));
        let forecast = LazyCell::new(|| RecomputeForecast::of(volume, self).redacted(redaction));
        Draft::new(&self.assessment, samples, redaction, |finding, steps| {
            name_moved_groups(steps, || forecast.moved(finding.kind));
        })
    }

    /// Builds all problems: the findings, worst first, and then the states of brokers.
    pub fn problems<'a>(&'a self, volume: &'a Volume) -> impl Iterator<Item = Problem> + 'a {
        self.findings.problems(self.source(volume), |_| true)
    }

    /// Number of groups.
    #[must_use]
    pub fn len(&self) -> usize {
        self.groups.len()
    }

    /// Whether there is no group.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.groups.is_empty()
    }

    /// Builds the reports for a range of groups, in id order.
    pub fn groups<'a>(
        &'a self,
        volume: &'a Volume,
        range: Range<usize>,
    ) -> impl Iterator<Item = GroupReport> + 'a {
        range.map_while(|index| {
            let group = self.groups.get(index)?.resolve(volume);
            let mut kinds =
                Vec::from_iter(self.group_kinds(volume, index).iter().map(|kind| kind.name));
            kinds.sort_unstable();
            kinds.dedup();
            Some(group_report(volume, &self.clock, self.view.as_deref(), &group, kinds))
        })
    }

    /// The index of a group that has an entry or an offsets file.
    #[must_use]
    pub fn group_index(&self, volume: &Volume, id: &str) -> Option<usize> {
        self.source(volume).group_index(id)
    }

    /// The kind of each finding about the group at `index`, sorted by code.
    #[must_use]
    pub fn group_kinds(&self, volume: &Volume, index: usize) -> Vec<&'static Kind> {
        self.findings.kinds_of_group(self.source(volume), index)
    }

    /// The findings about a group, worst first. For many groups, use [`Self::group_kinds`].
    #[must_use]
    pub fn group_findings(&self, volume: &Volume, id: &str) -> Vec<Problem> {
        self.findings.of_group(self.source(volume), id)
    }

    /// Number of findings.
    #[must_use]
    pub fn finding_count(&self) -> usize {
        self.findings.len()
    }

    /// Builds a range of the findings, which are sorted by file, line, column and code.
    pub fn findings<'a>(
        &'a self,
        volume: &'a Volume,
        range: Range<usize>,
    ) -> impl Iterator<Item = Problem> + 'a {
        range.map_while(|index| self.findings.get(self.source(volume), index))
    }

    /// Counts the findings of each kind, worst first, and lists the first `limit` of each.
    #[must_use]
    pub fn findings_by_kind(&self, limit: usize) -> Vec<KindSummary> {
        self.findings.by_kind(limit)
    }

    fn source<'a>(&'a self, volume: &'a Volume) -> Source<'a> {
        Source {
            volume,
            view: self.view.as_deref(),
            groups: &self.groups,
            has_all_groups: self.has_all_groups,
        }
    }
}
