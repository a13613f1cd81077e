//! Every broker computes the same coordinator from the same version.

use orrery_scenario::written::WrittenStep;

use super::{Invariant, at_most_one_accepts};
use crate::keys;
use crate::model::Transition;

pub(super) const INVARIANT: Invariant = Invariant {
    id: "one-answer-per-version",
    source: "The coordinator is a pure function",
    statement: keys::INVARIANT_ONE_ANSWER,
    is_state_property: true,
    check,
};

fn check(transition: &Transition<'_>) -> Option<WrittenStep> {
    at_most_one_accepts(transition, |one, other| one.applied == other.applied)
}
