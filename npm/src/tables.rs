//! Apache Kafka's admin tables.

use std::num::NonZeroU32;
use std::sync::Arc;

use orrery::analysis::gate::Gate;
use orrery::analysis::offset_diff::OffsetChange;
use orrery::analysis::redact::hide_names;
use orrery::analysis::tables;
use orrery::base::json;
use orrery::input::tables::{self as input, TableError, Tables};
use orrery::plan::KafkaPlanner;
use orrery::volume::File;
use serde::Serialize;
use serde_json::json;
use wasm_bindgen::prelude::*;

use crate::answer::{AnalysisJson, shown};
use crate::convert::{to_js, to_json};
use crate::detected;
use crate::error::{ThrownError, in_argument};
use crate::files::JsFile;
use crate::gate::{DiffConditions, GateConditions, Gated};
use crate::localize::{localized, texts};
use crate::messages::locale;
use crate::plan::{encode, parse_options};

/// Parsed tables.
#[wasm_bindgen]
#[derive(Default)]
pub struct KafkaTables(Tables);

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
        Ok(Tables::find(&files).transpose().map_err(thrown)?.map(Self))
    }

    /// Reads files that must all be tables.
    pub fn read(files: Vec<JsFile>) -> Result<Self, JsValue> {
        let files: Vec<File> = files.into_iter().map(File::from).collect();
        Tables::of_files(&files).map(Self).map_err(thrown)
    }

    /// The files that hold tables, without their other lines.
    pub fn files(&self) -> Result<JsValue, JsValue> {
        to_js(&self.0.files)
    }

    /// The report as JSON. With `is_detected`, it is in an array with the fields of [`detected`].
    pub fn analyze(
        &self,
        redact: bool,
        conditions: &GateConditions,
        is_detected: bool,
    ) -> Result<String, JsValue> {
        let redacted = redact.then(|| self.0.redacted());
        let tables = redacted.as_ref().unwrap_or(&self.0);
        let report = tables::analyze(tables);
        let gate = conditions.0.check_tables(tables, &report);
        let report = localized(report);
        let gated = Gated::new(&report, gate);
        match is_detected {
            true => to_json(&(gated, detected::of_report(tables, &report))),
            false => to_json(&gated),
        }
    }

    /// The report for the command, as JSON: `[report, answer, findings with their steps]`.
    pub fn answer(&self, redact: bool, conditions: &GateConditions) -> Result<String, JsValue> {
        let redacted = redact.then(|| self.0.redacted());
        let tables = redacted.as_ref().unwrap_or(&self.0);
        let report = tables::analyze(tables);
        let gate = conditions.0.check_tables(tables, &report);
        let judge = |answer| conditions.0.judged(answer, &report.verdict, &gate);
        let answer = AnalysisJson::new(report.answer(), judge);
        let findings = shown(&report.findings);
        to_json(&(Gated::new(&localized(report), gate), answer, findings))
    }

    /// The comparison with later tables and its answer, as a JSON array.
    pub fn diff(
        &self,
        after: &Self,
        interval_ms: Option<u32>,
        redact: bool,
        conditions: &DiffConditions,
    ) -> Result<String, JsValue> {
        let redacted = redact.then(|| self.0.redacted_with(&after.0));
        let [before, after] = redacted
            .as_ref()
            .map_or([&self.0, &after.0], <[_; 2]>::each_ref);
        let diff = tables::diff(before, after, interval_ms.map(u64::from));
        let mut diff = diff.map_err(in_argument("after"))?;
        let gate = conditions
            .0
            .as_ref()
            .map(|own| own.check([before, after], &diff));
        let offsets = diff.compare_offsets(before, after);
        let gated = conditions.0.as_ref().zip(gate.as_ref());
        let answer = orrery::analysis::difference::of_tables(&diff, &offsets, gated, redact);
        let diff = TablesDiff {
            diff: localized(diff),
            lost_offsets: offsets.lost,
            reset_offsets: offsets.reset,
            groups_not_compared: offsets.not_compared,
            gate: gate.map(localized),
        };
        to_json(&(diff, crate::answer::AnswerJson::from(answer)))
    }

    /// The explanation as JSON. With `is_detected`, it is in an array with the fields of [`detected`].
    pub fn explain(
        &self,
        group: &str,
        partitions: Option<u32>,
        redact: bool,
        is_detected: bool,
    ) -> Result<String, JsValue> {
        let explain = if redact {
            tables::explain_redacted
        } else {
            tables::explain
        };
        let explanation = localized(explain(
            &self.0,
            group,
            partitions.and_then(NonZeroU32::new),
        ));
        match is_detected {
            true => to_json(&(
                &explanation,
                detected::of_explanation(&self.0, group, &explanation),
            )),
            false => to_json(&explanation),
        }
    }

    /// The findings of an explanation with their steps, as JSON.
    #[wasm_bindgen(js_name = shownFindings)]
    pub fn shown_findings(&self, group: &str, redact: bool) -> Result<String, JsValue> {
        let explanation = match redact {
            true => tables::explain_redacted(&self.0, group, None),
            false => tables::explain(&self.0, group, None),
        };
        to_json(&shown(&explanation.findings))
    }

    /// The explanation as SVG.
    pub fn figure(
        &self,
        group: &str,
        partitions: Option<u32>,
        style: &str,
    ) -> Result<String, JsValue> {
        let explanation = tables::explain(&self.0, group, partitions.and_then(NonZeroU32::new));
        Ok(orrery::figure::of_kafka_lookup(
            &explanation,
            &crate::figure::parse_options(style)?,
        ))
    }

    /// The plan, encoded like that of a volume.
    pub fn plan(
        &self,
        changes: &str,
        active: Option<String>,
        consumers: Option<String>,
        limits: Vec<String>,
        redact: bool,
        style: Option<String>,
    ) -> Result<String, JsValue> {
        let options = parse_options(active, consumers, &limits)?;
        let changes = json::parse(changes).map_err(in_argument("changes"))?;
        let planner = KafkaPlanner::new(&self.0, &changes).map_err(in_argument("changes"))?;
        encode(
            planner
                .answered_rollout(&options, redact)
                .map_err(in_argument("consumers"))?,
            style,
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

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct TablesDiff {
    #[serde(flatten)]
    diff: tables::Diff,
    lost_offsets: Vec<OffsetChange>,
    reset_offsets: Vec<OffsetChange>,
    groups_not_compared: Vec<Arc<str>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    gate: Option<Gate>,
}

/// Whether a file in a folder is opened in search of tables.
#[wasm_bindgen(js_name = mayHoldTables)]
#[must_use]
pub fn may_hold_tables(name: &str) -> bool {
    input::may_hold_tables(name)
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
    let kinds = tables::finding_kinds()
        .iter()
        .map(|kind| (kind.code(), kind.advice.format(locale(), &[])));
    to_js(&kinds.collect::<Vec<_>>())
}

fn thrown(error: TableError) -> JsValue {
    let file = error.at.file.to_string();
    ThrownError::new("tables", error).in_file(file).into()
}
