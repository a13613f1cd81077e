//! Apache Kafka's admin tables.

use std::num::NonZeroU32;

use orrery::analysis::answer::{Command, System, Target};
use orrery::analysis::evidence::Snapshot;
use orrery::analysis::redact::hide_names;
use orrery::analysis::tables;
use orrery::base::json;
use orrery::input::copy::Extras;
use orrery::input::tables as input;
use orrery::input::tables::{NamedText, TableError, Tables};
use orrery::plan::KafkaPlanner;
use orrery::volume::File;
use serde_json::json;
use wasm_bindgen::prelude::*;

use crate::answer::shown;
use crate::convert::{to_js, to_json};
use crate::detected;
use crate::error::{ThrownError, in_argument};
use crate::files::JsFile;
use crate::gate::parse_ignore;
use crate::input::Input;
use crate::localize::{localized, texts};
use crate::messages::locale;
use crate::plan::{encode, parse_options};

/// Parsed tables.
#[wasm_bindgen]
#[derive(Default)]
pub struct KafkaTables(pub(crate) Tables, Extras);

impl KafkaTables {
    fn of((tables, extras): (Tables, Extras)) -> Self {
        Self(tables, extras)
    }

    pub const fn snapshot(&self) -> Snapshot<'_> {
        Snapshot::of_tables(&self.0, &self.1)
    }

    /// What the copy shows beside the tables.
    pub const fn extras(&self) -> &Extras {
        &self.1
    }
}

#[wasm_bindgen]
impl KafkaTables {
    /// Tables that say nothing about a cluster.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Reads the tables among the files, if there are any.
    pub fn find(files: Vec<JsFile>) -> Result<Option<Self>, JsValue> {
        let files: Vec<File> = files.into_iter().map(File::from).collect();
        Ok(Tables::find_copy(&files)
            .transpose()
            .map_err(thrown)?
            .map(Self::of))
    }

    /// Reads files that must all be tables.
    pub fn read(files: Vec<JsFile>) -> Result<Self, JsValue> {
        let files: Vec<File> = files.into_iter().map(File::from).collect();
        Tables::read_copy(&files).map(Self::of).map_err(thrown)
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
        Tables::read_texts(texts, false)
            .map(Self::of)
            .map_err(thrown)
    }

    /// The files that hold tables, without their other lines.
    pub fn files(&self) -> Result<JsValue, JsValue> {
        to_js(&self.0.files)
    }

    /// The explanation as JSON. With `is_detected`, it is in an array with the fields of [`detected`].
    pub fn explain(
        &self,
        group: &str,
        partitions: Option<u32>,
        redact: bool,
        is_detected: bool,
    ) -> Result<String, JsValue> {
        let explanation = self.explanation(group, partitions, redact);
        match is_detected {
            true => to_json(&(
                &explanation,
                detected::of_explanation(&self.0, group, &explanation),
            )),
            false => to_json(&explanation),
        }
    }

    /// The explanation, its findings with their steps, and its command for this cluster, as a JSON array.
    #[wasm_bindgen(js_name = shownExplanation)]
    pub fn shown_explanation(
        &self,
        group: &str,
        partitions: Option<u32>,
        redact: bool,
    ) -> Result<String, JsValue> {
        let explanation = self.explanation(group, partitions, redact);
        let target = Target::of(self.extras()).unless_redacted(redact);
        let command = Command::OffsetsPartition(explanation.partition).text(&target);
        to_json(&(&explanation, shown(&explanation.findings, &target), command))
    }

    fn explanation(
        &self,
        group: &str,
        partitions: Option<u32>,
        redact: bool,
    ) -> tables::Explanation {
        let explain = if redact {
            tables::explain_redacted
        } else {
            tables::explain
        };
        let partitions = partitions.and_then(NonZeroU32::new);
        localized(explain(&self.0, &self.1, group, partitions))
    }

    /// The explanation as SVG.
    pub fn figure(
        &self,
        group: &str,
        partitions: Option<u32>,
        style: &str,
    ) -> Result<String, JsValue> {
        let explanation = tables::explain(
            &self.0,
            &self.1,
            group,
            partitions.and_then(NonZeroU32::new),
        );
        Ok(orrery::figure::of_kafka_lookup(
            &explanation,
            &crate::figure::parse_options(style)?,
        ))
    }

    /// The plan, encoded like that of a volume.
    #[allow(
        clippy::too_many_arguments,
        reason = "they are those of the JavaScript function"
    )]
    pub fn plan(
        &self,
        changes: &str,
        active: Option<String>,
        consumers: Option<String>,
        limits: Vec<String>,
        ignore: Vec<String>,
        redact: bool,
        style: Option<String>,
        language: &str,
    ) -> Result<String, JsValue> {
        let options = parse_options(active, consumers, &limits)?;
        let changes = json::parse(changes).map_err(in_argument("changes"))?;
        let mut ignore = parse_ignore(&ignore, redact)?;
        let options = options.ignoring(&mut ignore);
        let [tables] = ignore.filtered([&self.0]);
        let planner = KafkaPlanner::of_copy(&tables, self.extras(), &changes, &mut ignore)
            .map_err(in_argument("changes"))?;
        encode(
            planner
                .answered_rollout(&options, redact)
                .map_err(in_argument("consumers"))?,
            Target::new(&[self.extras()], Vec::new(), ignore.texts()).unless_redacted(redact),
            &ignore,
            style,
            language,
        )
    }

    /// Returns `{group, assignor, notes}`, with the group as JSON text.
    #[wasm_bindgen(js_name = assignorInput)]
    pub fn assignor_input(&self, group: Option<String>, redact: bool) -> Result<JsValue, JsValue> {
        let mut input =
            tables::assignor_input(&self.0, group.as_deref()).map_err(in_argument(""))?;
        if redact {
            input.notes.iter_mut().for_each(hide_names);
        }
        to_js(&json!({
            "group": input.group.to_json().to_text(),
            "assignor": input.assignor.map(|assignor| assignor.as_str()),
            "notes": texts(&input.notes),
        }))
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
#[expect(
    clippy::needless_pass_by_value,
    reason = "wasm-bindgen passes a list by value"
)]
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
    let kinds = orrery::analysis::registry::findings_in(System::Kafka)
        .into_iter()
        .filter_map(|kind| Some((kind.name, kind.texts?[1].format(locale(), &[]))));
    to_js(&kinds.collect::<Vec<_>>())
}

fn thrown(error: TableError) -> JsValue {
    let file = error.at.file.to_string();
    ThrownError::new("tables", error).in_file(file).into()
}
