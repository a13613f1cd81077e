//! The conditions of `analyze --fail-on`, and what their result adds to the answer.

use orrery_input::volume::{Gap, Volume};
use orrery_measure::answer::{GateStatus, Urgency};
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;

use super::{Draft, Headline, Redact, ReportAnswer, Status, coverage};
use crate::detectors::kafka::lag_limit;
use crate::evidence::coverage::Coverage;
use crate::ignore::Subject;
use crate::judge::{Condition, Gate, judge, status_of};
use crate::problem::{Problem, Standing};
use crate::registry::{self, Severity};
use crate::volume::report::{LazyReport, Verdict};
use crate::{keys, tables};

/// `lag-skewed` is accepted up to this part of a limit on lag: a tenth.
const SKEW_SHARE: u64 = 10;

/// What makes an analysis fail. By default, an error does. So does any harm that needs action now, unless the severity is `none`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Conditions {
    /// The lowest severity that fails, if one was given; `Some(None)` for `none`.
    pub severity: Option<Option<Severity>>,
    /// The largest acceptable lag of a group, in records.
    pub lag: Option<u64>,
    /// Passes only with the status `healthy`.
    pub require_healthy: bool,
}

impl Conditions {
    /// Parses severities, `none` and `lag>N`. Of two of a kind, the later one counts.
    ///
    /// # Errors
    /// A condition is none of these.
    pub fn parse(fail_on: &[String], require_healthy: bool) -> Result<Self, Message> {
        let mut conditions = Self { require_healthy, ..Self::default() };
        for text in fail_on {
            let name = text.to_lowercase().replace(' ', "");
            match name.as_str() {
                "error" => conditions.severity = Some(Some(Severity::Error)),
                "warning" => conditions.severity = Some(Some(Severity::Warning)),
                "info" => conditions.severity = Some(Some(Severity::Info)),
                "none" => conditions.severity = Some(None),
                _ => {
                    let limit = name.strip_prefix("lag>").and_then(|limit| limit.parse().ok());
                    let invalid = || Message::new(keys::GATE_INVALID).with("value", quoted(text));
                    conditions.lag = Some(limit.ok_or_else(invalid)?);
                }
            }
        }
        Ok(conditions)
    }

    /// Judges a volume.
    ///
    /// # Errors
    /// A condition is about lag, which a volume does not show.
    pub fn judge_volume(
        &self,
        volume: &Volume,
        analyzed: &LazyReport,
        redaction: Option<&dyn Redact>,
    ) -> Result<Judged, Message> {
        if self.lag.is_some() {
            return Err(keys::GATE_LAG_IN_VOLUME.into());
        }
        let is_damaged = volume.gaps().iter().any(Gap::is_damage);
        let mut coverage = coverage(analyzed.report.totals.groups, &[]);
        coverage.missing.extend(is_damaged.then(|| keys::GATE_DAMAGED.into()));
        Ok(self.judge(analyzed.draft(volume, redaction), &analyzed.report.verdict, coverage, None))
    }

    /// Judges Apache Kafka's tables.
    pub fn judge_tables(&self, analysis: &tables::Analysis<'_>) -> Judged {
        let (tables, report) = (&*analysis.judged, &analysis.report);
        let mut coverage = coverage(report.totals.groups, &[]);
        let limit =
            self.lag.and_then(|limit| lag_limit::check(tables, report.totals.groups > 0, limit));
        coverage.missing.extend((!tables.unread.is_empty()).then(|| keys::GATE_DAMAGED.into()));
        coverage.assumed.extend(tables::skipped(tables).map(|line| line.message()));
        let require_healthy = self.require_healthy && !self.lag_decides_health(report);
        Self { require_healthy, ..*self }.judge(analysis.draft(), &report.verdict, coverage, limit)
    }

    fn policy(&self) -> Vec<Condition> {
        let all = [
            self.severity().map(Condition::Severity),
            self.severity().map(|_| Condition::Urgent),
            self.lag.map(|_| Condition::Kind(registry::LAG)),
            self.require_healthy.then_some(Condition::Unhealthy),
        ];
        all.into_iter().flatten().collect()
    }

