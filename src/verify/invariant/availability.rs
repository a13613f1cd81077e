//! Every group has an alive coordinator while any broker is alive.

use super::{Invariant, expected};
use crate::base::json::Json;
use crate::base::messages::keys;
use crate::kaas::assignment::Health;
use crate::scenario::value::{NULL, object};
use crate::verify::model::{RuleTable, Transition};

pub(super) const INVARIANT: Invariant = Invariant {
    id: "every-group-is-served",
    source: "The coordinator is a pure function: coordination keeps working through a rolling restart",
    statement: keys::INVARIANT_SERVED,
    is_state_property: false,
    check,
};

fn check(transition: &Transition<'_>) -> Option<Json> {
    let table = transition.table;
    let is_alive = |broker| RuleTable::health(transition.after.file(), broker) == Health::Alive;
    let any_alive = table.each_broker().any(is_alive);
    let (group, ..) = transition
        .ownerships()
        .find(|(_, _, after)| any_alive && !after.coordinator.is_some_and(is_alive))?;
    let any_broker = object([("broker", object([("$not", NULL)]))]);
    Some(expected("expectOwner", table.group(group), any_broker))
}
