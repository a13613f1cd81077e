//! The divisor is the full broker set, so that the loss of a broker moves its own groups only.

use orrery_model::kaas::assignment::Health;
use orrery_scenario::written::WrittenStep;

use super::{Invariant, expected_owner};
use crate::keys;
use crate::model::{Event, RuleTable, Transition};

pub(super) const INVARIANT: Invariant = Invariant {
    id: "narrow-moves",
    source: "The coordinator is a pure function: stable divisor",
    statement: keys::INVARIANT_NARROW_MOVES,
    is_state_property: false,
    check,
};

fn check(transition: &Transition<'_>) -> Option<WrittenStep> {
    let Event::Health { broker, .. } = transition.event else {
        return None;
    };
    let (group, home) = transition.ownerships().find_map(|(group, before, after)| {
        let home = transition.table.home(group)?;
        let is_alive = RuleTable::health(transition.after.file(), home) == Health::Alive;
        let moved = before.coordinator == Some(home) && after.coordinator != Some(home);
        (moved && is_alive && home != broker).then_some((group, home))
    })?;
    Some(expected_owner(transition, group, Some(home)))
}
