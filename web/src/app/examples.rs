//! The example scenarios in the page's menu.

use std::rc::Rc;

use orrery::content::bundled_scenario;
use yew::UseReducerDispatcher;

use crate::app::messages::{Key, keys};
use crate::app::model::Model;
use crate::app::state::{Action, Notice, State};

/// An example in the menu.
pub struct Example {
    /// The title of the scenario file, translated.
    pub title: Key,
    /// A one-line description.
    pub hint: Key,
    /// The path of the bundled scenario; `None` for the demo, which is built from edits.
    path: Option<&'static str>,
}

/// The examples in menu order. The page starts with the first.
pub const EXAMPLES: &[Example] = &[
    Example {
        title: keys::EXAMPLE_ROLLING,
        hint: keys::EXAMPLE_ROLLING_HINT,
        path: None,
    },
    Example {
        title: keys::EXAMPLE_CRASH,
        hint: keys::EXAMPLE_CRASH_HINT,
        path: Some("scenarios/crash-drops-the-entry"),
    },
    Example {
        title: keys::EXAMPLE_DRAIN,
        hint: keys::EXAMPLE_DRAIN_HINT,
        path: Some("scenarios/drain-repicks-once"),
    },
    Example {
        title: keys::EXAMPLE_SCALE_UP,
        hint: keys::EXAMPLE_SCALE_UP_HINT,
        path: Some("scenarios/add-broker-shields-entries"),
    },
    Example {
        title: keys::EXAMPLE_FIRST,
        hint: keys::EXAMPLE_FIRST_HINT,
        path: Some("scenarios/first-entry-same-hash"),
    },
    Example {
        title: keys::EXAMPLE_LOST,
        hint: keys::EXAMPLE_LOST_HINT,
        path: Some("scenarios/lost-entry-falls-through"),
    },
    Example {
        title: keys::EXAMPLE_DIVISOR,
        hint: keys::EXAMPLE_DIVISOR_HINT,
        path: Some("scenarios/divisor-full-broker-set"),
    },
    Example {
        title: keys::EXAMPLE_DIVISOR_BROKEN,
        hint: keys::EXAMPLE_DIVISOR_BROKEN_HINT,
        path: Some("scenarios/divisor-alive-count"),
    },
    Example {
        title: keys::EXAMPLE_SWEEP,
        hint: keys::EXAMPLE_SWEEP_HINT,
        path: Some("scenarios/sweep-resident"),
    },
    Example {
        title: keys::EXAMPLE_LATE,
        hint: keys::EXAMPLE_LATE_HINT,
        path: Some("scenarios/late-reader-still-lists"),
    },
    Example {
        title: keys::EXAMPLE_WINDOW,
        hint: keys::EXAMPLE_WINDOW_HINT,
        path: Some("scenarios/auto-crash-window"),
    },
    Example {
        title: keys::EXAMPLE_IDS,
        hint: keys::EXAMPLE_IDS_HINT,
        path: Some("scenarios/hostile-group-ids"),
    },
];

/// Opens an example in the cluster view.
pub fn open(at: usize, dispatch: &UseReducerDispatcher<State>) {
    dispatch.dispatch(match played(at) {
        Ok(model) => Action::Played(model),
        Err(text) => Action::Notice(Some(Notice { error: true, text })),
    });
}

/// Runs an example up to the first step that moves a group.
pub fn played(at: usize) -> Result<Rc<Model>, String> {
    let path = EXAMPLES.get(at).and_then(|example| example.path);
    let Some(file) = path.and_then(bundled_scenario) else {
        return Ok(Rc::new(Model::demo()));
    };
    let mut model = Model::of_scenario(file)?;
    let first = (0..model.len()).find(|step| model.moved_in(*step) > 0);
    if let Some(first) = first {
        model.seek(first + 1)?;
    }
    Ok(Rc::new(model))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::messages::t;

    #[test]
    fn every_example_runs_completely_and_has_the_title_of_its_file() {
        for (at, example) in EXAMPLES.iter().enumerate() {
            let model = played(at).unwrap();
            assert_eq!(*model.title, *t(example.title));
            assert_eq!(model.left_out, 0, "{}", model.title);
        }
    }
}
