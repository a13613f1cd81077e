//! A session that takes more than one browser task to compute.

use std::cell::RefCell;
use std::rc::Rc;

use orrery_model::base::time::Millis;
use orrery_model::protocol::version::Version;
use orrery_session::{Files, Job, Progress, Record, Session, SessionError};

use crate::tools::{OpenedTables, OpenedVolume, session_of_tables};
use crate::widgets::same::Same;

/// The deadlines and events to simulate in one browser task.
const SLICE: u64 = 12_000;

/// Clones share the work and its result, because a job is too large to copy for each slice.
#[derive(Clone)]
pub struct Pending {
    stage: Rc<RefCell<Stage>>,
    pub purpose: Purpose,
}

#[derive(Clone)]
pub enum Purpose {
    /// The document's first session, with its record. A newly opened volume has none.
    Open(Option<Rc<Record>>),
    /// An edit or a redo step, which Undo cancels.
    Edit,
    /// An undo step or a change of the shown systems.
    Replay,
}

enum Stage {
    /// Nothing has been done yet, because the volume may only be diagnosed.
    Volume(Same<OpenedVolume>),
    Tables(Same<OpenedTables>),
    Files(Files, Version),
    Running(Job),
    Done(Session),
    Failed(SessionError),
}

impl Pending {
    pub fn of_job(job: Job, purpose: Purpose) -> Self {
        Self::new(Stage::Running(job), purpose)
    }

    pub fn of_volume(volume: Same<OpenedVolume>, record: Option<Record>) -> Self {
        Self::new(Stage::Volume(volume), Purpose::Open(record.map(Rc::new)))
    }

    pub fn of_tables(tables: Same<OpenedTables>) -> Self {
        Self::new(Stage::Tables(tables), Purpose::Open(None))
    }

    pub fn of_files(files: Files, record: Record) -> Self {
        Self::new(Stage::Files(files, Version::default()), Purpose::Open(Some(Rc::new(record))))
    }

    fn new(stage: Stage, purpose: Purpose) -> Self {
        Self { stage: Rc::new(RefCell::new(stage)), purpose }
    }

    /// Does everything that precedes the simulation.
    pub fn prepare(&self) -> Result<(), SessionError> {
        while matches!(*self.stage.borrow(), Stage::Volume(_) | Stage::Tables(_) | Stage::Files(..))
        {
            self.advance()?;
        }
        Ok(())
    }

    /// Computes one slice. Returns the session once it is complete.
    pub fn advance(&self) -> Result<Option<Session>, SessionError> {
        let stage = self.stage.replace(Stage::Files(Files::new(), Version::default()));
        self.stage.replace(self.after(stage).unwrap_or_else(Stage::Failed));
        match &*self.stage.borrow() {
            Stage::Done(session) => Ok(Some(session.clone())),
            Stage::Failed(error) => Err(error.clone()),
            _ => Ok(None),
        }
    }

    fn after(&self, stage: Stage) -> Result<Stage, SessionError> {
        Ok(match stage {
            Stage::Volume(volume) => {
                let stored = self.opened_record().map(Record::version);
                let version = stored.unwrap_or(volume.volume.version.simulated());
                Stage::Files(volume.texts(version), version)
            }
            Stage::Tables(opened) => {
                Stage::Running(session_of_tables(&opened.tables, &opened.extras)?)
            }
            Stage::Files(files, version) => {
                Stage::Running(start(files, version, self.opened_record().cloned())?)
            }
            Stage::Running(job) => match job.advance(SLICE)? {
                Progress::Pending(job) => Stage::Running(job),
                Progress::Done(session) => Stage::Done(session),
            },
            ended => ended,
        })
    }

    /// The virtual time reached.
    pub fn progress(&self) -> Millis {
        match &*self.stage.borrow() {
            Stage::Running(job) => job.reached(),
            Stage::Done(session) => session.end(),
            _ => 0,
        }
    }

    pub fn error(&self) -> Option<SessionError> {
        match &*self.stage.borrow() {
            Stage::Failed(error) => Some(error.clone()),
            _ => None,
        }
    }

    pub fn is_opening(&self) -> bool {
        matches!(self.purpose, Purpose::Open(_))
    }

    pub fn opened_record(&self) -> Option<&Record> {
        match &self.purpose {
            Purpose::Open(record) => record.as_deref(),
            _ => None,
        }
    }

    /// The record of the coming session, or of `previous` if a change of it has failed.
    pub fn record(&self, previous: &Session) -> Option<Record> {
        match &*self.stage.borrow() {
            _ if self.is_opening() => self.opened_record().cloned(),
            Stage::Running(job) => Some(job.to_record()),
            Stage::Done(session) => Some(session.to_record()),
            _ => Some(previous.to_record()),
        }
    }
}

/// Restores a session or, without a record, opens the files as a volume of this release.
pub fn start(files: Files, version: Version, record: Option<Record>) -> Result<Job, SessionError> {
    match record {
        Some(record) => Session::restore(record, files),
        None => Session::of_volume(files, version),
    }
}
