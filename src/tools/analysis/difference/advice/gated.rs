//! Puts the result of the conditions other than `worse` in front of an answer.

use orrery_measure::answer::{Answer, GateStatus, Tone};
use orrery_model::base::messages::Message;

use crate::difference::checks::Checked;
use crate::keys;
use crate::problem::Standing;
use crate::registry::Kind;

/// Adds the gate's result to the answer without repeating anything. The answer already describes the kind `stated`,
/// and the data that the snapshots lack.
pub fn apply(mut answer: Answer, checked: Option<&Checked>, stated: Option<&Kind>) -> Answer {
    let Some(checked) = checked else {
        return answer;
    };
    let status = checked.status();
    let with = |standing| checked.problems.iter().filter(move |one| one.standing == standing);
    let cause = match status {
        GateStatus::Failed => {
            let mut others = with(Standing::Worse).filter(|one| Some(one.kind) != stated);
            let is_stated = with(Standing::Worse).any(|one| Some(one.kind) == stated);
            let cause = (!is_stated).then(|| others.next()?.headline.clone()).flatten();
            answer.limits.extend(others.map(|one| one.message.clone()));
            cause
        }
        GateStatus::Unknown => {
            // No sentence is printed twice.
            let said = Vec::from_iter(
                answer.limits.iter().chain(&answer.reason).chain([&answer.conclusion]).cloned(),
            );
            answer.limits.extend(
                with(Standing::Unknown)
                    .map(|one| one.message.clone())
                    .filter(|text| !said.contains(text)),
            );
            Some(Message::new(keys::DIFF_GATE_UNKNOWN))
        }
        GateStatus::Passed => {
            answer.limits.extend_from_slice(&checked.coverage.assumed);
            Some(Message::new(keys::DIFF_GATE_PASSED))
        }
    };
    // A harm that no condition covers passes the gate, but with a warning.
    let is_harmful = answer.tone == Tone::Error;
    let mut answer = answer
        .gated(status, cause.map(|cause| cause.with("conditions", checked.conditions.names())));
    if is_harmful && status == GateStatus::Passed {
        answer.tone = Tone::Warning;
    }
    answer
}
