//! The transition relation of an abstract kaas cluster.
//!
//! Only group ownership is modelled. Time, sessions, generations, offsets, transactions and the
//! lease are omitted. Any live broker acts as controller.

use super::event::Event;
use super::table::{
    BROKERS_MAX, BrokerBehavior, GROUPS, GROUPS_MAX, GroupOwnership, GroupSet, RuleTable,
};
use crate::base::cast::usize_of;
use crate::base::error::ModelError;
use crate::base::limits::within;
use crate::kaas::assignment::Health;
use crate::protocol::rules::{Rules, Sweep};

/// The state of a cluster, bit-packed because a search stores millions.
///
/// From the lowest bit: the state of each broker, the encoded assignment on disk, and the set of
/// existing groups.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State(u128);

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
    pinned: GroupSet,
    pub(crate) resident: GroupSet,
    /// Resident groups that have members.
    pub(crate) joined: GroupSet,
}

/// A step from one state to the next.
pub(crate) struct Transition<'m> {
    pub(crate) table: &'m RuleTable,
    pub(crate) before: &'m State,
    pub(crate) event: Event,
    pub(crate) after: &'m State,
}

/// The abstract model of a cluster with fixed brokers, groups and rules.
pub struct Model {
    pub(crate) table: RuleTable,
}

impl Transition<'_> {
    /// The ownership of each group before and after; empty if the assignment is unchanged.
    pub(crate) fn ownerships(&self) -> impl Iterator<Item = (u32, GroupOwnership, GroupOwnership)> {
        let [before, after] = [self.before, self.after].map(|state| state.file());
        let groups = self.table.each_group().filter(move |_| before != after);
        groups.map(move |group| {
            let ownership = |file| self.table.ownership(file, group);
            (group, ownership(before), ownership(after))
        })
    }

    /// Each running broker after the transition, with its state and the groups that it accepts.
    pub(crate) fn running(&self) -> impl Iterator<Item = (u32, BrokerState, GroupSet)> {
        let running = self
            .table
            .each_broker()
            .filter(|broker| self.after.runs(*broker));
        running.map(|broker| {
            let memory = self.after.memory(broker);
            (
                broker,
                memory,
                self.table.behavior(memory.applied, broker).accepts,
            )
        })
    }
}

impl Model {
    /// Creates a model with the default group ids.
    ///
    /// # Errors
    /// More than 4 brokers or 2 groups.
    pub fn new(brokers: u32, groups: u32, rules: Rules) -> Result<Self, ModelError> {
        within("groups", groups.into(), GROUPS_MAX.into())?;
        let ids = GROUPS.iter().take(usize_of(groups)).copied();
        Self::of(brokers, &ids.collect::<Vec<_>>(), rules)
    }

    /// Creates a model with the given distinct group ids.
    ///
    /// # Errors
    /// More than 4 brokers or 2 groups.
    pub fn of(brokers: u32, groups: &[&str], rules: Rules) -> Result<Self, ModelError> {
        Ok(Self {
            table: RuleTable::new(brokers, groups, rules)?,
        })
    }

    /// Calls `visit` with each enabled event and its successor state.
    ///
    /// The order of the calls breaks ties between counterexamples of equal length.
    pub fn each_next(&self, state: &State, mut visit: impl FnMut(Event, State)) {
        let running = || {
            self.table
                .each_broker()
                .filter(|broker| state.runs(*broker))
        };
        for broker in running() {
            self.each_request(state, broker, &mut visit);
        }
        let reported = self.reported(state);
        let gaps = self
            .table
            .each_group()
            .filter(|group| reported.contains(*group));
        for unreported in gaps.map(Some).chain([None]) {
            let reports =
                unreported.map_or(reported, |group| reported.difference(GroupSet::only(group)));
            visit(
                Event::Recompute { unreported },
                self.write_assignment(state, state.file(), reports),
            );
        }
        for broker in running() {
            let memory = state.memory(broker);
            if memory.sweep_pending {
                visit(Event::Sweep { broker }, self.swept(state, broker));
            }
            if memory.is_behind {
                visit(
                    Event::Read { broker },
                    state.with(broker, self.read(broker, memory, state.file())),
                );
            }
        }
        for broker in self.table.each_broker().rev() {
            for health in [Health::Dead, Health::Draining, Health::Alive] {
                if let Some(next) = self.set_health(state, broker, health) {
                    visit(Event::Health { broker, health }, next);
                }
            }
        }
    }

    /// Visits the join, leave and delete requests that a broker accepts.
    fn each_request(&self, state: &State, broker: u32, visit: &mut impl FnMut(Event, State)) {
        let memory = state.memory(broker);
        let BrokerBehavior { accepts, .. } = self.table.behavior(memory.applied, broker);
        for group in self
            .table
            .each_group()
            .filter(|group| accepts.contains(*group))
        {
            let own = GroupSet::only(group);
            if memory.joined.contains(group) {
                let left = BrokerState {
                    joined: memory.joined.difference(own),
                    ..memory
                };
                visit(Event::Leave { broker, group }, state.with(broker, left));
                continue;
            }
            let joined = BrokerState {
                resident: memory.resident.union(own),
                joined: memory.joined.union(own),
                ..memory
            };
            let existing = state.existing().union(own);
            visit(
                Event::Join { broker, group },
                state.with(broker, joined).with_existing(existing),
            );
            // Assume that operators delete a group only when it has no members on any broker.
            let is_used = self
                .table
                .each_broker()
                .any(|broker| state.memory(broker).joined.contains(group));
            if state.existing().contains(group) && !is_used {
                let deleted = BrokerState {
                    resident: memory.resident.difference(own),
                    ..memory
                };
                let existing = state.existing().difference(own);
                visit(
                    Event::Delete { broker, group },
                    state.with(broker, deleted).with_existing(existing),
                );
            }
        }
    }

