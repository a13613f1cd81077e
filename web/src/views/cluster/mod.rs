//! The Cluster view.

use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ClusterProps {
    pub document: crate::app::document::Document,
    pub selection: Option<crate::app::route::Selection>,
    pub theme: crate::app::Theme,
    pub on_action: Callback<crate::app::document::DocumentAction>,
    pub options: crate::app::route::Options,
    pub on_navigate: Callback<crate::app::route::Navigation>,
    pub on_open: Callback<crate::app::Open>,
}

#[component]
pub fn ClusterView(_: &ClusterProps) -> Html {
    html! { <h1>{ "Cluster" }</h1> }
}
