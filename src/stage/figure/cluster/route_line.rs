//! The line on which the followed group passes down through the entries to its coordinator's card.

use orrery_model::base::messages::Message;

use super::entries::{self, PASSAGE};
use super::{Context, Layout};
use crate::draw::{Area, CHIP_RADIUS, Colour, LINE_HEIGHT, Line, Point, Shape, Text};
use crate::route::{Former, Route};
use crate::{Figure, keys};

const TURN_RADIUS: i32 = 4;
const HEAD_LENGTH: i32 = 10;
const HASH_ARROW_LENGTH: i32 = 13;

pub(super) fn draw(
    context: &Context<'_>,
    layout: &Layout,
    route: &Route,
    [_, slots, alive]: [Area; 3],
    figure: &mut Figure,
) -> Option<()> {
    let entry = |row, card| entries::place(layout, row, card);
    if route.is_pinned() {
        // A pin skips both sets, so its line passes beside their entries.
        let card = layout.destination(context, route)?;
        let slot = entry(slots, card);
        let (x, y) = ((slot.x - 2 * PASSAGE).max(card.x + 2), slot.y - HASH_ARROW_LENGTH);
        let label = decision(context, keys::FIGURE_PIN_LABEL).colour(Colour::ON_ACCENT);
        let tag =
            Area::new(x - PASSAGE, y - LINE_HEIGHT, label.width() + 2 * PASSAGE, LINE_HEIGHT + 2);
        arrow((x, y), card.y, (x, card.y), "route-pin", figure);
        figure.add(Shape::rect(tag, CHIP_RADIUS).fill(Colour::ACCENT));
        figure.add(label.at(x, tag.centre_y()));
        return Some(());
    }
    let preferred = layout.card(context, route.preferred.as_deref()?)?;
    let slot = entry(slots, preferred);
    if let Some(former) = &route.former
        && let Some(card) = layout.card(context, &former.broker)
    {
        draw_former(context, former, entry(slots, card), card, figure);
    }
    // The line starts at a label, because the pins above it have not chosen the slot.
    let (x, y) = (slot.centre_x(), slot.y - HASH_ARROW_LENGTH);
    if let Some(label) = route.arithmetic.clone() {
        let label = decision(context, label).centred();
        figure.add(label.at(x, y - LINE_HEIGHT / 2));
    }
    arrow((x, y), slot.y, top(slot), "route-hash", figure);

    let card = layout.card(context, route.coordinator.as_deref()?)?;
    let chosen = entry(alive, card);
    arrow(bottom(chosen), card.y, top(card), "route-end", figure);
    let lane = slot.bottom().midpoint(chosen.y).min(chosen.y - HEAD_LENGTH - TURN_RADIUS);
    let is_fallback = card != preferred;
    arrow(bottom(slot), lane, top(chosen), if is_fallback { "route-fallback" } else { "" }, figure);
    if is_fallback {
        let x = slot.centre_x().midpoint(chosen.centre_x());
        let label = decision(context, keys::FIGURE_FALLBACK_LABEL).centred();
        figure.add(label.at(x, lane - LINE_HEIGHT / 2 - 2));
    }
    Some(())
}

/// The words on the line that say why it goes on as it does.
fn decision(context: &Context<'_>, words: impl Into<Message>) -> Text {
    Text::new(context.frame.say(words)).bold().colour(Colour::ACCENT)
}

/// The slot that the hash selected before a scaling.
fn draw_former(
    context: &Context<'_>,
    former: &Former,
    slot: Area,
    card: Area,
    figure: &mut Figure,
) {
    let (x, y) = (slot.centre_x(), slot.y - HASH_ARROW_LENGTH);
    let label = Text::new(context.frame.say(former.arithmetic.clone())).dim();
    let label = label.centred().fit(card.width);
    figure.add(label.at(x, y - LINE_HEIGHT / 2).class("route-former"));
}

const fn top(area: Area) -> Point {
    (area.centre_x(), area.y)
}

const fn bottom(area: Area) -> Point {
    (area.centre_x(), area.bottom())
}

/// An arrow that points down. If its ends are in different columns, it crosses over at the height `lane`.
fn arrow(
    (from_x, from_y): Point,
    lane: i32,
    (x, y): Point,
    class: &'static str,
    figure: &mut Figure,
) {
    let turn = ((x - from_x) / 2).clamp(-TURN_RADIUS, TURN_RADIUS);
    let crossing = match turn.abs() {
        0 => String::new(),
        radius => format!(
            "V{}q0 {radius} {turn} {radius}H{}q{turn} 0 {turn} {radius}",
            lane - radius,
            x - turn
        ),
    };
    let path = format!("M{from_x} {from_y}{crossing}V{}", y - HEAD_LENGTH + 1);
    figure.add(Shape::path(path).stroke(Colour::ACCENT, 2));
    let head = Line::straight((x, y - HEAD_LENGTH), (x, y - 2)).style(Colour::ACCENT, 2);
    figure.shapes.extend(head.arrow(class));
}
