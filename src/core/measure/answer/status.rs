//! Whether a run or a cluster meets its conditions.

use serde::Serialize;

/// Whether the conditions hold, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum GateStatus {
    /// The input shows that a condition is violated.
    Failed,
    /// The input is damaged, or lacks data that a condition needs.
    Unknown,
    /// All conditions hold.
    Passed,
}

impl GateStatus {
    /// The exit code of a command with this result.
    pub const fn exit_code(self) -> u8 {
        match self {
            Self::Passed => 0,
            Self::Failed => 1,
            Self::Unknown => 2,
        }
    }
}
