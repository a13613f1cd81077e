//! Who coordinates a group: entries first, then the hash.
//!
//! Source: kaas-rs/kaas 44f5471, coordinator.rs (`coordinator_of`). Every broker-side question
//! goes through [`View`], so that no component can read one tier only.

use std::sync::Arc;

use serde::{Serialize, Serializer};

use crate::base::cast::{u32_of, usize_of};
use crate::base::lookup::Lookup;
use crate::kaas::assignment::{Assignment, GroupEntry, Health};
use crate::kaas::routing::Brokers;
use crate::protocol::rules::{OwnershipCheck, Rules};

/// Which tier gave the answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tier {
    /// An entry of `consumerGroups`.
    Explicit,
    /// The hash over the broker rows.
    Hash,
    /// Nobody.
    None,
}

/// An assignment prepared for many questions: entries looked up, broker rows sorted.
#[derive(Clone, Debug)]
pub struct View {
    assignment: Arc<Assignment>,
    brokers: Brokers,
    /// Group id -> index of its first entry.
    entries: Lookup<Arc<str>, u32>,
    /// Broker id -> health of its last row.
    health: Lookup<Arc<str>, Health>,
    explicit_only: bool,
}

/// The answer to "who coordinates this group?".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ownership<'a> {
    /// The broker that the rules name, whatever its health; `None`: nobody.
    pub broker: Option<&'a str>,
    /// The tier that named it.
    pub tier: Tier,
    /// What the hash alone says.
    pub hash_broker: Option<&'a str>,
}

impl Tier {
    /// The word in reports and scenario files.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Explicit => "explicit",
            Self::Hash => "hash",
            Self::None => "none",
        }
    }

    /// Of an answer that the hash has given.
    fn of_hash(broker: Option<&str>) -> Self {
        broker.map_or(Self::None, |_| Self::Hash)
    }
}

impl Serialize for Tier {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

/// A group with everything that decides who coordinates it.
#[derive(Clone, Copy, Debug)]
pub struct Place<'a> {
    /// Who coordinates it, by both tiers.
    pub owner: Ownership<'a>,
    /// Its slot; `None` without rows.
    pub slot: Option<u32>,
    /// Its entry: the first one in file order.
    pub entry: Option<&'a GroupEntry>,
}

impl View {
    /// Prepares an assignment under the given rules.
    #[must_use]
    pub fn new(assignment: Arc<Assignment>, rules: &Rules) -> Self {
        let mut entries = Lookup::with_capacity(assignment.consumer_groups.len());
        for (at, entry) in assignment.consumer_groups.iter().enumerate() {
            // Readers take the first entry in file order.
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
            brokers: Brokers::of(&assignment.brokers, rules.divisor),
            entries,
            explicit_only: rules.ownership_check == OwnershipCheck::ExplicitEverywhere,
            assignment,
        }
    }

    /// The assignment this was prepared from.
    #[must_use]
    pub fn assignment(&self) -> &Arc<Assignment> {
        &self.assignment
    }

    /// The prepared broker rows.
    #[must_use]
    pub fn brokers(&self) -> &Brokers {
        &self.brokers
    }

    /// Broker of the group's entry: the first one in file order.
    #[must_use]
    pub fn entry(&self, group: &str) -> Option<&str> {
        self.entry_of(group).map(|entry| &*entry.broker)
    }

    /// The group's entry: the first one in file order.
    #[must_use]
    pub fn entry_of(&self, group: &str) -> Option<&GroupEntry> {
        let index = usize_of(*self.entries.get(group)?);
        self.assignment.consumer_groups.get(index)
    }

    /// Who coordinates the group, by both tiers.
    #[must_use]
    pub fn owner(&self, group: &str) -> Ownership<'_> {
        self.place(group).owner
    }

    /// Who coordinates the group, and why, for one hash and one look at the entries.
    #[must_use]
    pub fn place(&self, group: &str) -> Place<'_> {
        let route = self.brokers.route(group);
        let hash_broker = route.coordinator.and_then(|index| self.brokers.id(index));
        let entry = self.entry_of(group);
        let (broker, tier) = self.answer(entry, || hash_broker);
        Place {
            owner: Ownership {
                broker,
                tier,
                hash_broker,
            },
            slot: route.slot,
            entry,
        }
    }

    /// The broker of [`View::owner`], without a hash where an entry answers.
    #[must_use]
    pub fn coordinator(&self, group: &str) -> Option<&str> {
        self.answer(self.entry_of(group), || self.hash_answer(group))
            .0
    }

    /// The broker that coordinates a group with this entry, and the tier that says so.
    fn answer<'a>(
        &self,
        entry: Option<&'a GroupEntry>,
        by_hash: impl FnOnce() -> Option<&'a str>,
    ) -> (Option<&'a str>, Tier) {
        match entry {
            Some(entry) => (Some(&entry.broker), Tier::Explicit),
            None if self.explicit_only => (None, Tier::None),
            None => {
                let broker = by_hash();
                (broker, Tier::of_hash(broker))
            }
        }
    }

    /// Who coordinates a transactional id: the hash tier alone.
    #[must_use]
    pub fn transaction_owner(&self, transactional_id: &str) -> Ownership<'_> {
        Ownership::by_hash(self.hash_answer(transactional_id))
    }

    /// What the hash alone says.
    #[must_use]
    pub fn hash_answer(&self, key: &str) -> Option<&str> {
        self.brokers.id(self.brokers.route(key).coordinator?)
    }

    /// Where the hash points when everybody is alive.
    #[must_use]
    pub fn home(&self, group: &str) -> Option<&str> {
        let hash = self.brokers.route(group).hash;
        self.brokers.id(hash.checked_rem(self.brokers.len())?)
    }

    /// Whether the broker has a row and serves: a draining one still does.
    #[must_use]
    pub fn serves(&self, broker: &str) -> bool {
        matches!(self.health(broker), Some(Health::Alive | Health::Draining))
    }

    /// Health of a broker's row, the last one if it has several; `None` without a row.
    #[must_use]
    pub fn health(&self, broker: &str) -> Option<Health> {
        self.health.get(broker).copied()
    }
}

impl<'a> Ownership<'a> {
    fn by_hash(broker: Option<&'a str>) -> Self {
        Self {
            broker,
            tier: Tier::of_hash(broker),
            hash_broker: broker,
        }
    }

    /// Whether the hash would give the same answer, so that losing the entry would move nothing.
    #[must_use]
    pub fn agrees(&self) -> bool {
        self.broker == self.hash_broker
    }
}
