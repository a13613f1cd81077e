//! The Plan view.

use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct PlanProps {
    pub document: crate::app::document::Document,
    pub on_action: Callback<crate::app::document::DocumentAction>,
    pub options: crate::app::route::Options,
    pub on_navigate: Callback<crate::app::route::Navigation>,
    pub on_open: Callback<crate::app::Open>,
}

#[component]
pub fn PlanView(_: &PlanProps) -> Html {
    html! { <h1>{ "Plan" }</h1> }
}
