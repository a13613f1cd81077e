//! Exhaustive state exploration of a small cluster.

use js_sys::Function;
use orrery::base::messages::Message;
use orrery::protocol::design::Design;
use orrery::scenario::{self, overridden_rules};
use orrery::session::TimedDesign;
use orrery::verify::explore::{Bounds, Report, TwoSearches};
use orrery::verify::keys;
use orrery::verify::offsets::OffsetsSearch;
use orrery::verify::search::Subject;
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::convert::to_json;
use crate::error::in_argument;
use crate::localize::localized;
use crate::messages::locale;
use crate::rules::choose;

#[derive(Serialize)]
struct Explored {
    #[serde(flatten)]
    ownership: Report,
    offsets: Report,
    remarks: Vec<String>,
}

/// Checks the guarantees under the rules of a scenario head, and then those in `rules`.
/// `on_progress` gets the number of states so far.
#[wasm_bindgen]
pub fn explore(
    head: &str,
    rules: Option<String>,
    brokers: u32,
    groups: u32,
    depth: u32,
    on_progress: Option<Function>,
) -> Result<String, JsValue> {
    let head = scenario::read_json(head).and_then(scenario::scenario_from_head);
    let start = TimedDesign {
        design: head.map_err(in_argument("head"))?.design(),
        ..TimedDesign::default()
    };
    let (chosen, mut remarks) = choose(start, rules)?;
    let design = chosen.design;
    remarks.extend(overridden_rules(design));
    let unsearched = chosen
        .changes()
        .into_iter()
        .filter(|change| is_unnoticed(design, change.rule));
    remarks
        .extend(unsearched.map(|change| {
            Message::new(keys::EXPLORE_UNSEARCHED).with("name", vec![change.name()])
        }));
    let bounds = Bounds {
        brokers,
        groups,
        depth,
        states: STATES_MAX,
    };
    let report = |states: u32| match &on_progress {
        Some(callback) => callback.call1(&JsValue::NULL, &states.into()).map(drop),
        None => Ok(()),
    };
    let mut ownership = TwoSearches::new(bounds, design).map_err(in_argument("options"))?;
    while ownership.search(OWNERSHIP_SLICE) {
        report(ownership.states())?;
    }
    let mut offsets = OffsetsSearch::new(design, depth).map_err(in_argument("head"))?;
    while offsets.search(OFFSETS_SLICE).map_err(in_argument("head"))? {
        report(ownership.states() + offsets.states())?;
    }
    to_json(&Explored {
        ownership: localized(ownership.bounded_report()),
        offsets: localized(offsets.report()),
        remarks: remarks.iter().map(|text| text.text_in(locale())).collect(),
    })
}

/// Whether no search depends on a rule or timer.
fn is_unnoticed(design: Design, rule: &str) -> bool {
    let noticed = Subject::ALL.map(|subject| subject.noticed(design));
    !noticed
        .iter()
        .flat_map(|design| design.changes())
        .any(|(own, _)| own == rule)
}

/// This many states take about 500 MB.
const STATES_MAX: u32 = 5_000_000;
/// The states between two reports of progress.
const OWNERSHIP_SLICE: u32 = 20_000;
const OFFSETS_SLICE: u32 = 100;
