//! The brokers of one system and the groups on each of them.
//!
//! A scene costs time in proportion to the number of groups. It therefore leaves out group and
//! consumer states, which change with almost every frame.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::cast::usize_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::cluster::{self as kaas, ASSIGNMENT};
use orrery_model::kaas::ownership::{Tier, View};
use orrery_model::kafka::cluster as kafka;
use orrery_model::protocol::api::node_id;
use orrery_model::protocol::design::Fallback;
use orrery_model::protocol::event::{Cause, Event, EventKind};
use orrery_model::sim::System;

use crate::Decider;

/// The brokers of one system and the groups on each of them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scene {
    /// The brokers by node id, so that a dead one keeps its place.
    pub brokers: Vec<SceneBroker>,
    /// The groups, sorted by id.
    pub groups: Vec<SceneGroup>,
    /// Indexes of the groups that have no coordinator, or are pinned to an unknown broker.
    pub unplaced: Vec<usize>,
    /// The version of `assignment.json`, if it is valid.
    pub file_version: Option<i64>,
    /// The version that routes clients.
    pub loaded_version: Option<i64>,
    /// The number of pinned groups.
    pub pinned: usize,
    /// The number of pinned groups that the hash would place elsewhere.
    pub pinned_elsewhere: usize,
    /// The number of groups that the last action has moved.
    pub moved: usize,
    /// The number of stale copies on all brokers.
    pub stale_copies: usize,
    /// The number of groups that will move when brokers read `assignment.json`.
    pub pending_moves: usize,
}

/// A broker in a [`Scene`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SceneBroker {
    /// The broker id.
    pub id: Arc<str>,
    /// The state of its process.
    pub health: Health,
    /// kaas: its health in the loaded assignment.
    pub listed: Option<Health>,
    /// kaas: its hash slot.
    pub slot: Option<u32>,
    /// kaas: the broker that serves its slot while it is not listed as alive.
    pub fallback: Option<Arc<str>>,
    /// kaas: whether it holds the controller lease.
    pub controller: bool,
    /// kaas: the assignment version that it has loaded.
    pub version: Option<i64>,
    /// Indexes of the groups that it coordinates, moved ones first.
    pub groups: Vec<usize>,
    /// Indexes of the groups of which it holds a stale copy.
    pub stale: Vec<usize>,
    /// kaas: indexes of the groups that it has swept from memory since the last action.
    pub swept: Vec<usize>,
    /// kaas: how many of its groups are pinned.
    pub pinned: usize,
    /// The number of groups that the last action moved to it.
    pub gained: usize,
    /// The number of groups that the last action moved away from it.
    pub lost: usize,
    /// Kafka: the partitions of `__consumer_offsets` that it leads.
    pub offsets_partitions: Vec<u32>,
}

/// A group in a [`Scene`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SceneGroup {
    /// The group id.
    pub id: Arc<str>,
    /// The broker to which its clients are routed. It may be down.
    pub coordinator: Option<Arc<str>>,
    /// kaas: whether it is pinned in the loaded assignment.
    pub pinned: bool,
    /// kaas: the epoch of its pin.
    pub epoch: Option<u32>,
    /// kaas: its coordinator if it had no pin. That is the broker which the hash selects, or its fallback.
    pub hash_broker: Option<Arc<str>>,
    /// kaas: the broker that the hash selects, if that is not alive and so has a fallback.
    pub falls_back_from: Option<Arc<str>>,
    /// Its hash slot in kaas, or its offsets partition in Kafka.
    pub slot: Option<u32>,
    /// Whether the last action has given it a new coordinator.
    pub moved: bool,
    /// Its previous coordinator, if it has moved and had one.
    pub moved_from: Option<Arc<str>>,
    /// kaas: what decided its move at the time. A later version may have pinned it there.
    pub moved_by: Option<Decider>,
    /// The brokers that hold a stale copy.
    pub stale_on: Vec<Arc<str>>,
    /// kaas: the broker that has swept it from memory since the last action.
    pub swept_from: Option<Arc<str>>,
}

