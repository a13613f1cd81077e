//! Computes a report in batches.

use std::ops::Range;
use std::sync::Arc;

use super::sections::{broker_reports, group_report, totals, transaction_reports};
use super::{GroupReport, Report, view_of};
use crate::analysis::volume::FindingKind;
use crate::analysis::volume::counts::GroupCounts;
use crate::analysis::volume::findings::{Finding, Scanner};
use crate::analysis::volume::groups::GroupRef;
use crate::input::volume::Volume;
use crate::kaas::ownership::View;

/// An incremental [`analyze`](super::analyze). Between steps the caller can render progress or cancel.
///
/// Pass the same volume to every call.
pub struct Analysis {
    view: Option<Arc<View>>,
    groups: Vec<GroupRef>,
    /// Whether `groups` has been filled.
    is_listed: bool,
    /// Number of groups scanned.
    scanned: usize,
    /// Whether all per-group and volume-wide checks have run.
    is_scanned: bool,
    counts: GroupCounts,
    scanner: Scanner,
    /// All findings, once sorted.
    findings: Option<Vec<Finding>>,
    /// Finding kinds per group, covering the first `indexed` findings.
    noted: Vec<Vec<&'static FindingKind>>,
    indexed: usize,
}

impl Analysis {
    /// Starts an analysis.
    #[must_use]
    pub fn new(volume: &Volume) -> Self {
        let view = view_of(volume);
        Self {
            groups: Vec::new(),
            is_listed: false,
            scanned: 0,
            is_scanned: false,
            counts: GroupCounts::new(view.as_ref()),
            scanner: Scanner::new(view.as_ref(), GroupRef::count_hint(volume)),
            findings: None,
            noted: Vec::new(),
            indexed: 0,
            view: view.map(Arc::new),
        }
    }

    /// Does the next batch of work and returns whether more remains.
    pub fn step(&mut self, volume: &Volume) -> bool {
        match &self.findings {
            None => self.scan(volume),
            Some(findings) => {
                let next = findings.iter().skip(self.indexed).take(BATCH_SIZE);
                for finding in next {
                    index_finding(volume, &self.groups, &mut self.noted, finding);
                    self.indexed += 1;
                }
                return self.indexed < findings.len();
            }
        }
        true
    }

    fn scan(&mut self, volume: &Volume) {
        if !self.is_listed {
            self.groups = GroupRef::all(volume);
            self.noted = vec![Vec::new(); self.groups.len()];
            self.is_listed = true;
            return;
        }
        if self.is_scanned {
            self.findings = self.scanner.merge_step();
            return;
        }
        let view = self.view.as_deref();
        let next = self.groups.iter().skip(self.scanned).take(BATCH_SIZE);
        for group in next.map(|group| group.resolve(volume)) {
            self.counts.add(view, &group);
            self.scanner.check_group(volume, view, &group);
            self.scanned += 1;
        }
        self.is_scanned = self.scanned == self.groups.len();
        if self.is_scanned {
            let (groups, counts) = (&self.groups, &self.counts);
            self.scanner.check_volume(volume, view, groups, counts);
        }
        self.scanner.sort();
    }

    /// Returns (groups scanned, total groups).
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        (self.scanned, self.groups.len())
    }

    /// Builds the report. Call it after [`Self::step`] has returned `false`.
    #[must_use]
    pub fn finish(self, volume: &Volume) -> LazyReport {
        let view = self.view.as_deref();
        let findings = self.findings.unwrap_or_default();
        let transactions = transaction_reports(volume, view);
        let assignment = volume.accepted();
        let brokers = view.map(|view| broker_reports(view, &self.counts, &transactions));
        LazyReport {
            report: Report {
                assignment_accepted: assignment.is_some(),
                assignment_version: assignment.map(|assignment| assignment.assignment_version),
                controller_epoch: assignment.map(|assignment| assignment.controller_epoch),
                controller: assignment.map(|assignment| assignment.controller.clone()),
                generated_at: assignment.map(|assignment| assignment.generated_at.clone()),
                brokers: brokers.unwrap_or_default(),
                groups: Vec::new(),
                totals: totals(self.counts.totals, &transactions, &findings),
                transactions,
                findings,
            },
            view: self.view,
            groups: self.groups,
            noted: self.noted,
        }
    }
}

/// A report that builds each [`GroupReport`] on demand, because together they need far more memory
/// than the volume.
pub struct LazyReport {
    /// The report, with `groups` left empty.
    pub report: Report,
    /// The accepted assignment under the default rules.
    pub view: Option<Arc<View>>,
    /// Sorted by group id.
    pub(crate) groups: Vec<GroupRef>,
    /// Finding kinds per group, sorted by code.
    pub noted: Vec<Vec<&'static FindingKind>>,
}

impl LazyReport {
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

    /// Builds the reports for a range of groups, in id order. `volume` must be the analyzed one.
    pub fn groups<'a>(
        &'a self,
        volume: &'a Volume,
        range: Range<usize>,
    ) -> impl Iterator<Item = GroupReport> + 'a {
        let groups = self.groups.iter().zip(&self.noted);
        let groups = groups.skip(range.start).take(range.len());
        groups.map(|(group, noted)| {
            let mut oddities: Vec<_> = noted.iter().map(|kind| kind.code()).collect();
            oddities.dedup();
            group_report(self.view.as_deref(), &group.resolve(volume), oddities)
        })
    }
}

/// Records a finding's kind under its group, keeping the list sorted by code.
fn index_finding(
    volume: &Volume,
    groups: &[GroupRef],
    noted: &mut [Vec<&'static FindingKind>],
    finding: &Finding,
) {
    let Some(id) = finding.group.as_deref() else {
        return;
    };
    let at = groups.binary_search_by(|group| group.resolve(volume).id.cmp(id));
    if let Some(noted) = at.ok().and_then(|at| noted.get_mut(at)) {
        let at = noted.partition_point(|kind| kind.code() <= finding.code());
        noted.insert(at, finding.kind);
    }
}

/// Groups or findings processed per step.
const BATCH_SIZE: usize = 500;
