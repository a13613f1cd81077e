//! Moves the focus among groups and cards.

use web_sys::Element;
use yew::prelude::*;

use crate::platform::dom;

pub fn move_focus(event: KeyboardEvent) {
    if event.default_prevented() || event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    if let Some(next) =
        event.target_dyn_into().and_then(|focused| destination(&focused, &event.key()))
    {
        event.prevent_default();
        dom::focus_element(&next);
    }
}

fn destination(focused: &Element, key: &str) -> Option<Element> {
    let card = focused.closest(".cluster-card").ok()??;
    let row = dom::elements(&card, ROWS).iter().position(|row| row == focused).unwrap_or_default();
    let (card, row) = match key {
        "ArrowDown" => (card, row + 1),
        "ArrowUp" => (card, row.saturating_sub(1)),
        "ArrowRight" | "PageDown" => (card.next_element_sibling()?, row),
        "ArrowLeft" | "PageUp" => (card.previous_element_sibling()?, row),
        _ => return None,
    };
    let rows = dom::elements(&card, ROWS);
    rows.get(row).or(rows.last()).cloned()
}

const ROWS: &str = ".cluster-broker-name, .cluster-chip, .cluster-plot";
