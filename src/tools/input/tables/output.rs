//! What `kaas-orrery copy` must know of a tool's output, because exit codes do not tell.

use serde::Serialize;

use super::lines::{failure, is_table, remark};
use super::{Group, Tables};

const NO_GROUP: [&str; 2] = ["' does not exist", "GroupIdNotFoundException"];
const FIRST_CALLS: [&str; 2] = ["Failed to find brokers to send ListGroups", "Call: listTopics"];

/// The facts in the standard output and error of one call.
#[derive(Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ToolOutput {
    /// Whether the tool reported an error. `kafka-consumer-groups` then still exits with 0.
    pub has_failed: bool,
    /// Whether the error is that a group does not exist.
    pub lacks_group: bool,
    /// Whether the error is that no broker gave the first list, so that other tools would wait in vain too.
    pub is_unreachable: bool,
    /// Whether it has a table at all.
    pub has_table: bool,
    /// Whether it is a list with a Streams group.
    pub has_streams_groups: bool,
    /// Whether it describes a partition without a leader.
    pub has_offline_partition: bool,
}

impl ToolOutput {
    /// Reads the output.
    #[must_use]
    pub fn of(text: &str) -> Self {
        let is_error = |line| failure(line).is_some() && remark(line).is_none();
        let has_streams = |tables: Tables| tables.groups.values().any(Group::is_streams);
        Self {
            has_failed: text.lines().any(is_error),
            lacks_group: text
                .lines()
                .any(|line| is_error(line) && NO_GROUP.iter().any(|words| line.contains(words))),
            is_unreachable: FIRST_CALLS.iter().any(|call| text.contains(call)),
            has_table: is_table(text),
            has_offline_partition: text.contains("Leader: none"),
            has_streams_groups: text.contains(" Streams ")
                && Tables::read([("", text)]).is_ok_and(has_streams),
        }
    }
}
