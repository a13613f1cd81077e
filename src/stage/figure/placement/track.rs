//! A run, and the steps in which its groups change rows.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use orrery_measure::plan::PlanStep;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_scenario::Flavor;
use orrery_session::{LaneChange, Outage, Placement, PlacementState, Run, Session, SoleAction};

use super::strokes::Kind;
use super::{END_OVERHANG, OVERHANG, bands};
use crate::timeline::TimeScale;

const CURVE_WIDTH_MAX: i32 = 40;
const PLAN_CURVE_WIDTH_MAX: i32 = 90;
/// The span of the axis that the curve of a move covers, before its width is limited.
const CURVE_MS: Millis = 1_000;
const PLAN_CURVE_MS: Millis = 600;
/// A curve in a timed run is at least as wide as the axis divided by this number. A wider one would
/// cover the pause that follows its move.
const CURVE_WIDTH_DIVISOR: i32 = 200;

/// One run or plan.
#[derive(Clone, Debug)]
pub struct Track {
    /// The run's name, if there are others.
    pub(super) title: Option<String>,
    flavor: Flavor,
    pub(super) placement: Arc<Placement>,
    pub(super) outages: Vec<Outage>,
    /// Each step of a plan, and the groups that cannot commit after it.
    pub(super) labels: Vec<(Message, u32)>,
    /// The run's only action, if it has just one.
    pub(super) sole_action: Option<SoleAction>,
    /// The times of the actions and their phases.
    moments: Vec<Millis>,
    /// The first state that is only predicted, and the time of the edit.
    pub(super) preview: Option<(usize, Millis)>,
    /// Whether times are meaningful. A plan's states are spaced a second apart only for drawing.
    pub(super) is_timed: bool,
    /// Whether its moves are only planned, so that those of kaas are marked as a risk.
    is_plan: bool,
    /// A live run forgets its oldest frames, so it has no totals.
    pub(super) is_live: bool,
    /// The time that the answer covers. The rest recedes.
    pub(super) stretch: Range<Millis>,
}

/// The changes that begin within one pixel.
pub(super) struct Step<'t> {
    /// The state after the changes.
    pub state: &'t PlacementState,
    pub changes: Vec<(LaneChange, Kind)>,
    /// The number of groups that leave a lane, by that lane, their new one and the kind of move.
    pub flows: BTreeMap<(usize, Option<usize>, Kind), usize>,
    /// The x positions of the changes, of the end of their curves, and of the next step.
    pub start: i32,
    pub end: i32,
    pub next: i32,
}

impl Track {
    /// A whole run, which plays by the clock of `session`.
    #[must_use]
    pub fn new(title: Option<String>, session: &Session, run: &Run) -> Self {
        Self::of(title, session, run, run.placement().clone())
    }

    /// A run up to its position.
    #[must_use]
    pub fn until_now(title: Option<String>, session: &Session, run: &Run) -> Self {
        let placement = run.placement().until(run.position(), session.now());
        Self::of(title, session, run, Arc::new(placement))
    }

    /// A run after an edit at the position of `session`, from which it continues in dashes.
    #[must_use]
    pub fn with_preview(
        title: Option<String>,
        session: &Session,
        (after, edited): (&Session, &Run),
    ) -> Self {
        let action = session.actions_started();
        let first = edited.placement().states_of(action..action).start;
        Self {
            preview: Some((first, session.now())),
            sole_action: after.sole_action(edited),
            ..Self::new(title, session, edited)
        }
    }

    /// The run of another session, which plays by the clock of `session`.
    #[must_use]
    pub fn compared(title: Option<String>, session: &Session, other: &Session) -> Self {
        Self {
            sole_action: other.sole_action(other.primary()),
            ..Self::new(title, session, other.primary())
        }
    }

    /// The actions that a plan has added to the session `before`, with times from the first of them.
    #[must_use]
    pub fn of_planned(
        title: Option<String>,
        before: &Session,
        planned: &Session,
        run: &Run,
    ) -> Self {
        let whole = Self::until_now(title, planned, run);
        let (action, start) = (before.actions_started(), before.now());
        let placement =
            whole.placement.since(whole.placement.states_of(action..action).start, start);
        Self {
            outages: placement.outages(),
            placement: Arc::new(placement),
            moments: whole.moments.iter().filter_map(|at| at.checked_sub(start)).collect(),
            sole_action: None,
            is_plan: true,
            ..whole
        }
    }

