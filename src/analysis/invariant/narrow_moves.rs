//! The divisor is the full broker set, so that the loss of a broker moves its own groups only.

use super::{Invariant, expected_owner};
use crate::analysis::explore::{Answers, Change, Event};
use crate::base::json::Json;
use crate::base::messages::keys;
use crate::kaas::assignment::Health;

pub(super) const INVARIANT: Invariant = Invariant {
    id: "narrow-moves",
    source: "The coordinator is a pure function: stable divisor",
    says: keys::INVARIANT_NARROW_MOVES,
    is_of_state: false,
    broken_by,
};

fn broken_by(change: &Change<'_>) -> Option<Json> {
    let Event::Health { broker, .. } = change.event else {
        return None;
    };
    let (group, home) = change.places().find_map(|(group, before, after)| {
        let home = change.answers.home(group)?;
        let is_alive = Answers::health(change.after.file(), home) == Health::Alive;
        let moved = before.coordinator == Some(home) && after.coordinator != Some(home);
        (moved && is_alive && home != broker).then_some((group, home))
    })?;
    Some(expected_owner(change, group, Some(home)))
}
