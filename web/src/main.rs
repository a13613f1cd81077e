//! The page: a Yew app over the core. Everything it shows is computed in this browser.
//!
//! `cargo +nightly fuzz run --fuzz-dir web orrery-web fuzz/corpus/permalink` looks for links that break it.
#![cfg_attr(fuzzing, no_main)]

mod app;
mod platform;
mod views;
mod widgets;

use std::rc::Rc;

use yew::Reducible as _;

use crate::app::model::Model;
use crate::app::shell::app::{App, Start};
use crate::app::state::{Action, State, View};
use crate::app::{keep, open};
use crate::platform::browser;
use crate::widgets::same::Same;

#[cfg(fuzzing)]
libfuzzer_sys::fuzz_target!(|text: &str| app::link::holds(text));

fn main() {
    console_error_panic_hook::set_once();
    wasm_bindgen_futures::spawn_local(async {
        let state = Same(start().await);
        let Some(mount) = gloo::utils::document().get_element_by_id("app") else {
            return;
        };
        // The skeleton stands in the mount point until here.
        mount.set_inner_html("");
        yew::Renderer::<App>::with_root_and_props(mount, Start { state }).render();
    });
}

/// The page as it is first shown: with what its address names, else with what was there when it was
/// last closed, else with the example.
async fn start() -> Rc<State> {
    let mut actions = vec![
        Action::SystemTheme(browser::system_theme()),
        Action::Theme(browser::chosen_theme()),
        browser::speak(browser::locale()),
    ];
    match open::asked().await.or_else(open::given) {
        Some(asked) => {
            let asked = asked.unwrap_or_else(Action::failed);
            let is_volume = matches!(asked, Action::Opened(_));
            actions.push(asked);
            if is_volume {
                // The other views show it too, not the example.
                actions.extend([
                    Action::Load,
                    Action::Notice(None),
                    Action::Show(View::Snapshot),
                ]);
            }
        }
        None => actions.extend(keep::last()),
    }
    if browser::asked("lesson").is_some() {
        actions.push(Action::Show(View::Lessons));
    }
    let example = Rc::new(State::new(Model::demo()));
    let scene = example.scene.clone();
    let state = actions.into_iter().fold(example, State::reduce);
    keep::begin(&state, state.scene == scene);
    state
}
