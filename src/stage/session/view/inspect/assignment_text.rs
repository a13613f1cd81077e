//! Finds and changes pins in the text of an `assignment.json`, for an editor.

use std::ops::RangeInclusive;
use std::sync::Arc;

use orrery_model::base::json::{self, Json, JsonError, Pos};
use orrery_model::kaas::assignment::{Assignment, GroupEntry};

/// Where an item of `consumerGroups` is in the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PinLocation {
    /// The pinned group.
    pub group: Arc<str>,
    /// From the opening brace to the end of the line of the last field.
    pub span: RangeInclusive<Pos>,
    /// The value of `broker`.
    pub broker: Pos,
}

/// The pins in file order. Empty if the text is not JSON.
#[must_use]
pub fn pin_locations(text: &str) -> Vec<PinLocation> {
    let locate = |entry: &Json| {
        let end = Pos { line: entry.as_object()?.last()?.value.at.line, column: u32::MAX };
        Some(PinLocation {
            group: entry.get("groupId")?.as_str()?.into(),
            span: entry.at..=end,
            broker: entry.get("broker")?.at,
        })
    };
    let file = json::parse_skipping(text).ok();
    let entries = file.as_ref().and_then(|file| file.get("consumerGroups")?.as_array());
    entries.into_iter().flatten().filter_map(locate).collect()
}

/// Appends a pin and returns the indented text.
///
/// # Errors
/// The text is not a valid assignment.
pub fn insert_pin(text: &str, group: Arc<str>, broker: Arc<str>) -> Result<String, JsonError> {
    let mut assignment = Assignment::parse(text)?;
    assignment.consumer_groups.push(GroupEntry {
        group_id: group,
        broker,
        epoch: 1,
        extra: Vec::new(),
    });
    Ok(assignment.to_pretty())
}

/// Changes every pin that names `from` to `to`, and returns the indented text.
///
/// # Errors
/// The text is not a valid assignment.
pub fn replace_pinned_broker(text: &str, from: &str, to: &Arc<str>) -> Result<String, JsonError> {
    let mut assignment = Assignment::parse(text)?;
    for entry in assignment.consumer_groups.iter_mut().filter(|entry| *entry.broker == *from) {
        entry.broker = to.clone();
    }
    Ok(assignment.to_pretty())
}
