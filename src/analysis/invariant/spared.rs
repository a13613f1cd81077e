//! A sweep keeps every group that the broker coordinates, by entry or by hash.

use super::{Invariant, expected_groups};
use crate::analysis::explore::{Change, Event};
use crate::base::json::Json;
use crate::base::messages::keys;

pub(super) const INVARIANT: Invariant = Invariant {
    id: "a-sweep-spares-its-own",
    source: "Two-tier ownership: the takeover pass has to consult both tiers",
    says: keys::INVARIANT_SPARED,
    is_of_state: false,
    broken_by,
};

fn broken_by(change: &Change<'_>) -> Option<Json> {
    let Event::Sweep { broker } = change.event else {
        return None;
    };
    let (before, after) = (change.before.memory(broker), change.after.memory(broker));
    let own = before
        .resident
        .among(change.answers.duties(before.applied, broker).accepts);
    let is_spared = own.less(after.resident).is_empty();
    (!is_spared).then(|| expected_groups("expectResident", change, broker, own))
}
