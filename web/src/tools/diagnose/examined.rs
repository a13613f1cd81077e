//! One copy of a cluster of either system, judged without the findings that the user has accepted.

use orrery_analysis::ignore::Ignore;
use orrery_analysis::overview::Overview;
use orrery_analysis::tables::Analysis;
use orrery_analysis::volume::Problem;
use orrery_analysis::volume::report::{LazyReport, ReportAnswer};
use orrery_input::copy::Extras;
use orrery_measure::answer::Step;
use yew::prelude::*;

use super::accepted::{Accepted, use_accepted};
use crate::tools::evidence::diagnosis::{Diagnosis, Judged};
use crate::tools::evidence::tables::OpenedTables;
use crate::tools::evidence::volume::OpenedVolume;
use crate::widgets::same::Same;

const LARGE_GROUP_COUNT: usize = 20_000;

#[derive(Clone, PartialEq)]
pub enum Source {
    Volume(Same<OpenedVolume>, Same<Diagnosis>),
    Tables(Same<OpenedTables>),
}

impl Source {
    pub fn findings(&self) -> &[Problem] {
        match self {
            Self::Volume(_, diagnosis) => &diagnosis.findings,
            Self::Tables(opened) => &opened.report.findings,
        }
    }

    pub fn steps(&self, finding: &Problem) -> Vec<Step> {
        match self {
            Self::Volume(_, diagnosis) => diagnosis.forecast.steps(finding),
            Self::Tables(_) => finding.steps(),
        }
    }

    pub fn group_count(&self) -> usize {
        match self {
            Self::Volume(_, diagnosis) => diagnosis.groups.len(),
            Self::Tables(opened) => opened.report.groups.len(),
        }
    }

    pub fn group_index(&self, id: &str) -> Option<usize> {
        match self {
            Self::Volume(_, diagnosis) => {
                diagnosis.groups.binary_search_by_key(&id, |row| row.report.group_id.as_str())
            }
            Self::Tables(opened) => {
                opened.report.groups.binary_search_by_key(&id, |row| row.group_id.as_str())
            }
        }
        .ok()
    }

    pub fn group_id(&self, index: usize) -> &str {
        match self {
            Self::Volume(_, diagnosis) => &diagnosis.groups[index].report.group_id,
            Self::Tables(opened) => &opened.report.groups[index].group_id,
        }
    }
}

pub struct Examined {
    pub source: Source,
    pub list: Same<Accepted>,
    pub found: ReportAnswer,
    pub overview: Same<Overview>,
    /// The indexes of the accepted findings.
    pub accepted: Vec<usize>,
    /// Replaces the source's findings, because tables without an ignored topic can have others.
    changed: Option<Vec<Problem>>,
}

#[hook]
pub fn use_examined(source: &Source) -> Same<Examined> {
    let is_large = source.group_count() >= LARGE_GROUP_COUNT;
    let list = use_accepted(source.clone(), source.findings(), is_large);
    Same(use_memo(list, |list| Examined::new(source.clone(), list.clone())))
}

impl Examined {
    fn new(source: Source, list: Same<Accepted>) -> Self {
        let ignore: &mut Ignore = &mut list.ignore.clone();
        let (mut accepted, mut changed) = (Vec::new(), None);
        let (mut found, overview, extras) = match &source {
            Source::Volume(opened, diagnosis) => {
                let kept = diagnosis.judged.take().filter(|kept| kept.entries == ignore.texts());
                let judged = kept.unwrap_or_else(|| judge(opened, diagnosis, &list));
                diagnosis.judged.replace(Some(judged.clone()));
                accepted = judged.accepted;
                (judged.found, judged.overview, &opened.extras)
            }
            Source::Tables(opened) if ignore.is_empty() => {
                (opened.answer.clone(), opened.overview.clone(), &opened.extras)
            }
            Source::Tables(opened) => {
                let analysis = Analysis::of_copy(&opened.tables, &opened.extras, ignore);
                let (mut found, overview) =
                    (analysis.draft().finish(), Overview::of_tables(&analysis));
                found.answer = ignore.noted(found.answer);
                let findings: &mut Vec<_> = changed.insert(analysis.report.findings);
                for finding in source.findings().iter().filter(|one| list.has(one)) {
                    accepted.push(findings.len());
                    findings.push(finding.clone());
                }
                (found, Same::new(overview), &opened.extras)
            }
        };
        found.answer.target = Extras::target_of(&[extras], Vec::new(), ignore.texts());
        Self { source, list, found, overview, accepted, changed }
    }

    pub fn findings(&self) -> &[Problem] {
        self.changed.as_deref().unwrap_or(self.source.findings())
    }

    /// The findings that are not accepted, by effect.
    pub fn open(&self) -> impl Iterator<Item = &Problem> {
        let indexes = self.overview.lines.iter().flat_map(|line| &line.findings);
        indexes.map(|index| &self.findings()[*index])
    }
}

fn judge(opened: &OpenedVolume, diagnosis: &Diagnosis, list: &Accepted) -> Judged {
    let (ignore, mut accepted) = (&mut list.ignore.clone(), Vec::new());
    let open = diagnosis.ranked().filter(|(index, finding)| {
        let is_accepted = list.has(finding);
        accepted.extend(is_accepted.then_some(*index));
        !is_accepted
    });
    let (volume, groups) = (&opened.volume, diagnosis.groups.iter());
    let groups = groups.map(|row| &row.report);
    let overview = Overview::of_volume(volume, &diagnosis.report, groups, open);
    let mut found = diagnosis.answer.clone();
    if !accepted.is_empty() {
        let report = LazyReport::of_copy(volume, &opened.extras, diagnosis.options, ignore);
        found = report.draft(volume, None).finish();
        found.answer = ignore.noted(found.answer);
    }
    Judged { entries: ignore.texts(), found, overview: Same::new(overview), accepted }
}
