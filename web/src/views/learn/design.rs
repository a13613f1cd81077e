//! An argument of kaas' design in the list: its conclusion, and the comparison that shows it.

use orrery::analysis::answer::Answer;
use orrery::content::BuiltIn;
use yew::prelude::*;

use super::picture::use_picture;
use crate::app::messages::{keys, locale, t};
use crate::app::route::Navigation;

#[derive(PartialEq, Properties)]
pub struct ArgumentProps {
    pub built_in: BuiltIn,
    pub onclick: Callback<MouseEvent>,
}

#[component]
pub fn Argument(ArgumentProps { built_in, onclick }: &ArgumentProps) -> Html {
    // The first comparison makes the point, unless the setup already compares.
    let (picture, is_pending) = use_picture(*built_in, |steps| {
        steps
            .iter()
            .position(|step| step.run_count() > 1)
            .filter(|index| *index > 0)
    });
    html! {
        <li class="card" aria-busy={is_pending.to_string()}>
            <h2><button type="button" class="link" {onclick}>{ built_in.title(locale()) }</button></h2>
            { picture }
        </li>
    }
}

/// Leads to the walkthrough of erased offsets, if the answer concerns them.
pub fn erasure_link(answer: &Answer, on_navigate: &Callback<Navigation>) -> Html {
    let onclick = on_navigate.reform(|_| Navigation::Present(Some("design-lazy-takeover")));
    html! { if answer.can_erase_offsets { <button type="button" class="link" {onclick}>{ t(keys::STORY_ERASURE) }</button> } }
}
