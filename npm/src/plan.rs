//! Rollout plans. A plan can hold a million moves that mostly differ only in the group, so group
//! ids and handovers are encoded to JavaScript once each and referenced by index.

use std::collections::BTreeMap;
use std::mem;
use std::sync::Arc;

use orrery::analysis::answer::{Command, Target};
use orrery::analysis::arguments::ArgumentError;
use orrery::analysis::ignore::{Ignore, Ignored};
use orrery::analysis::judge::Gate;
use orrery::analysis::redact::Redaction;
use orrery::base::json;
use orrery::kaas::movement::{Handover, Move};
use orrery::plan::impact::Amount;
use orrery::plan::{self, Consumers, PlanOptions, Rollout, StepError, WrittenStep};
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::answer::AnswerJson;
use crate::convert::{to_js, to_json};
use crate::error::in_argument;
use crate::files::{JsFile, accepted_assignment, read_copy, read_volume};
use crate::gate::{ignored, parse_ignore};
use crate::localize::localized;
use crate::messages::locale;
use crate::rules::parse_rules;

/// Computes which groups move in each step of the broker changes.
#[wasm_bindgen]
#[allow(
    clippy::too_many_arguments,
    reason = "they are those of the JavaScript function"
)]
pub fn plan(
    files: Vec<JsFile>,
    changes: &str,
    active: Option<String>,
    rules: Option<String>,
    consumers: Option<String>,
    limits: Vec<String>,
    ignore: Vec<String>,
    redact: bool,
    paths: Vec<String>,
    style: Option<String>,
    language: &str,
) -> Result<String, JsValue> {
    let ((volume, extras), design) = (read_copy(files), parse_rules(rules)?);
    let assignment = accepted_assignment(&volume, "files")?;
    let options = PlanOptions {
        rules: design.rules,
        ..parse_options(active, consumers, &limits)?
    };
    let mut ignore = parse_ignore(&ignore, redact)?;
    let options = options.ignoring(&mut ignore);
    let mut redaction = redact.then(|| Redaction::of(&[&volume]));
    let plan = plan::parse_changes(changes, &assignment).and_then(|changes| {
        plan::answered_rollout(
            &volume,
            &extras,
            &changes,
            &options,
            design.proposals,
            &mut ignore,
            redaction.as_mut(),
        )
    });
    let plan = plan.map_err(|error| match &redaction {
        Some(redaction) => redaction.refusal(error),
        None => error,
    });
    encode(
        plan.map_err(in_argument("changes"))?,
        Target::new(&[&extras], paths, ignore.texts()).unless_redacted(redact),
        &ignore,
        style,
        language,
    )
}

/// The command that plans a rolling restart from these files.
#[wasm_bindgen(js_name = planCommand)]
#[must_use]
pub fn plan_command(paths: Vec<String>) -> String {
    Command::PlanRestart.text(&Target {
        paths,
        ..Target::default()
    })
}

/// Parses the options that apply to both systems.
pub fn parse_options(
    active: Option<String>,
    consumers: Option<String>,
    limits: &[String],
) -> Result<PlanOptions, JsValue> {
    let active = plan::parse_active_groups(active.as_deref()).map_err(in_argument("active"))?;
    let options = PlanOptions {
        active,
        consumers: parse_consumers(consumers).map_err(in_argument("consumers"))?,
        ..PlanOptions::default()
    };
    options.failing_on(limits).map_err(in_argument("failOn"))
}

fn parse_consumers(text: Option<String>) -> Result<Consumers, ArgumentError> {
    plan::consumers_from_json(&json::parse(text.as_deref().unwrap_or("{}"))?)
}

/// Returns `[brokers, how, batch]` of the value of `--restart`.
#[wasm_bindgen(js_name = splitRestartFlag)]
pub fn split_restart_flag(text: &str) -> Result<JsValue, JsValue> {
    to_js(&plan::split_restart_flag(text))
}

/// Returns the changes that one flag of `kaas-orrery plan` stands for.
#[wasm_bindgen(js_name = changesOfStep)]
pub fn changes_of_step(
    kind: String,
    value: String,
    how: String,
    batch: String,
) -> Result<JsValue, JsValue> {
    to_js(
        &WrittenStep {
            kind,
            value,
            how,
            batch,
        }
        .changes(),
    )
}

