//! The figures of a plan's answer. What the plan cannot count is a lower bound, or unknown.

use super::Assessment;
use crate::answer::{Amount, Costs, Metric};
use crate::keys;
use crate::plan::impact;

impl Assessment<'_> {
    /// The figures that the conclusion does not state.
    pub(super) fn costs(&self) -> Costs {
        let (mut costs, plan, impact) = (Costs::default(), self.plan, &self.plan.bill);
        if plan.moves == 0 && impact.rebalances == 0 {
            return costs;
        }
        let recovery = impact.recovery_seconds.saturating_mul(1_000);
        if !self.states_recovery() && (recovery > 0 || !self.has_all_times) {
            let time = known(recovery, self.has_all_times, Amount::time);
            costs.add(Metric::LongestRecovery, [time]);
        }
        let count = |count: u32| [known(count.into(), self.has_all_groups, Amount::count)];
        if self.harm.is_some() {
            costs.add_as(
                Metric::MovedGroups,
                keys::PLAN_COST_TOUCHED,
                count(plan.touched),
            );
        }
        costs.add(Metric::Moves, count(plan.moves));
        costs.add(Metric::Rebalances, count(impact.rebalances));
        let is_exact = matches!(impact.unconsumed(plan.unserved()), impact::Amount::Exact(_));
        let is_complete = is_exact && self.has_all_groups && self.has_all_times;
        let unconsumed = known(impact.unowned_seconds, is_complete, Amount::count);
        costs.add(Metric::Unconsumed, [unconsumed]);
        costs
    }
}

fn known(counted: u64, is_complete: bool, amount: fn(u64) -> Amount) -> Amount {
    match impact::Amount::new(counted, is_complete) {
        impact::Amount::Unknown => Amount::unknown(),
        _ => amount(counted).at_least_if(!is_complete),
    }
}
