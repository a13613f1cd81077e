//! Decides whether an analysis passes a pipeline's conditions. None passes for lack of data.

mod answer;
mod culprits;

#[doc(inline)]
pub use crate::answer::GateStatus;

use orrery_input::tables::{Group, Tables};
use orrery_model::base::cast::u32_of;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;

use super::coverage::{Conclusion, Coverage};
use super::tables::{self, listed};
use super::volume::report::{Report, Status, Verdict};
use super::volume::{Finding, Gap, Severity, Volume, catalog};
use crate::keys;

/// What makes an analysis fail. By default, an error does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Conditions {
    /// The lowest severity that fails, if one was given; `Some(None)` for `none`.
    severity: Option<Option<Severity>>,
    /// The largest acceptable lag of a group, in records.
    lag: Option<u64>,
    require_healthy: bool,
}

/// The result of checking [`Conditions`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Gate {
    /// The result.
    pub status: GateStatus,
    /// The exit code of `kaas-orrery analyze`.
    pub exit_code: u8,
    /// The lowest severity that fails.
    pub severity: Option<Severity>,
    /// Why it has not passed.
    #[serde(serialize_with = "Message::as_texts")]
    pub reasons: Vec<Message>,
    /// What the result rests on.
    pub coverage: Coverage,
}

localize_fields!(Gate: reasons, coverage);

impl Gate {
    /// Damaged input gives the exit code 2 even beside a failure.
    pub(crate) fn new(failures: Vec<Message>, coverage: Coverage, is_damaged: bool) -> Self {
        let (status, exit_code) = match coverage.conclude(!failures.is_empty()) {
            Conclusion::Passed(_) => (GateStatus::Passed, 0),
            Conclusion::Failed => (GateStatus::Failed, if is_damaged { 2 } else { 1 }),
            Conclusion::Unknown => (GateStatus::Unknown, 2),
        };
        Self {
            status,
            exit_code,
            severity: None,
            reasons: [failures, coverage.missing.clone()].concat(),
            coverage,
        }
    }
}

/// `lag-skewed` is accepted up to this part of a limit on lag: a tenth.
const SKEW_SHARE: u64 = 10;

type Objection = (GateStatus, Message);

impl Conditions {
    /// Parses severities, `none` and `lag>N`. Of two of a kind, the later one counts.
    ///
    /// # Errors
    /// A condition is none of these.
    pub fn parse(fail_on: &[String], require_healthy: bool) -> Result<Self, Message> {
        let mut conditions = Self {
            require_healthy,
            ..Self::default()
        };
        for text in fail_on {
            let name = text.to_lowercase().replace(' ', "");
            match name.as_str() {
                "error" => conditions.severity = Some(Some(Severity::Error)),
                "warning" => conditions.severity = Some(Some(Severity::Warning)),
                "info" => conditions.severity = Some(Some(Severity::Info)),
                "none" => conditions.severity = Some(None),
                _ => {
                    let limit = name
                        .strip_prefix("lag>")
                        .and_then(|limit| limit.parse().ok());
                    let invalid = || Message::new(keys::GATE_INVALID).with("value", quoted(text));
                    conditions.lag = Some(limit.ok_or_else(invalid)?);
                }
            }
        }
        Ok(conditions)
    }

    /// Checks the report on a volume.
    ///
    /// # Errors
    /// A condition is about lag, which a volume does not show.
    pub fn check_volume(&self, volume: &Volume, report: &Report) -> Result<Gate, Message> {
        if self.lag.is_some() {
            return Err(Message::new(keys::GATE_LAG_IN_VOLUME));
        }
        let (verdict, totals) = (&report.verdict, &report.totals);
        let objections = [
            self.check_findings([totals.errors, totals.warnings, totals.infos]),
            self.check_unchecked(verdict)
                .filter(|_| !Verdict::lacks_only_file_times(volume)),
            self.check_health(verdict),
        ];
        let is_damaged = volume.gaps().iter().any(Gap::is_damage);
        Ok(self.gate(objections.into(), is_damaged, verdict, totals.groups))
    }

    /// Checks the report on Apache Kafka's tables.
    #[must_use]
    pub fn check_tables(&self, tables: &Tables, report: &tables::Report) -> Gate {
        let (verdict, totals) = (&report.verdict, &report.totals);
        // A limit says how much lag is healthy. Members commit at different times, so a small lag is uneven too.
        let is_about_lag = |finding: &Finding| match finding.kind == catalog::LAG_SKEWED {
            true => finding.skewed_lag() <= self.lag.map(|limit| limit / SKEW_SHARE),
            false => finding.kind.severity == Severity::Info,
        };
        let is_settled = self.lag.is_some()
            && verdict.unchecked.is_empty()
            && report.findings.iter().all(is_about_lag);
        let objections = [
            self.check_findings([totals.errors, totals.warnings, totals.infos]),
            self.check_unchecked(verdict),
            self.lag.and_then(|limit| check_lag(tables, limit)),
            self.check_health(verdict).filter(|_| !is_settled),
        ];
        let is_damaged = !tables.unread.is_empty();
        let mut gate = self.gate(objections.into(), is_damaged, verdict, totals.groups);
        gate.coverage.assumed.extend(tables::skipped(tables));
        gate
    }

