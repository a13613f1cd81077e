//! The user's answers, kept in browser storage.

use std::cell::RefCell;
use std::collections::BTreeMap;

use orrery_content::Lesson;
use serde_json::{Value, json};

use crate::platform::browser;

const STORAGE_KEY: &str = "orrery.lessons";

/// The index of the given answer by lesson name.
#[derive(Clone, Debug, PartialEq)]
pub struct Answers(BTreeMap<String, Value>);

impl Answers {
    pub fn load() -> Self {
        Self::parse(&browser::stored(STORAGE_KEY).unwrap_or_default())
    }

    fn parse(text: &str) -> Self {
        Self(serde_json::from_str(text).unwrap_or_default())
    }

    /// Records or clears one answer.
    pub fn store(lesson: &str, answer: Option<usize>) {
        let mut answers = Self::load().0;
        answers.insert(lesson.to_owned(), json!(answer));
        browser::store(STORAGE_KEY, &json!(answers).to_string());
    }

    pub fn given(&self, lesson: &Lesson) -> Option<usize> {
        let index = usize::try_from(self.0.get(&lesson.name)?.as_u64()?).ok()?;
        (index < lesson.answers.len()).then_some(index)
    }

    /// `None` if the lesson has not been answered.
    pub fn is_correct(&self, lesson: &'static Lesson) -> Option<bool> {
        self.given(lesson)
            .map(|given| Some(given) == correct_answer(lesson))
    }
}

/// Runs the lesson's scenario on first use.
fn correct_answer(lesson: &'static Lesson) -> Option<usize> {
    thread_local! {
        static KNOWN: RefCell<BTreeMap<&'static str, Option<usize>>> = RefCell::default();
    }
    KNOWN.with_borrow_mut(|known| {
        *known
            .entry(&lesson.name)
            .or_insert_with(|| lesson.correct_answer().ok().flatten())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_answers_are_graded_and_damaged_ones_are_ignored() {
        let lesson = orrery_content::lesson("crash-against-drain").unwrap();
        let grade = |value| {
            Answers::parse(&format!(r#"{{"other":"x","crash-against-drain":{value}}}"#))
                .is_correct(lesson)
        };
        assert_eq!(
            ["2", "0", "9", "null", "torn"].map(grade),
            [Some(true), Some(false), None, None, None]
        );
    }
}
