//! The closed sets of names that types.d.ts lists by hand.
//!
//! tests/node compares them with the unions of types.d.ts. Sample results
//! alone would miss a variant that no scenario produces.

use orrery_model::assignor::Assignor;
use orrery_model::protocol::event::{Cause, EventKind};
use serde_json::json;
use strum::VariantNames as _;
use wasm_bindgen::prelude::*;

use crate::convert::to_json;

/// Returns the sets as JSON. Those under `variants` are spelled as in Rust, the others as in results.
#[wasm_bindgen]
pub fn vocabulary() -> Result<String, JsValue> {
    to_json(&json!({
        "assignors": Assignor::ALL,
        "variants": {
            "cause": Cause::VARIANTS,
            "event": EventKind::VARIANTS,
        },
    }))
}
