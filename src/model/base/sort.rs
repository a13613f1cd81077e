//! Stable sorts that share one copy of the standard library's sort.
//!
//! Each call of `slice::sort_by` compiles about 8 kB into the Wasm modules. These methods sort
//! positions instead, so the code does not depend on the item type. Use the slice's own methods only
//! where a benchmark sorts hundreds of thousands of items.

use std::cmp::Ordering;

/// The slice's stable sorts, with less code and one more allocation.
pub trait SharedSort<T> {
    /// Like `sort_by`.
    fn shared_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Like `sort_by_cached_key`.
    fn shared_sort_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);

    /// Like `sort`.
    fn shared_sort(&mut self)
    where
        T: Ord,
    {
        self.shared_sort_by(T::cmp);
    }
}

impl<T> SharedSort<T> for [T] {
    fn shared_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering) {
        rearrange(order_of(self, compare), &mut |a, b| self.swap(a, b));
    }

    fn shared_sort_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K) {
        let keys: Vec<K> = self.iter().map(key).collect();
        rearrange(order_of(&keys, K::cmp), &mut |a, b| self.swap(a, b));
    }
}

fn order_of<T>(items: &[T], mut compare: impl FnMut(&T, &T) -> Ordering) -> Vec<usize> {
    sorted_positions(items.len(), &mut |a, b| {
        let pair = items.get(a).zip(items.get(b));
        pair.map_or(Ordering::Equal, |(a, b)| compare(a, b))
    })
}

/// For each position of the result, the position of its item now. Empty if nothing has to move.
fn sorted_positions(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    if (1..len).all(|position| compare(position - 1, position).is_le()) {
        return Vec::new();
    }
    let mut positions: Vec<usize> = (0..len).collect();
    positions.sort_by(|a, b| compare(*a, *b));
    positions
}

/// Follows each cycle of the permutation once.
fn rearrange(mut sources: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..sources.len() {
        let mut position = start;
        while let Some(slot) = sources.get_mut(position) {
            let source = std::mem::replace(slot, position);
            if source == start || source == position {
                break;
            }
            swap(position, source);
            position = source;
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::SharedSort as _;

    proptest! {
        #[test]
        fn equal_keys_keep_their_order(items: Vec<(u8, u16)>) {
            let [mut expected, mut by_key, mut by_comparison] = [(); 3].map(|()| items.clone());
            expected.sort_by_key(|(key, _)| key % 8);
            by_key.shared_sort_by_key(|(key, _)| key % 8);
            by_comparison.shared_sort_by(|a, b| (a.0 % 8).cmp(&(b.0 % 8)));
            prop_assert_eq!(&by_key, &expected);
            prop_assert_eq!(&by_comparison, &expected);
        }
    }
}
