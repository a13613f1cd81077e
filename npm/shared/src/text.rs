//! What the argument checks in npm/lib need to know about a text.

use orrery_input::Text;
use orrery_model::base::duration;
use orrery_scenario as scenario;
use wasm_bindgen::prelude::*;

use crate::convert::to_js;

/// Removes a byte order mark and notices. Returns `[text, repairs]`.
#[wasm_bindgen(js_name = repairText)]
pub fn repair_text(text: String) -> Result<JsValue, JsValue> {
    let Text { text, repairs } = Text::repaired(text);
    to_js(&(text, repairs))
}

/// Returns the snapshot directory that a scenario names.
#[wasm_bindgen(js_name = snapshotOf)]
#[must_use]
pub fn snapshot_of(text: &str) -> Option<String> {
    scenario::snapshot_of(text)
}

/// Parses a time such as `90s` or `1.5h` to milliseconds.
#[wasm_bindgen(js_name = parseDuration)]
#[must_use]
pub fn parse_duration(text: &str) -> Option<f64> {
    duration::parse(text).map(|ms| ms as f64)
}
