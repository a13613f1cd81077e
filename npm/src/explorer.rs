//! Exhaustive state exploration of a small cluster.

use orrery::scenario;
use orrery::verify::explore::{Bounds, Explorer};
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
    let search = |bounds| {
        let mut explorer = Explorer::new(bounds, rules).map_err(in_argument("options"))?;
        explorer.search(STATES_MAX);
        Ok::<_, JsValue>(explorer.report())
    };
    to_js(&localized(
        search(bounds)?.noting(&search(bounds.exhaustive())?),
    ))
}

/// This many states take about 500 MB.
const STATES_MAX: u32 = 5_000_000;
