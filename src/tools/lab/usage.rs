//! Bounds the group state that clients can create.
//!
//! The simulation does not measure its memory. Each request that can store something is therefore
//! charged in full, and at the limit the total is estimated again from what the groups still hold.

use std::collections::BTreeMap;

use orrery_model::base::cast::usize_of;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::sim::Simulation;
use orrery_session::view::inspect;

use super::limits::{self, GROUP_STATE_BYTES};
use crate::keys;

/// The memory of a group or a member, apart from what its requests contain.
const ENTITY_BYTES: usize = 1_024;
/// The same for a committed offset.
const OFFSET_BYTES: usize = 128;
/// The least time between two estimates while the groups are full. Each visits every group.
const ESTIMATE_MS: Millis = 1_000;

/// What a request can store.
#[derive(Clone, Copy)]
pub(super) enum Stored {
    Member,
    Assignments,
    Offsets(usize),
}

#[derive(Default)]
pub(super) struct GroupUsage {
    groups: BTreeMap<String, Largest>,
    bytes: usize,
    next_estimate: Millis,
}

/// The size of the largest item of each kind that a group has received.
#[derive(Default)]
struct Largest {
    member: usize,
    assignments: usize,
    offset: usize,
}

impl GroupUsage {
    /// Charges a request of `bytes`, unless the groups are full.
    pub(super) fn charge(
        &mut self,
        group: &str,
        stored: Stored,
        bytes: usize,
        simulation: &Simulation,
    ) -> Result<(), Message> {
        if self.bytes > GROUP_STATE_BYTES && simulation.now() >= self.next_estimate {
            self.estimate(simulation);
        }
        if self.bytes > GROUP_STATE_BYTES {
            return Err(limits::exceeded(keys::LAB_GROUPS_FULL, GROUP_STATE_BYTES));
        }
        let largest = self.groups.entry(group.to_owned()).or_default();
        let (largest, items) = match stored {
            Stored::Member => (&mut largest.member, 1),
            Stored::Assignments => (&mut largest.assignments, 1),
            Stored::Offsets(count) => (&mut largest.offset, count.max(1)),
        };
        *largest = (bytes / items).max(*largest);
        self.bytes += bytes + ENTITY_BYTES + items * OFFSET_BYTES;
        Ok(())
    }

    fn estimate(&mut self, simulation: &Simulation) {
        let mut known = std::mem::take(&mut self.groups);
        self.bytes = 0;
        for group in simulation.snapshot().groups {
            let Some((id, largest)) = known.remove_entry(&*group.id) else {
                continue;
            };
            let members = usize_of(group.members);
            let offsets = inspect::offsets(simulation.system(), &id).rows.len();
            let parts = [
                ENTITY_BYTES + id.len() + members.min(1) * largest.assignments,
                members.saturating_mul(ENTITY_BYTES + largest.member),
                offsets.saturating_mul(OFFSET_BYTES + largest.offset),
            ];
            self.bytes = parts.into_iter().fold(self.bytes, usize::saturating_add);
            self.groups.insert(id, largest);
        }
        if self.bytes > GROUP_STATE_BYTES {
            self.next_estimate = simulation.now() + ESTIMATE_MS;
        }
    }
}
