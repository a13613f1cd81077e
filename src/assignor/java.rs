//! Java's order of strings, and the order in which its hash maps and sets are walked.
//!
//! Kafka's results depend on it: which of several members that could keep one more partition does so is
//! decided by the bucket of its id. Buckets with more than eight entries, which Java turns into trees, are
//! not imitated.

use std::cmp::Ordering;

use crate::base::cast::u64_of;

/// By UTF-16 code units.
pub(super) fn compare(left: &str, right: &str) -> Ordering {
    left.encode_utf16().cmp(right.encode_utf16())
}

/// Indexes in the order in which a map walks keys with these hashes, put in one after the other.
///
/// `size` is the size of its table at the start.
pub(super) fn walk(hashes: impl Iterator<Item = i32>, mut size: u32) -> Vec<usize> {
    let hashes: Vec<i32> = hashes.collect();
    for count in 1..=hashes.len() {
        size = grown(size, &hashes[..count]);
    }
    let mut order: Vec<(u32, usize)> = hashes
        .iter()
        .map(|hash| bucket(*hash, size))
        .zip(0..)
        .collect();
    order.sort();
    order.into_iter().map(|(_, index)| index).collect()
}

/// Size of the table of a map that nobody gave a size.
pub(super) const DEFAULT: u32 = 16;

/// Size of the table of a set that is made from a collection of this size.
pub(super) fn table_for(count: usize) -> u32 {
    let wanted = u64_of(count) * 4 / 3 + 1;
    u32::try_from(wanted)
        .unwrap_or(u32::MAX / 2)
        .max(DEFAULT)
        .next_power_of_two()
}

/// A set that things are put into and taken out of again.
#[derive(Clone, Debug)]
pub(super) struct HashSet<T> {
    /// Hashes and items in the order in which they were put in.
    hashes: Vec<i32>,
    items: Vec<T>,
    /// Size of its table, which never shrinks.
    size: u32,
}

impl<T: Copy + Eq> HashSet<T> {
    /// The item must not be in it.
    pub(super) fn insert(&mut self, hash: i32, item: T) {
        self.hashes.push(hash);
        self.items.push(item);
        self.size = grown(self.size, &self.hashes);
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

    /// The first one that a walk meets.
    pub(super) fn first(&self) -> Option<T> {
        let first = self
            .hashes
            .iter()
            .zip(&self.items)
            .min_by_key(|(hash, _)| bucket(**hash, self.size));
        first.map(|(_, item)| *item)
    }
}

impl<T> Default for HashSet<T> {
    fn default() -> Self {
        Self {
            hashes: Vec::new(),
            items: Vec::new(),
            size: DEFAULT,
        }
    }
}

/// Size of the table after the last of these was put in: it doubles when more than three quarters are full,
/// and, as long as it is small, when a ninth one comes into a bucket.
fn grown(mut size: u32, hashes: &[i32]) -> u32 {
    if let Some(last) = hashes.last().filter(|_| size < 64) {
        let crowd = hashes
            .iter()
            .filter(|hash| bucket(**hash, size) == bucket(*last, size));
        if crowd.count() > 8 {
            size *= 2;
        }
    }
    if u64_of(hashes.len()) * 4 > u64::from(size) * 3 {
        size = size.saturating_mul(2);
    }
    size
}

/// Java's hash of a Kafka Uuid, by its 128 bits.
pub(super) fn uuid_hash(id: u128) -> i32 {
    let both = (id >> 64) ^ id;
    let low = ((both >> 32) ^ both) & u128::from(u32::MAX);
    u32::try_from(low).unwrap_or_default().cast_signed()
}

/// Java's hash of a TopicPartition.
pub(super) fn partition_hash(topic: &str, partition: i32) -> i32 {
    let number = partition.wrapping_add(31).wrapping_mul(31);
    number.wrapping_add(crate::base::hash::java_hash_code(topic))
}

fn bucket(hash: i32, table: u32) -> u32 {
    let hash = hash.cast_unsigned();
    (hash ^ (hash >> 16)) & (table - 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_map_is_walked_by_bucket_and_then_by_age() {
        // 17 falls into the bucket of 1 until the 13th entry doubles the table.
        assert_eq!(walk([17, 3, 1].into_iter(), DEFAULT), [0, 2, 1]);
        assert_eq!(walk((0..12).chain([17]), DEFAULT).last(), Some(&12));
        assert_eq!(walk((0..11).chain([17]), DEFAULT)[2], 11);
        assert_eq!([11, 12, 24].map(table_for), [16, 32, 64]);
    }
}
