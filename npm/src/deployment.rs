//! A rolling deployment under three protocols.

use js_sys::Function;
use orrery::Locale;
use orrery_measure::deployment;
use orrery_measure::deployment::DeploymentComparison;
use orrery_model::sim::{Uninterrupted, complete};
use wasm_bindgen::prelude::*;

use crate::error::in_argument;
use crate::output::Output;

/// Simulates the deployment under each protocol.
#[wasm_bindgen(js_name = compareDeployment)]
pub fn compare_deployment(
    options: &str,
    language: &str,
    on_run: Option<Function>,
) -> Result<Output, JsValue> {
    let result = orrery_results::simulation::DeploymentComparison::new(
        compare(options, on_run.as_ref())?,
        Locale::from_tag(language),
    );
    Output::new(&result, &result.answer, Vec::new())
}

/// `on_run` gets the number of each simulation, the total, and whether they are long. It must not throw.
pub fn compare(options: &str, on_run: Option<&Function>) -> Result<DeploymentComparison, JsValue> {
    let options = deployment::parse_options(options).map_err(in_argument("options"))?;
    let report = |run: u64, runs: u64| {
        let [run, runs] = [run, runs].map(|number| JsValue::from_f64(number as f64));
        let is_long = options.deployment.is_long().into();
        let _ = on_run.map(|on_run| on_run.call3(&JsValue::NULL, &run, &runs, &is_long));
    };
    complete(deployment::compare_options(&options, &Uninterrupted, &report))
        .map_err(in_argument("options"))
}
