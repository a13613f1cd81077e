//! Builds the report from a finished scan.

use crate::problem::Problem;
use orrery_input::volume::Volume;
use orrery_model::kaas::files::ASSIGNMENT;

use super::sections::{broker_reports, totals, transaction_reports};
use super::{LazyReport, Report};
use crate::assessment::Assessment;
use crate::detectors::kaas::rollback::WaitingUpgrade;
use crate::detectors::kaas::scan::Analysis;
use crate::ignore::Ignore;

impl Analysis {
    /// Does the remaining steps and builds the report.
    #[must_use]
    pub fn finish(mut self, volume: &Volume) -> LazyReport {
        self.complete(volume, &mut Ignore::default());
        let view = self.view.as_deref();
        let transactions = transaction_reports(volume, view, self.slots);
        let assignment = volume.accepted();
        let brokers =
            view.map(|view| broker_reports(view, &self.extras, &self.counts, &transactions));
        let totals = totals(self.counts.totals, &transactions, &self.findings);
        let assessment =
            Assessment::of_volume(volume, &self.extras, view, &self.clock, &totals, &self.findings);
        // The status depends only on the kinds.
        let kinds = self
            .findings
            .by_kind(1)
            .into_iter()
            .map(|summary| Problem::new(summary.kind, ASSIGNMENT));
        LazyReport {
            upgrade: WaitingUpgrade::of(&self.extras),
            report: Report {
                verdict: assessment.verdict(&Vec::from_iter(kinds)),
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
            clock: self.clock,
            view: self.view,
            groups: self.groups,
            findings: self.findings,
            has_all_groups: self.has_all_groups,
        }
    }
}
