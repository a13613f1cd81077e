//! Estimates the impact of coordinator changes on consumers.
//!
//! Simulating the clients of every group would be too slow, so one group is simulated for each kind
//! of failover and the result is multiplied.

use std::collections::BTreeMap;

use orrery_model::base::duration;
use orrery_model::sim::Progress;
use serde::Serialize;

use super::Plan;
use super::failover::{Consumers, Failover, FailoverEstimate};

/// The estimated impact on the consumers of all affected groups.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Impact {
    /// Active groups that rejoin at a new coordinator.
    pub rebalances: u32,
    /// The rebalances that `unowned_seconds` omits, because the group's partitions are unknown.
    pub unmeasured_rebalances: u32,
    /// Error responses, by error.
    pub refusals: Vec<ErrorCount>,
    /// Partition-seconds unconsumed, rounded up.
    pub unowned_seconds: u64,
    /// The longest time from a broker change until a group is Stable again, rounded up.
    pub recovery_seconds: u64,
    /// The groups that rejoin, by kind of failover.
    #[serde(skip)]
    pub(super) failovers: BTreeMap<Failover, GroupCount>,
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
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct GroupCount {
    pub(super) groups: u32,
    pub(super) partitions: u64,
    /// The groups whose partitions are unknown.
    pub(super) unmeasured: u32,
}

impl GroupCount {
    pub(super) const fn add(&mut self, other: Self) {
        self.groups += other.groups;
        self.partitions += other.partitions;
        self.unmeasured += other.unmeasured;
    }
}

impl Impact {
    pub(super) fn record(&mut self, failover: Failover, size: GroupCount) {
        self.rebalances += size.groups;
        self.unmeasured_rebalances += size.unmeasured;
        self.failovers.entry(failover).or_default().add(size);
    }

    fn multiply(&mut self, estimates: &[(Failover, FailoverEstimate)]) {
        let mut errors: BTreeMap<&str, u64> = BTreeMap::new();
        let mut unconsumed_ms = 0_u64;
        for (failover, estimate) in estimates {
            let Some(size) = self.failovers.get(failover) else {
                continue;
            };
            for (error, count) in &estimate.errors {
                *errors.entry(error).or_default() += count * u64::from(size.groups);
            }
            unconsumed_ms += estimate.unconsumed_ms * size.partitions;
            self.recovery_seconds = self
                .recovery_seconds
                .max(duration::seconds_left(estimate.recovery_ms));
        }
        self.unowned_seconds = duration::seconds_left(unconsumed_ms);
        self.refusals = errors
            .into_iter()
            .map(|(error, count)| ErrorCount { error, count })
            .collect();
        // The released order has this error last.
        self.refusals
            .sort_by_key(|errors| errors.error == "NOT_COORDINATOR");
    }
}

/// Simulates each kind of failover in the plan once, and completes the impact of all steps.
pub(super) async fn estimate<P: Progress>(
    plan: &mut Plan,
    consumers: &Consumers,
    progress: &P,
) -> Result<(), P::Error> {
    let mut estimates = Vec::new();
    for failover in plan.bill.failovers.keys() {
        estimates.push((*failover, failover.simulate(consumers, progress).await?));
    }
    plan.bill.multiply(&estimates);
    for step in &mut plan.steps {
        step.bill.multiply(&estimates);
    }
    Ok(())
}
