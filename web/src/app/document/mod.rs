//! The document that every view shows: the core's session, a title and the files that it came from.

mod labels;
mod pending;
mod record;
#[cfg(test)]
mod tests;

use std::ops::Deref;
use std::rc::Rc;
use std::sync::atomic::{AtomicU32, Ordering};

pub use labels::action_label;
use orrery::base::time::Millis;
use orrery::scenario::{self, Flavor, Scenario, ScenarioError, Stride};
use orrery::session::{Edit, Job, Record, Session, SessionError, Systems};
use serde::{Deserialize, Serialize};

use self::pending::Pending;
use crate::app::messages::{keys, say, t, tell};
use crate::app::volume::OpenedVolume;
use crate::widgets::same::Same;

/// A volume with more groups is simulated only once a view needs it.
const EAGER_GROUPS_MAX: usize = 2_000;

/// Cheap to clone, and compared by pointer.
#[derive(Clone)]
pub struct Document(Rc<State>);

#[derive(Clone)]
struct State {
    id: u32,
    title: Title,
    volume: Option<Same<OpenedVolume>>,
    session: Session,
    /// The next session, and the actions that wait for it.
    pending: Option<Pending>,
    queue: Vec<DocumentAction>,
}

/// The built-in titles follow the language.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Title {
    Example,
    New,
    Text(String),
}

/// Each but `Rename` and `Continue` calls the [`Session`] method of a similar name.
#[derive(Clone, Debug, PartialEq)]
pub enum DocumentAction {
    Edit(Edit),
    Undo,
    Redo,
    Show(Systems),
    Rename(String),
    KeepBranch,
    SwitchBranch(usize),
    DropBranch(usize),
    /// Computes the next slice while [`Document::progress`] is set.
    Continue,
    Play,
    Pause,
    Finish,
    Tick(u32),
    Step(Stride),
    StepBack(Stride),
    SeekTime(Millis),
    SeekFrame(Flavor, u32),
    SeekAction(usize),
}

impl Document {
    /// The cluster of the first visit.
    pub fn example() -> Self {
        Self::built_in(Title::Example, Session::example())
    }

    /// Three brokers without groups.
    pub fn empty() -> Self {
        Self::built_in(Title::New, Session::empty())
    }

    pub fn of_text(text: &str) -> Result<Self, String> {
        Self::of_scenario(&parse(text)?)
    }

    pub fn of_scenario(scenario: &Scenario) -> Result<Self, String> {
        Self::open(Title::of(scenario), Session::open(scenario, None))
    }

    /// Leaves out what happens after `end`.
    pub fn of_scenario_until(scenario: &Scenario, end: Millis) -> Result<Self, String> {
        Self::open(Title::of(scenario), Session::open(scenario, Some(end)))
    }

    pub fn of_volume(volume: Same<OpenedVolume>) -> Result<Self, String> {
        Self::open_volume(Title::Text(volume.name.clone()), volume, None)
    }

    fn open_volume(
        title: Title,
        volume: Same<OpenedVolume>,
        record: Option<Record>,
    ) -> Result<Self, String> {
        if volume.side.groups.len() <= EAGER_GROUPS_MAX {
            let job = pending::start(volume.texts(), record);
            return Ok(Self::open(title, job)?.with_volume(volume));
        }
        Ok(Self(Rc::new(State {
            pending: Some(Pending::of_volume(volume.clone(), record)),
            volume: Some(volume),
            ..State::new(title, Session::empty().map_err(describe)?)
        })))
    }

    fn built_in(title: Title, session: Result<Session, SessionError>) -> Self {
        let session = session.expect("the built-in sessions are constant and tested");
        Self(Rc::new(State::new(title, session)))
    }

    fn open(title: Title, job: Result<Job, SessionError>) -> Result<Self, String> {
        let job = job.map_err(describe)?;
        let mut state = State::new(title, job.preview().clone());
        state.run(Pending::of_job(job)).map_err(describe)?;
        Ok(Self(Rc::new(state)))
    }

    pub fn with_volume(&self, volume: Same<OpenedVolume>) -> Self {
        Self(Rc::new(State {
            volume: Some(volume),
            ..State::clone(&self.0)
        }))
    }

    /// Identifies an opened document through all of its edits.
    pub fn id(&self) -> u32 {
        self.0.id
    }

    pub fn title(&self) -> String {
        match &self.0.title {
            Title::Example => t(keys::DOCUMENT_EXAMPLE),
            Title::New => t(keys::DOCUMENT_NEW),
            Title::Text(text) => text.clone(),
        }
    }

    /// The name for downloads, without an extension.
    pub fn file_name(&self) -> String {
        self.session().file_name(&self.title())
    }

    pub fn volume(&self) -> Option<&Same<OpenedVolume>> {
        self.0.volume.as_ref()
    }

    pub fn session(&self) -> &Session {
        &self.0.session
    }

    pub fn scenario_text(&self) -> Result<String, String> {
        let unsaved = |error| {
            say(keys::DOCUMENT_NO_SCENARIO)
                .arg("reason", describe(error))
                .text()
        };
        self.to_scenario(&self.title()).map_err(unsaved)
    }

