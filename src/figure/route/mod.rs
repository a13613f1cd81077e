//! The lookup that leads from a group id to a broker, in three stages.

mod draw;
mod kaas;
mod kafka;

use std::sync::Arc;

use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_scenario::Flavor;

pub(super) use self::draw::{HEADING_HEIGHT, ROW_WIDTH_MIN, boxes, boxes_height, draw_label};
use crate::draw::Colour;
use crate::keys;

/// The stages of one group's lookup.
#[derive(Clone, Debug)]
pub(super) struct Route {
    flavor: Flavor,
    group: Arc<str>,
    stages: Vec<Stage>,
    /// The broker that the group's clients are sent to.
    pub(super) coordinator: Option<Arc<str>>,
    /// Whether a pin decides.
    pub(super) is_pinned: bool,
    /// The broker that has the slot or the partition which the hash selects.
    pub(super) preferred: Option<Arc<str>>,
}

#[derive(Clone, Debug)]
struct Stage {
    title: Message,
    /// The stage's result, in words.
    words: Message,
    arithmetic: Option<Message>,
    /// The accent colour marks the stage that decides or has moved the group, and the faint one a stage that is bypassed.
    colour: Colour,
}

impl Stage {
    fn new(title: impl Into<Message>, words: impl Into<Message>, colour: Colour) -> Self {
        Self {
            title: title.into(),
            words: words.into(),
            arithmetic: None,
            colour,
        }
    }
}

impl Route {
    /// The route of a kaas group while no broker has loaded an assignment.
    pub(super) fn without_assignment(group: &str) -> Self {
        let words = keys::FIGURE_NO_ASSIGNMENT;
        let stage = Stage::new(keys::FIGURE_PINS, words, Colour::ERROR);
        Self::new(group, vec![stage])
    }

    /// Whether the stage with this index only passes the group on.
    pub(super) fn passes(&self, stage: usize) -> bool {
        self.stages
            .get(stage)
            .is_some_and(|stage| stage.colour == Colour::DIM && stage.arithmetic.is_none())
    }

    fn new(group: &str, stages: Vec<Stage>) -> Self {
        Self {
            flavor: Flavor::Kaas,
            group: group.into(),
            stages,
            coordinator: None,
            is_pinned: false,
            preferred: None,
        }
    }
}

pub(super) fn naming(key: Key, broker: &str) -> Message {
    Message::new(key).with("broker", shown(broker))
}

fn modulo(hash: u32, divisor: u32, result: u32) -> Message {
    Message::new(keys::FIGURE_MODULO)
        .with("hash", hash)
        .with("divisor", divisor)
        .with("result", result)
}