    fn severity(&self) -> Option<Severity> {
        self.severity.unwrap_or(Some(Severity::Error))
    }

    fn check_findings(&self, counts: [u32; 3]) -> Option<Objection> {
        let lowest = self.severity()?;
        let severities = [Severity::Error, Severity::Warning, Severity::Info].into_iter();
        let failing = severities
            .zip(counts)
            .filter(|(severity, _)| *severity <= lowest);
        let count = failing.map(|(_, count)| count).fold(0, u32::saturating_add);
        let reason = Message::new(keys::GATE_FINDINGS)
            .with("count", count)
            .with("severity", name(lowest));
        (count > 0).then_some((GateStatus::Failed, reason))
    }

    /// Only a severity that was asked for needs all of its checks.
    fn check_unchecked(&self, verdict: &Verdict) -> Option<Objection> {
        let lowest = self.severity??;
        let reason = Message::new(keys::GATE_NOT_CHECKED).with("severity", name(lowest));
        (verdict.unchecked_severity? <= lowest).then_some((GateStatus::Unknown, reason))
    }

    fn check_health(&self, verdict: &Verdict) -> Option<Objection> {
        let status = match verdict.status {
            _ if !self.require_healthy => return None,
            Status::Healthy => return None,
            Status::Inconclusive | Status::Incomplete => GateStatus::Unknown,
            Status::Errors | Status::Warnings | Status::Degraded => GateStatus::Failed,
        };
        let headline = vec![verdict.headline.clone()];
        Some((
            status,
            Message::new(keys::GATE_NOT_HEALTHY).with("verdict", headline),
        ))
    }

    /// The checks that could not run are missing if the gate is in doubt. Otherwise the conditions
    /// do not need them, and the result assumes that they would find nothing.
    fn gate(
        &self,
        objections: Vec<Option<Objection>>,
        is_damaged: bool,
        verdict: &Verdict,
        groups: u32,
    ) -> Gate {
        let damage = is_damaged.then(|| (GateStatus::Unknown, Message::new(keys::GATE_DAMAGED)));
        let objections = Vec::from_iter(objections.into_iter().flatten().chain(damage));
        let with = |status| {
            let own = objections.iter().filter(|(own, _)| *own == status);
            Vec::from_iter(own.map(|(_, reason)| reason.clone()))
        };
        let mut coverage = Coverage {
            read: vec![Message::new(keys::COVERAGE_GROUPS).with("count", groups)],
            missing: with(GateStatus::Unknown),
            assumed: Vec::new(),
        };
        match coverage.missing.is_empty() {
            true => coverage.assumed.clone_from(&verdict.unchecked),
            false => coverage.missing.extend_from_slice(&verdict.unchecked),
        }
        let gate = Gate::new(with(GateStatus::Failed), coverage, is_damaged);
        Gate {
            severity: self.severity(),
            reasons: objections.into_iter().map(|(_, reason)| reason).collect(),
            ..gate
        }
    }
}

fn check_lag(tables: &Tables, limit: u64) -> Option<Objection> {
    let objection = |status, key, is_affected: &dyn Fn(&Group) -> bool| {
        let groups = tables.groups.iter().filter(|(_, group)| is_affected(group));
        let most = groups.clone().filter_map(|(_, group)| group.lag()).max();
        let reason = Message::new(key)
            .with("limit", limit.to_string())
            .with("count", u32_of(groups.clone().count()))
            .with("items", listed(groups.clone().map(|(id, _)| quoted(id))))
            .with("lag", most.unwrap_or_default());
        groups.clone().next().map(|_| (status, reason))
    };
    let has_no_lag =
        tables.groups.is_empty() && !tables.has_all_groups || !tables.failures.is_empty();
    let no_lag = Message::new(keys::GATE_NO_LAG).with("limit", limit.to_string());
    objection(GateStatus::Failed, keys::GATE_LAG, &|group| {
        group.lag() > Some(limit)
    })
    .or_else(|| has_no_lag.then_some((GateStatus::Unknown, no_lag)))
    .or_else(|| {
        let may_exceed = may_exceed(tables, limit);
        objection(GateStatus::Unknown, keys::GATE_LAG_UNKNOWN, &may_exceed)
    })
}

/// Tells whether a group's lag may be above the limit.
fn may_exceed(tables: &Tables, limit: u64) -> impl Fn(&Group) -> bool + use<> {
    // The tool prints no table for a group with neither offsets nor members.
    let is_described = tables.groups.values().any(|own| !own.offsets.is_empty());
    move |group| {
        let none = (is_described && group.is_unused()).then_some(0);
        largest_lag(group).or(none).is_none_or(|lag| lag > limit)
    }
}

/// The most that a group can lag. Without a valid committed offset, that is the whole partition.
fn largest_lag(group: &Group) -> Option<u64> {
    if group.offsets.is_empty() {
        return group.reported_lag;
    }
    let mut rows = group.offsets.iter().filter(|row| row.partition.is_some());
    rows.try_fold(0_u64, |sum, row| {
        Some(sum.saturating_add(row.lag.filter(|_| !row.is_beyond_end()).or(row.end)?))
    })
    .filter(|_| !group.is_partial)
}

const fn name(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info => "info",
    }
}
