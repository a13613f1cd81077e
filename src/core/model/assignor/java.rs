//! Java's string ordering and the iteration order of `HashMap` and `HashSet`.
//!
//! Kafka's assignments depend on this order. For example, the hash bucket of a member id decides
//! which member keeps an extra partition.
//!
//! No Rust map can replace this module: std and `indexmap` iterate in sorted, insertion or their
//! own hash order, while Java's order follows from its hash spreading and resize rules. Only the
//! order is computed here. Buckets of more than eight entries, which Java converts to trees, are
//! not modelled.

use std::cmp::Ordering;

use crate::base::cast::u64_of;

/// `String.compareTo`: compares UTF-16 code units.
pub(super) fn compare(left: &str, right: &str) -> Ordering {
    left.encode_utf16().cmp(right.encode_utf16())
}

/// Returns the indexes of `hashes` in the iteration order of a map into which they were inserted.
///
/// `capacity` is the initial number of buckets.
pub(crate) fn iteration_order(hashes: impl Iterator<Item = i32>, mut capacity: u32) -> Vec<usize> {
    let hashes: Vec<i32> = hashes.collect();
    for count in 1..=hashes.len() {
        capacity = capacity_after_insert(capacity, &hashes[..count]);
    }
    let mut order: Vec<(u32, usize)> =
        hashes.iter().map(|hash| bucket(*hash, capacity)).zip(0..).collect();
    order.sort();
    order.into_iter().map(|(_, index)| index).collect()
}

/// Number of buckets of `new HashMap<>()`.
pub(crate) const DEFAULT_CAPACITY: u32 = 16;

/// Number of buckets of `new HashSet<>(collection)` for a collection of `count` elements.
pub(super) fn capacity_for(count: usize) -> u32 {
    presized(count).max(DEFAULT_CAPACITY)
}

/// Number of buckets of `new HashMap<>((int) (count / 0.75f + 1))`.
pub(super) fn presized(count: usize) -> u32 {
    let wanted = u64_of(count) * 4 / 3 + 1;
    u32::try_from(wanted).unwrap_or(u32::MAX / 2).next_power_of_two()
}

/// A set with Java's iteration order that supports removal.
#[derive(Clone, Debug)]
pub(super) struct HashSet<T> {
    /// Hashes of `items`. Both are in insertion order.
    hashes: Vec<i32>,
    items: Vec<T>,
    /// Number of buckets. It never shrinks.
    capacity: u32,
}

impl<T: Copy + Eq> HashSet<T> {
    /// Inserts an item that is not yet in the set.
    pub(super) fn insert(&mut self, hash: i32, item: T) {
        self.hashes.push(hash);
        self.items.push(item);
        self.capacity = capacity_after_insert(self.capacity, &self.hashes);
    }

    pub(super) fn remove(&mut self, item: T) {
        if let Some(at) = self.items.iter().position(|known| *known == item) {
            self.items.remove(at);
            self.hashes.remove(at);
        }
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// Returns the first item in iteration order.
    pub(super) fn first(&self) -> Option<T> {
        let first = self
            .hashes
            .iter()
            .zip(&self.items)
            .min_by_key(|(hash, _)| bucket(**hash, self.capacity));
        first.map(|(_, item)| *item)
    }
}

impl<T> Default for HashSet<T> {
    fn default() -> Self {
        Self { hashes: Vec::new(), items: Vec::new(), capacity: DEFAULT_CAPACITY }
    }
}

/// Returns the capacity after the last of `hashes` was inserted.
///
/// It doubles above a load of 0.75 and, below 64 buckets, when a bucket receives a ninth entry.
fn capacity_after_insert(mut capacity: u32, hashes: &[i32]) -> u32 {
    if let Some(last) = hashes.last().filter(|_| capacity < 64) {
        let colliding =
            hashes.iter().filter(|hash| bucket(**hash, capacity) == bucket(*last, capacity));
        if colliding.count() > 8 {
            capacity *= 2;
        }
    }
    resized(capacity, hashes.len())
}

/// Returns `capacity`, doubled if `len` entries exceed a load of 0.75.
pub(super) fn resized(capacity: u32, len: usize) -> u32 {
    if u64_of(len) * 4 > u64::from(capacity) * 3 { capacity.saturating_mul(2) } else { capacity }
}

/// Number of buckets of `new HashMap<>()` after `count` insertions.
pub(super) fn grown_to(count: usize) -> u32 {
    (1..=count).fold(DEFAULT_CAPACITY, resized)
}

/// Kafka's `Uuid.hashCode`.
pub(super) fn uuid_hash(id: u128) -> i32 {
    let both = (id >> 64) ^ id;
    let low = ((both >> 32) ^ both) & u128::from(u32::MAX);
    u32::try_from(low).unwrap_or_default().cast_signed()
}

/// Kafka's `TopicPartition.hashCode`.
pub(super) fn partition_hash(topic: &str, partition: i32) -> i32 {
    let number = partition.wrapping_add(31).wrapping_mul(31);
    number.wrapping_add(crate::base::hash::java_hash_code(topic))
}

/// Returns the bucket of a hash in a table of `capacity` buckets.
pub(super) fn bucket(hash: i32, capacity: u32) -> u32 {
    let hash = hash.cast_unsigned();
    (hash ^ (hash >> 16)) & (capacity - 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn iterates_by_bucket_then_insertion_order() {
        // 17 falls into the bucket of 1 until the 13th entry doubles the table.
        assert_eq!(iteration_order([17, 3, 1].into_iter(), DEFAULT_CAPACITY), [0, 2, 1]);
        assert_eq!(iteration_order((0..12).chain([17]), DEFAULT_CAPACITY).last(), Some(&12));
        assert_eq!(iteration_order((0..11).chain([17]), DEFAULT_CAPACITY)[2], 11);
        assert_eq!([11, 12, 24].map(capacity_for), [16, 32, 64]);
    }
}
