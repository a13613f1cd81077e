//! Why a session cannot be opened, edited or saved.

use std::fmt;

use orrery_model::base::error::ModelError;
use orrery_model::base::json::JsonError;
use orrery_model::base::messages::Message;
use orrery_scenario::{RunError, ScenarioError};

use crate::keys;

/// Why a session cannot be opened, edited or saved. The session is unchanged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SessionError(pub Message);

impl SessionError {
    /// Adds the position in the text, if the value came from one.
    fn at(line: u32, column: u32, reason: Message) -> Self {
        Self(match line {
            0 => reason,
            _ => Message::new(keys::SESSION_ERROR_AT)
                .with("line", line)
                .with("column", column)
                .with("reason", vec![reason]),
        })
    }
}

impl From<Message> for SessionError {
    fn from(message: Message) -> Self {
        Self(message)
    }
}

impl From<ModelError> for SessionError {
    fn from(error: ModelError) -> Self {
        Self(error.message())
    }
}

impl From<JsonError> for SessionError {
    fn from(error: JsonError) -> Self {
        Self::at(error.line, error.column, error.message)
    }
}

/// Keeps the descriptions only, because the positions refer to generated text.
impl From<ScenarioError> for SessionError {
    fn from(error: ScenarioError) -> Self {
        let reasons = error.problems.into_iter().map(|problem| problem.message);
        let reasons: Vec<_> = reasons.take(3).collect();
        Self(Message::new(keys::SESSION_PROBLEMS).with("reasons", reasons))
    }
}

impl From<RunError> for SessionError {
    fn from(error: RunError) -> Self {
        match error {
            RunError::Format(error) => error.into(),
            RunError::Model(error) => error.into(),
        }
    }
}

impl fmt::Display for SessionError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.0.text())
    }
}

impl std::error::Error for SessionError {}
