//! A group's first entry pins it to the broker that the hash selects.

use super::{Invariant, expected_owner};
use crate::analysis::explore::Change;
use crate::base::json::Json;
use crate::base::messages::keys;

pub(super) const INVARIANT: Invariant = Invariant {
    id: "first-entry-confirms",
    source: "Two-tier ownership: the entry has to agree with the hash it is replacing",
    says: keys::INVARIANT_FIRST_ENTRY,
    is_of_state: false,
    broken_by,
};

fn broken_by(change: &Change<'_>) -> Option<Json> {
    let (group, _, after) = change.places().find(|(_, before, after)| {
        before.entry.is_none() && after.entry.is_some_and(|entry| entry != after.by_hash)
    })?;
    Some(expected_owner(change, group, after.by_hash))
}
