//! The key sheet: a dialog that takes the focus and gives it back.

use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::keyboard::KEYS;
use crate::app::Shared;
use crate::app::messages::{Key, keys, t};
use crate::app::state::{Action, Theme};
use crate::widgets::ui;

/// The key sheet.
#[component]
pub fn Help(shared: &Shared) -> Html {
    let sheet = use_node_ref();
    use_effect_with((), {
        let sheet = sheet.clone();
        move |()| {
            let before = gloo::utils::document().active_element();
            if let Some(sheet) = sheet.cast::<web_sys::Element>() {
                ui::focus_element(&sheet);
            }
            move || ui::focus_again(before)
        }
    });
    let close = shared.on(Action::Help(false));
    // The focus stays inside while the dialog is open.
    let onkeydown = {
        let sheet = sheet.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Tab" {
                event.prevent_default();
                cycle(&sheet, event.shift_key());
            }
        })
    };
    let letters = shared.state.letters;
    let chosen = shared.state.chosen_theme;
    let theme = |theme: Option<Theme>, label: Key| {
        let on = (chosen == theme).to_string();
        html! { <button type="button" role="radio" aria-checked={on} onclick={shared.on(Action::Theme(theme))}>{ t(label) }</button> }
    };
    html! {
        <div class="modal">
            <div class="veil" onclick={close.clone()}></div>
            <div class="sheet" ref={sheet} role="dialog" aria-modal="true" aria-label={t(keys::KEYS)} tabindex="-1" {onkeydown}>
                <h2>{ t(keys::KEYS) }<button class="btn sm ghost icon" aria-label={t(keys::CLOSE)} onclick={close}>{ ui::icon("x") }</button></h2>
                <div class="keys">
                    { for KEYS.iter().map(|(title, bindings)| html! {
                        <section key={title.id}>
                            <h3>{ t(*title) }</h3>
                            <dl>{ for bindings.iter().map(|binding| html! {
                                <div key={binding.label.id}><dt>{ t(binding.label) }</dt><dd>{ for binding.keys.iter().map(|key| html! { <kbd>{ *key }</kbd> }) }</dd></div>
                            }) }</dl>
                        </section>
                    }) }
                </div>
                <div class="row settings">
                    <button class="btn sm" aria-pressed={letters.to_string()} onclick={shared.on(Action::Letters(!letters))}>
                        { t(if letters { keys::LETTERS_OFF } else { keys::LETTERS_ON }) }
                    </button>
                    <span class="seg" role="radiogroup" aria-label={t(keys::THEME)}>
                        { theme(None, keys::THEME_SYSTEM) }
                        { theme(Some(Theme::Light), keys::THEME_LIGHT) }
                        { theme(Some(Theme::Dark), keys::THEME_DARK) }
                    </span>
                </div>
                <p class="hint">{ t(keys::NOTHING_SENT) }</p>
            </div>
        </div>
    }
}

fn cycle(sheet: &NodeRef, back: bool) {
    let Some(sheet) = sheet.cast::<web_sys::Element>() else {
        return;
    };
    let Ok(buttons) = sheet.query_selector_all("button") else {
        return;
    };
    let active = gloo::utils::document().active_element();
    let count = buttons.length();
    let at = (0..count).find(|at| {
        let node = buttons
            .get(*at)
            .and_then(|node| node.dyn_into::<web_sys::Element>().ok());
        node.is_some() && node == active
    });
    let next = match (at, back) {
        (None, _) => 0,
        (Some(at), false) => (at + 1) % count,
        (Some(at), true) => (at + count - 1) % count,
    };
    if let Some(button) = buttons
        .get(next)
        .and_then(|node| node.dyn_into::<web_sys::Element>().ok())
    {
        ui::focus_element(&button);
    }
}
