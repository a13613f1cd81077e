//! Estimates the impact of coordinator changes on consumers.
//!
//! Simulating the clients of every group would be too slow, so one group is simulated for each kind
//! of failover and the result is multiplied.

use std::collections::BTreeMap;

use orrery_model::base::duration;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::sim::Progress;
use serde::Serialize;

use super::Plan;
use super::failover::{Consumers, Failover, FailoverEstimate};
use crate::answer::{Costs, Metric};
use crate::keys;

/// The estimated impact on the consumers of all affected groups.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "PlanBill"))]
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
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ErrorCount {
    /// The Kafka error name, or `DISCONNECTED` for a lost connection.
    pub error: &'static str,
    /// Number of responses.
    pub count: u64,
}

/// How much a plan knows of a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", tag = "kind", content = "value")]
pub enum Amount {
    /// Everything is counted.
    Exact(u64),
    /// A lower bound.
    AtLeast(u64),
    /// Something is not counted, and the rest is zero.
    Unknown,
}

impl Amount {
    pub const fn new(counted: u64, is_complete: bool) -> Self {
        match (counted, is_complete) {
            (_, true) => Self::Exact(counted),
            (0, false) => Self::Unknown,
            (_, false) => Self::AtLeast(counted),
        }
    }
}

/// A number of groups and the total number of partitions they consume.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct GroupCount {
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
    /// The partition-seconds unconsumed. A plan does not know how long an outage lasts, so it cannot
    /// count the time of the `unserved` groups.
    #[must_use]
    pub const fn unconsumed(&self, unserved: u32) -> Amount {
        let is_complete = unserved == 0 && self.unmeasured_rebalances == 0;
        Amount::new(self.unowned_seconds, is_complete)
    }

    /// The number of error responses. Those of the `unserved` groups cannot be counted either.
    #[must_use]
    pub fn errors(&self, unserved: u32) -> Amount {
        let count = self.refusals.iter().map(|errors| errors.count).sum();
        Amount::new(count, unserved == 0)
    }

    /// The moves, rebalances, groups without a coordinator, error responses and unconsumed partition-seconds of a
    /// step or a plan. None of them is exact if the answer's `costs` cannot count every group.
    #[must_use]
    pub fn figures(&self, moves: u64, unserved: u32, costs: &Costs) -> [Amount; 5] {
        let exact = [moves, self.rebalances.into(), unserved.into()].map(Amount::Exact);
        let [moves, rebalances, groups] = exact;
        [moves, rebalances, groups, self.errors(unserved), self.unconsumed(unserved)].map(
            |amount| match amount {
                Amount::Exact(counted) => Amount::new(counted, costs.is_exact(Metric::Moves)),
                partial => partial,
            },
        )
    }

    /// Says that a killed controller delays every move, if the plan kills one.
    pub fn killed_controller(&self) -> Option<Message> {
        self.failovers
            .contains_key(&Failover::ControllerKilled)
            .then(|| keys::PLAN_CONTROLLER_KILLED.into())
    }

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
            self.recovery_seconds =
                self.recovery_seconds.max(duration::seconds_left(estimate.recovery_ms));
        }
        self.unowned_seconds = duration::seconds_left(unconsumed_ms);
        self.refusals =
            errors.into_iter().map(|(error, count)| ErrorCount { error, count }).collect();
        // This error comes last.
        self.refusals.order_by_key(|errors| errors.error == "NOT_COORDINATOR");
    }
}

/// Simulates each kind of failover in the plan once, and completes the impact of all steps.
pub async fn estimate<P: Progress>(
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_not_counted_is_never_an_exact_zero() {
        for (seconds, unmeasured, unserved, expected) in [
            (0, 0, 0, Amount::Exact(0)),
            (9, 0, 0, Amount::Exact(9)),
            (9, 1, 0, Amount::AtLeast(9)),
            (9, 0, 1, Amount::AtLeast(9)),
            (0, 1, 0, Amount::Unknown),
            (0, 0, 1, Amount::Unknown),
        ] {
            let impact = Impact {
                unowned_seconds: seconds,
                unmeasured_rebalances: unmeasured,
                ..Impact::default()
            };
            assert_eq!(impact.unconsumed(unserved), expected);
        }
    }
}
