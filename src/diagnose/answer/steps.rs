//! Puts the advice for a cause in the order in which to follow it.

use orrery_analysis::answer::{CauseRemedy, Command, Step};
use orrery_model::base::messages::Message;
use orrery_scenario::Flavor;

use super::{candidates, values};
use crate::incident::Purpose::{
    Alternative, AlternativeReset, Precaution, Remark, Reset, ResetMethod,
};
use crate::incident::{Advice, Cause, Facts, Tool};
use crate::{DiagnosedCause, keys};

/// One remedy, before it is put in words.
struct Action {
    advice: Advice,
    /// Its remarks, its method and its precautions.
    parts: Vec<Advice>,
    /// Whether it is followed instead of the remedies before it.
    is_alternative: bool,
}

/// The steps, and the advice that is only a note. Remedies with `values` take the place of the first one.
pub(super) fn of(found: &DiagnosedCause, values: Vec<CauseRemedy>) -> (Vec<Step>, Vec<Message>) {
    let (mut actions, mut restart, mut notes) = (Vec::new(), None, Vec::new());
    for (index, advice) in found.advice().into_iter().enumerate() {
        match advice {
            Advice::Suggestion { .. } if !values.is_empty() => {}
            _ if index == 0 && !values.is_empty() => notes.push(found.worded(&advice)),
            Advice::UnknownClient => notes.push(found.worded(&advice)),
            Advice::RestartConsumer => restart = Some(Action::new(advice, false)),
            _ => add(&mut actions, advice, found.diagnosis.cause),
        }
    }
    actions.extend(restart);
    let mut remedies = values;
    remedies.extend(actions.iter().map(|action| action.remedy(found)));
    set_headings(&mut remedies, found);
    let others = candidates::besides(found)
        .into_iter()
        .map(|cause| check_instead(found, cause));
    let all = confirmation(found)
        .into_iter()
        .chain(remedies)
        .chain(others);
    (all.flat_map(CauseRemedy::steps).collect(), notes)
}

/// A reset that follows other remedies has a heading of its own, because its first step does not say what it is for.
fn set_headings(remedies: &mut [CauseRemedy], found: &DiagnosedCause) {
    let ([_, repair], has_choice) = (
        found.heading(),
        remedies.iter().any(|one| one.is_alternative),
    );
    for (index, remedy) in remedies.iter_mut().enumerate() {
        remedy.heading = Some(match remedy.is_alternative {
            // Only a skip has sentences that it shares with other remedies, and so without a heading.
            true => keys::HEADING_SKIP.into(),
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

/// Adds advice to the action that it belongs to, or else as a new action.
fn add(actions: &mut Vec<Action>, advice: Advice, cause: Cause) {
    let purpose = advice.purpose();
    let reset = actions.iter().position(Action::is_reset);
    let continued = match (&advice, purpose) {
        // The fix that a suggested value is for comes first, except after the reset of expired offsets.
        (Advice::Suggestion { .. }, _) if cause != Cause::OffsetsExpired => actions.first_mut(),
        (_, ResetMethod) => actions.iter_mut().rfind(|action| action.is_reset()),
        (_, Remark) => actions.last_mut(),
        (_, Precaution) => actions.get_mut(reset.unwrap_or(0)),
        _ => None,
    };
    match continued {
        Some(action) => action.parts.push(advice),
        None => {
            let is_alternative =
                matches!(purpose, Alternative | AlternativeReset) && !actions.is_empty();
            actions.push(Action::new(advice, is_alternative));
        }
    }
}

impl Action {
    const fn new(advice: Advice, is_alternative: bool) -> Self {
        Self {
            advice,
            parts: Vec::new(),
            is_alternative,
        }
    }

    fn all(&self) -> impl Iterator<Item = &Advice> {
        std::iter::once(&self.advice).chain(&self.parts)
    }

    fn is_reset(&self) -> bool {
        matches!(self.advice.purpose(), Reset | AlternativeReset) || self.advice.has_reset()
    }

    fn remedy(&self, found: &DiagnosedCause) -> CauseRemedy {
        if let Some(pause) = values::of_pause(found).filter(|_| self.is_alternative) {
            return pause;
        }
        let facts = &found.diagnosis.facts;
        let mut remedy = self.advice.remedy(facts, &found.target);
        remedy.is_alternative = self.is_alternative;
        remedy.broker.clone_from(&found.controller);
        if !remedy.procedure.is_empty() && found.has_recovered == Some(true) {
            remedy.condition = Some(keys::STEP_IF_FAILING_AGAIN.into());
        }
        let mut setting = None;
        for part in &self.parts {
            let text = found.worded(part);
            match (part, part.purpose()) {
                (Advice::Suggestion { property }, _) => {
                    setting = Some(Command::Setting(property.clone()))
                }
                (_, Precaution) if !self.is_reset() => remedy.warning = Some(text),
                (_, Precaution | ResetMethod) => remedy.preparations.push(text),
                _ => remedy.remarks.push(text),
            }
        }
        let tool = self.advice.tool().map(|tool| match tool {
            // Kafka's tool prints nothing for a group that commits on kaas 0.3.7.
            Tool::DescribeGroup if facts.flavor == Some(Flavor::Kaas) => {
                Command::PrintOffsets(facts.group.clone())
            }
            Tool::DescribeGroup => Command::Group(facts.group.clone(), ""),
            Tool::AnalyzeVolume => Command::Analyze,
        });
        let reset = self.all().find_map(|advice| found.reset(advice));
        CauseRemedy {
            command: reset.or(tool).or(setting),
            ..remedy
        }
    }
}
