//! The frame of a menu that hangs below its button: focus, arrow keys, and a click elsewhere.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{Key, t};
use crate::app::shell::keyboard;
use crate::app::state::Action;
use crate::widgets::ui;

/// What [`Popup`] gets.
#[derive(PartialEq, Properties)]
pub struct PopupProps {
    /// What every component gets.
    pub shared: Shared,
    /// Name of the menu.
    pub label: AttrValue,
    /// Where it hangs.
    #[prop_or_default]
    pub class: Classes,
    /// What stands above the items, e.g. a search field; it has the focus first.
    #[prop_or_default]
    pub above: Html,
    /// Groups of items.
    pub children: Html,
}

/// An open menu. Its items are elements with a role that starts with `menuitem`.
#[component]
pub fn Popup(props: &PopupProps) -> Html {
    let popup = use_node_ref();
    use_effect_with((), {
        let popup = popup.clone();
        move |()| {
            let before = gloo::utils::document().active_element();
            let first = popup.cast::<Element>().and_then(|popup| {
                let first = popup.query_selector("input, [role^=menuitem]");
                first.ok().flatten()
            });
            if let Some(first) = first {
                ui::focus_element(&first);
            }
            move || ui::focus_again(before)
        }
    });
    let onkeydown = {
        let (popup, dispatch) = (popup.clone(), props.shared.dispatch.clone());
        Callback::from(move |event: KeyboardEvent| {
            let Some(popup) = popup.cast::<Element>() else {
                return;
            };
            if event.key() == "Tab" {
                dispatch.dispatch(Action::Menu(None));
            } else if let Some(next) = next(&popup, &event) {
                event.prevent_default();
                ui::focus_element(&next);
            }
        })
    };
    html! {
        <>
            <div class="scrim" onclick={props.shared.on(Action::Menu(None))}></div>
            <div class={classes!("pop", props.class.clone())} ref={popup} {onkeydown}>
                { props.above.clone() }
                <div role="menu" aria-label={props.label.clone()}>{ props.children.clone() }</div>
            </div>
        </>
    }
}

/// What an item shows: its name, and what a person wants to know before choosing it.
pub fn words(icon: &'static str, name: Html, hint: Option<String>) -> Html {
    html! {
        <>{ ui::icon(icon) }<span>{ name }if let Some(hint) = hint { <i>{ hint }</i> }</span></>
    }
}

/// An item that does something and closes the menu.
pub fn item(
    shared: &Shared,
    icon: &'static str,
    name: Key,
    hint: Option<Key>,
    run: impl Fn(&Shared) + 'static,
) -> Html {
    let onclick = {
        let shared = shared.clone();
        Callback::from(move |_: MouseEvent| {
            shared.dispatch.dispatch(Action::Menu(None));
            run(&shared);
        })
    };
    html! {
        <button type="button" role="menuitem" tabindex="-1" key={name.id} {onclick}>{ words(icon, html! { {t(name)} }, hint.map(t)) }</button>
    }
}

fn next(popup: &Element, event: &KeyboardEvent) -> Option<Element> {
    let items = keyboard::elements(popup, "[role^=menuitem]:not(:disabled)");
    let target = event.target_dyn_into::<Element>();
    let at = items.iter().position(|item| Some(item) == target.as_ref());
    let last = items.len().checked_sub(1)?;
    let key = event.key();
    let to = match (key.as_str(), at) {
        ("ArrowDown", None) => 0,
        ("ArrowDown", Some(at)) => (at + 1) % items.len(),
        ("ArrowUp", None | Some(0)) => last,
        ("ArrowUp", Some(at)) => at - 1,
        ("Home", Some(_)) => 0,
        ("End", Some(_)) => last,
        (letter, Some(at)) if letter.chars().count() == 1 && !event.ctrl_key() => {
            // A letter goes to the search field, else to the next item that starts with it.
            if let Ok(Some(field)) = popup.query_selector("input") {
                ui::focus_element(&field);
                return None;
            }
            let starts = |item: &Element| {
                let text = item.dyn_ref::<web_sys::HtmlElement>()?.inner_text();
                Some(text.to_lowercase().starts_with(&letter.to_lowercase()))
            };
            let order = (at + 1..items.len()).chain(0..=at);
            let mut matching = order.filter(|at| items.get(*at).and_then(starts) == Some(true));
            matching.next()?
        }
        _ => return None,
    };
    items.get(to).cloned()
}
