//! Drills.

use orrery::base::messages::{Locale, Localize, Message};
use orrery::content::Drill;
use serde_json::json;
use wasm_bindgen::prelude::*;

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
            "scenario": drill.scenario(),
        })),
    }))
}

/// Every seed has a valid drill, so a failure is not the caller's mistake.
fn internal(reason: Message) -> JsError {
    JsError::new(&reason.text())
}
