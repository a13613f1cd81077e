//! Streaming volume analysis: JavaScript never holds all files or all group reports at once.

use orrery::analysis::redact::Redaction;
use orrery::volume::report::{Analysis, GroupReport, LazyReport};
use orrery::volume::{FileKind, FileView, Reader, Volume};
use wasm_bindgen::prelude::*;

use crate::convert::to_json;
use crate::memory::{PARSE_EXPANSION, buffer_address, reserve};

/// Accumulates the files of a volume. Paths are relative to `__cluster`.
#[wasm_bindgen]
#[derive(Default)]
pub struct VolumeReader {
    reader: Reader,
    /// Input buffer, reused because an allocation per file fragments the heap.
    scratch: Vec<u8>,
    files: usize,
}

#[wasm_bindgen]
impl VolumeReader {
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Grows the input buffer to `bytes` and returns its address.
    pub fn buffer(&mut self, bytes: usize) -> usize {
        buffer_address(&mut self.scratch, bytes)
    }

    /// Adds the first `bytes` of the buffer as a file. Returns false, adding nothing, for invalid
    /// UTF-8.
    pub fn file(&mut self, path: &str, bytes: usize) -> bool {
        if self.files.is_multiple_of(FILES_PER_RESERVATION) {
            reserve(FILES_PER_RESERVATION * BYTES_PER_FILE);
        }
        self.files += 1;
        if bytes > LARGE_FILE_BYTES {
            reserve(bytes.saturating_mul(PARSE_EXPANSION));
        }
        let text = self.scratch.get(..bytes).unwrap_or_default();
        let Ok(text) = std::str::from_utf8(text) else {
            return false;
        };
        self.reader.take(FileView {
            path,
            kind: FileKind::File,
            text: Some(text),
            problem: None,
        });
        true
    }

    /// Adds a directory, or a file whose content was not read.
    pub fn name(&mut self, path: &str, is_directory: bool, problem: Option<String>) {
        self.reader.take(FileView {
            path,
            kind: match is_directory {
                true => FileKind::Dir,
                false => FileKind::File,
            },
            text: None,
            problem: problem.as_deref(),
        });
    }

    /// Analyzes the files added so far.
    #[must_use]
    pub fn report(self, redact: bool) -> VolumeReport {
        reserve(self.files * BYTES_PER_FILE / 4);
        let volume = self.reader.finish();
        let mut analysis = Analysis::new(&volume);
        while analysis.step(&volume) {}
        let mut analyzed = analysis.finish(&volume);
        let mut redaction = redact.then(|| Redaction::of(&[&volume]));
        if let Some(redaction) = &mut redaction {
            redaction.report(&mut analyzed.report);
        }
        VolumeReport {
            volume,
            analyzed,
            redaction,
        }
    }
}

/// A report whose group entries are computed on demand.
#[wasm_bindgen]
pub struct VolumeReport {
    volume: Volume,
    analyzed: LazyReport,
    redaction: Option<Redaction>,
}

#[wasm_bindgen]
impl VolumeReport {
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

/// Memory is reserved separately for a file above this size in bytes.
const LARGE_FILE_BYTES: usize = 1 << 20;
/// Number of files for which memory is reserved at once.
const FILES_PER_RESERVATION: usize = 1 << 14;
/// Estimated memory per parsed file. The analysis needs another quarter of this.
const BYTES_PER_FILE: usize = 600;
