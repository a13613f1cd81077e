//! Volume files passed from JavaScript. arguments.js has already checked their fields.

use std::sync::Arc;

use orrery_analysis::volume::{File, FileKind, Volume, assignment_of};
use orrery_input::copy::{Extras, is_manifest};
use orrery_model::kaas::assignment::Assignment;
use wasm_bindgen::prelude::*;

use crate::error::ThrownError;
use crate::memory::{PARSE_EXPANSION, reserve};
use crate::messages::locale;

#[wasm_bindgen]
extern "C" {
    /// One file of a volume.
    pub type JsFile;
    #[wasm_bindgen(method, getter)]
    fn path(this: &JsFile) -> String;
    #[wasm_bindgen(method, getter)]
    fn kind(this: &JsFile) -> String;
    #[wasm_bindgen(method, getter)]
    fn text(this: &JsFile) -> Option<String>;
    #[wasm_bindgen(method, getter)]
    fn problem(this: &JsFile) -> Option<String>;
    #[wasm_bindgen(method, getter, js_name = modifiedMs)]
    fn modified_ms(this: &JsFile) -> Option<f64>;
    #[wasm_bindgen(method, getter)]
    fn repairs(this: &JsFile) -> JsValue;
}

impl From<JsFile> for File {
    fn from(file: JsFile) -> Self {
        Self {
            path: file.path(),
            kind: match file.kind().as_str() {
                "dir" => FileKind::Dir,
                _ => FileKind::File,
            },
            text: file.text(),
            problem: file.problem(),
            modified_ms: file.modified_ms().map(|time| time as i64),
            repairs: serde_wasm_bindgen::from_value::<Option<_>>(file.repairs())
                .ok()
                .flatten()
                .unwrap_or_default(),
        }
    }
}

/// Parses the files as a volume.
pub fn read_volume(files: Vec<JsFile>) -> Volume {
    read_copy(files).0
}

/// Like [`read_volume`], with what the manifest says.
pub fn read_copy(files: Vec<JsFile>) -> (Volume, Extras) {
    let files: Vec<File> = files.into_iter().map(File::from).collect();
    let texts = files.iter().filter_map(|file| file.text.as_ref());
    let bytes: usize = texts.map(String::len).sum();
    reserve((files.len() * BYTES_PER_FILE).max(bytes.saturating_mul(PARSE_EXPANSION)));
    Volume::read_copy(files, locale())
}

/// Estimated memory for a parsed file and its part of the report.
const BYTES_PER_FILE: usize = 4_000;

/// Returns the assignment, or the reason why brokers reject it as an error in the argument `about`.
pub fn accepted_assignment(
    volume: &Volume,
    about: &'static str,
) -> Result<Arc<Assignment>, JsValue> {
    let in_file = |error| ThrownError::new(about, error).in_file(volume.assignment_path());
    Ok(assignment_of(volume).map_err(in_file)?.assignment.clone())
}

/// The path and text of each file of a snapshot.
pub fn contents(snapshot: Vec<impl Into<File>>) -> Vec<(String, String)> {
    let content =
        |file: File| Some((file.path, file.text.filter(|_| file.kind == FileKind::File)?));
    let files = snapshot.into_iter().map(Into::<File>::into);
    files
        .filter(|file| !file.view().is_desktop_metadata() && !is_manifest(&file.path))
        .filter_map(content)
        .collect()
}