impl Scene {
    /// The group that is followed until something happens: the first of the broker with the most.
    #[must_use]
    pub fn usual_group(&self) -> Option<&SceneGroup> {
        let busiest = self.brokers.iter().max_by_key(|broker| broker.groups.len());
        self.groups.get(*busiest?.groups.first()?)
    }

    /// The index of the running broker that coordinates the most groups, if one has any.
    #[must_use]
    pub fn busiest_broker(&self) -> Option<usize> {
        let brokers = self.brokers.iter().enumerate();
        let running = brokers
            .filter(|(_, broker)| broker.health != Health::Dead && !broker.groups.is_empty());
        let busiest = running.max_by_key(|(_, broker)| broker.groups.len());
        busiest.map(|(index, _)| index)
    }

    /// Whether a broker has an id as kaas gives them.
    #[must_use]
    pub fn has_kaas_ids(&self) -> bool {
        (self.brokers.iter()).any(|broker| broker_prefix(&broker.id) == "kaas-")
    }

    /// `events` are those since `before`. Only the groups that `existing` returns can have moved.
    pub fn new(
        now: &System,
        before: &System,
        existing: impl FnOnce() -> BTreeSet<Arc<str>>,
        events: &[Event],
    ) -> Self {
        Self::of_groups(known_groups(now, events), now, before, existing, events)
    }

    pub(super) fn of_groups(
        groups: BTreeSet<Arc<str>>,
        now: &System,
        before: &System,
        existing: impl FnOnce() -> BTreeSet<Arc<str>>,
        recent: &[Event],
    ) -> Self {
        let mut scene = match now {
            System::Kaas(cluster) => Self::of_kaas(cluster, &groups),
            System::Kafka(cluster) => Self::of_kafka(cluster, groups),
        };
        scene.sort_brokers();
        scene.mark_moves(before, existing);
        scene.mark_sweeps(recent);
        scene.distribute();
        scene
    }

    /// The placement that an assignment gives, if every broker is as it is listed.
    pub fn of_assignment(view: &View, ids: &BTreeSet<Arc<str>>) -> Self {
        let assignment = view.assignment();
        let brokers = (0..).zip(view.brokers().ids()).map(|(slot, id)| {
            let health = view.health(id).unwrap_or(Health::Dead);
            SceneBroker {
                listed: Some(health),
                slot: Some(slot),
                fallback: fallback(view, slot),
                controller: *assignment.controller == **id,
                ..SceneBroker::new(
                    id.as_str().into(),
                    health != Health::Dead,
                    health == Health::Draining,
                )
            }
        });
        let groups = ids.iter().map(|id| {
            let placement = view.place(id);
            SceneGroup {
                pinned: placement.entry.is_some(),
                hash_broker: placement.owner.hash_broker.map(Arc::from),
                slot: placement.slot,
                ..SceneGroup::new(
                    id.clone(),
                    (placement.owner.broker.filter(|broker| names_broker(view, broker)))
                        .map(Arc::from),
                    Vec::new(),
                )
            }
        });
        let mut scene = Self {
            brokers: brokers.collect(),
            groups: groups.collect(),
            file_version: Some(assignment.assignment_version),
            ..Self::default()
        };
        scene.sort_brokers();
        scene.mark_fallbacks(view);
        scene.distribute();
        scene
    }

    fn sort_brokers(&mut self) {
        self.brokers.order_by_cached_key(|broker| broker_order(&broker.id));
    }

    /// Looks up a group.
    #[must_use]
    pub fn group(&self, id: &str) -> Option<&SceneGroup> {
        let index = self.groups.binary_search_by(|group| (*group.id).cmp(id));
        self.groups.get(index.ok()?)
    }

    /// Looks up a broker.
    #[must_use]
    pub fn broker(&self, id: &str) -> Option<&SceneBroker> {
        self.brokers.iter().find(|broker| *broker.id == *id)
    }

