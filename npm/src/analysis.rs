//! Analyses of a volume that is passed as a list of files.

use orrery::analysis::answer::Target;
use orrery::analysis::redact::Redaction;
use orrery::explain::Explanation;
use orrery::ownership::View;
use orrery::volume::Problem;
use orrery::volume::report::Analysis;
use serde::Serialize;
use serde_json::json;
use wasm_bindgen::prelude::*;

use crate::answer::{ShownFinding, shown};
use crate::convert::to_json;
use crate::files::{JsFile, accepted_assignment, read_volume};
use crate::localize::{localized, texts};
use crate::rules::parse_rules;
use crate::volume::LoadedVolume;

/// Explains which broker coordinates a group, as JSON. With `has_steps`, `shown` has the findings with their steps.
#[wasm_bindgen]
pub fn explain(
    group: &str,
    volume: &LoadedVolume,
    rules: Option<String>,
    now: Option<String>,
    slots: Option<u32>,
    redact: bool,
    has_steps: bool,
) -> Result<String, JsValue> {
    let target = Target::of(volume.extras()).unless_redacted(redact);
    let analysis = Analysis::of_copy(
        &volume.shared(),
        volume.extras(),
        volume.options(now, slots),
    );
    let (volume, design) = (volume.shared(), parse_rules(rules)?);
    let view = View::under(accepted_assignment(&volume, "assignment")?, design);
    let analyzed = analysis.finish(&volume);
    let mut findings = analyzed.group_findings(&volume, group);
    let mut lookup = orrery::explain::explain(&view, group, &design.rules);
    let mut notes = orrery::explain::notes(&volume, group);
    let mut unchecked = analyzed.report.verdict.unchecked;
    if redact {
        let messages = notes.iter_mut().chain(&mut unchecked);
        Redaction::of(&[&*volume]).explanation(&mut lookup, &mut findings, messages);
    }
    let mut explanation = json!(GroupExplanation {
        lookup: localized(lookup),
        shown: has_steps.then(|| shown(&findings, &target)),
        findings: localized(findings),
        notes: texts(&notes),
        unchecked: texts(&unchecked),
    });
    if let Some(hash) = explanation.get_mut("hash").filter(|_| redact) {
        hash.take();
    }
    to_json(&explanation)
}

/// Returns the groups that have neither an entry in assignment.json nor an offsets file.
#[wasm_bindgen(js_name = unknownGroups)]
#[must_use]
pub fn unknown_groups(files: Vec<JsFile>, mut groups: Vec<String>) -> Vec<String> {
    let volume = read_volume(files);
    groups.retain(|group| !volume.knows_group(group));
    groups
}

#[derive(Serialize)]
struct GroupExplanation {
    #[serde(flatten)]
    lookup: Explanation,
    findings: Vec<Problem>,
    #[serde(skip_serializing_if = "Option::is_none")]
    shown: Option<Vec<ShownFinding>>,
    notes: Vec<String>,
    unchecked: Vec<String>,
}
