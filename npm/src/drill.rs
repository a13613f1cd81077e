//! Drills. learn.js rejects ids that are not among the choices.

use orrery::{Locale, Message};
use orrery_results::drill::{Drill, KaasDrill};
use wasm_bindgen::prelude::*;

use crate::convert::to_js;
use crate::output::{Blocks, layout};

/// Simulates a drill and checks the answers.
#[wasm_bindgen]
pub fn drill(
    seed: u32,
    cause: Option<String>,
    fix: Option<String>,
    language: &str,
) -> Result<JsValue, JsValue> {
    to_js(
        &Drill::new(seed, cause.as_deref(), fix.as_deref(), Locale::from_tag(language))
            .map_err(internal)?,
    )
}

/// Like [`drill`], for an incident of real kaas. `actions` are ids in their order.
#[wasm_bindgen(js_name = kaasDrill)]
pub fn kaas_drill(
    seed: u32,
    cause: Option<String>,
    actions: Option<Vec<String>>,
    language: &str,
) -> Result<JsValue, JsValue> {
    let actions = actions.map(|ids| Vec::from_iter(ids.iter().filter_map(|id| id.parse().ok())));
    let drill = KaasDrill::new(
        seed,
        cause.and_then(|id| id.parse().ok()),
        actions.as_deref(),
        Locale::from_tag(language),
    );
    to_js(&drill.map_err(internal)?)
}

/// What the product answers about the evidence of that incident.
#[wasm_bindgen(js_name = drillDiagnosis)]
pub fn drill_diagnosis(seed: u32) -> Result<Blocks, JsValue> {
    let answer = orrery_content::KaasDrill::new(seed).map_err(internal)?.diagnosis();
    let blocks = answer.iter().flat_map(|answer| answer.blocks(layout(false, false), None));
    Ok(Blocks::of(orrery_model::base::doc::as_section(blocks)))
}

/// Every seed has a valid drill, so a failure is not the caller's mistake.
fn internal(reason: Message) -> JsError {
    JsError::new(&reason.text())
}
