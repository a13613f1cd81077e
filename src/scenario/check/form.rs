//! A step by itself: its one kind and its fields.

use crate::base::json::Json;
use crate::base::messages::{Message, keys};
use crate::scenario::error::{Path, Problem};
use crate::scenario::fields::wrong_type;
use crate::scenario::schema;
use crate::scenario::value::{brief, is_object, member, text_of};

/// The one kind of a step, if it has exactly one.
pub(crate) fn kind_of(step: &Json) -> Option<&'static str> {
    let mut kinds = KINDS.iter().filter(|kind| member(step, kind).is_some());
    match (kinds.next(), kinds.next()) {
        (Some(kind), None) => Some(kind),
        _ => None,
    }
}

/// Checks a step by itself.
pub(super) fn form(step: &Json, path: &Path<'_>, out: &mut Vec<Problem>) {
    if !is_object(step) {
        return out.push(path.problem(step, wrong_type(step, "object")));
    }
    let kinds: Vec<_> = KINDS
        .iter()
        .copied()
        .filter(|kind| member(step, kind).is_some())
        .collect();
    let [kind] = kinds.as_slice() else {
        let message = match kinds.as_slice() {
            [] => Message::new(keys::SCENARIO_KIND_NONE).with("known", KINDS.join(", ")),
            _ => Message::new(keys::SCENARIO_KIND_TWO).with("kinds", kinds.join(", ")),
        };
        return out.push(path.problem(step, message));
    };
    let (definition, family) = match *kind {
        "request" | "expect" => (format!("{kind}Step"), None),
        "cluster" | "client" => {
            let prefix = format!("{kind}_");
            (
                format!("{prefix}{}", text_of(step, kind).unwrap_or_default()),
                Some(prefix),
            )
        }
        _ => (format!("{kind}Step"), None),
    };
    if let (false, Some(prefix), Some(value)) =
        (schema::has(&definition), family, member(step, kind))
    {
        let message = Message::new(keys::SCENARIO_NOT_ONE_OF).with("value", brief(value));
        return out.push(
            path.key(kind)
                .problem(value, message.with("allowed", schema::names(&prefix))),
        );
    }
    if let Some(message) = together(step, kind) {
        return out.push(path.problem(step, message));
    }
    schema::definition(&definition, step, path, out);
}

/// Combinations of fields that exclude each other.
fn together(step: &Json, kind: &str) -> Option<Message> {
    let has = |field: &str| member(step, field).is_some();
    let count = |fields: &[&str]| fields.iter().filter(|field| has(field)).count();
    let refuse =
        |fields: &str| Some(Message::new(keys::SCENARIO_FIELDS_TOGETHER).with("fields", fields));
    match kind {
        "request" if count(&["response", "pending"]) > 1 => refuse("response, pending"),
        "request" if count(&["response", "pending"]) == 1 && !has("as") => {
            Some(Message::new(keys::SCENARIO_FIELD_MISSING).with("field", "as"))
        }
        "expect" if count(&["response", "pending", "lost"]) == 0 => {
            refuse("response, pending, lost")
        }
        "expect" if has("pending") && count(&["response", "lost", "answeredAt"]) > 0 => {
            refuse("response, pending, lost")
        }
        "expect" if has("until") && !has("pending") => refuse("until + pending"),
        "request" | "expect" | "cluster" | "client" | "expectLog" | "expectTimeline"
        | "expectCount" => None,
        _ if count(&["is", "always", "never"]) != 1 => refuse("is, always, never"),
        _ if has("until") == has("is") => refuse("is, always + until, never + until"),
        _ => None,
    }
}

/// Kinds of step.
const KINDS: &[&str] = &[
    "request",
    "expect",
    "cluster",
    "client",
    "expectGroup",
    "expectOwner",
    "expectClient",
    "expectReaders",
    "expectTimeline",
    "expectCount",
    "expectResident",
    "expectList",
    "expectEntry",
    "expectApplied",
    "expectFile",
    "expectLog",
];
