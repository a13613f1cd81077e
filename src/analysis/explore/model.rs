//! The transition relation of an abstract kaas cluster.
//!
//! Only group ownership is modelled. Time, sessions, generations, offsets, transactions and the
//! lease are omitted. Any live broker acts as controller.

use super::answers::{Answers, BROKERS_MAX, Duties, GROUPS, GROUPS_MAX, Groups, Place};
use super::event::Event;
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
pub(crate) struct Memory {
    /// The encoded assignment that the broker has loaded.
    pub(crate) applied: u32,
    /// A newer version is on disk, possibly with the same content.
    pub(crate) is_behind: bool,
    /// The broker has loaded an assignment and not swept yet.
    pub(crate) owes_sweep: bool,
    /// Groups pinned to the broker at its last sweep. Tracked only under the `sweep: owned`
    /// variant.
    entered: Groups,
    pub(crate) resident: Groups,
    /// Resident groups that have members.
    pub(crate) joined: Groups,
}

/// A step from one state to the next.
pub(crate) struct Change<'m> {
    pub(crate) answers: &'m Answers,
    pub(crate) before: &'m State,
    pub(crate) event: Event,
    pub(crate) after: &'m State,
}

/// The abstract model of a cluster with fixed brokers, groups and rules.
pub struct Model {
    pub(crate) answers: Answers,
}

