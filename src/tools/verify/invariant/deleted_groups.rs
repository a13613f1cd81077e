//! Once all brokers have caught up, none lists a deleted group.

use orrery_scenario::written::WrittenStep;

use super::{Invariant, expected_list};
use crate::keys;
use crate::model::{BrokerState, Transition};

pub(super) const INVARIANT: Invariant = Invariant {
    id: "deleted-stays-deleted",
    source: "Group takeover and the orphan sweep: keeps --list honest",
    statement: keys::INVARIANT_DELETED,
    is_state_property: true,
    check,
};

fn check(transition: &Transition<'_>) -> Option<WrittenStep> {
    let is_settled = |memory: BrokerState| !memory.is_behind && !memory.sweep_pending;
    if !transition.running().all(|(_, memory, _)| is_settled(memory)) {
        return None;
    }
    let existing = transition.after.existing();
    let (broker, listed) = transition.running().find_map(|(broker, memory, _)| {
        let lists = transition.table.behavior(memory.applied, broker).lists;
        let listed = memory.resident.intersection(lists);
        (!listed.difference(existing).is_empty()).then_some((broker, listed))
    })?;
    Some(expected_list(transition.table, broker, listed.intersection(existing)))
}
