//! The core's read policy and format detection, for the readers in JavaScript.

use orrery::input::detect;
use orrery::input::policy::{self, Budget, Layout, Limits};
use orrery::volume::NOT_UTF8;
use serde::Serialize;
use serde_wasm_bindgen::from_value;
use wasm_bindgen::prelude::*;

use crate::convert::to_js;

/// Returns the constants of the policy.
#[wasm_bindgen(js_name = readPolicy)]
pub fn read_policy() -> Result<JsValue, JsValue> {
    to_js(&Policy {
        root_dir: policy::ROOT_DIR,
        layout: policy::LAYOUT,
        limits: Limits::DEFAULT,
        stream_bytes_max: policy::STREAM_BYTES_MAX,
        not_utf8: NOT_UTF8,
    })
}

/// Whether a file found in a volume may be opened.
#[wasm_bindgen(js_name = mayOpen)]
#[must_use]
pub fn may_open(path: &str) -> bool {
    policy::may_open(path)
}

/// Whether a file holds credentials or ACLs and must not be opened, even if the user names it.
#[wasm_bindgen(js_name = isSecret)]
#[must_use]
pub fn is_secret(path: &str) -> bool {
    policy::is_secret(path)
}

/// Whether the text is JSON that declares itself a scenario.
#[wasm_bindgen(js_name = isScenario)]
#[must_use]
pub fn is_scenario(text: &str) -> bool {
    detect::is_scenario(text)
}

/// Tracks how much of the limits one volume has used.
#[wasm_bindgen]
pub struct ReadBudget(Budget);

#[wasm_bindgen]
impl ReadBudget {
    /// Creates a budget from `VolumeLimits`.
    #[wasm_bindgen(constructor)]
    pub fn new(limits: JsValue) -> Result<Self, JsValue> {
        Ok(Self(Budget::new(from_value(limits)?)))
    }

    /// Charges up to `count` directory entries and returns how many fit.
    #[wasm_bindgen(js_name = admitEntries)]
    pub fn admit_entries(&mut self, count: u32) -> u32 {
        self.0.admit_entries(count.into()) as u32
    }

    /// Charges a file's size. Returns null, or the problem that prevents reading the file.
    #[wasm_bindgen(js_name = admitFile)]
    pub fn admit_file(&mut self, bytes: f64) -> Result<JsValue, JsValue> {
        to_js(&self.0.admit_file(bytes as u64).err())
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Policy {
    root_dir: &'static str,
    layout: Layout,
    limits: Limits,
    stream_bytes_max: u64,
    /// The `problem` by which the core recognizes a file with invalid UTF-8.
    not_utf8: &'static str,
}
