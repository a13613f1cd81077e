//! The questions about one snapshot.

use std::num::NonZeroU32;

use orrery::{AnalyzeConditions, AnalyzeOptions, ExplainOptions, Ignore, Locale, Report, WallTime};
use orrery_model::base::messages::Localize;
use orrery_results::keys;
use wasm_bindgen::prelude::*;

use crate::error::in_argument;
use crate::files::{JsFile, read_volume};
use crate::messages::locale;
use crate::output::{Lines, Output, thrown};
use crate::rules::parse_rules;
use crate::snapshot::Snapshot;

/// Parses the values of `ignore`.
pub fn parse_ignore(texts: &[String], redact: bool) -> Result<Ignore, JsValue> {
    let ignore = Ignore::parse(texts).and_then(|ignore| ignore.unless_redacted(redact));
    ignore.map_err(in_argument("ignore"))
}

/// Throws if a line of the text is no entry of `ignore`.
#[wasm_bindgen(js_name = checkIgnoreList)]
pub fn check_ignore_list(text: &str) -> Result<(), JsValue> {
    Ignore::parse([text]).map(drop).map_err(in_argument(""))
}

/// Whether the text is valid as the option `now`.
#[wasm_bindgen(js_name = isTimestamp)]
#[must_use]
pub fn is_timestamp(text: &str) -> bool {
    WallTime::parse(text).is_some()
}

/// The checked options of `analyze`.
#[wasm_bindgen]
pub struct Analysis(AnalyzeOptions);

#[wasm_bindgen]
impl Analysis {
    /// Throws if a condition or an entry is invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(
        fail_on: Vec<String>,
        require_healthy: bool,
        ignore: Vec<String>,
        redact: bool,
        now: Option<String>,
        slots: Option<u32>,
        language: &str,
    ) -> Result<Self, JsValue> {
        Ok(Self(AnalyzeOptions {
            fail_on: AnalyzeConditions::parse(&fail_on, require_healthy)
                .map_err(in_argument("failOn"))?,
            ignore: parse_ignore(&ignore, redact)?,
            redact,
            now: now.as_deref().and_then(WallTime::parse),
            transaction_slots: slots.and_then(NonZeroU32::new),
            lang: Locale::from_tag(language),
        }))
    }

    pub fn of(&self, snapshot: &Snapshot) -> Result<Output, JsValue> {
        let mut report = orrery::analyze(&snapshot.0, self.0.clone()).map_err(thrown)?;
        let (assessment, groups) = match &mut report {
            Report::Kaas(own) => (&mut own.assessment, Lines::take(&mut own.groups)),
            Report::Kafka(own) => (&mut own.assessment, Lines::take(&mut own.groups)),
        };
        assessment.gate.localize(locale());
        assessment.verdict.localize(locale());
        let lists = vec![("groups", groups), ("findings", Lines::take(&mut assessment.findings))];
        Output::new(&report, &report.assessment().answer, lists)
    }
}

/// The checked options of `explain`.
#[wasm_bindgen]
pub struct Lookup(pub(crate) ExplainOptions);

#[wasm_bindgen]
impl Lookup {
    /// Throws if a rule is invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(
        rules: Option<String>,
        partitions: Option<u32>,
        redact: bool,
        now: Option<String>,
        slots: Option<u32>,
        language: &str,
    ) -> Result<Self, JsValue> {
        Ok(Self(ExplainOptions {
            rules: parse_rules(rules)?,
            partitions: partitions.and_then(NonZeroU32::new),
            redact,
            now: now.as_deref().and_then(WallTime::parse),
            transaction_slots: slots.and_then(NonZeroU32::new),
            limits: None,
            lang: Locale::from_tag(language),
        }))
    }

    /// The snapshot will be made from a list of brokers.
    #[wasm_bindgen(js_name = withoutVolume)]
    pub fn without_volume(&mut self, may_mean_kafka: bool) {
        let other = may_mean_kafka.then_some(keys::KAFKA_ANSWER_DIFFERS);
        self.0.limits =
            Some(other.into_iter().chain([keys::EXPLAIN_NO_VOLUME]).map(Into::into).collect());
    }

    pub fn of(&self, snapshot: &Snapshot, group: &str) -> Result<Output, JsValue> {
        let explanation = orrery::explain(&snapshot.0, group, self.0.clone()).map_err(thrown)?;
        Output::new(&explanation, explanation.answer(), Vec::new())
    }
}

/// Returns the groups that have neither an entry in assignment.json nor an offsets file.
#[wasm_bindgen(js_name = unknownGroups)]
#[must_use]
pub fn unknown_groups(files: Vec<JsFile>, mut groups: Vec<String>) -> Vec<String> {
    let volume = read_volume(files);
    groups.retain(|group| !volume.knows_group(group));
    groups
}
