//! Ways to collect an iterator.

use std::collections::{BTreeMap, BTreeSet};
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

/// Collects into a B-tree by inserting. `collect` is faster for thousands of items, but compiles a sort for each call.
pub trait Collect: IntoIterator + Sized {
    fn into_set(self) -> BTreeSet<Self::Item>
    where
        Self::Item: Ord,
    {
        let mut set = BTreeSet::new();
        for item in self {
            set.insert(item);
        }
        set
    }

    /// The last value of a key wins.
    fn into_map<K: Ord, V>(self) -> BTreeMap<K, V>
    where
        Self: IntoIterator<Item = (K, V)>,
    {
        let mut map = BTreeMap::new();
        for (key, value) in self {
            map.insert(key, value);
        }
        map
    }
}

impl<I: IntoIterator> Collect for I {}
