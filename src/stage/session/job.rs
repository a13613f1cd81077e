//! Simulates a changed session in slices, so that a caller can stay responsive.

use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::limits::{TIME_MAX, within};
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_scenario::Flavor;

use super::script::EditHistory;
use super::settle::Settling;
use super::timeline::{Position, Timeline};
use super::{Record, Run, Runs, Session, SessionError, Systems};
use crate::keys;

/// A session that has yet to be simulated.
#[derive(Debug)]
#[must_use]
pub struct Job {
    /// Stays at position 0 until its playbacks are complete.
    session: Session,
    destination: Destination,
    /// The remaining work, last first.
    tasks: Vec<Task>,
    reached: Millis,
    settles: bool,
    /// Stored branches that have yet to be simulated, oldest first.
    pub(super) branches: Vec<Job>,
}

/// The result of [`Job::advance`].
#[derive(Debug)]
pub enum Progress {
    /// The budget is used up.
    Pending(Job),
    /// The session is complete.
    Done(Session),
}

/// The position of the completed session.
#[derive(Clone, Copy, Debug)]
pub(super) enum Destination {
    /// The last position, no later than `at`, at which at most `actions` actions have started.
    Latest { actions: usize, at: Millis },
    /// A stored position.
    Exactly(Position),
    /// The start of an action, which then plays.
    Play(usize),
}

/// Advances one run.
#[derive(Debug)]
struct Task {
    run: usize,
    /// The next check of a run that looks for its settled state. Otherwise it runs to the end.
    settling: Option<(Millis, Settling)>,
}

impl Destination {
    pub(super) const END: Self = Self::after(usize::MAX);

    /// The settled state after this many actions.
    pub(super) const fn after(actions: usize) -> Self {
        Self::Latest { actions, at: Millis::MAX }
    }
}

impl Job {
    pub(super) fn new(
        history: EditHistory,
        systems: Systems,
        earlier: Option<&Session>,
        destination: Destination,
    ) -> Result<Self, SessionError> {
        if earlier.is_some_and(Session::is_live) {
            return Err(Message::new(keys::LAB_NO_EDIT).into());
        }
        let script = history.script();
        within("ms of virtual time", script.end, TIME_MAX)?;
        let run = |flavor| {
            let earlier = earlier.and_then(|session| session.run(flavor));
            Run::new(&history.origin, &script, flavor, earlier)
        };
        let session = Session {
            runs: match systems {
                Systems::Kaas => Runs::One([run(Flavor::Kaas)?]),
                Systems::Kafka => Runs::One([run(Flavor::Kafka)?]),
                Systems::Both => Runs::Both([run(Flavor::Kaas)?, run(Flavor::Kafka)?]),
            },
            history: Arc::new(history),
            script: Arc::new(script),
            timeline: Arc::default(),
            position: Position::default(),
            playing: None,
            difference: Arc::default(),
            branches: earlier.map(|session| session.branches.clone()).unwrap_or_default(),
            is_as_opened: false,
        };
        let tasks = (0..session.runs().len()).map(|run| Task { run, settling: None });
        Ok(Self {
            tasks: tasks.collect(),
            session,
            destination,
            reached: 0,
            settles: false,
            branches: Vec::new(),
        })
    }

    pub(super) fn going_to(self, destination: Destination) -> Self {
        Self { destination, ..self }
    }

    /// Sets whether the session is extended until every system has settled.
    pub(super) fn settling(mut self, settles: bool) -> Self {
        self.settles = settles;
        if settles {
            let script = &self.session.script;
            self.tasks.extend(
                (0..self.session.runs().len())
                    .map(|run| Task { run, settling: Some((script.end, Settling::new(script))) }),
            );
        }
        self
    }

    /// Has the completed session play from the start of an action.
    pub const fn playing(mut self, action: usize) -> Self {
        self.destination = Destination::Play(action);
        self
    }

    /// Sets whether the session is an unchanged scenario file.
    pub(super) const fn opened(mut self, is_as_opened: bool) -> Self {
        self.session.is_as_opened = is_as_opened;
        self
    }

    /// The session at its start, to show until the job is done.
    #[must_use]
    pub const fn preview(&self) -> &Session {
        &self.session
    }

    /// The stored form of the coming session. Unless it is being restored, it opens at its end.
    #[must_use]
    pub fn to_record(&self) -> Record {
        let mut record = self.session.record_at(match self.destination {
            Destination::Exactly(position) => position,
            _ => Position::new(usize::MAX, self.session.end()),
        });
        record.settles = self.settles;
        let branches = self.branches.iter();
        record.branches.extend(branches.map(|job| job.to_record().into_branch()));
        record
    }

    /// The virtual time that the simulation has reached.
    #[must_use]
    pub const fn reached(&self) -> Millis {
        self.reached
    }

    /// Simulates about `budget` deadlines and events.
    ///
    /// # Errors
    /// The run exceeds a limit.
    pub fn advance(mut self, mut budget: u64) -> Result<Progress, SessionError> {
        while budget > 0 {
            match self.work()? {
                Some(cost) => budget = budget.saturating_sub(cost),
                None => return Ok(Progress::Done(self.complete())),
            }
        }
        Ok(Progress::Pending(self))
    }

    /// Simulates everything that is left.
    ///
    /// # Errors
    /// The run exceeds a limit.
    pub fn finish(mut self) -> Result<Session, SessionError> {
        while self.work()?.is_some() {}
        Ok(self.complete())
    }

    /// Runs one step or deadline and returns its cost. `None` if nothing is left.
    fn work(&mut self) -> Result<Option<u64>, SessionError> {
        let end = self.session.end();
        let runs = self.session.runs.as_mut_slice();
        let next = self.tasks.last_mut().and_then(|task| Some((runs.get_mut(task.run)?, task)));
        let Some((run, task)) = next else {
            return self.work_on_branch();
        };
        let playback = Arc::make_mut(&mut run.playback);
        let target = task.settling.as_ref().map_or(end, |(check, _)| *check);
        playback.truncate_after(target);
        let events = playback.events().len();
        let has_arrived = playback.advance(target, 1)?;
        let cost = 1 + u64_of(playback.events().len() - events);
        self.reached = self.reached.max(playback.end());
        if has_arrived {
            if let Some((check, settling)) = &mut task.settling {
                if let Some(next) = settling.next_check(playback) {
                    *check = next;
                    return Ok(Some(cost));
                }
                Arc::make_mut(&mut self.session.script).end = end.max(settling.end());
            }
            self.tasks.pop();
        }
        Ok(Some(cost))
    }

    fn work_on_branch(&mut self) -> Result<Option<u64>, SessionError> {
        let Some(branch) = self.branches.first_mut() else {
            return Ok(None);
        };
        let cost = branch.work()?;
        if cost.is_none() {
            let branch = self.branches.remove(0).complete();
            Arc::make_mut(&mut self.session.branches).push(branch);
        }
        Ok(cost.or(Some(1)))
    }

    fn complete(self) -> Session {
        let mut session = self.session;
        // A preview may have derived these from a part of the playback.
        for run in session.runs.as_mut_slice() {
            (run.placement, run.histories, run.ending) = Default::default();
        }
        Arc::make_mut(&mut session.history).set_end(session.script.end);
        session.timeline = Arc::new(Timeline::new(&session.script, session.runs()));
        session.go_to(self.destination);
        session
    }
}
