//! ListGroups never returns a stale copy of a group.

use orrery_scenario::written::WrittenStep;

use super::{Invariant, expected_list};
use crate::keys;
use crate::model::Transition;

pub(super) const INVARIANT: Invariant = Invariant {
    id: "lists-are-filtered",
    source: "Group takeover and the orphan sweep: ownership also filters the read side",
    statement: keys::INVARIANT_HONEST_LIST,
    is_state_property: true,
    check,
};

fn check(transition: &Transition<'_>) -> Option<WrittenStep> {
    let (broker, visible) = transition.running().find_map(|(broker, memory, own)| {
        let lists = transition.table.behavior(memory.applied, broker).lists;
        let listed = memory.resident.intersection(lists);
        (!listed.difference(own).is_empty()).then_some((broker, listed.intersection(own)))
    })?;
    Some(expected_list(transition.table, broker, visible))
}
