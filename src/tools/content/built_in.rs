//! The built-in walkthroughs: the tour, the design of kaas, and the lessons.

use orrery_model::base::messages::{Locale, Message};
use orrery_scenario::{self as scenario, Scenario, ScenarioError};

use super::{Chapter, Lesson, course, embed};
use crate::keys;

/// The name of the tour.
pub const TOUR: &str = "tour";

/// A walkthrough that comes with the page.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum BuiltIn {
    /// A scenario file, with its name and its text.
    File(&'static str, &'static str),
    /// A lesson of the course.
    Lesson(&'static Lesson),
}

impl BuiltIn {
    /// The arguments of kaas' design document, in its order.
    pub fn design() -> impl Iterator<Item = Self> {
        Self::all().filter(|each| each.name().starts_with("design-"))
    }

    /// The tour, the design, and then the course.
    pub fn all() -> impl Iterator<Item = Self> {
        let files = FILES.iter().map(|(name, text)| Self::File(name, text));
        files.chain(course().map(Self::Lesson))
    }

    /// Finds one by its name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::all().find(|each| each.name() == name)
    }

    /// The name in links.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::File(name, _) => name,
            Self::Lesson(lesson) => &lesson.name,
        }
    }

    /// The title.
    #[must_use]
    pub fn title(self, locale: Locale) -> String {
        match self {
            Self::File(name, _) => {
                Message::new(keys::BUILT_IN_TITLE).with("name", name).text_in(locale)
            }
            Self::Lesson(lesson) => lesson.title.get(locale).to_owned(),
        }
    }

    /// The next one of the design or of the course. The path for on-call engineers ends with its last lesson.
    #[must_use]
    pub fn next(self) -> Option<Self> {
        let next = Self::all().skip_while(|each| each.name() != self.name()).nth(1)?;
        let last = Chapter::on_call().lessons.pop();
        let is_last = self.name() == TOUR || last.is_some_and(|last| last.name == self.name());
        let is_same_series =
            !is_last && std::mem::discriminant(&self) == std::mem::discriminant(&next);
        is_same_series.then_some(next)
    }

    /// Its scenario, whose last step is the end of the run.
    ///
    /// # Errors
    /// None in practice, because the tests play all of them.
    pub fn scenario(self) -> Result<Scenario, ScenarioError> {
        match self {
            Self::File(_, text) => scenario::parse(text),
            Self::Lesson(lesson) => lesson.walkthrough(),
        }
    }
}

static FILES: &[(&str, &str)] = embed!(
    "walkthroughs",
    [
        "tour",
        "design-stable-divisor",
        "design-fallback",
        "design-two-tiers",
        "design-first-pin",
        "design-sweep",
        "design-read-filter",
        "design-lazy-takeover",
        "design-repairs",
        "design-transactions",
        "design-apache-kafka",
    ]
);