    /// Whether a running consumer's commit can erase offsets after each move of a plan.
    pub(super) fn marks_risk(&self) -> bool {
        self.is_plan && self.flavor == Flavor::Kaas
    }

    /// Marks the time that an answer covers.
    #[must_use]
    pub fn within(self, stretch: Range<Millis>) -> Self {
        Self { stretch, ..self }
    }

    /// Leaves the groups that can lose offsets to a figure beside the chart.
    #[must_use]
    pub fn without_risk(mut self) -> Self {
        self.sole_action = self.sole_action.map(SoleAction::without_risk);
        self
    }

    /// The states of a plan.
    pub fn of_steps(placement: Arc<Placement>, steps: &[PlanStep]) -> Self {
        // Only the tables of Apache Kafka give bare node ids.
        let has_node_ids = placement.brokers.iter().all(|id| id.parse::<u32>().is_ok());
        let flavor = if has_node_ids { Flavor::Kafka } else { Flavor::Kaas };
        Self {
            labels: steps.iter().map(|step| (step.action.clone(), step.unserved)).collect(),
            title: None,
            flavor,
            outages: placement.outages(),
            placement,
            sole_action: None,
            moments: Vec::new(),
            preview: None,
            is_timed: false,
            is_plan: true,
            is_live: false,
            stretch: 0..Millis::MAX,
        }
    }

    fn of(title: Option<String>, session: &Session, run: &Run, placement: Arc<Placement>) -> Self {
        let actions = session.actions();
        let moments = session.listed_actions(0..actions.len()).flat_map(|index| {
            let phases = session.phases_of(index).iter().map(|phase| phase.at);
            phases.chain(actions.get(index).map(|action| action.at))
        });
        Self {
            title,
            flavor: run.flavor(),
            moments: moments.filter(|at| *at <= placement.end).collect(),
            sole_action: session.sole_action(run).filter(|action| action.at <= placement.end),
            is_timed: true,
            is_plan: false,
            is_live: session.is_live(),
            ..Self::of_steps(placement, &[])
        }
    }

    pub(super) fn broker_name(&self, id: &str) -> String {
        shown(&self.flavor.broker_name(id))
    }

    /// The states that are not predictions.
    pub(super) fn certain(&self) -> Range<usize> {
        0..self.preview.map_or(self.placement.states.len(), |(first, _)| first)
    }

    /// Whether nothing has happened yet.
    pub(super) fn is_quiet(&self) -> bool {
        let is_planned = !self.is_timed || self.preview.is_some();
        let mut states = self.placement.states.iter();
        !is_planned
            && self.moments.is_empty()
            && self.outages.is_empty()
            && states.all(|state| state.at == 0)
    }

    /// Whether there are pauses to count, or moves after which it matters that there are none.
    pub(super) fn has_strip(&self, runs: usize) -> bool {
        let placement = &self.placement;
        let end = self.preview.map_or(Millis::MAX, |(_, at)| at);
        let has_moves =
            placement.moves(self.certain()) > 0 || (runs > 1 && !self.moments.is_empty());
        (has_moves && !placement.simulated_since.is_empty())
            || placement.times_without_broker().next().is_some()
            || placement.pauses.iter().any(|pause| pause.time.start < end)
    }

    /// The most groups that pause at once.
    pub(super) fn most_paused(&self) -> usize {
        let levels = bands::levels(self.placement.pauses.iter());
        levels.into_iter().map(|(_, count)| count).max().unwrap_or_default()
    }

