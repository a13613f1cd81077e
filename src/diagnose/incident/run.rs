//! Simulates an incident, and reads its symptom and impact from the result.

use std::collections::{BTreeMap, BTreeSet};

use orrery_model::base::cast::u64_of;
use orrery_model::base::duration;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::time::Millis;
use orrery_model::client::State;
use orrery_model::protocol::Timer;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::group::GroupState;
use orrery_model::sim::{Simulation, Uninterrupted, complete};
use orrery_scenario::{self as scenario, ParseOptions};
use serde::Serialize;
use serde_json::Value;

use super::parameters::Setting;
use super::script::{AUTO_COMMIT_MS, FAULT_AT, Script};
use super::{Cause, Incident};
use crate::keys;

/// A simulated incident.
pub struct Run {
    pub scenario: Value,
    /// The final state.
    pub simulation: Simulation,
    /// The events from the beginning of the fault.
    pub events: Vec<Event>,
    /// What the fault was.
    pub description: Message,
    pub measures: Measures,
    pub(super) symptom: Symptom,
}

/// The impact on the group from the beginning of the fault.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, ts_rs::TS)]
#[serde(rename_all = "camelCase")]
#[ts(rename = "ReplayMeasures")]
pub struct Measures {
    /// How often a rebalance began or, under the consumer protocol, a target assignment was computed.
    pub rebalances: u64,
    /// How many partitions consumers revoked or lost.
    pub revoked_partitions: u64,
    /// The time without an owner, summed over all partitions.
    pub unconsumed_ms: u64,
    /// The time with several owners, summed over all partitions.
    pub duplicated_ms: u64,
    /// The consumers that are not stable members at the end.
    pub failed_consumers: u64,
    /// The committed offsets that were deleted.
    pub lost_offsets: u64,
    /// The number of failed requests by error, without the routine `MEMBER_ID_REQUIRED`.
    pub errors: BTreeMap<&'static str, u64>,
}

