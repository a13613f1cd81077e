//! The frame of the page: header, notices, the current view, and the browser's events.

mod document_menu;
mod header;
mod help;
mod lab_bar;
mod lab_drill;
mod matching;
mod palette;
pub mod pickers;
mod settings;
pub mod share_menu;
mod views;

use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Interval;
use gloo::utils::{document, window};
use wasm_bindgen::JsCast;
use yew::Renderer;
use yew::prelude::*;

use self::header::Header;
use self::lab_bar::LabBar;
use self::palette::Palette;
use self::pickers::Pickers;
use crate::app::document::DocumentAction;
use crate::app::notice::{self, NoticeBar};
use crate::app::open::Opener;
use crate::app::preferences::Preferences;
use crate::app::progress::{self, Progress, ProgressProps, TaskError};
use crate::app::route::{Navigation, View};
use crate::app::state::{Action, State, use_app_state};
use crate::app::storage::{Loaded, autosave};
use crate::app::{Open, commands, history, is_embedded, open};
use crate::platform::{browser, dom};
use crate::widgets::fields::FieldValues;
use crate::widgets::figure::Patterns;
use crate::widgets::report::show_chosen_tab;

/// Loads the document that the URL names, then replaces the skeleton with the page.
pub fn start() {
    let preferences = Preferences::load();
    preferences.apply();
    let (Some(root), Some(loading)) = (dom::find("#app"), dom::find("#loading")) else {
        return;
    };
    let progress = Renderer::<Progress>::with_root_and_props(
        loading,
        ProgressProps { simulated_ms: None, on_cancel: Callback::noop() },
    )
    .render();
    progress::spawn(async move |task| {
        let loaded = async { open::activate(history::resolve(task).await?, task).await }.await;
        let mut loaded = loaded.unwrap_or_else(|error| {
            if let TaskError::Failed(message) = error {
                notice::error(message);
            }
            let example = Loaded::example();
            autosave::switch_to(&example);
            example
        });
        history::claim(&mut loaded);
        progress.destroy();
        Renderer::<App>::with_root_and_props(
            root,
            AppProps { initial: Some(State::new(loaded, preferences)).into() },
        )
        .render();
        Ok(())
    });
}

#[derive(PartialEq, Properties)]
struct AppProps {
    /// Taken by the first render, so that the props do not keep the first document in memory.
    initial: std::cell::RefCell<Option<State>>,
}

/// The ways to change the state. They stay the same for the life of the page.
#[derive(Clone, PartialEq)]
struct Callbacks {
    on_action: Callback<DocumentAction>,
    on_navigate: Callback<Navigation>,
    on_open: Callback<Open>,
    on_preferences: Callback<Preferences>,
    opener: Opener,
}

impl Callbacks {
    fn new(dispatch: &Callback<Action>) -> Self {
        let opener = Opener(dispatch.reform(|loaded| Action::Show(Box::new(loaded))));
        Self {
            on_action: dispatch.reform(Action::Document),
            on_navigate: dispatch.reform(Action::Navigate),
            on_preferences: dispatch.reform(|preferences: Preferences| {
                preferences.apply();
                Action::SetPreferences(preferences)
            }),
            opener: opener.clone(),
            on_open: Callback::from(move |open| opener.open(open)),
        }
    }
}

#[component]
fn App(props: &AppProps) -> Html {
    let (state, dispatch) =
        use_app_state(|| props.initial.take().expect("the app is mounted once"));
    let callbacks = use_memo(dispatch, Callbacks::new);
    // These are not effects: a key press or a reload can come between a render and its effects.
    use_memo(state.preferences.single_keys, |single_keys| {
        listeners(*single_keys, callbacks.opener.clone())
    });
    use_memo(
        (state.key.clone(), state.route.clone(), state.source.clone()),
        |(key, route, source)| {
            history::record(key, route, source.as_ref());
        },
    );
    autosave::track(&state);
    let simulated_ms = use_computation(&state, &callbacks.on_action);
    let on_cancel = use_callback(callbacks.on_action.clone(), |(), on_action| {
        on_action.emit(DocumentAction::Cancel);
        dom::focus("main");
    });
    let icons = use_memo((), |()| {
        Html::from_html_unchecked(include_str!("../../../assets/icons.svg").into())
    });
    let is_embedded = use_memo((), |()| is_embedded());
    use_focus_fallback(&state);
    let locale = state.preferences.locale;
    html! {
        <div class={classes!("app", (*is_embedded || views::is_presenting(&state)).then_some("embed"))}>
            { (*icons).clone() }
            <Header state={state.clone()} callbacks={(*callbacks).clone()} />
            if let Some(lab) = state.document.lab() {
                <LabBar key={state.document.id()} lab={lab.clone()} shows_past={!state.document.is_at_end()} {locale}
                    on_action={&callbacks.on_action} opener={callbacks.opener.clone()} />
            }
            <Patterns />
            <NoticeBar />
            <main id="main" tabindex="-1">
                <FieldValues input={views::open_input(&state)}><key={locale.tag()}>{ views::current(&state, &callbacks) }</></FieldValues>
            </main>
            <Progress {simulated_ms} {on_cancel} />
            <Pickers opener={callbacks.opener.clone()} />
            <Palette document={state.document.clone()} on_navigate={&callbacks.on_navigate} />
        </div>
    }
}

/// Continues a large edit between the browser's tasks, and returns the virtual time reached.
/// Diagnose shows only the files, so a volume's cluster is not simulated until another view needs it.
#[hook]
fn use_computation(state: &State, on_action: &Callback<DocumentAction>) -> Option<u64> {
    let reached = state
        .document
        .progress()
        .filter(|_| state.route.view != View::Diagnose || state.route.step.is_some());
    let on_action = on_action.clone();
    use_effect_with((reached.is_some(), on_action), |(is_pending, on_action)| {
        let on_action = on_action.clone();
        // An interval is due again when a slice ends. A browser delays each of a chain of timeouts by 4 ms.
        let timer = is_pending.then(|| {
            Interval::new(browser::YIELD_MS, move || on_action.emit(DocumentAction::Continue))
        });
        move || drop(timer)
    });
    reached
}

/// Starts another view or document at its top or its chosen tab, and focuses it if the focused control is gone.
#[hook]
fn use_focus_fallback(state: &State) {
    use_effect_with((state.key.clone(), state.route.view, views::is_presenting(state)), |_| {
        || {
            if let Some(main) = dom::find("main") {
                main.set_scroll_top(0);
            }
            dom::restore_focus(None);
            show_chosen_tab();
        }
    });
}

fn listeners(single_keys: bool, opener: Opener) -> [EventListener; 4] {
    let active = EventListenerOptions::enable_prevent_default();
    [
        EventListener::new_with_options(&document(), "keydown", active, move |event| {
            commands::handle_key(event.unchecked_ref(), single_keys);
        }),
        EventListener::new(&window(), "popstate", move |_| {
            opener.load(async |task| {
                let loaded = history::resolve(task).await?;
                let mut loaded = open::stored::redirect(loaded, task).await?;
                task.check()?;
                history::claim(&mut loaded);
                Ok(loaded)
            });
        }),
        EventListener::new(&window(), "pagehide", |_| autosave::flush()),
        EventListener::new(&document(), "visibilitychange", |_| autosave::flush()),
    ]
}
