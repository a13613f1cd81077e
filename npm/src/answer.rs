//! Answers as the command reads them. They are not part of the package's results.

use orrery::analysis::answer::{Answer, Step, numbered, variables};
use serde::Serialize;

use crate::localize::localized;
use crate::messages::locale;

/// An answer in the selected language. Its type is `Answer` in npm/lib/answer.js.
#[derive(Serialize)]
pub struct AnswerJson {
    #[serde(flatten)]
    answer: Answer,
    #[serde(flatten)]
    remedy: Numbering,
}

/// What a layout needs beside a list of steps.
#[derive(Serialize)]
pub struct Numbering {
    numbers: Vec<Option<usize>>,
    variables: Option<String>,
}

impl Numbering {
    pub fn of(steps: &[Step]) -> Self {
        Self {
            numbers: numbered(steps).map(|(number, _)| number).collect(),
            variables: variables(steps).map(|legend| legend.text_in(locale())),
        }
    }
}

impl From<Answer> for AnswerJson {
    fn from(answer: Answer) -> Self {
        Self {
            remedy: Numbering::of(&answer.steps),
            answer: localized(answer),
        }
    }
}
