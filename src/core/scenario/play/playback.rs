//! A scenario as a [`History`] of frames, to inspect any point of it and to branch from there.

use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use std::ops::Range;
use std::sync::Arc;

use orrery_model::base::cast::{u32_of, u64_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::error::ModelError;
use orrery_model::base::limits::{EVENTS_MAX, within};
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::client::Impact;
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::api::{ApiKey, ErrorCode};
use orrery_model::protocol::event::{Cause, Event, EventKind};
use orrery_model::protocol::group::GroupState;
use orrery_model::sim::{Command, History, Replay, Simulation, Snapshot};

use crate::Scenario;
use crate::step::{Action, Step};
use crate::written::poll_variation_percent;

/// How long to keep running after the last step, so that its consequences show.
pub const SETTLE_MS: Millis = 60_000;
/// This many events or pins take about as long to replay as one deadline.
const EVENTS_PER_COST: u64 = 4;

/// A scenario that has run up to a virtual time, divided into frames.
///
/// Expectations are skipped, and successful heartbeats are left out of the events. A position is a
/// number of frames from the start.
#[derive(Clone, Debug)]
pub struct Playback {
    scenario: Arc<Scenario>,
    history: History<Frame>,
    events: Vec<Event>,
    next_step: usize,
    /// Deadlines run since the last frame.
    deadlines: u64,
    rejected: Vec<(u32, Message)>,
    assignments: Vec<AssignmentChange>,
}

/// kaas' assignments from a position on.
#[derive(Clone, Debug)]
pub struct AssignmentChange {
    /// The virtual time.
    pub at: Millis,
    /// The position.
    pub frames: u32,
    /// The content of `assignment.json`, if it is valid.
    pub file: Option<Arc<View>>,
    /// The assignment that routes clients.
    pub in_force: Option<Arc<View>>,
}

/// One step or deadline, with what it causes without delay up to a group's next state transition.
#[derive(Clone, Debug, PartialEq)]
pub struct Frame {
    /// The virtual time.
    pub at: Millis,
    /// The index of the scenario step. `None` for a deadline.
    pub step: Option<u32>,
    /// Deadlines run since the previous frame, including those without events.
    deadlines: u64,
    command: Option<Arc<Command>>,
    /// The variation of the consumers that the command starts.
    poll_variation_percent: u32,
    /// The index of the first step after this frame.
    next_step: usize,
    /// The number of events up to the end of this frame.
    events: u32,
}

impl Frame {
    /// The number of events up to its end.
    pub const fn events_until_end(&self) -> usize {
        usize_of(self.events)
    }
}

impl Replay for Frame {
    fn replay(&self, simulation: &mut Simulation) -> Result<(), ModelError> {
        for _ in 0..self.deadlines {
            simulation.step(self.at)?;
            simulation.drain_events();
        }
        if self.step.is_some() {
            simulation.advance_to(self.at)?;
        }
        self.command.as_ref().map_or(Ok(()), |command| {
            simulation.apply_varying(command, self.poll_variation_percent, None)
        })
    }
}

/// The unit of stepping forward or back.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stride {
    /// Any frame.
    #[default]
    Frame,
    /// A response.
    Request,
    /// An expired timer.
    Timer,
    /// A group state transition.
    State,
    /// The end of a rebalance.
    Rebalance,
}

/// The first difference between two runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Divergence<'f> {
    /// The number of frames before it.
    pub frames: u32,
    /// The first run's next event, if any.
    pub one: Option<&'f Event>,
    /// The second run's next event, if any.
    pub other: Option<&'f Event>,
}

impl Playback {
    /// Runs a scenario up to `end`, with the file's seed.
    ///
    /// # Errors
    /// The cluster cannot start, or the run exceeds a limit.
    pub fn new(scenario: Scenario, end: Millis) -> Result<Self, ModelError> {
        let mut playback = Self::start(scenario)?;
        playback.advance(end, u64::MAX)?;
        Ok(playback)
    }

    /// Starts the scenario's cluster without running anything.
    ///
    /// # Errors
    /// The cluster cannot start.
    pub fn start(scenario: Scenario) -> Result<Self, ModelError> {
        let simulation = scenario.start(None)?;
        Ok(Self::start_from(scenario, simulation))
    }

