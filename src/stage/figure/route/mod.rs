//! The lookup that leads from a group id to a broker, as the answers to three questions.

mod draw;
mod kaas;
mod kafka;

use std::sync::Arc;

use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_scenario::Flavor;

pub use self::draw::{HEADING_HEIGHT, boxes_height};
pub(crate) use self::draw::{ROW_WIDTH_MIN, boxes, heading_width};
use crate::draw::Colour;
use crate::keys;

/// The indexes of the three stages. In Apache Kafka they are the hash code, the offsets partition and its leader.
const PINS: usize = 0;
const BROKER_SET: usize = 1;
const ALIVE_SET: usize = 2;

/// The stages of one group's lookup.
#[derive(Clone, Debug)]
pub struct Route {
    flavor: Flavor,
    pub(super) group: Arc<str>,
    /// The answer to each of the [`questions`].
    pub(super) stages: Vec<Stage>,
    /// The index of the stage that has chosen the broker.
    pub(super) deciding: usize,
    /// The broker that the group's clients are sent to.
    pub(super) coordinator: Option<Arc<str>>,
    /// The broker that has the slot or the partition which the hash selects.
    pub(super) preferred: Option<Arc<str>>,
    /// How the hash selects that.
    pub(super) arithmetic: Option<Message>,
    /// The route before the number of slots changed, if that has moved the group.
    pub(super) former: Option<Former>,
}

#[derive(Clone, Debug)]
pub(super) struct Former {
    /// The broker of the slot that the hash selected.
    pub(super) broker: Arc<str>,
    pub(super) arithmetic: Message,
}

#[derive(Clone, Debug)]
pub(super) struct Stage {
    pub(super) words: Message,
    /// Whether it leaves the group without a coordinator that answers.
    is_problem: bool,
}

impl Stage {
    fn new(words: impl Into<Message>) -> Self {
        Self { words: words.into(), is_problem: false }
    }

    fn problem(words: impl Into<Message>) -> Self {
        Self { is_problem: true, ..Self::new(words) }
    }

    pub(super) const fn colour(&self) -> Colour {
        if self.is_problem { Colour::ERROR } else { Colour::DIM }
    }
}

/// The title and the question of each stage.
pub(crate) const fn questions(flavor: Flavor) -> [(Key, Key); 3] {
    match flavor {
        Flavor::Kaas => [
            (keys::FIGURE_PINS, keys::FIGURE_PINS_QUESTION),
            (keys::FIGURE_BROKER_SET, keys::FIGURE_BROKER_SET_QUESTION),
            (keys::FIGURE_ALIVE_SET, keys::FIGURE_ALIVE_SET_QUESTION),
        ],
        Flavor::Kafka => [
            (keys::FIGURE_HASH_CODE_TITLE, keys::FIGURE_HASH_CODE_QUESTION),
            (keys::FIGURE_PARTITION_TITLE, keys::FIGURE_PARTITION_QUESTION),
            (keys::FIGURE_LEADER_TITLE, keys::FIGURE_LEADER_QUESTION),
        ],
    }
}

impl Route {
    /// The route of a kaas group while no broker has loaded an assignment.
    pub(super) fn without_assignment(group: &str) -> Self {
        Self::new(group, vec![Stage::problem(keys::FIGURE_NO_ASSIGNMENT)])
    }

    /// Whether a pin decides.
    pub(super) const fn is_pinned(&self) -> bool {
        self.deciding == PINS
    }

    fn new(group: &str, stages: Vec<Stage>) -> Self {
        Self {
            flavor: Flavor::Kaas,
            group: group.into(),
            stages,
            deciding: BROKER_SET,
            coordinator: None,
            preferred: None,
            arithmetic: None,
            former: None,
        }
    }
}

pub(super) fn naming(key: Key, broker: &str) -> Message {
    Message::new(key).with("broker", shown(broker))
}

fn modulo(key: Key, divisor: u32, result: u32) -> Message {
    Message::new(key).with("divisor", divisor).with("result", result)
}
