//! At most one broker accepts a group. kaas violates this until all brokers have loaded the latest
//! assignment.

use orrery_scenario::written::WrittenStep;

use super::{Invariant, at_most_one_accepts};
use crate::keys;
use crate::model::Transition;

pub(super) const INVARIANT: Invariant = Invariant {
    id: "one-coordinator",
    source: "Two-tier ownership",
    statement: keys::INVARIANT_ONE_COORDINATOR,
    is_state_property: true,
    check,
};

fn check(transition: &Transition<'_>) -> Option<WrittenStep> {
    at_most_one_accepts(transition, |_, _| true)
}
