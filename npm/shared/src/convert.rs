//! Converts results for JavaScript.

use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::{JsError, JsValue};

/// Converts to plain objects, arrays, strings, numbers, booleans and null.
pub fn to_js(value: &impl Serialize) -> Result<JsValue, JsValue> {
    Ok(value.serialize(&Serializer::json_compatible())?)
}

/// Converts to text for `JSON.parse`, which is several times faster than [`to_js`] for large
/// results and keeps `__proto__` as an ordinary key.
pub fn to_json(value: &impl Serialize) -> Result<String, JsValue> {
    Ok(serde_json::to_string(value).map_err(JsError::from)?)
}
