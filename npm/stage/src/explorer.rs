//! Every order of events in a small cluster.

use orrery::analysis::explore::{Bounds, Explorer};
use orrery::scenario;
use orrery_boundary::{plain, thrown};
use wasm_bindgen::prelude::*;

/// Searches under the rules that the head of a scenario sets.
#[wasm_bindgen]
pub fn explore(head: &str, brokers: u32, groups: u32, depth: u32) -> Result<JsValue, JsValue> {
    let rules = scenario::setup(head).map_err(thrown("head"))?.rules;
    let bounds = Bounds {
        brokers,
        groups,
        depth,
        states: STATES_MAX,
    };
    let mut explorer = Explorer::new(bounds, rules).map_err(thrown("options"))?;
    explorer.search(STATES_MAX);
    plain(&explorer.report())
}

/// Half a gigabyte of memory.
const STATES_MAX: u32 = 5_000_000;
