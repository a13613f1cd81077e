//! ListGroups never returns a stale copy of a group.

use super::{Invariant, expected_groups};
use crate::analysis::explore::Change;
use crate::base::json::Json;
use crate::base::messages::keys;

pub(super) const INVARIANT: Invariant = Invariant {
    id: "lists-are-filtered",
    source: "Group takeover and the orphan sweep: ownership also filters the read side",
    says: keys::INVARIANT_HONEST_LIST,
    is_of_state: true,
    broken_by,
};

fn broken_by(change: &Change<'_>) -> Option<Json> {
    let (broker, honest) = change.running().find_map(|(broker, memory, own)| {
        let lists = change.answers.duties(memory.applied, broker).lists;
        let listed = memory.resident.among(lists);
        (!listed.less(own).is_empty()).then_some((broker, listed.among(own)))
    })?;
    Some(expected_groups("expectList", change, broker, honest))
}
