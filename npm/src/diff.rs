//! Comparisons of volumes that JavaScript reads in parts, as it does [reports](crate::report).

use std::sync::Arc;

use orrery::analysis::difference::{ComparedVolumes, OffsetChange, OffsetDiff};
use orrery::analysis::evidence::{Evidence, Snapshot};
use orrery::base::messages::Locale;
use serde_json::json;
use wasm_bindgen::prelude::*;

use crate::answer::AnswerJson;
use crate::convert::to_json;
use crate::error::in_argument;
use crate::gate::{DiffConditions, Gated};
use crate::localize::{localized, texts};
use crate::messages::locale;
use crate::report::{json_lines, options};
use crate::volume::LoadedVolume;

/// A diff whose moves are computed on demand.
#[wasm_bindgen]
pub struct VolumeDiff(pub(crate) ComparedVolumes);

#[wasm_bindgen]
impl VolumeDiff {
    /// Compares two volumes, and frees the earlier one.
    #[wasm_bindgen(constructor)]
    pub fn new(
        before: &LoadedVolume,
        after: &LoadedVolume,
        now: Option<String>,
        given: &DiffConditions,
        earlier: Option<LoadedVolume>,
    ) -> Result<Self, JsValue> {
        let ([old, new], extras) = (
            [before.shared(), after.shared()],
            [before.extras(), after.extras()],
        );
        let oldest = earlier.as_ref().map(|one| (one.shared(), one.extras()));
        let evidence = Evidence {
            earlier: oldest
                .as_ref()
                .map(|(volume, extras)| Snapshot::of_volume(volume, extras)),
            ..Evidence::of(
                Snapshot::of_volume(&old, before.extras()),
                Snapshot::of_volume(&new, after.extras()).at(options(now, None).now),
            )
        };
        evidence.require_one_cluster().map_err(in_argument(""))?;
        Ok(Self(ComparedVolumes::of(
            evidence,
            [&old, &new],
            given.request(&extras),
        )))
    }

    /// Removes created and deleted groups from the moves.
    #[wasm_bindgen(js_name = excludeCreatedAndDeleted)]
    pub fn exclude_created_and_deleted(&mut self) {
        self.0.diff.exclude_created_and_deleted();
    }

    /// The files that restore lost offsets, as JSON.
    pub fn restore(&self, language: &str) -> Result<String, JsValue> {
        let (restore, locale) = (&self.0.restore, Locale::from_tag(language));
        let mut result = json!({"files": restore.files(locale), "leftOut": restore.left_out});
        if let Some((fields, files)) = result.as_object_mut().zip(restore.uncleared_files(locale)) {
            fields.insert("notCleared".to_owned(), json!(files));
        }
        to_json(&result)
    }

    /// The answer, as JSON.
    pub fn answer(&self, language: &str) -> Result<String, JsValue> {
        to_json(&AnswerJson::new(&self.0.answer(), language))
    }

    /// Everything but the long lists, and the lengths of those about offsets, as JSON.
    pub fn summary(&self) -> Result<String, JsValue> {
        let none = OffsetDiff::default();
        let offsets = self.0.offsets.as_ref().unwrap_or(&none);
        let gated = Gated::of_diff(self.0.judgement.as_ref(), &self.0.request);
        to_json(&gated.after(json!({
            "offsetsSummary": OffsetDiff::headline_of_volumes(self.0.offsets.as_ref()).text_in(locale()),
            "offsetsAdvice": texts(&offsets.notes()),
            "totals": self.0.diff.totals(),
            "gaps": localized(self.0.diff.gaps.clone()),
            "reversed": self.0.diff.reversed,
            "groupsNotCompared": offsets.not_compared,
            "lost": offsets.lost.len(),
            "reset": offsets.reset.len(),
        })))
    }

    /// Returns lost offsets `start..end`.
    pub fn lost(&self, start: usize, end: usize) -> Result<String, JsValue> {
        changes(
            self.0
                .offsets
                .as_ref()
                .and_then(|offsets| offsets.lost.get(start..end)),
        )
    }

    /// Returns offsets `start..end` of those that moved back.
    pub fn reset(&self, start: usize, end: usize) -> Result<String, JsValue> {
        changes(
            self.0
                .offsets
                .as_ref()
                .and_then(|offsets| offsets.reset.get(start..end)),
        )
    }

    /// Returns moves `start..end`.
    pub fn moved(&self, start: usize, end: usize) -> Result<String, JsValue> {
        let mut moves = self.0.diff.moves(start..end);
        if let Some(redaction) = &self.0.redaction {
            redaction.moves(&mut moves);
        }
        json_lines(localized(moves).into_iter())
    }

    /// Returns groups `start..end` of those that only the first volume has.
    #[wasm_bindgen(js_name = onlyBefore)]
    pub fn only_before(&self, start: usize, end: usize) -> Result<String, JsValue> {
        self.ids(self.0.diff.only_before.get(start..end).unwrap_or_default())
    }

    /// Returns groups `start..end` of those that only the second volume has.
    #[wasm_bindgen(js_name = onlyAfter)]
    pub fn only_after(&self, start: usize, end: usize) -> Result<String, JsValue> {
        self.ids(self.0.diff.only_after.get(start..end).unwrap_or_default())
    }

    fn ids(&self, ids: &[Arc<str>]) -> Result<String, JsValue> {
        json_lines(ids.iter().map(|id| match &self.0.redaction {
            Some(redaction) => redaction.pseudonym(id),
            None => id.clone(),
        }))
    }
}

fn changes(changes: Option<&[OffsetChange]>) -> Result<String, JsValue> {
    json_lines(changes.unwrap_or_default().iter())
}
