//! A report whose long lists are built on demand.

use std::ops::Range;
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::volume::Volume;
use orrery_model::kaas::ownership::View;

use super::sections::group_report;
use super::{Analysis, GroupReport, Options, Report};
use crate::assessment::{Assessment, Conditions};
use crate::compose::Situation;
use crate::detectors::kaas::list::{FindingList, Source};
use crate::detectors::kaas::rollback::WaitingUpgrade;
use crate::evidence::clock::Clock;
use crate::evidence::groups::GroupRef;
use crate::ignore::Ignore;
use crate::redact::Redaction;
use crate::registry::{self, Kind};
use crate::volume::{KindSummary, Problem};
use orrery_measure::answer::Answer;
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;

/// An answer builds this many findings about pins of each kind. A volume can have millions.
const PINS_SAMPLED: usize = 50;

/// A report that builds groups and findings on demand, because together they need far more memory
/// than the volume. Pass the analyzed volume to every method.
pub struct LazyReport {
    /// The report, with `groups` and `findings` left empty.
    pub report: Report,
    /// The accepted assignment under the default rules.
    pub view: Option<Arc<View>>,
    pub(crate) assessment: Assessment,
    pub(super) upgrade: Option<WaitingUpgrade>,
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

    /// The answer of `analyze` without conditions.
    #[must_use]
    pub fn answer(&self, volume: &Volume) -> Answer {
        self.situation(volume).compose()
    }

    /// What that answer is made from.
    #[must_use]
    pub fn situation(&self, volume: &Volume) -> Situation {
        Conditions::default().of_volume(volume, self, None).situation
    }

    /// The problems that an answer needs, and the number of the other findings of each kind.
    pub(crate) fn sample(
        &self,
        volume: &Volume,
        redaction: Option<&Redaction>,
    ) -> (Vec<Problem>, Vec<(&'static Kind, u32)>) {
        let (mut problems, mut unbuilt) = (Vec::new(), Vec::new());
        let built = self.findings.built.iter().map(|one| one.kind.id).into_set();
        for mut summary in self.findings_by_kind(usize::MAX) {
            // Of the notes that cannot be the conclusion, a gate needs only one.
            if !summary.kind.matters() {
                summary.indexes.truncate(1);
            } else if !built.contains(&summary.kind.id) {
                summary.indexes.truncate(PINS_SAMPLED);
                unbuilt.push((summary.kind, summary.count - u32_of(summary.indexes.len())));
            }
            problems.extend(
                summary
                    .indexes
                    .into_iter()
                    .filter_map(|index| self.findings.get(self.source(volume), index)),
            );
        }
        problems.extend_from_slice(&self.assessment.states);
        for problem in &mut problems {
            if let Some(upgrade) =
                self.upgrade.as_ref().filter(|_| problem.kind == registry::BROKER_NOT_BACK)
            {
                problem.repair = Some(upgrade.steps(redaction.is_some()));
            }
            redaction.inspect(|redaction| redaction.finding(problem));
        }
        (problems, unbuilt)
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
