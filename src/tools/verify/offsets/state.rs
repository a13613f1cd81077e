//! The state of the search for lost offsets, the events that it enables, and the guarantees that they break.

use std::sync::Arc;

use orrery_model::base::lookup::Lookup;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::cluster::Cluster;
use orrery_model::kaas::offsets::{Fence, OffsetsFile, parse_key};
use orrery_model::protocol::event::PartitionOffset;
use orrery_model::protocol::version::Version;

use super::Guarantee;
use super::event::{BROKERS, Event, GROUP, Sender};
use super::play::Moment;

/// The offsets of the two partitions.
pub(super) type Offsets = [Option<i64>; 2];

/// All that decides what can still happen. Two simulations with the same [`State::normalized`] are searched once.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct State {
    /// `None` while the broker is down.
    brokers: [Option<Memory>; 2],
    controller: Option<usize>,
    /// What `assignment.json` says.
    assigned: Assigned,
    pin: Option<usize>,
    pub(super) stored: Offsets,
    stored_fence: Fence,
    /// Whether the file has the staged offset.
    has_staged: bool,
    pub(super) past: Past,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Memory {
    loaded: Assigned,
    cached: Option<Offsets>,
    has_staged: bool,
    is_resident: bool,
    member: Option<Arc<str>>,
}

/// One version of the assignment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Assigned {
    version: Fence,
    coordinator: Option<usize>,
    transaction_coordinator: Option<usize>,
    is_pinned: bool,
    is_alive: [bool; 2],
}

/// What the guarantees need to know of earlier events.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Past {
    member: Option<Arc<str>>,
    former_member: Option<Arc<str>>,
    /// Each broker counts its member ids.
    joins: [u8; 2],
    /// Whether a partition's stored offset came from a broker that had already lost the group.
    is_late: [bool; 2],
    transaction: Transaction,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum Transaction {
    #[default]
    Open,
    Staged {
        offset: i64,
        /// Whether the broker had cached the other partition's offset.
        was_loaded: bool,
    },
    Ended,
}

/// The offsets, the fence, and whether one is staged, for each text of the group's file. Far fewer texts than states occur.
pub(super) struct StoredFiles {
    path: String,
    parsed: Lookup<Arc<str>, (Offsets, Fence, bool)>,
}

impl StoredFiles {
    pub(super) fn new(version: Version) -> Self {
        Self { path: version.offsets_path(GROUP).unwrap_or_default(), parsed: Lookup::default() }
    }

    fn of(&mut self, cluster: &Cluster) -> (Offsets, Fence, bool) {
        let text = cluster.file_text(&self.path).unwrap_or_default();
        if let Some(known) = self.parsed.get(&text) {
            return *known;
        }
        let file = OffsetsFile::parse(&text).ok();
        let offsets = [0, 1].map(|partition| {
            let mut all = file.iter().flat_map(|file| &file.offsets);
            let own = all.find(|one| parse_key(&one.key).is_some_and(|(_, own)| own == partition));
            own.map(|one| one.offset)
        });
        let has_staged = file.as_ref().is_some_and(|file| file.pending.is_some());
        let stored = (offsets, file.map(|file| file.fence).unwrap_or_default(), has_staged);
        self.parsed.insert(text, stored);
        stored
    }
}

impl State {
    pub(super) fn of(
        cluster: &Cluster,
        transactional_id: &str,
        past: Past,
        files: &mut StoredFiles,
    ) -> Self {
        let assigned = |view: Option<&Arc<orrery_model::kaas::ownership::View>>| {
            view.map_or_else(Assigned::default, |view| Assigned {
                version: Fence {
                    controller_epoch: view.assignment().controller_epoch,
                    assignment_version: view.assignment().assignment_version,
                },
                coordinator: view.coordinator(GROUP).and_then(index_of),
                transaction_coordinator: (view.transaction_owner(transactional_id).broker)
                    .and_then(index_of),
                is_pinned: view.entry(GROUP).is_some(),
                is_alive: BROKERS.map(|id| view.health(id) == Some(Health::Alive)),
            })
        };
        let brokers = BROKERS.map(|id| {
            let loaded = assigned(Some(cluster.applied(id)?));
            let group = cluster.group(GROUP, Some(id));
            Some(Memory {
                loaded,
                cached: cluster.cached_offsets(GROUP, id).as_deref().map(cached_offsets),
                has_staged: !cluster.pending_offsets(GROUP, id).is_empty(),
                is_resident: group.is_some(),
                member: group.and_then(|group| group.members().pop()),
            })
        });
        let (stored, stored_fence, has_staged) = files.of(cluster);
        Self {
            brokers,
            controller: cluster.lease().0.as_deref().and_then(index_of),
            assigned: assigned(cluster.file_view()),
            pin: (cluster.file_view()).and_then(|view| index_of(view.entry(GROUP)?)),
            stored,
            stored_fence,
            has_staged,
            past,
        }
    }

