//! Serializable summaries of every broker and group.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::Serialize;

use super::Cluster;
use crate::base::cast::u32_of;
use crate::base::collect::Collect;
use crate::kaas::assignment::Health;
use crate::kaas::group::Group;
use crate::kaas::ownership::{Tier, View};

/// A summary of one broker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct BrokerView {
    /// Broker id.
    pub id: Arc<str>,
    /// The broker's index in the assignment's sorted broker list, if it is listed.
    pub slot: Option<u32>,
    /// The broker's health in the assignment, if it is listed.
    pub health: Option<Health>,
    /// Whether the process is running.
    pub up: bool,
    /// Whether the broker has announced its shutdown.
    pub draining: bool,
    /// Whether the broker holds the controller lease.
    pub controller: bool,
    /// The assignment version that the broker has loaded.
    #[serde(serialize_with = "crate::base::json::safe_or_null")]
    #[cfg_attr(feature = "typescript", ts(type = "number | string | null"))]
    pub applied_version: Option<i64>,
    /// The number of groups pinned to the broker.
    pub entries: u32,
    /// The number of groups placed on the broker by hash.
    pub hash: u32,
    /// The number of groups in the broker's memory.
    pub resident: u32,
    /// The number of stale groups: those in memory that the assignment places elsewhere.
    pub ghosts: u32,
}

/// A summary of one group. It also has the fields of [`GroupMembership`] while its coordinator has it in memory.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct GroupView {
    /// Group id.
    pub id: Arc<str>,
    /// The coordinator that a client finds, by the newest assignment that a running broker has loaded.
    pub coordinator: Option<Arc<str>>,
    /// Whether the group is pinned or placed by hash.
    pub tier: Tier,
    /// The broker that hash placement selects, ignoring entries.
    pub hash_coordinator: Option<Arc<str>>,
    /// The group's hash slot, or `None` if there are no slots.
    pub slot: Option<u32>,
    /// The epoch of the group's entry, if it is pinned.
    pub epoch: Option<u32>,
    /// The brokers that hold the group in memory.
    pub resident_on: Vec<Arc<str>>,
    /// The membership, if the coordinator holds the group in memory.
    #[serde(flatten)]
    #[cfg_attr(feature = "typescript", ts(skip))]
    pub life: Option<GroupMembership>,
}

/// A group's state and membership on its coordinator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct GroupMembership {
    /// The group state.
    pub state: &'static str,
    /// The number of completed join phases.
    pub generation_id: i32,
    /// The most recent protocol type in a JoinGroup request, or empty.
    pub protocol_type: Arc<str>,
    /// The selected protocol, or empty.
    pub protocol_name: Arc<str>,
    /// The leader's member id, or empty.
    pub leader: Arc<str>,
    /// The member ids, sorted.
    pub members: Vec<Arc<str>>,
}

impl GroupMembership {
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

/// The group counts of one broker.
#[derive(Clone, Copy, Default)]
struct Counts {
    entries: u32,
    hash: u32,
    ghosts: u32,
}

impl Cluster {
    /// Returns every group that is pinned, is in a broker's memory or has an offsets file, sorted
    /// bytewise.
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
        ids.extend(self.files.offsets_groups());
        ids
    }

    /// Summarizes all brokers and groups as a client would find them, in one pass.
    #[must_use]
    pub fn views(&self) -> (Vec<BrokerView>, Vec<GroupView>) {
        self.views_by(self.in_force(), self.group_ids().iter())
    }

    /// Summarizes the brokers and `groups` under the assignment `view`. `groups` must be sorted.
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

    fn groups_by<'g>(
        &self,
        view: Option<&Arc<View>>,
        groups: impl Iterator<Item = &'g Arc<str>>,
    ) -> Vec<GroupView> {
        let rows = view.map_or(&[][..], |view| view.brokers().ids());
        let rows: Vec<Arc<str>> = rows.iter().map(|id| Arc::from(id.as_str())).collect();
        // Share one allocation of each broker id among its groups.
        let name = |broker: &str| {
            let row = rows.binary_search_by(|row| (**row).cmp(broker)).ok();
            row.and_then(|row| rows.get(row).cloned()).unwrap_or_else(|| Arc::from(broker))
        };
        // The ids and each broker's groups are sorted alike, so one merge pass replaces the
        // lookups.
        let brokers = self.brokers.values();
        let mut resident_groups: Vec<_> =
            brokers.map(|broker| (&broker.id, broker.resident.iter().peekable())).collect();
        let groups = groups.map(|id| {
            let placement = view.map(|view| view.place(id));
            let owner = placement.map(|placement| placement.owner);
            let coordinator = owner.and_then(|owner| owner.broker);
            let mut resident_on = Vec::new();
            let mut life = None;
            for (broker, groups) in &mut resident_groups {
                if let Some((_, group)) = groups.next_if(|(group, _)| *group == id) {
                    if coordinator == Some(&***broker) {
                        life = Some(GroupMembership::of(group));
                    }
                    resident_on.push(Arc::clone(broker));
                }
            }
            GroupView {
                coordinator: coordinator.map(name),
                tier: owner.map_or(Tier::None, |owner| owner.tier),
                hash_coordinator: owner.and_then(|owner| owner.hash_broker).map(name),
                slot: placement.and_then(|placement| placement.slot),
                epoch: placement.and_then(|placement| placement.entry).map(|entry| entry.epoch),
                resident_on,
                life,
                id: id.clone(),
            }
        });
        groups.collect()
    }

    /// Returns the listed brokers with their slots, then the unlisted ones.
    fn slots(&self, view: Option<&Arc<View>>) -> Vec<(Arc<str>, Option<u32>)> {
        let mut order: Vec<(Arc<str>, Option<u32>)> = Vec::new();
        if let Some(view) = view {
            for (slot, id) in view.brokers().ids().iter().enumerate() {
                // A broker listed twice has two slots and appears at the first.
                if order.last().is_none_or(|(last, _)| **last != *id.as_str()) {
                    order.push((Arc::from(id.as_str()), view.has_slots().then(|| u32_of(slot))));
                }
            }
        }
        let rows: BTreeSet<Arc<str>> = order.iter().map(|(id, _)| id.clone()).into_set();
        order.extend(
            self.brokers.keys().filter(|id| !rows.contains(*id)).map(|id| (id.clone(), None)),
        );
        order
    }
}
