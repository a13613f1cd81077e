//! A snapshot among the inputs, or a pair of them, keeps the harms, the steps and the limits that it has alone.
//!
//! It also gives the urgency and the reason if it shows the most important cause. Without any cause, it does so if
//! it needs action now, or if no other input shows trouble.

use orrery_measure::answer::{Answer, Harm, Urgency, then};
use orrery_model::base::messages::Message;

use crate::{DiagnosedCause, Investigation, Role, keys};

/// What `analyze` and `diff` say about the snapshots that have a harm.
pub(crate) struct SnapshotAnswers {
    /// Those of `analyze` come with the index of their file. They have real names, so a redacted diagnosis has none.
    answers: Vec<(Option<u32>, Answer)>,
    /// The kinds of harm in a redacted diagnosis.
    unnamed: Vec<Harm>,
}

impl SnapshotAnswers {
    pub(crate) fn new(answers: Vec<(Option<u32>, Answer)>, is_redacted: bool) -> Self {
        if !is_redacted {
            return Self { answers, unnamed: Vec::new() };
        }
        let harms = answers.into_iter().flat_map(|(_, answer)| answer.harms);
        let unnamed = harms.map(|harm| Harm {
            facts: vec![keys::HIDDEN.into()],
            is_described: false,
            ..harm
        });
        Self { answers: Vec::new(), unnamed: unnamed.collect() }
    }

    /// Whether the diagnosis includes the answer for any volume.
    pub(super) fn has_answers(&self) -> bool {
        !self.answers.is_empty()
    }

    /// Whether the harms of a volume include this cause.
    pub(super) fn includes(&self, cause: &DiagnosedCause) -> bool {
        cause.volume.is_some() && self.answers.iter().any(|(file, _)| *file == cause.volume)
    }
}

pub(super) fn add(investigation: &Investigation, answer: &mut Answer, harms: &mut Vec<Harm>) {
    let unnamed = &investigation.volumes.unnamed;
    harms.extend_from_slice(unnamed);
    if let Some(worst) = unnamed
        .iter()
        .min_by_key(|harm| harm.urgency)
        .filter(|harm| harm.urgency <= Urgency::ActSoon && investigation.causes.is_empty())
    {
        (answer.conclusion, answer.tone, answer.urgency) =
            (worst.label.clone(), worst.tone, Some(worst.urgency));
    }
    let mut volumes = investigation.volumes.answers.clone();
    if !volumes.is_empty() {
        answer.target = investigation.target.clone();
    }
    if let Some((_, volume)) = leading(investigation).map(|index| volumes.remove(index)) {
        match investigation.causes.is_empty() {
            true => answer.conclusion = volume.conclusion,
            false => answer.steps.clear(),
        }
        (answer.tone, answer.urgency, answer.reason) = (volume.tone, volume.urgency, volume.reason);
        harms.splice(..0, volume.harms);
        answer.steps.splice(..0, volume.steps);
        answer.limits.extend(volume.limits);
    }
    for (_, volume) in volumes {
        if is_urgent(&volume) && !is_urgent(answer) {
            let why =
                Message::new(keys::VOLUME_IS_URGENT).with("conclusion", vec![volume.conclusion]);
            answer.reason = answer.reason.take().into_iter().chain([why]).reduce(then);
            answer.urgency = volume.urgency;
        }
        harms.extend(volume.harms.into_iter().map(|harm| harm.described_if(false)));
        answer.steps.extend(volume.steps);
        answer.limits.extend(volume.limits);
    }
}

/// The index of the snapshot's answer that the diagnosis begins with.
fn leading(investigation: &Investigation) -> Option<usize> {
    let answers = &investigation.volumes.answers;
    if let Some(first) = investigation.causes.first() {
        return answers.iter().position(|(file, _)| file.is_some() && *file == first.volume);
    }
    let has_other_trouble = investigation.remarks_in(Role::Unexplained).next().is_some();
    let urgent = answers.iter().position(|(_, answer)| is_urgent(answer));
    urgent.or((!has_other_trouble && !answers.is_empty()).then_some(0))
}

fn is_urgent(answer: &Answer) -> bool {
    answer.urgency == Some(Urgency::ActNow)
}
