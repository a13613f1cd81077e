//! Rollout plans. A plan can hold a million moves that mostly differ only in the group, so group
//! ids and handovers are encoded to JavaScript once each and referenced by index.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::mem;
use std::sync::Arc;

use js_sys::Function;
use orrery::{Changes, Locale, Plan};
use orrery_analysis::plan;
use orrery_analysis::plan::{PlanOptions, StepError, WrittenStep};
use orrery_analysis::redact::Redaction;
use orrery_measure::answer::{Command, Target};
use orrery_measure::arguments::ArgumentError;
use orrery_measure::plan::Consumers;
use orrery_model::base::json;
use orrery_model::base::messages::Localize;
use orrery_model::kaas::movement::{Handover, Move};
use orrery_results::plan::plan_with;
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::convert::to_js;
use crate::error::in_argument;
use crate::files::{JsFile, accepted_assignment, read_volume};
use crate::messages::locale;
use crate::output::{Output, thrown};
use crate::progress;
use crate::report::parse_ignore;
use crate::rules::parse_rules;
use crate::snapshot::Snapshot;

/// Computes which groups move in each step of the broker changes.
#[wasm_bindgen]
#[allow(clippy::too_many_arguments, reason = "they are those of the JavaScript function")]
pub fn plan(
    snapshot: &Snapshot,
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
    skips_alternatives: bool,
    on_step: Option<Function>,
) -> Result<Output, JsValue> {
    let options = orrery::PlanOptions {
        assumptions: PlanOptions {
            rules: parse_rules(rules)?,
            skips_alternatives,
            ..parse_options(active, consumers, &limits)?
        },
        ignore: parse_ignore(&ignore, redact)?,
        redact,
        paths,
        lang: Locale::from_tag(language),
    };
    let (style, mut svg) = (style.as_deref().map(crate::figure::parse_options).transpose()?, None);
    let steps = Cell::new(0);
    let on_step = || progress::report(on_step.as_ref(), steps.replace(steps.get() + 1) + 1, 0);
    let plan = plan_with(&snapshot.0, &Changes::from_json(changes), options, &on_step, |planned| {
        svg = style.map(|style| {
            orrery_pictures::plan::image(
                &planned.rollout.plan,
                &planned.draining,
                &planned.answer,
                &style,
            )
        });
    });
    Ok(encode(plan.map_err(thrown)?)?.with_figure(svg))
}

/// The command that plans a rolling restart from these files.
#[wasm_bindgen(js_name = planCommand)]
#[must_use]
pub fn plan_command(paths: Vec<String>) -> String {
    Command::PlanRestart.text(&Target { paths, ..Target::default() })
}

/// Parses the options that apply to both systems.
fn parse_options(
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
    to_js(&WrittenStep { kind, value, how, batch }.changes())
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
    let messages = problems.map(|problem| problem.message.text_in(locale())).collect();
    to_js(&InvalidStep { step, messages })
}

#[derive(Serialize)]
struct InvalidStep {
    step: usize,
    messages: Vec<String>,
}

/// Serializes the plan with its moves in separate tables, which plan.js expands.
fn encode(mut plan: Plan) -> Result<Output, JsValue> {
    let (forecast, steps): (_, Vec<_>) = match &mut plan {
        Plan::Kaas(own) => {
            (&mut own.forecast, own.steps.iter_mut().map(|one| &mut one.step.moved).collect())
        }
        Plan::Kafka(own) => {
            (&mut own.forecast, own.steps.iter_mut().map(|one| &mut one.step.moved).collect())
        }
    };
    forecast.gate.localize(locale());
    let moves = Vec::from_iter([&mut forecast.moved].into_iter().chain(steps).map(mem::take));
    let (mut groups, mut handovers) = (Interner::default(), Interner::default());
    let indexes =
        moves.iter().map(|moves| {
            Vec::from_iter(moves.iter().flat_map(|moved| {
                [groups.index(&moved.group_id), handovers.index(&moved.handover)]
            }))
        });
    let indexes = Vec::from_iter(indexes);
    let without_group =
        |handover: &Arc<Handover>| Move { group_id: "".into(), handover: handover.clone() };
    let encoded = EncodedPlan {
        plan: &plan,
        groups: groups.values,
        handovers: handovers.values.into_iter().map(without_group).collect(),
        moves: indexes,
    };
    Output::new(&encoded, &plan.forecast().answer, Vec::new())
}

#[derive(Serialize)]
struct EncodedPlan<'a> {
    plan: &'a Plan,
    groups: Vec<&'a Arc<str>>,
    handovers: Vec<Move>,
    /// For the whole plan, then for each step: alternating indexes into `groups` and `handovers`.
    moves: Vec<Vec<usize>>,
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
        Self { indexes: BTreeMap::new(), values: Vec::new() }
    }
}
