//! Interactive editing of a kaas cluster: a [`History`] with one entry per edit.

mod edit;
mod import;
mod moves;
mod request;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::sync::Arc;

pub(crate) use edit::refresh;
pub use edit::{Edit, health_commands};
pub use moves::{Balance, MoveCounts};
pub use request::{answer, request, request_edit};

use crate::base::cast::{u32_of, usize_of};
use crate::base::error::ModelError;
use crate::base::time::Millis;
use crate::kaas::cluster::Cluster;
use crate::kaas::command::{Command, Setup};
use crate::protocol::event::Event;
use crate::protocol::handler::ResponseEnvelope;
use crate::protocol::rules::Rules;
use crate::sim::{self, History, Replay, Simulation};

/// The replay cost of a request. Checkpoints copy the table of named requests, so they stay sparse.
const REQUEST_COST: u64 = 10;
/// The replay cost of any other edit, which may involve every group.
const EDIT_COST: u64 = 200;

/// The edits made to a kaas cluster, each with its result.
///
/// An edit is one undo step, however many commands it expands to. A position is a number of edits
/// from the start.
#[derive(Clone, Debug)]
pub struct EditHistory {
    setup: Setup,
    start: Arc<Cluster>,
    history: History<Step>,
}

/// An edit and its result.
#[derive(Clone, Debug)]
pub struct Step {
    /// The edit.
    pub edit: Edit,
    /// Virtual time in ms at which it was made.
    pub at: Millis,
    /// The cluster commands that it expanded to.
    pub commands: Arc<[Command]>,
    /// The events that it caused.
    pub events: Arc<[Event]>,
    /// The responses sent during this edit, including those to earlier requests.
    pub answers: Arc<[ResponseEnvelope]>,
    /// The id of the request that it sent, unless the network dropped it.
    pub request: Option<u64>,
    after: Arc<Cluster>,
    /// Groups that were not deleted but are no longer in any broker's memory or on the volume.
    absent: Arc<BTreeSet<Arc<str>>>,
}

impl Step {
    /// The cluster after it.
    #[must_use]
    pub const fn after(&self) -> &Arc<Cluster> {
        &self.after
    }
}

impl Replay for Step {
    fn replay(&self, simulation: &mut Simulation) -> Result<(), ModelError> {
        self.edit.apply(simulation).map(drop)
    }
}

impl EditHistory {
    /// Starts a cluster.
    ///
    /// # Errors
    /// As [`Simulation::new`].
    pub fn new(setup: Setup) -> Result<Self, ModelError> {
        let simulation = Simulation::new(&sim::Setup::Kaas(setup.clone()))?;
        Ok(Self {
            setup,
            start: simulation.system().kaas()?.clone(),
            history: History::new(simulation),
        })
    }

    /// Applies an edit at the cursor and discards the undone edits.
    ///
    /// # Errors
    /// The simulation rejects one of its commands. Nothing changes then.
    pub fn push(&mut self, edit: Edit) -> Result<(), ModelError> {
        let last_request =
            |simulation: &Simulation| Some(simulation.network().requests().next_back()?.id);
        let mut simulation = self.history.current();
        let (at, previous_request) = (simulation.now(), last_request(&simulation));
        let commands = edit.apply(&mut simulation)?;
        let events = simulation.drain_events();
        let after = simulation.system().kaas()?.clone();
        let cost = match edit {
            Edit::Request { .. } => REQUEST_COST,
            _ => EDIT_COST,
        };
        let step = Step {
            absent: Arc::new(self.absent_after(&edit, &events, &after)),
            edit,
            at,
            commands: commands.into(),
            events: events.into(),
            answers: simulation.drain_responses().into(),
            request: last_request(&simulation).filter(|id| Some(*id) != previous_request),
            after,
        };
        self.history.push(step, simulation, cost);
        Ok(())
    }

    /// Moves the cursor back by one edit. Returns whether it moved.
    pub fn undo(&mut self) -> bool {
        self.history.undo()
    }

    /// Moves the cursor forward by one edit. Returns whether it moved.
    pub fn redo(&mut self) -> bool {
        self.history.redo()
    }

    /// Moves the cursor to a position, at most to the end.
    pub fn seek(&mut self, position: u32) {
        self.history.seek(usize_of(position));
    }

    /// The position of the cursor.
    #[must_use]
    pub fn cursor(&self) -> u32 {
        u32_of(self.history.cursor())
    }

    /// All edits, including undone ones.
    #[must_use]
    pub fn steps(&self) -> &[Step] {
        self.history.entries()
    }

    /// The initial state.
    #[must_use]
    pub const fn setup(&self) -> &Setup {
        &self.setup
    }

    /// The cluster at the cursor.
    #[must_use]
    pub fn cluster(&self) -> &Arc<Cluster> {
        self.after(self.cursor())
    }

    /// The cluster one step before the cursor; `None` at the start.
    #[must_use]
    pub fn before(&self) -> Option<&Arc<Cluster>> {
        Some(self.after(self.cursor().checked_sub(1)?))
    }

    /// The step that led to the cursor; `None` at the start.
    #[must_use]
    pub fn last_step(&self) -> Option<&Step> {
        self.step(self.cursor())
    }

    /// Events of all steps up to the cursor, oldest first.
    pub fn events(&self) -> impl Iterator<Item = &Event> {
        self.steps()
            .iter()
            .take(usize_of(self.cursor()))
            .flat_map(|step| step.events.iter())
    }

    /// The trace up to the cursor, one event a line.
    #[must_use]
    pub fn trace(&self) -> Vec<String> {
        self.events().map(ToString::to_string).collect()
    }

    /// Replays all edits under other rule variants, keeping the cursor.
    ///
    /// # Errors
    /// The simulation rejects an edit under these rules.
    pub fn with_rules(&self, rules: Rules) -> Result<Self, ModelError> {
        let mut history = Self::new(Setup {
            rules,
            ..self.setup.clone()
        })?;
        for step in self.steps() {
            history.push(step.edit.clone())?;
        }
        history.seek(self.cursor());
        Ok(history)
    }

    /// The cluster at a position, which may be after the cursor.
    #[must_use]
    pub fn after(&self, steps: u32) -> &Arc<Cluster> {
        self.step(steps).map_or(&self.start, |step| &step.after)
    }

    /// The edit that leads to a position.
    fn step(&self, steps: u32) -> Option<&Step> {
        self.steps().get(usize_of(steps.checked_sub(1)?))
    }
}
