//! Errors are thrown as plain objects, from which error.js builds an `OrreryError`.

use orrery::analysis::arguments::{Problem, RequestError};
use serde::Serialize;
use wasm_bindgen::JsValue;

use crate::convert::to_js;

/// Returns a `map_err` function that attributes an error to the named argument.
pub fn in_argument<E: Into<RequestError>>(name: &'static str) -> impl Fn(E) -> JsValue {
    move |error| ArgumentError::new(name, error).into()
}

/// The problems found in one argument.
#[derive(Serialize)]
pub struct ArgumentError {
    /// Name of the argument that is at fault.
    about: &'static str,
    /// The file at fault, if the argument is a list of files.
    file: Option<String>,
    problems: Vec<ProblemDetails>,
}

#[derive(Serialize)]
struct ProblemDetails {
    code: &'static str,
    message: String,
    path: Option<String>,
    line: Option<u32>,
    column: Option<u32>,
}

impl ArgumentError {
    /// Attributes `error` to the argument named `about`.
    pub fn new(about: &'static str, error: impl Into<RequestError>) -> Self {
        let details = |problem: &Problem| ProblemDetails {
            code: problem.message.key.id,
            message: problem.message.text(),
            path: problem.path.clone(),
            line: problem.at.map(|at| at.line),
            column: problem.at.map(|at| at.column),
        };
        let problems = error.into().problems.iter().map(details).collect();
        Self {
            about,
            file: None,
            problems,
        }
    }

    /// Names the file within the argument.
    pub fn in_file(mut self, file: String) -> Self {
        self.file = Some(file);
        self
    }
}

impl From<ArgumentError> for JsValue {
    fn from(error: ArgumentError) -> Self {
        to_js(&error).unwrap_or_else(|error| error)
    }
}
