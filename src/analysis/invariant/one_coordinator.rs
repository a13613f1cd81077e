//! At most one broker accepts a group. kaas violates this until all brokers have loaded the latest
//! assignment.

use super::{Invariant, at_most_one_accepts};
use crate::analysis::explore::Change;
use crate::base::json::Json;
use crate::base::messages::keys;

pub(super) const INVARIANT: Invariant = Invariant {
    id: "one-coordinator",
    source: "Two-tier ownership",
    says: keys::INVARIANT_ONE_COORDINATOR,
    is_of_state: true,
    broken_by,
};

fn broken_by(change: &Change<'_>) -> Option<Json> {
    at_most_one_accepts(change, |_, _| true)
}
