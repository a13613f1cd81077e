//! View state of the lessons: the simulation to show, and the user's stored answers.

use std::collections::BTreeMap;
use std::rc::Rc;

use orrery::base::time::Millis;
use orrery::content::{Answer, Lesson};
use orrery::scenario::Playback;
use serde_json::{Value, json};

use crate::views::cluster::model::story::{SharedPlayback, first_trouble};
use crate::widgets::same::Same;

/// What a lesson shows once the user has answered.
#[derive(Clone, Debug, PartialEq)]
pub struct Solution {
    /// The index of the correct answer.
    pub correct: usize,
    /// The simulation up to the time at which the answer is checked.
    pub playback: SharedPlayback,
    /// The frame in which the problem first appears.
    pub at: u32,
    /// The text of the scenario.
    pub text: Rc<str>,
}

/// Runs the lesson to its end.
pub fn solution(lesson: &Lesson) -> Option<Solution> {
    let correct = lesson.correct_answer().ok()??;
    let answer = lesson.answers.get(correct)?;
    let (_, checked_at) = answer.times().ok()?;
    let playback = run_until(answer, checked_at)?;
    Some(Solution {
        correct,
        at: first_trouble(&playback),
        playback,
        text: answer.scenario_text().into(),
    })
}

/// Runs the lesson up to its question.
pub fn before(lesson: &Lesson) -> Option<SharedPlayback> {
    let answer = lesson.answers.first()?;
    let (asked_at, _) = answer.times().ok()?;
    run_until(answer, asked_at)
}

fn run_until(answer: &Answer, end: Millis) -> Option<SharedPlayback> {
    let scenario = answer.scenario().ok()?;
    Some(Same(Rc::new(Playback::new(scenario, end).ok()?)))
}

/// The user's answers by lesson name, as kept in browser storage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answers(pub BTreeMap<String, usize>);

impl Answers {
    /// Reads the output of [`Self::to_text`], ignoring whatever is damaged.
    pub fn parse(text: &str) -> Self {
        let stored: BTreeMap<String, Value> = serde_json::from_str(text).unwrap_or_default();
        let valid = stored
            .into_iter()
            .filter_map(|(name, answer)| Some((name, serde_json::from_value(answer).ok()?)));
        Self(valid.collect())
    }

    /// Writes the answers as a JSON object.
    pub fn to_text(&self) -> String {
        json!(self.0).to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_solution_continues_the_run_shown_with_the_question() {
        for lesson in orrery::content::lessons() {
            let solution = solution(lesson).unwrap();
            let before = before(lesson).unwrap();
            assert!(before.end() <= solution.playback.end(), "{}", lesson.name);
            assert_eq!(
                solution.playback.events().get(..before.events().len()),
                Some(before.events()),
                "{}",
                lesson.name
            );
        }
    }

    #[test]
    fn stored_answers_round_trip_and_tolerate_damage() {
        let answers = Answers([("__proto__".to_owned(), 2)].into());
        assert_eq!(Answers::parse(&answers.to_text()), answers);
        assert_eq!(Answers::parse(r#"{"a":"x","__proto__":2}"#), answers);
        assert_eq!(Answers::parse("torn"), Answers::default());
    }
}
