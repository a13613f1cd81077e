//! Lessons: from a symptom to its cause, with a question that the model answers.
//!
//! A lesson is a JSON file of `lessons/`. Each answer to its question carries an expectation of the scenario format:
//! the right answer is the one whose expectation holds when the lesson's scenario is played. So no file says which one
//! it is, and a change of the model that makes a lesson wrong shows.

use crate::base::json::{self, Fields, Json, JsonError, Kind, Path};
use crate::scenario::{self, Outcome, ScenarioError};

/// A text in the languages of the project.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Text {
    /// English.
    pub en: String,
    /// Simplified Chinese.
    pub zh: String,
}

/// A lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Lesson {
    /// Kebab-case, unique among the lessons.
    pub name: String,
    /// One line.
    pub title: Text,
    /// What somebody on call sees.
    pub symptom: Text,
    /// What leads to it.
    pub cause: Text,
    /// What to do now, and whether it can come back.
    pub remedy: Text,
    /// What to look at on a real cluster, first things first.
    pub checks: Vec<Text>,
    /// What happens next?
    pub question: Text,
    /// Possible answers, of which one is right.
    pub answers: Vec<Answer>,
    scenario: Json,
}

/// An answer to the question of a lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    /// What it says.
    pub text: Text,
    expect: Json,
}

impl Lesson {
    /// Reads a lesson.
    ///
    /// # Errors
    /// What is wrong, with JSON path, line and column.
    pub fn parse(text: &str) -> Result<Self, JsonError> {
        let json = json::parse(text)?;
        let fields = Fields::of(&json, Path::root(), &LESSON)?;
        let text = |name| Text::of(fields.required(name)?, fields.path_of(name));
        Ok(Self {
            name: fields.string("name")?,
            title: text("title")?,
            symptom: text("symptom")?,
            cause: text("cause")?,
            remedy: text("remedy")?,
            checks: fields.list("checks", Text::of)?,
            question: text("question")?,
            answers: fields.list("answers", Answer::of)?,
            scenario: fields.required("scenario")?.clone(),
        })
    }

    /// What is played, with the expectation of this answer (from 0) as its last step, in the scenario format.
    /// `None`: there is no such answer.
    #[must_use]
    pub fn scenario(&self, answer: usize) -> Option<String> {
        let mut scenario = self.scenario.clone();
        let Kind::Object(fields) = &mut scenario.kind else {
            return None;
        };
        let steps = fields.iter_mut().find(|field| field.key == "steps")?;
        let Kind::Array(steps) = &mut steps.value.kind else {
            return None;
        };
        steps.push(self.answers.get(answer)?.expect.clone());
        Some(scenario.to_text())
    }

    /// Whether an answer (from 0) is right: plays the scenario and looks.
    ///
    /// # Errors
    /// A scenario or an expectation that breaks a rule of the format.
    pub fn is_right(&self, answer: usize) -> Result<bool, ScenarioError> {
        let scenario = self.scenario(answer).unwrap_or_default();
        let report = scenario::run(&scenario::parse(&scenario)?, None);
        Ok(report.outcome() == Outcome::Passed)
    }
}

impl Answer {
    fn of(json: &Json, path: Path) -> Result<Self, JsonError> {
        let fields = Fields::of(json, path, &ANSWER)?;
        Ok(Self {
            text: Text::of(fields.required("text")?, fields.path_of("text"))?,
            expect: fields.required("expect")?.clone(),
        })
    }
}

impl Text {
    pub(crate) fn of(json: &Json, path: Path) -> Result<Self, JsonError> {
        let fields = Fields::of(json, path, &TEXT)?.only_known()?;
        Ok(Self {
            en: fields.string("en")?,
            zh: fields.string("zh")?,
        })
    }
}

const LESSON: [&str; 9] = [
    "name", "title", "symptom", "cause", "remedy", "checks", "question", "answers", "scenario",
];
const ANSWER: [&str; 2] = ["text", "expect"];
const TEXT: [&str; 2] = ["en", "zh"];
