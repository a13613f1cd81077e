//! A group's first entry pins it to the broker that the hash selects.

use orrery_scenario::written::WrittenStep;

use super::{Invariant, expected_owner};
use crate::keys;
use crate::model::Transition;

pub(super) const INVARIANT: Invariant = Invariant {
    id: "first-entry-confirms",
    source: "Two-tier ownership: the entry has to agree with the hash it is replacing",
    statement: keys::INVARIANT_FIRST_ENTRY,
    is_state_property: false,
    check,
};

fn check(transition: &Transition<'_>) -> Option<WrittenStep> {
    let (group, _, after) = transition.ownerships().find(|(_, before, after)| {
        before.entry.is_none() && after.entry.is_some_and(|entry| entry != after.by_hash)
    })?;
    Some(expected_owner(transition, group, after.by_hash))
}
