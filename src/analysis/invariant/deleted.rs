//! Once all brokers have caught up, none lists a deleted group.

use super::{Invariant, expected_groups};
use crate::analysis::explore::{Change, Memory};
use crate::base::json::Json;
use crate::base::messages::keys;

pub(super) const INVARIANT: Invariant = Invariant {
    id: "deleted-stays-deleted",
    source: "Group takeover and the orphan sweep: keeps --list honest",
    says: keys::INVARIANT_DELETED,
    is_of_state: true,
    broken_by,
};

fn broken_by(change: &Change<'_>) -> Option<Json> {
    let is_settled = |memory: Memory| !memory.is_behind && !memory.owes_sweep;
    if !change.running().all(|(_, memory, _)| is_settled(memory)) {
        return None;
    }
    let known = change.after.known();
    let (broker, listed) = change.running().find_map(|(broker, memory, _)| {
        let lists = change.answers.duties(memory.applied, broker).lists;
        let listed = memory.resident.among(lists);
        (!listed.less(known).is_empty()).then_some((broker, listed))
    })?;
    Some(expected_groups(
        "expectList",
        change,
        broker,
        listed.among(known),
    ))
}
