//! `"?"` placeholders require `--record`. docs/SCENARIO.md, Recording.

use orrery_model::base::json::{Json, Kind};
use orrery_model::base::messages::Message;

use crate::error::{Path, Problem};
use crate::keys;
use crate::value::member;

/// Reports each placeholder in a step.
pub(crate) fn placeholders(step: &Json, path: &Path<'_>, out: &mut Vec<Problem>) {
    for field in PLACEHOLDER_FIELDS {
        if let Some(value) = member(step, field) {
            find(value, &path.key(field), out);
        }
    }
}

fn find(value: &Json, path: &Path<'_>, out: &mut Vec<Problem>) {
    match &value.kind {
        Kind::String(text) if text == "?" => {
            out.push(path.problem(value, Message::new(keys::SCENARIO_HOLE)))
        }
        Kind::Array(items) => {
            for (at, item) in items.iter().enumerate() {
                find(item, &path.index(at), out);
            }
        }
        Kind::Object(fields) => {
            for field in fields {
                find(&field.value, &path.key(&field.key), out);
            }
        }
        _ => {}
    }
}

/// The fields that may contain placeholders.
pub(crate) const PLACEHOLDER_FIELDS: &[&str] = &["response", "is", "always", "never", "answeredAt"];
