//! What new coordinators cost the consumers of a plan's groups.
//!
//! Nobody simulates a hundred thousand groups. Two consumers were, for every way in which a group gets a new
//! coordinator; `tests/bills.rs` plays them again and compares.

use serde::Serialize;

use crate::base::collect::grouped;

/// What two consumers pay for a new coordinator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailoverEstimate {
    /// Errors that they are answered in all [`PLAYS`], by Kafka's names.
    pub refusals: &'static [(&'static str, u64)],
    /// For how many ms each of their partitions has no reader, in every play.
    pub unread_ms: u64,
}

/// Its old coordinator has died, or has forgotten it.
pub const DIED: FailoverEstimate = FailoverEstimate {
    refusals: &[("DISCONNECTED", 128), ("UNKNOWN_MEMBER_ID", 48)],
    unread_ms: 3_000,
};

/// Its old coordinator runs on and sends it away.
pub const LEFT: FailoverEstimate = FailoverEstimate {
    refusals: &[("NOT_COORDINATOR", 48), ("UNKNOWN_MEMBER_ID", 48)],
    unread_ms: 3_000,
};

/// Each way was played so often, begun at other moments.
pub const PLAYS: u64 = 24;

/// What the consumers of many groups pay.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Impact {
    /// Groups with members that join a new coordinator.
    pub rebalances: u32,
    /// Requests that are answered with an error.
    pub refusals: Vec<Refused>,
    /// Seconds without a reader, of all partitions together.
    pub unowned_seconds: u64,
}

/// How often an error is answered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Refused {
    /// Kafka's name; `DISCONNECTED` for a connection that broke.
    pub error: &'static str,
    /// How often.
    pub count: u64,
}

/// Groups and the partitions that they read.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Many {
    pub(super) groups: u32,
    pub(super) partitions: u64,
}

/// Groups with members that get a new coordinator.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Joining {
    pub(super) died: Many,
    pub(super) left: Many,
}

impl Many {
    pub(super) const fn add(&mut self, other: Self) {
        self.groups += other.groups;
        self.partitions += other.partitions;
    }
}

impl Joining {
    pub(super) fn bill(&self) -> Impact {
        let fares = [(&DIED, self.died), (&LEFT, self.left)];
        let refusals = grouped(fares.iter().flat_map(|(fare, many)| {
            let refusals = fare.refusals.iter();
            refusals.map(|(error, times)| (*error, times * u64::from(many.groups)))
        }));
        let refusals = refusals.into_iter().map(|(error, times)| Refused {
            error,
            count: (times.iter().sum::<u64>() + PLAYS / 2) / PLAYS,
        });
        let unread_ms = fares.map(|(fare, many)| fare.unread_ms * many.partitions);
        Impact {
            rebalances: self.died.groups + self.left.groups,
            refusals: refusals.filter(|refused| refused.count > 0).collect(),
            unowned_seconds: unread_ms.iter().sum::<u64>() / 1000,
        }
    }
}
