//! The Learn view.

use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct LearnProps {
    pub document: crate::app::document::Document,
    pub lesson: Option<AttrValue>,
    pub cluster: Html,
    pub on_action: Callback<crate::app::document::DocumentAction>,
    pub options: crate::app::route::Options,
    pub on_navigate: Callback<crate::app::route::Navigation>,
    pub on_open: Callback<crate::app::Open>,
}

#[component]
pub fn LearnView(_: &LearnProps) -> Html {
    html! { <h1>{ "Learn" }</h1> }
}
