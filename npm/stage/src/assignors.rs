//! Assignors: who reads which partitions.

use orrery::analysis::arguments::{assignor_of, group_of};
use orrery::assignor::{Difference, Report, differences};
use orrery_boundary::{plain, thrown};
use serde::Serialize;
use wasm_bindgen::prelude::*;

/// What an assignor gives a group, and the group as it joins again with that.
#[wasm_bindgen]
pub fn assign(assignor: &str, group: &str) -> Result<JsValue, JsValue> {
    let assignor = assignor_of(assignor).map_err(thrown("assignor"))?;
    let group = group_of(group).map_err(thrown("group"))?;
    let report = Report::of(assignor, &group);
    // As text: topics may have names of any kind, and JSON.parse keeps `__proto__` as one.
    let next = report.next(&group).to_json().to_text();
    plain(&Assigned { report, next })
}

/// What two assignors give the same group.
#[wasm_bindgen(js_name = compareAssignors)]
pub fn compare_assignors(left: &str, right: &str, group: &str) -> Result<JsValue, JsValue> {
    let left = assignor_of(left).map_err(thrown("left"))?;
    let right = assignor_of(right).map_err(thrown("right"))?;
    let group = group_of(group).map_err(thrown("group"))?;
    let (left, right) = (Report::of(left, &group), Report::of(right, &group));
    let differs = differences(&left, &right);
    plain(&Compared {
        left,
        right,
        differs,
    })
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
