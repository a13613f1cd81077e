//! The figures of a plan's answer. What the plan cannot count is a lower bound, or unknown.

use orrery_measure::answer::{Amount, Costs, Metric};
use orrery_measure::plan::impact;

use super::judgement::Assessment;
use crate::keys;

impl Assessment<'_> {
    /// Shows the figures, unless nothing moves.
    pub(super) fn costs(&self) -> Costs {
        let (mut costs, plan, impact) = (Costs::default(), self.plan, &self.plan.bill);
        let has_effect = plan.moves > 0 || impact.rebalances > 0;
        let recovery = impact.recovery_seconds.saturating_mul(1_000);
        let recovery = known(recovery, self.has_all_times, Amount::time);
        let shows_recovery = has_effect && !recovery.is_zero();
        costs.record(shows_recovery, Metric::LongestRecovery, [recovery]);
        let count = |count: u32| [known(count.into(), self.has_all_groups, Amount::count)];
        // No group can move in a cluster of one broker.
        let shows_moves = has_effect && !plan.has_one_broker();
        if shows_moves && self.veto().is_some() {
            costs.add_as(Metric::MovedGroups, keys::PLAN_COST_TOUCHED, count(plan.touched));
        } else {
            costs.record(false, Metric::MovedGroups, count(plan.touched));
        }
        if let unserved @ 1.. = plan.unserved() {
            // A frozen broker or an unknown min.insync.replicas can add further groups.
            costs.record(
                false,
                Metric::UnservedGroups,
                [known(unserved.into(), false, Amount::count)],
            );
        }
        costs.record(shows_moves, Metric::Moves, count(plan.moves));
        costs.record(has_effect, Metric::Rebalances, count(impact.rebalances));
        let is_exact = matches!(impact.unconsumed(plan.unserved()), impact::Amount::Exact(_));
        let is_complete = is_exact && self.has_all_groups && self.has_all_times;
        let unconsumed = known(impact.unowned_seconds, is_complete, Amount::count);
        // In Kafka no partition loses its consumer, and a 0 would suggest that no record waits for a new leader.
        costs.record(has_effect && !unconsumed.is_zero(), Metric::Unconsumed, [unconsumed]);
        costs
    }
}

fn known(counted: u64, is_complete: bool, amount: fn(u64) -> Amount) -> Amount {
    match impact::Amount::new(counted, is_complete) {
        impact::Amount::Unknown => Amount::unknown(),
        _ => amount(counted).at_least_if(!is_complete),
    }
}
