//! Stable sorts that share one copy of std's.
//!
//! std compiles about 5 kB for each element type and closure. These methods sort indexes through a `dyn` closure instead.

use std::cmp::Ordering;

/// The methods of a slice that sort it. Each does what std's `sort` of the same name does.
pub trait Sort<T> {
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }

    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.order_by(|one, other| key(one).cmp(&key(other)));
    }

    fn order_by_cached_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
}

#[expect(clippy::indexing_slicing, reason = "`swaps` passes only indexes below the length")]
impl<T> Sort<T> for [T] {
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let swaps = swaps(self.len(), &mut |one, other| compare(&self[one], &self[other]));
        apply(self, &swaps);
    }

    fn order_by_cached_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K) {
        if self.len() > 1 {
            let keys = Vec::from_iter(self.iter().map(key));
            apply(self, &swaps(keys.len(), &mut |one, other| keys[one].cmp(&keys[other])));
        }
    }
}

fn apply<T>(items: &mut [T], swaps: &[usize]) {
    for (at, other) in swaps.iter().enumerate() {
        items.swap(at, *other);
    }
}

/// For each position in turn, the one to swap it with. It is empty if the items are in order.
#[inline(never)]
#[expect(
    clippy::disallowed_methods,
    clippy::indexing_slicing,
    reason = "the shared sort of indexes"
)]
fn swaps(count: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    if (1..count).all(|at| compare(at - 1, at).is_le()) {
        return Vec::new();
    }
    let mut sources = Vec::from_iter(0..count);
    sources.sort_by(|one, other| compare(*one, *other));
    for at in 0..count {
        // An item that stood before this position has been swapped away.
        while sources[at] < at {
            sources[at] = sources[sources[at]];
        }
    }
    sources
}

#[cfg(test)]
mod tests {
    #![expect(clippy::disallowed_methods, reason = "std is the reference")]

    use proptest::prelude::*;

    use super::*;

    proptest! {
        #![proptest_config(orrery_testing::random::property(256))]

        #[test]
        fn gives_the_order_of_std_also_among_equals(keys: Vec<u8>) {
            let given = Vec::from_iter(keys.iter().map(|key| key % 16).enumerate());
            let [mut expected, mut plain, mut cached] = [given.clone(), given.clone(), given];
            expected.sort_by_key(|(_, key)| *key);
            plain.order_by_key(|(_, key)| *key);
            cached.order_by_cached_key(|(_, key)| *key);
            prop_assert_eq!([plain, cached], [expected.clone(), expected]);
        }
    }
}
