//! The states of brokers, groups and consumers over time.

use std::collections::BTreeMap;
use std::mem::discriminant;
use std::sync::Arc;

use orrery_model::base::time::Millis;
use orrery_model::client::State;
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::api::consumer_group::MemberState;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::group::GroupState;
use orrery_model::sim::Simulation;
use orrery_scenario::Playback;

use super::is_error;

/// Errors that follow each other within this time are retries and share one mark.
const RETRY_GAP_MS: Millis = 5000;

/// Whose history a lane shows, in display order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LaneOwner {
    /// Elections and new assignments.
    Controller,
    /// Writes to kaas' shared volume.
    Volume,
    /// A broker.
    Broker(Arc<str>),
    /// A consumer group.
    Group(Arc<str>),
    /// A simulated consumer.
    Consumer(Arc<str>),
}

/// A state that lasts for some time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Phase {
    /// The state of a broker's process.
    Broker(Health),
    /// A group's state, and the broker that holds it.
    Group(GroupState, Arc<str>),
    /// The group is not in its coordinator's memory.
    Unloaded,
    /// The state of a consumer.
    Consumer(State),
}

/// A phase that lasts until the next band, or until the end of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Band {
    /// The virtual time at which it starts.
    pub from: Millis,
    /// The state.
    pub phase: Phase,
}

/// Notable events of one kind and one millisecond, or a series of errors.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The last of them, or the first error.
    pub event: Event,
    /// Their number.
    pub count: usize,
}

/// The history of one [`LaneOwner`], oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lane {
    /// Its states.
    pub bands: Vec<Band>,
    /// Its notable events.
    pub marks: Vec<Mark>,
    /// Whether a consumer is stable again as soon as it finds a coordinator.
    is_assigned: bool,
    last_error_at: Option<Millis>,
}

/// The lanes of the cluster, and of the given groups and their consumers.
#[must_use]
pub fn lanes(playback: &Playback, groups: &[Arc<str>]) -> BTreeMap<LaneOwner, Lane> {
    let mut builder = Builder::default();
    builder.start(&playback.state_at(0));
    for event in playback.events() {
        builder.add_to_cluster(event);
        let Some(group) = event.group.as_ref().filter(|group| groups.contains(group)) else {
            continue;
        };
        builder.lane(LaneOwner::Group(group.clone())).add_to_group(event);
        if let Some(client) = &event.client {
            builder.lane(LaneOwner::Consumer(client.clone())).add_to_consumer(event);
        }
    }
    builder.0
}

#[derive(Default)]
struct Builder(BTreeMap<LaneOwner, Lane>);

impl Builder {
    fn lane(&mut self, owner: LaneOwner) -> &mut Lane {
        self.0.entry(owner).or_default()
    }

    fn start(&mut self, simulation: &Simulation) {
        let kaas = simulation.system().kaas().ok();
        for broker in simulation.cluster().all_brokers() {
            let health = match kaas.and_then(|cluster| cluster.process(&broker)) {
                Some((false, _)) => Health::Dead,
                Some((true, true)) => Health::Draining,
                _ => Health::Alive,
            };
            self.lane(LaneOwner::Broker(broker)).begin(0, Phase::Broker(health));
        }
    }

    fn add_to_cluster(&mut self, event: &Event) {
        match (&event.what, &event.broker) {
            (
                EventKind::Recomputed { .. }
                | EventKind::ControllerElected { .. }
                | EventKind::OffsetsLeaderChanged { .. },
                _,
            ) => self.lane(LaneOwner::Controller).mark(event),
            (EventKind::FileWritten { .. } | EventKind::FileWriteFailed { .. }, _) => {
                self.lane(LaneOwner::Volume).mark(event)
            }
            (what, Some(broker)) => {
                self.lane(LaneOwner::Broker(broker.clone())).add_to_broker(event);
                if *what == EventKind::BrokerStopped {
                    for lane in self.0.values_mut().filter(|lane| lane.is_on(broker)) {
                        lane.begin(event.at, Phase::Unloaded);
                    }
                }
            }
            _ => {}
        }
    }
}

