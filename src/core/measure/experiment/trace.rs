//! What one run has done within its window.

use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::time::Millis;
use orrery_model::client::{ImpactTotals, State};
use orrery_model::protocol::Timer;
use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::event::{Cause, Event, EventKind};
use orrery_model::protocol::group::GroupState;
use orrery_model::sim::Simulation;

use super::{Measured, Metric};
use crate::ownership::RecordCounts;
use crate::ownership::disruption::Disruption;

/// A consumer learns of a change with its next heartbeat, so a pause varies by the default interval.
const HEARTBEAT_MS: Millis = 3_000;
/// A kaas broker polls `assignment.json` once a second, so an outage varies by less than that.
const POLL_WAIT_MS: Millis = 999;

/// What can happen to consumers, the worst first.
pub const HARMS: [Metric; 10] = [
    Metric::GroupsWithLostOffsets,
    Metric::GroupsWithDroppedOffsets,
    Metric::GroupsWithWrongOffsets,
    Metric::Skipped,
    Metric::FailedConsumers,
    Metric::UnservedGroups,
    Metric::UnconsumedPartitions,
    Metric::NoBroker,
    Metric::Interrupted,
    Metric::Repeated,
];

/// The facts from which every [metric](super::Metric) of a run is computed. A part that is `None` was not recorded.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Trace {
    /// The intervals in which partitions were not consumed, and what became of their records.
    pub disruption: Option<Disruption>,
    pub marks: Option<Marks>,
    pub coordination: Coordination,
    /// The groups that have lost committed offsets.
    pub lost: Vec<Arc<str>>,
    /// The groups of transactions that have committed without storing their offsets.
    pub dropped: Vec<Arc<str>>,
    /// The groups for which OffsetFetch has returned other offsets than the stored ones.
    pub misread: Vec<Arc<str>>,
    /// The consumers whose settings have kept them from starting.
    pub unstarted: Vec<Arc<str>>,
    /// How long every broker was down, if that has ended and has caused the longest pause.
    pub no_broker_ms: Millis,
    /// The number of partitions, if their mean pause is wanted.
    pub partitions: u64,
    /// The consumers that an error has stopped.
    pub stopped: Vec<(Arc<str>, ErrorCode)>,
    /// The number of groups without a running coordinator at the end, and that of all groups.
    pub unavailable: (usize, usize),
    /// Whether real kaas can skip records that this run has not.
    pub can_skip_more: bool,
    /// Whether the scenario has switched off a failover that the run needs.
    pub lacks_failover: bool,
    /// Whether the consumers have not recovered by the end.
    pub is_unsettled: bool,
}

/// What the events and the consumers' counters add up to. Unlike the intervals, they are whole however long the run is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    pub impact: ImpactTotals,
    pub rebalances: u64,
    pub revoked: u64,
    pub lost_offsets: u64,
    /// The consumers that should be stable members at the end, and are not.
    pub unstable: usize,
    /// Whether a consumer left because it did not poll in time.
    pub exceeded_poll_interval: bool,
}

/// Where the groups were. Each field is the [metric](super::Metric) of a like name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Coordination {
    pub moves: Option<usize>,
    pub outage_ms: Option<Millis>,
    /// The number of groups on each running broker at the end.
    pub loads: Option<Vec<usize>>,
    /// The most groups that a broker has had.
    pub peak: Option<usize>,
    pub stale: Option<usize>,
    pub dropped: Option<usize>,
    pub listed: Option<usize>,
    pub waiting: Option<usize>,
    pub at_risk: Option<usize>,
    pub at_risk_with_assign: Option<usize>,
}

impl Trace {
    /// The marks of the window from `before` to `after`, which has these events. `runs` says whether a consumer should run at its end.
    pub fn between(
        before: &Simulation,
        after: &Simulation,
        events: &[Event],
        runs: impl Fn(&str) -> bool,
    ) -> Self {
        let consumers = after.clients().iter();
        let unstable =
            Vec::from_iter(consumers.filter(|(id, own)| runs(id) && own.state() != State::Stable));
        let mut marks = Marks {
            impact: after.impact_since(before),
            unstable: unstable.len(),
            ..Marks::default()
        };
        events.iter().for_each(|event| marks.add(event));
        let ended = unstable
            .into_iter()
            .filter(|(_, own)| matches!(own.state(), State::Dead | State::Fenced));
        Self {
            marks: Some(marks),
            stopped: ended.filter_map(|(id, own)| Some((id.clone(), own.last_error()?))).collect(),
            ..Self::default()
        }
    }

