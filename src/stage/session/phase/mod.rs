//! Phases: the chain of causes that an action starts, as positions to stop at.

mod derive;
mod name;
mod place;
mod text;
mod trigger;

use std::sync::Arc;

use orrery_model::base::time::Millis;
use orrery_model::protocol::event::Event;
use orrery_scenario::Flavor;
pub use orrery_scenario::walkthrough::PhaseKind;

pub use self::name::PhaseName;
pub(super) use self::place::all;
pub use self::trigger::Trigger;
use super::timeline::Position;
use super::{Run, Session};

/// One link in the chain of causes that an action starts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phase {
    /// What happens.
    pub kind: PhaseKind,
    /// The virtual time.
    pub at: Millis,
    /// The system in which it happens. `None` for the action, which all systems share.
    pub flavor: Option<Flavor>,
    /// The event that it stands for. The action has none.
    pub event: Option<Event>,
    /// The timer or request that caused the event.
    pub trigger: Option<Trigger>,
    /// A group that the action affects.
    pub group: Option<Arc<str>>,
    /// Whether the action changes that group's members, and not its coordinator.
    pub is_about_members: bool,
    /// The index of the action.
    pub action: usize,
    pub(super) position: Position,
    /// Whether other groups have reached this phase at an earlier time.
    is_after_others: bool,
}

impl Phase {
    /// Where it is in its session.
    #[must_use]
    pub const fn position(&self) -> Position {
        self.position
    }
}

impl Session {
    /// The phases of the action at the position, in causal order. An action that only populates
    /// the cluster has none.
    #[must_use]
    pub fn phases(&self) -> &[Phase] {
        let (all, reached) = (&self.timeline.phases, self.phases_reached());
        let last = reached.checked_sub(1).and_then(|last| all.get(last));
        let Some(action) = last.map(|last| last.action).filter(|index| {
            self.actions().get(*index).is_some_and(|action| !self.is_forgotten(*index, action))
        }) else {
            return &[];
        };
        self.phases_of(action)
    }

    /// The phases of the action with this index.
    #[must_use]
    pub fn phases_of(&self, action: usize) -> &[Phase] {
        let all = &self.timeline.phases;
        let [start, end] =
            [action, action + 1].map(|action| all.partition_point(|phase| phase.action < action));
        all.get(start..end).unwrap_or_default()
    }

    /// The index of the last of [`Session::phases`] that the position has reached.
    #[must_use]
    pub fn phase_index(&self) -> Option<usize> {
        self.phases().iter().rposition(|phase| phase.position <= self.position)
    }

    /// Pauses at one of [`Session::phases`].
    pub fn seek_phase(&mut self, index: usize) {
        if let Some(phase) = self.phases().get(index) {
            self.seek(phase.position);
        }
    }

    /// Pauses at the next phase, which may be that of the next action, or else at the end.
    pub fn next_phase(&mut self) {
        let next = self.timeline.phases.get(self.phases_reached());
        self.seek(next.map_or(self.settled_after(usize::MAX), |next| next.position));
    }

    /// Pauses at the previous phase. From an action's first phase, it pauses just before the action.
    pub fn previous_phase(&mut self) {
        let index = self.phase_index();
        let position = match (index, index.and_then(|index| self.phases().get(index))) {
            (Some(0), Some(first)) => self.settled_after(first.action),
            (Some(index), Some(phase)) => {
                let index = index - usize::from(phase.at == self.now());
                self.phases().get(index).map_or(self.position, |phase| phase.position)
            }
            _ => Position::default(),
        };
        self.seek(position);
    }

    /// Whether the position is within an action, before the end of its last phase.
    #[must_use]
    pub fn is_within_phases(&self) -> bool {
        self.phases().last().is_some_and(|last| {
            self.position <= last.position && self.position != self.settled_after(last.action + 1)
        })
    }

    fn phases_reached(&self) -> usize {
        self.timeline.phases.partition_point(|phase| phase.position <= self.position)
    }
}

/// The phases of a session, and how far a run's position has come.
#[derive(Clone, Debug, Default)]
pub(super) struct Progress {
    all: Arc<[Phase]>,
    reached: usize,
    /// Whether the position is past the action's last phase.
    is_past: bool,
}

impl Progress {
    pub(super) fn at(all: &Arc<[Phase]>, position: Position) -> Self {
        let reached = all.partition_point(|phase| phase.position <= position);
        let is_past = reached.checked_sub(1).and_then(|last| all.get(last)).is_none_or(|last| {
            last.position < position
                && all.get(reached).is_none_or(|next| next.action != last.action)
        });
        Self { all: all.clone(), reached, is_past }
    }
}

impl Run {
    /// The phase that this system is in. `None` once the action's phases are over.
    #[must_use]
    pub fn phase(&self) -> Option<&Phase> {
        self.last_phase().filter(|_| !self.progress.is_past)
    }

    /// The group that the last action's phases are about.
    #[must_use]
    pub fn phase_group(&self) -> Option<&Arc<str>> {
        self.last_phase()?.group.as_ref()
    }

    /// Whether an action has begun, apart from those that populate the cluster.
    #[must_use]
    pub fn has_phase_begun(&self) -> bool {
        self.last_phase().is_some()
    }

    /// A phase that follows the present one without any time passing. The state may already
    /// include its change, which a figure holds back.
    #[must_use]
    pub fn imminent(&self, kind: PhaseKind) -> Option<&Phase> {
        let present = self.phase()?;
        let later = self.progress.all.iter().skip(self.progress.reached);
        later
            .take_while(|next| (next.at, next.action) == (present.at, present.action))
            .find(|next| next.kind == kind && self.has(next))
    }

    fn last_phase(&self) -> Option<&Phase> {
        let reached = self.progress.all.get(..self.progress.reached)?;
        reached.iter().rfind(|phase| self.has(phase))
    }

    fn has(&self, phase: &Phase) -> bool {
        phase.flavor.is_none_or(|flavor| flavor == self.flavor())
    }
}
