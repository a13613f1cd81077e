//! The conditions under which `analyze` and `diff` fail.

use orrery::analysis::gate::{Conditions, Gate};
use orrery::analysis::tables::TrendConditions;
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::error::in_argument;
use crate::localize::localized;

/// Checked values of `failOn` and `requireHealthy`.
#[wasm_bindgen]
pub struct GateConditions(pub(crate) Conditions);

#[wasm_bindgen]
impl GateConditions {
    /// Throws if a condition is invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(fail_on: Vec<String>, require_healthy: bool) -> Result<Self, JsValue> {
        let conditions = Conditions::parse(&fail_on, require_healthy);
        conditions.map(Self).map_err(in_argument("failOn"))
    }
}

/// Checked values of the `failOn` of a comparison.
#[wasm_bindgen]
pub struct DiffConditions(pub(crate) Option<TrendConditions>);

#[wasm_bindgen]
impl DiffConditions {
    /// Throws if a condition is invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(fail_on: Vec<String>) -> Result<Self, JsValue> {
        TrendConditions::parse(&fail_on)
            .map(Self)
            .map_err(in_argument("failOn"))
    }

    /// Whether a condition cannot be checked in volumes.
    #[wasm_bindgen(js_name = needsLag)]
    #[must_use]
    pub fn needs_lag(&self) -> bool {
        self.0.as_ref().is_some_and(TrendConditions::needs_lag)
    }
}

/// A report with the result of its conditions.
#[derive(Serialize)]
pub struct Gated<'r, R> {
    #[serde(flatten)]
    report: &'r R,
    gate: Gate,
}

impl<'r, R> Gated<'r, R> {
    pub fn new(report: &'r R, gate: Gate) -> Self {
        let gate = localized(gate);
        Self { report, gate }
    }
}
