//! The scenario menu: examples, earlier sessions, and what can be done with the present one.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::app::Shared;
use crate::app::examples::{self, EXAMPLES, Example};
use crate::app::keep::{self, Kept};
use crate::app::messages::{keys, say, t};
use crate::app::model::Model;
use crate::app::state::Action;
use crate::platform::browser;
use crate::widgets::menu::{Popup, item, words};
use crate::widgets::ui;

/// The menu.
#[component]
pub fn Scenarios(shared: &Shared) -> Html {
    let wanted = use_state(String::new);
    let renames = use_state(|| false);
    if *renames {
        return html! { <Rename ..shared.clone() /> };
    }
    let words: Vec<String> = wanted.split_whitespace().map(str::to_lowercase).collect();
    let fits = |text: &str| {
        let text = text.to_lowercase();
        words.iter().all(|word| text.contains(word.as_str()))
    };
    let examples = EXAMPLES.iter().enumerate();
    let examples =
        examples.filter(|(_, example)| fits(&format!("{} {}", t(example.title), t(example.hint))));
    let kept = keep::others().into_iter().filter(|kept| fits(&kept.title));
    let kept: Vec<Kept> = kept.collect();
    let oninput = {
        let wanted = wanted.setter();
        Callback::from(move |event: InputEvent| {
            let input = event.target_dyn_into::<HtmlInputElement>();
            wanted.set(input.map(|input| input.value()).unwrap_or_default());
        })
    };
    let above = html! {
        <label class="field">{ ui::icon("search") }<input type="search" value={(*wanted).clone()} placeholder={t(keys::FIND_SCENARIO)} aria-label={t(keys::FIND_SCENARIO)} {oninput} /></label>
    };
    let rename = {
        let renames = renames.setter();
        Callback::from(move |_: MouseEvent| renames.set(true))
    };
    html! {
        <Popup shared={shared.clone()} label={t(keys::SCENARIO)} {above}>
            <div role="group" aria-label={t(keys::EXAMPLES)} key="examples">
                <h6 aria-hidden="true">{ t(keys::EXAMPLES) }</h6>
                { for examples.map(|(at, example)| choice(shared, at, example)) }
            </div>
            if !kept.is_empty() {
                <div role="group" aria-label={t(keys::EARLIER)} key="earlier">
                    <h6 aria-hidden="true">{ t(keys::EARLIER) }</h6>
                    { for kept.into_iter().map(|kept| earlier(shared, kept)) }
                </div>
            }
            if words.is_empty() {
                <div role="group" aria-label={t(keys::THIS_SCENARIO)} key="own">
                    <hr aria-hidden="true" />
                    { item(shared, "plus", keys::NEW_SCENARIO, Some(keys::NEW_SCENARIO_HINT), new) }
                    { item(shared, "open", keys::OPEN_SCENARIO, Some(keys::OPEN_SCENARIO_HINT), |_| browser::click("#scenario")) }
                    { item(shared, "copy", keys::DUPLICATE, Some(keys::DUPLICATE_HINT), duplicate) }
                    <button type="button" role="menuitem" tabindex="-1" key="rename" onclick={rename}>{ self::words("file", html! { {t(keys::RENAME)} }, None) }</button>
                </div>
            }
        </Popup>
    }
}

fn choice(shared: &Shared, at: usize, example: &Example) -> Html {
    let title = t(example.title);
    let on = *shared.state.model.title == *title;
    let onclick = {
        let dispatch = shared.dispatch.clone();
        Callback::from(move |_: MouseEvent| {
            dispatch.dispatch(Action::Menu(None));
            examples::open(at, &dispatch);
        })
    };
    let icon = if on { "check" } else { "stage" };
    html! {
        <button type="button" role="menuitemradio" aria-checked={on.to_string()} tabindex="-1" key={example.title.id} {onclick}>{ words(icon, html! { {title} }, Some(t(example.hint))) }</button>
    }
}

fn earlier(shared: &Shared, kept: Kept) -> Html {
    let title = ui::name(&kept.title);
    let key = kept.slot.clone();
    let hint = say(keys::STEP_COUNT).count("count", kept.steps).text();
    let onclick = {
        let dispatch = shared.dispatch.clone();
        Callback::from(move |_: MouseEvent| {
            dispatch.dispatch(Action::Menu(None));
            for action in keep::reopen(kept.clone()) {
                dispatch.dispatch(action);
            }
        })
    };
    html! {
        <button type="button" role="menuitem" tabindex="-1" {key} {onclick}>{ words("undo", title, Some(hint)) }</button>
    }
}

fn new(shared: &Shared) {
    let empty = Model::empty(&t(keys::NEW_SCENARIO));
    shared.dispatch.dispatch(match empty {
        Ok(model) => Action::Played(Rc::new(model)),
        Err(error) => Action::failed(error),
    });
}

fn duplicate(shared: &Shared) {
    let title = say(keys::COPY_OF).name("title", &shared.state.model.title);
    shared.dispatch.dispatch(Action::Duplicate(title.text()));
}

/// The field for another title, in place of the menu.
#[component]
fn Rename(shared: &Shared) -> Html {
    let field = use_node_ref();
    use_effect_with((), {
        let field = field.clone();
        move |()| {
            if let Some(field) = field.cast::<HtmlInputElement>() {
                let _ = field.focus();
                field.select();
            }
        }
    });
    let onsubmit = {
        let (field, dispatch) = (field.clone(), shared.dispatch.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(field) = field.cast::<HtmlInputElement>() {
                // One line, as the format has it.
                let title = field.value();
                let words: Vec<&str> = title.split_whitespace().collect();
                if !words.is_empty() {
                    dispatch.dispatch(Action::Rename(words.join(" ")));
                }
            }
            dispatch.dispatch(Action::Menu(None));
            ui::focus(".scen");
        })
    };
    html! {
        <>
            <div class="scrim" onclick={shared.on(Action::Menu(None))}></div>
            <form class="pop" {onsubmit}>
                <label class="field"><input ref={field} maxlength="300" value={shared.state.model.title.to_string()} aria-label={t(keys::TITLE)} /></label>
                <button class="btn primary">{ t(keys::RENAME) }</button>
            </form>
        </>
    }
}
