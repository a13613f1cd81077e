//! A hash map without iteration, so that no result can depend on hash order.
#![allow(clippy::disallowed_types)]

use std::borrow::Borrow;
use std::hash::Hash;

use borsh::{BorshDeserialize, BorshSerialize};
use rustc_hash::FxHashMap;

/// A lookup-only hash map. Use a `Vec` or a `BTreeMap` to iterate.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Lookup<Key, Value>(
    #[borsh(bound(
        serialize = "Key: BorshSerialize + Ord, Value: BorshSerialize",
        deserialize = "Key: BorshDeserialize + Ord + Hash, Value: BorshDeserialize"
    ))]
    FxHashMap<Key, Value>,
);

impl<Key, Value> Default for Lookup<Key, Value> {
    fn default() -> Self {
        Self(FxHashMap::default())
    }
}

impl<Key: Eq + Hash, Value> Lookup<Key, Value> {
    /// Creates an empty map with capacity for `keys` entries.
    #[must_use]
    pub fn with_capacity(keys: usize) -> Self {
        Self(FxHashMap::with_capacity_and_hasher(keys, Default::default()))
    }

    /// Returns the value for `key`.
    #[must_use]
    pub fn get<Q>(&self, key: &Q) -> Option<&Value>
    where
        Key: Borrow<Q>,
        Q: Eq + Hash + ?Sized,
    {
        self.0.get(key)
    }

    /// Inserts a value and returns the previous one.
    pub fn insert(&mut self, key: Key, value: Value) -> Option<Value> {
        self.0.insert(key, value)
    }

    /// Removes a key and returns its value.
    pub fn remove<Q>(&mut self, key: &Q) -> Option<Value>
    where
        Key: Borrow<Q>,
        Q: Eq + Hash + ?Sized,
    {
        self.0.remove(key)
    }
}

impl<Key: Eq + Hash, Value> FromIterator<(Key, Value)> for Lookup<Key, Value> {
    fn from_iter<Pairs: IntoIterator<Item = (Key, Value)>>(pairs: Pairs) -> Self {
        Self(pairs.into_iter().collect())
    }
}
