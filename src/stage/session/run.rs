//! One system's playback of a session, and its state at the position.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use orrery_measure::ownership::Ownership;
use orrery_measure::ownership::disruption::Disruption;
use orrery_model::base::cast::usize_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::client::Impact;
use orrery_model::protocol::api::is_failure;
use orrery_model::protocol::event::Event;
use orrery_model::sim::Simulation;
use orrery_scenario::{AssignmentChange, Flavor, Playback};

use super::census::Census;
use super::origin::Origin;
use super::projection::{Projection, project};
use super::scene::known_groups;
use super::script::Script;
use super::status::{self, ConsumerStatus};
use super::{Placement, Scene, SessionError, phase};

type LazyScene = Arc<OnceLock<Arc<Scene>>>;

/// A run after its last frame. The answer needs that before playing arrives there, so clones share it.
#[derive(Debug)]
pub(super) struct Ending {
    frame_state: Arc<Simulation>,
    /// The position from which the scene counts moves, and the state there.
    baseline: u32,
    before: Arc<Simulation>,
    scene: LazyScene,
}

/// One system's playback of a session, and its state at the position.
#[derive(Clone, Debug)]
pub struct Run {
    pub(super) playback: Arc<Playback>,
    pub(super) projection: Arc<Projection>,
    position: u32,
    /// The state after the last frame, from which playing continues.
    frame_state: Arc<Simulation>,
    /// The same, but advanced to the session's time while paused.
    simulation: Arc<Simulation>,
    /// The position and the state before the last action.
    baseline: u32,
    before: Arc<Simulation>,
    scene: LazyScene,
    pub(super) ending: Arc<OnceLock<Ending>>,
    census: Arc<OnceLock<Census>>,
    /// Caches the placement of groups over the whole playback.
    pub(super) placement: Arc<OnceLock<Arc<Placement>>>,
    /// Caches [`Self::histories`].
    pub(super) histories: Arc<OnceLock<BTreeMap<Arc<str>, Ownership>>>,
    pub(super) progress: phase::Progress,
}

impl Run {
    /// Starts at position 0, with the frames that the script shares with an earlier run.
    pub(super) fn new(
        origin: &Origin,
        script: &Script,
        flavor: Flavor,
        earlier: Option<&Self>,
    ) -> Result<Self, SessionError> {
        let (scenario, projection) = project(origin, script, flavor)?;
        let mut playback = match earlier {
            Some(earlier) => earlier.playback.branch(scenario)?,
            None if scenario.head == origin.head => {
                Playback::start_from(scenario, origin.start.clone())
            }
            None => Playback::start(scenario)?,
        };
        playback.truncate_after(script.end);
        Ok(Self::of(playback, projection))
    }

    /// Starts at position 0 of a playback.
    pub(super) fn of(playback: Playback, projection: Projection) -> Self {
        let start = Arc::new(playback.frame_state(0, None));
        Self {
            playback: Arc::new(playback),
            projection: Arc::new(projection),
            position: 0,
            frame_state: start.clone(),
            simulation: start.clone(),
            baseline: 0,
            before: start,
            scene: Arc::default(),
            ending: Arc::default(),
            census: Arc::default(),
            placement: Arc::default(),
            histories: Arc::default(),
            progress: phase::Progress::default(),
        }
    }

