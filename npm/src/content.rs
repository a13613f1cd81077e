//! Claims, lessons and the runbook.

use orrery_content as content;
use orrery_content::{Chapter, Check, Evidence};
use orrery_model::base::doc::{as_section, section};
use orrery_model::base::messages::Locale;
use orrery_results::runbook::RunbookEntry;
use wasm_bindgen::prelude::*;

use crate::convert::to_js;
use crate::error::in_argument;
use crate::messages::locale;
use crate::output::{Blocks, layout};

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

/// Returns the title, the length and the names of the lessons of each chapter of the course.
#[wasm_bindgen]
pub fn course() -> Result<JsValue, JsValue> {
    to_js(&Chapter::all().map(|chapter| {
        let names = Vec::from_iter(chapter.lessons.iter().map(|lesson| &lesson.name));
        (chapter.title().text_in(locale()), chapter.length().text_in(locale()), names)
    }))
}

/// What the commands answer about the snapshots of a lesson, each under its title.
#[wasm_bindgen(js_name = lessonDiagnoses)]
#[must_use]
pub fn lesson_diagnoses(name: &str) -> Blocks {
    let answers =
        content::lesson(name).map(|lesson| lesson.diagnoses(locale())).unwrap_or_default();
    Blocks::of(answers.into_iter().flat_map(|(title, answer)| {
        section(title, as_section(answer.blocks(layout(false, false), None)))
    }))
}

/// Returns the entries of the runbook that match a query.
#[wasm_bindgen]
pub fn runbook(query: &str, language: &str) -> Result<JsValue, JsValue> {
    let locale = Locale::from_tag(language);
    let found = content::search_runbook(query, locale);
    let (entries, is_guess) = (found.entries.into_iter(), found.is_guess);
    to_js(&Vec::from_iter(entries.map(|entry| RunbookEntry::new(entry, is_guess, locale))))
}

/// Lays out the entry with this id among those of a query, alone or as one section among others.
#[wasm_bindgen(js_name = runbookEntry)]
#[must_use]
pub fn runbook_entry(query: &str, id: &str, is_section: bool) -> Blocks {
    let entry = content::runbook(query, locale()).into_iter().find(|entry| entry.id == id);
    let blocks = entry.map(|entry| entry.blocks(locale())).unwrap_or_default();
    Blocks::of(if is_section { as_section(blocks) } else { blocks })
}

/// Simulates a lesson and returns the index of its correct answer.
#[wasm_bindgen(js_name = correctAnswer)]
pub fn correct_answer(name: &str) -> Result<usize, JsValue> {
    let lesson =
        content::lesson(name).ok_or_else(|| JsError::new(&format!("unknown lesson {name}")))?;
    let answer = lesson.correct_answer().map_err(in_argument("lesson"))?;
    answer.ok_or_else(|| JsError::new(&format!("lesson {name} has no correct answer")).into())
}
