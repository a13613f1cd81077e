//! Analyses of a volume that is passed as a list of files.

use orrery::analysis::arguments;
use orrery::analysis::redact::Redaction;
use orrery::assignment::Assignment;
use orrery::kaas::controller::Decision;
use orrery::ownership::View;
use orrery::protocol::rules::Rules;
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::convert::{to_js, to_json};
use crate::error::in_argument;
use crate::files::{JsFile, accepted_assignment, read_volume};

/// Explains which broker coordinates a group.
#[wasm_bindgen]
pub fn explain(group: &str, files: Vec<JsFile>, rules: Option<String>) -> Result<JsValue, JsValue> {
    let (volume, rules) = (read_volume(files), parse_rules(rules)?);
    let view = View::new(accepted_assignment(&volume, "assignment")?, &rules);
    to_js(&orrery::explain::explain(&view, group, &rules))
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

/// Returns the report on a volume as JSON.
#[wasm_bindgen]
pub fn analyze(files: Vec<JsFile>, redact: bool) -> Result<String, JsValue> {
    let volume = read_volume(files);
    let mut report = orrery::volume::report::analyze(&volume);
    if redact {
        Redaction::of(&[&volume]).report(&mut report);
    }
    to_json(&report)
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
struct Recomputed {
    text: String,
    /// JSON text, because only JSON.parse keeps an unknown field named `__proto__`.
    json: String,
    decisions: Vec<Decision>,
}
