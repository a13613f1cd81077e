//! The transition relation of an abstract kaas cluster.
//!
//! Only group ownership is modelled. Time, sessions, generations, offsets, transactions and the
//! lease are omitted. Any live broker acts as controller.

mod event;
mod state;
mod table;

use orrery_model::base::cast::usize_of;
use orrery_model::base::error::ModelError;
use orrery_model::base::limits::within;
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::design::{FailoverPin, Rules, Sweep};

use self::table::{BrokerBehavior, GROUPS, GROUPS_MAX, GroupOwnership};

pub use self::event::Event;
pub(super) use self::state::BrokerState;
pub use self::state::State;
pub(super) use self::table::{GroupSet, RuleTable};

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
        let running = self.table.each_broker().filter(|broker| self.after.runs(*broker));
        running.map(|broker| {
            let memory = self.after.memory(broker);
            (broker, memory, self.table.behavior(memory.applied, broker).accepts)
        })
    }
}

impl Model {
    /// Creates a model with the default group ids.
    ///
    /// # Errors
    /// More than 4 brokers or 2 groups.
    pub fn new(brokers: u32, groups: u32, design: Rules) -> Result<Self, ModelError> {
        within("groups", groups.into(), GROUPS_MAX.into())?;
        let ids = GROUPS.iter().take(usize_of(groups)).copied();
        let table = RuleTable::new(brokers, &ids.collect::<Vec<_>>(), design)?;
        Ok(Self { table })
    }

    /// Creates a model with the given distinct group ids.
    ///
    /// # Errors
    /// More than 4 brokers or 2 groups.
    pub fn of(brokers: u32, groups: &[&str], rules: Rules) -> Result<Self, ModelError> {
        Ok(Self { table: RuleTable::new(brokers, groups, rules)? })
    }

    /// Calls `visit` with each enabled event and its successor state.
    ///
    /// The order of the calls breaks ties between counterexamples of equal length.
    pub fn for_each_successor(&self, state: &State, mut visit: impl FnMut(Event, State)) {
        let running = || self.table.each_broker().filter(|broker| state.runs(*broker));
        for broker in running() {
            self.each_request(state, broker, &mut visit);
        }
        let reported = self.reported(state);
        let gaps = self.table.each_group().filter(|group| reported.contains(*group));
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
        for group in self.table.each_group().filter(|group| accepts.contains(*group)) {
            let own = GroupSet::only(group);
            if memory.joined.contains(group) {
                let left = BrokerState { joined: memory.joined.difference(own), ..memory };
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
            let is_used =
                self.table.each_broker().any(|broker| state.memory(broker).joined.contains(group));
            if state.existing().contains(group) && !is_used {
                let deleted = BrokerState { resident: memory.resident.difference(own), ..memory };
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
        let remembers = self.table.design.failover_pin == FailoverPin::Fallback;
        let reporting = if remembers && !starts { state } else { &stopped };
        let next = self.write_assignment(&stopped, file, self.reported(reporting));
        let fresh = BrokerState { applied: next.file(), ..BrokerState::default() };
        Some(if starts { next.with(broker, fresh) } else { next })
    }

    /// Recomputes with the broker health in `file` and writes the result.
    fn write_assignment(&self, state: &State, file: u32, reported: GroupSet) -> State {
        let file = self.table.recomputed(file, reported);
        let next = state.with_file(file);
        let running = self.table.each_broker().filter(|broker| next.runs(*broker));
        running.fold(next, |next, broker| {
            next.with(broker, BrokerState { is_behind: true, ..next.memory(broker) })
        })
    }

    /// Groups reported by at least one broker.
    fn reported(&self, state: &State) -> GroupSet {
        let reports = self.table.each_broker().map(|broker| {
            let memory = state.memory(broker);
            memory.resident.intersection(self.table.behavior(memory.applied, broker).reports)
        });
        reports.fold(GroupSet::default(), GroupSet::union)
    }

    fn read(&self, broker: u32, memory: BrokerState, file: u32) -> BrokerState {
        let names =
            |group: &u32| self.table.ownership(memory.applied, *group).entry == Some(Some(broker));
        let pinned = if self.table.design.sweep == Sweep::Owned && !memory.sweep_pending {
            let groups = self.table.each_group().filter(names);
            groups.fold(GroupSet::default(), |set, group| set.union(GroupSet::only(group)))
        } else {
            memory.pinned
        };
        BrokerState { applied: file, is_behind: false, sweep_pending: true, pinned, ..memory }
    }

    /// Runs a broker's sweep.
    pub(crate) fn swept(&self, state: &State, broker: u32) -> State {
        let memory = state.memory(broker);
        let BrokerBehavior { drops, drops_pinned, .. } =
            self.table.behavior(memory.applied, broker);
        let dropped =
            drops.difference(memory.pinned).union(drops_pinned.intersection(memory.pinned));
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
