//! What the user has opened of a real cluster, and its analysis.

pub mod copy;
pub mod diagnosis;
pub mod logs;
pub mod tables;
pub mod volume;

use orrery_measure::answer::Layout;
use orrery_measure::arguments::ArgumentError;

use crate::app::messages::{locale, tell};
use crate::app::progress::TaskError;

/// A result as its command writes it with `--format md`. `names` are those of its inputs.
pub fn markdown(answer: &orrery::Answer, names: &[String]) -> String {
    let layout = Layout { locale: locale(), all: false, is_report: true };
    orrery_model::base::markdown::text(answer.document(layout, names), 1)
}

/// All problems of an argument in one text.
pub fn describe(error: ArgumentError) -> String {
    Vec::from_iter(error.problems.iter().map(|problem| tell(&problem.message))).join(" ")
}

impl From<orrery::Error> for TaskError {
    fn from(error: orrery::Error) -> Self {
        Self::Failed(describe(error.cause))
    }
}
