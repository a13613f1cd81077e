//! Exhaustive state exploration of a small cluster.

use js_sys::Function;
use orrery_measure::answer::{sentence, then};
use orrery_model::base::messages::Message;
use orrery_model::protocol::rules::Rules;
use orrery_pictures::review;
use orrery_results::simulation::{AgainstKaas, Explored};
use orrery_review::Picture;
use orrery_scenario as scenario;
use orrery_scenario::overridden_rules;
use orrery_session::{TimedDesign, VERSION};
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
/// If neither the head nor `version` names a release, both are searched.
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
    let has_version = version.is_some() || head.get(VERSION).is_some();
    let head = scenario::scenario_from_head(head);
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
    let other = (!has_version).then(|| chosen.in_version(design.version.other()).design);
    let mut searcher = Searcher { bounds, on_progress, last: None };
    // In this order, the searches for ownership that are alike follow each other.
    let mut own = Release::search(design, &mut searcher)?;
    let mut other = (other.map(|other| Release::search(other, &mut searcher))).transpose()?;
    for release in other.iter_mut().chain([&mut own]) {
        release.compare_with_kaas(&mut searcher)?;
    }
    let svg = draws.then(|| draw(&Vec::from_iter(other.iter().chain([&own])), depth)).flatten();
    let other_version = other.map(|other| Box::new(other.result(depth, remarks.clone())));
    let result = Explored { other_version, ..own.result(depth, remarks) };
    to_json(&(result, svg))
}

/// The searches of a design in one release.
struct Release {
    design: Rules,
    own: [Searched; 2],
    /// `None` if the design has no change.
    kaas: Option<[Searched; 2]>,
}

impl Release {
    fn search(design: Rules, searcher: &mut Searcher) -> Result<Self, JsValue> {
        let (own, kaas) = (searcher.search(design)?, None);
        Ok(Self { design, own, kaas })
    }

    fn compare_with_kaas(&mut self, searcher: &mut Searcher) -> Result<(), JsValue> {
        if !self.design.is_kaas() {
            self.kaas = Some(searcher.search(self.design.released())?);
        }
        Ok(())
    }

    /// The trade in the first `searches` of its searches.
    fn trade(&self, searches: usize) -> Trade<'_> {
        let kaas = self.kaas.as_ref().unwrap_or(&self.own);
        Trade::of(self.own.iter().take(searches), kaas)
    }

    fn conclusion(&self, depth: u32) -> Message {
        self.trade(self.own.len()).conclusion(self.design, depth)
    }

    fn result(self, depth: u32, remarks: Vec<String>) -> Explored {
        let trade = self.trade(self.own.len());
        let against_kaas = self.kaas.is_some().then(|| AgainstKaas {
            conclusion: self.conclusion(depth).text_in(locale()),
            repaired: trade.repaired(),
            broken: trade.broken(),
        });
        let [offsets, ownership] = self.own.map(|searched| localized(searched.report));
        Explored {
            ownership,
            offsets,
            remarks,
            against_kaas,
            version: self.design.version,
            other_version: None,
        }
    }
}

/// The counterexamples of each release. Those about ownership are the same in both, and are drawn once.
fn draw(releases: &[&Release], depth: u32) -> Option<String> {
    let conclusions = releases.iter().map(|own| sentence(own.conclusion(depth)));
    let sequences = releases.iter().enumerate().flat_map(|(index, release)| {
        let searches = if index == 0 { release.own.len() } else { 1 };
        release.trade(searches).sequences()
    });
    let pictures = Vec::from_iter(sequences.map(|(title, events)| Picture::Events(title, events)));
    Some(review::svg(&conclusions.reduce(then)?, &pictures, locale()))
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
