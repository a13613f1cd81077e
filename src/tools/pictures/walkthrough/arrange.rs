//! Puts newly made slides among those that a user has arranged and edited.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Locale, Message};
use orrery_scenario::walkthrough::{STEPS_MAX, Step, TEXT_MAX, Text, digest};

use super::costs;
use crate::keys;

/// The characters reserved for the suffix that numbers a repeated title.
const TITLE_SUFFIX_CHARS: usize = 20;

/// Identifies a slide by its position in the history, regardless of its caption.
pub(super) fn place(step: &Step) -> impl PartialEq + use<> {
    (step.at, step.actions, step.phase, costs::are_in(step))
}

/// Inserts at an index the slides that are missing, and numbers a title that occurs again. Returns how many it inserted.
///
/// If not all new slides fit, the last is still inserted. A final slide of costs stays after the slides of actions.
pub fn add_slides(steps: &mut Vec<Step>, index: usize, mut new: Vec<Step>) -> usize {
    let mut known = Vec::from_iter(steps.iter());
    // Several phases can share a position, so slides with an unedited caption are matched first.
    for is_unedited in [true, false] {
        new.retain(|step| {
            let title = step.title.get(Locale::English);
            let has_caption = |other: &Step| {
                other.text == step.text && other.title.get(Locale::English).starts_with(title)
            };
            let is_same =
                |other: &&Step| place(other) == place(step) && (!is_unedited || has_caption(other));
            let found = known.iter().position(is_same);
            found.map(|index| known.swap_remove(index)).is_none()
        });
    }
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
    for (index, step) in (index.min(end)..).zip(new) {
        steps.insert(index, numbered(step, steps));
    }
    added
}

/// A new slide, with a number after its title if another slide has the same.
pub(super) fn numbered(mut step: Step, others: &[Step]) -> Step {
    let (first, mut count) = (step.title.clone(), 1);
    let is_same = |one: &Step, other: &Step| {
        [Locale::English, Locale::Chinese]
            .iter()
            .any(|locale| one.title.get(*locale) == other.title.get(*locale))
    };
    while others.iter().any(|other| is_same(other, &step)) {
        count += 1;
        step.title = Text::translated(|locale| {
            let title =
                String::from_iter(first.get(locale).chars().take(TEXT_MAX - TITLE_SUFFIX_CHARS));
            let again = Message::new(keys::SLIDE_AGAIN).with("title", title);
            again.with("count", u64_of(count)).text_in(locale)
        });
    }
    // The number is no edit.
    if let Some(made) = &mut step.made {
        made.title = digest(&step.title);
    }
    step
}
