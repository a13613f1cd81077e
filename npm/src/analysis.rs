//! Analyses of a volume that is passed as a list of files.

use orrery::analysis::arguments;
use orrery::analysis::redact::Redaction;
use orrery::assignment::Assignment;
use orrery::explain::Explanation;
use orrery::kaas::controller::Decision;
use orrery::ownership::View;
use orrery::protocol::rules::Rules;
use orrery::volume::Finding;
use orrery::volume::report::LazyReport;
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::convert::{to_js, to_json};
use crate::error::in_argument;
use crate::files::{JsFile, accepted_assignment, read_volume};
use crate::localize::{localized, texts};
use crate::report::options;
use crate::volume::LoadedVolume;

/// Explains which broker coordinates a group, as JSON.
#[wasm_bindgen]
pub fn explain(
    group: &str,
    volume: &LoadedVolume,
    rules: Option<String>,
    now: Option<String>,
    slots: Option<u32>,
) -> Result<String, JsValue> {
    let (volume, rules) = (volume.shared(), parse_rules(rules)?);
    let view = View::new(accepted_assignment(&volume, "assignment")?, &rules);
    let analyzed = LazyReport::of(&volume, options(now, slots));
    let findings = analyzed.group_findings(&volume, group);
    to_json(&GroupExplanation {
        lookup: localized(orrery::explain::explain(&view, group, &rules)),
        findings: localized(findings),
        notes: texts(&orrery::explain::notes(&volume, group)),
        unchecked: texts(&analyzed.report.verdict.unchecked),
    })
}

/// Computes the controller's next assignment and its decision for each group.
#[wasm_bindgen]
pub fn recompute(
    previous: Option<String>,
    inputs: &str,
    rules: Option<String>,
) -> Result<JsValue, JsValue> {
    let previous = previous
        .as_deref()
        .map(Assignment::parse)
        .transpose()
        .map_err(in_argument("previous"))?;
    let next = arguments::recompute_text(previous.as_ref(), inputs, &parse_rules(rules)?)
        .map_err(in_argument("inputs"))?;
    let (text, json) = (
        next.assignment.to_text(),
        arguments::for_javascript(&next.assignment),
    );
    to_js(&Recomputed {
        text,
        json,
        decisions: next.decisions,
    })
}

/// Lists the groups whose coordinator differs between two volumes.
#[wasm_bindgen]
pub fn diff(before: Vec<JsFile>, after: Vec<JsFile>, redact: bool) -> Result<JsValue, JsValue> {
    let (before, after) = (read_volume(before), read_volume(after));
    let mut diff = orrery::volume::diff::diff(&before, &after);
    if redact {
        Redaction::of(&[&before, &after]).diff(&mut diff);
    }
    to_js(&diff)
}

/// Returns the groups that have neither an entry in assignment.json nor an offsets file.
#[wasm_bindgen(js_name = unknownGroups)]
#[must_use]
pub fn unknown_groups(files: Vec<JsFile>, mut groups: Vec<String>) -> Vec<String> {
    let volume = read_volume(files);
    groups.retain(|group| !volume.knows_group(group));
    groups
}

/// Parses the optional `rules` argument.
pub fn parse_rules(text: Option<String>) -> Result<Rules, JsValue> {
    arguments::parse_rules(text.as_deref()).map_err(in_argument("rules"))
}

#[derive(Serialize)]
struct GroupExplanation {
    #[serde(flatten)]
    lookup: Explanation,
    findings: Vec<Finding>,
    notes: Vec<String>,
    unchecked: Vec<String>,
}

#[derive(Serialize)]
struct Recomputed {
    text: String,
    /// JSON text, because only JSON.parse keeps an unknown field named `__proto__`.
    json: String,
    decisions: Vec<Decision>,
}
