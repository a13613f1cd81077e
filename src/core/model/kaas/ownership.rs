//! Coordinator lookup in kaas. A group is either *pinned* by an entry in the `consumerGroups` list
//! of `assignment.json`, or *placed by hash*. These are the two tiers, and an entry takes
//! precedence.
//!
//! Every ownership check goes through [`View`], so no caller can miss a tier.
//!
//! Source: kaas-rs/kaas 44f5471, coordinator.rs (`coordinator_of`).

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Serialize;

use crate::base::cast::{u32_of, usize_of};
use crate::base::collect::{Collect, grouped};
use crate::base::lookup::Lookup;
use crate::kaas::assignment::{Assignment, GroupEntry, Health};
use crate::kaas::routing::{Brokers, Route};
use crate::protocol::design::{OwnershipCheck, Placement, Rules};

/// How the coordinator was determined.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::VariantNames, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Tier {
    /// Pinned by an entry in `consumerGroups`.
    Explicit,
    /// Placed by hash over the listed brokers.
    Hash,
    /// There is no coordinator.
    None,
}

/// An assignment indexed for coordinator lookups.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct View {
    assignment: Arc<Assignment>,
    brokers: Brokers,
    /// The index of each group's first entry.
    entries: Lookup<Arc<str>, u32>,
    /// Each broker's health, from its last occurrence in the list.
    health: Lookup<Arc<str>, Health>,
    design: Rules,
    /// Caches the positions of the entries of each broker.
    #[borsh(skip)]
    pins: OnceLock<BTreeMap<Arc<str>, Vec<usize>>>,
}

/// The result of a coordinator lookup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ownership<'a> {
    /// The coordinator, if any. A pinned group's broker may be down.
    pub broker: Option<&'a str>,
    /// How the coordinator was determined.
    pub tier: Tier,
    /// The broker that hash placement selects, ignoring entries.
    pub hash_broker: Option<&'a str>,
}

impl Tier {
    /// Returns the name used in reports and scenario files.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Explicit => "explicit",
            Self::Hash => "hash",
            Self::None => "none",
        }
    }

    /// Returns the tier for a result of hash placement.
    fn of_hash(broker: Option<&str>) -> Self {
        broker.map_or(Self::None, |_| Self::Hash)
    }
}

/// A group's coordinator, with the slot and entry that determine it.
#[derive(Clone, Copy, Debug)]
pub struct GroupPlacement<'a> {
    /// The group's coordinator.
    pub owner: Ownership<'a>,
    /// The group's hash slot, or `None` if there are no slots.
    pub slot: Option<u32>,
    /// The group's first entry in file order.
    pub entry: Option<&'a GroupEntry>,
}

impl View {
    /// Indexes an assignment under the given rules.
    #[must_use]
    pub fn new(assignment: Arc<Assignment>, rules: &Rules) -> Self {
        let design = *rules;
        let mut entries = Lookup::with_capacity(assignment.consumer_groups.len());
        for (at, entry) in assignment.consumer_groups.iter().enumerate() {
            // Brokers use the first of duplicate entries.
            if entries.get(&*entry.group_id).is_none() {
                entries.insert(entry.group_id.clone(), u32_of(at));
            }
        }
        let mut health = Lookup::with_capacity(assignment.brokers.len());
        for row in &assignment.brokers {
            health.insert(Arc::from(row.id.as_str()), row.health);
        }
        Self {
            health,
            brokers: Brokers::of(&assignment.brokers, design.divisor),
            entries,
            design,
            assignment,
            pins: OnceLock::new(),
        }
    }

    /// Returns the underlying assignment.
    #[must_use]
    pub fn assignment(&self) -> &Arc<Assignment> {
        &self.assignment
    }

    /// Returns the routing table for hash placement.
    #[must_use]
    pub fn brokers(&self) -> &Brokers {
        &self.brokers
    }

    /// Returns the rules by which it places groups.
    #[must_use]
    pub const fn design(&self) -> Rules {
        self.design
    }

    /// Returns whether the hash selects a slot. Rendezvous hashing has none.
    #[must_use]
    pub fn has_slots(&self) -> bool {
        self.design.placement == Placement::Modulo
    }

    /// Places a group by hash, ignoring entries.
    #[must_use]
    pub fn route(&self, group: &str) -> Route {
        self.brokers.route_group(group, self.design)
    }

