//! Comparisons of snapshots.

use orrery::{Diff, DiffOptions, Locale, WallTime};
use orrery_analysis::difference::Request;
use orrery_model::base::messages::Localize;
use wasm_bindgen::prelude::*;

use crate::error::in_argument;
use crate::messages::locale;
use crate::output::{Lines, Output, thrown};
use crate::report::parse_ignore;
use crate::snapshot::Snapshot;

/// The checked options of `diff`.
#[wasm_bindgen]
pub struct Comparison(DiffOptions);

#[wasm_bindgen]
impl Comparison {
    /// Throws if a condition or an entry is invalid.
    #[wasm_bindgen(constructor)]
    #[expect(
        clippy::too_many_arguments,
        reason = "they are the options of the JavaScript function"
    )]
    pub fn new(
        fail_on: Vec<String>,
        ignore: Vec<String>,
        redact: bool,
        paths: Vec<String>,
        restore: Option<String>,
        now: Option<String>,
        interval_ms: Option<u32>,
        language: &str,
    ) -> Result<Self, JsValue> {
        let ignore = parse_ignore(&ignore, redact)?;
        let request = Request::new(&fail_on, restore).map_err(in_argument("failOn"))?;
        Ok(Self(DiffOptions {
            fail_on: request.conditions,
            ignore,
            redact,
            earlier: None,
            now: now.as_deref().and_then(WallTime::parse),
            interval_ms: interval_ms.map(u64::from),
            paths,
            restore: request.restore_directory,
            lang: Locale::from_tag(language),
        }))
    }

    /// Whether `worse` is a condition.
    #[wasm_bindgen(js_name = failsOnWorse)]
    #[must_use]
    pub fn fails_on_worse(&self) -> bool {
        self.0.fail_on.as_ref().is_some_and(|conditions| conditions.fails_on_worse)
    }

    /// Frees the snapshots.
    pub fn of(
        &self,
        snapshots: Vec<Snapshot>,
        earlier: Option<Snapshot>,
    ) -> Result<Output, JsValue> {
        let snapshots = Vec::from_iter(snapshots.into_iter().map(|one| one.0));
        let options = DiffOptions { earlier: earlier.map(|one| one.0), ..self.0.clone() };
        output(orrery::diff(&snapshots, &options).map_err(thrown)?)
    }
}

pub fn output(mut diff: Diff) -> Result<Output, JsValue> {
    let (comparison, mut lists) = match &mut diff {
        Diff::Kaas(own) => (&mut own.comparison, vec![("moved", Lines::take(&mut own.moved))]),
        Diff::Kafka(own) => (
            &mut own.comparison,
            vec![("moved", Lines::take(&mut own.moved)), ("groups", Lines::take(&mut own.groups))],
        ),
    };
    comparison.gate.localize(locale());
    lists.extend([
        ("lostOffsets", Lines::take(&mut comparison.lost_offsets)),
        ("resetOffsets", Lines::take(&mut comparison.reset_offsets)),
        ("onlyBefore", Lines::take(&mut comparison.only_before)),
        ("onlyAfter", Lines::take(&mut comparison.only_after)),
    ]);
    Output::new(&diff, &diff.comparison().answer, lists)
}
