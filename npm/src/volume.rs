//! A volume that comes file by file, and its report in pieces: neither the files nor all groups are ever held by JavaScript.

use orrery::analysis::redact::Redaction;
use orrery::volume::report::{Analysis, Analyzed, GroupReport};
use orrery::volume::{FileKind, FileView, Reader, Volume};
use wasm_bindgen::prelude::*;

use crate::bulk::{TIMES_TEXT, reserve, room};

/// What has been read of a volume so far; paths start from its `__cluster`.
#[wasm_bindgen]
#[derive(Default)]
pub struct VolumeReader {
    reader: Reader,
    /// Where JavaScript writes the bytes of a file: to give each of them room of its own leaves holes everywhere.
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

    /// Makes room for a file of this many bytes; its address in the memory of the module.
    pub fn room(&mut self, bytes: usize) -> usize {
        room(&mut self.scratch, bytes)
    }

    /// Takes the first bytes of the room as a file. False: they are no UTF-8, and nothing was taken.
    pub fn file(&mut self, path: &str, bytes: usize) -> bool {
        if self.files.is_multiple_of(FILES) {
            reserve(FILES * BYTES_OF_FILE);
        }
        self.files += 1;
        if bytes > LARGE {
            reserve(bytes.saturating_mul(TIMES_TEXT));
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

    /// Takes a directory, or a file that was not read.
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

    /// The report on all that was taken.
    #[must_use]
    pub fn report(self, redact: bool) -> VolumeReport {
        reserve(self.files * BYTES_OF_FILE / 4);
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

/// A report whose groups are made when they are asked for.
#[wasm_bindgen]
pub struct VolumeReport {
    volume: Volume,
    analyzed: Analyzed,
    redaction: Option<Redaction>,
}

#[wasm_bindgen]
impl VolumeReport {
    /// The report without its groups, as JSON.
    #[must_use]
    pub fn json(&self) -> String {
        text(&self.analyzed.report)
    }

    /// How many groups there are.
    #[wasm_bindgen(getter)]
    #[must_use]
    pub fn length(&self) -> usize {
        self.analyzed.len()
    }

    /// The groups from one place to before another, as a list in JSON with one group a line.
    #[must_use]
    pub fn groups(&self, start: usize, end: usize) -> String {
        let groups = self.analyzed.groups(&self.volume, start..end);
        let lines: Vec<String> = groups.map(|group| self.line(group)).collect();
        format!("[{}]", lines.join(",\n"))
    }

    fn line(&self, mut group: GroupReport) -> String {
        if let Some(redaction) = &self.redaction {
            redaction.group(&mut group);
        }
        text(&group)
    }
}

fn text(value: &impl serde::Serialize) -> String {
    serde_json::to_string(value).unwrap_or_default()
}

/// A file of so many bytes has memory of its own made ready.
const LARGE: usize = 1 << 20;
/// Files for which memory is made ready at once.
const FILES: usize = 1 << 14;
/// What a file takes that has been read; the analysis takes a fourth of it.
const BYTES_OF_FILE: usize = 600;