    /// Moves to a position. Going forward replays only the frames in between, and keeps the scene
    /// unless they change it.
    pub(super) fn seek(&mut self, position: u32, baseline: u32) {
        if baseline != self.baseline {
            self.before = match self.ending.get() {
                Some(ending) if ending.baseline == baseline => ending.before.clone(),
                _ => Arc::new(self.playback.frame_state(baseline, None)),
            };
            self.baseline = baseline;
            (self.scene, self.census) = Default::default();
        }
        if position == self.position {
            return;
        }
        let known = Some((self.position, &*self.frame_state));
        let restore = || Arc::new(self.playback.frame_state(position, known));
        let ending = (position == self.playback.len()).then(|| {
            self.ending.get_or_init(|| Ending {
                frame_state: restore(),
                baseline,
                before: self.before.clone(),
                scene: LazyScene::default(),
            })
        });
        self.frame_state = ending.map_or_else(restore, |ending| ending.frame_state.clone());
        self.simulation = self.frame_state.clone();
        let passed = self.events_between(self.position, position);
        let is_current =
            |scene: &Arc<Scene>| !passed.iter().any(|event| scene.is_changed_by(event));
        if position > self.position && self.scene.get().is_some_and(is_current) {
            let census = self
                .census
                .get()
                .filter(|_| !self.projection.has_real_clients)
                .and_then(|census| census.after(&self.before, &self.simulation, passed));
            self.census = Arc::new(census.map(OnceLock::from).unwrap_or_default());
        } else {
            (self.scene, self.census) = Default::default();
            if let Some(ending) = ending.filter(|ending| ending.baseline == baseline) {
                self.scene = ending.scene.clone();
            }
        }
        self.position = position;
    }

    /// Runs the heartbeats between the last frame and `now`, so that timers are exact.
    pub(super) fn pause_at(&mut self, now: Millis) {
        let next = self.playback.frames().get(usize_of(self.position));
        if next.is_none() && now == self.playback.end() {
            self.simulation = Arc::new(self.playback.state_at(self.position));
            return;
        }
        // The next frame must not run, even if it is due now.
        let time = next.map_or(now, |next| now.min(next.at.saturating_sub(1)));
        let mut simulation = Simulation::clone(&self.frame_state);
        if time > simulation.now() {
            let advanced = simulation.advance_to(time);
            debug_assert_eq!(advanced, Ok(()), "the playback has run past this time");
            simulation.drain_events();
        }
        self.simulation = Arc::new(simulation);
    }

    /// The simulated system.
    #[must_use]
    pub fn flavor(&self) -> Flavor {
        self.playback.scenario().head.flavor
    }

    /// A broker's [name](Flavor::broker_name), ready for display.
    #[must_use]
    pub fn broker_name(&self, id: &str) -> String {
        shown(&self.flavor().broker_name(id))
    }

    /// The whole run. The pointer stays the same while only the position moves.
    #[must_use]
    pub const fn playback(&self) -> &Arc<Playback> {
        &self.playback
    }

    /// The number of frames before the position.
    #[must_use]
    pub const fn position(&self) -> u32 {
        self.position
    }

    /// The state at the position. While playing, its clock stays at the last frame.
    #[must_use]
    pub const fn simulation(&self) -> &Arc<Simulation> {
        &self.simulation
    }

    /// The state before the last action.
    #[must_use]
    pub const fn before(&self) -> &Arc<Simulation> {
        &self.before
    }

    /// The events up to the position.
    #[must_use]
    pub fn events(&self) -> &[Event] {
        self.events_between(0, self.position)
    }

    /// The events from the start of the last action up to the position.
    #[must_use]
    pub fn recent_events(&self) -> &[Event] {
        self.events_between(self.baseline, self.position)
    }

    pub(super) fn events_between(&self, from: u32, to: u32) -> &[Event] {
        let range = self.playback.events_before(from)..self.playback.events_before(to);
        self.playback.events().get(range).unwrap_or_default()
    }

    /// The versions of `assignment.json` up to the position.
    #[must_use]
    pub fn assignments(&self) -> &[AssignmentChange] {
        let all = self.playback.assignments();
        all.split_at(all.partition_point(|change| change.frames <= self.position)).0
    }

    /// The index of the action that a step of the playback's scenario belongs to.
    #[must_use]
    pub fn action_of_step(&self, step: u32) -> Option<usize> {
        let (step, actions) = (usize_of(step), &self.projection.steps);
        let index = actions.partition_point(|steps| steps.end <= step);
        actions.get(index)?.contains(&step).then_some(index)
    }

    /// The index of each action with a step that cannot be applied, and the reason.
    #[must_use]
    pub fn skipped(&self) -> Vec<(usize, Message)> {
        let rejected = self.playback.rejected_steps().iter();
        let mut skipped: Vec<_> = rejected
            .filter_map(|(step, reason)| Some((self.action_of_step(*step)?, reason.clone())))
            .chain(self.projection.invalid.iter().cloned())
            .collect();
        skipped.order_by_key(|(action, _)| *action);
        skipped.dedup_by_key(|(action, _)| *action);
        skipped
    }

