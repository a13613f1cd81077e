//! Small parts that every component uses.

use orrery::assignment::Health;
use orrery::ownership::Tier;
use web_sys::Element;
use yew::prelude::*;

use crate::app::messages::{keys, say, t};
use crate::app::names;

/// A pictogram of the sprite, for the eye only.
pub fn icon(name: &'static str) -> Html {
    icon_as(name, "")
}

/// The same with a class of its own.
pub fn icon_as(name: &'static str, class: &'static str) -> Html {
    html! {
        <svg class={classes!("ic", class)} aria-hidden="true"><use href={format!("#i-{name}")} /></svg>
    }
}

/// A name from user data, isolated from the direction of its surroundings.
pub fn name(id: &str) -> Html {
    html! { <bdi>{ names::shown(id) }</bdi> }
}

/// The slot of a broker in its square; `–` without a row.
pub fn slot_number(slot: Option<u32>, class: &'static str) -> Html {
    match slot {
        Some(slot) => {
            let title = say(keys::SLOT).count("slot", slot).text();
            html! { <span class={classes!("slotno", class)} {title}>{ slot }</span> }
        }
        None => {
            html! { <span class={classes!("slotno", "none", class)} title={t(keys::NO_ROW)}>{ "–" }</span> }
        }
    }
}

/// The word for the health of a broker.
pub fn health_word(health: Health) -> String {
    t(match health {
        Health::Alive => keys::HEALTH_ALIVE,
        Health::Draining => keys::HEALTH_DRAINING,
        Health::Dead => keys::HEALTH_DEAD,
    })
}

/// The health of a broker, told by word, colour and pictogram.
pub fn health_pill(health: Health) -> Html {
    let (class, pictogram) = match health {
        Health::Alive => ("ok", "dot"),
        Health::Draining => ("warn", "half"),
        Health::Dead => ("err", "x"),
    };
    html! { <span class={classes!("pill", class)}>{ icon(pictogram) }{ health_word(health) }</span> }
}

/// Pictogram of a group's state in the memory of its coordinator, with Kafka's name; `None`: not there.
pub fn state_icon(state: Option<&str>) -> &'static str {
    match state {
        None => "st-none",
        Some("PreparingRebalance") => "st-prep",
        Some("CompletingRebalance") => "st-comp",
        Some("Stable") => "st-stable",
        Some("Dead") => "st-dead",
        Some(_) => "st-empty",
    }
}

/// Class and pictogram of a tier in tables.
pub fn tier_mark(tier: Tier) -> (&'static str, &'static str) {
    match tier {
        Tier::Explicit => ("e", "pin"),
        Tier::Hash => ("", "hash"),
        Tier::None => ("un", "warn"),
    }
}

/// A length or percentage for CSS and SVG.
pub fn decimal(number: f64) -> String {
    // A share of an empty total is drawn as zero.
    let number = if number.is_finite() { number } else { 0.0 };
    format!("{number:.3}")
}

/// Virtual time as `mm:ss.mmm`.
pub fn clock(ms: u64) -> String {
    format!("{:02}:{}", ms / 60_000, seconds(ms % 60_000))
}

/// Seconds as `ss.mmm`.
pub fn seconds(ms: u64) -> String {
    format!("{:02}.{:03}", ms / 1000, ms % 1000)
}

/// How far right in a part of an element a click was, from 0 to 1; `None`: outside of it.
pub fn share_clicked(event: &MouseEvent, part: &str) -> Option<f64> {
    use wasm_bindgen::JsCast;
    let element = event.current_target()?.dyn_into::<Element>().ok()?;
    let plot = element
        .query_selector(part)
        .ok()??
        .get_bounding_client_rect();
    let share = (f64::from(event.client_x()) - plot.left()) / plot.width();
    (0.0..=1.0).contains(&share).then_some(share)
}

/// What a field holds after somebody typed in it.
pub fn typed(event: &InputEvent) -> std::rc::Rc<str> {
    let field = event.target_dyn_into::<web_sys::HtmlInputElement>();
    std::rc::Rc::from(field.map(|field| field.value()).unwrap_or_default())
}

/// Moves the focus to the element that a selector finds.
pub fn focus(selector: &str) {
    if let Ok(Some(element)) = gloo::utils::document().query_selector(selector) {
        focus_element(&element);
    }
}

/// Gives the focus back to where it was before something opened, unless it has gone elsewhere by itself.
pub fn focus_again(before: Option<Element>) {
    // Yew removes the closing element right after this call. A microtask runs after that, and before the next key.
    wasm_bindgen_futures::spawn_local(async move {
        let active = gloo::utils::document().active_element();
        if active.is_none_or(|active| active.tag_name() == "BODY") {
            before.iter().for_each(focus_element);
        }
    });
}

/// Moves the focus to an element.
pub fn focus_element(element: &Element) {
    use wasm_bindgen::JsCast;
    if let Some(element) = element.dyn_ref::<web_sys::HtmlElement>() {
        let _ = element.focus();
    }
}
