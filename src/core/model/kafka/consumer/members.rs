//! The members of a consumer group, indexed so that a heartbeat need not visit the others.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use fnv::FnvBuildHasher;
use indexmap::IndexMap;

use super::member::{CurrentAssignment, Member, Partition, Target};
use crate::base::collect::Collect;
use crate::base::hash::java_hash_code;
use crate::base::sort::Sort;
use crate::kafka::config::ServerAssignor;

/// The members by id. Only its own methods change the indexes.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(super) struct Members {
    by_id: IndexMap<Arc<str>, Slot, FnvBuildHasher>,
    next_rank: usize,
    by_instance: BTreeMap<Arc<str>, Arc<str>>,
    pub(super) topics: Counts<Arc<str>>,
    pub(super) regexes: Counts<Arc<str>>,
    pub(super) assignors: Counts<ServerAssignor>,
    pub(super) classic_protocols: Counts<Arc<str>>,
    pub(super) classic_count: usize,
    /// The epochs of the members in state `STABLE`.
    pub(super) stable_epochs: Counts<i32>,
    pub(super) held: Counts<Partition>,
    /// How often Kafka's table of members has doubled from its initial two slots.
    table_doublings: u32,
}

#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
struct Slot {
    /// Increases in insertion order, which `by_id` loses when a member is removed.
    rank: usize,
    member: Member,
}

impl Members {
    pub(super) fn len(&self) -> usize {
        self.by_id.len()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.by_id.is_empty()
    }

    /// Iterates in insertion order.
    pub(super) fn iter(&self) -> impl DoubleEndedIterator<Item = &Member> {
        let mut slots = Vec::from_iter(self.by_id.values());
        slots.order_by_key(|slot| slot.rank);
        slots.into_iter().map(|slot| &slot.member)
    }

    pub(super) fn get(&self, id: &str) -> Option<&Member> {
        self.by_id.get(id).map(|slot| &slot.member)
    }

    pub(super) fn with_instance(&self, instance: Option<&Arc<str>>) -> Option<&Member> {
        self.get(self.by_instance.get(instance?)?)
    }

    /// Adds or replaces a member.
    pub(super) fn put(&mut self, member: Member) {
        self.grow_table();
        if let Some(slot) = self.by_id.get_mut(&member.id) {
            let old = std::mem::replace(&mut slot.member, member.clone());
            self.index(&old, -1);
            self.index(&member, 1);
        } else {
            self.index(&member, 1);
            let rank = self.next_rank;
            self.next_rank += 1;
            self.by_id.insert(member.id.clone(), Slot { rank, member });
        }
    }

    /// Replaces a member's epoch and partitions.
    pub(super) fn set_current(&mut self, id: &str, new: &Arc<CurrentAssignment>) {
        self.grow_table();
        let Some(slot) = self.by_id.get_mut(id) else {
            return;
        };
        let old = std::mem::replace(&mut slot.member.current, new.clone());
        self.stable_epochs.add(new.stable_epoch(), 1);
        self.stable_epochs.add(old.stable_epoch(), -1);
        if old.held().ne(new.held()) {
            self.held.add(new.held(), 1);
            self.held.add(old.held(), -1);
        }
    }

    pub(super) fn remove(&mut self, id: &str) {
        // Kafka clears a member's assignment before removing it, which counts as a write.
        self.grow_table();
        if let Some(old) = self.by_id.swap_remove(id) {
            self.index(&old.member, -1);
        }
    }

    /// Stores a target assignment. One with the same partitions keeps its order.
    pub(super) fn set_target(&mut self, id: &str, target: Target) {
        if let Some(Slot { member, .. }) = self.by_id.get_mut(id)
            && *member.target != target
        {
            member.target = Arc::new(target);
        }
    }

    /// Returns the ids in the iteration order of Kafka's `TimelineHashMap`: by Fibonacci hash slot,
    /// and newest first within a slot. It breaks ties in the `uniform` assignor and selects the
    /// leader after a downgrade.
    pub(super) fn table_order(&self) -> Vec<Arc<str>> {
        let mut ids: Vec<_> = self.iter().rev().map(|member| member.id.clone()).collect();
        ids.order_by_cached_key(|id| {
            let hash = i64::from(java_hash_code(id)).cast_unsigned();
            hash.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> (63 - self.table_doublings)
        });
        ids
    }

    /// Changes the insertion order to `order`, followed by all other members.
    pub(super) fn reorder(&mut self, order: &[Arc<str>]) {
        let ranks: BTreeMap<_, _> = order.iter().zip(0..).into_map();
        for (id, slot) in &mut self.by_id {
            slot.rank = ranks.get(id).copied().unwrap_or(order.len() + slot.rank);
        }
        self.next_rank += order.len();
    }

    fn grow_table(&mut self) {
        let slots = 2 << self.table_doublings;
        self.table_doublings += u32::from((self.len() + 1) * 3 > slots * 4);
    }

    /// Adds a member to the indexes (`step` 1) or removes it (-1).
    fn index(&mut self, member: &Member, step: isize) {
        let (metadata, current) = (&member.metadata, &member.current);
        self.topics.add(metadata.topics.iter(), step);
        self.regexes.add(&metadata.regex, step);
        self.assignors.add(&metadata.assignor, step);
        self.held.add(current.held(), step);
        self.stable_epochs.add(current.stable_epoch(), step);
        if let Some(classic) = &metadata.classic {
            let names = classic.protocols.iter().map(|protocol| &protocol.name);
            self.classic_protocols.add(names, step);
            self.classic_count = self.classic_count.saturating_add_signed(step);
        }
        if let Some(instance) = &metadata.instance {
            if step > 0 {
                self.by_instance.insert(instance.clone(), member.id.clone());
            } else {
                self.by_instance.remove(instance);
            }
        }
    }
}

/// The number of members that have each key. Clones share the counts until one changes.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(super) struct Counts<Key>(
    #[borsh(bound(
        serialize = "Key: BorshSerialize",
        deserialize = "Key: BorshDeserialize + Clone + Ord"
    ))]
    Arc<BTreeMap<Key, usize>>,
);

impl<Key> Default for Counts<Key> {
    fn default() -> Self {
        Self(Arc::default())
    }
}

impl<Key: Ord + Clone + 'static> Counts<Key> {
    pub(super) fn of(&self, key: &Key) -> usize {
        self.0.get(key).copied().unwrap_or_default()
    }

    /// Iterates over the keys that at least one member has.
    pub(super) fn keys(&self) -> impl ExactSizeIterator<Item = &Key> {
        self.0.keys()
    }

    fn add<'k>(&mut self, keys: impl IntoIterator<Item = &'k Key>, step: isize) {
        for key in keys {
            let mut entry = match Arc::make_mut(&mut self.0).entry(key.clone()) {
                Entry::Occupied(entry) => entry,
                Entry::Vacant(entry) => entry.insert_entry(0),
            };
            match entry.get().saturating_add_signed(step) {
                0 => entry.remove(),
                count => entry.insert(count),
            };
        }
    }
}
