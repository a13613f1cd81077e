//! What was done, step by step: a click goes there.

use yew::prelude::*;

use super::rows::Rows;
use crate::app::messages::{keys, say, t};
use crate::app::state::Action;
use crate::app::{Shared, model};
use crate::widgets::ui;

/// The steps.
pub fn steps(shared: &Shared) -> Html {
    let count = shared.state.model.len() + 1;
    let row = {
        let shared = shared.clone();
        Callback::from(move |number| step(&shared, number))
    };
    html! {
        <div class="list">
            <header><h2>{ t(keys::STEPS) }</h2><b>{ orrery::base::messages::grouped(count as u64 - 1) }</b></header>
            <Rows class="stepl" label={t(keys::STEPS)} {count} undone={count} at={shared.state.model.cursor()} {row} />
        </div>
    }
}

fn step(shared: &Shared, number: usize) -> Html {
    let model = &shared.state.model;
    let before = number.checked_sub(1);
    let edit = before.and_then(|at| Some(&model.steps().get(at)?.edit));
    let moved = before.map_or(0, |at| model.moved_in(at));
    let present = model.cursor();
    let class = match number.cmp(&present) {
        std::cmp::Ordering::Less => "",
        std::cmp::Ordering::Equal => "now",
        std::cmp::Ordering::Greater => "later",
    };
    html! {
        <li key={number} {class}>
            <button type="button" tabindex="-1" aria-current={(number == present).then_some("step")} onclick={shared.on(Action::Seek(number))}>
                <span class="t">{ number }</span>
                { ui::icon(edit.map_or("stage", model::icon)) }
                <span class="x">{ edit.map_or_else(|| say(keys::START), model::sentence).html() }</span>
                if moved > 0 { <span class="m">{ say(keys::MOVES).count("count", moved as u64).text() }</span> }
            </button>
        </li>
    }
}
