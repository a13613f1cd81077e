//! The whole page: the frame, and what reaches out to the browser.

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::help::Help;
use super::palette::Palette;
use super::{header, keyboard};
use crate::app::messages::{keys, say, t};
use crate::app::state::{Action, Menu, Notice, State, View};
use crate::app::{Handle, Shared, keep, open};
use crate::platform::browser;
use crate::views::cluster::story::Running;
use crate::views::cluster::{editors, selection, stage, timeline};
use crate::views::diagnose::snapshot;
use crate::views::learn::lessons::Lessons;
use crate::views::plan::compare::Compare;
use crate::views::verify::prove::Prove;
use crate::widgets::same::Same;
use crate::widgets::ui;

/// What the page begins with.
#[derive(PartialEq, Properties)]
pub struct Start {
    /// The first state.
    pub state: Handle,
}

/// The page.
#[component]
pub fn App(start: &Start) -> Html {
    let reducer = use_reducer(|| (*start.state).clone());
    let shared = Shared {
        state: Same(std::rc::Rc::new((*reducer).clone())),
        dispatch: reducer.dispatcher(),
    };
    let over = use_state_eq(|| false);
    use_listeners(&reducer.dispatcher());
    use_effect_with(reducer.theme, |theme| browser::set_theme(*theme));
    use_effect_with(reducer.locale, |locale| browser::set_locale(*locale));
    use_effect_with(reducer.chosen_theme, |chosen| browser::keep_theme(*chosen));
    let kept = use_mut_ref(|| true);
    use_effect_with(reducer.draft.clone(), {
        let dispatch = reducer.dispatcher();
        move |draft| {
            let was = kept.replace(keep::draft(draft.as_deref()));
            if was && !*kept.borrow() {
                dispatch.dispatch(Action::told(t(keys::DRAFT_TOO_LONG)));
            }
        }
    });
    use_effect_with(reducer.changes, |changes| {
        if *changes > 0 {
            browser::forget_link();
        }
    });
    use_effect_with(shared.state.model.title.clone(), |title| {
        browser::set_title(title)
    });
    use_effect_with(reducer.waiting.len(), {
        let dispatch = reducer.dispatcher();
        move |waiting| {
            if *waiting > 0 {
                browser::after_paint(move || dispatch.dispatch(Action::Begin));
            }
        }
    });
    // Yew may spread a render over several tasks, so a timer can fire before the element exists.
    // An effect of the root runs after all components below it have rendered.
    use_effect_with(reducer.focus.clone(), |selector| {
        if let Some(selector) = selector {
            ui::focus(selector);
        }
    });
    // Not in effects: a key press or a reload can come between the render and its effects.
    keyboard::remember(&shared.state);
    keep::changed(&shared.state.0, &shared.dispatch);
    let drops = drops(&shared, &over);
    let view = match shared.state.view {
        View::Stage => "view-stage",
        View::Snapshot => "view-snapshot",
        View::Run | View::Compare | View::Lessons | View::Prove => "view-compare",
    };
    html! {
        <>
            <a class="skip" href="#main">{ t(keys::SKIP) }</a>
            { Html::from_html_unchecked(AttrValue::Static(include_str!("../../../assets/icons.svg"))) }
            <div class={classes!("app", view, browser::asked("embed").map(|_| "embed"))} ondragover={drops.over} ondragleave={drops.leave} ondrop={drops.dropped}>
                { header::header(&shared) }
                if shared.state.view == View::Stage {
                    { editors::rail(&shared) }
                }
                // Always there: what somebody types in them outlives a look at another view.
                { editors::editors(&shared) }
                {
                    match shared.state.view {
                        // What they have drawn and kept is in one language.
                        View::Snapshot => html! { <key={shared.state.locale.tag()}>{ snapshot::snapshot(&shared) }</> },
                        View::Run => html! { <Running key={shared.state.locale.tag()} ..shared.clone() /> },
                        View::Lessons => html! { <Lessons key={shared.state.locale.tag()} ..shared.clone() /> },
                        View::Compare => html! { <Compare key={shared.state.locale.tag()} ..shared.clone() /> },
                        View::Prove => html! { <Prove key={shared.state.locale.tag()} ..shared.clone() /> },
                        View::Stage => html! {
                            <>
                                { stage::stage(&shared) }
                                <selection::Selection ..shared.clone() />
                                { selection::peek(&shared) }
                                <timeline::TimelinePanel ..shared.clone() />
                            </>
                        },
                    }
                }
            </div>
            if *over {
                <div class="drop">{ t(keys::DROP_HERE) }<small>{ t(keys::NOTHING_SENT) }</small></div>
            }
            if shared.state.reading.is_some() {
                { snapshot::progress(&shared) }
            }
            if !shared.state.waiting.is_empty() {
                <div class="prog" role="status">{ say(keys::WORKING).count("count", shared.state.scene.0.chips.len() as u64).text() }</div>
            }
            if shared.state.help {
                <Help ..shared.clone() />
            }
            if shared.state.menu == Some(Menu::Palette) {
                <Palette ..shared.clone() />
            }
        </>
    }
}

