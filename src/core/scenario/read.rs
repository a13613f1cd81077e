//! Parses a scenario file or a head: first its [`syntax`], then the [`check`]s across steps.

use orrery_model::base::cast::u64_of;
use orrery_model::base::json::{self, Json, Kind, Member, Pos};
use orrery_model::base::limits::within;
use orrery_model::base::messages::Message;
use orrery_model::kaas::command::Setup;

use super::check::{self, Context};
use super::error::{Path, Problem, ScenarioError};
use super::play::failover;
use super::syntax::{self, Content, StepSyntax};
use super::value::{array, members, number, string, text_of, with, without_duplicates};
use super::written::{ClusterStep, Filter, WrittenStep};
use super::{FileLimits, Flavor, Head, Scenario, Step};
use crate::keys;

/// Options of [`parse_with`].
#[derive(Clone, Copy, Debug, Default)]
pub struct ParseOptions<'o> {
    /// The file name without `.json`, which must contain `name`.
    pub file_stem: Option<&'o str>,
    /// Path below `__cluster` and content of each file of the head's `snapshot`. See [`snapshot_of`].
    pub snapshot: &'o [(String, String)],
    /// Accept `"?"` placeholders, which [`record`](super::record()) fills in.
    pub allow_placeholders: bool,
}

/// Parses and validates a scenario.
///
/// # Errors
/// Every problem found, each with its JSON path, line and column.
pub fn parse(text: &str) -> Result<Scenario, ScenarioError> {
    parse_with(text, ParseOptions::default())
}

/// Parses and validates a scenario that has a file name, a snapshot or placeholders.
///
/// # Errors
/// Every problem found, each with its JSON path, line and column.
pub fn parse_with(text: &str, options: ParseOptions<'_>) -> Result<Scenario, ScenarioError> {
    checked(&read_json(text)?, options)
}

/// Parses a head on its own. Every field is optional, `flavor` defaults to `kaas`, and `steps` is
/// ignored.
///
/// # Errors
/// Every problem found, or a `snapshot`, which only a file can have.
pub fn parse_head(text: &str) -> Result<Head, ScenarioError> {
    Ok(without_steps(read_json(text)?, &[])?.head)
}

/// A scenario that has only this head. `files` take the place of a snapshot.
pub(crate) fn without_steps(
    head: Json,
    files: &[(String, String)],
) -> Result<Scenario, ScenarioError> {
    if let Some(snapshot) = head.get("snapshot") {
        let message = Message::new(keys::REQUEST_SNAPSHOT);
        return Err(Path::Root.key("snapshot").problem(snapshot, message).into());
    }
    let options = ParseOptions { snapshot: files, ..ParseOptions::default() };
    Ok(Scenario { steps: Vec::new(), ..checked(&with_defaults(head), options)? })
}

/// Parses the setup of a kaas cluster from a head in which every field is optional.
///
/// # Errors
/// Every problem found, each with its JSON path, line and column.
pub fn setup(head: &str) -> Result<Setup, ScenarioError> {
    Ok(head_from_json(read_json(head)?)?.setup)
}

/// Returns the `snapshot` directory of a scenario without validating the file.
#[must_use]
pub fn snapshot_of(text: &str) -> Option<String> {
    let file = as_written(text).ok()?;
    text_of(&file, "snapshot").map(str::to_owned)
}

/// Validates a head in which every field is optional.
///
/// # Errors
/// Every problem found, each with its JSON path.
pub fn head_from_json(head: Json) -> Result<Head, ScenarioError> {
    Ok(scenario_from_head(head)?.head)
}

/// Like [`head_from_json`], with the proposed rules too.
pub fn scenario_from_head(head: Json) -> Result<Scenario, ScenarioError> {
    checked(&with_defaults(head), ParseOptions::default())
}

