//! The units in which the user moves through time.

use orrery_scenario::Stride;
use orrery_session::{Edit, Session};

use crate::app::document::DocumentAction;
use crate::app::messages::{keys, say};

/// How far one step goes.
#[derive(Clone, Copy, PartialEq)]
pub enum StepUnit {
    Frames(Stride),
    /// A version of `assignment.json`.
    Version,
    /// An action with everything that it causes.
    Action,
}

const WAIT_SECONDS: [u64; 3] = [1, 10, 60];

/// Each unit with its name in messages.
pub const UNITS: [(StepUnit, &str); 7] = [
    (StepUnit::Frames(Stride::Frame), "event"),
    (StepUnit::Frames(Stride::Request), "response"),
    (StepUnit::Frames(Stride::Timer), "timer"),
    (StepUnit::Frames(Stride::State), "state"),
    (StepUnit::Frames(Stride::Rebalance), "rebalance"),
    (StepUnit::Version, "version"),
    (StepUnit::Action, "action"),
];

impl StepUnit {
    pub fn forward(self, session: &Session) -> DocumentAction {
        match self {
            Self::Frames(stride) => DocumentAction::Step(stride),
            Self::Action => DocumentAction::SeekAction(
                (session.actions_started() + 1).min(session.actions().len()),
            ),
            Self::Version => {
                let run = session.primary();
                let next =
                    version_positions(session).into_iter().find(|frames| *frames > run.position());
                next.map_or(DocumentAction::SeekTime(session.end()), |frames| {
                    DocumentAction::SeekFrame(run.flavor(), frames)
                })
            }
        }
    }

    pub fn back(self, session: &Session) -> DocumentAction {
        match self {
            Self::Frames(stride) => DocumentAction::StepBack(stride),
            Self::Action => DocumentAction::SeekAction(session.actions_started().saturating_sub(1)),
            Self::Version => {
                let run = session.primary();
                let previous =
                    version_positions(session).into_iter().rfind(|frames| *frames < run.position());
                DocumentAction::SeekFrame(run.flavor(), previous.unwrap_or_default())
            }
        }
    }
}

/// The positions at which `assignment.json` gets a new version.
fn version_positions(session: &Session) -> Vec<u32> {
    let mut changes: Vec<_> = session.primary().playback().assignments().iter().collect();
    changes.dedup_by_key(|change| {
        change.file.as_ref().map(|file| file.assignment().assignment_version)
    });
    changes.iter().map(|change| change.frames).collect()
}

/// Goes to a later virtual time, and extends the run if it ends before that.
pub fn advance_to(session: &Session, at: u64) -> DocumentAction {
    if at <= session.end() {
        DocumentAction::SeekTime(at)
    } else {
        Edit::Wait(at - session.now()).into()
    }
}

/// The offered waits, each with its label.
pub fn waits(session: &Session) -> [(String, DocumentAction); 3] {
    WAIT_SECONDS.map(|seconds| {
        let label = say(keys::DRAWER_WAIT).count("seconds", seconds).text();
        (label, advance_to(session, session.now() + seconds * 1000))
    })
}
