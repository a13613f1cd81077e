//! The order in which to take the lessons.

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use super::{Lesson, lesson};
use crate::keys;

/// A part of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    /// How a healthy group works.
    Basics,
    /// Incidents that any Kafka user can have.
    Incidents,
    /// Where kaas differs from Kafka.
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
    #[must_use]
    pub fn pictured_lesson(self) -> Option<&'static Lesson> {
        let pictured = match self {
            Self::Basics => "offsets-and-lag",
            Self::Incidents => "killed-consumer",
            Self::Kaas => "shared-member-id",
            Self::History => "modulus-over-alive-brokers",
        };
        lesson(pictured)
    }

    /// Its lessons in order.
    pub fn lessons(self) -> impl Iterator<Item = &'static Lesson> {
        let names: &[&str] = match self {
            Self::Basics => &[
                "topics-and-partitions",
                "offsets-and-lag",
                "one-consumer-per-partition",
                "finding-the-coordinator",
                "heartbeats",
                "resuming-from-a-commit",
                "normal-rebalance",
                "cooperative-rebalance",
                "consumer-protocol",
                "static-member-restarts",
                "coordinator-failover",
            ],
            Self::Incidents => &[
                "slow-batch",
                "killed-consumer",
                "five-minute-rebalance",
                "leader-dies-before-it-assigns",
                "static-member-crashes",
                "added-partitions",
            ],
            Self::Kaas => &[
                "crash-against-drain",
                "move-rewinds-offsets",
                "restart-without-a-loss",
                "restore-lost-offsets",
                "group-cannot-commit",
                "transactional-offsets-never-appear",
                "shared-member-id",
                "stale-view-of-a-broker",
                "commit-of-an-old-generation",
                "deleted-group-comes-back",
            ],
            Self::History => &[
                "move-erases-offsets",
                "first-entry-moves-the-group",
                "quiet-group-loses-its-entry",
                "modulus-over-alive-brokers",
                "check-that-reads-entries-only",
                "bootstrap-deadlock",
                "from-zookeeper-to-coordinators",
            ],
        };
        names.iter().filter_map(|name| lesson(name))
    }
}

/// The lessons for someone who goes on call for kaas.
const ON_CALL: [&str; 6] = [
    "crash-against-drain",
    "move-rewinds-offsets",
    "restart-without-a-loss",
    "restore-lost-offsets",
    "group-cannot-commit",
    "transactional-offsets-never-appear",
];

/// A part of the course as it is listed.
pub struct Chapter {
    /// `None` for the path that opens the course.
    pub section: Option<Section>,
    pub lessons: Vec<&'static Lesson>,
}

impl Chapter {
    /// The path, and then what remains of each section.
    #[must_use]
    pub fn all() -> [Self; 5] {
        let [basics, incidents, kaas, history] = Section::ALL.map(|section| Self {
            section: Some(section),
            lessons: section.lessons().filter(|lesson| !ON_CALL.contains(&&*lesson.name)).collect(),
        });
        [Self::on_call(), basics, incidents, kaas, history]
    }

    #[must_use]
    pub fn on_call() -> Self {
        let lessons = Section::Kaas.lessons();
        Self {
            section: None,
            lessons: lessons.filter(|lesson| ON_CALL.contains(&&*lesson.name)).collect(),
        }
    }

    #[must_use]
    pub fn title(&self) -> Message {
        self.section.map_or(keys::COURSE_ON_CALL.into(), Section::title)
    }

    /// An estimate, to the nearest five.
    #[must_use]
    pub fn minutes(&self) -> usize {
        let seconds: usize = self.lessons.iter().map(|lesson| lesson.seconds()).sum();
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

/// All lessons in the order of the course.
pub fn course() -> impl Iterator<Item = &'static Lesson> {
    Chapter::all().into_iter().flat_map(|chapter| chapter.lessons)
}
