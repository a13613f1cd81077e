//! Figures as SVG. Those of plans and of Kafka's tables are next to their results.

use orrery::base::messages::Message;
use orrery::figure::{self, Options};
use orrery::ownership::View;
use orrery::scenario::{self, ParseOptions};
use orrery::volume::report::Analysis;
use orrery::walkthrough::export;
use wasm_bindgen::prelude::*;

use crate::convert::to_js;
use crate::error::in_argument;
use crate::files::{JsFile, accepted_assignment, contents};
use crate::localize::texts;
use crate::messages::locale;
use crate::rules::parse_rules;
use crate::scenarios::RunResult;
use crate::volume::LoadedVolume;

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

/// Draws a group's route through a volume's assignment, below what is wrong with the group.
#[wasm_bindgen(js_name = volumeFigure)]
pub fn volume_figure(
    group: &str,
    volume: &LoadedVolume,
    rules: Option<String>,
    now: Option<String>,
    slots: Option<u32>,
    style: &str,
) -> Result<String, JsValue> {
    let analysis = Analysis::of_copy(
        &volume.shared(),
        volume.extras(),
        volume.options(now, slots),
    );
    let (volume, design, style) = (volume.shared(), parse_rules(rules)?, parse_options(style)?);
    let view = View::under(accepted_assignment(&volume, "assignment")?, design);
    let analyzed = analysis.finish(&volume);
    let findings = analyzed
        .group_findings(&volume, group)
        .into_iter()
        .map(|finding| finding.message);
    let findings: Vec<Message> = findings
        .chain(orrery::explain::notes(&volume, group))
        .chain(analyzed.report.verdict.unchecked.iter().cloned())
        .collect();
    Ok(figure::of_volume(
        &volume,
        &view,
        design.rules,
        group,
        &findings,
        &style,
    ))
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
    let options = ParseOptions {
        snapshot: &snapshot,
        ..ParseOptions::default()
    };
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
) -> Result<JsValue, JsValue> {
    let snapshot = contents(snapshot);
    let options = ParseOptions {
        snapshot: &snapshot,
        ..ParseOptions::default()
    };
    let scenario = scenario::parse_with(text, options).map_err(in_argument("scenario"))?;
    let (export, report) = export::checked(&scenario, locale()).map_err(in_argument("scenario"))?;
    let run = RunResult::new(
        &report,
        file.as_deref(),
        report.to_json(file.as_deref(), false),
    );
    to_js(&(export.files, texts(&export.warnings), run))
}
