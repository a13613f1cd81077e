//! The lookup that leads from a group id to a broker, and what a move has changed in it.

mod draw;
mod kaas;
mod kafka;
mod layout;

use std::sync::Arc;

use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_model::protocol::event::Event;
use orrery_model::sim::System;

pub(super) use self::layout::RouteLayout;
use crate::draw::Colour;
use crate::keys;

/// The steps of one group's lookup.
#[derive(Clone, Debug)]
pub(super) struct Route {
    group: Arc<str>,
    stages: Vec<Stage>,
    /// The broker that the group's clients are sent to.
    pub(super) coordinator: Option<Arc<str>>,
    /// The broker that the last action has moved it from.
    pub(super) previous: Option<Arc<str>>,
    /// Whether a pin decides.
    pub(super) is_pinned: bool,
    /// The stage from which the hash leads to a broker, that broker, and its fallback.
    hashed: Option<(usize, Arc<str>, Option<Arc<str>>)>,
    /// A pin that only records the hash's answer.
    result: Option<Message>,
}

#[derive(Clone, Debug)]
struct Stage {
    title: Detail,
    now: Detail,
    /// Set if this stage has changed, and so moved the group.
    before: Option<Detail>,
    colour: Colour,
    /// Whether it is on the way to the result.
    is_used: bool,
}

/// A line of a stage, and what stands for it in a narrow box.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Detail {
    long: Message,
    short: Option<Message>,
}

impl Detail {
    fn of(long: Key, short: Key) -> Self {
        Self {
            long: long.into(),
            short: Some(short.into()),
        }
    }
}

impl<M: Into<Message>> From<M> for Detail {
    fn from(long: M) -> Self {
        Self {
            long: long.into(),
            short: None,
        }
    }
}

impl Stage {
    fn new(title: impl Into<Detail>, now: impl Into<Detail>, colour: Colour) -> Self {
        Self {
            title: title.into(),
            now: now.into(),
            before: None,
            colour,
            is_used: true,
        }
    }

    fn after(self, before: impl Into<Detail>) -> Self {
        Self {
            before: Some(before.into()),
            ..self
        }
    }
}

impl Route {
    /// `recent` are the events since `before`, the state before the last action.
    pub(super) fn of_system(
        system: &System,
        before: &System,
        group: &str,
        recent: &[Event],
    ) -> Self {
        match system {
            System::Kaas(cluster) => {
                let before = before.kaas().ok().and_then(|before| before.in_force());
                match cluster.in_force() {
                    Some(view) => {
                        let process = |id: &str| cluster.process(id);
                        Self::of_assignment(
                            view,
                            before.map(|view| &**view),
                            group,
                            recent,
                            &process,
                        )
                    }
                    None => {
                        let stage = Stage::new(
                            keys::FIGURE_PIN_TITLE,
                            keys::FIGURE_NO_ASSIGNMENT,
                            Colour::ERROR,
                        );
                        Self::new(group, vec![stage])
                    }
                }
            }
            System::Kafka(cluster) => {
                Self::of_kafka(cluster, before.cluster().coordinator(group), group)
            }
        }
    }

    /// The broker whose slot the hash selects and its fallback, if it is not alive.
    pub(super) fn fallback(&self) -> Option<(&Arc<str>, &Arc<str>)> {
        let (_, preferred, fallback) = self.hashed.as_ref()?;
        Some((preferred, fallback.as_ref()?))
    }

    /// The colour of the hash's way to a broker, and whether a pin overrides it.
    pub(super) fn hash_style(&self) -> (Colour, bool) {
        let fallback = self.fallback().map(|(_, fallback)| fallback);
        match self.is_pinned {
            true if fallback.is_none() || fallback != self.coordinator.as_ref() => {
                (Colour::WARNING, true)
            }
            true => (Colour::OUTLINE, false),
            false => (Colour::ACCENT, false),
        }
    }

    fn new(group: &str, stages: Vec<Stage>) -> Self {
        Self {
            group: group.into(),
            stages,
            coordinator: None,
            previous: None,
            is_pinned: false,
            hashed: None,
            result: None,
        }
    }
}

fn naming(key: Key, broker: &str) -> Message {
    Message::new(key).with("broker", shown(broker))
}

fn modulo(hash: u32, divisor: u32, result: u32) -> Detail {
    let message = |key| {
        Message::new(key)
            .with("divisor", divisor)
            .with("result", result)
    };
    Detail {
        long: message(keys::FIGURE_MODULO).with("hash", hash),
        short: Some(message(keys::FIGURE_MODULO_SHORT)),
    }
}
