//! The lookup that leads from a group id to a broker, in three stages.

mod draw;
mod kaas;
mod kafka;

use std::sync::Arc;

use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_scenario::Flavor;

pub use self::draw::{HEADING_HEIGHT, boxes_height};
pub(crate) use self::draw::{ROW_WIDTH_MIN, boxes, draw_label};
use crate::draw::Colour;
use crate::keys;

/// The stages of one group's lookup.
#[derive(Clone, Debug)]
pub struct Route {
    flavor: Flavor,
    pub(super) group: Arc<str>,
    stages: Vec<Stage>,
    /// The broker that the group's clients are sent to.
    pub(super) coordinator: Option<Arc<str>>,
    /// Whether a pin decides.
    pub(super) is_pinned: bool,
    /// The broker that has the slot or the partition which the hash selects.
    pub(super) preferred: Option<Arc<str>>,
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
struct Stage {
    title: Message,
    /// The stage's result, in words.
    words: Message,
    /// Ever shorter forms of the words, for less room.
    shorter: Vec<Message>,
    arithmetic: Option<Message>,
    /// The accent colour marks the stage that decides or has moved the group, and the faint one a stage that is bypassed.
    colour: Colour,
}

impl Stage {
    fn new(title: impl Into<Message>, words: impl Into<Message>, colour: Colour) -> Self {
        Self {
            title: title.into(),
            words: words.into(),
            shorter: Vec::new(),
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

    /// The arithmetic with which the stage with this index decides.
    pub(super) fn arithmetic(&self, stage: usize) -> Option<Message> {
        self.stages.get(stage)?.arithmetic.clone()
    }

    fn new(group: &str, stages: Vec<Stage>) -> Self {
        Self {
            flavor: Flavor::Kaas,
            group: group.into(),
            stages,
            coordinator: None,
            is_pinned: false,
            preferred: None,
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
