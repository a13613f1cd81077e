//! Volumes that are read straight into the module, so that JavaScript never holds their files.

use std::rc::Rc;

use orrery::base::messages::Locale;
use orrery::input::copy::Extras;
use orrery::volume::report::Options;
use orrery::volume::{File, FileKind, FileView, Gap, Reader, Volume};
use wasm_bindgen::prelude::*;

use crate::error::ThrownError;
use crate::files::{JsFile, accepted_assignment, read_copy};
use crate::input::Input;
use crate::memory::{PARSE_EXPANSION, buffer_address, reserve};
use crate::messages::locale;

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
        self.add(File {
            modified_ms,
            ..File::from_bytes(path, content, locale())
        });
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
    pub fn finish(self, name: String) -> Result<LoadedVolume, JsValue> {
        self.reader
            .require_known_format()
            .map_err(|error| ThrownError::new("", error).in_file(name))?;
        reserve(self.files * BYTES_PER_FILE / 4);
        let (volume, extras) = self.reader.finish_copy(locale());
        Ok(LoadedVolume(Rc::new(volume), extras))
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

/// A decoded volume.
#[wasm_bindgen]
pub struct LoadedVolume(Rc<Volume>, Extras);

#[wasm_bindgen]
impl LoadedVolume {
    /// Decodes a list of files.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new(files: Vec<JsFile>) -> Self {
        let (volume, extras) = read_copy(files);
        Self(Rc::new(volume), extras)
    }

    /// Says what was repaired in the copy and what is damaged.
    #[must_use]
    pub fn notes(&self, language: &str, redact: bool) -> Vec<String> {
        let repairs = self.0.repairs.iter().map(|repair| repair.message());
        let gaps = self.0.gaps().into_iter().filter(Gap::is_damage);
        let gaps = gaps.map(|gap| if redact { gap.redacted() } else { gap }.message());
        repairs
            .chain(gaps)
            .chain(self.0.unread_archives(redact))
            .map(|note| note.text_in(Locale::from_tag(language)))
            .collect()
    }

    /// Whether a part of the copy is cut off or could not be read.
    #[wasm_bindgen(js_name = isDamaged)]
    #[must_use]
    pub fn is_damaged(&self) -> bool {
        self.0.gaps().iter().any(Gap::is_damage)
    }

    /// Whether the copy has offsets files and nothing else.
    #[wasm_bindgen(js_name = isOffsetsOnly)]
    #[must_use]
    pub fn is_offsets_only(&self) -> bool {
        self.0.is_offsets_only()
    }

    /// Throws unless brokers would accept the volume's assignment.json.
    #[wasm_bindgen(js_name = requireAccepted)]
    pub fn require_accepted(&self) -> Result<(), JsValue> {
        accepted_assignment(&self.0, "assignment").map(drop)
    }
}

impl LoadedVolume {
    /// The volume, for a result that outlives this handle.
    pub fn shared(&self) -> Rc<Volume> {
        self.0.clone()
    }

    /// What the manifest says.
    pub const fn extras(&self) -> &Extras {
        &self.1
    }

    /// The options of an analysis, in which the time of the copy is the default of `now`.
    pub fn options(&self, now: Option<String>, slots: Option<u32>) -> Options {
        let mut options = crate::report::options(now, slots);
        options.now = options.now.or(self.extras().time);
        options
    }
}

/// Memory is reserved separately for a file above this size in bytes.
const LARGE_FILE_BYTES: usize = 1 << 20;
/// Number of files for which memory is reserved at once.
const FILES_PER_RESERVATION: usize = 1 << 14;
/// Estimated memory per parsed file. The analysis needs another quarter of this.
const BYTES_PER_FILE: usize = 600;
