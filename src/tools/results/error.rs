//! Why a question could not be answered.

use std::fmt;

use orrery_measure::arguments::ArgumentError;

/// An input or an option that cannot be used. Damage in a snapshot is a finding instead.
#[derive(Clone, Debug)]
pub struct Error {
    /// The argument at fault, as the package names it. It is empty if the message says which.
    pub argument: &'static str,
    /// The file at fault, if the argument has several.
    pub file: Option<String>,
    /// All that is wrong with it.
    pub cause: ArgumentError,
}

impl Error {
    pub(crate) fn of<E: Into<ArgumentError>>(argument: &'static str) -> impl Fn(E) -> Self {
        move |cause| Self { argument, file: None, cause: cause.into() }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let problems = self.cause.problems.iter().map(|problem| {
            let line = problem.at.map(|at| format!(":{}", at.line)).unwrap_or_default();
            let place = self.file.as_ref().map(|file| format!("{file}{line}: "));
            place.unwrap_or_default() + &problem.message.text()
        });
        out.write_str(&Vec::from_iter(problems).join("\n"))
    }
}

impl std::error::Error for Error {}
