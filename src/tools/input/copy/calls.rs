//! The calls of Kafka's tools that a manifest dates. A call that hangs or fails is evidence of an outage.

/// One call. Its times are Unix milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Call {
    pub tool: Tool,
    pub started_ms: i64,
    pub ended_ms: i64,
    /// Whether it has printed its table.
    pub is_answered: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tool {
    /// `kafka-consumer-groups --describe --all-groups`, which needs no controller.
    Groups,
    /// `kafka-topics --describe`, which asks the controllers for running reassignments.
    Topics,
    /// `kafka-metadata-quorum describe --replication`.
    Quorum,
}
