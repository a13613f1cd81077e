//! Every group has an alive coordinator while any broker is alive.

use orrery_model::kaas::assignment::Health;
use orrery_scenario::StateQuery;
use orrery_scenario::value::{NULL, object};
use orrery_scenario::written::WrittenStep;

use super::Invariant;
use crate::keys;
use crate::model::{RuleTable, Transition};

pub(super) const INVARIANT: Invariant = Invariant {
    id: "every-group-is-served",
    source: "The coordinator is a pure function: coordination keeps working through a rolling restart",
    statement: keys::INVARIANT_SERVED,
    is_state_property: false,
    check,
};

fn check(transition: &Transition<'_>) -> Option<WrittenStep> {
    let table = transition.table;
    let is_alive = |broker| RuleTable::health(transition.after.file(), broker) == Health::Alive;
    let any_alive = table.each_broker().any(is_alive);
    let (group, ..) = transition
        .ownerships()
        .find(|(_, _, after)| any_alive && !after.coordinator.is_some_and(is_alive))?;
    let any_broker = object([("broker", object([("$not", NULL)]))]);
    let query = StateQuery::owner(table.group(group), None);
    Some(WrittenStep::Expect(query, any_broker))
}
