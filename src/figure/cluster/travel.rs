//! What goes from one broker to another in the present phase: heartbeats, and consumers that follow their group.

use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::api::ApiKey;
use orrery_model::protocol::event::EventKind;
use orrery_session::PhaseKind;

use super::layout::Layout;
use super::{Context, exchange};
use crate::draw::{Area, Colour, Line, Shape, Text};
use crate::{Figure, keys};

/// An arrow below the cards.
pub(super) struct Travel {
    from: Area,
    to: Area,
    label: String,
    is_missing: bool,
}

pub(super) fn of(context: &Context<'_>, layout: &Layout) -> Option<Travel> {
    let card = |id: &str| {
        layout
            .cards
            .get(context.brokers().position(|broker| *broker.id == *id)?)
            .copied()
    };
    let (from, to, label, is_missing): (&str, &Arc<str>, _, _) = match context.state.phase()? {
        PhaseKind::Notice => {
            let (id, health) = exchange::noticed(context)?;
            let controller = context
                .scene
                .brokers
                .iter()
                .find(|broker| broker.controller)?;
            let label = Message::new(keys::FIGURE_HEARTBEAT_OF).with("health", health.as_str());
            (
                id,
                &controller.id,
                context.frame.say(label),
                health == Health::Dead,
            )
        }
        PhaseKind::Rejoin | PhaseKind::Reconnect => {
            let group = context.scene.group(context.group?)?;
            let mut own = context
                .state
                .recent
                .iter()
                .filter(|event| event.group.as_ref() == Some(&group.id));
            own.find(|event| matches!(&event.what, EventKind::CoordinatorFound { by } if Some(by) == group.coordinator.as_ref()))?;
            (
                group.moved_from.as_deref()?,
                group.coordinator.as_ref()?,
                ApiKey::FindCoordinator.as_str().to_owned(),
                false,
            )
        }
        _ => return None,
    };
    let (from, to) = card(from)
        .zip(card(to))
        .filter(|(from, to)| layout.is_aligned && from != to)?;
    Some(Travel {
        from,
        to,
        label,
        is_missing,
    })
}

impl Travel {
    pub(super) fn draw(&self, layout: &Layout, figure: &mut Figure) {
        let (start, end) = match self.from.x < self.to.x {
            true => (self.from.x + 34, self.to.x + 9),
            false => (self.from.right() - 12, self.to.right() - 12),
        };
        let (top, y) = (
            self.from.bottom() + 1,
            self.from.bottom() + layout.lane_height / 2 + 2,
        );
        let colour = if self.is_missing {
            Colour::ERROR
        } else {
            Colour::ACCENT
        };
        let line = Line::elbow((start, top), y, (end, top)).style(colour, 2);
        figure
            .shapes
            .extend(line.dashed_if(self.is_missing).arrow("travel"));
        let text = Text::new(&self.label)
            .bold()
            .colour(colour)
            .centred()
            .wrap((end - start).abs() - 8, 1);
        let (x, width) = (start.midpoint(end), text.width() + 6);
        figure.add(
            Shape::rect(Area::new(x - width / 2, y - 8, width, 16), 3).fill(Colour::BACKGROUND),
        );
        figure.add(text.at(x, y));
    }
}
