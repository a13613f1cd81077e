//! One copy of a cluster of either system, judged without the findings that the user has accepted.

use orrery::AnalyzeOptions;
use orrery_analysis::overview::Overview;
use orrery_analysis::tables::Analysis;
use orrery_analysis::volume::Problem;
use orrery_analysis::volume::report::Options;
use orrery_measure::answer::Answer;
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
    /// That of `analyze` with the ignore list.
    pub result: Same<orrery::Report>,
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
        let (mut accepted, mut changed) = (Vec::new(), None);
        let (result, overview) = match &source {
            Source::Volume(opened, diagnosis) => {
                let kept =
                    diagnosis.judged.take().filter(|kept| kept.entries == list.ignore.texts());
                let judged = kept.unwrap_or_else(|| judge(opened, diagnosis, &list));
                diagnosis.judged.replace(Some(judged.clone()));
                accepted = judged.accepted;
                (judged.result, judged.overview)
            }
            Source::Tables(opened) if list.ignore.is_empty() => {
                (opened.result.clone(), opened.overview.clone())
            }
            Source::Tables(opened) => {
                let mut options =
                    AnalyzeOptions { ignore: list.ignore.clone(), ..AnalyzeOptions::default() };
                let analysis =
                    Analysis::of_copy(&opened.tables, &opened.extras, &mut options.ignore);
                let findings: &mut Vec<_> = changed.insert(analysis.report.findings.clone());
                for finding in source.findings().iter().filter(|one| list.has(one)) {
                    accepted.push(findings.len());
                    findings.push(finding.clone());
                }
                let overview = Same::new(Overview::of_tables(&analysis));
                (
                    Same::new(orrery::Report::of_tables(
                        &opened.tables,
                        &opened.extras,
                        analysis,
                        &options,
                    )),
                    overview,
                )
            }
        };
        Self { source, list, result, overview, accepted, changed }
    }

    /// The findings that are not accepted, by effect.
    pub fn open(&self) -> impl Iterator<Item = &Problem> {
        let indexes = self.overview.lines.iter().flat_map(|line| &line.findings);
        indexes.map(|index| &self.findings()[*index])
    }

    pub fn answer(&self) -> &Answer {
        self.result.assessment().answer.source()
    }

    pub fn findings(&self) -> &[Problem] {
        self.changed.as_deref().unwrap_or(self.source.findings())
    }
}

fn judge(opened: &OpenedVolume, diagnosis: &Diagnosis, list: &Accepted) -> Judged {
    let mut accepted = Vec::new();
    let open = diagnosis.ranked().filter(|(index, finding)| {
        let is_accepted = list.has(finding);
        accepted.extend(is_accepted.then_some(*index));
        !is_accepted
    });
    let (volume, groups) = (&opened.volume, diagnosis.groups.iter());
    let groups = groups.map(|row| &row.report);
    let overview = Overview::of_volume(volume, &diagnosis.report, groups, open);
    // A second analysis cannot pause, so a large volume gets one only if a problem is accepted.
    let is_needed = if diagnosis.groups.len() < LARGE_GROUP_COUNT {
        !list.ignore.is_empty()
    } else {
        !accepted.is_empty() || diagnosis.stated.iter().any(|one| list.has(one))
    };
    let Options { now, transaction_slots } = diagnosis.options;
    let options = AnalyzeOptions {
        ignore: list.ignore.clone(),
        now,
        transaction_slots,
        ..AnalyzeOptions::default()
    };
    let result = is_needed.then(|| orrery::analyze(&opened.snapshot, options).ok()).flatten();
    let result = result.map_or_else(|| diagnosis.result.clone(), Same::new);
    Judged { entries: list.ignore.texts(), result, overview: Same::new(overview), accepted }
}
