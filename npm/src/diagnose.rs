//! Diagnoses logs that JavaScript passes in chunks.

use orrery::base::messages::Localize;
use orrery::diagnose::{Inputs, Options};
use orrery::input::detect::Format;
use orrery::input::log;
use serde::de::IgnoredAny;
use wasm_bindgen::prelude::*;

use crate::convert::to_json;
use crate::messages::locale;
use crate::volume::LoadedVolume;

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
    pub fn volume(&mut self, name: &str, volume: &LoadedVolume) {
        self.0.add_volume(name, &volume.shared());
    }

    /// The report as JSON text.
    pub fn report(&mut self, redact: bool) -> Result<String, JsValue> {
        self.0.end();
        to_json(
            &self
                .0
                .report(Options { redact })
                .advised()
                .localized(locale()),
        )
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
