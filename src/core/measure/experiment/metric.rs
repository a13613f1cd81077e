//! The figures that answers report. Each is declared once, with its name, its unit and its query over a trace.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use serde::Serialize;

use super::{Measured, Trace};
use crate::keys;

/// What a row of a table counts. Scripts read the names of the variants, so they must not change.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    strum::IntoStaticStr,
    strum::VariantNames,
)]
#[serde(into = "&'static str")]
#[strum(serialize_all = "kebab-case")]
pub enum Metric {
    /// Groups that have lost offsets or can lose them, if their consumers subscribe.
    OffsetsAtRisk,
    /// The same if their consumers use `assign()`.
    OffsetsAtRiskWithAssign,
    /// Groups that have lost committed offsets.
    GroupsWithLostOffsets,
    /// Groups for which a transaction has committed without storing its offsets.
    GroupsWithDroppedOffsets,
    /// Groups for which OffsetFetch has returned other offsets than the stored ones.
    GroupsWithWrongOffsets,
    /// Committed offsets that no longer exist.
    LostOffsets,
    /// Records that no consumer processes.
    Skipped,
    /// Consumers that do not work at the end.
    FailedConsumers,
    /// Groups without a running coordinator.
    UnservedGroups,
    /// Partitions that are not consumed at the end.
    UnconsumedPartitions,
    /// Running brokers that coordinate no group at the end.
    IdleBrokers,
    /// Groups on the busiest broker at the end.
    BusiestAfterwards,
    /// Changes of a group's coordinator. A group that leaves and returns counts twice.
    Moves,
    /// Groups that stay in the memory of a broker that no longer coordinates them.
    StaleGroups,
    /// The most groups that a broker has at any time.
    Busiest,
    /// Groups that a broker has dropped from memory although it coordinates them.
    DroppedGroups,
    /// Stale groups that brokers list.
    ListedStaleGroups,
    /// Consumers that still wait to join at the end.
    WaitingConsumers,
    /// The time for which every broker was down.
    NoBroker,
    /// The longest time for which a partition was not consumed without a break.
    LongestPause,
    /// The sum of [`Self::Unconsumed`] and [`Self::Stalled`].
    Interrupted,
    /// The time for which partitions were not consumed, summed over all of them.
    Unconsumed,
    /// The time for which partitions had an owner that processed nothing, summed over all of them.
    Stalled,
    /// The time for which partitions had two owners, summed over all of them.
    TwoOwners,
    /// The longest time for which a group had no running coordinator.
    LongestOutage,
    /// Records that were processed more than once.
    Repeated,
    /// New generations or, under the consumer protocol, target assignments.
    Rebalances,
    /// Partitions that running consumers had to give up.
    RevokedPartitions,
    /// Partitions that changed their owner.
    MovedPartitions,
    /// Requests that got an error response.
    FailedRequests,
    /// The unconsumed time of the average partition.
    MeanPause,
    /// The longest time that a group needs to consume again.
    LongestRecovery,
    /// The range of [`Self::Unconsumed`] over several runs.
    UnconsumedRange,
    /// Groups that change their coordinator at least once.
    MovedGroups,
    /// The records that wait in the partitions that stop a gate.
    Lag,
    /// The records that arrived in those partitions between two copies.
    ArrivedRecords,
    /// The records that were consumed from those partitions between two copies.
    ConsumedRecords,
    /// Committed offsets that moved back.
    ResetOffsets,
    /// The sum of [`Self::LostOffsets`] and [`Self::ResetOffsets`].
    LostOrResetOffsets,
    /// The partitions of one consumer in a log.
    Assignment,
    /// The consumers in a log that have no row of their own.
    OtherConsumers,
    /// This many partitions were read from above offset 0 without a committed offset.
    UncommittedStarts(u64),
}

/// The unit of a metric's amounts, as scripts read it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Unit {
    Ms,
    PartitionSeconds,
    Count,
}

/// How much a metric matters to consumers. The worst comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// Consumers do not recover from it by themselves.
    Lasting,
    Pause,
    Repeats,
    Balance,
    Moves,
}

struct Declaration {
    label: Key,
    unit: Unit,
    weight: Weight,
    query: Query,
}

