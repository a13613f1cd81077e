//! Every broker computes the same coordinator from the same version.

use super::{Invariant, at_most_one_accepts};
use crate::analysis::explore::Change;
use crate::base::json::Json;
use crate::base::messages::keys;

pub(super) const INVARIANT: Invariant = Invariant {
    id: "one-answer-per-version",
    source: "The coordinator is a pure function",
    says: keys::INVARIANT_ONE_ANSWER,
    is_of_state: true,
    broken_by,
};

fn broken_by(change: &Change<'_>) -> Option<Json> {
    at_most_one_accepts(change, |one, other| one.applied == other.applied)
}
