//! Events as JavaScript receives them.

use orrery_model::protocol::event::Event;
use serde::Serialize;
use wasm_bindgen::JsValue;

use crate::convert::to_json;

/// Writes events as JSON, each with its line of the trace.
pub fn events_json(events: Vec<Event>) -> Result<String, JsValue> {
    let with_text = |event: Event| EventWithText {
        text: event.to_string(),
        event,
    };
    to_json(&events.into_iter().map(with_text).collect::<Vec<_>>())
}

#[derive(Serialize)]
struct EventWithText {
    #[serde(flatten)]
    event: Event,
    text: String,
}
