//! Estimates the impact of coordinator changes on consumers.
//!
//! Simulating the clients of every group would be too slow. The constants here come from simulating
//! a two-consumer group for each type of failover; an integration test repeats those runs and
//! compares.

use indexmap::IndexMap;
use serde::Serialize;

/// The simulated impact of one coordinator failover on a group of two consumers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailoverEstimate {
    /// Error responses by Kafka error name, summed over all [`SIMULATION_RUNS`] runs.
    pub refusals: &'static [(&'static str, u64)],
    /// How long each partition is unconsumed, in ms. The same in every run.
    pub unread_ms: u64,
}

/// The old coordinator crashed, or restarted and lost the group.
pub const CRASH_FAILOVER: FailoverEstimate = FailoverEstimate {
    refusals: &[("DISCONNECTED", 128), ("UNKNOWN_MEMBER_ID", 48)],
    unread_ms: 3_000,
};

/// The old coordinator is still running and answers NOT_COORDINATOR.
pub const GRACEFUL_FAILOVER: FailoverEstimate = FailoverEstimate {
    refusals: &[("NOT_COORDINATOR", 48), ("UNKNOWN_MEMBER_ID", 48)],
    unread_ms: 3_000,
};

/// Simulation runs per failover type, each with a different start time.
pub const SIMULATION_RUNS: u64 = 24;

/// The estimated impact on the consumers of all affected groups.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Impact {
    /// Active groups that rejoin at a new coordinator.
    pub rebalances: u32,
    /// Error responses, by error.
    pub refusals: Vec<ErrorCount>,
    /// Partition-seconds unconsumed.
    pub unowned_seconds: u64,
}

/// The number of responses with one error.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ErrorCount {
    /// The Kafka error name, or `DISCONNECTED` for a lost connection.
    pub error: &'static str,
    /// Number of responses.
    pub count: u64,
}

/// A number of groups and the total number of partitions they consume.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct GroupCount {
    pub(super) groups: u32,
    pub(super) partitions: u64,
}

/// Active groups that rejoin at a new coordinator, by failover type.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Rejoins {
    pub(super) died: GroupCount,
    pub(super) left: GroupCount,
}

impl GroupCount {
    pub(super) const fn add(&mut self, other: Self) {
        self.groups += other.groups;
        self.partitions += other.partitions;
    }
}

impl Rejoins {
    pub(super) fn bill(&self) -> Impact {
        let failovers = [
            (&CRASH_FAILOVER, self.died),
            (&GRACEFUL_FAILOVER, self.left),
        ];
        let mut errors: IndexMap<&str, u64> = IndexMap::new();
        for (estimate, size) in failovers {
            for (error, times) in estimate.refusals {
                *errors.entry(error).or_default() += times * u64::from(size.groups);
            }
        }
        let refusals = errors.into_iter().map(|(error, times)| ErrorCount {
            error,
            count: (times + SIMULATION_RUNS / 2) / SIMULATION_RUNS,
        });
        let unread_ms = failovers.map(|(estimate, size)| estimate.unread_ms * size.partitions);
        Impact {
            rebalances: self.died.groups + self.left.groups,
            refusals: refusals.filter(|refused| refused.count > 0).collect(),
            unowned_seconds: unread_ms.iter().sum::<u64>() / 1000,
        }
    }
}