    /// The state with each offset and each version replaced by its rank, because only their order matters.
    pub(super) fn normalized(&self) -> Self {
        let mut state = self.clone();
        for partition in [0, 1] {
            let caches = state.brokers.each_mut().map(|memory| memory.as_mut()?.cached.as_mut());
            let [first, second] = caches.map(|cached| cached?.get_mut(partition)?.as_mut());
            let stored = state.stored.get_mut(partition).and_then(Option::as_mut);
            let staged = match &mut state.past.transaction {
                Transaction::Staged { offset, .. } if partition == 0 => Some(offset),
                _ => None,
            };
            replace_by_rank([first, second, stored, staged], |rank| rank);
        }
        let [first, second] =
            (state.brokers.each_mut()).map(|memory| Some(&mut memory.as_mut()?.loaded.version));
        let (assigned, stored) = (&mut state.assigned.version, &mut state.stored_fence);
        replace_by_rank([first, second, Some(assigned), Some(stored)], |rank| Fence {
            controller_epoch: 0,
            assignment_version: rank,
        });
        state
    }

    /// The events that can happen next. `offset` is higher than all before it.
    ///
    /// Their order breaks ties between counterexamples of equal length.
    pub(super) fn events(&self, offset: i64) -> Vec<Event> {
        let (mut requests, mut changes) = (Vec::new(), Vec::new());
        let is_whole = self.brokers.iter().all(Option::is_some);
        for (index, (broker, memory)) in BROKERS.into_iter().zip(&self.brokers).enumerate().rev() {
            let Some(memory) = memory else {
                changes.push(Event::Restart(broker));
                continue;
            };
            let is_controller = self.controller == Some(index);
            changes.extend(is_whole.then_some(Event::Kill { broker, is_controller }));
            changes
                .extend((self.assigned.coordinator != Some(index)).then_some(Event::Pin(broker)));
            requests.extend(
                (memory.loaded.version != self.assigned.version).then_some(Event::Read(broker)),
            );
            let is_staged = matches!(self.past.transaction, Transaction::Staged { .. });
            if is_staged && memory.loaded.transaction_coordinator == Some(index) {
                requests.push(Event::EndTxn(broker));
            }
            if memory.loaded.coordinator != Some(index) {
                continue;
            }
            requests.extend((!memory.is_resident).then_some(Event::Join(broker)));
            let members = self.past.member.clone().map(Sender::Member);
            let commit = |partition, by| Event::Commit { broker, partition, offset, by };
            for by in members.into_iter().chain([Sender::Assigned]) {
                requests.extend([commit(0, by.clone()), commit(1, by)]);
            }
            requests
                .extend(self.past.former_member.clone().map(|id| commit(0, Sender::Former(id))));
            requests.push(Event::Fetch(broker));
            if self.past.transaction == Transaction::Open {
                requests.push(Event::Stage { broker, offset });
            }
            if !is_staged && self.stored != Offsets::default() {
                let member = memory.member.clone();
                requests.push(Event::Delete { broker, member });
            }
        }
        // A move by a pin is tried after one by a failure, which is the usual cause.
        changes.order_by_key(|event| matches!(event, Event::Pin(_)));
        [requests, changes].concat()
    }

    /// Notes an event that has led from `before` to this state.
    pub(super) fn record(&mut self, before: &Self, event: &Event) {
        match *event {
            Event::Join(broker) => {
                let member = self.member_on(broker);
                self.past.former_member = std::mem::replace(&mut self.past.member, member);
                let joins = index_of(broker).and_then(|index| self.past.joins.get_mut(index));
                joins.into_iter().for_each(|joins| *joins += 1);
            }
            // A broker that stages offsets in the file can refuse them.
            Event::Stage { broker, offset }
                if self.memory(broker).is_some_and(|own| own.has_staged) =>
            {
                let was_loaded = matches!(before.cached(broker), Some([_, Some(_)]));
                self.past.transaction = Transaction::Staged { offset, was_loaded };
            }
            Event::EndTxn(_) => self.past.transaction = Transaction::Ended,
            _ => {}
        }
        let (Event::Commit { broker, .. } | Event::EndTxn(broker) | Event::Delete { broker, .. }) =
            *event
        else {
            return;
        };
        let is_late = before.assigned.coordinator != index_of(broker);
        for ((flag, old), new) in self.past.is_late.iter_mut().zip(before.stored).zip(self.stored) {
            if old != new {
                *flag = is_late && new.is_some();
            }
        }
    }

