//! The controller's next assignment.

use std::sync::Arc;

use orrery_measure::arguments::{HealthName, read};
use orrery_model::base::collect::Collect;
use orrery_model::base::json;
use orrery_model::kaas::assignment::{Assignment, BrokerRow};
use orrery_model::kaas::controller::{self, Inputs};
use orrery_results::simulation::Recompute;
use orrery_scenario::value::ForJavaScript;
use serde::Deserialize;
use wasm_bindgen::prelude::*;

use crate::convert::to_json;
use crate::error::in_argument;
use crate::rules::parse_rules;

/// Computes the next assignment and the controller's decision for each group.
#[wasm_bindgen]
pub fn recompute(
    previous: Option<String>,
    inputs: &str,
    rules: Option<String>,
) -> Result<String, JsValue> {
    let previous = previous.as_deref().map(Assignment::parse).transpose();
    let previous = previous.map_err(in_argument("previous"))?;
    let design = parse_rules(rules)?;
    let inputs = json::parse(inputs).map_err(in_argument("inputs"))?;
    let inputs = read(&inputs, |node| node.parse()).map_err(in_argument("inputs"))?;
    let next = controller::recompute(completed(inputs, previous.as_ref()), &design);
    to_json(&Recompute {
        text: next.assignment.to_text(),
        assignment: ForJavaScript(next.assignment.to_json()),
        decisions: next.decisions,
    })
}

/// Increments the version, and takes the controller epoch, the partitions and omitted fields from
/// `previous`.
fn completed(inputs: InputsArgument, previous: Option<&Assignment>) -> Inputs<'_> {
    let old = previous.cloned().unwrap_or_default();
    let generated_at = inputs.generated_at.unwrap_or(old.generated_at);
    let controller = inputs.controller.unwrap_or(old.controller);
    let rows = inputs.brokers.into_iter().filter_map(|broker| {
        Some(BrokerRow {
            id: broker.id,
            health: broker.health.decode()?,
            last_seen: broker.last_seen.unwrap_or_else(|| generated_at.clone()),
            extra: Vec::new(),
        })
    });
    Inputs {
        previous,
        rows: rows.collect(),
        reported: inputs.reported.into_iter().into_set(),
        partitions: old.partitions,
        controller_epoch: old.controller_epoch,
        version: old.assignment_version.saturating_add(1),
        generated_at,
        controller,
    }
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct InputsArgument {
    brokers: Vec<BrokerArgument>,
    reported: Vec<Arc<str>>,
    generated_at: Option<String>,
    controller: Option<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct BrokerArgument {
    id: String,
    health: HealthName,
    last_seen: Option<String>,
}
