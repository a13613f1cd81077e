//! Comparisons of volumes that JavaScript reads in parts, as it does [reports](crate::report).

use std::sync::Arc;

use orrery::analysis::difference::VolumeDifference;
use orrery::analysis::gate::Gate;
use orrery::analysis::offset_diff::{OffsetChange, OffsetDiff};
use orrery::analysis::redact::Redaction;
use orrery::analysis::tables::TrendConditions;
use orrery::volume::diff::LazyDiff;
use serde_json::json;
use wasm_bindgen::prelude::*;

use crate::answer::AnswerJson;
use crate::convert::to_json;
use crate::gate::DiffConditions;
use crate::localize::{localized, texts};
use crate::messages::locale;
use crate::report::json_lines;
use crate::volume::LoadedVolume;

/// A diff whose moves are computed on demand.
#[wasm_bindgen]
pub struct VolumeDiff {
    diff: LazyDiff,
    offsets: Option<OffsetDiff>,
    conditions: Option<TrendConditions>,
    gate: Option<Gate>,
    redaction: Option<Redaction>,
}

#[wasm_bindgen]
impl VolumeDiff {
    /// Compares two volumes.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new(
        before: &LoadedVolume,
        after: &LoadedVolume,
        redact: bool,
        conditions: &DiffConditions,
    ) -> Self {
        let (before, after) = (before.shared(), after.shared());
        let mut diff = LazyDiff::of(&before, &after);
        let mut offsets = diff.offsets(&before, &after);
        let redaction = redact.then(|| Redaction::of(&[&*before, &*after]));
        if let Some(redaction) = &redaction {
            redaction.gaps(&mut diff.gaps);
            offsets.iter_mut().for_each(|own| redaction.offsets(own));
        }
        let conditions = conditions.0.as_ref();
        let gate = conditions
            .map(|own| own.check_volumes([&before, &after], &diff.gaps, offsets.as_ref()));
        Self {
            diff,
            offsets,
            conditions: conditions.cloned(),
            gate,
            redaction,
        }
    }

    /// See [`LazyDiff::exclude_created_and_deleted`].
    #[wasm_bindgen(js_name = excludeCreatedAndDeleted)]
    pub fn exclude_created_and_deleted(&mut self) {
        self.diff.exclude_created_and_deleted();
    }

    /// The answer for the volumes that were compared, as JSON.
    pub fn answer(&self, before: &LoadedVolume, after: &LoadedVolume) -> Result<String, JsValue> {
        let (before, after) = (before.shared(), after.shared());
        let difference = VolumeDifference {
            volumes: [&before, &after],
            diff: &self.diff,
            offsets: self.offsets.as_ref(),
            gate: self.conditions.as_ref().zip(self.gate.as_ref()),
            redaction: self.redaction.as_ref(),
        };
        to_json(&AnswerJson::from(difference.answer()))
    }

    /// Everything but the long lists, and the lengths of those about offsets, as JSON.
    pub fn summary(&self) -> Result<String, JsValue> {
        let none = OffsetDiff::default();
        let offsets = self.offsets.as_ref().unwrap_or(&none);
        to_json(&json!({
            "offsetsSummary": OffsetDiff::headline_of_volumes(self.offsets.as_ref()).text_in(locale()),
            "offsetsAdvice": texts(&offsets.notes()),
            "totals": self.diff.totals(),
            "gaps": localized(self.diff.gaps.clone()),
            "reversed": self.diff.reversed,
            "gate": self.gate.clone().map(localized),
            "groupsNotCompared": offsets.not_compared,
            "lost": offsets.lost.len(),
            "reset": offsets.reset.len(),
        }))
    }

    /// Returns lost offsets `start..end`.
    pub fn lost(&self, start: usize, end: usize) -> Result<String, JsValue> {
        changes(
            self.offsets
                .as_ref()
                .and_then(|own| own.lost.get(start..end)),
        )
    }

    /// Returns offsets `start..end` of those that moved back.
    pub fn reset(&self, start: usize, end: usize) -> Result<String, JsValue> {
        changes(
            self.offsets
                .as_ref()
                .and_then(|own| own.reset.get(start..end)),
        )
    }

    /// Returns moves `start..end`.
    pub fn moved(&self, start: usize, end: usize) -> Result<String, JsValue> {
        let mut moves = self.diff.moves(start..end);
        if let Some(redaction) = &self.redaction {
            redaction.moves(&mut moves);
        }
        json_lines(localized(moves).into_iter())
    }

    /// Returns groups `start..end` of those that only the first volume has.
    #[wasm_bindgen(js_name = onlyBefore)]
    pub fn only_before(&self, start: usize, end: usize) -> Result<String, JsValue> {
        self.ids(self.diff.only_before.get(start..end).unwrap_or_default())
    }

    /// Returns groups `start..end` of those that only the second volume has.
    #[wasm_bindgen(js_name = onlyAfter)]
    pub fn only_after(&self, start: usize, end: usize) -> Result<String, JsValue> {
        self.ids(self.diff.only_after.get(start..end).unwrap_or_default())
    }

    fn ids(&self, ids: &[Arc<str>]) -> Result<String, JsValue> {
        json_lines(ids.iter().map(|id| match &self.redaction {
            Some(redaction) => redaction.pseudonym(id),
            None => id.clone(),
        }))
    }
}

fn changes(changes: Option<&[OffsetChange]>) -> Result<String, JsValue> {
    json_lines(changes.unwrap_or_default().iter())
}
