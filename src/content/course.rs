//! The order in which to take the lessons.

use orrery_model::base::messages::Message;

use super::{Lesson, lessons};
use crate::keys;

/// A part of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    /// How a healthy group works.
    Basics,
    /// Incidents that any Kafka user can have.
    Incidents,
    /// Where today's kaas differs from Kafka.
    Kaas,
    /// The behaviour of old releases.
    History,
}

impl Section {
    /// Every section, in order.
    pub const ALL: [Self; 4] = [Self::Basics, Self::Incidents, Self::Kaas, Self::History];

    /// The heading.
    #[must_use]
    pub fn title(self) -> Message {
        Message::new(match self {
            Self::Basics => keys::COURSE_BASICS,
            Self::Incidents => keys::COURSE_INCIDENTS,
            Self::Kaas => keys::COURSE_KAAS,
            Self::History => keys::COURSE_HISTORY,
        })
    }

    /// The lesson whose figure stands for the section.
    #[doc(hidden)]
    #[must_use]
    pub fn pictured_lesson(self) -> Option<&'static Lesson> {
        let pictured = match self {
            Self::Basics => 25,
            Self::Incidents => 22,
            Self::Kaas => 6,
            Self::History => 3,
        };
        self.lessons()
            .find_map(|(number, lesson)| (number == pictured).then_some(lesson))
    }

    /// Its lessons in order, with the numbers that the command takes. Those never change; the page counts from 1.
    pub fn lessons(self) -> impl Iterator<Item = (usize, &'static Lesson)> {
        let numbers: &[usize] = match self {
            Self::Basics => &[24, 25, 16, 17, 26, 19, 18, 27, 20, 9, 28],
            Self::Incidents => &[21, 22, 10, 8, 23, 29],
            Self::Kaas => &[6, 15, 7, 11, 4, 12],
            Self::History => &[1, 2, 3, 5, 13, 14],
        };
        numbers
            .iter()
            .filter_map(|number| Some((*number, lessons().get(number - 1)?)))
    }
}

/// All lessons in the order of the course, with their numbers.
pub fn course() -> impl Iterator<Item = (usize, &'static Lesson)> {
    Section::ALL.into_iter().flat_map(Section::lessons)
}
