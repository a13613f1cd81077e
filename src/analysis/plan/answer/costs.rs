//! The figures of a plan's answer. What the plan cannot count is a lower bound, or unknown.

use orrery_model::base::messages::Message;

use super::Assessment;
use crate::answer::{Costs, Metric, value};
use crate::keys;
use crate::plan::Plan;
use crate::plan::impact::Amount;

/// It leaves out the figures that the conclusion states.
pub(super) fn of(plan: &Plan, assessment: &Assessment, states_recovery: bool) -> Costs {
    let (mut costs, impact) = (Costs::default(), &plan.bill);
    if plan.moves == 0 && impact.rebalances == 0 {
        return costs;
    }
    let (has_groups, has_times) = (assessment.has_all_groups, assessment.has_all_times);
    let recovery = impact.recovery_seconds.saturating_mul(1_000);
    if !states_recovery && (recovery > 0 || !has_times) {
        let time = known(recovery, has_times, value::time);
        costs.push(keys::PLAN_COST_RECOVERY, [time]);
    }
    let count = |count: u32| [known(count.into(), has_groups, value::count)];
    if assessment.harm.is_some() {
        costs.push(keys::PLAN_COST_TOUCHED, count(plan.touched));
    }
    costs.push(Metric::Moves, count(plan.moves));
    costs.push(Metric::Rebalances, count(impact.rebalances));
    let is_exact = matches!(impact.unconsumed(plan.unserved()), Amount::Exact(_));
    let is_complete = is_exact && has_groups && has_times;
    let unconsumed = known(impact.unowned_seconds, is_complete, value::count);
    costs.push(Metric::Unconsumed, [unconsumed]);
    costs
}

fn known(counted: u64, is_complete: bool, cell: fn(u64) -> Message) -> Message {
    match Amount::new(counted, is_complete) {
        Amount::Exact(counted) => cell(counted),
        Amount::AtLeast(counted) => value::at_least(cell(counted)),
        Amount::Unknown => value::unknown(),
    }
}
