//! The error for an invalid argument.

use std::fmt;

use orrery_model::base::error::ModelError;
use orrery_model::base::json::{JsonError, Pos};
use orrery_model::base::messages::Message;
use orrery_scenario::{self as scenario, RunError, ScenarioError};

/// An invalid argument. Only scenarios can have several problems.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ArgumentError {
    /// The problems; never empty.
    pub problems: Vec<Problem>,
}

/// A problem and its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// What is wrong; its key is the stable code.
    pub message: Message,
    /// The JSON path, if the argument is JSON.
    pub path: Option<String>,
    /// The position, if the argument is text.
    pub at: Option<Pos>,
}

impl From<JsonError> for ArgumentError {
    fn from(error: JsonError) -> Self {
        let at = Pos { line: error.line, column: error.column };
        Self {
            problems: vec![Problem {
                message: error.message,
                path: Some(error.path),
                at: Some(at).filter(|at| at.line > 0),
            }],
        }
    }
}

impl From<ModelError> for ArgumentError {
    fn from(error: ModelError) -> Self {
        error.message().into()
    }
}

impl From<Message> for ArgumentError {
    fn from(message: Message) -> Self {
        Self { problems: vec![Problem { message, path: None, at: None }] }
    }
}

impl From<RunError> for ArgumentError {
    fn from(error: RunError) -> Self {
        match error {
            RunError::Format(error) => error.into(),
            RunError::Model(error) => error.into(),
        }
    }
}

impl From<ScenarioError> for ArgumentError {
    fn from(error: ScenarioError) -> Self {
        let problem = |problem: scenario::Problem| Problem {
            message: problem.message,
            path: Some(problem.path),
            at: Some(problem.at).filter(|at| at.line > 0),
        };
        Self { problems: error.problems.into_iter().map(problem).collect() }
    }
}

/// One line for each problem: message, path and position.
impl fmt::Display for ArgumentError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, problem) in self.problems.iter().enumerate() {
            if index > 0 {
                out.write_str("\n")?;
            }
            out.write_str(&problem.message.text())?;
            match (&problem.path, problem.at) {
                (Some(path), Some(at)) => write!(out, " ({path}, {}:{})", at.line, at.column)?,
                (Some(path), None) => write!(out, " ({path})")?,
                (None, _) => {}
            }
        }
        Ok(())
    }
}

impl std::error::Error for ArgumentError {}
