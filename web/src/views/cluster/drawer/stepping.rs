//! The units in which the user moves through time.

use orrery::scenario::Stride;
use orrery::session::{Edit, Session};

use crate::app::document::DocumentAction;
use crate::app::messages::{Key, keys};

/// How far one step goes.
#[derive(Clone, Copy, PartialEq)]
pub enum StepUnit {
    Frames(Stride),
    /// A version of `assignment.json`.
    Version,
    /// An action with everything that it causes.
    Action,
}

pub const UNITS: [(StepUnit, Key); 7] = [
    (StepUnit::Frames(Stride::Frame), keys::DRAWER_NEXT_EVENT),
    (
        StepUnit::Frames(Stride::Request),
        keys::DRAWER_NEXT_RESPONSE,
    ),
    (StepUnit::Frames(Stride::Timer), keys::DRAWER_NEXT_TIMER),
    (StepUnit::Frames(Stride::State), keys::DRAWER_NEXT_STATE),
    (
        StepUnit::Frames(Stride::Rebalance),
        keys::DRAWER_NEXT_REBALANCE,
    ),
    (StepUnit::Version, keys::DRAWER_NEXT_VERSION),
    (StepUnit::Action, keys::DRAWER_NEXT_ACTION),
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
                let next = version_positions(session)
                    .into_iter()
                    .find(|frames| *frames > run.position());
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
                let previous = version_positions(session)
                    .into_iter()
                    .rfind(|frames| *frames < run.position());
                DocumentAction::SeekFrame(run.flavor(), previous.unwrap_or_default())
            }
        }
    }
}

/// The positions at which `assignment.json` gets a new version.
fn version_positions(session: &Session) -> Vec<u32> {
    let mut changes: Vec<_> = session.primary().playback().assignments().iter().collect();
    changes.dedup_by_key(|change| {
        change
            .file
            .as_ref()
            .map(|file| file.assignment().assignment_version)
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
