//! Puts the result of a pipeline's conditions in front of the answer to an analysis.

use orrery_model::base::messages::{Key, Message};

use super::{Conditions, Gate, GateStatus, name};
use crate::answer::Answer;
use crate::keys::*;
use crate::volume::report::{Status, Verdict};

/// Headlines without the label that a gate's result replaces.
const UNLABELLED: [(Key, Key); 5] = [
    (VERDICT_HEALTHY, VERDICT_HEALTHY_FACT),
    (TABLES_HEALTHY, VERDICT_HEALTHY_FACT),
    (VERDICT_DEGRADED, VERDICT_DEGRADED_FACT),
    (VERDICT_INACTIVE_BROKER, VERDICT_INACTIVE_BROKER_FACT),
    (VERDICT_UNLISTED_BROKER, VERDICT_UNLISTED_BROKER_FACT),
];

impl Conditions {
    /// Leaves the answer as it is if no condition was given.
    #[must_use]
    #[doc(hidden)]
    pub fn judged(&self, mut answer: Answer, verdict: &Verdict, gate: &Gate) -> Answer {
        if *self == Self::default() {
            return answer;
        }
        let cause = self.cause(verdict, gate);
        let label = UNLABELLED
            .iter()
            .find(|(key, _)| *key == answer.conclusion.key);
        if let (None, Some((_, fact))) = (&cause, label) {
            answer.conclusion.key = *fact;
        }
        let mut limits = Vec::from_iter(
            gate.reasons
                .iter()
                .filter(|reason| is_about_unknown_lag(reason))
                .cloned(),
        );
        if cause
            .as_ref()
            .is_some_and(|cause| cause.key == GATE_CAUSE_NOTES)
        {
            limits.push(GATE_NOTES_HINT.into());
        }
        match gate.status {
            GateStatus::Unknown => {
                let is_unchecked = |note: &mut Message| verdict.unchecked.contains(note);
                limits.extend(answer.notes.extract_if(.., is_unchecked));
            }
            GateStatus::Passed if verdict.status != Status::Healthy && self.is_only_severity() => {
                limits.push(GATE_HEALTH_HINT.into());
            }
            _ => {}
        }
        answer.limits.extend(limits);
        answer.gated(gate.status, cause)
    }

    fn is_only_severity(&self) -> bool {
        self.severity().is_some() && self.lag.is_none() && !self.require_healthy
    }

    /// What decided the gate, unless the verdict's headline says it.
    fn cause(&self, verdict: &Verdict, gate: &Gate) -> Option<Message> {
        let reason = |key, cause| {
            let mut reason = gate.reasons.iter().find(|own| own.key == key)?.clone();
            reason.key = cause;
            Some(reason)
        };
        let has_problem = matches!(verdict.status, Status::Errors | Status::Warnings);
        match (gate.status, self.lag) {
            (GateStatus::Failed, _) => reason(GATE_LAG, GATE_CAUSE_LAG).or_else(|| {
                let has_only_notes = !has_problem && verdict.headline.key != VERDICT_DAMAGED;
                reason(GATE_FINDINGS, GATE_CAUSE_NOTES).filter(|_| has_only_notes)
            }),
            (GateStatus::Unknown, _) => {
                let says_it = matches!(verdict.status, Status::Incomplete | Status::Inconclusive)
                    && verdict.headline.key != TABLES_LAGGING;
                (!says_it).then(|| GATE_CAUSE_UNKNOWN.into())
            }
            (GateStatus::Passed, Some(limit)) => {
                Some(Message::new(GATE_CAUSE_LAG_PASSED).with("limit", limit))
            }
            (GateStatus::Passed, None) => {
                let says_it = matches!(verdict.status, Status::Healthy | Status::Incomplete);
                let severity = self.severity().map_or("none", name);
                (!says_it)
                    .then(|| Message::new(GATE_CAUSE_FINDINGS_PASSED).with("severity", severity))
            }
        }
    }
}

fn is_about_unknown_lag(reason: &Message) -> bool {
    [GATE_LAG_UNKNOWN, GATE_NO_LAG].contains(&reason.key)
}
