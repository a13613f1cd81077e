//! The way to the form of a request, from wherever a group is shown.

use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{keys, t};
use crate::app::state::Action;
use crate::widgets::ui;

/// What [`SendRequest`] gets.
#[derive(Clone, PartialEq, Properties)]
pub struct SendProps {
    /// What every component gets.
    pub shared: Shared,
}

/// A button that opens the form for the selected group.
#[component]
pub fn SendRequest(props: &SendProps) -> Html {
    html! {
        <button type="button" class="btn sm send" onclick={props.shared.on(Action::Sending(true))}>{ ui::icon("arrow") }{ t(keys::SEND_A_REQUEST) }</button>
    }
}
