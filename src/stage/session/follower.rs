//! Shows a running lab as a session, by applying the lab's inputs to a second simulation.

use std::ops::Range;
use std::sync::Arc;

use orrery_model::base::cast::u32_of;
use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_scenario::value::{array, unsigned};
use orrery_scenario::{Playback, ScenarioBuilder, equivalent_step};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::job::Destination;
use super::origin::{Files, Origin};
use super::projection::Projection;
use super::real_members::Stopped;
use super::record::Verbatim;
use super::script::{EditHistory, Script};
use super::timeline::{Position, Timeline};
use super::{Action, ActionKind, Checkpoint, Edit, Run, Runs, Session, SessionError};
use crate::keys;

/// At twice this many frames the older half is dropped, so that an update has a bounded cost.
const KEPT_FRAMES: u32 = 2_000;
/// The time within which a cluster reacts to any action that needs no election.
const REACTION_MS: Millis = 4_000;
/// The time within which both systems fail over from a failed broker.
const ELECTION_MS: Millis = 25_000;
/// What real clients do this long after an action is no longer reported as its effect.
const ATTRIBUTION_MS: Millis = 90_000;

/// A copy of a lab's simulation, with its recent past.
pub struct Follower {
    history: Arc<EditHistory>,
    parser: ScenarioBuilder,
    playback: Playback,
    /// Everything but requests, each with its steps in the playback.
    actions: Vec<(Arc<Action>, Range<usize>)>,
    until: Millis,
    received: usize,
    remaining: usize,
    stopped: Stopped,
}

#[derive(Deserialize)]
struct Updates {
    now: Millis,
    remaining: usize,
    #[serde(default)]
    stopped: Stopped,
    entries: Vec<(Millis, Vec<Verbatim>)>,
}

impl Follower {
    /// Starts from a lab's initial state.
    ///
    /// # Errors
    /// The text does not describe a cluster.
    pub fn new(initial_state: &str) -> Result<Self, SessionError> {
        let (Verbatim(head), files): (Verbatim, Files) = parse(initial_state)?;
        let origin = Origin::new(head, files)?;
        let mut head = origin.head.clone();
        // Each update copies the scenario.
        head.setup.volume.clear();
        head.is_recording = true;
        let parser = ScenarioBuilder::new(head);
        Ok(Self {
            playback: Playback::start_from(parser.clone().finish(), origin.start.clone()),
            history: Arc::new(EditHistory::new(origin, 0)),
            parser,
            actions: Vec::new(),
            until: 0,
            received: 0,
            remaining: 0,
            stopped: Stopped::new(),
        })
    }

    /// Continues from a lab's checkpoint, in place of the inputs before it.
    ///
    /// # Errors
    /// The text is no checkpoint of this version.
    pub fn restore(&mut self, checkpoint: &str) -> Result<(), SessionError> {
        let malformed = || Message::new(keys::LAB_MALFORMED).with("detail", "checkpoint");
        let checkpoint = Checkpoint::parse(checkpoint).ok_or_else(malformed)?;
        self.received = checkpoint.inputs.try_into().map_err(|_| malformed())?;
        (self.until, self.remaining) = (checkpoint.simulation.now(), 0);
        self.parser.context = checkpoint.context;
        self.playback = Playback::start_from(self.parser.clone().finish(), checkpoint.simulation);
        self.actions.clear();
        Ok(())
    }

    /// The number of entries received, which is the index to request next.
    #[must_use]
    pub const fn received(&self) -> usize {
        self.received
    }

    /// The number of further entries that the lab had at the last update.
    #[must_use]
    pub const fn remaining(&self) -> usize {
        self.remaining
    }

    /// Takes the lab's next inputs. [`Follower::advance`] applies them.
    ///
    /// # Errors
    /// The text does not continue the earlier inputs.
    pub fn receive(&mut self, updates: &str) -> Result<(), SessionError> {
        let updates: Updates = parse(updates)?;
        let last = updates.entries.last().filter(|_| updates.remaining > 0);
        self.until = self.until.max(last.map_or(updates.now, |(at, _)| *at));
        (self.remaining, self.stopped) = (updates.remaining, updates.stopped);
        for (at, steps) in updates.entries {
            let steps: Vec<_> = steps.into_iter().map(|step| step.0).collect();
            for step in &steps {
                self.parser.push(at, step)?;
            }
            let range = self.playback.append(self.parser.take_steps());
            let action = Action::new(at, &steps, at > 0);
            if !matches!(action.kind, ActionKind::Request { .. } | ActionKind::Wait) {
                self.actions.push((action, range));
            }
            self.received += 1;
        }
        Ok(())
    }

