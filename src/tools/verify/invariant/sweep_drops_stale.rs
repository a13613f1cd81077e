//! After a sweep, a broker holds no stale copy of a group coordinated elsewhere.

use orrery_scenario::written::WrittenStep;

use super::{Invariant, expected_resident};
use crate::keys;
use crate::model::{Event, Transition};

pub(super) const INVARIANT: Invariant = Invariant {
    id: "no-ghosts-after-a-sweep",
    source: "Group takeover and the orphan sweep: every group resident in memory",
    statement: keys::INVARIANT_CLEAN_SWEEP,
    is_state_property: false,
    check,
};

fn check(transition: &Transition<'_>) -> Option<WrittenStep> {
    let Event::Sweep { broker } = transition.event else {
        return None;
    };
    let memory = transition.after.memory(broker);
    let own = transition.table.behavior(memory.applied, broker).accepts;
    let is_clean = memory.resident.difference(own).is_empty();
    (!is_clean)
        .then(|| expected_resident(transition.table, broker, memory.resident.intersection(own)))
}
