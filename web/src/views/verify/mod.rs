//! The Verify view.

use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct VerifyProps {
    pub options: crate::app::route::Options,
    pub on_navigate: Callback<crate::app::route::Navigation>,
    pub on_open: Callback<crate::app::Open>,
}

#[component]
pub fn VerifyView(_: &VerifyProps) -> Html {
    html! { <h1>{ "Verify" }</h1> }
}
