//! The bit-packed state of the abstract model.

use orrery_model::kaas::assignment::Health;

use super::table::{BROKERS_MAX, GROUPS_MAX, GroupSet, RuleTable};

/// The state of a cluster, bit-packed because a search stores millions.
///
/// Each word begins with the states of two brokers. The first then has the encoded assignment on disk, and the
/// second the set of existing groups. Wasm has no instructions for a `u128`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State(u64, u64);

/// The in-memory state of a broker; the default while it is down.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct BrokerState {
    /// The encoded assignment that the broker has loaded.
    pub(crate) applied: u32,
    /// A newer version is on disk, possibly with the same content.
    pub(crate) is_behind: bool,
    /// The broker has loaded an assignment and not swept yet.
    pub(crate) sweep_pending: bool,
    /// Groups pinned to the broker at its last sweep. Tracked only under the `sweep: owned`
    /// variant.
    pub(crate) pinned: GroupSet,
    pub(crate) resident: GroupSet,
    /// Resident groups that have members.
    pub(crate) joined: GroupSet,
}

impl State {
    /// The encoded assignment on disk.
    pub(crate) fn file(self) -> u32 {
        self.bits(FILE_AT, ASSIGNMENT_BITS)
    }

    /// Groups that were joined and have not been deleted since.
    pub(crate) fn existing(self) -> GroupSet {
        GroupSet::of(self.bits(EXISTING_AT, GROUPS_MAX))
    }

    pub(crate) fn memory(self, broker: u32) -> BrokerState {
        let bits = self.bits(memory_at(broker), MEMORY_BITS);
        let flags = bits >> ASSIGNMENT_BITS;
        let groups = |index: u32| GroupSet::of(flags >> (2 + index * GROUPS_MAX));
        BrokerState {
            applied: bits & ((1 << ASSIGNMENT_BITS) - 1),
            is_behind: flags & 1 == 1,
            sweep_pending: flags & 2 == 2,
            pinned: groups(0),
            resident: groups(1),
            joined: groups(2),
        }
    }

    /// Whether a broker is alive or draining.
    pub(crate) fn runs(self, broker: u32) -> bool {
        RuleTable::health(self.file(), broker) != Health::Dead
    }

    /// The state with the two groups swapped.
    pub(crate) fn swapped(self, table: &RuleTable) -> Self {
        let file = table.swapped(self.file());
        let state = self.with_file(file).with_existing(self.existing().swapped());
        table.each_broker().fold(state, |state, broker| {
            let memory = state.memory(broker);
            let swapped = BrokerState {
                applied: table.swapped(memory.applied),
                pinned: memory.pinned.swapped(),
                resident: memory.resident.swapped(),
                joined: memory.joined.swapped(),
                ..memory
            };
            state.with(broker, swapped)
        })
    }

    pub(crate) fn with(self, broker: u32, memory: BrokerState) -> Self {
        let groups = [memory.joined, memory.resident, memory.pinned];
        let bits = groups.iter().fold(0, |bits, groups| bits << GROUPS_MAX | groups.bits());
        let bits = bits << 2 | u32::from(memory.sweep_pending) << 1 | u32::from(memory.is_behind);
        self.set(memory_at(broker), MEMORY_BITS, bits << ASSIGNMENT_BITS | memory.applied)
    }

    pub(crate) fn with_file(self, file: u32) -> Self {
        self.set(FILE_AT, ASSIGNMENT_BITS, file)
    }

    pub(crate) fn with_existing(self, groups: GroupSet) -> Self {
        self.set(EXISTING_AT, GROUPS_MAX, groups.bits())
    }

    fn bits(self, at: u32, width: u32) -> u32 {
        let word = if at < u64::BITS { self.0 } else { self.1 };
        u32::try_from(word >> (at % u64::BITS) & ((1 << width) - 1)).unwrap_or_default()
    }

    fn set(mut self, at: u32, width: u32, bits: u32) -> Self {
        let word = if at < u64::BITS { &mut self.0 } else { &mut self.1 };
        let at = at % u64::BITS;
        *word = *word & !(((1 << width) - 1) << at) | u64::from(bits) << at;
        self
    }
}

const fn memory_at(broker: u32) -> u32 {
    broker / 2 * u64::BITS + broker % 2 * MEMORY_BITS
}

/// Enough for four brokers and two groups.
const ASSIGNMENT_BITS: u32 = 14;

const MEMORY_BITS: u32 = ASSIGNMENT_BITS + 2 + 3 * GROUPS_MAX;

const FILE_AT: u32 = 2 * MEMORY_BITS;

const EXISTING_AT: u32 = u64::BITS + FILE_AT;

const _: () = assert!(BROKERS_MAX <= 4 && FILE_AT + ASSIGNMENT_BITS <= u64::BITS);
