//! Hash placement: which kaas broker coordinates a group that `assignment.json` does not pin.
//!
//! 1. Hash the UTF-8 bytes of the id with FNV-1a 32.
//! 2. Sort the listed brokers, including dead ones, bytewise by id (`kaas-10` before `kaas-2`).
//! 3. The *slot* is the hash modulo the length of that list. Its broker is *preferred*.
//! 4. The preferred broker coordinates if it is alive. Otherwise the fallback (*alternate*) does:
//!    `alive[slot % alive.len()]`, over the alive brokers in the same order.
//! 5. If no broker is listed or alive, there is no coordinator.
//!
//! Draining and dead brokers both count as down. A broker listed twice counts twice in both lists,
//! with the health of its last occurrence. Transactional ids are always placed this way.
//!
//! The proposed rules `fallback` and `placement` change this for groups; see `Brokers::route_group`.
//!
//! Source: kaas-rs/kaas 44f5471, group_hash.rs.

use std::num::NonZeroU32;

use borsh::{BorshDeserialize, BorshSerialize};

use crate::base::cast::{u32_of, usize_of};
use crate::base::hash::{fnv1a_32, rendezvous_weight};
use crate::base::sort::Sort;
use crate::kaas::assignment::{BrokerRow, Health};
use crate::protocol::design::{Divisor, Fallback, Placement, Rules};

pub use crate::protocol::api::offsets_topic::{OFFSETS_PARTITIONS, partition_for};

/// A routing table, built once per assignment. Routing an id then takes one hash, one remainder and
/// two lookups, without allocating.
///
/// Indexes refer to the sorted broker list. A broker listed twice has two indexes, and
/// [`Brokers::index_of`] returns the first.
///
/// ```
/// use orrery_model::kaas::routing::Brokers;
///
/// let brokers = Brokers::from_ids(&["kaas-0", "kaas-1", "kaas-2"], &["kaas-0", "kaas-2"]);
/// let route = brokers.route("group-1");
/// // Slot 1 is kaas-1, which is down; 1 mod 2 alive is the second alive one.
/// assert_eq!((route.hash, route.slot, route.alternate), (1_841_822_950, Some(1), Some(1)));
/// assert_eq!(route.coordinator.and_then(|index| brokers.id(index)), Some("kaas-2"));
/// ```
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Brokers {
    ids: Vec<String>,
    is_alive: Vec<bool>,
    alive: Vec<u32>,
    divisor: Divisor,
    /// The coordinator's index, or [`NONE`], for each slot. The length is the hash modulus.
    by_slot: Vec<u32>,
}

/// The result of routing an id, with the intermediate values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Route {
    /// FNV-1a 32 of the id.
    pub hash: u32,
    /// The hash modulo the slot count. `None` if no broker is listed or, under `alive-count`,
    /// alive.
    pub slot: Option<u32>,
    /// The index of the slot's broker. Under `alive-count` that broker is always alive.
    pub preferred: Option<u32>,
    /// The fallback broker's position in [`Brokers::alive`], if a fallback is used.
    pub alternate: Option<u32>,
    /// The coordinator's index, or `None` if no broker is alive.
    pub coordinator: Option<u32>,
}

impl Brokers {
    /// Builds the table from an assignment's broker list, which may be unsorted and have
    /// duplicates.
    #[must_use]
    pub fn of(rows: &[BrokerRow], divisor: Divisor) -> Self {
        let mut sorted: Vec<(&str, bool)> =
            rows.iter().map(|row| (row.id.as_str(), row.health == Health::Alive)).collect();
        // The sort must be stable: a broker's last occurrence determines its health.
        #[expect(clippy::disallowed_methods, reason = "a lookup builds hundreds of tables")]
        sorted.sort_by(|left, right| left.0.cmp(right.0));
        let is_alive = sorted
            .chunk_by(|left, right| left.0 == right.0)
            .flat_map(|same| {
                std::iter::repeat_n(same.last().is_some_and(|&(_, alive)| alive), same.len())
            })
            .collect();
        Self::prepare(sorted.into_iter().map(|(id, _)| id.to_owned()).collect(), is_alive, divisor)
    }

