//! What `kaas-orrery copy` must know of a tool's output, because exit codes do not tell.

use serde::Serialize;

use super::lines::{failure, remark};
use super::{Group, Tables};

/// The facts in the standard output and error of one call.
#[derive(Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ToolOutput {
    /// Whether the tool reported an error. `kafka-consumer-groups` then still exits with 0.
    pub has_failed: bool,
    /// Whether `__consumer_offsets` does not exist yet, for which `kafka-topics` exits with 1.
    pub lacks_offsets_topic: bool,
    /// Whether it is a list with a Streams group.
    pub has_streams_groups: bool,
}

impl ToolOutput {
    /// Reads the output.
    #[must_use]
    pub fn of(text: &str) -> Self {
        let is_error = |line| failure(line).is_some() && remark(line).is_none();
        let has_streams = |tables: Tables| tables.groups.values().any(Group::is_streams);
        let lacks_offsets_topic = lacks_offsets_topic(text);
        Self {
            has_failed: !lacks_offsets_topic && text.lines().any(is_error),
            lacks_offsets_topic,
            has_streams_groups: text.contains(" Streams ")
                && Tables::read([("", text)]).is_ok_and(has_streams),
        }
    }
}

pub(super) fn lacks_offsets_topic(text: &str) -> bool {
    let error = "Error while executing topic command : Topic '__consumer_offsets' does not exist";
    text.lines().any(|line| line.starts_with(error))
}
