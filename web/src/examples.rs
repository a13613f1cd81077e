//! Scenarios that come with the page: the files that the tests play, too.

use std::rc::Rc;

use yew::UseReducerDispatcher;

use crate::messages::{Key, keys};
use crate::model::Model;
use crate::state::{Action, Notice, State};

/// An example in the menu.
pub struct Example {
    /// As the file has it, in the language of the page.
    pub title: Key,
    /// What there is to see.
    pub hint: Key,
}

/// In the order of the menu; the first one is what the page begins with.
pub const EXAMPLES: &[Example] = &[
    example(keys::EXAMPLE_ROLLING, keys::EXAMPLE_ROLLING_HINT),
    example(keys::EXAMPLE_CRASH, keys::EXAMPLE_CRASH_HINT),
    example(keys::EXAMPLE_DRAIN, keys::EXAMPLE_DRAIN_HINT),
    example(keys::EXAMPLE_SCALE_UP, keys::EXAMPLE_SCALE_UP_HINT),
    example(keys::EXAMPLE_FIRST, keys::EXAMPLE_FIRST_HINT),
    example(keys::EXAMPLE_LOST, keys::EXAMPLE_LOST_HINT),
    example(keys::EXAMPLE_DIVISOR, keys::EXAMPLE_DIVISOR_HINT),
    example(
        keys::EXAMPLE_DIVISOR_BROKEN,
        keys::EXAMPLE_DIVISOR_BROKEN_HINT,
    ),
    example(keys::EXAMPLE_SWEEP, keys::EXAMPLE_SWEEP_HINT),
    example(keys::EXAMPLE_LATE, keys::EXAMPLE_LATE_HINT),
    example(keys::EXAMPLE_WINDOW, keys::EXAMPLE_WINDOW_HINT),
    example(keys::EXAMPLE_IDS, keys::EXAMPLE_IDS_HINT),
];

const fn example(title: Key, hint: Key) -> Example {
    Example { title, hint }
}

/// Puts an example on the stage.
pub fn open(at: usize, dispatch: &UseReducerDispatcher<State>) {
    dispatch.dispatch(match played(at) {
        Ok(model) => Action::Played(model),
        Err(text) => Action::Notice(Some(Notice { error: true, text })),
    });
}

/// Plays an example up to its first move, where there is something to see.
pub fn played(at: usize) -> Result<Rc<Model>, String> {
    let Some(file) = at.checked_sub(1).and_then(file) else {
        return Ok(Rc::new(Model::demo()));
    };
    let mut model = Model::of_scenario(file)?;
    let first = (0..model.len()).find(|step| model.moved_in(*step) > 0);
    if let Some(first) = first {
        model.seek(first + 1)?;
    }
    Ok(Rc::new(model))
}

/// A scenario by its number: the examples after the first, which is made of edits, then what claims rest on.
pub fn file(number: usize) -> Option<&'static str> {
    include_str!(concat!(env!("OUT_DIR"), "/scenarios"))
        .lines()
        .nth(number)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::messages::t;

    #[test]
    fn every_example_plays_whole_and_is_called_as_its_file_says() {
        for (at, example) in EXAMPLES.iter().enumerate() {
            let model = played(at).unwrap();
            assert_eq!(*model.title, *t(example.title));
            assert_eq!(model.left_out, 0, "{}", model.title);
        }
    }
}
