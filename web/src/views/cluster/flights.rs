//! A group that moved flies from its old broker to the new one.

use std::collections::BTreeMap;

use js_sys::{Array, Function, Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;

use crate::app::shell::keyboard::elements;
use crate::widgets::ui;

/// Where the chip of each group was seen last: its broker, and the distance to the corner of the cards' box.
pub type Places = BTreeMap<String, (String, f64, f64)>;

/// Lets the chips fly that stand on another card than before. The rest is cut, and so is everything
/// where the style sheet gives moves no time: for those who want less motion. Returns after how many ms they have
/// landed, if any fly.
pub fn start(cards: &Element, places: &mut Places) -> Option<u32> {
    let corner = cards.get_bounding_client_rect();
    let mut flying = 0;
    let mut now = Places::new();
    let time = duration(cards);
    for chip in elements(cards, ".chip.e,.chip.h") {
        let card = chip.closest("[data-broker]").ok().flatten();
        let broker = card.and_then(|card| card.get_attribute("data-broker"));
        let (Some(broker), Some(group)) = (broker, chip.get_attribute("data-group")) else {
            continue;
        };
        let edge = chip.get_bounding_client_rect();
        let (x, y) = (edge.left() - corner.left(), edge.top() - corner.top());
        if let Some((before, old_x, old_y)) = places.get(&group)
            && *before != broker
            && flying < FLIGHTS_MAX
            && time > 0
        {
            flying += 1;
            let _ = fly(&chip, (old_x - x, old_y - y), time);
        }
        now.insert(group, (broker, x, y));
    }
    *places = now;
    (flying > 0).then_some(time + FRAMES_MS)
}

/// Milliseconds that a move takes.
fn duration(element: &Element) -> u32 {
    let style = gloo::utils::window()
        .get_computed_style(element)
        .ok()
        .flatten();
    let time = style.and_then(|style| style.get_property_value("--m-move").ok());
    let time = time.unwrap_or_default();
    let number = |text: &str| text.trim().parse().ok();
    time.trim()
        .strip_suffix("ms")
        .and_then(number)
        .unwrap_or_default()
}

fn fly(chip: &Element, (x, y): (f64, f64), time: u32) -> Result<JsValue, JsValue> {
    let object = |pairs: &[(&str, JsValue)]| {
        let object = Object::new();
        for (name, value) in pairs {
            Reflect::set(&object, &JsValue::from_str(name), value)?;
        }
        Ok::<_, JsValue>(object)
    };
    let start = format!("translate({}px,{}px)", ui::decimal(x), ui::decimal(y));
    let above = ("zIndex", JsValue::from(5));
    let frames = Array::of2(
        &object(&[("transform", JsValue::from_str(&start)), above.clone()])?.into(),
        &object(&[("transform", JsValue::from_str("none")), above])?.into(),
    );
    let options = object(&[
        ("duration", JsValue::from(time)),
        ("easing", JsValue::from_str("cubic-bezier(.45,.05,.15,1)")),
    ])?;
    let animate: Function = Reflect::get(chip, &JsValue::from_str("animate"))?.dyn_into()?;
    animate.call2(chip, &frames, &options)
}

/// A flight begins with the next frame.
const FRAMES_MS: u32 = 50;

/// Chips in flight at once.
const FLIGHTS_MAX: usize = 60;