    /// Builds the table under kaas' rule. `ids` may be unsorted and have duplicates. Brokers
    /// missing from `alive` are down; ids found only in `alive` are ignored.
    #[must_use]
    pub fn from_ids<Id: AsRef<str>, Alive: AsRef<str>>(ids: &[Id], alive: &[Alive]) -> Self {
        let mut alive: Vec<&str> = alive.iter().map(AsRef::as_ref).collect();
        alive.order();
        let mut ids: Vec<String> = ids.iter().map(|id| id.as_ref().to_owned()).collect();
        ids.order();
        let is_alive = ids.iter().map(|id| alive.binary_search(&id.as_str()).is_ok()).collect();
        Self::prepare(ids, is_alive, Divisor::default())
    }

    /// Rebuilds the table under another `divisor` variant.
    #[must_use]
    pub fn with_divisor(self, divisor: Divisor) -> Self {
        Self::prepare(self.ids, self.is_alive, divisor)
    }

    /// Rebuilds the table with one broker marked alive or down. An unknown id changes nothing.
    #[must_use]
    pub fn with_alive(mut self, id: &str, alive: bool) -> Self {
        for (known, is_alive) in self.ids.iter().zip(&mut self.is_alive) {
            if known == id {
                *is_alive = alive;
            }
        }
        Self::prepare(self.ids, self.is_alive, self.divisor)
    }

    /// Routes a group id or transactional id.
    #[must_use]
    pub fn route(&self, key: &str) -> Route {
        self.route_bytes(key.as_bytes())
    }

    /// Routes a group id under the proposed rules. Rendezvous hashing has neither slots nor a fallback:
    /// its preferred broker is the one with the highest score of all.
    #[inline]
    pub(crate) fn route_group(&self, group: &str, rules: Rules) -> Route {
        let route = self.route(group);
        match rules.placement {
            Placement::Modulo if let (Some(slot), Some(_)) = (route.slot, route.alternate) => {
                let alternate = self.fallback(rules.fallback, route.hash, slot);
                let fallback = alternate.and_then(|position| self.alive.get(usize_of(position)));
                Route { alternate, coordinator: fallback.copied(), ..route }
            }
            Placement::Modulo => route,
            Placement::Rendezvous => Route {
                hash: route.hash,
                slot: None,
                preferred: self.highest_score(group, 0..self.len()),
                alternate: None,
                coordinator: self.rendezvous(group),
            },
        }
    }

    /// The position in [`Self::alive`] of the broker that takes a group whose slot's broker is down.
    fn fallback(&self, rule: Fallback, hash: u32, slot: u32) -> Option<u32> {
        let alive = u32_of(self.alive.len());
        match rule {
            Fallback::BySlot => slot.checked_rem(alive),
            Fallback::ById => hash.checked_rem(alive),
        }
    }

    /// Routes an id given as UTF-8 bytes.
    #[must_use]
    pub fn route_bytes(&self, key: &[u8]) -> Route {
        self.route_hash(fnv1a_32(key))
    }

    /// Routes an id given as its [`fnv1a_32`] hash.
    #[must_use]
    pub fn route_hash(&self, hash: u32) -> Route {
        let nowhere =
            Route { hash, slot: None, preferred: None, alternate: None, coordinator: None };
        let Some(slot) = self.slot_of(hash) else {
            return nowhere;
        };
        let preferred = match self.divisor {
            Divisor::FullBrokerSet => Some(slot),
            Divisor::AliveCount => self.alive.get(usize_of(slot)).copied(),
        };
        let coordinator = self.coordinator_of_slot(slot);
        let alternate = if coordinator == preferred {
            None
        } else {
            slot.checked_rem(u32_of(self.alive.len()))
        };
        Route { hash, slot: Some(slot), preferred, alternate, coordinator }
    }

