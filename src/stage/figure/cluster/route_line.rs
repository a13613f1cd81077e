//! The line on which the followed group passes down through the entries to its coordinator's card.

use orrery_model::base::messages::Message;

use super::entries::{self, PASSAGE};
use super::{Context, Layout};
use crate::draw::{Area, Colour, LINE_HEIGHT, Line, Point, Shape, Text};
use crate::route::{Former, Route};
use crate::{Figure, keys};

const TURN_RADIUS: i32 = 8;
const HEAD_LENGTH: i32 = 10;
const HASH_ARROW_LENGTH: i32 = 14;

pub(super) fn draw(
    context: &Context<'_>,
    layout: &Layout,
    route: &Route,
    [pins, slots, alive]: [Area; 3],
    has_alive_set: bool,
    figure: &mut Figure,
) -> Option<()> {
    let entry = |row, card| entries::place(layout, row, card);
    if route.is_pinned {
        // A pin skips both sets, so its line passes beside their entries.
        let card = layout.destination(context, route)?;
        let broker = route.coordinator.as_ref().and_then(|id| context.scene.broker(id));
        let pin = entries::pin_count(context, broker, pins, card)
            .map_or(entry(pins, card), |(_, area)| area);
        let x = (entry(slots, card).x - 2 * PASSAGE).max(card.x + 2);
        arrow(bottom(pin), slots.y - TURN_RADIUS, (x, card.y), "route-pin", figure);
        let y = pin.bottom().midpoint(slots.y - TURN_RADIUS);
        let label = decision(context, keys::FIGURE_PIN_LABEL);
        let x = (pin.centre_x() + PASSAGE).min(context.frame.width - label.width());
        figure.add(label.at(x, y));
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
    let group = context.scene.group(&route.group);
    let score =
        group.is_some_and(|group| group.slot.is_none()).then(|| keys::FIGURE_SCORE_LABEL.into());
    let (x, y) = (slot.centre_x(), slot.y - HASH_ARROW_LENGTH);
    if let Some(label) = route.arithmetic(1).or(score) {
        let label = decision(context, label).centred().fit(preferred.width);
        figure.add(label.at(x, y - LINE_HEIGHT / 2));
    }
    arrow((x, y), slot.y, top(slot), "route-hash", figure);

    let card = layout.card(context, route.coordinator.as_deref()?)?;
    if !has_alive_set {
        arrow(bottom(slot), card.y, top(card), "route-end", figure);
        return Some(());
    }
    let chosen = entry(alive, card);
    arrow(bottom(chosen), card.y, top(card), "route-end", figure);
    let lane = slot.bottom().midpoint(chosen.y) + 2;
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
    figure.add(label.at(x, y - LINE_HEIGHT / 2));
    let line = Line::straight((x, y), (x, slot.y - 2)).style(Colour::OUTLINE, 1);
    figure.shapes.extend(line.dashed_if(true).arrow("route-former"));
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
