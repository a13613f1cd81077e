//! The frame of the page.

mod views;

use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Timeout;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::app::document::{Document, DocumentAction};
use crate::app::notice::NoticeBar;
use crate::app::preferences::Preferences;
use crate::app::progress::Progress;
use crate::app::route::{Navigation, Route, View};
use crate::app::state::{Action, State};
use crate::app::{Open, commands};
use crate::platform::{address, browser};

struct Callbacks {
    on_action: Callback<DocumentAction>,
    on_navigate: Callback<Navigation>,
    on_open: Callback<Open>,
}

#[component]
pub fn App() -> Html {
    let state = use_reducer(|| {
        let preferences = Preferences::load();
        preferences.apply();
        let mut route = Route::default();
        for (name, value) in address::fragment_parameters() {
            route.set_parameter(&name, &value);
        }
        State {
            document: Document::example(),
            route,
            preferences,
        }
    });
    let callbacks = use_memo(state.dispatcher(), |dispatcher| {
        let dispatcher = dispatcher.clone();
        let dispatch = Callback::from(move |action| dispatcher.dispatch(action));
        Callbacks {
            on_action: dispatch.reform(Action::Document),
            on_navigate: dispatch.reform(Action::Navigate),
            on_open: dispatch.reform(Action::Open),
        }
    });
    use_memo((), |()| {
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(&gloo::utils::document(), "keydown", options, |event| {
            commands::handle_key(event.unchecked_ref(), true)
        })
    });
    use_effect_with(
        (state.document.clone(), callbacks.on_action.clone()),
        |(document, on_action)| {
            let on_action = on_action.clone();
            let timer = document.progress().map(|_| {
                Timeout::new(browser::YIELD_MS, move || {
                    on_action.emit(DocumentAction::Continue)
                })
            });
            move || drop(timer)
        },
    );
    html! {
        <div class="app">
            { Html::from_html_unchecked(AttrValue::Static(include_str!("../../../assets/icons.svg"))) }
            <header class="header">
                <span class="header-brand">{ "kaas-orrery" }</span>
                <nav>
                    for view in View::ALL {
                        <a href="#" onclick={callbacks.on_navigate.reform(move |_| Navigation::Show(view))}>{ format!("{view:?}") }</a>
                    }
                </nav>
            </header>
            <NoticeBar />
            <main id="main" tabindex="-1">{ views::current(&state, &callbacks) }</main>
            <Progress simulated_ms={state.document.progress()} />
        </div>
    }
}
