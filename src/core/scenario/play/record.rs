//! Records a scenario's expectations from a run. See docs/SCENARIO.md, Recording.

use std::collections::BTreeSet;

use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;

use super::recorder::record_steps;
use crate::error::{Path, Problem, ScenarioError};
use crate::keys;
use crate::value::without_duplicates;
use crate::value::{list, members};
use crate::{FileLimits, ParseOptions, Scenario, as_written, checked, to_text};

/// Replaces the `"?"` placeholders of a scenario with the observed values.
///
/// With `all`, the file's expectations are replaced by one for each response and each change of a
/// group. For kaas that includes coordinators, pins, each broker's loaded and listed groups, its
/// assignment version and its log, and the final state.
///
/// # Errors
/// The text is invalid or has a duplicate key, the simulation rejects a step, no single value
/// fits a placeholder, or the result exceeds the limits of a file.
pub fn record(text: &str, all: bool, options: ParseOptions<'_>) -> Result<String, ScenarioError> {
    let file = as_written(text)?;
    let mut problems = Vec::new();
    find_duplicate_keys(&file, &Path::Root, &mut problems);
    if !problems.is_empty() {
        return Err(ScenarioError { problems });
    }
    let scenario =
        checked(&without_duplicates(file), ParseOptions { allow_placeholders: true, ..options })?;
    let steps = record_steps(&scenario, all)
        .map_err(|aborted| ScenarioError::of(problem(&scenario, aborted.step, aborted.reason)))?;
    let head = scenario.head_source();
    let text = to_text(&head, steps.iter());
    FileLimits::of(&head).check_recorded(&text, steps.len())?;
    Ok(text)
}

/// Reports duplicate keys, because rewriting the file would lose one of their values.
fn find_duplicate_keys(json: &Json, path: &Path<'_>, out: &mut Vec<Problem>) {
    let mut seen = BTreeSet::new();
    for given in members(json) {
        let path = path.key(&given.key);
        if !seen.insert(given.key.as_str()) {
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
    let at = scenario.steps.get(index).map(|step| step.source.at).unwrap_or_default();
    Path::Root.key("steps").index(scenario.written_index(index)).problem_at(at, message)
}
