//! Simulates an incident, and reads its symptom and impact from the result.

use std::collections::BTreeSet;

use orrery_measure::experiment::Trace;
use orrery_measure::ownership::disruption::Disruption;
use orrery_measure::ownership::{Ownership, RecordCounts, Workload};
use orrery_model::base::duration;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::client::State;
use orrery_model::protocol::Timer;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::group::GroupState;
use orrery_model::sim::{Retention, Simulation, Uninterrupted, complete};
use orrery_scenario::{self as scenario, ParseOptions};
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
    /// Where the numbers of records come from.
    pub(super) lag_source: Message,
    /// The impact on the group from the beginning of the fault.
    pub trace: Trace,
    pub(super) symptom: Symptom,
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
                invalid(error.problems.into_iter().take(1).map(|problem| problem.message).collect())
            })?;
        let [mut before, mut simulation] =
            complete(scenario.play_across(FAULT_AT, Retention::Everything, &Uninterrupted))
                .map_err(|error| invalid(vec![error.message()]))?;
        let events = simulation.drain_events();
        let (trace, lag_source) = self.trace(&mut before, &simulation, &events);
        let mut run = Run {
            scenario: file,
            trace,
            lag_source,
            simulation,
            events,
            description: Message::new(fault.description)
                .with("member", self.member())
                .with("duration", Vec::from_iter(self.duration().map(duration::rounded_up))),
            symptom: fault.symptom,
        };
        // A drill stops before the symptom is over, and must not name it.
        if let Some(expectation) = asserts.then(|| run.expectation(self, end))
            && let Some(last) =
                run.scenario.get_mut("steps").and_then(|steps| steps.as_array_mut()?.last_mut())
        {
            *last = expectation;
        }
        Ok(run)
    }

    /// The records are those of the run's chart, which assumes a workload if the consumers have none. The message says so.
    fn trace(
        &self,
        before: &mut Simulation,
        after: &Simulation,
        events: &[Event],
    ) -> (Trace, Message) {
        let all = [before.drain_events(), events.to_vec()].concat();
        let history = Ownership::of_run(after, &all, self.group(), after.now());
        let (lag, log) = (history.lag(Workload::default()), after.clients().ownership_log());
        let source = history.lag_source(Workload::default());
        let disruption =
            Disruption::of_histories(log, FAULT_AT, [(self.group().into(), history)].into_iter());
        let trace = Trace {
            disruption: disruption.map(|own| Disruption {
                records: Some(RecordCounts {
                    repeated: lag.repeated,
                    skipped: lag.skipped,
                    ..RecordCounts::default()
                }),
                has_uncounted_records: false,
                ..own
            }),
            // Every script restarts the consumers that it stops.
            ..Trace::between(before, after, events, |_| true)
        };
        (trace, source)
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
    pub(super) fn has_error(&self, error: &str) -> bool {
        self.trace.marks.as_ref().is_some_and(|marks| marks.impact.failures().contains_key(error))
    }

    /// Whether a rebalance has begun, even if it has not ended.
    pub(super) fn has_rebalanced(&self) -> bool {
        self.events.iter().any(|event| {
            matches!(
                event.what,
                EventKind::StateChanged { to: GroupState::PreparingRebalance, .. }
                    | EventKind::TargetAssigned { .. }
            )
        })
    }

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
                events.filter(|event| matches!(event.what, EventKind::MemberAdded { .. })).count()
                    > 2
            }
            Symptom::CoordinatorOtherThan(old) => events.any(
                |event| matches!(&event.what, EventKind::CoordinatorFound { by } if **by != **old),
            ),
            Symptom::CannotJoin(id) => {
                clients.get(id).is_none_or(|client| client.state() != State::Stable)
            }
            Symptom::Error(error) => self.has_error(error),
            Symptom::Rebalance => self.has_rebalanced(),
            Symptom::OffsetsRemoved => {
                events.any(|event| matches!(event.what, EventKind::OffsetsRemoved { .. }))
            }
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

/// The name of the timer that caused an event, or `none`.
pub fn timer(event: &Event) -> &'static str {
    event.because.timer().map_or("none", Timer::as_str)
}

/// The most heartbeats and commits in one run.
const REQUESTS_MAX: u64 = 50_000;
