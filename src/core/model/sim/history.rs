//! Undo, redo, seek and branch over a simulation.

use std::sync::Arc;

use super::{Command, Simulation};
use crate::base::cast::u64_of;
use crate::base::error::ModelError;
use crate::base::time::Millis;
use crate::base::undo::UndoStack;
use crate::protocol::event::Event;

/// The initial replay cost between two checkpoints. One deadline or event costs about 1.
const CHECKPOINT_INTERVAL: u64 = 200;
/// After a checkpoint, each client is copied when it next runs. So the clients should run this often between two.
const COST_PER_CLIENT: u64 = 6;
/// Many clients raise the interval only this far, because a seek may replay a whole interval.
const CLIENTS_INTERVAL_MAX: u64 = 6_400;
/// Beyond this many checkpoints, every second one is dropped and the interval doubles.
const CHECKPOINTS_MAX: usize = 256;

/// An entry of a [`History`].
pub trait Replay: Clone {
    /// Applies the entry. The same state must always lead to the same result.
    ///
    /// # Errors
    /// The simulation rejects the entry.
    fn replay(&self, simulation: &mut Simulation) -> Result<(), ModelError>;
}

/// A command at a virtual time.
impl Replay for (Millis, Command) {
    fn replay(&self, simulation: &mut Simulation) -> Result<(), ModelError> {
        let (time, command) = self;
        simulation.advance_to(*time)?;
        simulation.apply(command)
    }
}

/// A list of commands over a [`Simulation`], with a cursor.
///
/// A position is a number of entries from the start. The state at any position is restored by
/// replaying from the checkpoint before it. Clones share entries and checkpoints.
///
/// ```
/// use orrery_model::sim::{Command, Setup};
/// use orrery_model::{kaas::command, sim::{History, Simulation}};
///
/// let mut history = History::new(Simulation::new(&Setup::Kaas(Default::default()))?);
/// let kill = command::Command::Kill { broker: "kaas-1".into() };
/// history.apply((1_000, Command::Kaas(kill)))?;
/// assert_eq!(history.current().cluster().live_brokers().len(), 2);
/// history.undo();
/// assert_eq!(history.current().cluster().live_brokers().len(), 3);
/// # Ok::<(), orrery_model::base::error::ModelError>(())
/// ```
#[derive(Clone, Debug)]
pub struct History<Entry = (Millis, Command)> {
    start: Arc<Simulation>,
    stack: UndoStack<Entry>,
    /// The state after all entries.
    head: Simulation,
    /// Sorted by position.
    checkpoints: Vec<Checkpoint>,
    checkpoint_interval: u64,
    cost_since_checkpoint: u64,
}

#[derive(Clone, Debug)]
struct Checkpoint {
    position: usize,
    state: Arc<Simulation>,
}

impl<Entry: Replay> History<Entry> {
    /// An empty history that starts from this state.
    #[must_use]
    pub fn new(start: Simulation) -> Self {
        Self {
            start: Arc::new(start.clone()),
            stack: UndoStack::new(),
            head: start,
            checkpoints: Vec::new(),
            checkpoint_interval: CHECKPOINT_INTERVAL,
            cost_since_checkpoint: 0,
        }
    }

    /// Applies an entry at the cursor, discards the undone entries and returns the new events.
    ///
    /// # Errors
    /// The simulation rejects the entry. The history is then unchanged.
    pub fn apply(&mut self, entry: Entry) -> Result<Vec<Event>, ModelError> {
        let mut simulation = self.current();
        entry.replay(&mut simulation)?;
        let events = simulation.drain_events();
        simulation.drain_responses();
        self.push(entry, simulation, 1 + u64_of(events.len()));
        Ok(events)
    }

    /// All entries, including undone ones.
    #[must_use]
    pub fn entries(&self) -> &[Entry] {
        self.stack.entries()
    }

    /// The position of the cursor.
    #[must_use]
    pub const fn cursor(&self) -> usize {
        self.stack.cursor()
    }