    /// `limit` is the problem of the groups that do not pass the limit on lag.
    fn judge(
        &self,
        mut draft: Draft<'_>,
        verdict: &Verdict,
        mut coverage: Coverage,
        limit: Option<Problem>,
    ) -> Judged {
        // Only a severity that was asked for needs all of its checks.
        if let Some(lowest) = self.severity.flatten()
            && verdict.unchecked_severity.is_some_and(|worst| worst <= lowest)
        {
            coverage
                .missing
                .push(Message::new(keys::GATE_NOT_CHECKED).with("severity", name(lowest)));
        }
        let can_exempt = self.are_given()
            && limit.as_ref().is_none_or(|one| !one.subjects().is_empty())
            && coverage.missing.is_empty()
            && (!self.require_healthy || verdict.unchecked.is_empty());
        if self.require_healthy
            && matches!(verdict.status, Status::Inconclusive | Status::Incomplete)
        {
            coverage.missing.push(
                Message::new(keys::GATE_NOT_HEALTHY)
                    .with("verdict", vec![verdict.headline.clone()]),
            );
        }
        let (policy, mut problems) = (self.policy(), std::mem::take(&mut draft.problems));
        problems.retain(|one| self.lag.is_none() || one.kind != registry::LAG);
        let mut gate = Gate {
            severity: self.severity(),
            ..judge(problems.iter().chain(&limit), coverage, &policy)
        };
        // Unless the gate is in doubt, it assumes that the checks which could not run would find nothing.
        let Coverage { missing, assumed, .. } = &mut gate.coverage;
        (if missing.is_empty() { assumed } else { missing }).extend_from_slice(&verdict.unchecked);
        // The severity `none` only reports, which must not read as a pass.
        let is_reported =
            gate.status == GateStatus::Passed && draft.answer.urgency == Some(Urgency::ActNow);
        if self.are_given() && !is_reported {
            draft = self.stated(draft, &gate, limit.as_ref());
        }
        let policy =
            if can_exempt && gate.status != GateStatus::Passed { policy } else { Vec::new() };
        Judged { gate, found: draft.finish(), policy, limit }
    }

    /// Puts the gate's result in front of the answer, with its cause unless the headline states that.
    fn stated<'a>(&self, mut draft: Draft<'a>, gate: &Gate, limit: Option<&Problem>) -> Draft<'a> {
        let (assessment, limits) = (draft.assessment, &mut draft.answer.limits);
        let exceeded = limit.filter(|one| one.standing == Standing::Worse);
        limits.extend(limit.filter(|_| exceeded.is_none()).map(|one| one.message.clone()));
        let cause = match gate.status {
            GateStatus::Failed if exceeded.is_some() => {
                exceeded.and_then(|one| one.headline.clone())
            }
            GateStatus::Failed => {
                let is_stated = assessment.status.has_problem()
                    || assessment.headline == Headline::VolumeDamaged;
                (!is_stated && assessment.notes > 0 && self.severity() == Some(Severity::Info))
                    .then(|| {
                        limits.push(keys::GATE_NOTES_HINT.into());
                        Message::new(keys::GATE_CAUSE_NOTES).with("count", assessment.notes)
                    })
            }
            GateStatus::Unknown => {
                limits.append(&mut draft.minor_gaps);
                let is_stated =
                    matches!(assessment.status, Status::Incomplete | Status::Inconclusive)
                        && !matches!(
                            assessment.headline,
                            Headline::Lagging { .. } | Headline::Stalled { .. }
                        );
                (!is_stated).then(|| keys::GATE_CAUSE_UNKNOWN.into())
            }
            GateStatus::Passed => {
                draft.has_passed_gate = true;
                if assessment.status != Status::Healthy
                    && self.severity().is_some()
                    && self.lag.is_none()
                    && !self.require_healthy
                {
                    limits.push(keys::GATE_HEALTH_HINT.into());
                }
                self.cause_of_pass(assessment.status)
            }
        };
        if let (None, Some(headline)) = (&cause, assessment.unlabelled_headline()) {
            draft.answer.conclusion = headline;
        }
        draft.answer = draft.answer.gated(gate.status, cause);
        draft
    }

    fn cause_of_pass(&self, status: Status) -> Option<Message> {
        if let Some(limit) = self.lag {
            return Some(Message::new(keys::GATE_CAUSE_LAG_PASSED).with("limit", limit));
        }
        let cause = Message::new(keys::GATE_CAUSE_FINDINGS_PASSED)
            .with("severity", self.severity().map_or("none", name));
        (!matches!(status, Status::Healthy | Status::Incomplete)).then_some(cause)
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

    fn severity(&self) -> Option<Severity> {
        self.severity.unwrap_or(Some(Severity::Error))
    }

    fn are_given(&self) -> bool {
        *self != Self::default()
    }
}

/// An analysis under its conditions.
pub struct Judged {
    pub gate: Gate,
    /// It does not mention the gate if no condition was given.
    pub found: ReportAnswer,
    /// The conditions that have not passed, if an exemption can change that.
    policy: Vec<Condition>,
    limit: Option<Problem>,
}

impl Judged {
    /// What would have to be exempt for a pass. `problems` gives all that the snapshot has.
    pub fn culprits<I: IntoIterator<Item = Problem>>(
        &self,
        problems: impl FnOnce() -> I,
    ) -> Vec<Subject> {
        let has_limit = self.policy.contains(&Condition::Kind(registry::LAG));
        let own = (!self.policy.is_empty())
            .then(problems)
            .into_iter()
            .flatten()
            .filter(|one| !has_limit || one.kind != registry::LAG);
        let open = self
            .limit
            .clone()
            .into_iter()
            .chain(own)
            .filter(|one| status_of(one, &self.policy) != GateStatus::Passed);
        open.flat_map(|one| one.subjects()).collect()
    }
}

/// The severity as a value of `--fail-on`.
const fn name(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info => "info",
    }
}
