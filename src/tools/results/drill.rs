//! An incident with a hidden cause, and the result of an attempt to solve it.

use orrery_content::{self as content, DrillAction, KaasCause, Observation};
use orrery_diagnose::incident::{Cause, FixedReplay};
use orrery_model::base::messages::{Locale, Localize, Message};
use orrery_scenario::Flavor;
use serde::Serialize;
use serde_json::Value;

use crate::Answer;

/// What every drill has.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DrillQuestion {
    pub seed: u32,
    pub briefing: String,
    /// What admin tools and logs show.
    pub observations: Vec<Observation>,
    /// Each id is that of an entry of the runbook.
    pub causes: Vec<DrillChoice>,
    pub fixes: Vec<DrillChoice>,
    /// Whether the named cause is right. Null if none was named.
    pub correct: Option<bool>,
}

/// A cause or a fix to choose.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DrillChoice {
    pub id: &'static str,
    pub text: String,
}

/// A simulated incident.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Drill {
    #[serde(flatten)]
    pub question: DrillQuestion,
    /// The incident with the chosen fix. Null if none was chosen.
    pub fixed: Option<FixedReplay>,
    /// Null until the cause is right or the fix works.
    pub solution: Option<DrillSolution>,
}

/// What happened, and what to do about it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DrillSolution {
    pub cause: Cause,
    pub explanation: Vec<String>,
    pub advice: Vec<String>,
    /// Says that no fix brings the skipped records back. Null if none were skipped.
    pub unrecovered: Option<String>,
    #[cfg_attr(feature = "typescript", ts(type = "object"))]
    pub scenario: Value,
}

/// An incident that real kaas has had.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KaasDrill {
    #[cfg_attr(feature = "typescript", ts(type = "\"kaas\""))]
    flavor: Flavor,
    #[serde(flatten)]
    pub question: DrillQuestion,
    /// What the evidence shows if the named cause is the right one. Null if none was named.
    pub sign: Option<String>,
    /// The incident with the chosen actions. Null if none were given.
    pub outcome: Option<KaasDrillOutcome>,
    /// Null until the actions resolve the incident.
    pub solution: Option<KaasDrillSolution>,
}

/// What the chosen actions have done.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KaasDrillOutcome {
    /// Whether the group commits, no record stays skipped, and the controller stays.
    pub resolved: bool,
    pub verdict: String,
    /// On actions that did nothing, or that the model cannot run.
    pub remarks: Vec<String>,
    pub skipped: u64,
    pub repeated: u64,
    #[cfg_attr(feature = "typescript", ts(type = "object"))]
    pub scenario: Value,
}

/// What the product answers about the evidence, with its steps.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KaasDrillSolution {
    pub cause: &'static str,
    pub answer: Option<Answer>,
}

fn choice(id: &'static str, text: &Message, lang: Locale) -> DrillChoice {
    DrillChoice { id, text: text.text_in(lang) }
}

fn texts(all: &[Message], lang: Locale) -> Vec<String> {
    all.iter().map(|one| one.text_in(lang)).collect()
}

impl Drill {
    /// # Errors
    /// The incident cannot be simulated.
    pub fn new(
        seed: u32,
        cause: Option<&str>,
        fix: Option<&str>,
        lang: Locale,
    ) -> Result<Self, Message> {
        let drill = content::Drill::new(seed)?;
        let (fixes, correct) = (drill.fixes(), cause.map(|id| id == drill.cause().id()));
        let chosen = fixes.iter().find(|(each, _)| Some(each.id()) == fix);
        let fixed = chosen.map(|(fix, _)| drill.try_fix(*fix)).transpose()?;
        let is_revealed =
            correct == Some(true) || fixed.as_ref().is_some_and(|fixed| fixed.resolved);
        Ok(Self {
            question: DrillQuestion {
                seed,
                briefing: drill.briefing().text_in(lang),
                observations: drill.observations(lang),
                causes: drill
                    .causes()
                    .iter()
                    .map(|cause| choice(cause.id(), &cause.title(), lang))
                    .collect(),
                fixes: fixes.iter().map(|(fix, text)| choice(fix.id(), text, lang)).collect(),
                correct,
            },
            fixed: fixed.localized(lang),
            solution: is_revealed.then(|| DrillSolution {
                cause: drill.cause(),
                explanation: texts(&drill.explanation(), lang),
                advice: texts(&drill.advice(), lang),
                unrecovered: drill.unrecovered().map(|text| text.text_in(lang)),
                scenario: drill.scenario().clone(),
            }),
        })
    }
}

impl KaasDrill {
    /// # Errors
    /// The incident cannot be simulated.
    pub fn new(
        seed: u32,
        cause: Option<KaasCause>,
        actions: Option<&[DrillAction]>,
        lang: Locale,
    ) -> Result<Self, Message> {
        let drill = content::KaasDrill::new(seed)?;
        let outcome = actions.map(|actions| drill.attempt(actions)).transpose()?;
        Ok(Self {
            flavor: Flavor::Kaas,
            question: DrillQuestion {
                seed,
                briefing: drill.briefing().text_in(lang),
                observations: drill.observations(lang),
                causes: KaasCause::ALL
                    .iter()
                    .map(|cause| choice(cause.id(), &cause.title(), lang))
                    .collect(),
                fixes: DrillAction::ALL
                    .iter()
                    .map(|action| choice(action.id(), &action.title(), lang))
                    .collect(),
                correct: cause.map(|cause| cause == drill.cause()),
            },
            sign: cause.map(|cause| cause.sign().text_in(lang)),
            solution: outcome.as_ref().filter(|outcome| outcome.is_solved).map(|_| {
                KaasDrillSolution {
                    cause: drill.cause().id(),
                    answer: drill.diagnosis().map(|answer| Answer::new(answer, lang)),
                }
            }),
            outcome: outcome.map(|outcome| KaasDrillOutcome {
                resolved: outcome.is_solved,
                verdict: outcome.verdict.text_in(lang),
                remarks: texts(&outcome.remarks, lang),
                skipped: outcome.skipped,
                repeated: outcome.repeated,
                scenario: outcome.scenario,
            }),
        })
    }
}
