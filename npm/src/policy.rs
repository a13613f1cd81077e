//! The read policy, for the directory reader in volume.js.

use orrery::volume::LAYOUT;
use wasm_bindgen::prelude::*;

use crate::convert::to_js;

/// What of a volume may be opened.
#[wasm_bindgen(js_name = volumeLayout)]
pub fn volume_layout() -> Result<JsValue, JsValue> {
    to_js(&LAYOUT)
}

/// Whether the file at this path is one that is never opened, or a copy of one.
#[wasm_bindgen(js_name = isSecret)]
#[must_use]
pub fn is_secret(path: &str) -> bool {
    orrery::volume::is_secret(path)
}
