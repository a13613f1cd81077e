//! A rolling deployment under three protocols.

use orrery::analysis::deployment;
use wasm_bindgen::prelude::*;

use crate::convert::to_js;
use crate::error::in_argument;
use crate::localize::localized;

/// Simulates the deployment under each protocol.
#[wasm_bindgen(js_name = compareDeployment)]
pub fn compare_deployment(options: &str) -> Result<JsValue, JsValue> {
    let options = deployment::parse_deployment(options).map_err(in_argument("options"))?;
    let comparison = deployment::compare(&options).map_err(in_argument("options"))?;
    to_js(&localized(comparison))
}
