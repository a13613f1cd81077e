//! What the offsets of one group did between two sets of tables.

use serde::Serialize;

use crate::evidence::changes::trend::{GroupLag, Trend};

/// One group in two sets of tables. Counts are in records, over the partitions with a committed
/// offset in both, and `None` if there are none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct GroupTrend {
    /// The group.
    pub group_id: String,
    /// What its offsets did.
    pub trend: Trend,

    /// The lag in the first tables.
    pub lag_before: Option<u64>,
    /// The lag in the second.
    pub lag_after: Option<u64>,
    /// How far the committed offsets have advanced.
    pub consumed: Option<i64>,
    /// How far the log end offsets have advanced.
    pub produced: Option<i64>,
    /// The time between the two tables.
    pub interval_ms: Option<u64>,
    /// The time after the second table until the lag is gone, if both rates stay the same.
    pub seconds_left: Option<u64>,
    /// The partitions that are left out, because one table has no committed offset for them.
    pub partitions_not_compared: u32,
}

impl GroupLag {
    /// The group as a result lists it.
    #[must_use]
    pub fn report(&self) -> GroupTrend {
        GroupTrend {
            group_id: self.id.clone(),
            trend: self.trend(),
            lag_before: self.total.map(|total| total.before),
            lag_after: self.total.map(|total| total.after),
            consumed: self.total.map(|total| total.consumed),
            produced: self.total.map(|total| total.produced),
            interval_ms: self.interval_ms,
            seconds_left: self.seconds_left,
            partitions_not_compared: self.partitions.not_compared,
        }
    }
}