impl Lane {
    fn add_to_broker(&mut self, event: &Event) {
        match event.what {
            EventKind::BrokerStarted => self.begin(event.at, Phase::Broker(Health::Alive)),
            EventKind::BrokerDrains => self.begin(event.at, Phase::Broker(Health::Draining)),
            EventKind::BrokerStopped => self.begin(event.at, Phase::Broker(Health::Dead)),
            EventKind::AssignmentApplied { .. }
            | EventKind::GroupCreated
            | EventKind::GroupLoaded { .. }
            | EventKind::GroupLost { .. }
            | EventKind::GroupRelinquished { .. }
            | EventKind::GroupUnloaded => self.mark(event),
            _ if is_error(event) => self.mark(event),
            _ => {}
        }
    }

    fn add_to_group(&mut self, event: &Event) {
        let is_target = matches!(event.what, EventKind::TargetAssigned { .. });
        if is_target || is_error(event) && event.client.is_some() {
            self.mark(event);
        }
        let Some(broker) = &event.broker else { return };
        let phase = match event.what {
            EventKind::StateChanged { to: state, .. } | EventKind::GroupLoaded { state, .. } => {
                Phase::Group(state, broker.clone())
            }
            EventKind::GroupCreated => Phase::Group(GroupState::Empty, broker.clone()),
            EventKind::GroupLost { .. }
            | EventKind::GroupRelinquished { .. }
            | EventKind::GroupUnloaded
            | EventKind::GroupRemoved
                if self.is_on(broker) =>
            {
                Phase::Unloaded
            }
            _ => return,
        };
        self.begin(event.at, phase);
    }

    fn add_to_consumer(&mut self, event: &Event) {
        if is_error(event) {
            self.mark(event);
        }
        let state = match event.what {
            EventKind::ClientStarted | EventKind::CoordinatorLost { .. } => State::Rediscovering,
            EventKind::CoordinatorFound { .. } | EventKind::ClientResumed if self.is_assigned => {
                State::Stable
            }
            EventKind::CoordinatorFound { .. }
            | EventKind::ClientResumed
            | EventKind::ClientCalled { .. }
            | EventKind::ClientJoined { .. }
            | EventKind::ClientLeft
            | EventKind::PartitionsGivenUp { .. }
            | EventKind::ClientRefused {
                error: "UNKNOWN_MEMBER_ID" | "ILLEGAL_GENERATION", ..
            } => State::Rebalancing,
            EventKind::ClientAssigned { .. }
            | EventKind::ClientStateChanged { to: MemberState::Stable, .. } => State::Stable,
            EventKind::ClientStateChanged { from, .. } if from != MemberState::Unsubscribed => {
                State::Rebalancing
            }
            EventKind::ClientPaused => State::Paused,
            EventKind::ClientClosing => State::Closing,
            EventKind::ClientEnded | EventKind::ClientFenced => State::Dead,
            _ => return,
        };
        if !matches!(state, State::Rediscovering | State::Paused) {
            self.is_assigned = state == State::Stable;
        }
        // The heartbeat thread of a stalled consumer still produces events.
        let holds = match self.phase() {
            Some(Phase::Consumer(State::Paused)) => !matches!(state, State::Closing | State::Dead),
            Some(Phase::Consumer(State::Closing)) => state != State::Dead,
            Some(Phase::Consumer(State::Dead)) => true,
            _ => false,
        };
        if !holds || matches!(event.what, EventKind::ClientResumed | EventKind::ClientStarted) {
            self.begin(event.at, Phase::Consumer(state));
        }
    }

    fn phase(&self) -> Option<&Phase> {
        self.bands.last().map(|band| &band.phase)
    }

    fn is_on(&self, broker: &Arc<str>) -> bool {
        matches!(self.phase(), Some(Phase::Group(_, holder)) if holder == broker)
    }

    fn begin(&mut self, from: Millis, phase: Phase) {
        self.bands.pop_if(|last| last.from == from);
        if self.phase() != Some(&phase) {
            self.bands.push(Band { from, phase });
        }
    }

    fn mark(&mut self, event: &Event) {
        if is_error(event)
            && self
                .last_error_at
                .replace(event.at)
                .is_some_and(|last| event.at <= last + RETRY_GAP_MS)
            && let Some(series) = self.marks.iter_mut().rfind(|mark| is_error(&mark.event))
        {
            series.count += 1;
            return;
        }
        let mut simultaneous =
            self.marks.iter_mut().rev().take_while(|mark| mark.event.at == event.at);
        match simultaneous.find(|mark| discriminant(&mark.event.what) == discriminant(&event.what))
        {
            Some(mark) => {
                mark.count += 1;
                mark.event = event.clone();
            }
            None => self.marks.push(Mark { event: event.clone(), count: 1 }),
        }
    }
}
