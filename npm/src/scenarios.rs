//! Running, recording and translating scenarios.

use js_sys::Function;
use orrery_measure::arguments::ArgumentError;
use orrery_measure::ownership::impact::RunImpact;
use orrery_model::base::duration::Clock;
use orrery_model::sim::Simulation;
use orrery_results::simulation::{self, Impact, ScenarioComparison};
use orrery_scenario as scenario;
use orrery_scenario::{Outcome, ParseOptions, RunOptions, RunReport, Scenario, ScenarioError};
use orrery_session::{Procedure, ScenarioAnswer};
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::convert::{to_js, to_json};
use crate::error::{ThrownError, in_argument};
use crate::files::{JsFile, contents};
use crate::impact::no_failover;
use crate::messages::locale;
use crate::output::{Output, answer};
use crate::progress;

/// Runs a scenario on top of the files of its snapshot.
///
/// `file` labels the reports. A trace can have hundreds of thousands of lines, so the JSON includes
/// it only if `with_trace` is set, and the text form is built only if `with_lines` is. Only `with_impact` simulates on
/// after the last step. The JSON has the answer if `answer_language` is given, and the trace then ends where the answer does.
#[expect(clippy::too_many_arguments, reason = "they are the options of the JavaScript function")]
#[wasm_bindgen(js_name = playScenario)]
pub fn play_scenario(
    text: &str,
    seed: Option<u64>,
    snapshot: Vec<JsFile>,
    file: Option<String>,
    with_trace: bool,
    with_lines: bool,
    with_impact: bool,
    answer_language: Option<String>,
    on_time: Option<Function>,
) -> Result<JsValue, JsValue> {
    let scenario = parse(text, snapshot)?;
    let (mut report, mut last) = run(&scenario, seed, with_trace || with_lines, on_time.as_ref());
    let continues =
        (with_trace || with_lines) && answer_language.is_some() && report.stopped.is_none();
    let traced = last.as_ref().filter(|_| continues).cloned();
    let no_failover = last.as_ref().and_then(|last| no_failover(last, "scenario"));
    let impact = match &mut last {
        Some(last) if with_impact && report.stopped.is_none() => RunImpact::of_run(&scenario, last),
        Some(last) => RunImpact::of(last),
        None => RunImpact::default(),
    };
    let impact = Impact { no_failover, impact };
    let answer = answer_language.map(|language| {
        let run = ScenarioAnswer::of_run(&scenario, seed, &report, last);
        if let Some(last) = traced {
            report.events.extend(run.later_events(&scenario, last));
        }
        answer(run.answer, &language)
    });
    let json = to_json(&simulation::RunReport {
        summary: report.summary(file.as_deref()),
        trace: with_trace.then(|| report.events.iter().map(ToString::to_string).collect()),
        answer,
        impact,
    })?;
    to_js(&RunResult {
        trace: with_lines.then(|| report.trace()),
        ..RunResult::new(&report, file.as_deref(), json)
    })
}

/// Like [`play_scenario`]. It returns the report without its JSON, the phases, and the answer.
#[wasm_bindgen(js_name = answerScenario)]
pub fn answer_scenario(
    text: &str,
    seed: Option<u64>,
    snapshot: Vec<JsFile>,
    file: Option<String>,
    language: &str,
    on_time: Option<Function>,
) -> Result<Vec<JsValue>, JsValue> {
    let scenario = parse(text, snapshot)?;
    let (report, last) = run(&scenario, seed, false, on_time.as_ref());
    let run = ScenarioAnswer::of_run(&scenario, seed, &report, last);
    let phases = run.phases().into_iter();
    let phases = phases.map(|(at, text)| [Clock::Tenths.format(at), text.text_in(locale())]);
    let (phases, report) =
        (Vec::from_iter(phases), RunResult::new(&report, file.as_deref(), String::new()));
    let answer = answer(run.answer, language);
    Ok(vec![to_js(&report)?, to_js(&phases)?, Output::new(&answer, &answer, Vec::new())?.into()])
}

/// The answer to a comparison of both systems.
#[wasm_bindgen(js_name = answerTwins)]
pub fn answer_twins(text: &str, language: &str) -> Result<Output, JsValue> {
    let scenario = scenario::parse(text).map_err(in_argument("scenario"))?;
    let answer = answer(ScenarioAnswer::of_both_systems(&scenario), language);
    Output::new(&answer, &answer, Vec::new())
}

