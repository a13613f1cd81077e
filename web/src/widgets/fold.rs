//! A section that expands on request.

use yew::prelude::*;

use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct FoldProps {
    pub title: AttrValue,
    /// The initial state. A change of this prop also opens or closes the section.
    #[prop_or_default]
    pub open: bool,
    #[prop_or_default]
    pub on_toggle: Callback<bool>,
    /// Mounted only while the section is open.
    #[prop_or_default]
    pub children: Html,
}

/// A disclosure button and its content.
#[component]
pub fn Fold(props: &FoldProps) -> Html {
    let (is_open, onclick) = use_fold(props.open, props.on_toggle.clone());
    html! {
        <div class="fold">
            <button type="button" class="fold-title" aria-expanded={is_open.to_string()} {onclick}>
                { ui::icon("chevr") }{ &props.title }
            </button>
            if is_open { <div class="fold-body">{ props.children.clone() }</div> }
        </div>
    }
}

/// Looks like a [`Fold`]. Its content is always in the page, so the browser can find and print it.
pub fn disclosure(title: Html, content: Html) -> Html {
    html! { <details><summary class="fold-title">{ ui::icon("chevr") }{ title }</summary>{ content }</details> }
}

/// Whether a section is open, and the handler of its button.
#[hook]
pub fn use_fold(open: bool, on_toggle: Callback<bool>) -> (bool, Callback<MouseEvent>) {
    let is_open = use_state_eq(|| open);
    use_effect_with((open, is_open.setter()), |(open, is_open)| is_open.set(*open));
    let (setter, next) = (is_open.setter(), !*is_open);
    let onclick = on_toggle.reform(move |_| {
        setter.set(next);
        next
    });
    (*is_open, onclick)
}
