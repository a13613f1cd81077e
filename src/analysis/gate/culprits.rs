//! What an analysis would have to ignore in order to pass.

use orrery_input::tables::Group;
use orrery_input::volume::Volume;

use super::lag::may_exceed;
use super::{Decision, Objection};
use crate::evidence::LAG_MIN;
use crate::ignore::Subject;
use crate::registry::{self, Kind};
use crate::tables;
use crate::verdict::Line;
use crate::volume::report::{LazyReport, Verdict};
use crate::volume::{Problem, Severity};

impl Decision {
    /// The subjects to exempt. There are none unless conditions were given and have not passed.
    #[must_use]
    pub fn culprits_in_volume(&self, volume: &Volume, analyzed: &LazyReport) -> Vec<Subject> {
        // No entry exempts a broker that is down from --require-healthy.
        let mut lines = analyzed.assessment.summary.iter();
        let fails_on_outage = self.conditions.require_healthy
            && lines.any(|line| matches!(line, Line::Outage { .. }));
        if !self.exemptions_can_help(&analyzed.report.verdict) || fails_on_outage {
            return Vec::new();
        }
        let findings = analyzed.findings_of(volume, |kind| self.fails_on(kind));
        findings.flat_map(|finding| finding.subjects()).collect()
    }

    /// Like [`Self::culprits_in_volume`].
    #[must_use]
    pub fn culprits_in_tables(&self, analysis: &tables::Analysis<'_>) -> Vec<Subject> {
        let (tables, report) = (&*analysis.judged, &analysis.report);
        if !self.exemptions_can_help(&report.verdict) {
            return Vec::new();
        }
        let may_exceed = self.conditions.lag.map(|limit| may_exceed(tables, limit));
        let lags = |group: &Group| match &may_exceed {
            Some(may_exceed) => may_exceed(group),
            None => {
                self.conditions.require_healthy && group.lag().is_some_and(|lag| lag >= LAG_MIN)
            }
        };
        let lagging = tables.groups.iter().filter(|(_, group)| lags(group));
        let lagging = lagging.map(|(id, _)| Subject::of_group(id, registry::LAG));
        let findings = report.findings.iter();
        let failing = findings.filter(|finding| self.fails_on(finding.kind));
        lagging.chain(failing.flat_map(Problem::subjects)).collect()
    }

    /// Whether the conditions have not passed, and not for lack of input.
    fn exemptions_can_help(&self, verdict: &Verdict) -> bool {
        self.conditions.are_given()
            && !self.objections.is_empty()
            && !self.objections.iter().any(Objection::needs_input)
            && (!self.conditions.require_healthy || verdict.unchecked.is_empty())
    }

    fn fails_on(&self, kind: &Kind) -> bool {
        let is_unhealthy =
            kind.severity != Severity::Info || kind == registry::BROKER_WITHOUT_RECENT_COMMITS;
        self.conditions
            .severity()
            .is_some_and(|lowest| kind.severity <= lowest)
            || self.conditions.require_healthy && is_unhealthy
    }
}
