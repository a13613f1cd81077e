//! Drills.

use orrery::base::messages::{Locale, Localize, Message};
use orrery::content::{Drill, DrillAction, KaasCause, KaasDrill};
use serde_json::json;
use wasm_bindgen::prelude::*;

use crate::answer::AnswerJson;
use crate::convert::to_js;

/// Simulates a drill and checks the answers. learn.js rejects ids that are not among the choices.
#[wasm_bindgen]
pub fn drill(
    seed: u32,
    cause: Option<String>,
    fix: Option<String>,
    language: &str,
) -> Result<JsValue, JsValue> {
    let locale = Locale::from_tag(language);
    let texts =
        |messages: &[Message]| Vec::from_iter(messages.iter().map(|each| each.text_in(locale)));
    let choice = |id: &str, text: &Message| json!({"id": id, "text": text.text_in(locale)});
    let drill = Drill::new(seed).map_err(internal)?;
    let fixes = drill.fixes();
    let correct = cause.map(|id| id == drill.cause().id());
    let chosen = fixes
        .iter()
        .find(|(each, _)| Some(each.id()) == fix.as_deref());
    let fixed = chosen
        .map(|(fix, _)| drill.try_fix(*fix))
        .transpose()
        .map_err(internal)?;
    let is_revealed = correct == Some(true) || fixed.as_ref().is_some_and(|fixed| fixed.resolved);
    to_js(&json!({
        "seed": seed,
        "briefing": drill.briefing().text_in(locale),
        "observations": drill.observations(locale),
        "causes": Vec::from_iter(drill.causes().iter().map(|cause| choice(cause.id(), &cause.title()))),
        "fixes": Vec::from_iter(fixes.iter().map(|(fix, text)| choice(fix.id(), text))),
        "correct": correct,
        "fixed": fixed.localized(locale),
        "solution": is_revealed.then(|| json!({
            "cause": drill.cause(),
            "explanation": texts(&drill.explanation()),
            "advice": texts(&drill.advice()),
            "unrecovered": drill.unrecovered().map(|text| text.text_in(locale)),
            "scenario": drill.scenario(),
        })),
    }))
}

/// Every seed has a valid drill, so a failure is not the caller's mistake.
fn internal(reason: Message) -> JsError {
    JsError::new(&reason.text())
}

/// Like [`drill`], for an incident of real kaas. `actions` are ids in their order.
#[wasm_bindgen(js_name = kaasDrill)]
pub fn kaas_drill(
    seed: u32,
    cause: Option<String>,
    actions: Option<Vec<String>>,
    language: &str,
) -> Result<JsValue, JsValue> {
    let locale = Locale::from_tag(language);
    let choice = |id: &str, text: Message| json!({"id": id, "text": text.text_in(locale)});
    let drill = KaasDrill::new(seed).map_err(internal)?;
    let named = cause.and_then(|id| id.parse::<KaasCause>().ok());
    let correct = named.map(|cause| cause == drill.cause());
    let actions = actions.map(|ids| Vec::from_iter(ids.iter().filter_map(|id| id.parse().ok())));
    let outcome = actions
        .map(|actions| drill.attempt(&actions))
        .transpose()
        .map_err(internal)?;
    let is_solved = outcome.as_ref().is_some_and(|outcome| outcome.is_solved);
    to_js(&json!({
        "seed": seed,
        "flavor": "kaas",
        "briefing": drill.briefing().text_in(locale),
        "observations": drill.observations(locale),
        "causes": Vec::from_iter(KaasCause::ALL.iter().map(|cause| choice(cause.id(), cause.title()))),
        "fixes": Vec::from_iter(DrillAction::ALL.iter().map(|action| choice(action.id(), action.title()))),
        "correct": correct,
        "sign": named.map(|cause| cause.sign().text_in(locale)),
        "outcome": outcome.map(|outcome| json!({
            "resolved": outcome.is_solved,
            "verdict": outcome.verdict.text_in(locale),
            "remarks": Vec::from_iter(outcome.remarks.iter().map(|remark| remark.text_in(locale))),
            "skipped": outcome.skipped,
            "repeated": outcome.repeated,
            "scenario": outcome.scenario,
        })),
        "solution": is_solved.then(|| json!({
            "cause": drill.cause().id(),
            "answer": drill.diagnosis().map(|answer| AnswerJson::new(&answer, language)),
        })),
    }))
}
