//! The report on a volume, built in steps so that the page stays responsive.

use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

use orrery_analysis::overview::Overview;
use orrery_analysis::volume::report::{Analysis, GroupReport, LazyReport, Options, Report};
use orrery_analysis::volume::{Problem, RecomputeForecast, Severity, Volume};
use orrery_input::copy::Extras;
use orrery_model::kaas::offsets::Fence;

use crate::app::progress::{Task, TaskResult};
use crate::widgets::same::Same;

/// Files, groups or findings that are processed between two pauses.
pub const BATCH: usize = 200;

pub struct Diagnosis {
    /// The report without its groups and findings.
    pub report: Report,
    /// That of `analyze`.
    pub result: Same<orrery::Report>,
    /// Sorted by id.
    pub groups: Vec<GroupRow>,
    /// In file order.
    pub findings: Vec<Problem>,
    /// Indexes of the findings of each kind, worst kind first.
    pub kinds: Vec<Vec<usize>>,
    /// The problems of its answer. Some are no findings, such as a broker that is down.
    pub stated: Vec<Problem>,
    pub forecast: RecomputeForecast,
    pub options: Options,
    /// Kept across views, because it takes a second analysis.
    pub judged: RefCell<Option<Judged>>,
}

/// The result under the entries of an ignore list.
#[derive(Clone)]
pub struct Judged {
    pub entries: Vec<String>,
    pub result: Same<orrery::Report>,
    pub overview: Same<Overview>,
    pub accepted: Vec<usize>,
}

pub struct GroupRow {
    pub report: GroupReport,
    /// The fence in its offsets file.
    pub fence: Option<Fence>,
    /// Severity and code of its worst finding.
    pub worst: Option<(Severity, &'static str)>,
    pub finding_count: usize,
}

impl Diagnosis {
    pub async fn of(
        volume: &Rc<Volume>,
        extras: &Extras,
        options: Options,
        task: &Task,
    ) -> TaskResult<Self> {
        let lazy = analyze(volume, extras, options, task).await?;
        let total = lazy.len() + lazy.finding_count();
        let mut groups = Vec::with_capacity(lazy.len());
        for batch in batches(lazy.len()) {
            task.advance(batch.start, total).await?;
            for (report, index) in lazy.groups(volume, batch.clone()).zip(batch) {
                let kinds = lazy.group_kinds(volume, index);
                let offsets =
                    volume.file_of(&report.group_id).and_then(|file| file.content.loaded());
                groups.push(GroupRow {
                    report,
                    fence: offsets.map(|file| file.fence).filter(|fence| fence.is_set()),
                    worst: kinds.iter().map(|kind| (kind.severity, kind.name)).min(),
                    finding_count: kinds.len(),
                });
            }
        }
        let mut findings = Vec::with_capacity(lazy.finding_count());
        for batch in batches(lazy.finding_count()) {
            task.advance(groups.len() + batch.start, total).await?;
            findings.extend(lazy.findings(volume, batch));
        }
        let kinds =
            lazy.findings_by_kind(usize::MAX).into_iter().map(|kind| kind.indexes).collect();
        let stated = lazy.situation(volume).problems;
        let (forecast, report) = (RecomputeForecast::of(volume, &lazy), lazy.report.clone());
        let result = orrery::Report::of_volume(volume, extras, lazy, &Default::default())?;
        Ok(Self {
            result: Same::new(result),
            stated,
            forecast,
            report,
            groups,
            findings,
            kinds,
            options,
            judged: RefCell::default(),
        })
    }

    /// The findings with their indexes, worst first.
    pub fn ranked(&self) -> impl Iterator<Item = (usize, &Problem)> {
        self.kinds.iter().flatten().map(|&index| (index, &self.findings[index]))
    }
}

/// Runs the analysis.
pub async fn analyze(
    volume: &Volume,
    extras: &Extras,
    options: Options,
    task: &Task,
) -> TaskResult<LazyReport> {
    task.pause().await?;
    let mut analysis = Analysis::of_copy(volume, extras, options);
    task.pause().await?;
    while analysis.step(volume) {
        task.pause().await?;
    }
    task.pause().await?;
    Ok(analysis.finish(volume))
}

fn batches(count: usize) -> impl Iterator<Item = Range<usize>> {
    (0..count).step_by(BATCH).map(move |start| start..count.min(start + BATCH))
}