/// What shows that an incident has occurred.
pub(super) enum Symptom {
    PollTimeout,
    /// A member is removed by one of these timers.
    RemovedBy(&'static [Timer]),
    RepeatedJoins,
    CoordinatorOtherThan(String),
    /// This consumer is not a stable member at the end.
    CannotJoin(String),
    Error(&'static str),
    Rebalance,
    OffsetsRemoved,
    SharedMemberId,
}

impl Incident {
    /// Simulates the incident until the group has had time to recover.
    pub fn run(&self) -> Result<Run, Message> {
        let recovery = 30_000 + 3 * self.original(Setting::Heartbeat);
        self.simulate(|length| length + recovery, true)
    }

    /// Simulates the incident for a time that is derived from the length of the fault.
    pub fn run_for(&self, time: impl Fn(Millis) -> Millis) -> Result<Run, Message> {
        self.simulate(time, false)
    }

    fn simulate(&self, time: impl Fn(Millis) -> Millis, asserts: bool) -> Result<Run, Message> {
        let mut script = Script::new(self);
        let fault = script.add_fault()?;
        let end = FAULT_AT + time(fault.length);
        self.check_size(match self.cause {
            Cause::OffsetsExpired => end.saturating_sub(fault.length),
            _ => end,
        })?;
        let file = script.finish(end);
        let invalid =
            |reasons: Vec<Message>| Message::new(keys::REPLAY_INVALID).with("reason", reasons);
        let scenario =
            scenario::checked(&file.clone().into(), ParseOptions::default()).map_err(|error| {
                invalid(
                    error
                        .problems
                        .into_iter()
                        .take(1)
                        .map(|problem| problem.message)
                        .collect(),
                )
            })?;
        let [before, mut simulation] = complete(scenario.play_across(FAULT_AT, &Uninterrupted))
            .map_err(|error| invalid(vec![error.message()]))?;
        let events = simulation.drain_events();
        let mut run = Run {
            scenario: file,
            measures: Measures::between(&before, &simulation, &events),
            simulation,
            events,
            description: Message::new(fault.description)
                .with("member", self.member())
                .with(
                    "duration",
                    Vec::from_iter(self.duration().map(duration::rounded_up)),
                ),
            symptom: fault.symptom,
        };
        // A drill stops before the symptom is over, and must not name it.
        if let Some(expectation) = Some(run.expectation(self, end)).filter(|_| asserts)
            && let Some(last) = run
                .scenario
                .get_mut("steps")
                .and_then(|steps| steps.as_array_mut()?.last_mut())
        {
            *last = expectation;
        }
        Ok(run)
    }

    /// Refuses a run in which consumers are active for too long.
    fn check_size(&self, active: Millis) -> Result<(), Message> {
        let each = active / self.value(Setting::Heartbeat).max(1) + active / AUTO_COMMIT_MS;
        if each * self.members() > REQUESTS_MAX {
            return Err(Message::new(keys::REPLAY_TOO_LONG).with("limit", REQUESTS_MAX));
        }
        Ok(())
    }
}

impl Run {
    pub(crate) fn shows_symptom(&self) -> bool {
        let mut events = self.events.iter();
        let clients = self.simulation.clients();
        match &self.symptom {
            Symptom::PollTimeout => {
                events.any(|event| event.because.timer() == Some(Timer::MaxPollInterval))
            }
            Symptom::RemovedBy(timers) => events
                .filter(|event| matches!(event.what, EventKind::MemberRemoved { .. }))
                .filter_map(|event| event.because.timer())
                .any(|timer| timers.contains(&timer)),
            Symptom::RepeatedJoins => {
                events
                    .filter(|event| matches!(event.what, EventKind::MemberAdded { .. }))
                    .count()
                    > 2
            }
            Symptom::CoordinatorOtherThan(old) => events.any(
                |event| matches!(&event.what, EventKind::CoordinatorFound { by } if **by != **old),
            ),
            Symptom::CannotJoin(id) => clients
                .get(id)
                .is_none_or(|client| client.state() != State::Stable),
            Symptom::Error(error) => self.measures.errors.contains_key(error),
            Symptom::Rebalance => self.measures.rebalances > 0,
            Symptom::OffsetsRemoved => self.measures.lost_offsets > 0,
            Symptom::SharedMemberId => {
                let mut seen = BTreeSet::new();
                let mut ids = clients.iter().map(|(_, client)| client.member_id());
                ids.any(|id| !id.is_empty() && !seen.insert(id))
            }
        }
    }
}

impl Symptom {
    pub(super) fn message(&self) -> Message {
        match self {
            Self::PollTimeout => Message::new(keys::SYMPTOM_POLL_TIMEOUT),
            Self::RemovedBy(_) => Message::new(keys::SYMPTOM_REMOVED),
            Self::RepeatedJoins => Message::new(keys::SYMPTOM_REPEATED_JOINS),
            Self::CoordinatorOtherThan(_) => Message::new(keys::SYMPTOM_NEW_COORDINATOR),
            Self::CannotJoin(_) => Message::new(keys::SYMPTOM_CANNOT_JOIN),
            Self::Error(error) => Message::new(keys::SYMPTOM_ERROR).with("error", *error),
            Self::Rebalance => Message::new(keys::SYMPTOM_REBALANCE),
            Self::OffsetsRemoved => Message::new(keys::SYMPTOM_OFFSETS_REMOVED),
            Self::SharedMemberId => Message::new(keys::SYMPTOM_SHARED_MEMBER_ID),
        }
    }
}

impl Measures {
    fn between(before: &Simulation, after: &Simulation, events: &[Event]) -> Self {
        let impact = after.impact_since(before);
        let mut measures = Self {
            unconsumed_ms: impact.unconsumed_ms,
            duplicated_ms: impact.duplicate_ms,
            errors: impact.failures(),
            ..Self::default()
        };
        for event in events {
            match &event.what {
                EventKind::StateChanged {
                    to: GroupState::PreparingRebalance,
                    ..
                }
                | EventKind::TargetAssigned { .. } => measures.rebalances += 1,
                EventKind::PartitionsGivenUp { partitions } => {
                    measures.revoked_partitions += u64_of(partitions.len())
                }
                EventKind::OffsetsRemoved { offsets } => {
                    measures.lost_offsets += u64_of(offsets.len())
                }
                _ => {}
            }
        }
        // Every script restarts the consumers that it stops.
        let states = after.clients().iter().map(|(_, client)| client.state());
        measures.failed_consumers = u64_of(states.filter(|state| *state != State::Stable).count());
        measures
    }

    /// The label and both values of each measure that is not zero in both runs.
    #[must_use]
    pub fn compare(&self, other: &Self) -> Vec<(Message, u64, u64)> {
        let pairs = self.labelled().into_iter().zip(other.labelled());
        pairs
            .map(|((key, before), (_, after))| (Message::new(key), before, after))
            .filter(|(_, before, after)| before + after > 0)
            .collect()
    }

    fn labelled(&self) -> [(Key, u64); 7] {
        [
            (keys::MEASURE_FAILED, self.failed_consumers),
            (keys::MEASURE_OFFSETS, self.lost_offsets),
            (keys::MEASURE_REBALANCES, self.rebalances),
            (keys::MEASURE_REVOKED, self.revoked_partitions),
            (
                keys::MEASURE_UNCONSUMED,
                duration::seconds_left(self.unconsumed_ms),
            ),
            (
                keys::MEASURE_DUPLICATED,
                duration::seconds_left(self.duplicated_ms),
            ),
            (keys::MEASURE_ERRORS, self.errors.values().sum()),
        ]
    }
}

/// The name of the timer that caused an event, or `none`.
pub fn timer(event: &Event) -> &'static str {
    event.because.timer().map_or("none", Timer::as_str)
}

/// The most heartbeats and commits in one run.
const REQUESTS_MAX: u64 = 50_000;
