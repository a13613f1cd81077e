//! The edits that a user can make, with undo and redo.

use std::sync::Arc;

use orrery_measure::ownership::Workload;
use orrery_model::base::cast::usize_of;
use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::client;
use orrery_model::sim::Simulation;
use orrery_scenario::{self as scenario, ScenarioError, StepParser};

use super::action::is_command;
use super::job::Destination;
use super::origin::time_of;
use super::script::EditHistory;
use super::{Action, ActionKind, Change, Job, Run, Session, SessionError};
use crate::keys;

/// The least time between a kill and the next edit, so that the failover is also complete in a
/// system that is shown only later. The slowest is that of kaas' controller.
pub const FAILOVER_MS: Millis = 25_000;
/// The same for the other changes of brokers and groups, which end with a rebalance.
pub const REBALANCE_MS: Millis = 10_000;

/// The same after the start of consumers that commit. They have then all joined and committed, under any protocol and in either system.
const REST_MS: Millis = 40_000;

/// One undoable change.
#[derive(Clone, Debug, PartialEq)]
pub enum Edit {
    /// Kills a broker.
    Kill(Arc<str>),
    /// Shuts a broker down in a controlled way.
    Stop(Arc<str>),
    /// Starts a broker. A running one restarts, which ends a drain.
    Start(Arc<str>),
    /// Moves a broker's groups away while it keeps running.
    Drain(Arc<str>),
    /// Adds a broker, by default with the next free id.
    AddBroker(Option<Arc<str>>),
    /// Stops and deregisters a broker.
    RemoveBroker(Arc<str>),
    /// Adds brokers, or removes the highest ones, until there are this many.
    Scale(u32),
    /// Gives kaas' controller lease to a broker.
    MoveController(Arc<str>),
    /// Adds the groups that do not exist in this form yet.
    AddGroups { groups: Vec<Arc<str>>, kind: NewGroups },
    /// Closes the groups' consumers and deletes the groups with their offsets and pins.
    RemoveGroups(Vec<Arc<str>>),
    /// Creates a topic.
    CreateTopic { topic: Arc<str>, partitions: u32 },
    /// Increases a topic's partition count to `partitions`.
    AddPartitions { topic: Arc<str>, partitions: u32 },
    /// Deletes a topic.
    DeleteTopic(Arc<str>),
    /// Starts consumers, by default with the settings of the group's first consumer.
    AddConsumers { group: Arc<str>, count: u32, settings: Option<Box<client::Settings>> },
    /// Controls a consumer.
    Consumer { id: Arc<str>, command: Box<client::Command> },
    /// Closes a consumer if it is running, and starts it with the same or with new settings.
    RestartConsumer { id: Arc<str>, settings: Option<Box<client::Settings>> },
    /// Starts a network fault.
    NetworkFault(client::Fault),
    /// Ends network faults.
    Heal(client::TrafficFilter),
    /// Pins groups to a broker in `assignment.json`, or unpins them.
    Pin { groups: Vec<Arc<str>>, broker: Option<Arc<str>> },
    /// Overwrites `assignment.json`, as typed or with a version that brokers accept.
    WriteAssignment { text: String, raise_version: bool },
    /// Sets whether kaas recomputes, reads and sweeps only on command.
    SetManual(bool),
    /// Makes the controller write a new assignment. If it is down, another broker takes over.
    Recompute,
    /// Makes one broker, or all, read `assignment.json`. All defer their sweep in manual mode.
    Read(Option<Arc<str>>),
    /// Runs the deferred sweeps.
    Sweep,
    /// Replays the session under a rule variant.
    SetRule { rule: String, variant: String },
    /// Applies scenario steps. Their `at` counts from the position.
    Steps(Vec<Json>),
    /// Lets virtual time pass.
    Wait(Millis),
    /// Removes the action with this index.
    RemoveAction(usize),
    /// Moves an action to another time.
    MoveAction { index: usize, at: Millis },
    /// Replaces the steps of an action.
    ReplaceAction { index: usize, steps: Vec<Json> },
    /// Replays the session with other rates for the consumers that have a [workload](Session::workload).
    SetWorkload(Workload),
    /// Shuts each running broker down for 10 s, highest node id first, with 10 s between them.
    RollingRestart,
}

/// The state in which [`Edit::AddGroups`] adds groups.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NewGroups {
    /// With this many running consumers each.
    Consumers(u32),
    /// The same with `group.protocol=consumer`.
    ConsumerProtocol(u32),
    /// In the coordinator's memory, without members.
    Empty,
    /// In kaas, only with an offsets file. Kafka keeps every group in memory.
    Inactive,
}

