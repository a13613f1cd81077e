//! An active group leaves an alive coordinator only if an entry pins it elsewhere.

use super::{Invariant, expected_owner};
use crate::analysis::explore::{Answers, Change};
use crate::base::json::Json;
use crate::base::messages::keys;
use crate::kaas::assignment::Health;

pub(super) const INVARIANT: Invariant = Invariant {
    id: "members-stay",
    source: "Two-tier ownership: none of those mean the coordinator should move",
    says: keys::INVARIANT_MEMBERS,
    is_of_state: false,
    broken_by,
};

fn broken_by(change: &Change<'_>) -> Option<Json> {
    let (group, broker) = change.places().find_map(|(group, before, after)| {
        let moved = before.coordinator != after.coordinator && after.entry.is_none();
        let broker = before.coordinator.filter(|_| moved)?;
        let memory = change.after.memory(broker);
        let accepted = change.answers.duties(memory.applied, broker).accepts;
        let has_members = memory.joined.among(accepted).has(group);
        let is_alive = Answers::health(change.after.file(), broker) == Health::Alive;
        (is_alive && has_members).then_some((group, broker))
    })?;
    Some(expected_owner(change, group, Some(broker)))
}
