//! Puts the advice for a cause in the order in which to follow it.

use orrery_analysis::answer::{BrokerAction, CauseRemedy, Command, Remedy, Step, System, then};
use orrery_model::base::messages::Message;
use orrery_scenario::Flavor;

use super::{candidates, values};
use crate::incident::Purpose::{
    Alternative, AlternativeReset, MovesGroups, Precaution, Remark, Reset, ResetMethod,
};
use crate::incident::{Advice, Cause, Facts, Tool};
use crate::{Confidence, DiagnosedCause, keys};

/// One remedy, before it is put in words.
enum Action {
    SaveOffsets,
    /// Follow a remedy, with the advice that belongs to it.
    Follow(Vec<Advice>),
    /// Follow a remedy instead of those before it.
    FollowInstead(Vec<Advice>),
}

/// The steps, and the advice that is only a note. Steps with `values` take the place of the first remedy.
pub(super) fn of(found: &DiagnosedCause, values: Vec<CauseRemedy>) -> (Vec<Step>, Vec<Message>) {
    let (mut actions, mut restart, mut notes) = (Vec::new(), None, Vec::new());
    for (index, advice) in found.advice().into_iter().enumerate() {
        match advice {
            Advice::Suggestion { .. } if !values.is_empty() => {}
            _ if index == 0 && !values.is_empty() => notes.push(found.worded(&advice)),
            Advice::UnknownClient => notes.push(found.worded(&advice)),
            Advice::RestartConsumer => restart = Some(Action::Follow(vec![advice])),
            _ => add(&mut actions, advice, found.diagnosis.cause),
        }
    }
    actions.extend(restart);
    // Precautions come first, so the first steps are safe without the others. A guess needs no remedy before it is confirmed.
    let mut has_enough = !values.is_empty() || found.diagnosis.confidence == Confidence::Low;
    let mut steps = Vec::from_iter(confirmation(found).into_iter().chain(values));
    for action in &actions {
        let is_further = has_enough && !action.parts().iter().any(Advice::is_essential);
        steps.extend(
            action
                .steps(found)
                .into_iter()
                .map(|step| CauseRemedy { is_further, ..step }),
        );
        has_enough |= !action.is_precaution();
    }
    let [_, repair] = found.heading();
    for step in &mut steps {
        (step.heading).get_or_insert_with(|| repair.clone());
    }
    steps.extend(
        candidates::besides(found)
            .into_iter()
            .map(|cause| check_instead(found, cause)),
    );
    (
        steps.into_iter().flat_map(CauseRemedy::steps).collect(),
        notes,
    )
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
    CauseRemedy {
        is_alternative: true,
        ..candidates::step(keys::STEP_OTHER_CANDIDATE, cause, &facts, &found.target)
            .under(keys::HEADING_OTHER_CAUSES)
    }
}

/// Adds advice to the action that it belongs to, or else as a new action.
fn add(actions: &mut Vec<Action>, advice: Advice, cause: Cause) {
    let purpose = advice.purpose();
    let ends_in_alternative = matches!(actions.last(), Some(Action::FollowInstead(_)));
    let continued = match (&advice, purpose) {
        // The fix that a suggested value is for comes first, except after the reset of expired offsets.
        (Advice::Suggestion { .. }, _) if cause != Cause::OffsetsExpired => actions.first_mut(),
        (_, ResetMethod) => actions.iter_mut().rfind(|action| action.is_reset()),
        (_, Remark) => actions.last_mut(),
        (_, Precaution) if ends_in_alternative => actions.last_mut(),
        _ => None,
    };
    if let Some(Action::Follow(parts) | Action::FollowInstead(parts)) = continued {
        match purpose {
            Precaution => parts.insert(0, advice),
            _ => parts.push(advice),
        }
        return;
    }
    let parts = vec![advice];
    match purpose {
        Precaution => actions.insert(0, Action::Follow(parts)),
        MovesGroups => actions.extend([Action::SaveOffsets, Action::Follow(parts)]),
        Alternative | AlternativeReset if !actions.is_empty() => {
            actions.push(Action::FollowInstead(parts));
        }
        _ => actions.push(Action::Follow(parts)),
    }
}

