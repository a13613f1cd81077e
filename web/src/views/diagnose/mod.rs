//! The Diagnose view.

use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct DiagnoseProps {}

#[component]
pub fn DiagnoseView(_: &DiagnoseProps) -> Html {
    html! { <h1>{ "Diagnose" }</h1> }
}
