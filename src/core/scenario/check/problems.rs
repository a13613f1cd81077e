//! The problems that checks of any value report.

use std::ops::RangeInclusive;

use orrery_model::base::json::Json;
use orrery_model::base::messages::{Key, Message};

use crate::error::{Path, Problem};
use crate::keys;
use crate::value::brief;

/// The message for an unknown error name.
pub(crate) fn error_name(value: &Json) -> Message {
    Message::new(keys::SCENARIO_ERROR_NAME).with("value", brief(value))
}

/// The message for a value of the wrong type.
pub(crate) fn wrong_type(value: &Json, expected: &str) -> Message {
    Message::new(keys::SCENARIO_TYPE).with("value", brief(value)).with("expected", expected)
}

/// The message for a number, length or count outside `range`.
pub(crate) fn out_of_range(key: Key, value: i128, range: &RangeInclusive<i128>) -> Message {
    let (side, limit) =
        if value < *range.start() { ("least", range.start()) } else { ("most", range.end()) };
    Message::new(key)
        .with("value", value.to_string())
        .with("side", side)
        .with("limit", limit.to_string())
}

/// Returns a problem with `value` unless the condition holds.
pub(crate) fn need(
    holds: bool,
    path: &Path<'_>,
    value: &Json,
    message: impl FnOnce() -> Message,
) -> Result<(), Problem> {
    if holds { Ok(()) } else { Err(path.problem(value, message())) }
}

/// Adds the arguments `from` and `to` to a message.
pub(crate) fn versions(message: Message, (from, to): (u64, u64)) -> Message {
    message.with("from", from).with("to", to)
}
