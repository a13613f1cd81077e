//! Puts the result of a plan's limits first.

use orrery_model::base::messages::{Key, Message};

use super::without_flags;
use crate::answer::Answer;
use crate::gate::GateStatus as Status;
use crate::keys;
use crate::plan::{Decision, Gate, GateStatus, Metric, overall_gate};

/// `decided` is the conclusion of `answer` with the decision in front.
pub(super) fn apply(
    mut answer: Answer,
    decided: Message,
    decision: Decision,
    gates: &[Gate],
) -> Answer {
    let Some(overall) = overall_gate(gates) else {
        answer.conclusion = decided;
        return answer;
    };
    let limits = gates.iter().filter(|own| own.limit.metric != Metric::NoGo);
    let with = |status| limits.clone().filter(move |gate| gate.status == status);
    let fails_on_harm = decision == Decision::NoGo && limits.clone().count() < gates.len();
    let deciding = match overall.status {
        Status::Failed => with(GateStatus::Exceeded).find(|_| !fails_on_harm),
        Status::Unknown => with(GateStatus::Unknown).next(),
        Status::Passed => None,
    };
    let cause = match overall.status {
        Status::Failed => deciding.map(|gate| about(gate, keys::PLAN_GATE_EXCEEDED)),
        Status::Unknown => Some(deciding.map_or(keys::PLAN_GATE_UNDECIDED.into(), |gate| {
            about(gate, keys::PLAN_GATE_UNKNOWN)
        })),
        Status::Passed => (decision != Decision::Go).then(|| keys::PLAN_GATE_PASSED.into()),
    };
    // Limits that hold must not read as a go.
    let is_passed = overall.status == Status::Passed;
    if cause.is_some() && (decision == Decision::NoGo || is_passed) {
        answer.conclusion = decided;
    }

    let exceeded = with(GateStatus::Exceeded).filter(|gate| Some(*gate) != deciding);
    let missing = with(GateStatus::Unknown).flat_map(|gate| gate.coverage.missing.first());
    let assumed = overall.coverage.assumed.iter();
    let assumed = assumed.filter(|_| is_passed && decision == Decision::Go);
    let former = std::mem::take(&mut answer.limits);
    answer.notes.splice(..0, former);
    for limit in exceeded
        .map(|gate| &gate.text)
        .chain(missing)
        .chain(assumed)
    {
        let plain = without_flags(limit);
        let is_said = answer.reason.as_ref() == Some(&plain)
            || answer.limits.contains(limit)
            || answer.steps.iter().any(|step| step.text == *limit);
        if !is_said {
            answer.notes.retain(|note| *note != plain);
            answer.limits.push(limit.clone());
        }
    }
    let passed = with(GateStatus::Passed).map(|gate| about(gate, keys::PLAN_LIMIT_PASSED));
    answer.notes.splice(..0, passed);

    let tone = answer.tone;
    let mut answer = answer.gated(overall.status, cause);
    if is_passed && decision != Decision::Go {
        answer.tone = tone;
    }
    answer
}

fn about(gate: &Gate, key: Key) -> Message {
    let metric = Message::new(keys::PLAN_METRIC).with("metric", gate.limit.metric.as_ref());
    Message::new(key)
        .with("metric", vec![metric])
        .with("value", gate.value)
        .with("limit", gate.limit.limit)
}
