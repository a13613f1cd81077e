//! The figures that answers report, under the same names everywhere.

use orrery_model::base::messages::Message;

use crate::keys;

/// What a row of [`Costs`](super::Costs) counts. Scripts read the names of the variants, so they must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr, strum::VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub enum Metric {
    /// The longest time for which a partition was not consumed without a break.
    LongestPause,
    /// The unconsumed time of the average partition.
    MeanPause,
    /// The longest time for which a group had no running coordinator.
    LongestOutage,
    /// The longest time that a group needs to consume again.
    LongestRecovery,
    /// The time for which partitions were not consumed, summed over all of them.
    Unconsumed,
    /// The range of [`Self::Unconsumed`] over several runs.
    UnconsumedRange,
    /// The time for which partitions had an owner that processed nothing, summed over all of them.
    Stalled,
    /// The time for which partitions had two owners, summed over all of them.
    TwoOwners,
    /// Records that were processed more than once.
    Repeated,
    /// Records that no consumer processes.
    Skipped,
    /// Completed rebalances.
    Rebalances,
    /// Partitions that running consumers had to give up.
    RevokedPartitions,
    /// Partitions that changed their owner.
    MovedPartitions,
    /// Changes of a group's coordinator.
    Moves,
    /// Groups that change their coordinator at least once.
    MovedGroups,
    /// Groups without a running coordinator.
    UnservedGroups,
    /// Groups that have lost committed offsets.
    GroupsWithLostOffsets,
    /// Partitions that are not consumed at the end.
    UnconsumedPartitions,
    /// The records that wait in the partitions that stop a gate.
    Lag,
    /// The records that arrived in those partitions between two copies.
    ArrivedRecords,
    /// The records that were consumed from those partitions between two copies.
    ConsumedRecords,
    /// Committed offsets that no longer exist.
    LostOffsets,
    /// Committed offsets that moved back.
    ResetOffsets,
    /// The sum of [`Self::LostOffsets`] and [`Self::ResetOffsets`].
    LostOrResetOffsets,
    /// Consumers that do not work at the end.
    FailedConsumers,
    /// Requests that got an error response.
    FailedRequests,
    /// The partitions of one consumer in a log.
    Assignment,
    /// The consumers in a log that have no row of their own.
    OtherConsumers,
    /// This many partitions were read from above offset 0 without a committed offset.
    UncommittedStarts(u64),
}

impl Metric {
    /// The unit of its [amounts](super::Amount), as scripts read it.
    #[must_use]
    pub const fn unit(self) -> &'static str {
        match self {
            Self::LongestPause | Self::MeanPause | Self::LongestOutage | Self::LongestRecovery => {
                "ms"
            }
            Self::Unconsumed | Self::UnconsumedRange | Self::Stalled | Self::TwoOwners => {
                "partition-seconds"
            }
            _ => "count",
        }
    }
}

impl From<Metric> for Message {
    fn from(metric: Metric) -> Self {
        Self::new(match metric {
            Metric::LongestPause => keys::COST_LONGEST_PAUSE,
            Metric::MeanPause => keys::DEPLOYMENT_MEAN_PAUSE,
            Metric::LongestOutage => keys::COST_OUTAGE,
            Metric::LongestRecovery => keys::PLAN_COST_RECOVERY,
            Metric::Unconsumed => keys::COST_UNCONSUMED,
            Metric::UnconsumedRange => keys::DEPLOYMENT_SPREAD,
            Metric::Stalled => keys::COST_STALLED,
            Metric::TwoOwners => keys::COST_TWO_OWNERS,
            Metric::Repeated => keys::COST_REPEATED,
            Metric::Skipped => keys::COST_SKIPPED,
            Metric::Rebalances => keys::COST_REBALANCES,
            Metric::RevokedPartitions => keys::DEPLOYMENT_REVOKED,
            Metric::MovedPartitions => keys::DEPLOYMENT_MOVED,
            Metric::Moves => keys::COST_MOVES,
            Metric::MovedGroups => keys::DIFF_COST_MOVED,
            Metric::UnservedGroups => keys::DIFF_COST_UNSERVED,
            Metric::GroupsWithLostOffsets => keys::COST_GROUPS_WITH_LOST_OFFSETS,
            Metric::Lag => keys::COST_LAG,
            Metric::ArrivedRecords => keys::COST_ARRIVED,
            Metric::ConsumedRecords => keys::COST_CONSUMED,
            Metric::UnconsumedPartitions => keys::COST_UNCONSUMED_PARTITIONS,
            Metric::LostOffsets => keys::COST_LOST_OFFSETS,
            Metric::ResetOffsets => keys::DIFF_COST_RESET,
            Metric::LostOrResetOffsets => keys::DIFF_COST_OFFSETS,
            Metric::FailedConsumers => keys::COST_FAILED_CONSUMERS,
            Metric::FailedRequests => keys::COST_FAILED_REQUESTS,
            Metric::Assignment => keys::COST_ASSIGNMENTS,
            Metric::OtherConsumers => keys::COST_OTHER_CONSUMERS,
            Metric::UncommittedStarts(count) => {
                return Self::new(keys::COST_UNCOMMITTED).with("count", count);
            }
        })
    }
}
