//! Computes a report in batches.

use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::volume::Volume;
use orrery_model::kaas::ownership::View;

use super::sections::{broker_reports, totals, transaction_reports};
use super::verdict::assess;
use super::{LazyReport, Options, Report, Verdict, view_of};
use crate::detectors::kaas::counts::GroupCounts;
use crate::detectors::kaas::list::{FindingList, Source};
use crate::detectors::kaas::scanner::Scanner;
use crate::evidence::clock::Clock;
use crate::evidence::groups::GroupRef;
use crate::evidence::slots::SlotCount;
use crate::ignore::Ignore;

/// An incremental [`analyze`](super::analyze). Between steps the caller can render progress or cancel.
///
/// Pass the same volume to every call.
pub struct Analysis {
    phase: Phase,
    view: Option<Arc<View>>,
    clock: Clock,
    slots: SlotCount,
    extras: Extras,
    has_all_groups: bool,
    groups: Vec<GroupRef>,
    /// Number of groups scanned.
    scanned: usize,
    counts: GroupCounts,
    scanner: Scanner,
    findings: FindingList,
}

enum Phase {
    ListGroups,
    Check,
    Sort,
    Index,
}

impl Analysis {
    /// Starts an analysis that infers the snapshot's time and the number of transaction slots.
    #[must_use]
    pub fn new(volume: &Volume) -> Self {
        Self::with_options(volume, Options::default())
    }

    /// Starts an analysis.
    #[must_use]
    pub fn with_options(volume: &Volume, options: Options) -> Self {
        Self::of_copy(volume, &Extras::default(), options)
    }

    /// Like [`Self::with_options`], with the pods that the copy shows.
    #[must_use]
    #[doc(hidden)]
    pub fn of_copy(volume: &Volume, extras: &Extras, options: Options) -> Self {
        let (view, clock) = (view_of(volume), Clock::of(volume, options.now));
        Self {
            phase: Phase::ListGroups,
            clock,
            slots: SlotCount::of(volume, options.transaction_slots),
            extras: extras.clone(),
            has_all_groups: volume.has_all_groups(),
            groups: Vec::new(),
            scanned: 0,
            counts: GroupCounts::new(view.as_ref()),
            scanner: Scanner::new(volume, view.as_ref(), &clock),
            findings: FindingList::default(),
            view: view.map(Arc::new),
        }
    }

    /// Does the next batch of work and returns whether more remains.
    pub fn step(&mut self, volume: &Volume) -> bool {
        let source = Source {
            volume,
            view: self.view.as_deref(),
            groups: &self.groups,
            has_all_groups: self.has_all_groups,
        };
        match self.phase {
            Phase::ListGroups => (self.groups, self.phase) = (GroupRef::all(volume), Phase::Check),
            Phase::Check => {
                let next = self.groups.iter().skip(self.scanned).take(BATCH_SIZE);
                for group in next.map(|group| group.resolve(volume)) {
                    self.counts.add(source.view, &group);
                    self.scanner.check_group(source, self.scanned, &group);
                    self.scanned += 1;
                }
                if self.scanned == self.groups.len() {
                    self.scanner.check_volume(
                        source,
                        &self.counts,
                        &self.clock,
                        self.slots,
                        &self.extras,
                    );
                    self.phase = Phase::Sort;
                }
                self.scanner.sort();
            }
            Phase::Sort => {
                if let Some(findings) = self.scanner.merge_step() {
                    (self.findings, self.phase) = (findings, Phase::Index);
                }
            }
            Phase::Index => return self.findings.index_step(source, BATCH_SIZE),
        }
        true
    }

    /// Returns (groups scanned, total groups).
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        (self.scanned, self.groups.len())
    }

    /// Like [`Self::finish`], without the exempt findings.
    pub(super) fn finish_ignoring(mut self, volume: &Volume, ignore: &mut Ignore) -> LazyReport {
        if !ignore.is_empty() {
            while !matches!(self.phase, Phase::Index) {
                self.step(volume);
            }
            let source = Source {
                volume,
                view: self.view.as_deref(),
                groups: &self.groups,
                has_all_groups: self.has_all_groups,
            };
            ignore.exempt_groups_of(volume);
            self.findings.exempt(source, ignore);
        }
        self.finish(volume)
    }

    /// Does the remaining steps and builds the report.
    #[must_use]
    pub fn finish(mut self, volume: &Volume) -> LazyReport {
        while self.step(volume) {}
        let view = self.view.as_deref();
        let transactions = transaction_reports(volume, view, self.slots);
        let assignment = volume.accepted();
        let brokers = view.map(|view| broker_reports(view, &self.counts, &transactions));
        let totals = totals(self.counts.totals, &transactions, &self.findings);
        let assessment = assess(
            volume,
            &self.extras,
            view,
            &self.clock,
            &totals,
            &self.findings,
        );
        LazyReport {
            report: Report {
                verdict: Verdict::of(&assessment),
                snapshot_time: self.clock.snapshot_time(),
                transaction_slots: self.slots.is_known.then_some(self.slots.count.get()),
                assignment_accepted: assignment.is_some(),
                assignment_version: assignment.map(|assignment| assignment.assignment_version),
                controller_epoch: assignment.map(|assignment| assignment.controller_epoch),
                controller: assignment.map(|assignment| assignment.controller.clone()),
                generated_at: assignment.map(|assignment| assignment.generated_at.clone()),
                brokers: brokers.unwrap_or_default(),
                groups: Vec::new(),
                transactions,
                findings: Vec::new(),
                totals,
            },
            assessment,
            view: self.view,
            groups: self.groups,
            findings: self.findings,
            has_all_groups: self.has_all_groups,
        }
    }
}

/// Groups or findings processed per step.
const BATCH_SIZE: usize = 500;
