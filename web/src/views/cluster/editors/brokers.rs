//! Brokers: who is there, who joins, who leaves for good.

use orrery::assignment::Health;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{Open, summary};
use crate::app::Shared;
use crate::app::messages::{keys, say, t};
use crate::app::model::UserCommand;
use crate::app::state::Action;
use crate::views::cluster::model::scene::Card;
use crate::widgets::ui;

/// The section.
#[component]
pub fn Brokers(props: &Open) -> Html {
    let shared = &props.shared;
    let cards = &shared.state.scene.0.cards;
    let id = use_node_ref();
    let next = shared.state.model.next_broker();
    let onsubmit = {
        let (id, dispatch, next) = (id.clone(), shared.dispatch.clone(), next.clone());
        let model = shared.state.model.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(input) = id.cast::<HtmlInputElement>() {
                let name = Some(input.value())
                    .filter(|name| !name.is_empty())
                    .unwrap_or_else(|| next.clone());
                // What is refused stays in the field.
                if model
                    .clone()
                    .push(UserCommand::Add(name.clone()), false)
                    .is_ok()
                {
                    input.set_value("");
                }
                dispatch.dispatch(Action::Do(UserCommand::Add(name)));
            }
        })
    };
    let alive = cards
        .iter()
        .filter(|card| card.health == Health::Alive)
        .count();
    let meta = say(keys::BROKERS_META)
        .count("count", cards.len() as u64)
        .count("alive", alive as u64)
        .text();
    html! {
        <details class="sec" open={props.open}>
            { summary(t(keys::BROKERS), html! { {meta} }) }
            <div class="body">
                { for cards.iter().map(|card| row(shared, card)) }
                <form class="addrow" {onsubmit}>
                    <label class="field"><input ref={id} placeholder={next} aria-label={t(keys::NEW_BROKER)} /></label>
                    <button class="btn sm">{ ui::icon("plus") }{ t(keys::ADD_BROKER) }</button>
                </form>
            </div>
        </details>
    }
}

fn row(shared: &Shared, card: &Card) -> Html {
    let remove = say(keys::REMOVE_BROKER).name("broker", &card.id).text();
    html! {
        <div class="brow" key={card.id.to_string()}>
            { ui::slot_number(card.slot, "sm") }
            <b title={card.id.to_string()}>{ ui::name(&card.id) }</b>
            { ui::health_pill(card.health) }
            <button class="btn sm icon ghost" title={remove.clone()} aria-label={remove}
                onclick={shared.on(Action::Do(UserCommand::Remove(card.id.clone())))}>{ ui::icon("x") }</button>
        </div>
    }
}