    /// Like [`Playback::start`], with the simulation that the scenario's head starts.
    pub fn start_from(scenario: Scenario, mut simulation: Simulation) -> Self {
        simulation.stop_at_transitions();
        let mut playback = Self {
            history: History::new(simulation),
            scenario: Arc::new(scenario),
            events: Vec::new(),
            next_step: 0,
            deadlines: 0,
            rejected: Vec::new(),
            assignments: Vec::new(),
        };
        playback.record_assignments(0);
        playback
    }

    /// Continues towards `end` for at most `budget` steps and deadlines, so that a caller can show
    /// progress. Returns whether it reached `end`.
    ///
    /// # Errors
    /// The run exceeds a limit, such as [`EVENTS_MAX`].
    pub fn advance(&mut self, end: Millis, budget: u64) -> Result<bool, ModelError> {
        for _ in 0..budget {
            let simulation = self.history.head_mut();
            let index = self.next_step;
            let step = self.scenario.steps.get(index).filter(|step| step.at <= end);
            let time = step.map_or(end, |step| step.at);
            if simulation.step(time)? {
                simulation.check_reachable(time)?;
                self.deadlines += 1;
                self.end_frame(None, None)?;
                continue;
            }
            simulation.advance_to(time.max(simulation.now()))?;
            let Some(step) = step else {
                return Ok(true);
            };
            let applied = self.scenario.apply_step(index, simulation, None);
            self.next_step += applied.steps;
            let command = applied.result.unwrap_or_else(|error| {
                self.rejected.push((u32_of(index), error.message()));
                None
            });
            if !matches!(step.action, Action::Expect(_) | Action::Answer(_)) {
                self.end_frame(Some(u32_of(index)), command)?;
            }
        }
        Ok(false)
    }

    /// Collects the new events into a frame. A deadline without events joins the next frame.
    fn end_frame(&mut self, step: Option<u32>, command: Option<Command>) -> Result<(), ModelError> {
        let simulation = self.history.head_mut();
        simulation.drain_responses();
        let mut events = simulation.drain_events();
        drop_routine_heartbeats(&mut events);
        if step.is_none() && events.is_empty() {
            return Ok(());
        }
        let cost =
            self.deadlines + u64::from(step.is_some()) + u64_of(events.len()) / EVENTS_PER_COST;
        self.events.extend(events);
        let source = step.and_then(|index| self.scenario.steps.get(usize_of(index)));
        let frame = Frame {
            poll_variation_percent: source.map_or(0, |step| poll_variation_percent(&step.source)),
            at: simulation.now(),
            step,
            deadlines: mem::take(&mut self.deadlines),
            command: command.map(Arc::new),
            next_step: self.next_step,
            events: u32_of(self.events.len()),
        };
        let entries = self.record_assignments(self.len() + 1).unwrap_or_default();
        self.history.commit(frame, cost + u64_of(entries) / EVENTS_PER_COST);
        within("events", u64_of(self.events.len()), EVENTS_MAX)
    }

    /// Notes the assignments if they have changed, and then returns the number of pins.
    fn record_assignments(&mut self, frames: u32) -> Option<usize> {
        let cluster = self.history.head().system().kaas().ok()?;
        let (file, in_force) = (cluster.file_view(), cluster.in_force());
        let is_same = |old: &Option<Arc<View>>, new: Option<&Arc<View>>| match (old, new) {
            // A replay creates equal assignments at other addresses.
            (Some(old), Some(new)) => Arc::ptr_eq(old, new) || old.assignment() == new.assignment(),
            (old, new) => old.is_none() && new.is_none(),
        };
        let last = self.assignments.last_mut();
        if let Some(last) =
            last.filter(|last| is_same(&last.file, file) && is_same(&last.in_force, in_force))
        {
            (last.file, last.in_force) = (file.cloned(), in_force.cloned());
            return None;
        }
        self.assignments.push(AssignmentChange {
            at: cluster.now(),
            frames,
            file: file.cloned(),
            in_force: in_force.cloned(),
        });
        Some(file?.assignment().consumer_groups.len())
    }

