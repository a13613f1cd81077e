//! Kafka's `__consumer_offsets` topic and the mapping from groups to its partitions.

use std::num::NonZeroU32;

use crate::base::hash::java_hash_code;

/// The internal topic that stores group metadata and committed offsets.
pub const OFFSETS_TOPIC: &str = "__consumer_offsets";

/// The default of `offsets.topic.num.partitions`.
pub const OFFSETS_PARTITIONS: NonZeroU32 = NonZeroU32::new(50).unwrap();

/// Returns the offsets partition of a group. In Kafka, its leader is the group's coordinator.
///
/// The result is `Utils.abs(groupId.hashCode()) % partitions`, where `abs` maps `i32::MIN` to 0.
///
/// Source: Apache Kafka 4.4.0, `GroupMetadataManager` / `GroupCoordinatorService.partitionFor`,
/// `Utils.abs`.
pub fn partition_for(group: &str, partitions: NonZeroU32) -> u32 {
    let hash = java_hash_code(group).checked_abs().unwrap_or(0);
    hash.unsigned_abs() % partitions
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn minimum_hash_code_maps_to_partition_zero() {
        assert_eq!(partition_for("polygenelubricants", OFFSETS_PARTITIONS), 0);
        assert_eq!(partition_for("hello", OFFSETS_PARTITIONS), 99_162_322 % 50);
    }
}
