//! Filling expectations in. docs/SCENARIO.md, Recording.

use std::collections::BTreeSet;

use super::run::not_supported;
use super::scribe;
use crate::base::cast::usize_of;
use crate::base::error::ModelError;
use crate::base::json::Json;
use crate::base::messages::{Message, keys};
use crate::scenario::error::{Path, Problem, ScenarioError};
use crate::scenario::value::{list, members};
use crate::scenario::{ParseOptions, Scenario, as_written, checked, to_text, without_duplicates};

/// Writes the real values where a file has holes (`"?"`).
///
/// With `all` the file's own expectations are dropped and new ones are written: each answer when it
/// comes, each group when it changed, and in a kaas cluster who coordinates it, its entry, the groups
/// in a broker's memory and in its lists, the version it works with and what it logged. At the end
/// the groups are written once more, so that what did not change is said, too.
///
/// # Errors
/// A text that is no scenario or has a key twice, steps that this version does not play, steps that the state does
/// not allow, and holes that no single value fills.
pub fn record(text: &str, all: bool, options: ParseOptions<'_>) -> Result<String, ScenarioError> {
    let file = as_written(text)?;
    let mut problems = Vec::new();
    each_twice(&file, &Path::Root, &mut problems);
    if !problems.is_empty() {
        return Err(ScenarioError { problems });
    }
    let scenario = checked(
        &without_duplicates(file),
        ParseOptions {
            allow_holes: true,
            ..options
        },
    )?;
    let later = not_supported(&scenario);
    let later = later.iter().map(|later| {
        let message = Message::new(keys::SCENARIO_RECORD_LATER).with("kind", later.kind);
        problem(
            &scenario,
            usize_of(later.step),
            message.with("what", later.what.as_str()),
        )
    });
    let problems: Vec<_> = later.collect();
    if !problems.is_empty() {
        return Err(ScenarioError { problems });
    }
    match scribe::written(&scenario, all) {
        Ok(steps) => Ok(to_text(&scenario.source, &steps)),
        Err(problem) => Err(ScenarioError {
            problems: vec![problem],
        }),
    }
}

/// Keys that are there twice: of their values the new text would have one.
fn each_twice(json: &Json, path: &Path<'_>, out: &mut Vec<Problem>) {
    let mut seen = BTreeSet::new();
    for given in members(json) {
        let path = path.key(&given.key);
        if !seen.insert(given.key.as_str()) {
            let message = Message::new(keys::JSON_FIELD_TWICE);
            out.push(path.problem_at(given.at, message.with("field", given.key.as_str())));
        }
        each_twice(&given.value, &path, out);
    }
    for (at, element) in list(json).unwrap_or_default().iter().enumerate() {
        each_twice(element, &path.index(at), out);
    }
}

pub(crate) fn not_possible(scenario: &Scenario, index: usize, error: &ModelError) -> Problem {
    problem(scenario, index, error.message())
}

pub(crate) fn problem(scenario: &Scenario, index: usize, message: Message) -> Problem {
    let at = scenario
        .steps
        .get(index)
        .map(|step| step.source.at)
        .unwrap_or_default();
    Path::Root.key("steps").index(index).problem_at(at, message)
}
