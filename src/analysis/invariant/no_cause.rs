//! A recompute alone moves no group, even if the group is unreported or gets its first entry.

use super::{Invariant, expected_owner};
use crate::analysis::explore::{Change, Event};
use crate::base::json::Json;
use crate::base::messages::keys;

pub(super) const INVARIANT: Invariant = Invariant {
    id: "no-move-without-cause",
    source: "Two-tier ownership: never because the group went quiet",
    says: keys::INVARIANT_NO_CAUSE,
    is_of_state: false,
    broken_by,
};

fn broken_by(change: &Change<'_>) -> Option<Json> {
    let is_recompute = matches!(change.event, Event::Recompute { .. });
    let mut places = change.places().filter(|_| is_recompute);
    let (group, before, _) =
        places.find(|(_, before, after)| before.coordinator != after.coordinator)?;
    Some(expected_owner(change, group, before.coordinator))
}
