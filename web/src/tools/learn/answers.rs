//! The user's answers, kept in browser storage.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use orrery_content::{KaasDrill, Lesson};
use serde_json::{Value, json};
use yew::prelude::*;

use crate::platform::browser;

const STORAGE_KEY: &str = "orrery.lessons";

/// The index of the given answer by lesson name, and `true` for each solved drill.
#[derive(Clone, Debug, PartialEq)]
pub struct Answers(BTreeMap<String, Value>);

/// A drill by its seed.
#[derive(Clone, Copy, PartialEq)]
pub enum DrillId {
    Kaas(u32),
    Any(u32),
}

impl DrillId {
    /// No lesson has a colon in its name.
    fn key(self) -> String {
        match self {
            Self::Kaas(seed) => format!("drill:kaas:{seed}"),
            Self::Any(seed) => format!("drill:{seed}"),
        }
    }
}

/// The stored answers, after the drill has been recorded as solved if it is.
#[hook]
pub fn use_progress(drill: DrillId, is_solved: bool) -> Rc<Answers> {
    use_memo((drill, is_solved), |(drill, is_solved)| {
        if *is_solved {
            Answers::store_solved(*drill);
        }
        Answers::load()
    })
}

impl Answers {
    pub fn load() -> Self {
        Self::parse(&browser::stored(STORAGE_KEY).unwrap_or_default())
    }

    fn parse(text: &str) -> Self {
        Self(serde_json::from_str(text).unwrap_or_default())
    }

    /// Records or clears one answer.
    pub fn store(lesson: &str, answer: Option<usize>) {
        Self::set(lesson.to_owned(), json!(answer));
    }

    fn store_solved(drill: DrillId) {
        Self::set(drill.key(), json!(true));
    }

    fn set(key: String, value: Value) {
        let mut answers = Self::load().0;
        answers.insert(key, value);
        browser::store(STORAGE_KEY, &json!(answers).to_string());
    }

    pub fn is_solved(&self, drill: DrillId) -> bool {
        self.0.get(&drill.key()) == Some(&Value::Bool(true))
    }

    /// The numbers of the drills on kaas that are left to solve.
    pub fn open_drills(&self) -> Vec<u32> {
        (1..=KaasDrill::COUNT).filter(|seed| !self.is_solved(DrillId::Kaas(*seed))).collect()
    }

    pub fn given(&self, lesson: &Lesson) -> Option<usize> {
        let index = usize::try_from(self.0.get(&lesson.name)?.as_u64()?).ok()?;
        (index < lesson.answers.len()).then_some(index)
    }

    /// `None` if the lesson has not been answered.
    pub fn is_correct(&self, lesson: &'static Lesson) -> Option<bool> {
        self.given(lesson).map(|given| Some(given) == correct_answer(lesson))
    }
}

/// Runs the lesson's scenario on first use.
fn correct_answer(lesson: &'static Lesson) -> Option<usize> {
    thread_local! {
        static KNOWN: RefCell<BTreeMap<&'static str, Option<usize>>> = RefCell::default();
    }
    KNOWN.with_borrow_mut(|known| {
        *known.entry(&lesson.name).or_insert_with(|| lesson.correct_answer().ok().flatten())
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