    /// The virtual time that a long computation has reached. Meanwhile the previous state shows.
    pub fn progress(&self) -> Option<Millis> {
        self.0.pending.as_ref()?.progress()
    }

    /// The error that applying the edit would give.
    pub fn check(&self, edit: &Edit) -> Result<(), String> {
        // A waiting edit applies to a state that is not known yet.
        match self.progress() {
            Some(_) => Ok(()),
            None => self.edit(edit).map(drop).map_err(describe),
        }
    }

    pub fn apply(&self, action: DocumentAction) -> Result<Self, String> {
        let mut state = State::clone(&self.0);
        state.apply(action).map_err(describe)?;
        Ok(Self(Rc::new(state)))
    }
}

impl State {
    fn new(title: Title, session: Session) -> Self {
        static NEXT_ID: AtomicU32 = AtomicU32::new(0);
        Self {
            id: NEXT_ID.fetch_add(1, Ordering::Relaxed),
            title,
            volume: None,
            session,
            pending: None,
            queue: Vec::new(),
        }
    }

    /// The computation under way. A failed one has reported its error and no longer counts.
    fn pending(&self) -> Option<Pending> {
        self.pending
            .clone()
            .filter(|pending| pending.progress().is_some())
    }

    fn apply(&mut self, action: DocumentAction) -> Result<(), SessionError> {
        match (self.pending(), action) {
            (Some(pending), DocumentAction::Continue) => self.run(pending)?,
            (Some(_), DocumentAction::Tick(_)) => {}
            (None, action) | (_, action @ DocumentAction::Rename(_)) => {
                if let Some(job) = self.start(action)? {
                    self.queue.clear();
                    self.run(Pending::of_job(job))?;
                }
            }
            (Some(_), action) => self.queue.push(action),
        }
        Ok(())
    }

    /// Computes one slice, and applies the waiting actions once the session is complete.
    fn run(&mut self, pending: Pending) -> Result<(), SessionError> {
        let Some(session) = pending.advance()? else {
            self.pending = Some(pending);
            return Ok(());
        };
        (self.session, self.pending) = (session, None);
        for action in std::mem::take(&mut self.queue) {
            // Returning the error would discard the completed session.
            if let Err(error) = self.apply(action) {
                crate::app::notice::error(describe(error));
            }
        }
        Ok(())
    }

    /// Applies an action, or returns the job that does.
    fn start(&mut self, action: DocumentAction) -> Result<Option<Job>, SessionError> {
        let session = &mut self.session;
        match action {
            DocumentAction::Edit(edit) => return session.edit(&edit).map(Some),
            DocumentAction::Undo if session.can_undo() => return session.undo().map(Some),
            DocumentAction::Redo if session.can_redo() => return session.redo().map(Some),
            DocumentAction::Show(systems) if systems != session.systems() => {
                return session.show(systems).map(Some);
            }
            DocumentAction::Rename(title) if !title.trim().is_empty() => {
                self.title = Title::Text(title)
            }
            DocumentAction::KeepBranch => session.keep_branch(),
            DocumentAction::SwitchBranch(index) => session.switch_branch(index),
            DocumentAction::DropBranch(index) => session.drop_branch(index),
            DocumentAction::Play => session.play(),
            DocumentAction::Pause => session.pause(),
            DocumentAction::Finish => session.finish_playing(),
            DocumentAction::Tick(ms) => session.tick(ms),
            DocumentAction::Step(stride) => session.step(stride),
            DocumentAction::StepBack(stride) => session.step_back(stride),
            DocumentAction::SeekTime(at) => session.seek_time(at),
            DocumentAction::SeekFrame(flavor, frames) => session.seek_frame(flavor, frames),
            DocumentAction::SeekAction(actions) => session.seek_action(actions),
            DocumentAction::Undo
            | DocumentAction::Redo
            | DocumentAction::Show(_)
            | DocumentAction::Rename(_)
            | DocumentAction::Continue => {}
        }
        Ok(None)
    }
}

impl Title {
    fn of(scenario: &Scenario) -> Self {
        Self::Text(scenario.head.title.clone())
    }
}

impl Deref for Document {
    type Target = Session;

    fn deref(&self) -> &Session {
        self.session()
    }
}

impl PartialEq for Document {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl std::fmt::Debug for Document {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.debug_tuple("Document").field(&self.0.id).finish()
    }
}

impl From<Edit> for DocumentAction {
    fn from(edit: Edit) -> Self {
        Self::Edit(edit)
    }
}

fn describe(error: SessionError) -> String {
    tell(&error.0)
}

fn parse(text: &str) -> Result<Scenario, String> {
    scenario::parse(text).map_err(|ScenarioError { problems }| {
        let lines = problems.iter().map(|problem| {
            say(keys::DOCUMENT_PROBLEM)
                .count("line", problem.at.line)
                .count("column", problem.at.column)
                .arg("path", &problem.path)
                .arg("reason", tell(&problem.message))
                .text()
        });
        lines.collect::<Vec<_>>().join("\n")
    })
}
