//! Runs the detectors of a volume in batches.

use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::volume::Volume;
use orrery_model::kaas::ownership::View;

use super::brokers;
use crate::detectors::kaas::counts::GroupCounts;
use crate::detectors::kaas::list::{FindingList, Source};
use crate::detectors::kaas::scanner::Scanner;
use crate::evidence::clock::Clock;
use crate::evidence::groups::GroupRef;
use crate::evidence::slots::SlotCount;
use crate::evidence::view_of;
use crate::ignore::Ignore;
use crate::problem::Problem;
use crate::registry::Kind;
use crate::volume::report::Options;

/// An incremental [`analyze`](crate::volume::report::analyze). Between steps the caller can render progress or cancel.
///
/// Pass the same volume to every call.
pub struct Analysis {
    phase: Phase,
    pub(crate) view: Option<Arc<View>>,
    pub(crate) clock: Clock,
    pub(crate) slots: SlotCount,
    pub(crate) extras: Extras,
    pub(crate) has_all_groups: bool,
    pub(crate) groups: Vec<GroupRef>,
    /// Number of groups scanned.
    scanned: usize,
    pub(crate) counts: GroupCounts,
    scanner: Scanner,
    pub(crate) findings: FindingList,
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

    /// Like [`Self::with_options`], with the pods that the snapshot shows.
    #[must_use]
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
                    self.findings.states = brokers::states(volume, source.view, &self.extras);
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

    /// Does the remaining steps, and leaves out what is exempt.
    pub(crate) fn complete(&mut self, volume: &Volume, ignore: &mut Ignore) {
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
        while self.step(volume) {}
    }

    /// The problems of some kinds, once it is complete.
    pub(crate) fn problems(
        &self,
        volume: &Volume,
        is_wanted: impl Fn(&Kind) -> bool,
    ) -> Vec<Problem> {
        let source = Source {
            volume,
            view: self.view.as_deref(),
            groups: &self.groups,
            has_all_groups: self.has_all_groups,
        };
        self.findings.problems(source, is_wanted).collect()
    }
}

/// Groups or findings processed per step.
const BATCH_SIZE: usize = 500;
