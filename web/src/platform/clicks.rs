//! Ignores the rest of a double or triple click.

use std::cell::{Cell, LazyCell};

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::utils::document;
use wasm_bindgen::JsCast as _;
use web_sys::{Event, MouseEvent};

thread_local! {
    static IGNORES_REPEATS: Cell<bool> = const { Cell::new(false) };
    /// `mousedown` is among them because it moves the focus.
    static LISTENERS: LazyCell<[EventListener; 3]> =
        const { LazyCell::new(|| ["mousedown", "click", "dblclick"].map(listen)) };
}

/// Ignores further clicks that the browser counts together with the current one.
pub fn ignore_repeats() {
    LISTENERS.with(|listeners| _ = LazyCell::force(listeners));
    IGNORES_REPEATS.set(true);
}

fn listen(kind: &'static str) -> EventListener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(&document(), kind, options, filter)
}

fn filter(event: &Event) {
    let click = event.dyn_ref::<MouseEvent>();
    if click.is_none_or(|click| click.detail() < 2) {
        IGNORES_REPEATS.set(false);
    } else if IGNORES_REPEATS.get() {
        event.prevent_default();
        event.stop_propagation();
    }
}
