//! Volume reports that JavaScript reads in parts.

use std::rc::Rc;

use orrery::analysis::redact::Redaction;
use orrery::volume::Volume;
use orrery::volume::report::{Analysis, GroupReport, LazyReport};
use wasm_bindgen::prelude::*;

use crate::convert::to_json;
use crate::volume::LoadedVolume;

/// A report whose group entries are computed on demand.
#[wasm_bindgen]
pub struct VolumeReport {
    volume: Rc<Volume>,
    analyzed: LazyReport,
    redaction: Option<Redaction>,
}

#[wasm_bindgen]
impl VolumeReport {
    /// Analyzes a volume.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new(volume: &LoadedVolume, redact: bool) -> Self {
        let volume = volume.shared();
        let mut analysis = Analysis::new(&volume);
        while analysis.step(&volume) {}
        let mut analyzed = analysis.finish(&volume);
        let mut redaction = redact.then(|| Redaction::of(&[&*volume]));
        if let Some(redaction) = &mut redaction {
            redaction.report(&mut analyzed.report);
        }
        Self {
            volume,
            analyzed,
            redaction,
        }
    }

    /// The report without its groups, as JSON.
    pub fn json(&self) -> Result<String, JsValue> {
        to_json(&self.analyzed.report)
    }

    /// Number of groups.
    #[wasm_bindgen(getter)]
    #[must_use]
    pub fn length(&self) -> usize {
        self.analyzed.len()
    }

    /// Returns groups `start..end` as a JSON array with one group per line.
    pub fn groups(&self, start: usize, end: usize) -> Result<String, JsValue> {
        let groups = self.analyzed.groups(&self.volume, start..end);
        let lines: Vec<String> = groups
            .map(|group| self.line(group))
            .collect::<Result<_, _>>()?;
        Ok(format!("[{}]", lines.join(",\n")))
    }

    fn line(&self, mut group: GroupReport) -> Result<String, JsValue> {
        if let Some(redaction) = &self.redaction {
            redaction.group(&mut group);
        }
        to_json(&group)
    }
}