    /// Moves the cursor back by one entry. Returns whether it moved.
    pub fn undo(&mut self) -> bool {
        self.stack.undo()
    }

    /// Moves the cursor forward by one entry. Returns whether it moved.
    pub fn redo(&mut self) -> bool {
        self.stack.redo()
    }

    /// Moves the cursor to a position, at most to the end. Returns whether it moved.
    pub fn seek(&mut self, position: usize) -> bool {
        self.stack.seek(position)
    }

    /// The state at the cursor.
    #[must_use]
    pub fn current(&self) -> Simulation {
        self.state_at(self.cursor())
    }

    /// The state at a position, at most at the end.
    #[must_use]
    pub fn state_at(&self, position: usize) -> Simulation {
        if position >= self.entries().len() {
            self.head.clone()
        } else {
            self.restore(position, None)
        }
    }

    /// An independent history with the entries before a position.
    #[must_use]
    pub fn branch(&self, position: usize) -> Self {
        let mut branch = self.clone();
        branch.seek(position);
        branch.discard_undone();
        branch.head = self.restore(position, None);
        // Callers compare what follows with the state here, so they restore it often.
        branch.add_checkpoint();
        branch
    }

    /// Adds an entry that the caller has applied to [`History::current`], giving `state`.
    pub(crate) fn push(&mut self, entry: Entry, state: Simulation, cost: u64) {
        self.discard_undone();
        self.head = state;
        self.commit(entry, cost);
    }

    pub const fn head(&self) -> &Simulation {
        &self.head
    }

    /// The state at the end, to run it without a clone per entry. The next entry passed to
    /// [`History::commit`] must reproduce all changes.
    pub const fn head_mut(&mut self) -> &mut Simulation {
        &mut self.head
    }

    /// Appends the entry that led to the head. `cost` estimates the work of replaying it.
    pub fn commit(&mut self, entry: Entry, cost: u64) {
        self.stack.push(entry);
        self.cost_since_checkpoint += cost;
        if self.cost_since_checkpoint >= self.interval() {
            self.add_checkpoint();
        }
    }

    /// The replay cost after which the next checkpoint is due.
    fn interval(&self) -> u64 {
        let for_clients = COST_PER_CLIENT * u64_of(self.head.clients().count());
        self.checkpoint_interval.max(for_clients.min(CLIENTS_INTERVAL_MAX))
    }

    /// Keeps the head as the state at the cursor.
    fn add_checkpoint(&mut self) {
        let position = self.cursor();
        self.cost_since_checkpoint = 0;
        self.checkpoints.pop_if(|last| last.position == position);
        self.checkpoints.push(Checkpoint { position, state: Arc::new(self.head.clone()) });
        if self.checkpoints.len() > CHECKPOINTS_MAX {
            self.checkpoint_interval = 2 * self.interval();
            self.checkpoints = self.checkpoints.drain(..).step_by(2).collect();
        }
    }

    fn discard_undone(&mut self) {
        self.stack.discard_undone();
        let end = self.cursor();
        self.checkpoints.retain(|checkpoint| checkpoint.position <= end);
    }

    /// Replays up to a position, from the nearest checkpoint or from a nearer `known` state.
    pub fn restore(&self, position: usize, known: Option<(usize, &Simulation)>) -> Simulation {
        let checkpoint =
            self.checkpoints.iter().rfind(|checkpoint| checkpoint.position <= position);
        let (from, state) = checkpoint
            .map_or((0, &self.start), |checkpoint| (checkpoint.position, &checkpoint.state));
        let nearer = known.filter(|(known, _)| (from..=position).contains(known));
        let (from, state) = nearer.unwrap_or((from, state));
        let mut simulation = state.clone();
        for entry in self.entries().iter().take(position).skip(from) {
            let replayed = entry.replay(&mut simulation);
            debug_assert_eq!(replayed, Ok(()), "an accepted entry failed on replay");
            simulation.drain_events();
            simulation.drain_responses();
        }
        simulation
    }
}
