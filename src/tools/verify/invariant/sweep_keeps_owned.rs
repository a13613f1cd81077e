//! A sweep keeps every group that the broker coordinates, by entry or by hash.

use orrery_scenario::written::WrittenStep;

use super::{Invariant, expected_resident};
use crate::keys;
use crate::model::{Event, Transition};

pub(super) const INVARIANT: Invariant = Invariant {
    id: "a-sweep-spares-its-own",
    source: "Two-tier ownership: the takeover pass has to consult both tiers",
    statement: keys::INVARIANT_SPARED,
    is_state_property: false,
    check,
};

fn check(transition: &Transition<'_>) -> Option<WrittenStep> {
    let Event::Sweep { broker } = transition.event else {
        return None;
    };
    let (before, after) = (transition.before.memory(broker), transition.after.memory(broker));
    let own =
        before.resident.intersection(transition.table.behavior(before.applied, broker).accepts);
    let is_spared = own.difference(after.resident).is_empty();
    (!is_spared).then(|| expected_resident(transition.table, broker, own))
}
