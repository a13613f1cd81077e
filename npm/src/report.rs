//! Reports that JavaScript reads in parts. Lists are JSON arrays with one element per line.

use std::collections::BTreeSet;
use std::num::NonZeroU32;
use std::rc::Rc;

use orrery::analysis::answer::Target;
use orrery::analysis::redact::Redaction;
use orrery::analysis::registry::Kind;
use orrery::analysis::verdict::{Judged, Redact};
use orrery::base::time::WallTime;
use orrery::volume::report::{GroupReport, LazyReport, Options};
use orrery::volume::{KindSummary, Problem, Volume};
use serde::Serialize;
use serde_json::json;
use wasm_bindgen::prelude::*;

use crate::answer::{AnalysisJson, ShownFinding};
use crate::convert::to_json;
use crate::error::in_argument;
use crate::gate::{GateConditions, Gated};
use crate::localize::localized;
use crate::volume::LoadedVolume;

/// A report whose groups and findings are computed on demand.
#[wasm_bindgen]
pub struct VolumeReport {
    volume: Rc<Volume>,
    analyzed: LazyReport,
    kinds: Vec<KindSummary>,
    redaction: Option<Redaction>,
    given: GateConditions,
    judged: Judged,
    target: Target,
    /// The language of the answer.
    language: String,
}

#[wasm_bindgen]
impl VolumeReport {
    /// Analyzes a volume.
    #[wasm_bindgen(constructor)]
    pub fn new(
        volume: &LoadedVolume,
        given: &GateConditions,
        now: Option<String>,
        slots: Option<u32>,
        language: String,
    ) -> Result<Self, JsValue> {
        let target = Target::of(volume.extras()).unless_redacted(given.is_redacted);
        let options = volume.options(now, slots);
        let (extras, volume, mut given) = (volume.extras(), volume.shared(), given.clone());
        let mut analyzed = LazyReport::of_copy(&volume, extras, options, &mut given.ignore);
        let mut redaction = given.is_redacted.then(|| Redaction::of(&[&*volume]));
        if let Some(redaction) = &mut redaction {
            redaction.lazy_report(&mut analyzed);
        }

        let hidden = redaction
            .as_ref()
            .map(|redaction| -> &dyn Redact { redaction });
        Ok(Self {
            judged: given
                .conditions
                .judge_volume(&volume, &analyzed, hidden)
                .map_err(in_argument("failOn"))?,
            kinds: analyzed.findings_by_kind(usize::MAX),
            volume,
            analyzed,
            redaction,
            given,
            target,
            language,
        })
    }

    /// The report without its groups and findings.
    pub fn json(&self) -> Result<String, JsValue> {
        let report = localized(self.analyzed.report.clone());
        to_json(&Gated::of_report(&self.judged.gate, &self.given.ignore).after(report))
    }

    /// The answer under the conditions, as JSON.
    pub fn answer(&self) -> Result<String, JsValue> {
        let (volume, analyzed) = (&self.volume, &self.analyzed);
        let found = self.judged.found.clone();
        let culprits = || self.judged.culprits(|| analyzed.problems(volume));
        to_json(&AnalysisJson::new(
            found,
            &self.target,
            &self.given,
            &self.language,
            culprits,
        ))
    }

    /// Returns groups `start..end`.
    pub fn groups(&self, start: usize, end: usize) -> Result<String, JsValue> {
        let groups = self.analyzed.groups_with_kinds(&self.volume, start..end);
        json_lines(groups.map(|(mut group, kinds)| {
            let offsets_known = group.has_known_offsets(&self.volume);
            if let Some(redaction) = &self.redaction {
                redaction.group(&mut group);
            }
            Group {
                group,
                offsets_known,
                kinds: kinds.iter().map(|kind| kind.name).collect(),
            }
        }))
    }

    /// Returns findings `start..end`, worst first.
    pub fn findings(&self, start: usize, end: usize) -> Result<String, JsValue> {
        let indexes = self.kinds.iter().flat_map(|kind| &kind.indexes);
        json_lines(
            self.findings_at(indexes.take(end).skip(start).copied())
                .map(localized),
        )
    }

    /// The kinds of findings in the report, worst first.
    pub fn kinds(&self) -> Result<String, JsValue> {
        json_lines(
            self.kinds
                .iter()
                .map(|summary| kind_json(summary.kind, summary.indexes.len())),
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
        let indexes = self
            .kinds
            .get(kind)
            .and_then(|kind| kind.indexes.get(start..end));
        json_lines(
            self.findings_at(indexes.unwrap_or_default().iter().copied())
                .map(|finding| ShownFinding::new(finding, &self.target)),
        )
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Group {
    #[serde(flatten)]
    group: GroupReport,
    offsets_known: bool,
    kinds: BTreeSet<&'static str>,
}

impl VolumeReport {
    fn findings_at(&self, indexes: impl Iterator<Item = usize>) -> impl Iterator<Item = Problem> {
        let findings = indexes.flat_map(|at| self.analyzed.findings(&self.volume, at..at + 1));
        findings.map(|mut finding| {
            if let Some(redaction) = &self.redaction {
                redaction.finding(&mut finding);
            }
            finding
        })
    }
}

pub fn kind_json(kind: &Kind, count: usize) -> impl Serialize + use<> {
    json!({ "name": kind.name, "severity": kind.severity, "isOverview": kind.is_overview(), "count": count })
}

/// Whether the text is valid as the option `now`.
#[wasm_bindgen(js_name = isTimestamp)]
#[must_use]
pub fn is_timestamp(text: &str) -> bool {
    WallTime::parse(text).is_some()
}

/// Converts the options that report.js has checked.
pub fn options(now: Option<String>, slots: Option<u32>) -> Options {
    Options {
        now: now.as_deref().and_then(WallTime::parse),
        transaction_slots: slots.and_then(NonZeroU32::new),
    }
}

pub fn json_lines(items: impl Iterator<Item = impl Serialize>) -> Result<String, JsValue> {
    let lines: Vec<String> = items.map(|item| to_json(&item)).collect::<Result<_, _>>()?;
    Ok(format!("[{}]", lines.join(",\n")))
}
