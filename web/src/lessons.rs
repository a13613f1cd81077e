//! The lessons of `lessons/`, and what somebody has answered. No DOM.

use std::collections::BTreeMap;
use std::rc::Rc;

use orrery::base::json;
use orrery::content::lesson::{Lesson, Text};
use orrery::scenario::{self, Film, Scenario};

use crate::same::Same;
use crate::state::Tongue;
use crate::story::{Reel, first_trouble};

macro_rules! files {
    ($($name:literal)+) => {
        &[$(include_str!(concat!("../../src/content/lessons/", $name, ".json"))),+]
    };
}

/// Every lesson, in its order.
const FILES: &[&str] = files![
    "01-first-entry-moves-the-group"
    "02-quiet-group-loses-its-entry"
    "03-modulus-over-alive-brokers"
    "04-deleted-group-comes-back"
    "05-check-that-reads-entries-only"
    "06-crash-against-drain"
    "07-stale-view-of-a-broker"
    "08-leader-dies-before-it-assigns"
    "09-static-member-restarts"
    "10-five-minute-rebalance"
    "11-commit-of-an-old-generation"
    "12-transactional-offsets-never-appear"
    "13-bootstrap-deadlock"
    "14-from-zookeeper-to-coordinators"
];

/// All lessons. Files that a test reads cannot be broken here.
pub fn all() -> Vec<Lesson> {
    let lessons = FILES.iter().filter_map(|file| Lesson::parse(file).ok());
    lessons.collect()
}

/// A text in the language of the page.
pub fn told(text: &Text, tongue: Tongue) -> &str {
    match tongue {
        Tongue::English => &text.en,
        Tongue::Chinese => &text.zh,
    }
}

/// What the model says to a question.
#[derive(Clone, Debug, PartialEq)]
pub struct Verdict {
    /// The right answer, from 0.
    pub right: usize,
    /// What happens, up to the moment at which it shows.
    pub film: Reel,
    /// Frames up to what the lesson is about.
    pub at: u32,
    /// What is played.
    pub text: Rc<str>,
}

/// Asks the model.
pub fn judge(lesson: &Lesson) -> Option<Verdict> {
    let mut answers = 0..lesson.answers.len();
    let right = answers.find(|answer| lesson.is_right(*answer) == Ok(true))?;
    let text = lesson.scenario(right)?;
    let story = scenario::parse(&text).ok()?;
    let end = story.steps.last()?.at;
    let film = film(story, end)?;
    Some(Verdict {
        right,
        at: first_trouble(&film),
        film,
        text: Rc::from(text),
    })
}

/// What has happened when the question is asked.
pub fn before(lesson: &Lesson) -> Option<Reel> {
    let story = scenario::parse(&lesson.scenario(0)?).ok()?;
    // The last step is the expectation of an answer.
    let steps = story.steps.len();
    let asked = steps.checked_sub(2).and_then(|last| story.steps.get(last));
    let asked = asked.map_or(0, |step| step.at);
    film(story, asked)
}

fn film(story: Scenario, end: u64) -> Option<Reel> {
    Some(Same(Rc::new(Film::new(story, end).ok()?)))
}

/// Answers by the names of their lessons, as the browser keeps them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answers(pub BTreeMap<String, usize>);

impl Answers {
    /// Reads what [`Self::to_text`] wrote; anything else is nothing.
    pub fn parse(text: &str) -> Self {
        let json = json::parse(text).ok();
        let fields = json.as_ref().and_then(|json| json.as_object());
        let mut answers = BTreeMap::new();
        for field in fields.unwrap_or_default() {
            if let Some(answer) = field.value.as_integer() {
                answers.insert(field.key.clone(), answer);
            }
        }
        Self(answers)
    }

    /// As a JSON object.
    pub fn to_text(&self) -> String {
        let answers = self.0.iter();
        let answers: Vec<String> = answers
            .map(|(name, answer)| format!("{}:{answer}", json::quoted(name)))
            .collect();
        format!("{{{}}}", answers.join(","))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_lesson_is_there_and_has_its_verdict() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../src/content/lessons");
        assert_eq!(std::fs::read_dir(folder).unwrap().count(), FILES.len());
        let lessons = all();
        assert_eq!(lessons.len(), FILES.len());
        for lesson in lessons {
            let verdict = judge(&lesson).unwrap();
            let before = before(&lesson).unwrap();
            assert!(before.end() <= verdict.film.end(), "{}", lesson.name);
            assert_eq!(
                verdict.film.events().get(..before.events().len()),
                Some(before.events()),
                "{}",
                lesson.name
            );
        }
    }

    #[test]
    fn answers_come_back() {
        let mut answers = Answers::default();
        answers.0.insert("__proto__".to_owned(), 2);
        assert_eq!(Answers::parse(&answers.to_text()), answers);
        assert_eq!(Answers::parse("torn"), Answers::default());
    }
}
