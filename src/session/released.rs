//! Conversions to and from released types, which cannot gain a field.
#![expect(
    clippy::disallowed_fields,
    reason = "a released type has some facts only in its messages"
)]

use orrery_model::base::messages::{Locale, Message};
use orrery_scenario::ScenarioError;
use orrery_scenario::walkthrough::{Step, Text};

use crate::ranking::{Trials, range};
use crate::{Phase, PhaseKind, Ranking, Session, keys};

pub(super) fn ranking(trials: Trials<'_>) -> Ranking {
    let answer = trials.answer();
    let mut details = Vec::from_iter(answer.reason);
    for (variation, times) in trials.variations.iter().zip(&trials.unconsumed_ms) {
        let detail = Message::new(keys::RANKING_DETAIL).with("name", vec![variation.title()]);
        details.push(detail.with("range", vec![range(times).text]));
    }
    details.extend(answer.limits.into_iter().chain(answer.notes));
    Ranking {
        headline: answer.conclusion,
        details,
        unconsumed_ms: trials.unconsumed_ms,
    }
}

/// Whether a step is invalid because only the other system has it. The error code of a released
/// problem is the key of its message.
pub(super) fn needs_other_system(error: &ScenarioError) -> bool {
    let mut problems = error.problems.iter();
    problems.any(|problem| problem.message.key == keys::SCENARIO_FLAVOR_ONLY)
}

/// Whether the caption of a step quotes a phase. A stored step has only the time and the kind of
/// its phase, which several phases can share.
pub(super) fn names_phase(session: &Session, step: &Step, phase: &Phase) -> bool {
    let quotes = |text: &Text, part: Option<Message>| {
        part.is_some_and(|part| text.get(Locale::English).contains(&part.text()))
    };
    // Up to 0.5.0, the title of a write had no number of pins.
    let title = match phase.kind {
        PhaseKind::Write => phase.plain_title(),
        _ => session.phase_title(phase),
    };
    quotes(&step.title, title) || quotes(&step.text, phase.explanation())
}
