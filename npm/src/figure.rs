//! Figures as SVG. That of a plan is next to its result.

use js_sys::Function;
use orrery_figure as figure;
use orrery_figure::Options;
use orrery_model::base::cast::u64_of;
use orrery_pictures::walkthrough::export;
use orrery_scenario as scenario;
use orrery_scenario::ParseOptions;
use wasm_bindgen::prelude::*;

use crate::convert::{to_js, to_json};
use crate::error::in_argument;
use crate::files::{JsFile, contents};
use crate::localize::texts;
use crate::messages::locale;
use crate::output::thrown;
use crate::progress;
use crate::report::Lookup;
use crate::scenarios::RunResult;
use crate::snapshot::Snapshot;

pub fn parse_options(text: &str) -> Result<Options, JsValue> {
    figure::parse_options(text, locale()).map_err(in_argument("style"))
}

/// Draws a deployment under each protocol.
#[wasm_bindgen(js_name = deploymentFigure)]
pub fn deployment_figure(
    options: &str,
    style: &str,
    on_run: Option<js_sys::Function>,
) -> Result<String, JsValue> {
    let style = parse_options(style)?;
    let comparison = crate::deployment::compare(options, on_run.as_ref())?;
    Ok(figure::of_deployment(&comparison, &style))
}

/// Draws how a group's coordinator is selected, below what is wrong with the group.
#[wasm_bindgen(js_name = lookupFigure)]
pub fn lookup_figure(
    snapshot: &Snapshot,
    group: &str,
    lookup: &Lookup,
    style: &str,
) -> Result<String, JsValue> {
    let (options, style) = (&lookup.0, parse_options(style)?);
    let Some(volume) = snapshot.volume() else {
        let lookup = orrery_analysis::tables::explain(
            snapshot.tables()?,
            snapshot.0.extras(),
            group,
            options.partitions,
        );
        return Ok(orrery_pictures::lookup::of_kafka_lookup(&lookup, &style));
    };
    let (view, findings) =
        orrery_results::explain::route(&snapshot.0, volume, group, options).map_err(thrown)?;
    Ok(orrery_pictures::lookup::of_volume(volume, &view, options.rules, group, &findings, &style))
}

/// Draws a scenario that runs on top of the files of its snapshot.
#[wasm_bindgen(js_name = scenarioFigure)]
pub fn scenario_figure(
    text: &str,
    seed: Option<u64>,
    snapshot: Vec<JsFile>,
    style: &str,
) -> Result<String, JsValue> {
    let (snapshot, style) = (contents(snapshot), parse_options(style)?);
    let options = ParseOptions { snapshot: &snapshot, ..ParseOptions::default() };
    let mut scenario = scenario::parse_with(text, options).map_err(in_argument("scenario"))?;
    scenario.head.seed = seed.or(scenario.head.seed);
    figure::of_scenario(scenario, &style).map_err(in_argument(""))
}

/// Returns `[files, warnings, run]` of a scenario's walkthrough in Markdown.
///
/// A file is `[name, text]`. The run is that of `playScenario`, and `file` labels its reports.
#[wasm_bindgen(js_name = walkthroughFiles)]
pub fn walkthrough_files(
    text: &str,
    snapshot: Vec<JsFile>,
    file: Option<String>,
    on_step: Option<Function>,
) -> Result<JsValue, JsValue> {
    let snapshot = contents(snapshot);
    let options = ParseOptions { snapshot: &snapshot, ..ParseOptions::default() };
    let scenario = scenario::parse_with(text, options).map_err(in_argument("scenario"))?;
    let on_step = |number, steps| progress::report(on_step.as_ref(), u64_of(number), u64_of(steps));
    let (export, report) =
        export::checked(&scenario, locale(), &on_step).map_err(in_argument("scenario"))?;
    let run = RunResult::new(&report, file.as_deref(), to_json(&report.summary(file.as_deref()))?);
    to_js(&(export.files, texts(&export.warnings), run))
}
