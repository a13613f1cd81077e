//! The order in which to take the lessons.

use orrery_model::base::cast::u32_of;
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
            Self::Kaas => 15,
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
            Self::Kaas => &[6, 30, 31, 32, 33, 12, 15, 7, 11, 4],
            Self::History => &[1, 2, 3, 5, 13, 14],
        };
        numbers
            .iter()
            .filter_map(|number| Some((*number, lessons().get(number - 1)?)))
    }
}

/// The lessons for someone who goes on call for kaas.
const ON_CALL: [usize; 6] = [6, 30, 31, 32, 33, 12];

/// A part of the course as it is listed.
#[doc(hidden)]
pub struct Chapter {
    /// `None` for the path that opens the course.
    pub section: Option<Section>,
    pub lessons: Vec<(usize, &'static Lesson)>,
}

impl Chapter {
    /// The path, and then what remains of each section.
    #[must_use]
    pub fn all() -> [Self; 5] {
        let [basics, incidents, kaas, history] = Section::ALL.map(|section| Self {
            section: Some(section),
            lessons: section
                .lessons()
                .filter(|(number, _)| !ON_CALL.contains(number))
                .collect(),
        });
        [Self::on_call(), basics, incidents, kaas, history]
    }

    #[must_use]
    pub fn on_call() -> Self {
        let lessons = Section::Kaas.lessons();
        Self {
            section: None,
            lessons: lessons
                .filter(|(number, _)| ON_CALL.contains(number))
                .collect(),
        }
    }

    #[must_use]
    pub fn title(&self) -> Message {
        self.section
            .map_or(keys::COURSE_ON_CALL.into(), Section::title)
    }

    /// An estimate, to the nearest five.
    #[must_use]
    pub fn minutes(&self) -> usize {
        let seconds: usize = self
            .lessons
            .iter()
            .map(|(_, lesson)| lesson.seconds())
            .sum();
        (seconds + 150) / 300 * 5
    }

    /// The number of its lessons, and the time that they take.
    #[must_use]
    pub fn length(&self) -> Message {
        Message::new(keys::COURSE_LENGTH)
            .with("count", u32_of(self.lessons.len()))
            .with("minutes", u32_of(self.minutes()))
    }
}

/// All lessons in the order of the course, with their numbers.
pub fn course() -> impl Iterator<Item = (usize, &'static Lesson)> {
    Chapter::all()
        .into_iter()
        .flat_map(|chapter| chapter.lessons)
}
