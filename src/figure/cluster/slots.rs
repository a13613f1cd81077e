//! The panel with the route and one slot per broker.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::kaas::assignment::Health;
use orrery_session::SceneBroker;

use super::Context;
use super::layout::{Layout, PANEL_GAP};
use crate::Figure;
use crate::draw::{Area, Colour, Line, Shape, Text};
use crate::keys;
use crate::route::Route;

pub(super) fn draw(
    context: &Context<'_>,
    layout: &Layout,
    route: Option<&Route>,
    figure: &mut Figure,
) {
    let frame = context.frame;
    let panel = Area::new(0, layout.top, frame.width, layout.panel_bottom - layout.top);
    figure.add(Shape::panel(panel));
    let brokers = || context.scene.brokers.iter().zip(&layout.slots);
    let coordinator = route.and_then(|route| route.coordinator.as_ref());
    for (broker, slot) in brokers() {
        let is_chosen = Some(&broker.id) == coordinator;
        let is_skipped = broker.listed.unwrap_or(broker.health) != Health::Alive;
        let (fill, colour) = match (is_skipped, is_chosen) {
            (true, _) => (Colour::ERROR_SOFT, Colour::ERROR),
            (false, true) => (Colour::ACCENT_SOFT, Colour::ACCENT),
            (false, false) => (Colour::RAISED, Colour::FAINT),
        };
        if layout.is_aligned {
            let line = Line::straight(
                (slot.centre_x(), slot.bottom()),
                (slot.centre_x(), layout.panel_bottom + PANEL_GAP - 1),
            );
            match is_chosen {
                true => figure.shapes.extend(line.style(colour, 2).arrow("")),
                false => figure.add(line.dashed_if(is_skipped).shape()),
            }
        }
        let pill = Shape::rect(*slot, 12)
            .fill(fill)
            .stroke(colour, 1 + i32::from(is_chosen));
        let is_previous = route.is_some_and(|route| route.previous.as_ref() == Some(&broker.id));
        figure.add(if is_skipped || is_previous {
            pill.dashed()
        } else {
            pill
        });
        if is_previous && layout.is_aligned && layout.card_width >= slot.width + 100 {
            figure.add(
                Text::new(frame.say(keys::FIGURE_OLD_ROUTE))
                    .dim()
                    .at(slot.right() + 6, slot.centre_y()),
            );
        }
        let text = label(context, layout, broker, slot.width)
            .bold_if(is_chosen)
            .colour(colour);
        figure.add(
            text.centred()
                .fit(slot.width - 4)
                .at(slot.centre_x(), slot.centre_y()),
        );
    }
    let centre_of = |id: &str| {
        brokers()
            .find(|(broker, _)| *broker.id == *id)
            .map(|(_, slot)| slot.centre_x())
    };
    match route {
        Some(route) => figure
            .parts
            .push(route.draw(frame, &layout.route, &centre_of)),
        None => {
            let text = Text::new(frame.say(keys::FIGURE_NO_ROUTE)).size(14).dim();
            figure.add(text.wrap(frame.width - 32, 2).at(16, layout.top + 32));
        }
    }
}

/// A slot that is not above its card names the broker.
fn label(context: &Context<'_>, layout: &Layout, broker: &SceneBroker, width: i32) -> Text {
    let name = Text::name(&broker.id).bold();
    let message = match context.state.slot_of(broker) {
        Some(slot) if !layout.is_aligned && width >= name.width() + 30 => {
            Message::new(keys::FIGURE_SLOT_OF)
                .with("slot", slot)
                .with("broker", shown(&broker.id))
        }
        // The hash leads to a slot, whose number can differ from that of its broker.
        Some(slot) if !layout.is_aligned && width < 56 => return Text::new(slot.to_string()),
        _ if !layout.is_aligned => return name.fit_among(width - 4, context.broker_ids()),
        _ if context.state.is_kafka() => Message::new(keys::FIGURE_PARTITION_COUNT)
            .with("count", u64_of(broker.offsets_partitions.len())),
        Some(slot) => Message::new(keys::FIGURE_SLOT).with("slot", slot),
        None => keys::FIGURE_NO_SLOT.into(),
    };
    Text::new(context.frame.say(message))
}