    /// The guarantees that an event from this state has broken, and the offsets that the file should have after it.
    pub(super) fn judge(&self, event: &Event, after: &Self) -> (Vec<Guarantee>, Offsets) {
        let (mut broken, mut due) = (Vec::new(), self.stored);
        match (event, self.past.transaction) {
            (Event::Commit { by: Sender::Former(_), .. }, _) if after.stored != due => {
                broken.push(Guarantee::FormerMember)
            }
            (&Event::Commit { broker, partition, offset, .. }, _) if after.stored != due => {
                let other = 1 - partition;
                due.get_mut(partition).into_iter().for_each(|own| *own = Some(offset));
                broken.extend((after.stored != due).then(|| match due.get(other) {
                    Some(None) => Guarantee::Delete,
                    _ if self.cached(broker).is_none() => Guarantee::ColdCommit,
                    _ if self.past.is_late.get(other) == Some(&true) => Guarantee::LateCommit,
                    _ => Guarantee::StaleCommit,
                }));
            }
            (Event::EndTxn(_), Transaction::Staged { offset, was_loaded }) => {
                let ([own, other], [_, other_before]) = (after.stored, self.stored);
                due = [Some(offset), other_before];
                broken.extend((own != Some(offset)).then_some(Guarantee::TransactionStored));
                match (other_before, other) {
                    _ if other == other_before => {}
                    (None, _) => broken.push(Guarantee::Delete),
                    (_, None) if was_loaded => {
                        broken.extend([Guarantee::EndTxn, Guarantee::MovedTransaction])
                    }
                    _ => broken.push(Guarantee::EndTxn),
                }
            }
            (Event::Stage { .. }, _) if after.stored != due => broken.push(match due {
                [None, None] => Guarantee::Delete,
                _ => Guarantee::EndTxn,
            }),
            (&Event::Fetch(broker), _) if after.cached(broker).unwrap_or_default() != due => {
                broken.push(Guarantee::Fetch)
            }
            (Event::Delete { .. }, _) => {
                due = Offsets::default();
                broken.extend((after.stored != due).then_some(Guarantee::Delete));
            }
            _ => {}
        }
        (broken, due)
    }

    pub(super) fn cached(&self, broker: &str) -> Option<Offsets> {
        self.memory(broker)?.cached
    }

    pub(super) fn member(&self) -> Option<&Arc<str>> {
        self.past.member.as_ref()
    }

    pub(super) const fn former_member(&self) -> Option<&Arc<str>> {
        self.past.former_member.as_ref()
    }

    pub(super) fn member_on(&self, broker: &str) -> Option<Arc<str>> {
        self.memory(broker)?.member.clone()
    }

    pub(super) fn is_controller(&self, broker: &str) -> bool {
        self.controller == index_of(broker)
    }

    pub(super) fn moment(&self) -> Moment {
        let brokers = self.brokers.each_ref().map(Option::as_ref);
        Moment {
            memory: brokers.map(|memory| memory.map(|memory| memory.cached)),
            is_behind: brokers.map(|memory| {
                memory.is_some_and(|own| own.loaded.version != self.assigned.version)
            }),
            coordinator: self.assigned.coordinator,
            stored: self.stored,
            ..Moment::default()
        }
    }

    fn memory(&self, broker: &str) -> Option<&Memory> {
        self.brokers.get(index_of(broker)?)?.as_ref()
    }
}

pub(super) fn index_of(broker: &str) -> Option<usize> {
    BROKERS.iter().position(|id| *id == broker)
}

fn cached_offsets(cached: &[PartitionOffset]) -> Offsets {
    [0, 1].map(|partition| cached.iter().find(|one| one.partition == partition)?.offset)
}

/// The rank of a value is the number of smaller ones.
fn replace_by_rank<T: Copy + Ord>(values: [Option<&mut T>; 4], of_rank: impl Fn(i64) -> T) {
    let all = values.each_ref().map(|value| value.as_deref().copied());
    for value in values.into_iter().flatten() {
        let smaller = all.iter().flatten().map(|other| i64::from(*other < *value));
        *value = of_rank(smaller.sum());
    }
}
