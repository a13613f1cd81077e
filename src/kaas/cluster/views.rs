//! The state as cards: every broker and every group at one moment.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::Serialize;

use super::{Cluster, offsets_group};
use crate::base::cast::u32_of;
use crate::kaas::assignment::Health;
use crate::kaas::group::Group;
use crate::kaas::ownership::{Tier, View};

/// The state of one broker, in slot order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BrokerView {
    /// Broker id.
    pub id: Arc<str>,
    /// Its slot: index among the sorted rows; `None` without a row.
    pub slot: Option<u32>,
    /// Health in the file; `None` without a row.
    pub health: Option<Health>,
    /// Whether its process runs.
    pub up: bool,
    /// Whether it has announced its shutdown.
    pub draining: bool,
    /// Whether it holds the lease.
    pub controller: bool,
    /// Version it works with.
    #[serde(serialize_with = "crate::base::json::safe_or_null")]
    pub applied_version: Option<i64>,
    /// Groups it coordinates by an entry, as the file says.
    pub entries: u32,
    /// Groups it coordinates by the hash, as the file says.
    pub hash: u32,
    /// Groups in its memory.
    pub resident: u32,
    /// Groups in its memory that the file gives to somebody else.
    pub ghosts: u32,
}

/// The state of one group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GroupView {
    /// Group id.
    pub id: Arc<str>,
    /// Who coordinates it, as the file says.
    pub coordinator: Option<Arc<str>>,
    /// The tier that says so.
    pub tier: Tier,
    /// What the hash alone says.
    pub hash_coordinator: Option<Arc<str>>,
    /// Its slot; `None` without rows.
    pub slot: Option<u32>,
    /// Epoch of its entry.
    pub epoch: Option<u32>,
    /// Brokers that have it in memory.
    pub resident_on: Vec<Arc<str>>,
    /// What its coordinator has in memory of it, if anything.
    #[serde(flatten)]
    pub life: Option<GroupLife>,
}

/// A group in the memory of its coordinator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GroupLife {
    /// Kafka's name of its state.
    pub state: &'static str,
    /// Rounds of joins that were completed.
    pub generation_id: i32,
    /// Of whoever joined last; empty: of nobody.
    pub protocol_type: Arc<str>,
    /// The protocol chosen; empty: none.
    pub protocol_name: Arc<str>,
    /// Member id of its leader; empty: none.
    pub leader: Arc<str>,
    /// Ids of its members, sorted.
    pub members: Vec<Arc<str>>,
}

impl GroupLife {
    fn of(group: &Group) -> Self {
        Self {
            state: group.state.as_str(),
            generation_id: group.generation,
            protocol_type: group.protocol_type.clone(),
            protocol_name: group.protocol.clone(),
            leader: group.leader.clone(),
            members: group.members.keys().cloned().collect(),
        }
    }
}

/// What the groups say of a broker.
#[derive(Clone, Copy, Default)]
struct Counts {
    entries: u32,
    hash: u32,
    ghosts: u32,
}

impl Cluster {
    /// Every group that an entry, a broker's memory or an offsets file names, sorted by bytes.
    #[must_use]
    pub fn group_ids(&self) -> &BTreeSet<Arc<str>> {
        self.groups.get_or_init(|| Arc::new(self.collect_groups()))
    }

    fn collect_groups(&self) -> BTreeSet<Arc<str>> {
        let mut ids: BTreeSet<Arc<str>> = BTreeSet::new();
        if let Some(view) = self.reference() {
            let entries = &view.assignment().consumer_groups;
            ids.extend(entries.iter().map(|entry| entry.group_id.clone()));
        }
        for broker in self.brokers.values() {
            ids.extend(broker.resident.keys().cloned());
        }
        ids.extend(
            self.files
                .paths()
                .filter_map(|path| offsets_group(path))
                .map(Arc::from),
        );
        ids
    }

    /// Brokers in slot order, then those without a row.
    #[must_use]
    pub fn broker_views(&self) -> Vec<BrokerView> {
        self.views().0
    }

    /// Brokers and groups in one pass.
    #[must_use]
    pub fn views(&self) -> (Vec<BrokerView>, Vec<GroupView>) {
        self.views_by(self.reference(), self.group_ids().iter())
    }

