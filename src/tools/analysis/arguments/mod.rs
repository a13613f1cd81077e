//! What the parsers of JSON arguments share: a strict reader and the error that it returns.

mod error;
mod syntax;

use orrery_input::volume::{AssignmentFile, Content, Volume};
use orrery_model::base::messages::Message;

pub use error::{ArgumentError, Problem};
pub(crate) use syntax::{BrokerList, Count, GroupSelection, Selection};
pub use syntax::{HealthName, TopicId, read};

use crate::keys;

/// The `assignment.json` of a volume.
///
/// # Errors
/// The file is missing or unreadable, or brokers would reject it.
pub fn assignment_of(volume: &Volume) -> Result<&AssignmentFile, ArgumentError> {
    match &volume.assignment {
        Some(Content::Loaded(file)) => Ok(file),
        Some(Content::Refused(error)) => Err(error.clone().into()),
        Some(Content::Empty) => Err(Message::new(keys::JSON_EMPTY).into()),
        Some(Content::Unreadable(problem)) => {
            let message = Message::new(keys::REQUEST_ASSIGNMENT_UNREADABLE);
            Err(message.with("reason", problem.as_str()).into())
        }
        Some(Content::Directory) => {
            let message = Message::new(keys::REQUEST_ASSIGNMENT_UNREADABLE);
            Err(message.with("reason", "directory").into())
        }
        None => Err(Message::new(keys::REQUEST_ASSIGNMENT_MISSING).into()),
    }
}
