//! How values cross between JavaScript and either module of the package: files in, plain objects out, refusals thrown.
//! Nothing is exported to JavaScript here: it would land in both modules.

mod files;
mod refusal;

use orrery::analysis::arguments::RequestError;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::JsValue;

pub use files::Given;
pub use refusal::Refusal;

/// A plain object: lists, strings, numbers, booleans and null.
pub fn plain(value: &impl Serialize) -> Result<JsValue, JsValue> {
    // Only a number beyond 2^53 could fail, and those are strings.
    Ok(value.serialize(&JS)?)
}

/// Makes what is thrown of an error in the argument with this name.
pub fn thrown<E: Into<RequestError>>(about: &'static str) -> impl Fn(E) -> JsValue {
    move |error| Refusal::of(about, error).into()
}

const JS: Serializer = Serializer::json_compatible();