    /// Returns the slot of a hash, or `None` if there are no slots.
    #[must_use]
    #[inline]
    pub fn slot_of(&self, hash: u32) -> Option<u32> {
        hash.checked_rem(self.slots())
    }

    /// Returns the number of slots, which is the hash modulus.
    #[must_use]
    #[inline]
    pub fn slots(&self) -> u32 {
        u32_of(self.by_slot.len())
    }

    /// Returns the index of a slot's coordinator, or `None` if no broker is alive or the slot is
    /// out of range.
    #[must_use]
    #[inline]
    pub fn coordinator_of_slot(&self, slot: u32) -> Option<u32> {
        self.by_slot.get(usize_of(slot)).copied().filter(|&index| index != NONE)
    }

    /// Returns the coordinator's index, or [`NONE`], for each slot. Used for bulk placement.
    #[must_use]
    pub fn coordinators_by_slot(&self) -> &[u32] {
        &self.by_slot
    }

    /// Returns the alive broker with the highest [`rendezvous_weight`] for the group, as the
    /// variant `firstEntry: rendezvous` selects it. The lowest index wins a tie.
    #[must_use]
    pub fn rendezvous(&self, group: &str) -> Option<u32> {
        self.highest_score(group, self.alive.iter().copied())
    }

    fn highest_score(&self, group: &str, indexes: impl Iterator<Item = u32>) -> Option<u32> {
        let weigh = |index: u32| self.id(index).map(|id| (rendezvous_weight(group, id), index));
        let heavier =
            |best: (u64, u32), next: (u64, u32)| if next.0 > best.0 { next } else { best };
        indexes.filter_map(weigh).reduce(heavier).map(|(_, index)| index)
    }

    /// Returns the id of the broker at `index`.
    #[must_use]
    pub fn id(&self, index: u32) -> Option<&str> {
        self.ids.get(usize_of(index)).map(String::as_str)
    }

    /// Returns the first index of a broker id.
    #[must_use]
    pub fn index_of(&self, id: &str) -> Option<u32> {
        let first = self.ids.partition_point(|known| known.as_str() < id);
        self.ids.get(first).filter(|known| *known == id).map(|_| u32_of(first))
    }

    /// Returns the broker ids, sorted bytewise, including duplicates.
    #[must_use]
    pub fn ids(&self) -> &[String] {
        &self.ids
    }

    /// Returns the indexes of the alive brokers in ascending order.
    #[must_use]
    pub fn alive(&self) -> &[u32] {
        &self.alive
    }

    /// Returns whether the broker at `index` is alive.
    #[must_use]
    pub fn is_alive(&self, index: u32) -> bool {
        self.is_alive.get(usize_of(index)).copied().unwrap_or(false)
    }

    /// Returns the number of listed brokers, including duplicates.
    #[must_use]
    pub fn len(&self) -> u32 {
        u32_of(self.ids.len())
    }

    /// Returns whether no broker is listed.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.ids.is_empty()
    }

    /// Returns the `divisor` variant in use.
    #[must_use]
    pub fn divisor(&self) -> Divisor {
        self.divisor
    }

    fn prepare(ids: Vec<String>, is_alive: Vec<bool>, divisor: Divisor) -> Self {
        let alive: Vec<u32> = (0..)
            .zip(&is_alive)
            .filter(|(_, is_alive)| **is_alive)
            .map(|(index, _)| index)
            .collect();
        let by_slot = match divisor {
            Divisor::FullBrokerSet => (0..)
                .zip(&is_alive)
                .map(|(slot, is_alive)| if *is_alive { slot } else { alternate(&alive, slot) })
                .collect(),
            Divisor::AliveCount => alive.clone(),
        };
        Self { ids, is_alive, alive, divisor, by_slot }
    }
}

/// Returns N of the file `txn_state/slot-N.json` that stores a transactional id.
///
/// This slot is unrelated to the routing slot: [`Brokers::route`] selects the broker that writes
/// the file.
///
/// Source: kaas-rs/kaas 44f5471, transaction store.
#[must_use]
pub fn txn_slot(transactional_id: &str, slots: NonZeroU32) -> u32 {
    fnv1a_32(transactional_id.as_bytes()) % slots
}

