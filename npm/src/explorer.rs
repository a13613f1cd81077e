//! Exhaustive state exploration of a small cluster.

use orrery::scenario;
use orrery::verify::explore::{Bounds, TwoSearches};
use wasm_bindgen::prelude::*;

use crate::convert::to_js;
use crate::error::in_argument;
use crate::localize::localized;

/// Checks the invariants under the rules set in a scenario head.
#[wasm_bindgen]
pub fn explore(head: &str, brokers: u32, groups: u32, depth: u32) -> Result<JsValue, JsValue> {
    let rules = scenario::setup(head).map_err(in_argument("head"))?.rules;
    let bounds = Bounds {
        brokers,
        groups,
        depth,
        states: STATES_MAX,
    };
    let mut searches = TwoSearches::new(bounds, rules.into()).map_err(in_argument("options"))?;
    while searches.search(STATES_MAX) {}
    to_js(&localized(searches.bounded_report()))
}

/// This many states take about 500 MB.
const STATES_MAX: u32 = 5_000_000;