    /// The impact on each group up to the position. `MEMBER_ID_REQUIRED` is left out, because it is
    /// part of every first join.
    #[must_use]
    pub fn impact(&self) -> BTreeMap<Arc<str>, Impact> {
        let mut impacts = self.simulation.impact();
        for impact in impacts.values_mut() {
            impact.refusals.retain(|response, _| is_failure(response.error));
        }
        impacts
    }

    /// The brokers and their groups. The pointer stays the same until one of them changes.
    #[must_use]
    pub fn scene(&self) -> &Arc<Scene> {
        let (now, before) = (self.simulation.system(), self.before.system());
        self.scene.get_or_init(|| {
            let mut groups = known_groups(now, self.events());
            // A pin for a misspelt id creates no group.
            if !self.projection.manual_writes.is_empty() {
                for (id, _) in self
                    .placement()
                    .unknown
                    .iter()
                    .filter(|(_, positions)| positions.contains(&self.position))
                {
                    groups.remove(id);
                }
            }
            let (events, recent) = (self.events(), self.recent_events());
            let earlier = events.get(..events.len().saturating_sub(recent.len()));
            let existing = || known_groups(before, earlier.unwrap_or_default());
            let scene = Scene::of_groups(groups, now, before, existing, recent);
            Arc::new(scene.with_causes(self.assignments(), events))
        })
    }

    /// Where each group is during the whole run. The pointer stays the same while only the position moves.
    #[must_use]
    pub fn placement(&self) -> &Arc<Placement> {
        self.placement.get_or_init(|| Arc::new(Placement::of(self)))
    }

    /// Who has owned each group's partitions during the whole run.
    pub(super) fn histories(&self) -> &BTreeMap<Arc<str>, Ownership> {
        let of_groups = || Ownership::of_groups(self.playback.last_state(), |_| true).into_map();
        self.histories.get_or_init(of_groups)
    }

    /// How the groups that `counts` accepts have fared from `start` to the position.
    pub(super) fn disruption(
        &self,
        start: Millis,
        counts: impl Fn(&str) -> bool,
    ) -> Option<Disruption> {
        if self.position < self.playback.len() || self.simulation.now() < self.playback.end() {
            return Disruption::since(&self.simulation, start, counts);
        }
        let groups = self.histories().iter().filter(|(id, _)| counts(id));
        let groups = groups.map(|(id, history)| (id.clone(), history));
        Disruption::of_histories(self.simulation.clients().ownership_log(), start, groups)
    }

    /// A group's state, if its coordinator has it in memory.
    #[must_use]
    pub fn group_state(&self, group: &str) -> Option<&'static str> {
        status::group_state(self.simulation.system(), group)
    }

    /// A group's consumers, including terminated ones, sorted by id.
    #[must_use]
    pub fn consumers(&self, group: &str) -> &[ConsumerStatus] {
        self.all_consumers().get(group).map_or(&[], Vec::as_slice)
    }

    /// The number of a group's partitions that have lost their consumer and have no new one.
    #[must_use]
    pub fn unconsumed_partitions(&self, group: &str) -> usize {
        self.simulation.clients().unconsumed(group)
    }

    /// Whether it is a running or saved lab.
    #[must_use]
    pub fn has_real_clients(&self) -> bool {
        self.projection.has_real_clients
    }

    /// All consumers, by group.
    #[must_use]
    pub fn all_consumers(&self) -> &BTreeMap<Arc<str>, Vec<ConsumerStatus>> {
        &self.census().statuses
    }

    pub(super) fn census(&self) -> &Census {
        self.census.get_or_init(|| {
            let mut census = Census::new(&self.before, &self.simulation, self.recent_events());
            if self.projection.has_real_clients {
                census.add_real_members(
                    &self.before,
                    &self.simulation,
                    self.recent_events(),
                    &self.projection.stopped,
                );
            }
            census
        })
    }
}
