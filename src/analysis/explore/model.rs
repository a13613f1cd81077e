//! A kaas cluster in a few bytes, and everything that can happen to it.
//!
//! What decides who coordinates a group, and nothing else: time, sessions, generations, offsets, transactions and the
//! lease are left out. Somebody who runs recomputes.

use super::answers::{Answers, BROKERS_MAX, Duties, GROUPS, GROUPS_MAX, Groups, Place};
use super::event::Event;
use crate::base::cast::usize_of;
use crate::base::error::ModelError;
use crate::base::limits::within;
use crate::kaas::assignment::Health;
use crate::protocol::rules::{Rules, Sweep};

/// The whole state of a cluster, packed: a search keeps millions of them.
///
/// From the lowest bit: what each broker has in memory, the number of the assignment in the file, and the groups that
/// somebody has joined and nobody deleted since.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State(u128);

/// What a broker has in memory; nothing while it is down.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Memory {
    /// Number of the assignment that it works with.
    pub(crate) applied: u32,
    /// The file has a newer version, perhaps with the same content.
    pub(crate) is_behind: bool,
    /// It has read a version and not swept since.
    pub(crate) owes_sweep: bool,
    /// Groups whose entry named it when it swept last, where the sweep asks for that.
    entered: Groups,
    pub(crate) resident: Groups,
    /// Those with members.
    pub(crate) joined: Groups,
}

/// A step from one state to the next.
pub(crate) struct Change<'m> {
    pub(crate) answers: &'m Answers,
    pub(crate) before: &'m State,
    pub(crate) event: Event,
    pub(crate) after: &'m State,
}

/// What can happen in a cluster of some brokers and groups.
pub struct Model {
    pub(crate) answers: Answers,
}

impl Change<'_> {
    /// Groups with their places in the file before and after, if that has changed at all.
    pub(crate) fn places(&self) -> impl Iterator<Item = (u32, Place, Place)> {
        let [before, after] = [self.before, self.after].map(|state| state.file());
        let groups = self.answers.each_group().filter(move |_| before != after);
        groups.map(move |group| {
            let place = |file| self.answers.place(file, group);
            (group, place(before), place(after))
        })
    }

    /// Brokers whose process runs, with their memory and the groups that they accept.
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
    /// # Errors
    /// More brokers or groups than there is room for.
    pub fn new(brokers: u32, groups: u32, rules: Rules) -> Result<Self, ModelError> {
        within("groups", groups.into(), GROUPS_MAX.into())?;
        let ids = GROUPS.iter().take(usize_of(groups)).copied();
        Self::of(brokers, &ids.collect::<Vec<_>>(), rules)
    }

    /// The same with groups of one's own, each another.
    ///
    /// # Errors
    /// More brokers or groups than there is room for.
    pub fn of(brokers: u32, groups: &[&str], rules: Rules) -> Result<Self, ModelError> {
        Ok(Self {
            answers: Answers::new(brokers, groups, rules)?,
        })
    }

    /// Everything that can happen next, with the state that it leads to.
    ///
    /// Of several ways of the same length the one with the earlier events is told.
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

    /// What clients and operators can do at a broker.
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
            // Whoever deletes a group sees to it that nobody uses it any more.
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

    /// A broker becomes something else, and a version is written that says so. One that starts reads it at once.
    fn turned(&self, state: &State, broker: u32, health: Health) -> Option<State> {
        let before = Answers::health(state.file(), broker);
        let mut others = self.answers.each_broker().filter(|other| *other != broker);
        let is_last = !others.any(|other| state.runs(other));
        // Without anybody who runs no version is written.
        if health == before || (health == Health::Dead && is_last) {
            return None;
        }
        // A drain cannot be taken back: the broker exits and a fresh process returns.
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

    /// The controller recomputes, with the health that `file` has, and writes.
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

    /// Groups that at least one report names.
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

    /// A broker drops what it has to.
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
    /// Number of the assignment in the file.
    pub(crate) fn file(self) -> u32 {
        self.bits(FILE_AT, ASSIGNMENT_BITS)
    }

    /// Groups that somebody has joined and nobody deleted since.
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

    /// Whether the process of a broker runs; it may drain.
    pub(crate) fn runs(self, broker: u32) -> bool {
        Answers::health(self.file(), broker) != Health::Dead
    }

    /// Each of two groups in the place of the other.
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
