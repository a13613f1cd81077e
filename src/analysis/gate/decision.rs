//! Checks each condition against the report of an analysis.

use orrery_input::tables::Tables;
use orrery_model::base::messages::Message;

use super::lag::check_lag;
use super::{Conditions, Gate, GateStatus, Objection};
use crate::answer::{Urgency, sentence};
use crate::verdict::Draft;
use crate::volume::report::{Report, Status, Verdict};
use crate::volume::{Gap, Problem, Severity, Volume};
use crate::{keys, tables};

/// `lag-skewed` is accepted up to this part of a limit on lag: a tenth.
const SKEW_SHARE: u64 = 10;

/// The objections to an analysis. It passes if there are none.
pub struct Decision {
    pub(super) conditions: Conditions,
    pub(super) objections: Vec<Objection>,
    /// The decision in its released form.
    pub gate: Gate,
}

impl Decision {
    /// Checks the report on a volume.
    ///
    /// # Errors
    /// A condition is about lag, which a volume does not show.
    pub fn of_volume(
        conditions: Conditions,
        volume: &Volume,
        report: &Report,
    ) -> Result<Self, Message> {
        if conditions.lag.is_some() {
            return Err(Message::new(keys::GATE_LAG_IN_VOLUME));
        }
        let (verdict, totals) = (&report.verdict, &report.totals);
        let counts = [totals.errors, totals.warnings, totals.infos];
        // The findings of a damaged snapshot may be due to the damage.
        let is_damaged = volume.gaps().iter().any(Gap::is_damage);
        let mut objections =
            Vec::from_iter(conditions.check_findings(counts).filter(|_| !is_damaged));
        objections.extend(conditions.check_unchecked(verdict));
        objections.extend(conditions.check_health(verdict));
        objections.extend(is_damaged.then_some(Objection::Damaged));
        let gate = Gate::of_analysis(&objections, conditions.severity(), verdict, totals.groups);
        Ok(Self {
            conditions,
            objections,
            gate,
        })
    }

    /// Checks the report on Apache Kafka's tables.
    #[must_use]
    pub fn of_tables(conditions: Conditions, tables: &Tables, report: &tables::Report) -> Self {
        let (verdict, totals) = (&report.verdict, &report.totals);
        let counts = [totals.errors, totals.warnings, totals.infos];
        let mut objections = Vec::from_iter(conditions.check_findings(counts));
        objections.extend(conditions.check_unchecked(verdict));
        objections.extend(conditions.lag.and_then(|limit| check_lag(tables, limit)));
        if !conditions.lag_decides_health(report) {
            objections.extend(conditions.check_health(verdict));
        }
        if !tables.unread.is_empty() {
            objections.push(Objection::Damaged);
        }
        let mut gate =
            Gate::of_analysis(&objections, conditions.severity(), verdict, totals.groups);
        if let Some(skipped) = tables::skipped(tables) {
            gate.coverage.assumed.push(skipped.message());
        }
        Self {
            conditions,
            objections,
            gate,
        }
    }

    /// Fails if the answer says to act now, unless the user has chosen a severity.
    #[must_use]
    pub fn heeding(mut self, draft: &Draft<'_>) -> Self {
        if self.conditions.severity.is_none()
            && draft.answer.urgency == Some(Urgency::ActNow)
            && self.gate.status != GateStatus::Failed
        {
            let failure = sentence(draft.answer.conclusion.clone());
            self.gate = Gate {
                severity: self.gate.severity,
                ..Gate::new(vec![failure], self.gate.coverage)
            };
        }
        self
    }
}

impl Conditions {
    fn check_findings(&self, [errors, warnings, infos]: [u32; 3]) -> Option<Objection> {
        let lowest = self.severity()?;
        let count = match lowest {
            Severity::Error => errors,
            Severity::Warning => errors.saturating_add(warnings),
            Severity::Info => errors.saturating_add(warnings).saturating_add(infos),
        };
        (count > 0).then_some(Objection::Findings { count, lowest })
    }

    /// Only a severity that was asked for needs all of its checks.
    fn check_unchecked(&self, verdict: &Verdict) -> Option<Objection> {
        let lowest = self.severity??;
        (verdict.unchecked_severity? <= lowest).then_some(Objection::NotChecked { lowest })
    }

    fn check_health(&self, verdict: &Verdict) -> Option<Objection> {
        (self.require_healthy && verdict.status != Status::Healthy)
            .then_some(Objection::NotHealthy(verdict.status))
    }

    /// Whether lag is the only doubt about the cluster's health, and a limit says how much is healthy.
    fn lag_decides_health(&self, report: &tables::Report) -> bool {
        let Some(limit) = self.lag else {
            return false;
        };
        let is_harmless = |finding: &Problem| match finding.skewed_lag() {
            // Members commit at different times, so a small lag is uneven too.
            Some(lag) => lag <= limit / SKEW_SHARE,
            None => finding.kind.severity == Severity::Info,
        };
        report.verdict.unchecked.is_empty() && report.findings.iter().all(is_harmless)
    }
}
