//! Puts the advice for a cause in the order in which to follow it.

use orrery_analysis::remedy::CauseRemedy;
use orrery_measure::answer::Step;
use orrery_model::base::messages::Message;

use super::{candidates, values};
use crate::incident::{Action, Advice, Cause, Facts};
use crate::{DiagnosedCause, keys};

/// The steps, and the advice that is only a note. Remedies with `values` take the place of the first one.
pub(super) fn of(found: &DiagnosedCause, values: Vec<CauseRemedy>) -> (Vec<Step>, Vec<Message>) {
    let (mut actions, mut restart, mut notes) = (Vec::new(), None, Vec::new());
    for (index, advice) in found.advice().into_iter().enumerate() {
        match advice {
            Advice::Suggestion { .. } if !values.is_empty() => {}
            _ if index == 0 && !values.is_empty() => notes.push(found.worded(&advice)),
            Advice::UnknownClient => notes.push(found.worded(&advice)),
            Advice::RestartConsumer => restart = Some(Action::new(advice, false)),
            _ => Action::add(&mut actions, advice, found.diagnosis.cause),
        }
    }
    actions.extend(restart);
    let mut remedies = values;
    remedies.extend(actions.iter().map(|action| remedy(action, found)));
    set_headings(&mut remedies, found);
    let others = candidates::besides(found).into_iter().map(|cause| check_instead(found, cause));
    let all = confirmation(found).into_iter().chain(remedies).chain(others);
    (all.flat_map(CauseRemedy::steps).collect(), notes)
}

/// A reset that follows other remedies has a heading of its own, because its first step does not say what it is for.
fn set_headings(remedies: &mut [CauseRemedy], found: &DiagnosedCause) {
    let ([_, repair], has_choice) =
        (found.heading(), remedies.iter().any(|one| one.is_alternative));
    for (index, remedy) in remedies.iter_mut().enumerate() {
        remedy.heading = Some(match remedy.is_alternative {
            // Its heading is in its text.
            true => continue,
            false if has_choice => keys::HEADING_EITHER.into(),
            false if index > 0 && remedy.stops_consumers() => keys::HEADING_RESET.into(),
            false => repair.clone(),
        });
    }
}

/// `None` if the cause is certain.
fn confirmation(found: &DiagnosedCause) -> Option<CauseRemedy> {
    let text = Message::new(keys::STEP_CONFIRM)
        .with("cause", vec![found.title()])
        .with("how", vec![found.diagnosis.fetch.clone()?]);
    Some(CauseRemedy::new(text, None).under(keys::HEADING_CONFIRM))
}

/// Checks another cause that fits the evidence.
fn check_instead(found: &DiagnosedCause, cause: Cause) -> CauseRemedy {
    let known = &found.diagnosis.facts;
    let facts = Facts {
        client: known.client,
        flavor: known.flavor,
        group: known.group.clone(),
        ..Facts::default()
    };
    let check = candidates::step(keys::STEP_OTHER_CANDIDATE, cause, &facts, &found.target);
    check.instead().under(keys::HEADING_OTHER_CAUSES)
}

fn remedy(action: &Action, found: &DiagnosedCause) -> CauseRemedy {
    if let Some(pause) = values::of_pause(found).filter(|_| action.is_alternative) {
        return pause;
    }
    let facts = &found.diagnosis.facts;
    let mut remedy = action.remedy(facts, &found.target, |advice| found.reset(advice));
    remedy.broker.clone_from(&found.controller);
    if !remedy.procedure.is_empty() && found.has_recovered == Some(true) {
        remedy.condition = Some(keys::STEP_IF_FAILING_AGAIN.into());
    }
    remedy
}
