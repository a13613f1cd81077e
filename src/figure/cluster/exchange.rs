//! What a kaas broker does with the shared volume in the present phase.

use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_session::view::inspect::{FileUse, last_file_use};
use orrery_session::{PhaseKind, SceneBroker};

use super::Context;
use crate::draw::{Colour, Text};
use crate::keys;

pub(super) struct Exchange {
    label: Message,
    pub(super) direction: Direction,
    pub(super) colour: Colour,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Direction {
    /// It has yet to write.
    None,
    Writes,
    Reads,
}

impl Exchange {
    pub(super) fn text(&self, context: &Context<'_>) -> Text {
        Text::new(context.frame.say(self.label.clone()))
            .bold()
            .colour(self.colour)
    }
}

pub(super) fn of(context: &Context<'_>, broker: &SceneBroker) -> Option<Exchange> {
    let (state, phase) = (context.state, context.state.phase()?);
    let own = || {
        state
            .recent
            .iter()
            .rev()
            .filter(|event| event.broker.as_ref() == Some(&broker.id))
    };
    let versioned = |key, version: i64| Message::new(key).with("version", version.to_string());
    let written = || {
        own().find_map(|event| match event.what {
            EventKind::Recomputed { version } => {
                Some((versioned(keys::FIGURE_WRITES, version), Direction::Writes))
            }
            _ => None,
        })
    };
    let loaded = || {
        own().find_map(|event| match event.what {
            EventKind::AssignmentApplied { version, .. } => {
                Some((versioned(keys::FIGURE_LOADS, version), Direction::Reads))
            }
            _ => None,
        })
    };
    let (label, direction) = match phase {
        PhaseKind::Action => written().or_else(loaded),
        PhaseKind::Write if broker.controller => {
            let version = state.written_file()?.assignment().assignment_version;
            Some((versioned(keys::FIGURE_WRITES, version), Direction::Writes))
        }
        PhaseKind::Election => written(),
        PhaseKind::Load => loaded(),
        PhaseKind::Notice if broker.controller => noticed(context).map(|(id, health)| {
            let label = Message::new(keys::FIGURE_NOTICES).with("broker", shown(id));
            (label.with("health", health.as_str()), Direction::None)
        }),
        PhaseKind::Loss | PhaseKind::Rejoin => return offsets(context, broker),
        _ => None,
    }?;
    let colour = if direction == Direction::None {
        Colour::ACCENT
    } else {
        Colour::PIN
    };
    Some(Exchange {
        label,
        direction,
        colour,
    })
}

/// The first broker whose process differs from its listing.
pub(super) fn noticed<'a>(context: &Context<'a>) -> Option<(&'a str, Health)> {
    let file = context.state.file()?;
    let mut brokers = context.scene.brokers.iter();
    Some(
        match brokers.find(|other| file.health(&other.id) != Some(other.health)) {
            Some(other) => (&*other.id, other.health),
            None => {
                let mut listed = file.brokers().ids().iter();
                (
                    &**listed.find(|id| context.scene.broker(id).is_none())?,
                    Health::Dead,
                )
            }
        },
    )
}

/// What it has last done with the offsets file of the group whose route is drawn.
fn offsets(context: &Context<'_>, broker: &SceneBroker) -> Option<Exchange> {
    let group = context.group?;
    let (_, what) =
        last_file_use(context.state.recent, group).filter(|(by, _)| *by == broker.id)?;
    let (key, direction, colour) = match what {
        FileUse::Written if context.state.phase() == Some(PhaseKind::Loss) => (
            keys::FIGURE_OVERWRITES_OFFSETS,
            Direction::Writes,
            Colour::ERROR,
        ),
        FileUse::Loaded if context.state.phase() == Some(PhaseKind::Rejoin) => {
            (keys::FIGURE_LOADS_OFFSETS, Direction::Reads, Colour::ACCENT)
        }
        _ => return None,
    };
    Some(Exchange {
        label: Message::new(key).with("group", shown(group)),
        direction,
        colour,
    })
}

pub(super) const fn changes_process(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::BrokerStarted
            | EventKind::BrokerStopped
            | EventKind::BrokerDrains
            | EventKind::BrokerIsolated
    )
}