type Query = fn(&Trace) -> Option<Measured>;

const fn of_run(label: Key, unit: Unit, weight: Weight, query: Query) -> Declaration {
    Declaration { label, unit, weight, query }
}

/// A figure that comes from snapshots, logs or other metrics, and ranks nothing.
const fn given(label: Key, unit: Unit) -> Declaration {
    of_run(label, unit, Weight::Moves, |_| None)
}

impl Metric {
    fn declaration(self) -> Declaration {
        use Unit::*;
        use Weight::*;
        match self {
            Self::OffsetsAtRisk => of_run(keys::COST_OFFSETS_AT_RISK, Count, Lasting, |trace| {
                count(trace.coordination.at_risk)
            }),
            Self::OffsetsAtRiskWithAssign => {
                of_run(keys::COST_OFFSETS_AT_RISK_WITH_ASSIGN, Count, Lasting, |trace| {
                    count(trace.coordination.at_risk_with_assign)
                })
            }
            Self::GroupsWithLostOffsets => {
                of_run(keys::COST_GROUPS_WITH_LOST_OFFSETS, Count, Lasting, |trace| {
                    count(Some(trace.lost.len()))
                })
            }
            Self::GroupsWithDroppedOffsets => {
                of_run(keys::COST_DROPPED_OFFSETS, Count, Lasting, |trace| {
                    count(Some(trace.dropped.len()))
                })
            }
            Self::GroupsWithWrongOffsets => {
                of_run(keys::COST_WRONG_OFFSETS, Count, Lasting, |trace| {
                    count(Some(trace.misread.len()))
                })
            }
            Self::NoBroker => of_run(keys::COST_NO_BROKER, Ms, Pause, Trace::no_broker),
            Self::LostOffsets => of_run(keys::COST_LOST_OFFSETS, Count, Lasting, |trace| {
                Some(Measured::exact(trace.marks.as_ref()?.lost_offsets))
            }),
            Self::Skipped => of_run(keys::COST_SKIPPED, Count, Lasting, Trace::skipped),
            Self::FailedConsumers => of_run(keys::COST_FAILED_CONSUMERS, Count, Lasting, |trace| {
                let failed = trace.stopped.len() + trace.unstarted.len();
                count(Some(trace.marks.as_ref().map_or(failed, |marks| marks.unstable)))
            }),
            Self::UnservedGroups => of_run(keys::DIFF_COST_UNSERVED, Count, Lasting, |trace| {
                count(Some(trace.unavailable.0))
            }),
            Self::UnconsumedPartitions => {
                of_run(keys::COST_UNCONSUMED_PARTITIONS, Count, Lasting, |trace| {
                    count(Some(trace.disruption.as_ref()?.still_paused.len()))
                })
            }
            Self::IdleBrokers => of_run(keys::COST_IDLE_BROKERS, Count, Balance, |trace| {
                count(Some(
                    trace.coordination.loads.as_ref()?.iter().filter(|load| **load == 0).count(),
                ))
            }),
            Self::BusiestAfterwards => {
                of_run(keys::COST_BUSIEST_AFTERWARDS, Count, Balance, |trace| {
                    placed(Some(
                        trace
                            .coordination
                            .loads
                            .as_ref()?
                            .iter()
                            .copied()
                            .max()
                            .unwrap_or_default(),
                    ))
                })
            }
            Self::Moves => {
                of_run(keys::COST_MOVES, Count, Moves, |trace| placed(trace.coordination.moves))
            }
            Self::StaleGroups => of_run(keys::COST_STALE_GROUPS, Count, Balance, |trace| {
                count(trace.coordination.stale)
            }),
            Self::Busiest => {
                of_run(keys::COST_BUSIEST, Count, Balance, |trace| placed(trace.coordination.peak))
            }
            Self::DroppedGroups => of_run(keys::COST_DROPPED_GROUPS, Count, Balance, |trace| {
                count(trace.coordination.dropped)
            }),
            Self::ListedStaleGroups => {
                of_run(keys::COST_LISTED_STALE_GROUPS, Count, Balance, |trace| {
                    count(trace.coordination.listed)
                })
            }
            Self::WaitingConsumers => {
                of_run(keys::COST_WAITING_CONSUMERS, Count, Lasting, |trace| {
                    count(trace.coordination.waiting)
                })
            }
            Self::LongestPause => of_run(keys::COST_LONGEST_PAUSE, Ms, Pause, Trace::longest_pause),
            Self::Interrupted => of_run(keys::COST_INTERRUPTED, PartitionSeconds, Pause, |trace| {
                trace.paused(|all| all.unconsumed_ms + all.stalled_ms)
            }),
            Self::Unconsumed => {
                of_run(keys::COST_UNCONSUMED, PartitionSeconds, Pause, Trace::unconsumed)
            }
            Self::Stalled => of_run(keys::COST_STALLED, PartitionSeconds, Pause, Trace::stalled),
            Self::TwoOwners => {
                of_run(keys::COST_TWO_OWNERS, PartitionSeconds, Pause, Trace::two_owners)
            }
            Self::LongestOutage => of_run(keys::COST_OUTAGE, Ms, Pause, Trace::longest_outage),
            Self::Repeated => of_run(keys::COST_REPEATED, Count, Repeats, Trace::repeated),
            Self::Rebalances => of_run(keys::COST_REBALANCES, Count, Moves, |trace| {
                Some(Measured::exact(trace.marks.as_ref()?.rebalances))
            }),
            Self::RevokedPartitions => of_run(keys::DEPLOYMENT_REVOKED, Count, Moves, |trace| {
                Some(Measured::exact(trace.marks.as_ref()?.revoked))
            }),
            Self::MovedPartitions => of_run(keys::DEPLOYMENT_MOVED, Count, Moves, |trace| {
                Some(Measured::exact(trace.marks.as_ref()?.impact.moved))
            }),
            Self::FailedRequests => of_run(keys::COST_FAILED_REQUESTS, Count, Moves, |trace| {
                Some(Measured::exact(trace.marks.as_ref()?.impact.error_count()))
            }),
            Self::MeanPause => of_run(keys::DEPLOYMENT_MEAN_PAUSE, Ms, Pause, |trace| {
                trace.unconsumed()?.mean(trace.partitions)
            }),
            Self::LongestRecovery => given(keys::PLAN_COST_RECOVERY, Ms),
            Self::UnconsumedRange => given(keys::DEPLOYMENT_SPREAD, PartitionSeconds),
            Self::MovedGroups => given(keys::DIFF_COST_MOVED, Count),
            Self::Lag => given(keys::COST_LAG, Count),
            Self::ArrivedRecords => given(keys::COST_ARRIVED, Count),
            Self::ConsumedRecords => given(keys::COST_CONSUMED, Count),
            Self::ResetOffsets => given(keys::DIFF_COST_RESET, Count),
            Self::LostOrResetOffsets => given(keys::DIFF_COST_OFFSETS, Count),
            Self::Assignment => given(keys::COST_ASSIGNMENTS, Count),
            Self::OtherConsumers => given(keys::COST_OTHER_CONSUMERS, Count),
            Self::UncommittedStarts(_) => given(keys::COST_UNCOMMITTED, Count),
        }
    }

    #[must_use]
    pub fn unit(self) -> Unit {
        self.declaration().unit
    }

    #[must_use]
    pub fn weight(self) -> Weight {
        self.declaration().weight
    }

    /// Whether consumers do not recover from it by themselves.
    #[must_use]
    pub fn is_lasting(self) -> bool {
        self.weight() == Weight::Lasting
    }

    /// `None` if the trace does not show it.
    #[must_use]
    pub fn of(self, trace: &Trace) -> Option<Measured> {
        let declaration = self.declaration();
        Some((declaration.query)(trace)?.in_unit(declaration.unit))
    }
}

fn count(count: Option<usize>) -> Option<Measured> {
    Some(Measured::exact(u64_of(count?)))
}

/// A number of groups that depends on where their ids happen to hash.
fn placed(groups: Option<usize>) -> Option<Measured> {
    Some(count(groups)?.give_or_take(0))
}

impl From<Metric> for Message {
    fn from(metric: Metric) -> Self {
        let label = Self::new(metric.declaration().label);
        match metric {
            Metric::UncommittedStarts(count) => label.with("count", count),
            _ => label,
        }
    }
}
