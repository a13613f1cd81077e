//! The conditions of `analyze --fail-on`.

use orrery_input::volume::Volume;
use orrery_measure::answer::{Command, GateStatus, Tone, Urgency};
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use std::cell::LazyCell;

use super::{Assessment, Status, Verdict};
use crate::compose::{Situation, Word};
use crate::detectors::kafka::lag_limit;
use crate::evidence::coverage::Coverage;
use crate::evidence::unchecked::Unchecked;
use crate::judge::{Condition, Gate, judge, status_of};
use crate::problem::{Problem, Standing};
use crate::redact::Redaction;
use crate::registry::{self, Severity};
use crate::remedy::Remedy;
use crate::volume::RecomputeForecast;
use crate::volume::report::LazyReport;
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
        redaction: Option<&Redaction>,
    ) -> Result<Judged, Message> {
        if self.lag.is_some() {
            return Err(keys::GATE_LAG_IN_VOLUME.into());
        }
        Ok(self.of_volume(volume, analyzed, redaction))
    }

    pub(crate) fn of_volume(
        &self,
        volume: &Volume,
        analyzed: &LazyReport,
        redaction: Option<&Redaction>,
    ) -> Judged {
        let (report, (problems, unbuilt)) = (&analyzed.report, analyzed.sample(volume, redaction));
        let mut judged = self.judge(
            &analyzed.assessment,
            &report.verdict,
            coverage(report.totals.groups),
            problems,
            None,
        );
        let situation = &mut judged.situation;
        situation.unbuilt = unbuilt;
        // An exempt broker is still down, but any other problem comes first.
        let is_open = |one: &Problem| !analyzed.findings.exempt_states.contains(one);
        if situation.problems.iter().any(|one| is_open(one) && one.kind.matters()) {
            situation.problems.retain(is_open);
        }
        // `broker-listed-dead` says more about the same broker.
        let listed =
            situation.problems.iter().filter(|one| one.kind == registry::BROKER_LISTED_DEAD);
        let listed = Vec::from_iter(listed.filter_map(|one| one.facts().broker));
        situation.problems.retain(|one| {
            one.kind != registry::BROKER_NOT_BACK
                || one.facts().broker.is_none_or(|id| !listed.contains(&id))
        });
        if judged.can_exempt && redaction.is_none() {
            judged.blame(analyzed.problems(volume));
        }
        let forecast =
            LazyCell::new(|| RecomputeForecast::of(volume, analyzed).redacted(redaction));
        for first in judged
            .situation
            .problems
            .chunk_by_mut(|one, next| one.kind == next.kind)
            .filter_map(<[_]>::first_mut)
        {
            let steps = first.steps();
            if steps.iter().any(|step| step.command == Some(Command::Recompute)) {
                first.repair = Some(forecast.named_in(steps));
            }
        }
        judged
    }

    /// Judges Apache Kafka's tables.
    #[must_use]
    pub fn judge_tables(&self, analysis: &tables::Analysis<'_>) -> Judged {
        let (tables, report) = (&*analysis.judged, &analysis.report);
        let limit =
            self.lag.and_then(|limit| lag_limit::check(tables, report.totals.groups > 0, limit));
        let assumed = Vec::from_iter(super::tables::skipped(tables));
        let coverage = Coverage { assumed, ..coverage(report.totals.groups) };
        let problems =
            analysis.problems().filter(|one| self.lag.is_none() || one.kind != registry::LAG);
        let own = Self {
            require_healthy: self.require_healthy && !self.lag_decides_health(report),
            ..*self
        };
        let mut judged =
            own.judge(&analysis.assessment, &report.verdict, coverage, problems.collect(), limit);
        if judged.can_exempt && !tables.is_redacted {
            judged.blame(judged.situation.problems.clone());
        }
        judged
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
        assessment: &Assessment,
        verdict: &Verdict,
        mut coverage: Coverage,
        mut problems: Vec<Problem>,
        limit: Option<Problem>,
    ) -> Judged {
        coverage.missing.extend(assessment.is_damaged.then(|| keys::GATE_DAMAGED.into()));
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
            coverage.missing.push(keys::GATE_NOT_HEALTHY.into());
        }
        // In a damaged volume, a problem may be due to the damage.
        let is_cut = assessment.is_cut();
        problems.iter_mut().filter(|_| is_cut).for_each(Problem::doubt);
        problems.extend(limit);
        let mut gate =
            Gate { severity: self.severity(), ..judge(&problems, coverage, &self.policy()) };
        // Unless the gate is in doubt, it assumes that the checks which could not run would find nothing.
        let Coverage { missing, assumed, .. } = &mut gate.coverage;
        (if missing.is_empty() { assumed } else { missing }).extend_from_slice(&verdict.unchecked);
        for problem in problems.iter_mut().filter(|_| is_cut) {
            match problem.harm().urgency {
                Urgency::ActNow => problem.standing = Standing::Known,
                _ => problem.repair = Some(Vec::new()),
            }
        }
        problems.order_by_key(|one| (one.harm().stage, one.harm().id));
        let mut situation = self.situation(assessment, gate.status, problems);
        // What further tables about groups would add changes nothing while there is an error to repair.
        let is_minor = |check: &Unchecked| {
            gate.status == GateStatus::Failed
                && matches!(check, Unchecked::GroupList | Unchecked::Groups { .. })
        };
        let (Coverage { missing, assumed, .. }, mut checks) =
            (&mut situation.coverage, assessment.unchecked.iter());
        assumed.extend(missing.extract_if(.., |_| checks.next().is_some_and(is_minor)));
        situation.own.reason = (is_cut && situation.problems.iter().any(|one| one.kind.matters()))
            .then(|| keys::VERDICT_DAMAGED.into());
        let is_of_copy = |check: &Unchecked| {
            matches!(check, Unchecked::Gap(_) | Unchecked::FileTimes | Unchecked::AllTimes)
        };
        if verdict.status == Status::Incomplete && assessment.unchecked.iter().any(is_of_copy) {
            situation.first_steps.push(Remedy::WholeCopy.step());
        }
        Judged { can_exempt: can_exempt && gate.status != GateStatus::Passed, gate, situation }
    }

    fn situation(
        &self,
        assessment: &Assessment,
        status: GateStatus,
        problems: Vec<Problem>,
    ) -> Situation {
        // The severity `none` only reports, which must not read as a pass.
        let is_reported = status == GateStatus::Passed
            && problems.iter().any(|one| one.urgency() == Urgency::ActNow);
        let word = if self.are_given() && !is_reported { Word::Gate } else { Word::Urgency };
        let conclusion = match (status, word, self.lag) {
            (GateStatus::Failed, ..) => keys::GATE_CAUSE_NOTES.into(),
            (GateStatus::Unknown, ..) => keys::VERDICT_UNKNOWN.into(),
            (_, Word::Gate, Some(limit)) => {
                Message::new(keys::GATE_CAUSE_LAG_PASSED).with("limit", limit)
            }
            (_, Word::Gate, None)
                if problems.iter().any(|one| one.kind.matters())
                    || !self.require_healthy && assessment.unchecked.is_empty() =>
            {
                Message::new(keys::GATE_CAUSE_FINDINGS_PASSED)
                    .with("severity", self.severity().map_or("none", name))
            }
            _ if assessment.unchecked.is_empty() => assessment.healthy.clone(),
            _ => keys::VERDICT_INCOMPLETE.into(),
        };
        let mut own = Situation::new(word, status, conclusion);
        (own.own.tone, own.own.urgency) = (Tone::Ok, Some(Urgency::Nothing));
        (own.own.limits, own.own.notes) = (assessment.limits.clone(), assessment.notes.clone());
        Situation { policy: self.policy(), problems, coverage: assessment.coverage.clone(), ..own }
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
    /// Its answer does not mention the gate if no condition was given.
    pub situation: Situation,
    /// Whether an exemption can make it pass.
    can_exempt: bool,
}

impl Judged {
    /// `problems` has all that the snapshot has.
    fn blame(&mut self, problems: impl IntoIterator<Item = Problem>) {
        let open = problems
            .into_iter()
            .filter(|one| status_of(one, &self.situation.policy) != GateStatus::Passed);
        self.situation.culprits = open.flat_map(|one| one.subjects()).collect();
    }
}

fn coverage(groups: u32) -> Coverage {
    Coverage {
        read: vec![Message::new(keys::COVERAGE_GROUPS).with("count", groups)],
        ..Coverage::default()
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
