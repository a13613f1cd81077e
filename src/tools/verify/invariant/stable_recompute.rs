//! A recompute alone moves no group, even if the group is unreported or gets its first entry.

use orrery_scenario::written::WrittenStep;

use super::{Invariant, expected_owner};
use crate::keys;
use crate::model::{Event, Transition};

pub(super) const INVARIANT: Invariant = Invariant {
    id: "no-move-without-cause",
    source: "Two-tier ownership: never because the group went quiet",
    statement: keys::INVARIANT_NO_CAUSE,
    is_state_property: false,
    check,
};

fn check(transition: &Transition<'_>) -> Option<WrittenStep> {
    let is_recompute = matches!(transition.event, Event::Recompute { .. });
    let mut ownerships = transition.ownerships().filter(|_| is_recompute);
    let (group, before, _) =
        ownerships.find(|(_, before, after)| before.coordinator != after.coordinator)?;
    Some(expected_owner(transition, group, before.coordinator))
}