/// Validates a scenario that is already a JSON value.
pub fn checked(file: &Json, options: ParseOptions<'_>) -> Result<Scenario, ScenarioError> {
    let file = &*failover::expand(file)?;
    let sources = file.get("steps").and_then(Json::as_array).unwrap_or_default();
    let (head, well_formed) = parse_syntax(file, sources, options)?;
    let mut problems = Vec::new();
    check::head(file, &head, options, &mut problems);
    if !options.allow_placeholders {
        for (index, source) in sources.iter().enumerate() {
            check::placeholders(source, &STEPS.index(index), &mut problems);
        }
    }
    let mut context = Context::new(&head);
    let mut steps = Vec::with_capacity(sources.len());
    let (mut at, mut added) = (0, Vec::new());
    for (index, (step, source)) in well_formed.into_iter().zip(sources.iter().cloned()).enumerate()
    {
        at = step.at.unwrap_or(at);
        let path = STEPS.index(index);
        let parts = if let Content::RollingRestart(restart) = step.content {
            let mut parts = restart.steps(at, &context.brokers, &steps);
            if let Some(note) = source.get("note").filter(|_| !parts.is_empty()) {
                parts.insert(0, with(Step::wait_until(at)?.source, "note", note.clone()));
            }
            added.extend(steps.len() + 1..steps.len() + parts.len());
            within("steps", u64_of(sources.len() + added.len()), FileLimits::of(file).steps.into())
                .map_err(|error| path.problem(&source, error.message()))?;
            problems.extend(
                parts
                    .is_empty()
                    .then(|| path.problem(&source, keys::SCENARIO_RESTART_NOTHING.into())),
            );
            let parts = parts.into_iter().map(|part| placed(part, source.at));
            parts
                .map(|part| Ok((syntax::step(&part, head.flavor, &path)?, part)))
                .collect::<Result<_, Vec<Problem>>>()
                .map_err(|_| path.problem(&source, keys::SCENARIO_RESTART_LATE.into()))?
        } else {
            vec![(step, source)]
        };
        for (step, source) in parts {
            at = step.at.unwrap_or(at);
            match context.step(step, &source, at, &path) {
                Ok(action) => steps.push(Step { at, action, source }),
                Err(found) => problems.extend(found),
            }
        }
    }
    if !problems.is_empty() {
        return Err(problems.into());
    }
    let fields = members(file).iter().filter(|field| field.key != "steps");
    let source = Json { kind: Kind::Object(fields.cloned().collect()), at: file.at };
    Ok(Scenario { head, steps, source: Some(source), added })
}

/// Has the problems of a generated step reported at this position.
fn placed(mut step: Json, at: Pos) -> Json {
    if let Kind::Object(fields) = &mut step.kind {
        fields.iter_mut().for_each(|field| field.value.at = at);
    }
    Json { at, ..step }
}

fn parse_syntax(
    file: &Json,
    sources: &[Json],
    options: ParseOptions<'_>,
) -> Result<(Head, Vec<StepSyntax>), Vec<Problem>> {
    let mut problems = Vec::new();
    let head = syntax::head(file).map_err(|found| problems.extend(found));
    let head = head.map(|head| head.resolve(file, options.snapshot));
    // The problems of a step's syntax do not depend on the flavor.
    let flavor = head.as_ref().map_or(Flavor::Kaas, |head| head.flavor);
    let mut steps = Vec::with_capacity(sources.len());
    for (index, source) in sources.iter().enumerate() {
        match syntax::step(source, flavor, &STEPS.index(index)) {
            Ok(step) => steps.push(step),
            Err(found) => problems.extend(found),
        }
    }
    match head {
        Ok(head) if problems.is_empty() => Ok((head, steps)),
        _ => Err(problems),
    }
}

/// Completes a head to a valid file with one arbitrary step.
pub(crate) fn with_defaults(mut head: Json) -> Json {
    let at = head.at;
    if let Kind::Object(fields) = &mut head.kind {
        fields.retain(|field| field.key != "steps");
        let heal = WrittenStep::Cluster(ClusterStep::Heal(Filter::default()));
        for (key, value) in [
            ("scenario", number(1)),
            ("name", string("cluster")),
            ("title", string("cluster")),
            ("flavor", string("kaas")),
            ("steps", array([heal.into_json()])),
        ] {
            if fields.iter().all(|field| field.key != key) {
                let key = key.to_owned();
                fields.push(Member { key, at, value });
            }
        }
    }
    head
}

/// Parses JSON text within the [`FileLimits`]. Of duplicate keys, the last counts.
pub fn read_json(text: &str) -> Result<Json, ScenarioError> {
    as_written(text).map(without_duplicates)
}

/// Like [`read_json`], but keeps duplicate keys.
pub(crate) fn as_written(text: &str) -> Result<Json, ScenarioError> {
    FileLimits::at_most(text).check_size(text)?;
    let file = json::parse(text).map_err(|error| {
        ScenarioError::of(Problem {
            path: error.path,
            step: None,
            at: Pos { line: error.line, column: error.column },
            message: error.message,
        })
    })?;
    FileLimits::of(&file).check_size(text)?;
    Ok(file)
}

const STEPS: Path<'static> = Path::Root.key("steps");
