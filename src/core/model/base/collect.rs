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