    /// The times in which something happens or is harmed.
    pub(super) fn busy(&self) -> impl Iterator<Item = Range<Millis>> {
        let states = self.placement.states.iter();
        let states = states.filter(|state| state.at > 0 || state.moves > 0);
        let instants = states
            .map(|state| state.at)
            .chain(self.moments.iter().copied())
            .chain(self.preview.map(|(_, at)| at));
        let pauses = self.placement.pauses.iter().map(|pause| pause.time.clone());
        let outages = self.outages.iter().map(|outage| outage.time.clone());
        instants.map(|at| at..at).chain(pauses).chain(outages)
    }

    fn is_simulated(&self, group: usize, at: Millis) -> bool {
        self.placement.simulated_since.get(&group).is_some_and(|since| *since <= at)
    }

    pub(super) fn steps(&self, scale: &TimeScale) -> Vec<Step<'_>> {
        let placement = &*self.placement;
        let pausing = placement.pauses.iter().filter(|pause| {
            pause.follows_move
                || placement
                    .states
                    .get(pause.state)
                    .is_some_and(|state| state.at == pause.time.start)
        });
        let pausing = pausing.map(|pause| (pause.state, pause.group)).into_set();
        let last_pauses = placement.pauses.iter().map(|pause| (pause.group, pause.time.start));
        let last_pauses = last_pauses.into_map();
        let pauses_later = |group, at| last_pauses.get(&group).is_some_and(|start| *start >= at);
        let kind = |index: usize, state: &PlacementState, change: &LaneChange| match change
            .from
            .and(change.to)
        {
            None => Kind::Stays,
            Some(_) if pausing.contains(&(index, change.group)) => Kind::Pausing,
            Some(lane) if lane == placement.unplaced_lane() => Kind::Stays,
            Some(lane) if !state.is_serving(lane) => Kind::Moves,
            Some(_) if !self.is_simulated(change.group, state.at) => Kind::Moves,
            // kaas forgets the members, even if the group moves on before they notice.
            Some(_) if self.flavor == Flavor::Kaas && pauses_later(change.group, state.at) => {
                Kind::Pausing
            }
            Some(_) if self.flavor == Flavor::Kaas => Kind::Moves,
            Some(_) => Kind::Harmless,
        };
        let states = placement.states.iter().enumerate();
        let states = states.filter(|(index, state)| *index == 0 || !state.changes.is_empty());
        let states = Vec::from_iter(states.map(|(index, state)| {
            let only_adds = state.changes.iter().all(|change| change.from.is_none());
            let x = scale.x(state.at);
            let is_initial = state.at == 0 && only_adds && placement.moves(0..index) == 0;
            (if is_initial { x - OVERHANG } else { x }, index, state)
        }));
        let mut steps = Vec::new();
        for same in states.chunk_by(|one, next| one.0 == next.0) {
            let all = same.iter().flat_map(|(_, index, state)| {
                state.changes.iter().map(|change| (*change, kind(*index, state, change)))
            });
            let mut changes = Vec::from_iter(all);
            if same.len() > 1 {
                changes.order_by_key(|(change, _)| change.group);
                changes.dedup_by(|(later, later_kind), (first, kind)| {
                    if later.group == first.group {
                        (first.to, *kind) = (later.to, (*kind).max(*later_kind));
                    }
                    later.group == first.group
                });
            }
            let mut flows = BTreeMap::new();
            for (change, kind) in changes.iter().filter(|(change, _)| change.from != change.to) {
                if let Some(from) = change.from {
                    *flows.entry((from, change.to, *kind)).or_default() += 1;
                }
            }
            steps.extend(same.last().map(|(x, _, state)| Step {
                state,
                changes,
                flows,
                start: *x,
                end: *x,
                next: *x,
            }));
        }
        let curve = if self.is_timed {
            scale
                .width_of(CURVE_MS)
                .min(CURVE_WIDTH_MAX)
                .max((scale.right - scale.left) / CURVE_WIDTH_DIVISOR)
        } else {
            scale.width_of(PLAN_CURVE_MS).min(PLAN_CURVE_WIDTH_MAX)
        };
        let mut next = scale.x(placement.end) + END_OVERHANG;
        for step in steps.iter_mut().rev() {
            let width = if step.start >= scale.left { curve } else { 0 };
            (step.end, step.next) = ((step.start + width).min(next), next);
            next = step.start;
        }
        steps
    }
}
