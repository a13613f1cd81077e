//! Animates named groups from their previous position to the new one.

use std::collections::BTreeMap;

use js_sys::{Function, JSON};
use orrery::session::Scene;
use serde_json::json;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::platform::{browser, dom};
use crate::widgets::same::SameArc;

/// Returns the reference for the element that holds the cards.
#[hook]
pub fn use_travel(scene: SameArc<Scene>) -> NodeRef {
    let cards = use_node_ref();
    // During a render, the document still shows the previous scene.
    let previous = use_memo(scene.clone(), |_| positions(&cards));
    use_effect_with((scene, cards.clone()), move |(_, cards)| {
        let current = positions(cards);
        keep_focus(&previous, &current);
        if !browser::prefers("(prefers-reduced-motion: reduce)") {
            animate_changes(&previous, &current);
        }
    });
    cards
}

/// A group's element and its layout position, which running animations do not affect.
struct Position {
    element: HtmlElement,
    has_focus: bool,
    x: i32,
    y: i32,
}

fn positions(cards: &NodeRef) -> BTreeMap<String, Position> {
    let chips = cards
        .cast()
        .map(|cards| dom::elements(&cards, "[data-group]"))
        .unwrap_or_default();
    let position = |chip: Element| {
        let id = chip.get_attribute("data-group")?;
        let element: HtmlElement = chip.dyn_into().ok()?;
        let card: HtmlElement = element.offset_parent()?.dyn_into().ok()?;
        Some((
            id,
            Position {
                x: card.offset_left() + element.offset_left(),
                y: card.offset_top() + element.offset_top(),
                has_focus: element.matches(":focus") == Ok(true),
                element,
            },
        ))
    };
    chips.into_iter().filter_map(position).collect()
}

/// The keyboard focus follows a group to its new card.
fn keep_focus(previous: &BTreeMap<String, Position>, current: &BTreeMap<String, Position>) {
    let focused = previous.iter().find(|(_, position)| position.has_focus);
    if let Some(position) = focused.and_then(|(id, _)| current.get(id))
        && dom::find(":focus").is_none()
    {
        // Not deferred: with reduced motion, the next scene replaces this element in the same task.
        dom::focus_element(&position.element);
    }
}

fn animate_changes(previous: &BTreeMap<String, Position>, current: &BTreeMap<String, Position>) {
    let pairs = current
        .iter()
        .filter_map(|(id, to)| Some((previous.get(id)?, to)));
    let mut delay_ms = 0;
    for (from, to) in pairs.filter(|(from, to)| (from.x, from.y) != (to.x, to.y)) {
        // A group gets a new element when it changes cards. The others only make room.
        if from.element == to.element {
            let _ = animate(from, to, SHIFT_MS, 0);
        } else {
            let _ = animate(from, to, TRAVEL_MS, delay_ms);
            delay_ms = (delay_ms + STAGGER_MS).min(TRAVEL_MS);
        }
    }
}

/// Calls `Element.animate`, which `web-sys` offers only as an unstable API.
fn animate(
    from: &Position,
    to: &Position,
    duration_ms: u32,
    delay_ms: u32,
) -> Result<JsValue, JsValue> {
    let frames =
        json!({ "translate": [format!("{}px {}px", from.x - to.x, from.y - to.y), "0 0"] });
    let options = json!({ "duration": duration_ms, "delay": delay_ms, "fill": "backwards", "composite": "add", "easing": "ease-in-out" });
    let animate: Function = dom::property(&to.element, "animate").dyn_into()?;
    animate.call2(
        &to.element,
        &JSON::parse(&frames.to_string())?,
        &JSON::parse(&options.to_string())?,
    )
}

const TRAVEL_MS: u32 = 700;
const SHIFT_MS: u32 = 300;
const STAGGER_MS: u32 = 70;
