//! Puts newly made slides among those that a user has arranged and edited.

use orrery_scenario::walkthrough::{STEPS_MAX, Step};

use super::costs;

/// Identifies a slide by its position in the history, regardless of its caption.
pub(super) fn place(step: &Step) -> impl PartialEq + use<> {
    (step.at, step.actions, step.phase, step.phase_index.unwrap_or_default(), costs::are_in(step))
}

/// Inserts at an index the slides that are missing. Returns how many it inserted.
///
/// If not all new slides fit, the last is still inserted. A final slide of costs stays after the slides of actions.
pub fn add_slides(steps: &mut Vec<Step>, index: usize, mut new: Vec<Step>) -> usize {
    new.retain(|step| steps.iter().all(|other| place(other) != place(step)));
    insert(steps, index, new)
}

/// Like [`add_slides`], whether the slides are missing or not.
pub(super) fn insert(steps: &mut Vec<Step>, index: usize, mut new: Vec<Step>) -> usize {
    let room = STEPS_MAX.saturating_sub(steps.len());
    if room == 0 {
        return 0;
    }
    if new.len() > room {
        new.drain(room - 1..new.len() - 1);
    }
    let concludes = |steps: &[Step]| steps.last().is_some_and(costs::are_in);
    let end = steps.len() - usize::from(concludes(steps) && !concludes(&new));
    let added = new.len();
    steps.splice(index.min(end)..index.min(end), new);
    added
}