    /// The groups without a running coordinator.
    pub fn unavailable(&self) -> impl Iterator<Item = &SceneGroup> {
        let dead = self.brokers.iter().filter(|broker| broker.health == Health::Dead);
        let indexes = self.unplaced.iter().chain(dead.flat_map(|broker| &broker.groups));
        indexes.filter_map(|index| self.groups.get(*index))
    }

    fn of_kaas(cluster: &kaas::Cluster, ids: &BTreeSet<Arc<str>>) -> Self {
        let (file, loaded) = (cluster.file_view(), cluster.in_force());
        let (brokers, groups) = cluster.views_by(loaded, ids.iter());
        let brokers = brokers.into_iter().map(|broker| SceneBroker {
            listed: broker.health,
            slot: broker.slot,
            fallback: loaded.and_then(|view| fallback(view, broker.slot?)),
            controller: broker.controller,
            version: broker.applied_version,
            ..SceneBroker::new(broker.id, broker.up, broker.draining)
        });
        let is_named = |broker: &Arc<str>| loaded.is_none_or(|view| names_broker(view, broker));
        let groups = groups.into_iter().map(|group| SceneGroup {
            pinned: group.tier == Tier::Explicit,
            epoch: group.epoch,
            hash_broker: group.hash_coordinator,
            slot: group.slot,
            ..SceneGroup::new(group.id, group.coordinator.filter(is_named), group.resident_on)
        });
        let version = |view: &Arc<View>| view.assignment().assignment_version;
        let mut scene = Self {
            brokers: brokers.collect(),
            groups: groups.collect(),
            file_version: file.map(version),
            loaded_version: loaded.map(version),
            ..Self::default()
        };
        if let Some(view) = loaded {
            scene.mark_fallbacks(view);
        }
        if let Some(file) = file.filter(|file| cluster.rejection_of(file.assignment()).is_none()) {
            scene.pending_moves = scene.moves_under(file);
        }
        scene
    }

    fn of_kafka(cluster: &kafka::Cluster, ids: BTreeSet<Arc<str>>) -> Self {
        let brokers = cluster.broker_ids().map(|id| {
            let leaders = (0..).zip(cluster.offsets_leaders());
            let led = leaders.filter(|(_, leader)| leader.as_ref() == Some(id));
            let is_up = cluster.live().any(|live| live == id);
            SceneBroker {
                offsets_partitions: led.map(|(partition, _)| partition).collect(),
                ..SceneBroker::new(id.clone(), is_up, cluster.is_demoted(id))
            }
        });
        let groups = ids.into_iter().map(|id| {
            let leader = cluster.leader(&id);
            let mut copies = cluster.claimants(&id);
            copies.retain(|broker| {
                Some(broker) != leader && cluster.group(&id, Some(broker)).is_some()
            });
            SceneGroup {
                slot: Some(cluster.partition(&id)),
                ..SceneGroup::new(id, leader.cloned(), copies)
            }
        });
        Self { brokers: brokers.collect(), groups: groups.collect(), ..Self::default() }
    }

    /// The number of groups that another assignment would move.
    fn moves_under(&self, view: &View) -> usize {
        let moves = |group: &&SceneGroup| {
            let next = view.coordinator(&group.id);
            next.filter(|broker| names_broker(view, broker)) != group.coordinator.as_deref()
        };
        self.groups.iter().filter(moves).count()
    }

    fn mark_fallbacks(&mut self, view: &View) {
        let brokers = view.brokers();
        if brokers.alive().len() == brokers.ids().len() {
            return;
        }
        let ids = Vec::from_iter(brokers.ids().iter().map(|id| Arc::<str>::from(id.as_str())));
        for group in &mut self.groups {
            let route = view.route(&group.id);
            let preferred = route.alternate.and(route.preferred);
            group.falls_back_from = preferred.and_then(|index| ids.get(usize_of(index)).cloned());
        }
    }

