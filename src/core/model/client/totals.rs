//! The impact on several groups, summed up.

use std::collections::BTreeMap;

use super::{Impact, PartitionStats};
use crate::base::time::Millis;
use crate::protocol::api::is_failure;

/// Totals over the partitions and consumers of any number of groups.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ImpactTotals {
    /// The time without a consumer, summed over all partitions.
    pub unconsumed_ms: Millis,
    /// The largest share of one partition in `unconsumed_ms`.
    pub longest_unconsumed_ms: Millis,
    /// The time with several consumers, summed over all partitions.
    pub duplicate_ms: Millis,
    /// The largest share of one partition in `duplicate_ms`.
    pub longest_duplicate_ms: Millis,
    /// How often a partition was assigned to a different consumer.
    pub moved: u64,
    /// How often a revoked partition returned to the same consumer.
    pub returned: u64,
    /// The number of error responses by error name.
    pub errors: BTreeMap<&'static str, u64>,
}

impl ImpactTotals {
    /// Sums up the groups.
    pub fn of<'i>(groups: impl IntoIterator<Item = &'i Impact>) -> Self {
        let mut totals = Self::default();
        for group in groups {
            totals.add_since(group, &Impact::default());
        }
        totals
    }

    /// Adds what has happened to a group since `before`.
    pub(crate) fn add_since(&mut self, group: &Impact, before: &Impact) {
        let unmeasured = PartitionStats::default();
        for (partition, stats) in &group.partitions {
            let earlier = before.partitions.get(partition).unwrap_or(&unmeasured);
            // The wait for a group's normal start is taken back once the partition is assigned.
            let unconsumed_ms = stats.unread_ms.saturating_sub(earlier.unread_ms);
            let duplicate_ms = stats.contested_ms - earlier.contested_ms;
            self.unconsumed_ms += unconsumed_ms;
            self.longest_unconsumed_ms = self.longest_unconsumed_ms.max(unconsumed_ms);
            self.duplicate_ms += duplicate_ms;
            self.longest_duplicate_ms = self.longest_duplicate_ms.max(duplicate_ms);
            self.moved += stats.moved - earlier.moved;
            self.returned += stats.returned - earlier.returned;
        }
        for (response, count) in &group.refusals {
            let new = count - before.refusals.get(response).unwrap_or(&0);
            if new > 0 {
                *self.errors.entry(response.error).or_default() += new;
            }
        }
    }

    /// The errors without `MEMBER_ID_REQUIRED`, which is part of every normal join.
    #[must_use]
    pub fn failures(&self) -> BTreeMap<&'static str, u64> {
        let mut failures = self.errors.clone();
        failures.retain(|error, _| is_failure(error));
        failures
    }

    /// The number of failed requests.
    #[must_use]
    pub fn error_count(&self) -> u64 {
        self.failures().values().sum()
    }

    /// Whether consumption was interrupted or duplicated for longer, or more requests failed.
    #[must_use]
    pub fn is_worse_than(&self, other: &Self) -> bool {
        self.longest_unconsumed_ms > other.longest_unconsumed_ms
            || self.longest_duplicate_ms > other.longest_duplicate_ms
            || self.error_count() > other.error_count()
    }
}
