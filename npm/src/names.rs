//! Lists and broker names on the command line.

use orrery_analysis::volume::report::group_ids;
use orrery_input::{brokers, list};
use wasm_bindgen::prelude::*;

use crate::convert::to_js;
use crate::error::in_argument;
use crate::files::{JsFile, read_volume};
use crate::localize::texts;

/// Splits names at commas, semicolons and white space.
#[wasm_bindgen(js_name = splitNames)]
#[must_use]
pub fn split_names(text: &str) -> Vec<String> {
    list::split_names(text).into_iter().map(str::to_owned).collect()
}

/// Parses a list or a count of brokers.
#[wasm_bindgen(js_name = parseBrokers)]
pub fn parse_brokers(text: &str) -> Result<Vec<String>, JsValue> {
    brokers::parse_brokers(text).map_err(in_argument("brokers"))
}

/// Returns the id of the known broker that a name means.
#[wasm_bindgen(js_name = resolveBroker)]
pub fn resolve_broker(name: &str, known: Vec<String>) -> Result<String, JsValue> {
    let known: Vec<&str> = known.iter().map(String::as_str).collect();
    brokers::resolve_broker(name, &known).map_err(in_argument("broker"))
}

/// Parses a list of a volume's groups. Returns `[ids, notes]`.
#[wasm_bindgen(js_name = parseGroupIds)]
pub fn parse_group_ids(text: &str, files: Vec<JsFile>) -> Result<JsValue, JsValue> {
    let volume = read_volume(files);
    let known = group_ids(&volume);
    let list = list::parse_ids(text, &|id| known.binary_search(&id).is_ok())
        .map_err(in_argument("groups"))?;
    to_js(&(list.ids, texts(&list.notes)))
}