    fn mark_moves(&mut self, before: &System, existing: impl FnOnce() -> BTreeSet<Arc<str>>) {
        let known = before.cluster().all_brokers();
        // A group that did not exist, such as a new one or a misspelt pin, has not moved.
        let existing = LazyCell::new(existing);
        for group in &mut self.groups {
            let (from, to) =
                (before.cluster().coordinator(&group.id), group.coordinator.as_deref());
            group.moved = from != to
                && self.brokers.iter().any(|broker| Some(&*broker.id) == to)
                && existing.contains(&group.id);
            if let Some(from) = from.filter(|_| group.moved) {
                group.moved_from = known.iter().find(|id| ***id == *from).cloned();
            }
        }
    }

    fn mark_sweeps(&mut self, events: &[Event]) {
        for event in events.iter().filter(|event| is_sweep(event)) {
            let index =
                self.groups.binary_search_by(|group| Some(&group.id).cmp(&event.group.as_ref()));
            if let Some(group) = index.ok().and_then(|index| self.groups.get_mut(index)) {
                group.swept_from.clone_from(&event.broker);
            }
        }
    }

    /// Lists each group at its brokers, and counts.
    fn distribute(&mut self) {
        let brokers = self.brokers.iter_mut();
        let mut brokers: BTreeMap<_, _> =
            brokers.map(|broker| (broker.id.clone(), broker)).into_map();
        let (moved, stayed): (Vec<_>, Vec<_>) =
            self.groups.iter().enumerate().partition(|(_, group)| group.moved);
        self.moved = moved.len();
        for (index, group) in moved.into_iter().chain(stayed) {
            match group.coordinator.as_ref().and_then(|id| brokers.get_mut(id)) {
                Some(broker) => {
                    broker.groups.push(index);
                    broker.gained += usize::from(group.moved);
                    broker.pinned += usize::from(group.pinned);
                }
                None => self.unplaced.push(index),
            }
            if let Some(broker) = group.moved_from.as_ref().and_then(|id| brokers.get_mut(id)) {
                broker.lost += 1;
            }
            if let Some(broker) = group.swept_from.as_ref().and_then(|id| brokers.get_mut(id)) {
                broker.swept.push(index);
            }
            for id in &group.stale_on {
                if let Some(broker) = brokers.get_mut(id) {
                    broker.stale.push(index);
                }
            }
            self.pinned += usize::from(group.pinned);
            self.pinned_elsewhere +=
                usize::from(group.pinned && group.coordinator != group.hash_broker);
            self.stale_copies += group.stale_on.len();
        }
    }

    /// Whether the scene may be outdated after this event.
    pub(super) fn is_changed_by(&self, event: &Event) -> bool {
        let group = || self.group(event.group.as_ref()?);
        match &event.what {
            EventKind::FileWritten { path } => {
                **path == *ASSIGNMENT
                    || event.offsets_file_group().is_some_and(|id| self.group(id).is_none())
            }
            EventKind::GroupCreated | EventKind::GroupLoaded { .. } => {
                group().is_none_or(|group| group.coordinator != event.broker)
            }
            EventKind::ClientStarted => group().is_none(),
            EventKind::BrokerStarted
            | EventKind::BrokerStopped
            | EventKind::BrokerDrains
            | EventKind::BrokerDeregistered
            | EventKind::ControllerElected { .. }
            | EventKind::AssignmentApplied { .. }
            | EventKind::OffsetsLeaderChanged { .. }
            | EventKind::FileRemoved { .. }
            | EventKind::GroupLost { .. }
            | EventKind::GroupRelinquished { .. }
            | EventKind::GroupRemoved
            | EventKind::GroupUnloaded => true,
            _ => false,
        }
    }
}

impl SceneBroker {
    /// A broker without groups.
    #[must_use]
    pub const fn new(id: Arc<str>, is_up: bool, is_draining: bool) -> Self {
        Self {
            id,
            health: health(is_up, is_draining),
            listed: None,
            slot: None,
            fallback: None,
            controller: false,
            version: None,
            groups: Vec::new(),
            stale: Vec::new(),
            swept: Vec::new(),
            pinned: 0,
            gained: 0,
            lost: 0,
            offsets_partitions: Vec::new(),
        }
    }
}

