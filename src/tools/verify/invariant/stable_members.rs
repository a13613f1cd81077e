//! An active group leaves an alive coordinator only if an entry pins it elsewhere.

use orrery_model::kaas::assignment::Health;
use orrery_scenario::written::WrittenStep;

use super::{Invariant, expected_owner};
use crate::keys;
use crate::model::{RuleTable, Transition};

pub(super) const INVARIANT: Invariant = Invariant {
    id: "members-stay",
    source: "Two-tier ownership: none of those mean the coordinator should move",
    statement: keys::INVARIANT_MEMBERS,
    is_state_property: false,
    check,
};

fn check(transition: &Transition<'_>) -> Option<WrittenStep> {
    let (group, broker) = transition.ownerships().find_map(|(group, before, after)| {
        let moved = before.coordinator != after.coordinator && after.entry.is_none();
        let broker = before.coordinator.filter(|_| moved)?;
        let memory = transition.after.memory(broker);
        let accepted = transition.table.behavior(memory.applied, broker).accepts;
        let has_members = memory.joined.intersection(accepted).contains(group);
        let is_alive = RuleTable::health(transition.after.file(), broker) == Health::Alive;
        (is_alive && has_members).then_some((group, broker))
    })?;
    Some(expected_owner(transition, group, Some(broker)))
}
