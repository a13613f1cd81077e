//! An entry of the runbook.

use orrery_content as content;
use orrery_measure::answer::Target;
use orrery_model::base::messages::Locale;
use serde::Serialize;

use crate::answer::{AnswerStep, steps};

/// One cause, symptom or task. Its texts mark code with backticks.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct RunbookEntry {
    /// The id of a cause or an alert, or the name of a problem, a lesson or an error.
    pub id: &'static str,
    /// A one-line title.
    pub title: String,
    /// The systems in which it occurs.
    pub systems: String,
    /// What logs, exceptions and admin tools show.
    pub errors: Vec<&'static str>,
    /// What happens.
    pub explanation: String,
    /// How to confirm it.
    pub checks: Vec<String>,
    /// What to do. Where systems, clients or cases differ, each has its own heading and numbers.
    pub steps: Vec<AnswerStep>,
    /// The name of a lesson that demonstrates it.
    pub lesson: Option<&'static str>,
    /// Whether even the first result has only some words of the question.
    pub is_guess: bool,
}

impl RunbookEntry {
    #[must_use]
    pub fn new(entry: content::RunbookEntry, is_guess: bool, locale: Locale) -> Self {
        Self {
            steps: steps(&entry.steps(None), &Target::default(), locale),
            id: entry.id,
            title: entry.title,
            systems: entry.scope.label().text_in(locale),
            errors: entry.errors,
            explanation: entry.explanation,
            checks: entry.checks,
            lesson: entry.lesson,
            is_guess,
        }
    }
}
