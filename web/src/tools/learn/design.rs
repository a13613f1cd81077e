//! An argument of kaas' design in the list: its conclusion, and the comparison that shows it.

use orrery_content::BuiltIn;
use yew::prelude::*;

use super::picture::use_picture;
use crate::app::messages::locale;

#[derive(PartialEq, Properties)]
pub struct ArgumentProps {
    pub built_in: BuiltIn,
    pub onclick: Callback<MouseEvent>,
}

#[component]
pub fn Argument(ArgumentProps { built_in, onclick }: &ArgumentProps) -> Html {
    // The first comparison makes the point, unless the setup already compares.
    let (picture, is_pending) = use_picture(*built_in, |steps| {
        steps.iter().position(|step| step.run_count() > 1).filter(|index| *index > 0)
    });
    html! {
        <li class="card" aria-busy={is_pending.to_string()}>
            <h2><button type="button" class="link" {onclick}>{ built_in.title(locale()) }</button></h2>
            { picture }
        </li>
    }
}
