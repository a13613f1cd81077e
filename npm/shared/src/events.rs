//! Events as JavaScript receives them.

use orrery_model::protocol::event::{ClusterEvent, Event};
use wasm_bindgen::JsValue;

use crate::convert::to_json;

/// Writes events as JSON, each with its line of the trace.
pub fn events_json(events: Vec<Event>) -> Result<String, JsValue> {
    to_json(&Vec::from_iter(events.into_iter().map(ClusterEvent::from)))
}