    /// Runs at most `budget` steps and deadlines. Returns whether all inputs are applied.
    ///
    /// # Errors
    /// The simulation exceeds a limit.
    pub fn advance(&mut self, budget: u64) -> Result<bool, SessionError> {
        if self.playback.len() >= 2 * KEPT_FRAMES {
            // The frames that are kept must be simulated again, so keep fewer if the remaining
            // entries would soon displace them.
            let kept = KEPT_FRAMES.saturating_sub(u32_of(self.remaining));
            let dropped = self.playback.restart_at(self.playback.len() - kept);
            for (_, steps) in &mut self.actions {
                *steps = steps.start.saturating_sub(dropped)..steps.end.saturating_sub(dropped);
            }
        }
        Ok(self.playback.advance(self.until, budget)?)
    }

    /// The lab at the last update, once [`Follower::advance`] has applied it.
    #[must_use]
    pub fn session(&self) -> Session {
        let (actions, steps) = self.actions.iter().cloned().unzip();
        let script = Script { actions, end: self.until, ..self.history.script() };
        let projection = Projection {
            steps,
            is_live: true,
            stopped: self.stopped.clone(),
            has_real_clients: true,
            ..Projection::default()
        };
        let runs = [Run::of(self.playback.clone(), projection)];
        let mut session = Session {
            is_as_opened: false,
            history: self.history.clone(),
            timeline: Arc::new(Timeline::new(&script, &runs)),
            script: Arc::new(script),
            runs: Runs::One(runs),
            position: Position::default(),
            playing: None,
            difference: Arc::default(),
            branches: Arc::default(),
        };
        session.go_to(Destination::END);
        session
    }
}

impl Session {
    /// Whether it shows a running lab. It then cannot be edited: see [`Session::lab_steps`].
    #[must_use]
    pub fn is_live(&self) -> bool {
        self.primary().projection.is_live
    }

    /// The steps that make an edit in the lab now, as a JSON array.
    ///
    /// # Errors
    /// The edit changes the past or the passing of time, or changes nothing.
    pub fn lab_steps(&self, edit: &Edit) -> Result<String, SessionError> {
        let mut latest = self.clone();
        latest.go_to(Destination::END);
        let is_now = |step: &Json| step.get("at").and_then(unsigned).unwrap_or_default() == 0;
        let steps = match edit {
            Edit::Steps(steps) if steps.iter().all(is_now) => {
                Action::new(0, steps, true).steps.clone()
            }
            Edit::Steps(_)
            | Edit::SetRule { .. }
            | Edit::SetWorkload(_)
            | Edit::RollingRestart
            | Edit::Wait(_)
            | Edit::RemoveAction(_)
            | Edit::MoveAction { .. }
            | Edit::ReplaceAction { .. } => return Err(Message::new(keys::LAB_NO_EDIT).into()),
            _ => latest.expand(edit)?,
        };
        let flavor = self.primary().flavor();
        let steps = steps
            .iter()
            .filter_map(|step| Some(equivalent_step(step, flavor, false)?.into_owned()));
        Ok(array(steps).to_text())
    }

    /// Whether a lab's action is no longer reported, because its frames were dropped or it is older
    /// than `ATTRIBUTION_MS`.
    pub(super) fn is_forgotten(&self, index: usize, action: &Action) -> bool {
        let is_old = self.now().saturating_sub(action.at) > ATTRIBUTION_MS;
        self.is_live() && (is_old || self.primary().projection.steps_of(index).is_empty())
    }

    /// Whether a lab may still react to an action. Its future cannot be simulated ahead.
    pub(super) fn is_reacting_to(&self, action: &Action) -> bool {
        let elapsed = self.now().saturating_sub(action.at);
        let awaits_election = || self.primary().scene().unavailable().next().is_some();
        let is_replay = self.started().next_back().is_some_and(|last| last.is_recorded());
        (self.is_live() || is_replay)
            && (elapsed < REACTION_MS || (elapsed < ELECTION_MS && awaits_election()))
    }
}

fn parse<T: DeserializeOwned>(text: &str) -> Result<T, Message> {
    serde_json::from_str(text)
        .map_err(|error| Message::new(keys::LAB_MALFORMED).with("detail", error.to_string()))
}
