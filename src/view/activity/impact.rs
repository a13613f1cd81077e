//! The impact on several groups, summed up.

use std::collections::BTreeMap;

use super::is_failure;
use crate::base::time::Millis;
use crate::client::Impact;

/// Totals over the partitions and consumers of any number of groups.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ImpactTotals {
    /// The longest total time for which one partition had no consumer.
    pub unconsumed_ms: Millis,
    /// The longest total time for which one partition had several consumers.
    pub duplicate_ms: Millis,
    /// How often a partition was assigned to a different consumer.
    pub moved: u64,
    /// How often a revoked partition returned to the same consumer.
    pub returned: u64,
    /// The number of failed requests by error name.
    pub errors: BTreeMap<&'static str, u64>,
}

impl ImpactTotals {
    /// Sums up the groups.
    pub fn of<'i>(groups: impl IntoIterator<Item = &'i Impact>) -> Self {
        let mut totals = Self::default();
        for group in groups {
            for stats in group.partitions.values() {
                totals.unconsumed_ms = totals.unconsumed_ms.max(stats.unread_ms);
                totals.duplicate_ms = totals.duplicate_ms.max(stats.contested_ms);
                totals.moved += stats.moved;
                totals.returned += stats.returned;
            }
            for (response, count) in &group.refusals {
                if is_failure(response.error) {
                    *totals.errors.entry(response.error).or_default() += count;
                }
            }
        }
        totals
    }

    /// The number of failed requests.
    #[must_use]
    pub fn error_count(&self) -> u64 {
        self.errors.values().sum()
    }

    /// Whether consumption was interrupted or duplicated for longer, or more requests failed.
    #[must_use]
    pub fn is_worse_than(&self, other: &Self) -> bool {
        self.unconsumed_ms > other.unconsumed_ms
            || self.duplicate_ms > other.duplicate_ms
            || self.error_count() > other.error_count()
    }
}
