//! Decodes files and pipes whose bytes stay outside the module until they are needed.

use std::io::{self, Read};

use orrery_analysis::volume::File;
use orrery_input as input;
use orrery_input::archive::{Limits, ReaderAt};
use orrery_input::detect::Format;
use orrery_input::{InputError, Opened};
use serde_wasm_bindgen::from_value;
use wasm_bindgen::prelude::*;

use crate::convert::{to_js, to_json};
use crate::error::ThrownError;
use crate::messages::locale;

#[wasm_bindgen]
extern "C" {
    /// A file or a pipe.
    pub type Bytes;
    /// The size of a file; undefined for a pipe.
    #[wasm_bindgen(method, getter)]
    fn length(this: &Bytes) -> Option<f64>;
    /// Reads into the buffer, in a file from `position`, and returns the number of bytes read.
    #[wasm_bindgen(method, catch)]
    fn read(this: &Bytes, into: &mut [u8], position: f64) -> Result<u32, JsValue>;
}

/// The decoded content of a file or pipe. The methods that return the content consume it.
#[wasm_bindgen]
pub struct Input {
    opened: Opened,
    name: String,
}

#[wasm_bindgen]
impl Input {
    /// Reads and decodes the bytes. `expects_text` only selects the error for binary data.
    /// In a `search` for tables, the error of encoding is only for text that may be one.
    #[wasm_bindgen(constructor)]
    pub fn new(
        bytes: &Bytes,
        name: String,
        limits: JsValue,
        expects_text: bool,
        search: bool,
    ) -> Result<Self, JsValue> {
        let limits: Limits = from_value(limits)?;
        let opened = match bytes.length() {
            Some(length) => input::open_file(&Source(bytes), length as u64, &name, &limits),
            None => input::open_stream(&mut Source(bytes), &name, &limits),
        };
        let opened = match opened {
            Err(InputError::NoArchive | InputError::NoVolume) if expects_text => {
                Err(InputError::NotText)
            }
            Err(InputError::Encoding { may_be_table, .. })
                if search && !may_be_table && !input::tables::is_table_name(&name) =>
            {
                Err(InputError::NotText)
            }
            other => other,
        };
        let opened = opened.map_err(thrown(&name))?;
        Ok(Self { opened, name })
    }

    /// Whether the input is an archive.
    #[wasm_bindgen(js_name = isArchive)]
    #[must_use]
    pub fn is_archive(&self) -> bool {
        matches!(self.opened, Opened::Volume(_))
    }

    /// Whether the input is a scenario, valid or not.
    #[wasm_bindgen(js_name = isScenario)]
    #[must_use]
    pub fn is_scenario(&self) -> bool {
        matches!(&self.opened, Opened::Text(text) if text.format() == Format::Scenario)
    }

    /// Whether the input is output of Apache Kafka's admin tools.
    #[wasm_bindgen(js_name = isTables)]
    #[must_use]
    pub fn is_tables(&self) -> bool {
        self.opened.is_tables(&self.name)
    }

    /// Whether the input has the name of a part of a copy.
    #[wasm_bindgen(js_name = isPart)]
    #[must_use]
    pub fn is_part(&self) -> bool {
        input::tables::is_part(&self.name)
    }

    /// The files with tables.
    pub fn tables(self) -> Result<JsValue, JsValue> {
        to_js(&self.into_tables()?)
    }

    /// What `copy` must know of a tool's output.
    #[wasm_bindgen(js_name = toolOutput)]
    pub fn tool_output(self) -> Result<JsValue, JsValue> {
        to_js(&input::tables::ToolOutput::of(&self.text()?))
    }

    /// The files of the volume.
    pub fn files(self) -> Result<JsValue, JsValue> {
        to_js(&self.into_files()?)
    }

    /// The text.
    pub fn text(self) -> Result<String, JsValue> {
        Ok(self.opened.into_text().map_err(thrown(&self.name))?.text)
    }
}

impl Input {
    /// The files with tables.
    pub fn into_tables(self) -> Result<Vec<File>, JsValue> {
        let files = self.opened.into_tables(&self.name);
        files.map_err(|message| ThrownError::new("", message).into())
    }

    /// The files of the volume.
    pub fn into_files(self) -> Result<Vec<File>, JsValue> {
        self.opened.into_files(&self.name, locale()).map_err(thrown(&self.name))
    }
}

/// The messages name the input themselves, so the error has no subject.
fn thrown(name: &str) -> impl Fn(InputError) -> JsValue {
    move |error| ThrownError::new("", error.message(name)).into()
}

struct Source<'a>(&'a Bytes);

impl ReaderAt for Source<'_> {
    fn read_at(&self, buffer: &mut [u8], offset: u64) -> io::Result<usize> {
        let read = self.0.read(buffer, offset as f64);
        // The cause is dropped: the input is reported as damaged from this offset.
        read.map(|bytes| bytes as usize).map_err(|_| io::ErrorKind::Other.into())
    }
}

impl Read for Source<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.read_at(buffer, 0)
    }
}

/// The script for `sh -c` through which `copy` runs Kafka's tools.
#[wasm_bindgen(js_name = besideBroker)]
#[must_use]
pub fn beside_broker() -> String {
    orrery_measure::answer::BESIDE_BROKER.to_owned()
}

/// The pattern of the lines that an error must not quote from a tool's output.
#[wasm_bindgen(js_name = secretLines)]
#[must_use]
pub fn secret_lines() -> String {
    orrery_measure::answer::SECRET_LINES.to_owned()
}

/// Whether JSON text has a field that only `assignment.json` has.
#[wasm_bindgen(js_name = isAssignment)]
#[must_use]
pub fn is_assignment(text: &str) -> bool {
    Format::of(text) == Format::Assignment
}

/// The settings in the output of `kafka-configs`, as the JSON of the manifest.
#[wasm_bindgen(js_name = brokerSettings)]
pub fn broker_settings(output: &str, has_finished: bool) -> Result<String, JsValue> {
    to_json(&input::copy::broker_settings(output, has_finished))
}

/// Why `kafka-metadata-quorum` has failed, as the manifest names it.
#[wasm_bindgen(js_name = quorumFailure)]
pub fn quorum_failure(stderr: &str) -> Result<JsValue, JsValue> {
    to_js(&input::tables::QuorumFailure::of(stderr))
}
