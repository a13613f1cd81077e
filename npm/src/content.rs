//! Claims, lessons and the runbook.

use orrery::base::messages::Locale;
use orrery::content::{self, Chapter, Check, Evidence};
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::answer::AnswerJson;
use crate::convert::to_js;
use crate::error::in_argument;
use crate::messages::locale;

/// Returns all claims with their evidence.
#[wasm_bindgen]
pub fn claims() -> Result<JsValue, JsValue> {
    to_js(&content::claims().collect::<Vec<_>>())
}

/// Returns whether the model reproduces one item of evidence, given as JSON.
///
/// Throws the reason as a string if the JSON does not have the shape of evidence.
#[wasm_bindgen(js_name = recheckEvidence)]
pub fn recheck_evidence(json: &str) -> Result<bool, JsValue> {
    // Decoding from a `Value` leaves out line and column, which refer to text the user never saw.
    let evidence: Evidence = serde_json::from_str(json)
        .and_then(serde_json::from_value)
        .map_err(|error| error.to_string())?;
    let argument = match evidence.check {
        Check::Scenario { .. } => "scenario",
        Check::Invariant(_) | Check::Movement(_) => "claim",
    };
    evidence.recheck().map_err(in_argument(argument))
}

/// Returns all lessons in order.
#[wasm_bindgen]
pub fn lessons() -> Result<JsValue, JsValue> {
    to_js(&content::lessons())
}

/// Returns the title, the length and the lesson numbers of each chapter of the course.
#[wasm_bindgen]
pub fn course() -> Result<JsValue, JsValue> {
    to_js(&Chapter::all().map(|chapter| {
        let numbers = Vec::from_iter(chapter.lessons.iter().map(|(number, _)| *number));
        (
            chapter.title().text_in(locale()),
            chapter.length().text_in(locale()),
            numbers,
        )
    }))
}

/// Returns what the commands answer about the snapshots of a lesson.
#[wasm_bindgen(js_name = lessonDiagnoses)]
pub fn lesson_diagnoses(name: &str, is_chinese: bool) -> Result<JsValue, JsValue> {
    let locale = if is_chinese {
        Locale::Chinese
    } else {
        Locale::English
    };
    let answers = content::lesson(name)
        .map(|lesson| lesson.diagnoses(locale))
        .unwrap_or_default();
    to_js(&Vec::from_iter(
        answers
            .into_iter()
            .map(|(title, answer)| (title, AnswerJson::from(answer))),
    ))
}

/// Returns the entries of the runbook that match a query.
#[wasm_bindgen]
pub fn runbook(query: &str, language: &str) -> Result<JsValue, JsValue> {
    let locale = Locale::from_tag(language);
    let found = content::search_runbook(query, locale);
    let (entries, is_guess) = (found.entries.into_iter(), found.is_guess);
    to_js(&Vec::from_iter(entries.map(|entry| FoundEntry {
        essential_remedies: entry.essential_remedies(locale),
        entry,
        is_guess,
    })))
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct FoundEntry {
    #[serde(flatten)]
    entry: content::RunbookEntry,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_guess: bool,
    essential_remedies: Vec<String>,
}

/// Simulates a lesson and returns the index of its correct answer.
#[wasm_bindgen(js_name = correctAnswer)]
pub fn correct_answer(name: &str) -> Result<usize, JsValue> {
    let lesson =
        content::lesson(name).ok_or_else(|| JsError::new(&format!("unknown lesson {name}")))?;
    let answer = lesson.correct_answer().map_err(in_argument("lesson"))?;
    answer.ok_or_else(|| JsError::new(&format!("lesson {name} has no correct answer")).into())
}
