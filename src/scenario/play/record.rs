//! Filling expectations in. docs/SCENARIO.md, Recording.

use std::collections::BTreeSet;

use super::recorder::record_steps;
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
    find_duplicate_keys(&file, &Path::Root, &mut problems);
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
    let steps = record_steps(&scenario, all)
        .map_err(|aborted| ScenarioError::of(problem(&scenario, aborted.step, aborted.reason)))?;
    Ok(to_text(&scenario.source, &steps))
}

/// Keys that are there twice: of their values the new text would have one.
fn find_duplicate_keys(json: &Json, path: &Path<'_>, out: &mut Vec<Problem>) {
    let mut observed = BTreeSet::new();
    for given in members(json) {
        let path = path.key(&given.key);
        if !observed.insert(given.key.as_str()) {
            let message = Message::new(keys::JSON_FIELD_TWICE);
            out.push(path.problem_at(given.at, message.with("field", given.key.as_str())));
        }
        find_duplicate_keys(&given.value, &path, out);
    }
    for (at, element) in list(json).unwrap_or_default().iter().enumerate() {
        find_duplicate_keys(element, &path.index(at), out);
    }
}

pub(crate) fn problem(scenario: &Scenario, index: usize, message: Message) -> Problem {
    let at = scenario
        .steps
        .get(index)
        .map(|step| step.source.at)
        .unwrap_or_default();
    Path::Root.key("steps").index(index).problem_at(at, message)
}