    /// These groups, which must be in order, and the brokers, as another assignment than the file has them.
    #[must_use]
    pub fn views_by<'g>(
        &self,
        view: Option<&Arc<View>>,
        groups: impl Iterator<Item = &'g Arc<str>>,
    ) -> (Vec<BrokerView>, Vec<GroupView>) {
        let groups = self.groups_by(view, groups);
        let mut counts: BTreeMap<Arc<str>, Counts> = BTreeMap::new();
        for group in &groups {
            if let Some(broker) = &group.coordinator {
                let counts = counts.entry(broker.clone()).or_default();
                match group.tier {
                    Tier::Explicit => counts.entries += 1,
                    Tier::Hash | Tier::None => counts.hash += 1,
                }
            }
            let on = group.resident_on.iter();
            for broker in on.filter(|broker| Some(*broker) != group.coordinator.as_ref()) {
                counts.entry(broker.clone()).or_default().ghosts += 1;
            }
        }
        let brokers = self.slots(view).into_iter().map(|(id, slot)| {
            let counts = counts.get(&id).copied().unwrap_or_default();
            let health = view.and_then(|view| view.health(&id));
            self.broker_view(id, slot, health, counts)
        });
        (brokers.collect(), groups)
    }

    fn broker_view(
        &self,
        id: Arc<str>,
        slot: Option<u32>,
        health: Option<Health>,
        counts: Counts,
    ) -> BrokerView {
        let broker = self.brokers.get(&id);
        BrokerView {
            slot,
            health,
            up: broker.is_some_and(|b| b.up),
            draining: broker.is_some_and(|b| b.draining),
            controller: self.lease.holder.as_ref() == Some(&id),
            applied_version: broker
                .and_then(|b| b.applied.as_ref())
                .map(|view| view.assignment().assignment_version),
            entries: counts.entries,
            hash: counts.hash,
            resident: broker.map_or(0, |b| u32_of(b.resident.len())),
            ghosts: counts.ghosts,
            id,
        }
    }

    /// Groups by id.
    #[must_use]
    pub fn group_views(&self) -> Vec<GroupView> {
        self.groups_by(self.reference(), self.group_ids().iter())
    }

    fn groups_by<'g>(
        &self,
        view: Option<&Arc<View>>,
        groups: impl Iterator<Item = &'g Arc<str>>,
    ) -> Vec<GroupView> {
        let rows = view.map_or(&[][..], |view| view.brokers().ids());
        let rows: Vec<Arc<str>> = rows.iter().map(|id| Arc::from(id.as_str())).collect();
        // All groups of one broker share its name.
        let name = |broker: &str| {
            let row = rows.binary_search_by(|row| (**row).cmp(broker)).ok();
            row.and_then(|row| rows.get(row).cloned())
                .unwrap_or_else(|| Arc::from(broker))
        };
        // Ids and memories are in the same order, so each memory is walked once beside the ids.
        let brokers = self.brokers.values();
        let mut memories: Vec<_> = brokers
            .map(|broker| (&broker.id, broker.resident.iter().peekable()))
            .collect();
        let groups = groups.map(|id| {
            let place = view.map(|view| view.place(id));
            let owner = place.map(|place| place.owner);
            let coordinator = owner.and_then(|owner| owner.broker);
            let mut resident_on = Vec::new();
            let mut life = None;
            for (broker, groups) in &mut memories {
                if let Some((_, group)) = groups.next_if(|(group, _)| *group == id) {
                    if coordinator == Some(&***broker) {
                        life = Some(GroupLife::of(group));
                    }
                    resident_on.push(Arc::clone(broker));
                }
            }
            GroupView {
                coordinator: coordinator.map(name),
                tier: owner.map_or(Tier::None, |owner| owner.tier),
                hash_coordinator: owner.and_then(|owner| owner.hash_broker).map(name),
                slot: place.and_then(|place| place.slot),
                epoch: place.and_then(|place| place.entry).map(|entry| entry.epoch),
                resident_on,
                life,
                id: id.clone(),
            }
        });
        groups.collect()
    }

    /// Ids with their slots: rows in slot order, then brokers without a row.
    fn slots(&self, view: Option<&Arc<View>>) -> Vec<(Arc<str>, Option<u32>)> {
        let mut order: Vec<(Arc<str>, Option<u32>)> = Vec::new();
        if let Some(view) = view {
            for (slot, id) in view.brokers().ids().iter().enumerate() {
                // A duplicated row has several slots; its card stands at the first.
                if order.last().is_none_or(|(last, _)| **last != *id.as_str()) {
                    order.push((Arc::from(id.as_str()), Some(u32_of(slot))));
                }
            }
        }
        let rows: BTreeSet<Arc<str>> = order.iter().map(|(id, _)| id.clone()).collect();
        order.extend(
            self.brokers
                .keys()
                .filter(|id| !rows.contains(*id))
                .map(|id| (id.clone(), None)),
        );
        order
    }
}
