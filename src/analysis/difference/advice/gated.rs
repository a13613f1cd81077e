//! Puts the result of the conditions other than `worse` in front of an answer.

use orrery_model::base::messages::Message;

use crate::answer::{Answer, Tone};
use crate::difference::checks::{Checked, Doubt, Failure};
use crate::difference::conditions::Condition;
use crate::gate::GateStatus;
use crate::keys;

/// Adds the gate's result to the answer without repeating anything. The answer already describes the condition
/// `stated`, the data that the copies lack, and the doubts for which `is_stated` returns true.
pub fn apply(
    mut answer: Answer,
    checked: Option<&Checked>,
    stated: Option<Condition>,
    is_stated: impl Fn(&Doubt) -> bool,
) -> Answer {
    let Some(Checked {
        conditions,
        objections,
        gate,
    }) = checked
    else {
        return answer;
    };
    let cause = match gate.status {
        GateStatus::Failed => {
            let mut failures = objections.failures.iter();
            let mut told = Vec::from_iter(stated);
            let mut cause = None;
            if !failures
                .clone()
                .any(|failure| Some(failure.condition) == stated)
            {
                cause = failures.next().map(Failure::conclusion);
            }
            for failure in failures {
                if !told.contains(&failure.condition) {
                    told.push(failure.condition);
                    answer.limits.push(failure.sentence());
                }
            }
            cause
        }
        GateStatus::Unknown => {
            let doubts = objections.doubts.iter().filter(|doubt| !is_stated(doubt));
            answer.limits.extend(doubts.map(Doubt::message));
            Some(Message::new(keys::DIFF_GATE_UNKNOWN))
        }
        GateStatus::Passed => {
            answer.limits.extend_from_slice(&gate.coverage.assumed);
            Some(Message::new(keys::DIFF_GATE_PASSED))
        }
    };
    let cause = cause.map(|cause| cause.with("conditions", conditions.names()));
    // A harm that no condition covers passes the gate, but with a warning.
    let is_harmful = answer.tone == Tone::Error;
    let mut answer = answer.gated(gate.status, cause);
    if is_harmful && gate.status == GateStatus::Passed {
        answer.tone = Tone::Warning;
    }
    answer
}
