//! The selected group's coordinator and state diagram, beside its sequence diagram.

use std::sync::Arc;

use orrery_figure::Frame;
use orrery_figure::group::{GroupState, draw_coordinator};
use yew::prelude::*;

use crate::app::messages::locale;
use crate::views::cluster::stage::RunState;
use crate::widgets::figure;
use crate::widgets::same::Same;

const WIDTH: i32 = 360;

#[derive(PartialEq, Properties)]
pub struct StatesProps {
    pub run: RunState,
    pub group: Arc<str>,
}

#[component]
pub fn States(StatesProps { run, group }: &StatesProps) -> Html {
    let state = GroupState::new(run.simulation().clone(), run.events(), group).in_phase_of(run);
    let frame = Frame { width: WIDTH, height: 0, locale: locale() };
    let drawn = Same::new(draw_coordinator(&state, frame, run.simulation().now()));
    html! { <div class="sequence-states">{ figure::drawing(&drawn, &|_, _| None) }</div> }
}
