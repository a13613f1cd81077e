//! Results for admin tables that JavaScript reads in parts, as it does those [for volumes](crate::report).

use std::mem::take;

use orrery::analysis::answer::Target;
use orrery::analysis::difference::ComparedTables;
use orrery::analysis::evidence::Evidence;
use orrery::analysis::tables::{self, GroupReport};
use orrery::base::messages::Locale;
use orrery::input::tables::Tables;
use orrery::volume::Problem;
use serde_json::json;
use wasm_bindgen::prelude::*;

use crate::answer::{AnalysisJson, AnswerJson, ShownFinding};
use crate::convert::to_json;
use crate::detected;
use crate::error::in_argument;
use crate::gate::{DiffConditions, GateConditions, Gated};
use crate::localize::localized;
use crate::report::{json_lines, kind_json};
use crate::tables::KafkaTables;

/// An analysis.
#[wasm_bindgen]
pub struct TablesReport {
    /// The report without its groups and findings, as JSON.
    summary: String,
    answer: String,
    detected: Option<String>,
    groups: Vec<GroupReport>,
    findings: Vec<Problem>,
    target: Target,
}

#[wasm_bindgen]
impl TablesReport {
    /// With `is_detected`, it also has the fields of [`detected`].
    #[wasm_bindgen(constructor)]
    pub fn new(
        tables: &KafkaTables,
        given: &GateConditions,
        is_detected: bool,
        language: &str,
    ) -> Result<Self, JsValue> {
        let (mut given, copy) = (given.clone(), (&tables.0, tables.extras()));
        let redacted = given.is_redacted.then(|| Tables::redacted_copies([copy]));
        let (tables, extras) = redacted
            .as_ref()
            .map_or(copy, |[(tables, extras)]| (tables, extras));
        let analysis = tables::Analysis::of_copy(tables, extras, &mut given.ignore);
        let target = Target::of(extras);
        let judged = given.conditions.judge_tables(&analysis);
        let culprits = || judged.culprits(|| analysis.problems());
        let answer = AnalysisJson::new(judged.found.clone(), &target, &given, language, culprits);
        let (mut report, gate) = (analysis.report, judged.gate);
        let detected = is_detected.then(|| {
            to_json(&detected::of_report(
                tables,
                &report,
                analysis.replicas.running,
            ))
        });
        Ok(Self {
            target,
            answer: to_json(&answer)?,
            detected: detected.transpose()?,
            groups: take(&mut report.groups),
            findings: take(&mut report.findings),
            summary: to_json(&Gated::of_report(&gate, &given.ignore).after(localized(report)))?,
        })
    }

    /// The report without its groups and findings.
    #[must_use]
    pub fn json(&self) -> String {
        self.summary.clone()
    }

    /// The answer under the conditions, as JSON.
    #[must_use]
    pub fn answer(&self) -> String {
        self.answer.clone()
    }

    /// The fields of [`detected`] as JSON, once.
    pub fn detected(&mut self) -> Option<String> {
        self.detected.take()
    }

    /// Returns groups `start..end`.
    pub fn groups(&self, start: usize, end: usize) -> Result<String, JsValue> {
        json_lines(part(&self.groups, start, end))
    }

    /// Returns findings `start..end`, worst first.
    pub fn findings(&self, start: usize, end: usize) -> Result<String, JsValue> {
        json_lines(part(&self.findings, start, end).map(localized))
    }

    /// The kinds of findings in the report, worst first.
    pub fn kinds(&self) -> Result<String, JsValue> {
        json_lines(
            self.by_kind()
                .filter_map(|findings| Some(kind_json(findings.first()?.kind, findings.len()))),
        )
    }

    /// Returns findings `start..end` of the kind at this index of [`Self::kinds`], with their steps.
    #[wasm_bindgen(js_name = findingsOfKind)]
    pub fn findings_of_kind(
        &self,
        kind: usize,
        start: usize,
        end: usize,
    ) -> Result<String, JsValue> {
        let findings = self.by_kind().nth(kind).unwrap_or_default();
        json_lines(
            part(findings, start, end).map(|finding| ShownFinding::new(finding, &self.target)),
        )
    }

    fn by_kind(&self) -> impl Iterator<Item = &[Problem]> {
        (self.findings).chunk_by(|one, next| one.kind == next.kind)
    }
}

/// A comparison.
#[wasm_bindgen]
pub struct TablesDiff(pub(crate) ComparedTables);

#[wasm_bindgen]
impl TablesDiff {
    /// Throws if the tables are from two clusters. It frees the earlier ones.
    #[wasm_bindgen(constructor)]
    pub fn new(
        before: &KafkaTables,
        after: &KafkaTables,
        interval_ms: Option<u32>,
        given: &DiffConditions,
        earlier: Option<KafkaTables>,
    ) -> Result<Self, JsValue> {
        let extras = [before.extras(), after.extras()];
        let [first, last] = [before, after].map(KafkaTables::snapshot);
        let evidence = Evidence {
            earlier: earlier.as_ref().map(KafkaTables::snapshot),
            interval_ms: interval_ms.map(u64::from),
            ..Evidence::of(first, last)
        };
        let compared = ComparedTables::of(evidence, [&before.0, &after.0], given.request(&extras));
        compared
            .map(Self)
            .map_err(in_argument(if earlier.is_some() { "" } else { "after" }))
    }

    /// A JSON array of the comparison without its groups, its further fields, and the number of groups.
    pub fn json(&self) -> Result<String, JsValue> {
        let (compared, offsets) = (&self.0, &self.0.offsets);
        let lists = json!({
            "lostOffsets": offsets.lost,
            "resetOffsets": offsets.reset,
            "groupsNotCompared": offsets.not_compared,
        });
        to_json(&(
            localized(compared.summary()),
            Gated::of_diff(compared.judgement.as_ref(), &compared.request).after(lists),
            compared.groups.len(),
        ))
    }

    /// The files that restore lost offsets, as JSON.
    pub fn restore(&self, language: &str) -> Result<String, JsValue> {
        let files = self.0.restore.files(Locale::from_tag(language));
        to_json(&json!({"files": files, "leftOut": self.0.restore.left_out}))
    }

    /// The answer, as JSON.
    pub fn answer(&self, language: &str) -> Result<String, JsValue> {
        to_json(&AnswerJson::new(&self.0.answer(), language))
    }

    /// Returns groups `start..end`.
    pub fn groups(&self, start: usize, end: usize) -> Result<String, JsValue> {
        let groups = self.0.groups.get(start..end).unwrap_or_default();
        json_lines(groups.iter().map(|group| localized(group.released())))
    }
}

fn part<T: Clone>(items: &[T], start: usize, end: usize) -> impl Iterator<Item = T> {
    items.get(start..end).unwrap_or_default().iter().cloned()
}