impl Change<'_> {
    /// The ownership of each group before and after; empty if the assignment is unchanged.
    pub(crate) fn places(&self) -> impl Iterator<Item = (u32, Place, Place)> {
        let [before, after] = [self.before, self.after].map(|state| state.file());
        let groups = self.answers.each_group().filter(move |_| before != after);
        groups.map(move |group| {
            let place = |file| self.answers.place(file, group);
            (group, place(before), place(after))
        })
    }

    /// Each running broker after the transition, with its state and the groups that it accepts.
    pub(crate) fn running(&self) -> impl Iterator<Item = (u32, Memory, Groups)> {
        let running = self
            .answers
            .each_broker()
            .filter(|broker| self.after.runs(*broker));
        running.map(|broker| {
            let memory = self.after.memory(broker);
            (
                broker,
                memory,
                self.answers.duties(memory.applied, broker).accepts,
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
            answers: Answers::new(brokers, groups, rules)?,
        })
    }

    /// Calls `visit` with each enabled event and its successor state.
    ///
    /// The order of the calls breaks ties between counterexamples of equal length.
    pub fn each_next(&self, state: &State, mut then: impl FnMut(Event, State)) {
        let running = || {
            self.answers
                .each_broker()
                .filter(|broker| state.runs(*broker))
        };
        for broker in running() {
            self.each_request(state, broker, &mut then);
        }
        let reported = self.reported(state);
        let gaps = self
            .answers
            .each_group()
            .filter(|group| reported.has(*group));
        for unreported in gaps.map(Some).chain([None]) {
            let told = unreported.map_or(reported, |group| reported.less(Groups::only(group)));
            then(
                Event::Recompute { unreported },
                self.written(state, state.file(), told),
            );
        }
        for broker in running() {
            let memory = state.memory(broker);
            if memory.owes_sweep {
                then(Event::Sweep { broker }, self.swept(state, broker));
            }
            if memory.is_behind {
                then(
                    Event::Read { broker },
                    state.with(broker, self.read(broker, memory, state.file())),
                );
            }
        }
        for broker in self.answers.each_broker().rev() {
            for health in [Health::Dead, Health::Draining, Health::Alive] {
                if let Some(next) = self.turned(state, broker, health) {
                    then(Event::Health { broker, health }, next);
                }
            }
        }
    }

    /// Visits the join, leave and delete requests that a broker accepts.
    fn each_request(&self, state: &State, broker: u32, then: &mut impl FnMut(Event, State)) {
        let memory = state.memory(broker);
        let Duties { accepts, .. } = self.answers.duties(memory.applied, broker);
        for group in self
            .answers
            .each_group()
            .filter(|group| accepts.has(*group))
        {
            let own = Groups::only(group);
            if memory.joined.has(group) {
                let left = Memory {
                    joined: memory.joined.less(own),
                    ..memory
                };
                then(Event::Leave { broker, group }, state.with(broker, left));
                continue;
            }
            let joined = Memory {
                resident: memory.resident.and(own),
                joined: memory.joined.and(own),
                ..memory
            };
            let known = state.known().and(own);
            then(
                Event::Join { broker, group },
                state.with(broker, joined).with_known(known),
            );
            // Assume that operators delete a group only when it has no members on any broker.
            let is_used = self
                .answers
                .each_broker()
                .any(|broker| state.memory(broker).joined.has(group));
            if state.known().has(group) && !is_used {
                let deleted = Memory {
                    resident: memory.resident.less(own),
                    ..memory
                };
                let known = state.known().less(own);
                then(
                    Event::Delete { broker, group },
                    state.with(broker, deleted).with_known(known),
                );
            }
        }
    }

    /// Changes a broker's health and writes a new assignment, which a starting broker loads
    /// immediately.
    fn turned(&self, state: &State, broker: u32, health: Health) -> Option<State> {
        let before = Answers::health(state.file(), broker);
        let mut others = self.answers.each_broker().filter(|other| *other != broker);
        let is_last = !others.any(|other| state.runs(other));
        // One broker must keep running to act as controller.
        if health == before || (health == Health::Dead && is_last) {
            return None;
        }
        // A drain cannot be cancelled: the broker becomes alive only by restarting.
        let starts = before == Health::Dead || health == Health::Alive;
        let stopped = if starts || health == Health::Dead {
            state.with(broker, Memory::default())
        } else {
            *state
        };
        let file = Answers::turned(state.file(), broker, health);
        let next = self.written(&stopped, file, self.reported(&stopped));
        let fresh = Memory {
            applied: next.file(),
            ..Memory::default()
        };
        Some(if starts {
            next.with(broker, fresh)
        } else {
            next
        })
    }

    /// Recomputes with the broker health in `file` and writes the result.
    fn written(&self, state: &State, file: u32, reported: Groups) -> State {
        let file = self.answers.recomputed(file, reported);
        let next = state.with_file(file);
        let running = self
            .answers
            .each_broker()
            .filter(|broker| next.runs(*broker));
        running.fold(next, |next, broker| {
            next.with(
                broker,
                Memory {
                    is_behind: true,
                    ..next.memory(broker)
                },
            )
        })
    }

    /// Groups reported by at least one broker.
    fn reported(&self, state: &State) -> Groups {
        let told = self.answers.each_broker().map(|broker| {
            let memory = state.memory(broker);
            memory
                .resident
                .among(self.answers.duties(memory.applied, broker).reports)
        });
        told.fold(Groups::default(), Groups::and)
    }

    fn read(&self, broker: u32, memory: Memory, file: u32) -> Memory {
        let names =
            |group: &u32| self.answers.place(memory.applied, *group).entry == Some(Some(broker));
        let entered = if self.answers.rules.sweep == Sweep::Owned && !memory.owes_sweep {
            let groups = self.answers.each_group().filter(names);
            groups.fold(Groups::default(), |set, group| set.and(Groups::only(group)))
        } else {
            memory.entered
        };
        Memory {
            applied: file,
            is_behind: false,
            owes_sweep: true,
            entered,
            ..memory
        }
    }

    /// Runs a broker's sweep.
    pub(super) fn swept(&self, state: &State, broker: u32) -> State {
        let memory = state.memory(broker);
        let Duties {
            drops,
            drops_entered,
            ..
        } = self.answers.duties(memory.applied, broker);
        let dropped = drops
            .less(memory.entered)
            .and(drops_entered.among(memory.entered));
        let swept = Memory {
            resident: memory.resident.less(dropped),
            joined: memory.joined.less(dropped),
            entered: Groups::default(),
            owes_sweep: false,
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
    pub(crate) fn known(self) -> Groups {
        Groups::of(self.bits(KNOWN_AT, GROUPS_MAX))
    }

    pub(crate) fn memory(self, broker: u32) -> Memory {
        let bits = self.bits(broker * MEMORY_BITS, MEMORY_BITS);
        let flags = bits >> ASSIGNMENT_BITS;
        let groups = |place: u32| Groups::of(flags >> (2 + place * GROUPS_MAX));
        Memory {
            applied: bits & ((1 << ASSIGNMENT_BITS) - 1),
            is_behind: flags & 1 == 1,
            owes_sweep: flags & 2 == 2,
            entered: groups(0),
            resident: groups(1),
            joined: groups(2),
        }
    }

    /// Whether a broker is alive or draining.
    pub(crate) fn runs(self, broker: u32) -> bool {
        Answers::health(self.file(), broker) != Health::Dead
    }

    /// The state with the two groups swapped.
    pub(crate) fn exchanged(self, answers: &Answers) -> Self {
        let file = answers.exchanged(self.file());
        let state = self.with_file(file).with_known(self.known().exchanged());
        answers.each_broker().fold(state, |state, broker| {
            let memory = state.memory(broker);
            let exchanged = Memory {
                applied: answers.exchanged(memory.applied),
                entered: memory.entered.exchanged(),
                resident: memory.resident.exchanged(),
                joined: memory.joined.exchanged(),
                ..memory
            };
            state.with(broker, exchanged)
        })
    }

    fn with(self, broker: u32, memory: Memory) -> Self {
        let groups = [memory.joined, memory.resident, memory.entered];
        let bits = groups
            .iter()
            .fold(0, |bits, groups| bits << GROUPS_MAX | groups.bits());
        let bits = bits << 2 | u32::from(memory.owes_sweep) << 1 | u32::from(memory.is_behind);
        self.set(
            broker * MEMORY_BITS,
            MEMORY_BITS,
            bits << ASSIGNMENT_BITS | memory.applied,
        )
    }

    fn with_file(self, file: u32) -> Self {
        self.set(FILE_AT, ASSIGNMENT_BITS, file)
    }

    fn with_known(self, groups: Groups) -> Self {
        self.set(KNOWN_AT, GROUPS_MAX, groups.bits())
    }

    fn bits(self, at: u32, many: u32) -> u32 {
        let bits = self.0 >> at & ((1 << many) - 1);
        u32::try_from(bits).unwrap_or_default()
    }

    fn set(self, at: u32, many: u32, bits: u32) -> Self {
        Self(self.0 & !(((1 << many) - 1) << at) | u128::from(bits) << at)
    }
}

/// Enough for four brokers and two groups.
const ASSIGNMENT_BITS: u32 = 14;
const MEMORY_BITS: u32 = ASSIGNMENT_BITS + 2 + 3 * GROUPS_MAX;
const FILE_AT: u32 = BROKERS_MAX * MEMORY_BITS;
const KNOWN_AT: u32 = FILE_AT + ASSIGNMENT_BITS;