impl Session {
    /// Applies an edit at the position and plays it. Later actions stay.
    ///
    /// If the previous edit is still playing by itself, this one follows its end, so the result
    /// does not depend on how quickly the user acts.
    ///
    /// # Errors
    /// No simulated system can apply the edit.
    pub fn edit(&self, edit: &Edit) -> Result<Job, SessionError> {
        let mut current = self.clone();
        current.finish_edit();
        // A step runs after all deadlines of its millisecond.
        current.go_to(current.here());
        let change = current.change_for(edit)?;
        let last = change.actions().last();
        let until = last.map_or(0, |action| action.at.saturating_add(current.duration(edit)));
        let mut history = EditHistory::clone(&self.history);
        history.push([change.clone()], self.end().max(until));
        let script = history.script();
        // A rolling restart plays from its first step, which is also the only one that can fail.
        let actions = match edit {
            Edit::RollingRestart => change.actions().get(..1).unwrap_or_default(),
            _ => change.actions(),
        };
        // Under another rule, the last edit can take longer to settle.
        let settles_again = matches!(change, Change::Rule { .. })
            && current.is_at_end()
            && script.actions.last().is_some_and(|action| action.is_edit);
        let destination = match (&change, actions.last().and_then(|action| script.index_of(action)))
        {
            _ if matches!(edit, Edit::Wait(_)) => {
                Destination::Latest { actions: usize::MAX, at: until }
            }
            (Change::Insert { .. }, Some(index)) => {
                match last.filter(|action| !action.kind.settles()) {
                    Some(action) => Destination::Latest { actions: index + 1, at: action.at },
                    None => Destination::Play(index),
                }
            }
            _ if settles_again => Destination::END,
            _ => current.here(),
        };
        let settles = (settles_again
            || !matches!(change, Change::Rule { .. } | Change::Workload(_)))
            && script.actions.last().is_some_and(|action| action.kind.settles());
        let job = Job::new(history, self.systems(), Some(self), destination)?;
        current.validate(&change, actions, job.preview())?;
        Ok(job.settling(settles))
    }

    /// The change that [`Session::undo`] takes back.
    #[must_use]
    pub fn undoable(&self) -> Option<&Change> {
        let (change, _) = self.history.changes.applied().last()?;
        Some(change)
    }

    /// The change that [`Session::redo`] applies again.
    #[must_use]
    pub fn redoable(&self) -> Option<&Change> {
        let (change, _) = self.history.changes.next_undone()?;
        Some(change)
    }

    /// Whether there is an edit to undo.
    #[must_use]
    pub fn can_undo(&self) -> bool {
        self.undoable().is_some()
    }

    /// Whether there is an edit to redo.
    #[must_use]
    pub fn can_redo(&self) -> bool {
        self.redoable().is_some()
    }

    /// Takes back the last edit, if any, and returns to where it was made.
    ///
    /// # Errors
    /// The cluster cannot start.
    pub fn undo(&self) -> Result<Job, SessionError> {
        let destination = match self.undoable() {
            Some(Change::Insert { index, actions }) => Destination::Latest {
                actions: *index,
                // A request interrupts another action. Once that has played on, its result is where the user was.
                at: actions.first().map_or(0, |action| match action.kind {
                    ActionKind::Request { .. } if action.at < self.now() => Millis::MAX,
                    _ => action.at,
                }),
            },
            _ => self.here(),
        };
        let mut history = EditHistory::clone(&self.history);
        history.undo();
        Job::new(history, self.systems(), Some(self), destination)
    }

    /// Applies the last undone edit again, if any, and shows its result.
    ///
    /// # Errors
    /// The cluster cannot start.
    pub fn redo(&self) -> Result<Job, SessionError> {
        let destination = match self.redoable() {
            Some(Change::Insert { index, actions }) => {
                Destination::after(index.saturating_add(actions.len()))
            }
            _ => self.here(),
        };
        let mut history = EditHistory::clone(&self.history);
        history.redo();
        Job::new(history, self.systems(), Some(self), destination)
    }

    /// Parses a request or cluster step, which may refer to the requests before the position.
    ///
    /// # Errors
    /// Every problem found, with JSON paths relative to the step.
    pub fn parse_step(&self, step: &Json) -> Result<scenario::Action, ScenarioError> {
        let run = self.primary();
        let (scenario, cluster) = (run.playback.scenario(), run.simulation().cluster());
        let mut parser = StepParser::new(&scenario.head);
        parser.add_brokers(cluster.all_brokers());
        parser.set_topics(cluster.partition_counts().iter().map(|(name, count)| (name, *count)));
        let frames = run.playback.frames().iter().take(usize_of(run.position()));
        for step in frames.filter_map(|frame| scenario.steps.get(usize_of(frame.step?))) {
            if let scenario::Action::Request(request) = &step.action {
                parser.remember(request);
            }
        }
        parser.parse(step)
    }

    /// The session without the actions after its position.
    ///
    /// # Errors
    /// The run exceeds a limit.
    pub fn without_later_actions(&self) -> Result<Job, SessionError> {
        let mut history = EditHistory::clone(&self.history);
        let later = self.actions_started()..self.actions().len();
        let remove = |index| Change::Replace { index, actions: Vec::new() };
        history.push(later.rev().map(remove), self.end());
        Job::new(history, self.systems(), Some(self), self.here())
    }

