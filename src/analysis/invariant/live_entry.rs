//! An entry does not change while its broker is alive.

use super::{Invariant, expected};
use crate::analysis::explore::{Answers, Change};
use crate::base::json::Json;
use crate::base::messages::keys;
use crate::kaas::assignment::Health;
use crate::scenario::value::{object, string};

pub(super) const INVARIANT: Invariant = Invariant {
    id: "entries-outlive-silence",
    source: "Two-tier ownership: an entry is retired only when its broker leaves",
    says: keys::INVARIANT_LIVE_ENTRY,
    is_of_state: false,
    broken_by,
};

fn broken_by(change: &Change<'_>) -> Option<Json> {
    let (group, broker) = change.places().find_map(|(group, before, after)| {
        let broker = before.entry.flatten()?;
        let is_alive = Answers::health(change.after.file(), broker) == Health::Alive;
        (is_alive && after.entry != before.entry).then_some((group, broker))
    })?;
    let entry = object([("broker", string(change.answers.broker(broker)))]);
    Some(expected("expectEntry", change.answers.group(group), entry))
}