impl Action {
    fn parts(&self) -> &[Advice] {
        match self {
            Self::SaveOffsets => &[],
            Self::Follow(parts) | Self::FollowInstead(parts) => parts,
        }
    }

    fn is_reset(&self) -> bool {
        let resets = |advice: &Advice| matches!(advice.purpose(), Reset | AlternativeReset);
        self.parts().iter().any(resets)
    }

    fn is_precaution(&self) -> bool {
        self.parts()
            .iter()
            .all(|advice| advice.purpose() == Precaution)
    }

    fn steps(&self, found: &DiagnosedCause) -> Vec<CauseRemedy> {
        match self {
            Self::SaveOffsets => {
                let step = Remedy::SaveOffsets.step();
                vec![CauseRemedy::new(
                    if_needed(found, step.text.clone()),
                    step.command.clone(),
                )]
            }
            Self::Follow(parts) => remedy(found, parts),
            Self::FollowInstead(_) if let Some(step) = values::of_pause(found) => vec![step],
            Self::FollowInstead(parts) => {
                Vec::from_iter(remedy(found, parts).into_iter().map(|step| {
                    let text = Message::new(keys::STEP_ALTERNATIVE).with("remedy", vec![step.text]);
                    CauseRemedy::new(text, step.command).instead()
                }))
            }
        }
    }
}

/// The first action of a remedy with its remarks and its command, and then its later actions.
fn remedy(found: &DiagnosedCause, parts: &[Advice]) -> Vec<CauseRemedy> {
    let facts = &found.diagnosis.facts;
    let (mut sentences, mut later, mut value) = (Vec::new(), Vec::new(), None);
    for advice in parts {
        let (text, rest) = advice.actions(facts, &found.target);
        later.extend(rest.into_iter().map(|text| match advice.purpose() {
            MovesGroups => CauseRemedy::new(if_needed(found, text), None),
            _ => CauseRemedy::new(text, None),
        }));
        match (advice, advice.purpose()) {
            (Advice::Suggestion { property }, _) => {
                value = Some(Command::Setting(property.clone()))
            }
            // The argument leaves out the backup, which is the step before this one.
            (_, MovesGroups) => sentences.push(if_needed(found, text.with("saved", "yes"))),
            _ => sentences.push(text),
        }
    }
    let reset = parts.iter().find_map(|advice| found.reset(advice));
    sentences.extend(reset.as_ref().map(|_| keys::ADVICE_RESET_HOW.into()));
    let tool = match parts {
        [Advice::Remedy(first), ..] => first.tool,
        _ => None,
    };
    let tool = tool.map(|tool| match tool {
        // Kafka's tool prints nothing for a group that commits on kaas.
        Tool::DescribeGroup if facts.flavor == Some(Flavor::Kaas) => {
            Command::PrintOffsets(facts.group.clone())
        }
        Tool::Recompute => Command::Recompute,
        Tool::RestartPod => {
            BrokerAction::DeletePods(vec![vec![None]]).guarded(System::Kaas, Vec::new())
        }
        Tool::DescribeGroup => Command::Group(facts.group.clone(), ""),
        Tool::AnalyzeVolume => Command::Analyze,
    });
    let first = sentences.into_iter().reduce(then);
    let first = first.map(|text| CauseRemedy::new(text, reset.or(tool).or(value)));
    first.into_iter().chain(later).collect()
}

fn if_needed(found: &DiagnosedCause, text: Message) -> Message {
    match (found.diagnosis.cause, found.has_recovered) {
        (Cause::CoordinatorUnavailable, Some(true)) => {
            Message::new(keys::STEP_IF_FAILING_AGAIN).with("remedy", vec![text])
        }
        _ => text,
    }
}
