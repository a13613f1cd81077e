//! A volume among the inputs keeps the harms, the steps and the limits that it has alone.
//!
//! It also gives the urgency and the reason if it shows the most important cause. Without any cause, it does so if
//! it needs action now, or if no other input shows trouble.

use std::collections::BTreeMap;

use orrery_analysis::answer::{Answer, Harm, Urgency, then};
use orrery_model::base::messages::Message;

use crate::note::Note;
use crate::{DiagnosedCause, Investigation, Role, keys};

/// What `analyze` says about the volumes that have a harm.
pub(crate) struct VolumeAnswers {
    /// By the index of the volume's file. They have real names, so a redacted diagnosis has none.
    answers: BTreeMap<u32, Answer>,
    /// The kinds of harm in a redacted diagnosis.
    unnamed: Vec<Harm>,
}

impl VolumeAnswers {
    pub(crate) fn new(answers: BTreeMap<u32, Answer>, is_redacted: bool) -> Self {
        if !is_redacted {
            return Self {
                answers,
                unnamed: Vec::new(),
            };
        }
        let harms = answers.into_values().flat_map(|answer| answer.harms);
        let unnamed = harms.map(|harm| Harm {
            facts: vec![keys::HIDDEN.into()],
            is_described: false,
            ..harm
        });
        Self {
            answers: BTreeMap::new(),
            unnamed: unnamed.collect(),
        }
    }

    /// Whether the diagnosis includes the answer for any volume.
    pub(super) fn are_told(&self) -> bool {
        !self.answers.is_empty()
    }

    /// Whether the harms of a volume include this cause.
    pub(super) fn tell(&self, cause: &DiagnosedCause) -> bool {
        cause
            .volume
            .is_some_and(|file| self.answers.contains_key(&file))
    }
}

pub(super) fn add(investigation: &Investigation, answer: &mut Answer, harms: &mut Vec<Harm>) {
    harms.extend_from_slice(&investigation.volumes.unnamed);
    let mut volumes = investigation.volumes.answers.clone();
    if !volumes.is_empty() {
        answer.target = investigation.target.clone();
    }
    if let Some(volume) = leading_volume(investigation).and_then(|file| volumes.remove(&file)) {
        match investigation.causes.is_empty() {
            true => answer.conclusion = volume.conclusion,
            false => answer.steps.clear(),
        }
        (answer.tone, answer.urgency, answer.reason) = (volume.tone, volume.urgency, volume.reason);
        harms.splice(..0, volume.harms);
        answer.steps.splice(..0, volume.steps);
        answer.limits.extend(volume.limits);
    }
    for volume in volumes.into_values() {
        if is_urgent(&volume) && !is_urgent(answer) {
            let why =
                Message::new(keys::VOLUME_IS_URGENT).with("conclusion", vec![volume.conclusion]);
            answer.reason = answer.reason.take().into_iter().chain([why]).reduce(then);
            answer.urgency = volume.urgency;
        }
        harms.extend(
            volume
                .harms
                .into_iter()
                .map(|harm| harm.described_if(false)),
        );
        answer.steps.extend(volume.steps);
        answer.limits.extend(volume.limits);
    }
}

/// The index of the file of the volume that the answer begins with.
fn leading_volume(investigation: &Investigation) -> Option<u32> {
    if let Some(first) = investigation.causes.first() {
        return first.volume;
    }
    let has_other_trouble = investigation.remarks_in(Role::Unexplained).next().is_some()
        || investigation
            .notes
            .iter()
            .any(|note| matches!(note, Note::TableFinding { .. }));
    let (file, volume) = investigation
        .volumes
        .answers
        .iter()
        .max_by_key(|(_, volume)| is_urgent(volume))?;
    (is_urgent(volume) || !has_other_trouble).then_some(*file)
}

fn is_urgent(answer: &Answer) -> bool {
    answer.urgency == Some(Urgency::ActNow)
}
