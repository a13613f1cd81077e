//! What an analysis would have to ignore in order to pass.

use orrery_input::tables::{Group, Tables};
use orrery_input::volume::Volume;
use orrery_model::base::messages::{Arg, Message};

use super::{Conditions, Gate, GateStatus, may_exceed};
use crate::ignore::{LAG, Subject};
use crate::keys;
use crate::tables::{self, LAG_MIN};
use crate::volume::report::{LazyReport, Verdict};
use crate::volume::{Finding, FindingKind, Severity, catalog};

impl Conditions {
    /// Nothing unless conditions were given and have not passed.
    #[must_use]
    #[doc(hidden)]
    pub fn culprits_in_volume(
        &self,
        volume: &Volume,
        analyzed: &LazyReport,
        gate: &Gate,
    ) -> Vec<Subject> {
        // No entry exempts a broker that is down from --require-healthy.
        let summary = &analyzed.report.verdict.summary;
        let has_outage = self.require_healthy && summary.iter().any(is_outage);
        if !self.has_stopped(&analyzed.report.verdict, gate) || has_outage {
            return Vec::new();
        }
        let findings = analyzed.findings_of(volume, |kind| self.fails_on(kind));
        findings.flat_map(|finding| finding.subjects()).collect()
    }

    /// Like [`Self::culprits_in_volume`].
    #[must_use]
    #[doc(hidden)]
    pub fn culprits_in_tables(
        &self,
        tables: &Tables,
        report: &tables::Report,
        gate: &Gate,
    ) -> Vec<Subject> {
        if !self.has_stopped(&report.verdict, gate) {
            return Vec::new();
        }
        let findings = report.findings.iter().filter(|own| self.fails_on(own.kind));
        let may_exceed = self.lag.map(|limit| may_exceed(tables, limit));
        let lags = |group: &Group| match &may_exceed {
            Some(may_exceed) => may_exceed(group),
            None => self.require_healthy && group.lag() >= Some(LAG_MIN),
        };
        let lagging = tables.groups.iter().filter(|(_, group)| lags(group));
        let lagging = lagging.map(|(id, _)| Subject::of_group(id, LAG));
        lagging
            .chain(findings.flat_map(Finding::subjects))
            .collect()
    }

    /// Whether the conditions have not passed, and not for lack of input.
    fn has_stopped(&self, verdict: &Verdict, gate: &Gate) -> bool {
        let lacking = [
            keys::GATE_DAMAGED,
            keys::GATE_NOT_CHECKED,
            keys::GATE_NO_LAG,
        ];
        *self != Self::default()
            && gate.status != GateStatus::Passed
            && gate
                .reasons
                .iter()
                .all(|reason| !lacking.contains(&reason.key))
            && (!self.require_healthy || verdict.unchecked.is_empty())
    }

    fn fails_on(&self, kind: &FindingKind) -> bool {
        let is_unhealthy =
            kind.severity != Severity::Info || kind == catalog::BROKER_WITHOUT_RECENT_COMMITS;
        Some(kind.severity) <= self.severity() || self.require_healthy && is_unhealthy
    }
}

fn is_outage(line: &Message) -> bool {
    let nested = line.args.iter().flat_map(|(_, value)| match value {
        Arg::Messages(inner) => inner.as_slice(),
        _ => &[],
    });
    nested
        .chain([line])
        .any(|own| own.key == keys::VERDICT_OUTAGE)
}
