//! The reasons why an analysis does not pass.

use orrery_model::base::messages::{Key, Message};

use super::GateStatus;
use crate::keys;
use crate::verdict::{GroupNames, Status};
use crate::volume::Severity;

/// A condition that is violated or cannot be checked.
pub(crate) enum Objection {
    /// There are findings at or above the lowest severity that fails.
    Findings { count: u32, lowest: Severity },
    /// A check that can report a failing severity could not run.
    NotChecked { lowest: Severity },
    /// These groups lag by more than the limit.
    LagExceeded(Lagging),
    /// These groups may lag by more than the limit.
    LagUnknown(Lagging),
    /// A command failed, or no group is described.
    NoLagTable { limit: u64 },
    /// A healthy verdict is required, but it has this status.
    NotHealthy(Status),
    /// A part of the input is cut off or could not be read.
    Damaged,
}

/// The groups that do not pass a limit on lag. Lags are in records.
pub(crate) struct Lagging {
    pub limit: u64,
    pub groups: GroupNames,
    pub largest: u64,
}

impl Objection {
    /// The result of a gate that has only this objection.
    pub const fn status(&self) -> GateStatus {
        match self {
            Self::NotChecked { .. }
            | Self::LagUnknown(_)
            | Self::NoLagTable { .. }
            | Self::NotHealthy(Status::Inconclusive | Status::Incomplete)
            | Self::Damaged => GateStatus::Unknown,
            Self::Findings { .. } | Self::LagExceeded(_) | Self::NotHealthy(_) => {
                GateStatus::Failed
            }
        }
    }

    /// Whether only more input can remove the objection, so that no exemption helps.
    pub const fn needs_input(&self) -> bool {
        matches!(
            self,
            Self::NotChecked { .. } | Self::NoLagTable { .. } | Self::Damaged
        )
    }

    /// States the objection. One about health quotes the verdict's `headline`.
    pub fn message(&self, headline: &Message) -> Message {
        match self {
            Self::Findings { count, lowest } => Message::new(keys::GATE_FINDINGS)
                .with("count", *count)
                .with("severity", name(*lowest)),
            Self::NotChecked { lowest } => {
                Message::new(keys::GATE_NOT_CHECKED).with("severity", name(*lowest))
            }
            Self::LagExceeded(lagging) => lagging.message(keys::GATE_LAG),
            Self::LagUnknown(lagging) => lagging.message(keys::GATE_LAG_UNKNOWN),
            Self::NoLagTable { limit } => {
                Message::new(keys::GATE_NO_LAG).with("limit", limit.to_string())
            }
            Self::NotHealthy(_) => {
                Message::new(keys::GATE_NOT_HEALTHY).with("verdict", vec![headline.clone()])
            }
            Self::Damaged => keys::GATE_DAMAGED.into(),
        }
    }
}

impl Lagging {
    pub(super) fn message(&self, key: Key) -> Message {
        Message::new(key)
            .with("limit", self.limit.to_string())
            .with("count", self.groups.count)
            .with("items", self.groups.listed.as_str())
            .with("lag", self.largest)
    }
}

/// The severity as a value of `--fail-on`.
pub(super) const fn name(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info => "info",
    }
}