    fn change_for(&self, edit: &Edit) -> Result<Change, SessionError> {
        let existing = |index: usize| {
            let action = self.actions().get(index);
            action.ok_or_else(|| Message::new(keys::SESSION_NO_ACTION))
        };
        let replace = |index, actions| Change::Replace { index, actions };
        let insert = |actions| Change::Insert { index: self.actions_started(), actions };
        Ok(match edit {
            Edit::SetRule { rule, variant } => {
                self.timed_design().set(rule, variant)?;
                let (rule, variant) = (rule.clone(), variant.clone());
                Change::Rule { rule, variant }
            }
            Edit::SetWorkload(workload) => Change::Workload(*workload),
            Edit::RemoveAction(index) => existing(*index).map(|_| replace(*index, Vec::new()))?,
            Edit::MoveAction { index, at } => {
                replace(*index, vec![Action::new(*at, &existing(*index)?.steps, true)])
            }
            Edit::ReplaceAction { index, steps } => {
                replace(*index, self.typed_actions(existing(*index)?.at, steps)?)
            }
            Edit::Steps(steps) => insert(self.typed_actions(self.edit_time(), steps)?),
            Edit::RollingRestart => insert(self.restart_actions()?),
            Edit::Wait(_) => insert(vec![Action::new(self.now(), &[], true)]),
            _ => insert(vec![Action::new(self.edit_time(), &self.expand(edit)?, true)]),
        })
    }

    /// Divides hand-written steps into actions by their time, which counts from `start`.
    fn typed_actions(
        &self,
        start: Millis,
        steps: &[Json],
    ) -> Result<Vec<Arc<Action>>, SessionError> {
        if steps.is_empty() {
            return Err(Message::new(keys::SESSION_NO_CHANGE).into());
        }
        // An action drops steps that are not commands, so a misspelt one would go unnoticed.
        for step in steps.iter().filter(|step| !is_command(step)) {
            self.parse_step(step)?;
        }
        let simultaneous =
            steps.chunk_by(|one, next| next.get("at").is_none() || time_of(one) == time_of(next));
        let at = |steps: &[Json]| start.saturating_add(steps.first().map_or(0, time_of));
        Ok(simultaneous.map(|steps| Action::new(at(steps), steps, true)).collect())
    }

    /// The virtual time of an edit made at the position. At the end of the session, the edit is
    /// delayed until the cluster is at rest, also in the variants that a comparison may show later.
    pub fn edit_time(&self) -> Millis {
        let follows = self.is_at_end() && !self.is_manual();
        let earliest = match self.actions().last().filter(|last| last.is_edit && follows) {
            Some(last) if matches!(last.kind, ActionKind::Kill(_)) => last.at + FAILOVER_MS,
            Some(last) if last.kind.changes_brokers() => last.at + REBALANCE_MS,
            _ => 0,
        };
        let mut starts = self.actions().iter().rev().filter(|_| follows);
        let start = starts.find(|action| action.starts_committing_consumers());
        self.now().max(earliest).max(start.map_or(0, |start| start.at + REST_MS))
    }

    /// The least virtual time that an edit takes.
    fn duration(&self, edit: &Edit) -> Millis {
        use NewGroups::{ConsumerProtocol, Consumers};
        match edit {
            Edit::Wait(ms) => *ms,
            Edit::AddGroups { kind: Consumers(_) | ConsumerProtocol(_), .. }
                if !self.is_manual() =>
            {
                REBALANCE_MS
            }
            _ => 0,
        }
    }

    /// Checks that at least one system can apply the new actions of `edited`.
    fn validate(
        &self,
        change: &Change,
        actions: &[Arc<Action>],
        edited: &Self,
    ) -> Result<(), SessionError> {
        let indexes: Vec<_> =
            actions.iter().filter_map(|action| edited.script.index_of(action)).collect();
        let mut result = Ok(());
        for (run, next) in self.runs().iter().zip(edited.runs()) {
            let state = matches!(change, Change::Insert { .. }).then(|| &**run.simulation());
            match try_actions(next, &indexes, state) {
                Ok(()) => return Ok(()),
                error => result = result.and(error),
            }
        }
        result
    }
}

/// Checks that the actions are valid and, given the state before them, that it accepts them.
fn try_actions(
    run: &Run,
    actions: &[usize],
    state: Option<&Simulation>,
) -> Result<(), SessionError> {
    let mut invalid = run.projection.invalid.iter();
    if let Some((_, reason)) = invalid.find(|(action, _)| actions.contains(action)) {
        return Err(reason.clone().into());
    }
    let Some(mut simulation) = state.cloned() else {
        return Ok(());
    };
    let steps = actions.iter().flat_map(|action| run.projection.steps_of(*action));
    for step in steps.filter_map(|index| run.playback.scenario().steps.get(index)) {
        simulation.advance_to(step.at)?;
        step.apply(&mut simulation, None)?;
    }
    Ok(())
}