/// The comparison of two scenarios. Each has the files of its snapshot, and the name of its own file.
#[wasm_bindgen(js_name = compareScenarios)]
pub fn compare_scenarios(
    first: &str,
    first_snapshot: Vec<JsFile>,
    first_file: Option<String>,
    second: &str,
    second_snapshot: Vec<JsFile>,
    second_file: Option<String>,
    language: &str,
) -> Result<Output, JsValue> {
    let open = |about, text, snapshot, file: Option<String>| {
        let thrown =
            |error| file.iter().cloned().fold(ThrownError::new(about, error), ThrownError::in_file);
        let scenario = read(text, snapshot).map_err(|error| thrown(error.into()))?;
        Procedure::of(&scenario).map_err(|error| thrown(ArgumentError::from(error.0)))
    };
    let first = open("first", first, first_snapshot, first_file)?;
    let second = open("second", second, second_snapshot, second_file)?;
    let result = ScenarioComparison { answer: answer(first.against(&second), language) };
    Output::new(&result, &result.answer, Vec::new())
}

/// `on_time` gets the virtual time, and that of the last step.
fn run(
    scenario: &Scenario,
    seed: Option<u64>,
    is_traced: bool,
    on_time: Option<&Function>,
) -> (RunReport, Option<Simulation>) {
    let end = scenario.steps.last().map_or(0, |step| step.at);
    let options = RunOptions {
        drops_traffic: !is_traced,
        on_time: Some(&|now| progress::report(on_time, now, end.max(now))),
    };
    scenario::run_with(scenario, seed, options)
}

fn parse(text: &str, snapshot: Vec<JsFile>) -> Result<Scenario, JsValue> {
    read(text, snapshot).map_err(in_argument("scenario"))
}

fn read(text: &str, snapshot: Vec<JsFile>) -> Result<Scenario, ScenarioError> {
    let options =
        ParseOptions { file_stem: None, snapshot: &contents(snapshot), allow_placeholders: false };
    scenario::parse_with(text, options)
}

/// Fills in the scenario's `"?"` placeholders or, with `all`, replaces all of its expectations.
#[wasm_bindgen(js_name = recordScenario)]
pub fn record_scenario(text: &str, all: bool, snapshot: Vec<JsFile>) -> Result<String, JsValue> {
    let snapshot = contents(snapshot);
    let options = ParseOptions { file_stem: None, snapshot: &snapshot, allow_placeholders: true };
    scenario::record(text, all, options).map_err(in_argument("scenario"))
}

/// Runs a scenario on both systems and compares the responses.
#[wasm_bindgen(js_name = twinsOf)]
pub fn twins_of(text: &str) -> Result<JsValue, JsValue> {
    let scenario = scenario::parse(text).map_err(in_argument("scenario"))?;
    to_js(&scenario::compare_systems(&scenario).map_err(in_argument("scenario"))?)
}

/// Formats the summary of a run over several files.
#[wasm_bindgen(js_name = runTotal)]
#[must_use]
pub fn run_total(all: u32, failed: u32) -> String {
    scenario::total_of(all.into(), failed.into()).text_in(locale())
}

/// Validates a scenario without running it or reading its snapshot.
#[wasm_bindgen(js_name = checkScenario)]
pub fn check_scenario(text: &str) -> Result<(), JsValue> {
    scenario::parse(text).map(drop).map_err(in_argument("scenario"))
}

#[derive(Serialize)]
pub struct RunResult {
    /// JSON text, because only JSON.parse keeps `__proto__` as an ordinary key.
    json: String,
    text: String,
    passed: bool,
    failed: bool,
    stopped: bool,
    trace: Option<String>,
}

impl RunResult {
    pub fn new(report: &RunReport, file: Option<&str>, json: String) -> Self {
        Self {
            json,
            text: report.to_text_in(file.unwrap_or(&report.name), locale()),
            passed: report.outcome() == Outcome::Passed,
            failed: report.outcome() == Outcome::Failed,
            stopped: report.stopped.is_some(),
            trace: None,
        }
    }
}
