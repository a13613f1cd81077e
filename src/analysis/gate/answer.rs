//! Puts the result of a pipeline's conditions in front of the answer to an analysis.

use orrery_model::base::messages::Message;

use super::objection::name;
use super::{Conditions, Decision, GateStatus, Objection};
use crate::keys;
use crate::verdict::{Assessment, Draft, Headline, ReportAnswer, Status};

impl Decision {
    /// Completes the answer. It does not mention the gate if no condition was given.
    #[must_use]
    pub fn answer(&self, mut draft: Draft<'_>) -> ReportAnswer {
        if !self.conditions.are_given() {
            return draft.finish();
        }
        let (assessment, limits) = (draft.assessment, &mut draft.answer.limits);
        for objection in &self.objections {
            if let Objection::LagUnknown(_) | Objection::NoLagTable { .. } = objection {
                limits.push(objection.message(&draft.answer.conclusion));
            }
        }
        // The cause is what decided the gate. It is `None` if the headline already says that.
        let cause = match self.gate.status {
            GateStatus::Failed => match self.failure_beside_headline(assessment) {
                Some(Objection::LagExceeded(lagging)) => {
                    Some(lagging.message(keys::GATE_CAUSE_LAG))
                }
                Some(Objection::Findings { count, .. }) => {
                    limits.push(keys::GATE_NOTES_HINT.into());
                    Some(Message::new(keys::GATE_CAUSE_NOTES).with("count", *count))
                }
                _ => None,
            },
            GateStatus::Unknown => {
                limits.append(&mut draft.minor_gaps);
                (!states_doubt(assessment)).then(|| keys::GATE_CAUSE_UNKNOWN.into())
            }
            GateStatus::Passed => {
                draft.has_passed_gate = true;
                if assessment.status != Status::Healthy && self.conditions.is_only_severity() {
                    limits.push(keys::GATE_HEALTH_HINT.into());
                }
                self.conditions.cause_of_pass(assessment.status)
            }
        };
        if let (None, Some(headline)) = (&cause, assessment.unlabelled_headline()) {
            draft.answer.conclusion = headline;
        }
        draft.answer = draft.answer.gated(self.gate.status, cause);
        draft.finish()
    }

    /// The failure that the headline does not state: a lag above the limit, or else mere notes.
    fn failure_beside_headline(&self, assessment: &Assessment) -> Option<&Objection> {
        let find = |is_wanted: fn(&&Objection) -> bool| self.objections.iter().find(is_wanted);
        let lag = find(|objection| matches!(objection, Objection::LagExceeded(_)));
        let states_findings =
            assessment.status.has_problem() || assessment.headline == Headline::VolumeDamaged;
        if lag.is_some() || states_findings {
            return lag;
        }
        find(|objection| matches!(objection, Objection::Findings { .. }))
    }
}

/// Whether the headline says that the input leaves the result open.
const fn states_doubt(assessment: &Assessment) -> bool {
    matches!(assessment.status, Status::Incomplete | Status::Inconclusive)
        && !matches!(
            assessment.headline,
            Headline::Lagging { .. } | Headline::Stalled { .. }
        )
}

impl Conditions {
    fn is_only_severity(&self) -> bool {
        self.severity().is_some() && self.lag.is_none() && !self.require_healthy
    }

    fn cause_of_pass(&self, status: Status) -> Option<Message> {
        if let Some(limit) = self.lag {
            return Some(Message::new(keys::GATE_CAUSE_LAG_PASSED).with("limit", limit));
        }
        if matches!(status, Status::Healthy | Status::Incomplete) {
            return None;
        }
        let severity = self.severity().map_or("none", name);
        Some(Message::new(keys::GATE_CAUSE_FINDINGS_PASSED).with("severity", severity))
    }
}
