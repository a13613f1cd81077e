//! Two brokers may both think that they coordinate a group until both have read the newest version.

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
