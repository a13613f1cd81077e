//! Exhaustive state exploration of a small cluster.

use js_sys::Function;
use orrery_measure::answer::sentence;
use orrery_model::base::messages::Message;
use orrery_model::protocol::design::Rules;
use orrery_model::protocol::version::Version;
use orrery_pictures::review;
use orrery_results::simulation::{AgainstKaas, Explored};
use orrery_review::Picture;
use orrery_scenario as scenario;
use orrery_scenario::overridden_rules;
use orrery_scenario::value::of_script;
use orrery_session::TimedDesign;
use orrery_verify::counterexample::{Searched, Trade};
use orrery_verify::explore::{Bounds, TwoSearches};
use orrery_verify::keys;
use orrery_verify::offsets::OffsetsSearch;
use orrery_verify::search::Subject;
use wasm_bindgen::prelude::*;

use crate::convert::to_json;
use crate::error::in_argument;
use crate::localize::localized;
use crate::messages::locale;
use crate::rules::choose;

/// Checks the guarantees under the rules of a scenario head, and then those in `rules`.
/// `on_progress` gets the number of states so far. Changed rules are compared with kaas, which takes a second search.
/// It returns the JSON of `[result, svg]`. With `draws`, that is a figure of each counterexample.
#[wasm_bindgen]
#[expect(clippy::too_many_arguments, reason = "the options of the library")]
pub fn explore(
    head: &str,
    version: Option<String>,
    rules: Option<String>,
    brokers: u32,
    groups: u32,
    depth: u32,
    draws: bool,
    on_progress: Option<Function>,
) -> Result<String, JsValue> {
    let head = scenario::read_json(head).map_err(in_argument("head"))?;
    let head = scenario::scenario_from_head(of_script(head, Version::default()));
    let start = TimedDesign {
        design: head.map_err(in_argument("head"))?.design(),
        ..TimedDesign::default()
    };
    let (chosen, mut remarks) = choose(start, version, rules)?;
    let design = chosen.design;
    remarks.extend(overridden_rules(design));
    let unsearched =
        chosen.changes().into_iter().filter(|change| is_unnoticed(design, change.rule));
    remarks
        .extend(unsearched.map(|change| {
            Message::new(keys::EXPLORE_UNSEARCHED).with("name", vec![change.name()])
        }));
    let bounds = Bounds { brokers, groups, depth, states: STATES_MAX };
    let remarks = Vec::from_iter(remarks.iter().map(|text| text.text_in(locale())));
    let mut searcher = Searcher { bounds, on_progress, last: None };
    let own = searcher.search(design)?;
    let kaas = (!design.is_kaas()).then(|| searcher.search(design.released())).transpose()?;
    let trade = Trade::of(own.iter(), kaas.as_ref().unwrap_or(&own));
    let conclusion = trade.conclusion(design, depth);
    let svg = draws.then(|| {
        let sequences = trade.sequences().into_iter();
        let pictures = Vec::from_iter(sequences.map(|(title, own)| Picture::Events(title, own)));
        review::svg(&sentence(conclusion.clone()), &pictures, locale())
    });
    let against_kaas = kaas.is_some().then(|| AgainstKaas {
        conclusion: conclusion.text_in(locale()),
        repaired: trade.repaired(),
        broken: trade.broken(),
    });
    let [offsets, ownership] = own.map(|searched| localized(searched.report));
    let result = Explored { ownership, offsets, remarks, against_kaas, version: design.version };
    to_json(&(result, svg))
}

struct Searcher {
    bounds: Bounds,
    on_progress: Option<Function>,
    /// The latest search for ownership. Only one is kept, because it can be large.
    last: Option<TwoSearches>,
}

impl Searcher {
    /// The search for lost offsets, and that for ownership.
    fn search(&mut self, design: Rules) -> Result<[Searched; 2], JsValue> {
        let report = |states: u32| match &self.on_progress {
            Some(callback) => callback.call1(&JsValue::NULL, &states.into()).map(drop),
            None => Ok(()),
        };
        let ownership = match self.last.take().and_then(|last| last.under(design)) {
            Some(finished) => finished,
            None => TwoSearches::new(self.bounds, design).map_err(in_argument("options"))?,
        };
        let ownership = self.last.insert(ownership);
        while ownership.search(OWNERSHIP_SLICE) {
            report(ownership.states())?;
        }
        let mut offsets =
            OffsetsSearch::new(design, self.bounds.depth).map_err(in_argument("head"))?;
        while offsets.search(OFFSETS_SLICE).map_err(in_argument("head"))? {
            report(ownership.states() + offsets.states())?;
        }
        Ok([
            Searched::of_offsets(&offsets, design),
            Searched::of_ownership(ownership.bounded_report(), design),
        ])
    }
}

/// Whether no search depends on a rule or timer.
fn is_unnoticed(design: Rules, rule: &str) -> bool {
    let noticed = Subject::ALL.map(|subject| subject.noticed(design));
    !noticed.iter().flat_map(|design| design.changes()).any(|(own, _)| own == rule)
}

/// This many states take about 500 MB.
const STATES_MAX: u32 = 5_000_000;
/// The states between two reports of progress.
const OWNERSHIP_SLICE: u32 = 20_000;
const OFFSETS_SLICE: u32 = 100;
