//! Every group has an alive coordinator while any broker is alive.

use super::{Invariant, expected};
use crate::analysis::explore::{Answers, Change};
use crate::base::json::Json;
use crate::base::messages::keys;
use crate::kaas::assignment::Health;
use crate::scenario::value::{NULL, object};

pub(super) const INVARIANT: Invariant = Invariant {
    id: "every-group-is-served",
    source: "The coordinator is a pure function: coordination keeps working through a rolling restart",
    says: keys::INVARIANT_SERVED,
    is_of_state: false,
    broken_by,
};

fn broken_by(change: &Change<'_>) -> Option<Json> {
    let answers = change.answers;
    let is_alive = |broker| Answers::health(change.after.file(), broker) == Health::Alive;
    let can_be = answers.each_broker().any(is_alive);
    let (group, ..) = change
        .places()
        .find(|(_, _, after)| can_be && !after.coordinator.is_some_and(is_alive))?;
    let somebody = object([("broker", object([("$not", NULL)]))]);
    Some(expected("expectOwner", answers.group(group), somebody))
}
