//! An entry does not change while its broker is alive.

use orrery_model::kaas::assignment::Health;
use orrery_scenario::StateQuery;
use orrery_scenario::value::{object, string};
use orrery_scenario::written::WrittenStep;

use super::Invariant;
use crate::keys;
use crate::model::{RuleTable, Transition};

pub(super) const INVARIANT: Invariant = Invariant {
    id: "entries-outlive-silence",
    source: "Two-tier ownership: an entry is retired only when its broker leaves",
    statement: keys::INVARIANT_LIVE_ENTRY,
    is_state_property: false,
    check,
};

fn check(transition: &Transition<'_>) -> Option<WrittenStep> {
    let (group, broker) = transition.ownerships().find_map(|(group, before, after)| {
        let broker = before.entry.flatten()?;
        let is_alive = RuleTable::health(transition.after.file(), broker) == Health::Alive;
        (is_alive && after.entry != before.entry).then_some((group, broker))
    })?;
    let entry = object([("broker", string(transition.table.broker(broker)))]);
    let group = transition.table.group(group).to_owned();
    Some(WrittenStep::Expect(StateQuery::Entry { group }, entry))
}
