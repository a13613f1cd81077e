//! What to do about the changes. An answer tells losses first, then lag or moves, and lists every harm.

mod gated;
pub mod harms;
pub mod movement;
mod offsets;
pub mod restore;
pub mod tables;
pub mod trend;
pub mod volumes;
pub mod worse;

use orrery_measure::answer::{Answer, GateStatus, Side, Stage, Tone, Urgency, Worse, then};
use orrery_model::base::messages::Message;

use self::harms::Incident;
use super::Request;
use super::checks::Checked;
use super::judgement::Judgement;
use crate::detectors::changes::is_routine;
use crate::ignore::{Ignore, accepting, accepting_on_request};
use crate::problem::{Detail, Problem, Standing};
use crate::volume::Severity;
use crate::{keys, registry};

/// Builds the answer for the condition that decided the gate. `describe` builds an answer that disregards the condition
/// `worse`, from the result of the other conditions if it is given one.
pub fn answer(
    incident: &Incident<'_>,
    judgement: Option<&Judgement>,
    request: &Request,
    describe: impl FnOnce(Option<&Checked>) -> Answer,
) -> Answer {
    if request.lists_only_harms {
        return only_harms(incident, || describe(None));
    }
    let mut answer = match request.only_restore() {
        Some(directory) => {
            let described = judged(incident, None, &request.ignore, describe);
            restore::written(described, incident.restore, directory, judgement)
        }
        None => judged(incident, judgement, &request.ignore, describe),
    };
    // Every answer names the groups that may have skipped records, and its reason may have done so.
    let said = answer.harms.iter().flat_map(|harm| &harm.facts).chain(&answer.reason);
    let doubts = incident.worse.open().filter_map(|problem| {
        let choice = match problem.kind {
            kind if kind == registry::OFFSETS_AT_RISK => restore::choice(request),
            kind if kind.is_like(registry::BACKLOG_VANISHED) => None,
            _ => return None,
        };
        let text = Some(problem.cited());
        text.filter(|text| !said.clone().any(|other| other == text))
            .into_iter()
            .chain(choice)
            .reduce(then)
    });
    let doubts = Vec::from_iter(doubts);
    // Without the condition, only the differences are changes to review.
    let is_shown = |problem: &&Problem| {
        request.fails_on_worse()
            || is_routine(problem.kind)
            || [registry::DANGEROUS_SETTING, registry::UNEXPLAINED_DIFFERENCE]
                .contains(&problem.kind)
    };
    let changes = worse::changes(incident.worse.with(Standing::Changed).filter(is_shown));
    answer.limits.splice(..0, doubts.into_iter().chain(changes));
    if incident.worse.seem_unrelated {
        answer.reason = Some(
            answer
                .unlisted_reason()
                .cloned()
                .into_iter()
                .fold(keys::VOLUMES_UNRELATED.into(), then),
        );
    }
    request.ignore.noted(answer)
}

fn judged(
    incident: &Incident<'_>,
    judgement: Option<&Judgement>,
    ignore: &Ignore,
    describe: impl FnOnce(Option<&Checked>) -> Answer,
) -> Answer {
    // Only the condition `worse` checks enough to say that nothing has got worse.
    let describe = |checked| {
        let mut answer = describe(checked);
        answer.worse.get_or_insert(Worse::Unknown);
        answer
    };
    let Some(judgement) = judgement else {
        return without_gate(incident, || describe(None));
    };
    let (answer, is_stated) = match (&judgement.worse, judgement.overriding()) {
        (Some(worse), None) => {
            let answer = worse::answer(worse, ignore, || describe(None));
            (answer.gated(judgement.gate.status, None), true)
        }
        (_, checked) => (describe(checked), false),
    };
    let mut answer = with_harms(answer, incident, is_stated);
    if let Some(worse) = &judgement.worse {
        let has = |status| worse.with(status).next().is_some();
        answer.worse = Some(match worse.coverage.conclude(has(Standing::Worse)) {
            GateStatus::Failed => Worse::Side(Side::After),
            GateStatus::Passed if !has(Standing::Unknown) => Worse::Neither,
            _ => Worse::Unknown,
        });
    }
    match judgement.gate.status {
        GateStatus::Unknown if !answer.steps.is_empty() => {
            accepting_on_request(answer, &judgement.culprits)
        }
        _ => accepting(answer, &judgement.culprits),
    }
}

/// Builds the answer without a condition. It describes what has changed, unless that would omit the worst new problem.
fn without_gate(incident: &Incident<'_>, describe: impl FnOnce() -> Answer) -> Answer {
    let first = harms::most_urgent(incident.worse);
    let (mut answer, is_stated) = match first {
        Some(problem) if !is_described_by_changes(problem, incident) => {
            let mut answer = worse::of_harm(incident.worse, problem, describe);
            answer.limits.clone_from(&incident.worse.coverage.missing);
            answer.worse = Some(Worse::Side(Side::After));
            (answer, true)
        }
        Some(problem) => (describe(), problem.kind.stage == Stage::Offsets),
        None => (describe(), false),
    };
    // These harms also fail `worse`. Any other urgency needs that condition.
    let has_harm = answer.worse == Some(Worse::Side(Side::After));
    answer.urgency = has_harm.then_some(Urgency::StopRollout);
    with_harms(answer, incident, is_stated)
}

/// Whether a description of offsets, lag and moves already states the effect of this problem on the groups.
fn is_described_by_changes(problem: &Problem, incident: &Incident<'_>) -> bool {
    match problem.detail {
        Detail::Lag { .. } => true,
        _ if problem.kind.stage == Stage::Offsets => true,
        Detail::Log => false,
        _ if problem.kind == registry::TOPIC_LOST
            || problem.is_finding && problem.kind.severity == Severity::Error =>
        {
            false
        }
        // A missing broker is expected during a restart, and the moves are its effect.
        _ => incident.has_moves,
    }
}

/// Adds all harms and their steps. `is_stated` is true if the conclusion already describes the most urgent problem.
fn with_harms(answer: Answer, incident: &Incident<'_>, is_stated: bool) -> Answer {
    let mut harms = incident.harms();
    match harms.as_mut_slice() {
        [] => return answer,
        [only] => {
            only.is_described = is_stated && only.facts.len() == 1 && !incident.has_idle_group()
        }
        _ => {}
    }
    let mut answer = answer.with_harms(harms);
    incident.pause_during(&mut answer);
    if matches!(answer.tone, Tone::Ok | Tone::Neutral) {
        answer.tone = Tone::Warning;
    }
    // The files of a restore have the real names.
    if !incident.worse.is_redacted {
        answer.limits.extend(restore::omissions(incident.restore));
    } else {
        answer.limits.push(keys::DIFF_STEPS_REDACTED.into());
    }
    answer
}

fn only_harms(incident: &Incident<'_>, describe: impl FnOnce() -> Answer) -> Answer {
    let answer = worse::answer(incident.worse, &Ignore::default(), describe);
    let suspected = harms::suspected(incident.worse);
    let answer = Answer {
        conclusion: Message::new(keys::WORSE_BETWEEN).with("rest", vec![answer.conclusion.clone()]),
        urgency: Some(Urgency::Nothing),
        steps: Vec::new(),
        limits: Vec::from_iter(restore::omissions(incident.restore)),
        ..answer
    };
    answer.with_harms(incident.harms().into_iter().chain(suspected).collect())
}