    /// Changes a broker's health and writes a new assignment, which a starting broker loads
    /// immediately.
    fn set_health(&self, state: &State, broker: u32, health: Health) -> Option<State> {
        let before = RuleTable::health(state.file(), broker);
        let mut others = self.table.each_broker().filter(|other| *other != broker);
        let is_last = !others.any(|other| state.runs(other));
        // One broker must keep running to act as controller.
        if health == before || (health == Health::Dead && is_last) {
            return None;
        }
        // A drain cannot be cancelled: the broker becomes alive only by restarting.
        let starts = before == Health::Dead || health == Health::Alive;
        let stopped = if starts || health == Health::Dead {
            state.with(broker, BrokerState::default())
        } else {
            *state
        };
        let file = RuleTable::with_health(state.file(), broker, health);
        let next = self.write_assignment(&stopped, file, self.reported(&stopped));
        let fresh = BrokerState {
            applied: next.file(),
            ..BrokerState::default()
        };
        Some(if starts {
            next.with(broker, fresh)
        } else {
            next
        })
    }

    /// Recomputes with the broker health in `file` and writes the result.
    fn write_assignment(&self, state: &State, file: u32, reported: GroupSet) -> State {
        let file = self.table.recomputed(file, reported);
        let next = state.with_file(file);
        let running = self.table.each_broker().filter(|broker| next.runs(*broker));
        running.fold(next, |next, broker| {
            next.with(
                broker,
                BrokerState {
                    is_behind: true,
                    ..next.memory(broker)
                },
            )
        })
    }

    /// Groups reported by at least one broker.
    fn reported(&self, state: &State) -> GroupSet {
        let reports = self.table.each_broker().map(|broker| {
            let memory = state.memory(broker);
            memory
                .resident
                .intersection(self.table.behavior(memory.applied, broker).reports)
        });
        reports.fold(GroupSet::default(), GroupSet::union)
    }

    fn read(&self, broker: u32, memory: BrokerState, file: u32) -> BrokerState {
        let names =
            |group: &u32| self.table.ownership(memory.applied, *group).entry == Some(Some(broker));
        let pinned = if self.table.rules.sweep == Sweep::Owned && !memory.sweep_pending {
            let groups = self.table.each_group().filter(names);
            groups.fold(GroupSet::default(), |set, group| {
                set.union(GroupSet::only(group))
            })
        } else {
            memory.pinned
        };
        BrokerState {
            applied: file,
            is_behind: false,
            sweep_pending: true,
            pinned,
            ..memory
        }
    }

    /// Runs a broker's sweep.
    pub(super) fn swept(&self, state: &State, broker: u32) -> State {
        let memory = state.memory(broker);
        let BrokerBehavior {
            drops,
            drops_pinned,
            ..
        } = self.table.behavior(memory.applied, broker);
        let dropped = drops
            .difference(memory.pinned)
            .union(drops_pinned.intersection(memory.pinned));
        let swept = BrokerState {
            resident: memory.resident.difference(dropped),
            joined: memory.joined.difference(dropped),
            pinned: GroupSet::default(),
            sweep_pending: false,
            ..memory
        };
        state.with(broker, swept)
    }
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
        let bits = self.bits(broker * MEMORY_BITS, MEMORY_BITS);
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
        let state = self
            .with_file(file)
            .with_existing(self.existing().swapped());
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

    fn with(self, broker: u32, memory: BrokerState) -> Self {
        let groups = [memory.joined, memory.resident, memory.pinned];
        let bits = groups
            .iter()
            .fold(0, |bits, groups| bits << GROUPS_MAX | groups.bits());
        let bits = bits << 2 | u32::from(memory.sweep_pending) << 1 | u32::from(memory.is_behind);
        self.set(
            broker * MEMORY_BITS,
            MEMORY_BITS,
            bits << ASSIGNMENT_BITS | memory.applied,
        )
    }

    fn with_file(self, file: u32) -> Self {
        self.set(FILE_AT, ASSIGNMENT_BITS, file)
    }

    fn with_existing(self, groups: GroupSet) -> Self {
        self.set(EXISTING_AT, GROUPS_MAX, groups.bits())
    }

    fn bits(self, at: u32, width: u32) -> u32 {
        let bits = self.0 >> at & ((1 << width) - 1);
        u32::try_from(bits).unwrap_or_default()
    }

    fn set(self, at: u32, width: u32, bits: u32) -> Self {
        Self(self.0 & !(((1 << width) - 1) << at) | u128::from(bits) << at)
    }
}

/// Enough for four brokers and two groups.
const ASSIGNMENT_BITS: u32 = 14;
const MEMORY_BITS: u32 = ASSIGNMENT_BITS + 2 + 3 * GROUPS_MAX;
const FILE_AT: u32 = BROKERS_MAX * MEMORY_BITS;
const EXISTING_AT: u32 = FILE_AT + ASSIGNMENT_BITS;