/// Returns the index of a slot's fallback broker, or [`NONE`].
fn alternate(alive: &[u32], slot: u32) -> u32 {
    let position = slot.checked_rem(u32_of(alive.len()));
    position.and_then(|position| alive.get(usize_of(position))).copied().unwrap_or(NONE)
}

/// Stands for "no broker" in arrays of indexes.
pub const NONE: u32 = u32::MAX;
/// The default number of transaction slot files.
pub const TXN_SLOTS: NonZeroU32 = NonZeroU32::new(50).unwrap();

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fallback_depends_only_on_the_slot() {
        let five = ["b4", "b3", "b2", "b1", "b0"];
        let brokers = Brokers::from_ids(&five, &["b0", "b2", "b3", "b4", "unknown"]);
        assert_eq!(brokers.coordinators_by_slot(), [0, 2, 2, 3, 4]);
        assert_eq!(brokers.alive(), [0, 2, 3, 4]);
        let last_down = Brokers::from_ids(&five, &five).with_alive("b4", false);
        assert_eq!(last_down.coordinators_by_slot(), [0, 1, 2, 3, 0]);
        // Hash 6 mod 5 is slot 1, whose broker is down. Slot 1 mod 4 selects the second alive
        // broker.
        let route = Route {
            hash: 6,
            slot: Some(1),
            preferred: Some(1),
            alternate: Some(1),
            coordinator: Some(2),
        };
        assert_eq!(brokers.route_hash(6), route);
    }

    #[test]
    fn duplicate_brokers_all_count_and_use_the_last_health() {
        let rows = [
            row("b", Health::Alive),
            row("a", Health::Alive),
            row("b", Health::Draining),
            row("a", Health::Dead),
            row("a", Health::Alive),
        ];
        let brokers = Brokers::of(&rows, Divisor::FullBrokerSet);
        assert_eq!(brokers.ids(), ["a", "a", "a", "b", "b"]);
        assert_eq!(brokers.coordinators_by_slot(), [0, 1, 2, 0, 1]);
        assert_eq!(
            (brokers.index_of("b"), brokers.index_of("aa"), brokers.index_of("c")),
            (Some(3), None, None)
        );
        let by_alive = brokers.with_divisor(Divisor::AliveCount);
        assert_eq!(by_alive.coordinators_by_slot(), [0, 1, 2]);
        assert_eq!(by_alive.divisor(), Divisor::AliveCount);
    }

    #[test]
    fn no_coordinator_without_an_alive_broker() {
        let none: [&str; 0] = [];
        let nowhere =
            Route { hash: 7, slot: None, preferred: None, alternate: None, coordinator: None };
        assert_eq!(Brokers::from_ids(&none, &["a"]).route_hash(7), nowhere);
        let empty = |ids: &[&str]| Brokers::from_ids(ids, &none).is_empty();
        assert!(empty(&none) && !empty(&["a"]));
        let down = Brokers::from_ids(&["a", "b"], &none);
        assert_eq!(down.route_hash(7), Route { slot: Some(1), preferred: Some(1), ..nowhere });
        assert_eq!(down.rendezvous("g"), None);
        assert_eq!(down.with_divisor(Divisor::AliveCount).route_hash(7), nowhere);
    }

    #[test]
    fn alive_count_divisor_needs_no_fallback() {
        let brokers =
            Brokers::from_ids(&["a", "b", "c"], &["a", "c"]).with_divisor(Divisor::AliveCount);
        let route = Route {
            hash: 7,
            slot: Some(1),
            preferred: Some(2),
            alternate: None,
            coordinator: Some(2),
        };
        assert_eq!(brokers.route_hash(7), route);
    }

    fn row(id: &str, health: Health) -> BrokerRow {
        BrokerRow { id: id.to_owned(), health, last_seen: String::new(), extra: Vec::new() }
    }
}
