//! Bindings of the npm package: parse, call the core, serialise. No logic of their own.
//! This is core.wasm, for questions with one answer; what plays scenarios and clusters is stage.wasm, `npm/stage`.
//! What an argument may be is checked in arguments.js, what is thrown becomes an error in error.js.

mod bulk;
mod plan;
mod volume;

use std::sync::Arc;

use orrery::analysis::arguments;
use orrery::analysis::redact::Redaction;
use orrery::assignment::Assignment;
use orrery::hash;
use orrery::kaas::controller::Decision;
use orrery::ownership::View;
use orrery::protocol::rules::Rules;
use orrery::routing::Brokers;
use orrery::volume::{File, LAYOUT, Volume};
use orrery_boundary::{Given, Refusal, plain, thrown};
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::bulk::{TIMES_TEXT, reserve};

/// A report on a hundred thousand groups takes millions of allocations, and the usual allocator half of its time.
#[cfg(target_family = "wasm")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

/// FNV-1a, 32 bits, over the UTF-8 bytes of the key.
#[wasm_bindgen]
#[must_use]
pub fn fnv1a32(key: &str) -> u32 {
    hash::fnv1a_32(key.as_bytes())
}

/// Java's `String.hashCode`.
#[wasm_bindgen(js_name = javaHashCode)]
#[must_use]
pub fn java_hash_code(text: &str) -> i32 {
    hash::java_hash_code(text)
}

/// Kafka's partition of `__consumer_offsets` for a group; `partitions` is at least 1.
#[wasm_bindgen(js_name = partitionFor)]
#[must_use]
pub fn partition_for(group: &str, partitions: u32) -> Option<u32> {
    Some(orrery::routing::partition_for(
        group,
        partitions.try_into().ok()?,
    ))
}

/// Where the hash sends a key, with every number on the way.
#[wasm_bindgen(js_name = coordinatorFor)]
pub fn coordinator_for(
    key: &str,
    brokers: Vec<String>,
    alive: Vec<String>,
) -> Result<JsValue, JsValue> {
    let brokers = Brokers::from_ids(&brokers, &alive);
    let route = brokers.route(key);
    plain(&Route {
        coordinator: route.coordinator.and_then(|index| brokers.id(index)),
        hash: route.hash,
        slot: route.slot,
        preferred: route.preferred.and_then(|index| brokers.id(index)),
        alternate_index: route.alternate,
    })
}

/// Who coordinates a group of a volume, and why.
#[wasm_bindgen]
pub fn explain(group: &str, files: Vec<Given>, rules: Option<String>) -> Result<JsValue, JsValue> {
    let (volume, rules) = (volume(files), rules_of(rules)?);
    let view = View::new(accepted(&volume, "assignment")?, &rules);
    plain(&orrery::explain::explain(&view, group, &rules))
}

/// What the controller would write next, and why.
#[wasm_bindgen]
pub fn recompute(
    previous: Option<String>,
    inputs: &str,
    rules: Option<String>,
) -> Result<JsValue, JsValue> {
    let previous = previous
        .as_deref()
        .map(Assignment::parse)
        .transpose()
        .map_err(thrown("previous"))?;
    let next = arguments::recompute_text(previous.as_ref(), inputs, &rules_of(rules)?)
        .map_err(thrown("inputs"))?;
    let (text, json) = (
        next.assignment.to_text(),
        arguments::for_javascript(&next.assignment),
    );
    plain(&Recomputed {
        text,
        json,
        decisions: next.decisions,
    })
}

/// The report on a volume.
#[wasm_bindgen]
pub fn analyze(files: Vec<Given>, redact: bool) -> String {
    let volume = volume(files);
    let mut report = orrery::volume::report::analyze(&volume);
    if redact {
        Redaction::of(&[&volume]).report(&mut report);
    }
    // As text: JavaScript makes a hundred thousand groups of it in a fraction of the time that handing them over takes.
    serde_json::to_string(&report).unwrap_or_default()
}

/// What of a volume may be opened.
#[wasm_bindgen(js_name = volumeLayout)]
pub fn volume_layout() -> Result<JsValue, JsValue> {
    plain(&LAYOUT)
}

/// Whether the file at this path is one that is never opened, or a copy of one.
#[wasm_bindgen(js_name = isSecret)]
#[must_use]
pub fn is_secret(path: &str) -> bool {
    orrery::volume::is_secret(path)
}

/// Which groups two volumes coordinate differently.
#[wasm_bindgen]
pub fn diff(before: Vec<Given>, after: Vec<Given>, redact: bool) -> Result<JsValue, JsValue> {
    let (before, after) = (volume(before), volume(after));
    let mut diff = orrery::volume::diff::diff(&before, &after);
    if redact {
        Redaction::of(&[&before, &after]).diff(&mut diff);
    }
    plain(&diff)
}

/// Which groups changes of brokers move, step by step; as text, with its moves apart.
#[wasm_bindgen]
pub fn plan(
    files: Vec<Given>,
    changes: &str,
    active: Option<String>,
    rules: Option<String>,
    redact: bool,
) -> Result<String, JsValue> {
    let (volume, rules) = (volume(files), rules_of(rules)?);
    let assignment = accepted(&volume, "files")?;
    let active = arguments::active_of(active.as_deref()).map_err(thrown("active"))?;
    let mut redaction = redact.then(|| Redaction::of(&[&volume]));
    let plan = arguments::changes_of(changes, &assignment)
        .and_then(|changes| arguments::plan_of_volume(&volume, &changes, &active, rules));
    let plan = plan.map_err(|error| match &redaction {
        Some(redaction) => redaction.refusal(error),
        None => error,
    });
    let mut plan = plan.map_err(thrown("changes"))?;
    if let Some(redaction) = &mut redaction {
        redaction.plan(&mut plan);
    }
    Ok(plan::text(plan))
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Route<'a> {
    coordinator: Option<&'a str>,
    hash: u32,
    slot: Option<u32>,
    preferred: Option<&'a str>,
    alternate_index: Option<u32>,
}

#[derive(Serialize)]
struct Recomputed {
    text: String,
    /// As text: fields that kaas does not know may have names of any kind, and JSON.parse keeps `__proto__` as one.
    json: String,
    decisions: Vec<Decision>,
}

fn volume(files: Vec<Given>) -> Volume {
    let files: Vec<File> = files.into_iter().map(File::from).collect();
    let texts = files.iter().filter_map(|file| file.text.as_ref());
    let bytes: usize = texts.map(String::len).sum();
    reserve((files.len() * BYTES_OF_FILE).max(bytes.saturating_mul(TIMES_TEXT)));
    Volume::read(files)
}

/// What a file and all that is told about it take.
const BYTES_OF_FILE: usize = 4_000;

fn accepted(volume: &Volume, about: &'static str) -> Result<Arc<Assignment>, JsValue> {
    let root: Vec<&str> = volume
        .root
        .split_terminator('/')
        .chain(["assignment.json"])
        .collect();
    let refusal = |error| Refusal::of(about, error).in_file(root.join("/"));
    Ok(arguments::assignment_of(volume)
        .map_err(refusal)?
        .assignment
        .clone())
}

fn rules_of(text: Option<String>) -> Result<Rules, JsValue> {
    arguments::rules_of(text.as_deref()).map_err(thrown("rules"))
}
