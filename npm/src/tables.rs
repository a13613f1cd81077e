//! Apache Kafka's admin tables.

use orrery_analysis::redact::hide_names;
use orrery_analysis::tables;
use orrery_input::copy::Extras;
use orrery_input::tables as input;
use orrery_input::tables::{NamedText, TableError, Tables};
use orrery_input::volume::File;
use orrery_measure::answer::System;
use wasm_bindgen::prelude::*;

use crate::convert::to_js;
use crate::error::in_argument;
use crate::files::JsFile;
use crate::input::Input;
use crate::localize::texts;
use crate::messages::locale;
use crate::output::thrown;
use crate::snapshot::Snapshot;

impl Snapshot {
    fn of_tables(read: Result<(Tables, Extras), TableError>) -> Result<Self, JsValue> {
        orrery::Snapshot::of_tables(read).map(Self).map_err(thrown)
    }

    pub fn tables(&self) -> Result<&Tables, JsValue> {
        self.0.evidence().tables().ok_or_else(|| "the snapshot has no tables".into())
    }
}

#[wasm_bindgen]
impl Snapshot {
    /// Tables that say nothing about a cluster.
    #[wasm_bindgen(js_name = noTables)]
    pub fn no_tables() -> Result<Self, JsValue> {
        Self::of_tables(Ok(Default::default()))
    }

    /// Reads the tables among the files, if there are any.
    #[wasm_bindgen(js_name = findTables)]
    pub fn find_tables(files: Vec<JsFile>) -> Result<Option<Self>, JsValue> {
        let files: Vec<File> = files.into_iter().map(File::from).collect();
        Tables::find_copy(&files).map(Self::of_tables).transpose()
    }

    /// Reads files that must all be tables.
    #[wasm_bindgen(js_name = readTables)]
    pub fn read_tables(files: Vec<JsFile>) -> Result<Self, JsValue> {
        let files: Vec<File> = files.into_iter().map(File::from).collect();
        Self::of_tables(Tables::read_copy(&files))
    }

    /// Reads inputs that must all be tables, without a copy of their text. It frees them.
    #[wasm_bindgen(js_name = ofInputs)]
    pub fn of_inputs(inputs: Vec<Input>) -> Result<Self, JsValue> {
        let mut texts = Vec::new();
        for input in inputs {
            let files = input.into_tables()?.into_iter();
            texts.extend(
                files.map(|file| NamedText::new(&file.path, file.text.unwrap_or_default())),
            );
        }
        crate::memory::reserve(texts.iter().map(|file| file.text.len()).sum());
        Self::of_tables(Tables::read_texts(texts, false))
    }

    /// The files that hold tables, without their other lines.
    pub fn files(&self) -> Result<JsValue, JsValue> {
        to_js(&self.tables()?.files)
    }

    /// Returns `[group, assignor, notes]`, with the group as JSON text.
    #[wasm_bindgen(js_name = assignorInput)]
    pub fn assignor_input(&self, group: Option<String>, redact: bool) -> Result<JsValue, JsValue> {
        let mut input =
            tables::assignor_input(self.tables()?, group.as_deref()).map_err(in_argument(""))?;
        if redact {
            input.notes.iter_mut().for_each(hide_names);
        }
        to_js(&(input.group.to_json().to_text(), input.assignor, texts(&input.notes)))
    }
}

/// Whether a file in a folder is opened in search of tables.
#[wasm_bindgen(js_name = mayHoldTables)]
#[must_use]
pub fn may_hold_tables(name: &str) -> bool {
    input::may_hold_tables(name)
}

/// Whether a file is named like a table, so that damage to it is an error.
#[wasm_bindgen(js_name = isTableName)]
#[must_use]
pub fn is_table_name(path: &str) -> bool {
    input::is_table_name(path)
}

/// Whether the tables at these paths, in a folder and its subfolders, are one set.
#[wasm_bindgen(js_name = isOneSet)]
#[must_use]
#[expect(clippy::needless_pass_by_value, reason = "wasm-bindgen passes a list by value")]
pub fn is_one_set(paths: Vec<String>) -> bool {
    input::is_one_set(paths.iter().map(String::as_str))
}

/// Whether a text that starts like this is JSON, and so holds no tables.
#[wasm_bindgen(js_name = startsAsJson)]
#[must_use]
pub fn starts_as_json(start: &str) -> bool {
    input::is_json(start)
}

/// Returns `[code, advice]` for each kind of finding.
#[wasm_bindgen(js_name = tableFindingKinds)]
pub fn table_finding_kinds() -> Result<JsValue, JsValue> {
    let kinds = orrery_analysis::registry::findings_in(System::Kafka)
        .into_iter()
        .filter_map(|kind| Some((kind.name, kind.texts?[1].format(locale(), &[]))));
    to_js(&kinds.collect::<Vec<_>>())
}
