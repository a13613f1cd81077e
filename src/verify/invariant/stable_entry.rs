//! An entry does not change while its broker is alive.

use super::Invariant;
use crate::base::messages::keys;
use crate::kaas::assignment::Health;
use crate::scenario::StateQuery;
use crate::scenario::value::{object, string};
use crate::scenario::written::WrittenStep;
use crate::verify::model::{RuleTable, Transition};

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
