//! Puts the result of a comparison's conditions first.

use orrery_model::base::messages::{Arg, Message};

use crate::answer::{Answer, Tone};
use crate::gate::{Gate, GateStatus};
use crate::keys;
use crate::tables::TrendConditions;
use crate::volume::diff::DiffGaps;

/// `stated` is the condition that the conclusion describes. The limits already have the `gaps`.
pub(crate) fn apply(
    mut answer: Answer,
    (conditions, gate): (&TrendConditions, &Gate),
    stated: Option<&str>,
    gaps: &DiffGaps,
) -> Answer {
    let is_stated = |failure: &&Message| {
        stated.is_some_and(|trend| failure.args.contains(&("trend", Arg::from(trend))))
    };
    let failures = gate.reasons.iter();
    let failures = failures.filter(|reason| reason.key == keys::GATE_TREND);
    let mut others = failures.clone().filter(|failure| !is_stated(failure));
    let cause = match gate.status {
        GateStatus::Failed if failures.clone().any(|failure| is_stated(&failure)) => None,
        GateStatus::Failed => others.next().cloned().map(|mut cause| {
            cause.key = keys::DIFF_GATE_FAILED;
            cause
        }),
        GateStatus::Unknown => Some(keys::DIFF_GATE_UNKNOWN.into()),
        GateStatus::Passed => Some(keys::DIFF_GATE_PASSED.into()),
    };
    let cause = cause.map(|cause| cause.with("conditions", conditions.names()));
    let account = match gate.status {
        GateStatus::Failed => &[][..],
        GateStatus::Unknown => gate.coverage.missing.as_slice(),
        GateStatus::Passed => gate.coverage.assumed.as_slice(),
    };
    for limit in others.chain(account) {
        let is_gap = gaps.before.contains(limit) || gaps.after.contains(limit);
        if !is_gap && *limit != answer.conclusion && !answer.limits.contains(limit) {
            answer.notes.retain(|note| note != limit);
            answer.limits.push(limit.clone());
        }
    }
    // A harm that no condition covers is still one.
    let is_harmful = answer.tone == Tone::Error;
    let mut answer = answer.gated(gate.status, cause);
    if is_harmful && gate.status == GateStatus::Passed {
        answer.tone = Tone::Warning;
    }
    answer
}
