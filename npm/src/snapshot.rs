//! Snapshots that are in the module. A volume can be read straight into it, so that JavaScript never holds its files.

use orrery_analysis::volume::{File, FileKind, FileView, Gap, Reader, Volume};
use orrery_model::base::messages::Locale;
use wasm_bindgen::prelude::*;

use crate::error::ThrownError;
use crate::files::{JsFile, accepted_assignment, read_copy};
use crate::input::Input;
use crate::memory::{PARSE_EXPANSION, buffer_address, reserve};
use crate::messages::locale;
use crate::rules::parse_version;

/// Accumulates the files of a volume. Paths are relative to `__cluster`.
#[wasm_bindgen]
#[derive(Default)]
pub struct VolumeReader {
    reader: Reader,
    /// The buffer into which JavaScript writes each file.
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

    /// Adds the first `bytes` of the buffer as a file.
    pub fn file(&mut self, path: String, bytes: usize, modified_ms: Option<f64>) {
        let modified_ms = modified_ms.map(|time| time as i64);
        let content = if bytes > LARGE_FILE_BYTES {
            self.scratch.truncate(bytes);
            std::mem::take(&mut self.scratch)
        } else {
            self.scratch.get(..bytes).unwrap_or_default().to_vec()
        };
        self.add(File { modified_ms, ..File::from_bytes(path, content, locale()) });
    }

    /// Adds the files of an archive, or a lone assignment.json.
    pub fn input(&mut self, input: Input) -> Result<(), JsValue> {
        for file in input.into_files()? {
            self.add(file);
        }
        Ok(())
    }

    /// Adds a directory, or a file whose content was not read.
    pub fn name(&mut self, path: &str, is_directory: bool, problem: Option<String>) {
        self.reader.take(FileView {
            path,
            kind: match is_directory {
                true => FileKind::Dir,
                false => FileKind::File,
            },
            problem: problem.as_deref(),
            ..FileView::default()
        });
    }

    /// Decodes the files added so far.
    pub fn finish(self, name: String) -> Result<Snapshot, JsValue> {
        self.reader
            .require_known_format()
            .map_err(|error| ThrownError::new("", error).in_file(name))?;
        reserve(self.files * BYTES_PER_FILE / 4);
        Ok(Snapshot(orrery::Snapshot::of_volume(self.reader.finish_copy(locale()))))
    }

    fn add(&mut self, file: File) {
        if self.files.is_multiple_of(FILES_PER_RESERVATION) {
            reserve(FILES_PER_RESERVATION * BYTES_PER_FILE);
        }
        self.files += 1;
        let bytes = file.text.as_ref().map_or(0, String::len);
        if bytes > LARGE_FILE_BYTES {
            reserve(bytes.saturating_mul(PARSE_EXPANSION));
        }
        self.reader.add(file);
    }
}

/// A decoded volume, or Apache Kafka's tables.
#[wasm_bindgen]
pub struct Snapshot(pub(crate) orrery::Snapshot);

#[wasm_bindgen]
impl Snapshot {
    /// Decodes the files of a volume.
    #[wasm_bindgen(js_name = ofVolume)]
    #[must_use]
    pub fn of_volume(files: Vec<JsFile>) -> Self {
        Self(orrery::Snapshot::of_volume(read_copy(files)))
    }

    /// Takes the release of kaas, given as JSON, for the brokers whose images do not name one.
    #[wasm_bindgen(js_name = setVersion)]
    pub fn set_version(&mut self, version: &str) -> Result<(), JsValue> {
        self.0 = self.0.in_version(parse_version(version)?);
        Ok(())
    }

    /// Another handle, for a call that frees its arguments.
    #[must_use]
    pub fn share(&self) -> Self {
        Self(self.0.clone())
    }

    #[wasm_bindgen(js_name = isTables)]
    #[must_use]
    pub fn is_tables(&self) -> bool {
        self.volume().is_none()
    }

    /// Says what was repaired in the copy of a volume and what is damaged.
    #[must_use]
    pub fn notes(&self, language: &str, redact: bool) -> Vec<String> {
        let Some(volume) = self.volume() else {
            return Vec::new();
        };
        let repairs = volume.repairs.iter().map(|repair| repair.message());
        let gaps = volume.gaps().into_iter().filter(Gap::is_damage);
        let gaps = gaps.map(|gap| if redact { gap.redacted() } else { gap }.message());
        repairs
            .chain(gaps)
            .chain(volume.unread_archives(redact))
            .map(|note| note.text_in(Locale::from_tag(language)))
            .collect()
    }

    /// Whether a part of a volume's copy is cut off or could not be read.
    #[wasm_bindgen(js_name = isDamaged)]
    #[must_use]
    pub fn is_damaged(&self) -> bool {
        self.volume().is_some_and(|volume| volume.gaps().iter().any(Gap::is_damage))
    }

    /// Whether it has offsets files and nothing else.
    #[wasm_bindgen(js_name = isOffsetsOnly)]
    #[must_use]
    pub fn is_offsets_only(&self) -> bool {
        self.volume().is_some_and(Volume::is_offsets_only)
    }

    /// Throws unless brokers would accept a volume's assignment.json.
    #[wasm_bindgen(js_name = requireAccepted)]
    pub fn require_accepted(&self) -> Result<(), JsValue> {
        self.volume().map_or(Ok(()), |volume| accepted_assignment(volume, "assignment").map(drop))
    }
}

impl Snapshot {
    pub fn volume(&self) -> Option<&Volume> {
        self.0.evidence().volume()
    }
}

/// Memory is reserved separately for a file above this size in bytes.
const LARGE_FILE_BYTES: usize = 1 << 20;
/// Number of files for which memory is reserved at once.
const FILES_PER_RESERVATION: usize = 1 << 14;
/// Estimated memory per parsed file. The analysis needs another quarter of this.
const BYTES_PER_FILE: usize = 600;