impl SceneGroup {
    /// kaas: what keeps it on its coordinator now, if it has one.
    #[must_use]
    pub fn placed_by(&self) -> Option<Decider> {
        self.coordinator.as_ref()?;
        Some(match (self.pinned, &self.falls_back_from) {
            (true, _) => Decider::Pin,
            (false, Some(_)) => Decider::Fallback,
            (false, None) => Decider::Hash,
        })
    }

    /// kaas: the broker that the hash selects, whether or not it is alive.
    #[must_use]
    pub fn hash_selects(&self) -> Option<&str> {
        (self.falls_back_from.as_deref()).or(self.hash_broker.as_deref())
    }

    fn new(id: Arc<str>, coordinator: Option<Arc<str>>, mut copies: Vec<Arc<str>>) -> Self {
        copies.retain(|broker| Some(broker) != coordinator.as_ref());
        copies.shrink_to_fit();
        Self { id, coordinator, stale_on: copies, ..Self::default() }
    }
}

/// The cluster's groups, and those that it has lost track of although they were not deleted, such
/// as a group that existed only in a killed broker's memory.
pub(super) fn known_groups(system: &System, events: &[Event]) -> BTreeSet<Arc<str>> {
    let mut groups = system.cluster().all_groups();
    let unlisted = events.iter().filter_map(existence).filter(|(id, _)| !groups.contains(*id));
    let unlisted = unlisted.into_map().into_iter();
    groups.extend(unlisted.filter(|(_, exists)| *exists).map(|(id, _)| id.into()));
    groups
}

/// The group that an event shows to exist (`true`), or that it deletes.
pub(super) fn existence(event: &Event) -> Option<(&str, bool)> {
    match &event.what {
        EventKind::GroupCreated | EventKind::ClientStarted | EventKind::EntryRetired { .. } => {
            Some((event.group.as_deref()?, true))
        }
        _ if event.deletes_group() => Some((event.group.as_deref()?, false)),
        EventKind::FileRemoved { .. } => Some((event.offsets_file_group()?, false)),
        _ => None,
    }
}

/// While no broker is alive, the controller writes pins with an empty broker id. Such a group has no coordinator.
fn names_broker(view: &View, broker: &str) -> bool {
    !broker.is_empty() || !view.brokers().alive().is_empty()
}

/// The key that sorts brokers by node id.
#[must_use]
pub fn broker_order(id: &Arc<str>) -> (Option<u64>, Arc<str>) {
    (node_id(id).parse().ok(), id.clone())
}

/// What precedes the number in a broker id.
#[must_use]
pub fn broker_prefix(id: &str) -> &str {
    id.trim_end_matches(|c: char| c.is_ascii_digit())
}

pub(super) const fn health(is_up: bool, is_draining: bool) -> Health {
    match (is_up, is_draining) {
        (false, _) => Health::Dead,
        (true, true) => Health::Draining,
        (true, false) => Health::Alive,
    }
}

pub(super) const fn is_sweep(event: &Event) -> bool {
    matches!(event.what, EventKind::GroupLost { .. } | EventKind::GroupRelinquished { .. })
}

pub(super) fn is_manual_write(event: &Event) -> bool {
    event.because == Cause::Command
        && matches!(&event.what, EventKind::FileWritten { path } if **path == *ASSIGNMENT)
}

/// The broker that serves a slot whose own broker is not alive. There is none under a rule variant
/// that hashes over the alive brokers only, or that selects the fallback in another way.
fn fallback(view: &View, slot: u32) -> Option<Arc<str>> {
    let brokers = view.brokers();
    let is_by_slot = view.design().fallback == Fallback::BySlot;
    if brokers.is_alive(slot) || brokers.slots() != brokers.len() || !is_by_slot {
        return None;
    }
    brokers.id(brokers.coordinator_of_slot(slot)?).map(Arc::from)
}
