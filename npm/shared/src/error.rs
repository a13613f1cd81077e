//! Errors are thrown as plain objects, from which error.js builds an `OrreryError`.

use orrery_measure::arguments::{ArgumentError, Problem};
use serde::Serialize;
use wasm_bindgen::JsValue;

use crate::convert::to_js;
use crate::messages::locale;

/// Returns a `map_err` function that attributes an error to the named argument.
pub fn in_argument<E: Into<ArgumentError>>(name: &'static str) -> impl Fn(E) -> JsValue {
    move |error| ThrownError::new(name, error).into()
}

/// The problems found in one argument.
#[derive(Serialize)]
pub struct ThrownError {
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

impl ThrownError {
    /// Attributes `error` to the argument named `about`.
    #[expect(clippy::disallowed_fields, reason = "the id of the key is the code")]
    pub fn new(about: &'static str, error: impl Into<ArgumentError>) -> Self {
        let details = |problem: &Problem| ProblemDetails {
            code: problem.message.key.id,
            message: problem.message.text_in(locale()),
            path: problem.path.clone(),
            line: problem.at.map(|at| at.line),
            column: problem.at.map(|at| at.column),
        };
        let problems = error.into().problems.iter().map(details).collect();
        Self { about, file: None, problems }
    }

    /// Names the file within the argument.
    pub fn in_file(mut self, file: String) -> Self {
        self.file = Some(file);
        self
    }
}

impl From<ThrownError> for JsValue {
    fn from(error: ThrownError) -> Self {
        to_js(&error).unwrap_or_else(|error| error)
    }
}
