//! Diagnoses logs that JavaScript passes in chunks.

use orrery::{DiagnoseOptions, Locale};
use orrery_diagnose::{DiagnosedCause, Inputs, Options};
use orrery_input::detect::Format;
use orrery_input::log;
use serde::de::IgnoredAny;
use wasm_bindgen::prelude::*;

use crate::convert::to_json;
use crate::output::{Blocks, layout};
use crate::snapshot::Snapshot;

/// The files of one incident.
#[wasm_bindgen]
#[derive(Default)]
pub struct DiagnosisInputs(Inputs);

#[wasm_bindgen]
impl DiagnosisInputs {
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Names the release of kaas, as JSON, for the volumes that follow.
    #[wasm_bindgen(js_name = setVersion)]
    pub fn set_version(&mut self, version: &str) -> Result<(), JsValue> {
        self.0.given_version = Some(crate::rules::parse_version(version)?);
        Ok(())
    }

    /// Ends the previous file and starts one.
    pub fn begin(&mut self, name: &str) {
        self.0.begin(name);
    }

    /// Adds the next bytes of the file. Returns `false` if the rest can be skipped.
    pub fn push(&mut self, bytes: &[u8]) -> bool {
        self.0.push(bytes);
        self.0.wants_more()
    }

    /// Adds a volume.
    pub fn volume(&mut self, name: &str, snapshot: &Snapshot) {
        if let Some(volume) = snapshot.volume() {
            self.0.add_copy(name, volume, snapshot.0.extras());
        }
    }

    /// The report, as JSON.
    pub fn report(&mut self, redact: bool, language: &str) -> Result<String, JsValue> {
        self.0.end();
        to_json(&orrery::diagnose(
            &self.0,
            DiagnoseOptions { redact, lang: Locale::from_tag(language) },
        ))
    }

    /// What the command prints, its exit code, and the runbook's entry for the first cause. Only a whole document runs the replays.
    pub fn document(&mut self, redact: bool, all: bool, is_report: bool) -> Vec<JsValue> {
        self.0.end();
        let (found, layout) = (self.0.investigate(Options { redact }), layout(all, is_report));
        let entry = found.causes.first().map(DiagnosedCause::runbook_entry);
        vec![Blocks::of(found.blocks(layout)).into(), found.exit_code().into(), entry.into()]
    }
}

/// Whether a text that should be a JSON document is a log or settings instead.
#[wasm_bindgen(js_name = isForDiagnose)]
#[must_use]
pub fn is_for_diagnose(text: &str) -> bool {
    matches!(Format::of(text), Format::Log | Format::Unknown)
        && serde_json::from_str::<IgnoredAny>(text).is_err()
        && log::is_diagnosable(text)
}