    /// Returns the broker to which the group is pinned.
    #[must_use]
    pub fn entry(&self, group: &str) -> Option<&str> {
        self.entry_of(group).map(|entry| &*entry.broker)
    }

    /// Returns the group's first entry in file order.
    #[must_use]
    pub fn entry_of(&self, group: &str) -> Option<&GroupEntry> {
        let index = usize_of(*self.entries.get(group)?);
        self.assignment.consumer_groups.get(index)
    }

    /// Returns the entries that name a broker, in file order.
    pub(crate) fn entries_at(&self, broker: &str) -> impl Iterator<Item = &GroupEntry> {
        let entries = &self.assignment.consumer_groups;
        let pins = self.pins.get_or_init(|| {
            let brokers = entries.iter().map(|entry| entry.broker.clone());
            grouped(brokers.zip(0..)).into_map()
        });
        pins.get(broker).into_iter().flatten().filter_map(|index| entries.get(*index))
    }

    /// Looks up the group's coordinator.
    #[must_use]
    pub fn owner(&self, group: &str) -> Ownership<'_> {
        self.place(group).owner
    }

    /// Returns the group's coordinator, slot and entry, with one hash and one entry lookup.
    #[must_use]
    pub fn place(&self, group: &str) -> GroupPlacement<'_> {
        let route = self.route(group);
        let hash_broker = route.coordinator.and_then(|index| self.brokers.id(index));
        let entry = self.entry_of(group);
        let (broker, tier) = self.resolve(entry, || hash_broker);
        GroupPlacement { owner: Ownership { broker, tier, hash_broker }, slot: route.slot, entry }
    }

    /// Returns only the broker of [`View::owner`]. Skips hashing for a pinned group.
    #[must_use]
    pub fn coordinator(&self, group: &str) -> Option<&str> {
        self.resolve(self.entry_of(group), || self.hash_answer(group)).0
    }

    /// Returns the entry's broker, or else the result of hash placement, with the tier used.
    fn resolve<'a>(
        &self,
        entry: Option<&'a GroupEntry>,
        by_hash: impl FnOnce() -> Option<&'a str>,
    ) -> (Option<&'a str>, Tier) {
        match entry {
            Some(entry) => (Some(&entry.broker), Tier::Explicit),
            None if self.design.ownership_check == OwnershipCheck::ExplicitEverywhere => {
                (None, Tier::None)
            }
            None => {
                let broker = by_hash();
                (broker, Tier::of_hash(broker))
            }
        }
    }

    /// Looks up the coordinator of a transactional id, which is always placed by hash.
    #[must_use]
    pub fn transaction_owner(&self, transactional_id: &str) -> Ownership<'_> {
        let index = self.brokers.route(transactional_id).coordinator;
        Ownership::by_hash(index.and_then(|index| self.brokers.id(index)))
    }

    /// Returns the broker that hash placement selects, ignoring entries.
    #[must_use]
    pub fn hash_answer(&self, key: &str) -> Option<&str> {
        self.brokers.id(self.route(key).coordinator?)
    }

    /// Returns the preferred broker: the result of hash placement when all brokers are alive.
    #[must_use]
    pub fn home(&self, group: &str) -> Option<&str> {
        let route = self.route(group);
        self.brokers.id(match self.design.placement {
            Placement::Modulo => route.hash.checked_rem(self.brokers.len())?,
            Placement::Rendezvous => route.preferred?,
        })
    }

    /// Returns whether the broker is listed as alive or draining.
    #[must_use]
    pub fn serves(&self, broker: &str) -> bool {
        matches!(self.health(broker), Some(Health::Alive | Health::Draining))
    }

    /// Returns the broker's listed health. If it is listed twice, the last occurrence applies.
    #[must_use]
    pub fn health(&self, broker: &str) -> Option<Health> {
        self.health.get(broker).copied()
    }
}

impl<'a> Ownership<'a> {
    fn by_hash(broker: Option<&'a str>) -> Self {
        Self { broker, tier: Tier::of_hash(broker), hash_broker: broker }
    }

    /// Returns whether hash placement selects the same broker, so that removing the entry would not
    /// move the group.
    #[must_use]
    pub fn agrees(&self) -> bool {
        self.broker == self.hash_broker
    }
}
