//! The read policy, for the readers in JavaScript.

use orrery_analysis::volume::File;
use orrery_input::policy::{self, Budget, Layout, Limits, Problem};
use orrery_input::{copy, detect};
use serde::Serialize;
use serde_wasm_bindgen::from_value;
use wasm_bindgen::prelude::*;

use crate::convert::{to_js, to_json};
use crate::files::JsFile;
use crate::messages::locale;

/// Returns the constants of the policy.
#[wasm_bindgen(js_name = readPolicy)]
pub fn read_policy() -> Result<JsValue, JsValue> {
    to_js(&Policy {
        root_dir: policy::ROOT_DIR,
        manifest: copy::MANIFEST,
        layout: policy::LAYOUT,
        limits: Limits::DEFAULT,
        diagnosed_files_max: policy::DIAGNOSED_FILES_MAX,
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
    orrery_model::kaas::file_names::is_secret(path)
}

/// Whether a path is that of a copy's manifest.
#[wasm_bindgen(js_name = isManifest)]
#[must_use]
pub fn is_manifest(path: &str) -> bool {
    copy::is_manifest(path)
}

/// The JSON of a snapshot's files, as an exported page may hold them.
#[wasm_bindgen(js_name = sharedFiles)]
pub fn shared_files(files: Vec<JsFile>) -> Result<String, JsValue> {
    let files: Vec<File> = files.into_iter().map(File::from).collect();
    to_json(&copy::shared(&[&files]).first())
}

/// Whether a file in a folder is an archive that may be opened in search of a copy.
#[wasm_bindgen(js_name = mayHoldCopy)]
#[must_use]
pub fn may_hold_copy(name: &str) -> bool {
    detect::is_archive_name(name) && copy::Search::wants(name)
}

/// Describes a file of a volume that starts with these bytes and is not UTF-8.
#[wasm_bindgen(js_name = encodingProblem)]
#[must_use]
pub fn encoding_problem(start: &[u8]) -> String {
    Problem::of_encoding(start).text_in(locale())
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

    /// Charges a file's size. Returns the problem that prevents reading the file, if any.
    #[wasm_bindgen(js_name = admitFile)]
    pub fn admit_file(&mut self, bytes: f64) -> Option<String> {
        let problem = self.0.admit_file(bytes as u64).err()?;
        Some(problem.text_in(locale()))
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Policy {
    diagnosed_files_max: usize,
    root_dir: &'static str,
    manifest: &'static str,
    layout: Layout,
    limits: Limits,
}