    /// Starts an edited scenario from the frames that it shares with this one.
    /// [`Playback::advance`] runs the rest.
    ///
    /// # Errors
    /// The cluster cannot start.
    pub fn branch(&self, scenario: Scenario) -> Result<Self, ModelError> {
        if self.scenario.head != scenario.head {
            return Self::start(scenario);
        }
        let steps = self.scenario.steps.iter().zip(&scenario.steps);
        let same = steps.take_while(|(old, new)| old == new).count();
        let differing = [&*self.scenario, &scenario].map(|version| version.steps.get(same));
        let diverges_at = differing.iter().flatten().map(|step| step.at).min();
        // The first differing step may complete a touch, whose two steps are one frame.
        let is_touch = same > 0 && scenario.touch_at(same - 1).is_some();
        let same = same - usize::from(is_touch);
        let mut branch = self.clone();
        branch.scenario = Arc::new(scenario);
        branch.truncate(diverges_at.map_or(self.len(), |at| self.frames_before(at, same)));
        Ok(branch)
    }

    /// Adds steps that are not before [`Playback::end`], and returns their indexes.
    pub fn append(&mut self, steps: Vec<Step>) -> Range<usize> {
        let all = &mut Arc::make_mut(&mut self.scenario).steps;
        let first = all.len();
        all.extend(steps);
        first..all.len()
    }

    /// Makes a position the start, and returns the number of steps that this removes.
    /// [`Playback::advance`] runs the rest again.
    pub fn restart_at(&mut self, frames: u32) -> usize {
        self.truncate(frames);
        let mut start = self.last_state().clone();
        start.forget_past(&|_| false);
        let mut scenario = Scenario::clone(&self.scenario);
        let removed = scenario.steps.drain(..self.next_step).count();
        *self = Self::start_from(scenario, start);
        removed
    }

    /// Discards whatever has run after a time.
    pub fn truncate_after(&mut self, at: Millis) {
        if self.end() > at {
            self.truncate(self.frames_by(at));
        }
    }

    fn truncate(&mut self, frames: u32) {
        self.events.truncate(self.events_before(frames));
        self.history = self.history.branch(usize_of(frames));
        self.next_step = self.frames().last().map_or(0, |frame| frame.next_step);
        self.deadlines = 0;
        self.rejected.retain(|(step, _)| usize_of(*step) < self.next_step);
        self.assignments.retain(|change| change.frames <= frames);
    }

    /// The scenario.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The virtual time that the run has reached.
    #[must_use]
    pub fn end(&self) -> Millis {
        self.history.head().now()
    }

    /// The virtual time at a position.
    #[must_use]
    pub fn time(&self, frames: u32) -> Millis {
        match frames.checked_sub(1) {
            _ if frames >= self.len() => self.end(),
            Some(last) => self.frames().get(usize_of(last)).map_or(0, |frame| frame.at),
            None => 0,
        }
    }

    /// Number of frames.
    #[must_use]
    pub fn len(&self) -> u32 {
        u32_of(self.frames().len())
    }

