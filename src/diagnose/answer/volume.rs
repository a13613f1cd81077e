//! A volume among the logs keeps the harms and the remedy that it has alone.

use orrery_analysis::answer::{Answer, Urgency};

use crate::Investigation;

pub(super) fn add(investigation: &Investigation, answer: &mut Answer) {
    let Some(volume) = investigation.volume.clone() else {
        return;
    };
    let first = investigation.causes.first();
    let harms = volume
        .harms
        .into_iter()
        .map(|harm| harm.described_if(false));
    answer.target = volume.target;
    if first.is_some_and(|first| !first.is_in_volume) {
        answer.harms.extend(harms);
        answer.steps.extend(volume.steps);
        answer.urgency = volume
            .urgency
            .filter(|urgency| *urgency == Urgency::ActNow)
            .or(answer.urgency);
        return;
    }
    let own = std::mem::replace(&mut answer.steps, volume.steps);
    if first.is_none() {
        answer.conclusion = volume.conclusion;
        answer.steps.extend(own);
    }
    answer.harms.splice(..0, harms);
    (answer.tone, answer.urgency, answer.reason) = (volume.tone, volume.urgency, volume.reason);
}
