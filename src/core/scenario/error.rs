//! Validation errors and their locations.

use std::fmt::{self, Display};

use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::base::json::{Json, Pos, Step};
use orrery_model::base::messages::Message;

/// Every problem found in an invalid scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioError {
    /// The problems; never empty.
    pub problems: Vec<Problem>,
}

/// One problem of a scenario file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// JSON path of the value, e.g. `$.steps[3].body.groupId`; `$` is the whole file.
    pub path: String,
    /// Step number from 0, if it is a problem of a step.
    pub step: Option<u32>,
    /// The position of the value in the text.
    pub at: Pos,
    /// The description. Its key is the error code.
    pub message: Message,
}

impl ScenarioError {
    /// A single problem.
    pub(crate) fn of(problem: Problem) -> Self {
        Self { problems: vec![problem] }
    }
}

impl From<Problem> for ScenarioError {
    fn from(problem: Problem) -> Self {
        Self::of(problem)
    }
}

impl From<Vec<Problem>> for ScenarioError {
    fn from(problems: Vec<Problem>) -> Self {
        Self { problems }
    }
}

impl From<Problem> for Vec<Problem> {
    fn from(problem: Problem) -> Self {
        vec![problem]
    }
}

impl Display for Problem {
    /// `line 3, column 5: $.steps[1].at: …`
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.at.line > 0 {
            write!(out, "line {}, column {}: ", self.at.line, self.at.column)?;
        }
        write!(out, "{}: {}", self.path, self.message.text())
    }
}

impl Display for ScenarioError {
    /// One problem a line.
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (at, problem) in self.problems.iter().enumerate() {
            if at > 0 {
                out.write_str("\n")?;
            }
            problem.fmt(out)?;
        }
        Ok(())
    }
}

impl std::error::Error for ScenarioError {}

/// A JSON path that borrows its parent, so that building it allocates nothing.
#[derive(Clone, Copy)]
pub(crate) enum Path<'p> {
    /// The whole file.
    Root,
    /// A member.
    Key(&'p Path<'p>, &'p str),
    /// An element.
    Index(&'p Path<'p>, usize),
}

impl<'p> Path<'p> {
    /// The path of a member.
    pub(crate) const fn key(&'p self, key: &'p str) -> Self {
        Self::Key(self, key)
    }

    /// The path of an element.
    pub(crate) const fn index(&'p self, index: usize) -> Self {
        Self::Index(self, index)
    }

    /// A problem with `json`, the value at this path.
    pub(crate) fn problem(&self, json: &Json, message: Message) -> Problem {
        self.problem_at(json.at, message)
    }

    /// A problem at this path and position.
    pub(crate) fn problem_at(&self, at: Pos, message: Message) -> Problem {
        Problem { path: self.to_string(), step: self.step(), at, message }
    }

    /// A problem at a path relative to this one.
    pub(super) fn problem_below(&self, steps: &[Step], at: Pos, message: Message) -> Problem {
        let (path, rest) = match steps {
            [] => return self.problem_at(at, message),
            [Step::Member(key), rest @ ..] => (self.key(key), rest),
            [Step::Element(index), rest @ ..] => (self.index(usize_of(*index)), rest),
        };
        path.problem_below(rest, at, message)
    }

    fn step(&self) -> Option<u32> {
        match self {
            Path::Index(Path::Key(Path::Root, "steps"), index) => Some(u32_of(*index)),
            Path::Root => None,
            Path::Key(parent, _) | Path::Index(parent, _) => parent.step(),
        }
    }
}

impl Display for Path<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Path::Root => out.write_str("$"),
            Path::Key(parent, key) if is_plain(key) => write!(out, "{parent}.{key}"),
            Path::Key(parent, key) => write!(out, "{parent}[{}]", super::value::brief_text(key)),
            Path::Index(parent, index) => write!(out, "{parent}[{index}]"),
        }
    }
}

fn is_plain(key: &str) -> bool {
    !key.is_empty() && key.chars().all(|c| c.is_ascii_alphanumeric() || "$_-".contains(c))
}
