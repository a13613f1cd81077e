//! The right column: what is selected, explained by the inspector.

use orrery::assignment::Health;
use orrery::ownership::Tier;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::{chip, inspector, several};
use crate::app::Shared;
use crate::app::messages::{Say, keys, say, t};
use crate::app::state::{Action, Selected};
use crate::views::cluster::model::scene::{Chip, Scene};
use crate::widgets::ui;

/// The right column.
#[component]
pub fn Selection(shared: &Shared) -> Html {
    let state = &shared.state;
    let selected = state.selected.is_some();
    let is_sheet = state.sheet && selected;
    use_focus_back(state.selected.clone());
    use_effect_with(is_sheet, |is_sheet| {
        if *is_sheet {
            ui::focus("#insp");
        }
    });
    let body = match &state.selected {
        Some(Selected::Several(_)) => several::several(shared),
        Some(_) => inspector::inspector(shared),
        None => nothing(),
    };
    html! {
        <aside id="insp" class={classes!("insp", is_sheet.then_some("sheet"))} aria-label={t(keys::INSPECTOR)} tabindex="-1">
            { body }
        </aside>
    }
}

/// When the inspector closes and takes the focus with it, the focus returns to where it came from.
#[hook]
fn use_focus_back(selected: Option<Selected>) {
    let origin = use_mut_ref(|| None::<(Selected, Option<Element>)>);
    use_effect_with(selected, move |selected| {
        let focused = gloo::utils::document().active_element();
        let is_inside = |element: &Element| element.closest("#insp").ok().flatten().is_some();
        let Some(selected) = selected else {
            let is_lost =
                focused.is_none_or(|element| is_inside(&element) || element.tag_name() == "BODY");
            if let (Some((selected, from)), true) = (origin.take(), is_lost) {
                let still_there = from.filter(|element| element.is_connected());
                if let Some(element) = still_there.or_else(|| on_stage(&selected)) {
                    ui::focus_element(&element);
                }
            }
            return;
        };
        let from = focused.filter(|element| !is_inside(element) && element.tag_name() != "BODY");
        *origin.borrow_mut() = Some((selected.clone(), from));
    });
}

/// The chip of a group or the name of a broker on its card. Ids are arbitrary, so none is put into a selector.
fn on_stage(selected: &Selected) -> Option<Element> {
    let (selector, attribute, id) = match selected {
        Selected::Group(id) => (".chip:not(.gh):not(.gone)", "data-group", id),
        Selected::Broker(id) => ("[data-broker]", "data-broker", id),
        Selected::Several(_) => return None,
    };
    let all = gloo::utils::document().query_selector_all(selector).ok()?;
    let mut elements = (0..all.length()).filter_map(|at| all.get(at)?.dyn_into::<Element>().ok());
    let found = elements.find(|element| element.get_attribute(attribute).as_deref() == Some(id))?;
    match selected {
        Selected::Group(_) => Some(found),
        Selected::Broker(_) => found.query_selector(".name").ok().flatten(),
        Selected::Several(_) => None,
    }
}

/// On a phone: what is selected, and the way to its explanation.
pub fn peek(shared: &Shared) -> Html {
    let state = &shared.state;
    let scene = &state.scene.0;
    let Some(selected) = state.selected.as_ref().filter(|_| !state.sheet) else {
        return Html::default();
    };
    let (id, pill, sentence) = match selected {
        Selected::Group(id) => {
            let chip = scene.chip(id);
            let pill = chip.map(|chip| html! { <span class="pill accent">{ ui::icon(ui::state_icon(chip.state)) }{ chip::state_words(chip) }</span> });
            (
                id,
                pill,
                chip.map_or_else(
                    || say(keys::GONE_AT_THIS_STEP),
                    |chip| in_short(chip, scene),
                ),
            )
        }
        Selected::Broker(id) => {
            let card = scene.card(id);
            let pill = card.map(|card| ui::health_pill(card.health));
            let count = card.map_or(0, |card| card.entries + card.hashed);
            (id, pill, say(keys::PEEK_BROKER).count("count", count))
        }
        // They are chosen by drawing a frame, for which a phone has no room.
        Selected::Several(_) => return Html::default(),
    };
    html! {
        <button type="button" class="peek" aria-expanded="false" aria-controls="insp" onclick={shared.on(Action::Sheet(true))}>
            <span class="grab"></span>
            <span class="pk"><b class="mono">{ ui::name(id) }</b>{ pill }</span>
            <span class="pk2">{ sentence.html() }{ " " }<span class="dim">{ t(keys::PEEK_MORE) }</span></span>
        </button>
    }
}

/// The argument in one line.
fn in_short(chip: &Chip, scene: &Scene) -> Say {
    let Some(broker) = &chip.coordinator else {
        return say(keys::TIER_NONE);
    };
    if chip.tier == Tier::Explicit {
        return say(keys::PEEK_ENTRY).name("broker", broker);
    }
    let home = scene.cards.iter().find(|card| card.slot == chip.slot);
    match home.and_then(|home| Some((home, home.row.filter(|row| *row != Health::Alive)?))) {
        Some((home, row)) => say(keys::PEEK_ALTERNATE)
            .name("home", &home.id)
            .name("health", row.as_str()),
        None => say(keys::PEEK_HASH),
    }
    .count("slot", chip.slot.unwrap_or_default())
    .name("broker", broker)
}

fn nothing() -> Html {
    html! {
        <div class="empty">
            <p>{ t(keys::SELECT_SOMETHING) }</p>
            <p class="dim"><kbd>{ "/" }</kbd>{ " " }{ t(keys::KEY_FIND) }</p>
            <p class="dim"><kbd>{ "↑" }</kbd>{ " " }<kbd>{ "↓" }</kbd>{ " " }<kbd>{ "Enter" }</kbd>{ " " }{ t(keys::KEY_SELECT) }</p>
            <p class="dim"><kbd>{ "?" }</kbd>{ " " }{ t(keys::KEY_HELP) }</p>
        </div>
    }
}
