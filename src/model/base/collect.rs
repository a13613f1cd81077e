//! Ways to collect an iterator.

use std::hash::Hash;

use fnv::FnvBuildHasher;
use indexmap::IndexMap;

/// Groups values by key, with the keys in order of first appearance.
pub fn grouped<K: Eq + Hash, V>(pairs: impl IntoIterator<Item = (K, V)>) -> Vec<(K, Vec<V>)> {
    let mut groups: IndexMap<K, Vec<V>, FnvBuildHasher> = IndexMap::default();
    for (key, value) in pairs {
        groups.entry(key).or_default().push(value);
    }
    groups.into_iter().collect()
}

/// Builds a `BTreeMap` or `BTreeSet` by inserting each item.
///
/// `collect` sorts the items first, and compiles a sort of several kB into the Wasm modules for each
/// place that calls it. Use `collect` only where there can be hundreds of thousands of items.
pub trait CollectByInsertion: Iterator + Sized {
    /// The bound `FromIterator` infers the item type as `collect` does.
    fn collect_by_insertion<C: Default + Extend<Self::Item> + FromIterator<Self::Item>>(self) -> C {
        let mut collection = C::default();
        collection.extend(self);
        collection
    }
}

impl<I: Iterator> CollectByInsertion for I {}