    /// Whether there are no frames.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.frames().is_empty()
    }

    /// All frames.
    #[must_use]
    pub fn frames(&self) -> &[Frame] {
        self.history.entries()
    }

    /// All events, in order.
    #[must_use]
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// The events of the frame at this index.
    #[must_use]
    pub fn events_of(&self, frame: u32) -> &[Event] {
        let range = self.events_before(frame)..self.events_before(frame.saturating_add(1));
        self.events.get(range).unwrap_or_default()
    }

    /// The number of events before a position.
    #[must_use]
    pub fn events_before(&self, frames: u32) -> usize {
        let last = frames.min(self.len()).checked_sub(1);
        let last = last.and_then(|last| self.frames().get(usize_of(last)));
        last.map_or(0, |frame| usize_of(frame.events))
    }

    /// The position at the end of a millisecond.
    #[must_use]
    pub fn frames_by(&self, at: Millis) -> u32 {
        u32_of(self.frames().partition_point(|frame| frame.at <= at))
    }

    /// The index of each step that the simulation rejected, with the reason.
    #[must_use]
    pub fn rejected_steps(&self) -> &[(u32, Message)] {
        &self.rejected
    }

    /// The initial assignments and every change of them. Empty for Apache Kafka.
    #[must_use]
    pub fn assignments(&self) -> &[AssignmentChange] {
        &self.assignments
    }

    /// The simulation at a position, at most at the end.
    #[must_use]
    pub fn state_at(&self, frames: u32) -> Simulation {
        self.history.state_at(usize_of(frames))
    }

    /// The simulation at the time of the frame before a position. The `known` state of an earlier
    /// position may shorten the replay.
    pub fn frame_state(&self, frames: u32, known: Option<(u32, &Simulation)>) -> Simulation {
        let known = known.map(|(frames, state)| (usize_of(frames), state));
        self.history.restore(usize_of(frames), known)
    }

    pub const fn last_state(&self) -> &Simulation {
        self.history.head()
    }

    /// The position just before a step with this time and index runs.
    pub fn frames_before(&self, at: Millis, step: usize) -> u32 {
        u32_of(self.frames().partition_point(|frame| (frame.at, frame.next_step) <= (at, step)))
    }

    /// The state at a position, at most at the end.
    #[must_use]
    pub fn snapshot(&self, frames: u32) -> Snapshot {
        self.state_at(frames).snapshot()
    }

    /// The impact on each group's consumers up to a position.
    #[must_use]
    pub fn impact(&self, frames: u32) -> BTreeMap<Arc<str>, Impact> {
        self.state_at(frames).impact()
    }

    /// Whether the frame at this index is a stop for the stride.
    pub fn shows(&self, frame: u32, stride: Stride) -> bool {
        let mut events = self.events_of(frame).iter();
        match stride {
            Stride::Frame => true,
            Stride::Request => events.any(|event| matches!(event.what, EventKind::Answered { .. })),
            Stride::Timer => events.any(|event| matches!(event.because, Cause::Timer { .. })),
            Stride::State => {
                events.any(|event| matches!(event.what, EventKind::StateChanged { .. }))
            }
            Stride::Rebalance => events.any(|event| {
                matches!(event.what, EventKind::StateChanged { to: GroupState::Stable, .. })
            }),
        }
    }

    /// The first difference from another run. `None` if their events are equal.
    #[must_use]
    pub fn first_difference<'f>(&'f self, other: &'f Self) -> Option<Divergence<'f>> {
        let both = || self.events.iter().zip(&other.events);
        let same = both().take_while(|(one, other)| one == other).count();
        let [one, other] = [self, other].map(|film| film.events.get(same));
        one.or(other)?;
        let events = u32_of(same);
        Some(Divergence {
            frames: u32_of(self.frames().partition_point(|frame| frame.events <= events)),
            one,
            other,
        })
    }
}

/// Thousands of consumers send little else, so successful heartbeats are not kept. A
/// ConsumerGroupHeartbeat stays if it changed something or its response was deferred.
fn drop_routine_heartbeats(events: &mut Vec<Event>) {
    let is_group_heartbeat = |event: &Event| {
        let api = Some(ApiKey::ConsumerGroupHeartbeat);
        matches!(event.what, EventKind::Answered { api: own, .. } if own == api)
    };
    if !events.iter().any(is_group_heartbeat) {
        return events.retain(|event| !is_successful_heartbeat(event));
    }
    let notable = events.iter().filter_map(|event| match (&event.what, &event.because) {
        (EventKind::Answered { request, .. }, Cause::Request { request: cause })
            if request == cause =>
        {
            None
        }
        (EventKind::Answered { request, .. }, _) | (_, Cause::Request { request }) => {
            Some(request.clone())
        }
        _ => None,
    });
    let notable: BTreeSet<_> = notable.into_set();
    events.retain(|event| match &event.what {
        EventKind::Answered { request, .. }
            if is_group_heartbeat(event) && notable.contains(request) =>
        {
            true
        }
        _ => !is_successful_heartbeat(event),
    });
}

pub fn is_successful_heartbeat(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::Answered {
            api: Some(ApiKey::Heartbeat | ApiKey::ConsumerGroupHeartbeat),
            error: ErrorCode::None,
            ..
        }
    )
}