/// Returns the number and error messages of the first invalid change in a list, or null.
#[wasm_bindgen(js_name = invalidStep)]
pub fn invalid_step(files: Vec<JsFile>, changes: &str, redact: bool) -> Result<JsValue, JsValue> {
    let volume = read_volume(files);
    let assignment = accepted_assignment(&volume, "files")?;
    let changes = json::parse(changes).map_err(in_argument("changes"))?;
    let steps = changes.as_array().unwrap_or_default();
    let Err(StepError { step, mut error }) = plan::check_steps(steps, &assignment) else {
        return Ok(JsValue::NULL);
    };
    if redact {
        error = Redaction::of(&[&volume]).refusal(error);
    }
    let problems = error.problems.iter();
    let messages = problems
        .map(|problem| problem.message.text_in(locale()))
        .collect();
    to_js(&InvalidStep { step, messages })
}

#[derive(Serialize)]
struct InvalidStep {
    step: usize,
    messages: Vec<String>,
}

/// Serializes the plan with its moves in separate tables, which plan.js expands.
/// With a `style`, it adds the figure.
pub fn encode(
    planned: plan::AnsweredRollout,
    target: Target,
    ignore: &Ignore,
    style: Option<String>,
    language: &str,
) -> Result<String, JsValue> {
    let (mut rollout, answer) = (planned.rollout, ignore.noted(planned.answer.at(target)));
    let style = style
        .as_deref()
        .map(crate::figure::parse_options)
        .transpose()?;
    let svg = style.map(|style| {
        orrery::figure::plan::image(&rollout.plan, &planned.draining, &answer, &style)
    });
    let plan = &mut rollout.plan;
    let steps = plan.steps.iter();
    let figures = Vec::from_iter(steps.map(|step| {
        step.bill
            .figures(step.moved.len() as u64, step.unserved, &answer.costs)
    }));
    let steps = plan.steps.iter_mut().map(|step| &mut step.moved);
    let moves = std::iter::once(&mut plan.moved).chain(steps);
    let moves: Vec<Vec<Move>> = moves.map(mem::take).collect();

    let (mut groups, mut handovers) = (Interner::default(), Interner::default());
    let mut indexes = Vec::new();
    for moves in &moves {
        let mut pairs = Vec::with_capacity(2 * moves.len());
        for moved in moves {
            pairs.push(groups.index(&moved.group_id));
            pairs.push(handovers.index(&moved.handover));
        }
        indexes.push(pairs);
    }
    let encoded = EncodedPlan {
        gate: planned.gate.map(localized),
        ignored: ignored(ignore),
        rollout: localized(rollout),
        answer: AnswerJson::new(&answer, language),
        groups: groups.values,
        handovers: localized(handovers.values.into_iter().cloned().collect()),
        moves: indexes,
        figures,
        unavailable: planned.unavailable,
        svg,
    };
    to_json(&encoded)
}

#[derive(Serialize)]
struct EncodedPlan<'a> {
    rollout: Rollout,
    gate: Option<Gate>,
    ignored: Option<Vec<Ignored>>,
    answer: AnswerJson,
    groups: Vec<&'a Arc<str>>,
    handovers: Vec<Arc<Handover>>,
    /// For the whole plan, then for each step: alternating indexes into `groups` and `handovers`.
    moves: Vec<Vec<usize>>,
    /// For each step, for the command's table.
    figures: Vec<[Amount; 5]>,
    unavailable: Vec<Vec<plan::Unavailable>>,
    svg: Option<String>,
}

/// Assigns an index to each distinct shared value.
struct Interner<'a, T: ?Sized> {
    /// Index by address.
    indexes: BTreeMap<usize, usize>,
    values: Vec<&'a Arc<T>>,
}

impl<'a, T: ?Sized> Interner<'a, T> {
    fn index(&mut self, shared: &'a Arc<T>) -> usize {
        let next = self.values.len();
        let address = Arc::as_ptr(shared).addr();
        let index = *self.indexes.entry(address).or_insert(next);
        if index == next {
            self.values.push(shared);
        }
        index
    }
}

impl<T: ?Sized> Default for Interner<'_, T> {
    fn default() -> Self {
        Self {
            indexes: BTreeMap::new(),
            values: Vec::new(),
        }
    }
}