    /// The amount of a metric, or 0 if the trace does not show it.
    #[must_use]
    pub fn value(&self, metric: Metric) -> u64 {
        metric.of(self).map_or(0, |measured| measured.value)
    }

    /// The [`HARMS`] that have happened.
    pub fn harms(&self) -> impl Iterator<Item = Metric> {
        HARMS.into_iter().filter(|harm| self.value(*harm) > 0)
    }

    #[must_use]
    pub fn worst(&self) -> Option<Metric> {
        self.harms().next()
    }

    /// A time in which partitions have waited.
    fn waited(&self, ms: Millis) -> Measured {
        let all = self.disruption.as_ref();
        Measured::exact(ms)
            .at_least_if(self.lacks_failover)
            .open_if(self.is_unsettled || all.is_some_and(|all| !all.still_paused.is_empty()))
    }

    /// A time that is summed over the partitions.
    pub(super) fn paused(&self, ms: fn(&Disruption) -> Millis) -> Option<Measured> {
        let all = self.disruption.as_ref()?;
        Some(
            self.waited(ms(all))
                .at_least_if(all.is_truncated)
                .give_or_take(HEARTBEAT_MS * u64_of(all.pauses.len())),
        )
    }

    /// A pause without an owner does not make it grow.
    pub(super) fn stalled(&self) -> Option<Measured> {
        let all = self.disruption.as_ref()?;
        match all.stalled_ms {
            0 => Some(Measured::exact(0).at_least_if(all.is_truncated)),
            _ => self.paused(|all| all.stalled_ms),
        }
    }

    pub(super) fn longest_pause(&self) -> Option<Measured> {
        Some(self.paused(Disruption::longest_ms)?.give_or_take(HEARTBEAT_MS))
    }

    pub(super) fn unconsumed(&self) -> Option<Measured> {
        match &self.marks {
            Some(marks) => Some(self.waited(marks.impact.unconsumed_ms).give_or_take(HEARTBEAT_MS)),
            None => self.paused(|all| all.unconsumed_ms),
        }
    }

    pub(super) fn two_owners(&self) -> Option<Measured> {
        let all = self.disruption.as_ref()?;
        let time = Measured::exact(all.duplicate_ms).give_or_take(HEARTBEAT_MS);
        Some(time.at_least_if(all.is_truncated || self.lacks_failover))
    }

    pub(super) fn no_broker(&self) -> Option<Measured> {
        Some(Measured::exact(self.no_broker_ms).give_or_take(POLL_WAIT_MS))
    }

    pub(super) fn longest_outage(&self) -> Option<Measured> {
        let time = Measured::exact(self.coordination.outage_ms?);
        Some(time.give_or_take(POLL_WAIT_MS).open_if(self.unavailable.0 > 0))
    }

    /// Without the failover, what it would repeat and skip is not known.
    fn records(&self, count: fn(RecordCounts) -> u64) -> Option<Measured> {
        let all = self.disruption.as_ref().filter(|_| !self.lacks_failover)?;
        Some(
            Measured::exact(count(all.records?))
                .at_least_if(all.is_truncated || all.has_uncounted_records),
        )
    }

    pub(super) fn skipped(&self) -> Option<Measured> {
        let skipped = self.records(|records| records.skipped)?;
        Some(skipped.in_this_run_if(self.can_skip_more && skipped.value == 0))
    }

    /// Once a partition has lost its consumer, the time since the last commit decides how many there are.
    pub(super) fn repeated(&self) -> Option<Measured> {
        let repeated = self.records(|records| records.repeated)?;
        Some(repeated.by_chance_if(repeated.value > 0 || self.value(Metric::LongestPause) > 0))
    }
}

impl Marks {
    fn add(&mut self, event: &Event) {
        self.exceeded_poll_interval |= event.because.timer() == Some(Timer::MaxPollInterval);
        match &event.what {
            EventKind::StateChanged { to: GroupState::CompletingRebalance, .. }
            | EventKind::TargetAssigned { .. } => self.rebalances += 1,
            EventKind::PartitionsGivenUp { partitions } if event.because != Cause::Command => {
                self.revoked += u64_of(partitions.len())
            }
            EventKind::OffsetsRemoved { offsets } => self.lost_offsets += u64_of(offsets.len()),
            _ => {}
        }
    }
}
