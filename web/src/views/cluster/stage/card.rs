//! A broker's card.

use std::sync::Arc;

use orrery_figure::Area;
use yew::prelude::*;

use crate::widgets::figure::use_area;

#[derive(PartialEq, Properties)]
pub struct CardProps {
    pub area: Area,
    pub id: Arc<str>,
    pub name: String,
    pub is_selected: bool,
    pub children: Html,
}

#[component]
pub fn Card(props: &CardProps) -> Html {
    let node = use_area(props.area);
    let class = classes!("figure-part", "cluster-card", props.is_selected.then_some("selected"),);
    html! {
        <div ref={node} {class} role="group" aria-label={props.name.clone()} data-broker={props.id.to_string()}>
            { props.children.clone() }
        </div>
    }
}
