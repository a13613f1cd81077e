//! A session that takes more than one browser task to compute.

use std::cell::RefCell;
use std::rc::Rc;

use orrery::base::time::Millis;
use orrery::session::{Files, Job, Progress, Record, Session, SessionError};

use crate::app::volume::OpenedVolume;
use crate::widgets::same::Same;

/// The deadlines and events to simulate in one browser task.
const SLICE: u64 = 8_000;

/// Clones share the work and its result, because a job is too large to copy for each slice.
#[derive(Clone)]
pub struct Pending(Rc<RefCell<Stage>>);

#[derive(Default)]
enum Stage {
    /// Nothing has been done yet, because the volume may only be diagnosed.
    Volume(Same<OpenedVolume>, Option<Record>),
    Files(Files, Option<Record>),
    Running(Job),
    Done(Session),
    #[default]
    Failed,
}

impl Pending {
    pub fn of_job(job: Job) -> Self {
        Self(Rc::new(Stage::Running(job).into()))
    }

    pub fn of_volume(volume: Same<OpenedVolume>, record: Option<Record>) -> Self {
        Self(Rc::new(Stage::Volume(volume, record).into()))
    }

    /// Computes one slice. Returns the session once it is complete.
    pub fn advance(&self) -> Result<Option<Session>, SessionError> {
        self.0.replace(match self.0.take() {
            Stage::Volume(volume, record) => Stage::Files(volume.texts(), record),
            Stage::Files(files, record) => Stage::Running(start(files, record)?),
            Stage::Running(job) => match job.advance(SLICE)? {
                Progress::Pending(job) => Stage::Running(job),
                Progress::Done(session) => Stage::Done(session),
            },
            ended => ended,
        });
        Ok(match &*self.0.borrow() {
            Stage::Done(session) => Some(session.clone()),
            _ => None,
        })
    }

    /// The virtual time reached, or `None` after an error.
    pub fn progress(&self) -> Option<Millis> {
        match &*self.0.borrow() {
            Stage::Volume(..) | Stage::Files(..) => Some(0),
            Stage::Running(job) => Some(job.reached()),
            Stage::Done(session) => Some(session.end()),
            Stage::Failed => None,
        }
    }

    /// The record of the coming session. A volume that was never simulated has none.
    pub fn record(&self) -> Option<Record> {
        match &*self.0.borrow() {
            Stage::Volume(_, record) | Stage::Files(_, record) => record.clone(),
            Stage::Running(job) => Some(job.to_record()),
            Stage::Done(session) => Some(session.to_record()),
            Stage::Failed => None,
        }
    }
}

/// Restores a session or, without a record, opens the files as a volume.
pub fn start(files: Files, record: Option<Record>) -> Result<Job, SessionError> {
    match record {
        Some(record) => Session::restore(record, files),
        None => Session::of_volume(files),
    }
}
