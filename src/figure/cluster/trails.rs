//! An arrow from a card that groups have left to each card that has taken some.
//! The arrows are drawn only if they cover every move.

use std::collections::BTreeSet;

use super::Context;
use crate::draw::{Area, Colour, Line};
use crate::{Figure, Subject};

pub(super) fn draw(context: &Context<'_>, cards: &[Figure], area: Area) -> Option<Figure> {
    let departures = cards
        .iter()
        .flat_map(|card| card.parts.iter().map(move |part| (card, part)));
    let lines = Vec::from_iter(departures.filter_map(|(card, part)| match part.subject {
        // The count of the groups that have left is a place without a row of its own.
        Subject::GroupCopy(group) if part.shapes.is_empty() => {
            trail(cards, card.area, part.area, group)
        }
        _ => None,
    }));
    let moved = context.scene.groups.iter().filter(|group| group.moved);
    let ways = moved.map(|group| (&group.moved_from, &group.coordinator));
    (!lines.is_empty() && lines.len() == BTreeSet::from_iter(ways).len()).then(|| Figure {
        shapes: lines
            .into_iter()
            .flat_map(|line| line.arrow("trail"))
            .collect(),
        ..Figure::new(Subject::Picture, area)
    })
}

/// The arrow from a count on the card `from` to a group. `None` unless that has a full-width row on a neighbouring card.
fn trail(cards: &[Figure], from: Area, count: Area, group: usize) -> Option<Line> {
    let (to, row) = cards.iter().find_map(|card| {
        let row = card
            .parts
            .iter()
            .find(|part| part.subject == Subject::Group(group))?;
        (2 * row.area.width > card.area.width).then_some((card.area, row.area))
    })?;
    let (start, end) = match from.x < to.x {
        true => (count.right() + 2, row.x - 1),
        false => (count.x - 2, row.right() + 1),
    };
    let line = Line::across((start, count.centre_y()), (end, row.centre_y()));
    (from.y == to.y && (from.x - to.x).abs() < 2 * from.width)
        .then(|| line.style(Colour::MOVE_LINE, 2))
}