/// Listens to the browser for as long as the page is open.
///
/// With the first picture and not in an effect after it: effects come when the browser had its turn,
/// and a key that is pressed in between would be lost.
#[hook]
fn use_listeners(dispatch: &UseReducerDispatcher<State>) {
    use_mut_ref(|| {
        address_listener(dispatch.clone());
        browser::follow_system(dispatch.clone());
        paste_listener(dispatch.clone());
        keyboard_listener(dispatch.clone());
    });
}

/// The notice bar: an error is spoken at once.
pub fn notice(shared: &Shared) -> Html {
    let notice = shared.state.notice.as_ref();
    html! {
        <div role="alert" class={classes!("alert", notice.is_some_and(|n| !n.error).then_some("info"))} hidden={notice.is_none()}>
            if let Some(Notice { error, text }) = notice {
                { ui::icon(if *error { "err" } else { "info" }) }
                <span>{ text }</span>
                <button class="btn sm icon ghost" aria-label={t(keys::CLOSE)} onclick={shared.on(Action::Notice(None))}>{ ui::icon("x") }</button>
            }
        </div>
    }
}

/// A link that is pasted over the address of an open page is played like one in a new page.
fn address_listener(dispatch: UseReducerDispatcher<State>) {
    EventListener::new(&gloo::utils::window(), "hashchange", move |_| {
        let dispatch = dispatch.clone();
        wasm_bindgen_futures::spawn_local(async move {
            if let Some(asked) = open::asked().await {
                dispatch.dispatch(asked.unwrap_or_else(Action::failed));
            }
        });
    })
    .forget();
}

/// What is pasted outside of a field is opened.
fn paste_listener(dispatch: UseReducerDispatcher<State>) {
    EventListener::new(&gloo::utils::document(), "paste", move |event| {
        let target = event.target().and_then(|target| target.dyn_into().ok());
        let taken = event.default_prevented() || target.as_ref().is_some_and(keyboard::types);
        if let (false, Some(event)) = (taken, event.dyn_ref()) {
            open::pasted(event, &dispatch);
        }
    })
    .forget();
}

fn keyboard_listener(dispatch: UseReducerDispatcher<State>) {
    let document = gloo::utils::document();
    let options = gloo::events::EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&document, "keydown", options, move |event| {
        if let Some(event) = event.dyn_ref::<web_sys::KeyboardEvent>() {
            keyboard::pressed(event, &dispatch);
        }
    })
    .forget();
}

struct Drops {
    over: Callback<DragEvent>,
    leave: Callback<DragEvent>,
    dropped: Callback<DragEvent>,
}

fn drops(shared: &Shared, over: &UseStateHandle<bool>) -> Drops {
    let (show, hide, end) = (over.setter(), over.setter(), over.setter());
    let dispatch = shared.dispatch.clone();
    Drops {
        over: Callback::from(move |event: DragEvent| {
            event.prevent_default();
            show.set(true);
        }),
        leave: Callback::from(move |event: DragEvent| {
            if event.related_target().is_none() {
                hide.set(false);
            }
        }),
        dropped: Callback::from(move |event: DragEvent| {
            event.prevent_default();
            end.set(false);
            if let Some(items) = event.data_transfer().map(|transfer| transfer.items()) {
                open::dropped(&items, &dispatch);
            }
        }),
    }
}
