//! What the user has opened of a real cluster, and its analysis.

pub mod copy;
pub mod diagnosis;
pub mod logs;
pub mod tables;
pub mod volume;

use orrery_measure::arguments::ArgumentError;

use crate::app::messages::tell;
use crate::app::progress::TaskError;

/// All problems of an argument in one text.
pub fn describe(error: ArgumentError) -> String {
    Vec::from_iter(error.problems.iter().map(|problem| tell(&problem.message))).join(" ")
}

impl From<orrery::Error> for TaskError {
    fn from(error: orrery::Error) -> Self {
        Self::Failed(describe(error.cause))
    }
}
