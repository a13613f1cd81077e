//! Exhaustive state exploration of a small cluster.

use js_sys::Function;
use orrery::base::messages::Message;
use orrery::figure::review;
use orrery::protocol::design::Design;
use orrery::scenario::{self, overridden_rules};
use orrery::session::TimedDesign;
use orrery::session::review::Picture;
use orrery::verify::counterexample::{Searched, Trade};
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
    #[serde(rename = "againstKaas", skip_serializing_if = "Option::is_none")]
    against_kaas: Option<AgainstKaas>,
    #[serde(skip_serializing_if = "Option::is_none")]
    svg: Option<String>,
}

#[derive(Serialize)]
struct AgainstKaas {
    conclusion: String,
    repaired: Vec<&'static str>,
    broken: Vec<&'static str>,
}

/// Checks the guarantees under the rules of a scenario head, and then those in `rules`.
/// `on_progress` gets the number of states so far. Changed rules are compared with kaas, which takes a second search.
/// With `draws`, the result also has `svg`: a figure of each counterexample.
#[wasm_bindgen]
pub fn explore(
    head: &str,
    rules: Option<String>,
    brokers: u32,
    groups: u32,
    depth: u32,
    draws: bool,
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
    let own = search(design, bounds, on_progress.as_ref())?;
    let kaas = (!design.is_kaas()).then(|| search(Design::default(), bounds, on_progress.as_ref()));
    let kaas = kaas.transpose()?;
    let trade = Trade::of(&own, kaas.as_ref().unwrap_or(&own));
    let svg = draws.then(|| {
        review::svg(
            &trade.conclusion(design, depth),
            &Vec::from_iter(
                trade
                    .sequences()
                    .into_iter()
                    .map(|(title, events)| Picture::Events(title, events)),
            ),
            locale(),
        )
    });
    let against_kaas = kaas.is_some().then(|| AgainstKaas {
        conclusion: trade.conclusion(design, depth).text_in(locale()),
        repaired: trade.repaired(),
        broken: trade.broken(),
    });
    let [offsets, ownership] = own.map(|searched| localized(searched.report));
    to_json(&Explored {
        ownership,
        offsets,
        remarks: remarks.iter().map(|text| text.text_in(locale())).collect(),
        against_kaas,
        svg,
    })
}

/// The search for lost offsets, and that for ownership.
fn search(
    design: Design,
    bounds: Bounds,
    on_progress: Option<&Function>,
) -> Result<[Searched; 2], JsValue> {
    let report = |states: u32| match on_progress {
        Some(callback) => callback.call1(&JsValue::NULL, &states.into()).map(drop),
        None => Ok(()),
    };
    let mut ownership = TwoSearches::new(bounds, design).map_err(in_argument("options"))?;
    while ownership.search(OWNERSHIP_SLICE) {
        report(ownership.states())?;
    }
    let mut offsets = OffsetsSearch::new(design, bounds.depth).map_err(in_argument("head"))?;
    while offsets.search(OFFSETS_SLICE).map_err(in_argument("head"))? {
        report(ownership.states() + offsets.states())?;
    }
    Ok([
        Searched::of_offsets(&offsets, design),
        Searched::of_ownership(ownership.bounded_report(), design),
    ])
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
