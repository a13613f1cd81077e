//! The figure of what waits for a broker, for one copy and for two.

use orrery_analysis::overview::Blockage;
use orrery_pictures::blockage;
use yew::prelude::*;

use crate::widgets::figure::use_drawing;

pub fn mechanism(blockages: &[Blockage]) -> Html {
    html! { if !blockages.is_empty() { <Mechanism blockages={blockages.to_vec()} /> } }
}

#[derive(PartialEq, Properties)]
struct MechanismProps {
    blockages: Vec<Blockage>,
}

#[component]
fn Mechanism(props: &MechanismProps) -> Html {
    use_drawing(
        props.blockages.clone(),
        |frame, all| blockage::draw(frame, all).unwrap_or_default(),
        &|_, _| None,
    )
}
