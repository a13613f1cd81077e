//! Partition assignors.

use orrery_analysis::assignors::{parse_assignor, unknown_topics};
use orrery_analysis::redact::{hide_names, redact_assignments};
use orrery_model::assignor::{Difference, Report, differences, rebalance};
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::convert::to_js;
use crate::error::in_argument;
use crate::group::parse_group;
use crate::localize::texts;

/// Runs one round of an assignor, and also returns the group as it would rejoin.
#[wasm_bindgen]
pub fn assign(assignor: &str, group: &str, redact: bool) -> Result<JsValue, JsValue> {
    let assignor = parse_assignor(assignor).map_err(in_argument("assignor"))?;
    let group = parse_group(group).map_err(in_argument("group"))?;
    let mut report = Report::of(assignor, &group);
    if redact {
        redact_assignments([&mut report], &mut []);
        return to_js(&Assigned { report, next: "null".to_owned() });
    }
    // JSON text, because only JSON.parse keeps a topic named `__proto__` as an ordinary key.
    let next = report.next(&group).to_json().to_text();
    to_js(&Assigned { report, next })
}

/// Runs an assignor until no partition is withheld.
#[wasm_bindgen(js_name = assignRounds)]
pub fn assign_rounds(assignor: &str, group: &str, redact: bool) -> Result<JsValue, JsValue> {
    let assignor = parse_assignor(assignor).map_err(in_argument("assignor"))?;
    let group = parse_group(group).map_err(in_argument("group"))?;
    let mut rounds = rebalance(assignor, group);
    if redact {
        redact_assignments(&mut rounds, &mut []);
    }
    to_js(&rounds)
}

/// Runs two assignors on the same group.
#[wasm_bindgen(js_name = compareAssignors)]
pub fn compare_assignors(
    left: &str,
    right: &str,
    group: &str,
    redact: bool,
) -> Result<JsValue, JsValue> {
    let left = parse_assignor(left).map_err(in_argument("left"))?;
    let right = parse_assignor(right).map_err(in_argument("right"))?;
    let group = parse_group(group).map_err(in_argument("group"))?;
    let (mut left, mut right) = (Report::of(left, &group), Report::of(right, &group));
    let mut differs = differences(&left, &right);
    if redact {
        redact_assignments([&mut left, &mut right], &mut differs);
    }
    to_js(&Compared { left, right, differs })
}

/// Returns a warning for each subscribed topic that the group does not define.
#[wasm_bindgen(js_name = groupWarnings)]
pub fn group_warnings(group: &str, redact: bool) -> Result<Vec<String>, JsValue> {
    let group = parse_group(group).map_err(in_argument("group"))?;
    let mut warnings = unknown_topics(&group);
    if redact {
        warnings.iter_mut().for_each(hide_names);
    }
    Ok(texts(&warnings))
}

#[derive(Serialize)]
struct Assigned {
    #[serde(flatten)]
    report: Report,
    next: String,
}

#[derive(Serialize)]
struct Compared {
    left: Report,
    right: Report,
    differs: Vec<Difference>,
}
