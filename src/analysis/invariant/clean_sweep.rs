//! After a sweep, a broker holds no stale copy of a group coordinated elsewhere.

use super::{Invariant, expected_groups};
use crate::analysis::explore::{Change, Event};
use crate::base::json::Json;
use crate::base::messages::keys;

pub(super) const INVARIANT: Invariant = Invariant {
    id: "no-ghosts-after-a-sweep",
    source: "Group takeover and the orphan sweep: every group resident in memory",
    says: keys::INVARIANT_CLEAN_SWEEP,
    is_of_state: false,
    broken_by,
};

fn broken_by(change: &Change<'_>) -> Option<Json> {
    let Event::Sweep { broker } = change.event else {
        return None;
    };
    let memory = change.after.memory(broker);
    let own = change.answers.duties(memory.applied, broker).accepts;
    let is_clean = memory.resident.less(own).is_empty();
    (!is_clean)
        .then(|| expected_groups("expectResident", change, broker, memory.resident.among(own)))
}
