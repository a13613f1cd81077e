//! Arrows from where groups were to where they are. They are drawn only if every move can have one.

use super::Context;
use super::layout::Layout;
use crate::draw::{Area, Colour, Line};
use crate::{Figure, Mark, Subject};

/// More moves have no arrows.
const ARROWS_MAX: usize = 12;

pub(super) fn draw(context: &Context<'_>, layout: &Layout, cards: &[Figure]) -> Figure {
    let area = Area::new(0, 0, context.frame.width, layout.cards_bottom());
    let mut figure = Figure::new(Subject::Picture, area);
    if context.scene.moved <= ARROWS_MAX {
        let moves = context
            .scene
            .brokers
            .iter()
            .enumerate()
            .flat_map(|(to, broker)| {
                broker
                    .groups
                    .iter()
                    .take(broker.gained)
                    .map(move |group| (*group, to))
            });
        let shown = moves.filter(|(group, _)| context.is_shown(*group));
        let lines = shown.map(|(group, to)| trail(context, layout, cards, group, to));
        let lines = lines.collect::<Option<Vec<_>>>().unwrap_or_default();
        figure
            .shapes
            .extend(lines.into_iter().flat_map(|line| line.arrow("trail")));
    }
    figure
}

/// `None` unless the group has a row on two neighbouring cards.
fn trail(
    context: &Context<'_>,
    layout: &Layout,
    cards: &[Figure],
    index: usize,
    to: usize,
) -> Option<Line> {
    let group = context.scene.groups.get(index)?;
    let from = context
        .brokers()
        .position(|old| Some(&old.id) == group.moved_from.as_ref());
    let from = from.filter(|from| layout.are_neighbours(*from, to))?;
    let row = |card: usize, subject: Subject| {
        let mut parts = cards.get(card)?.parts.iter();
        Some(parts.find(|part| part.subject == subject)?.area)
    };
    let (old, new) = row(from, Subject::GroupCopy(index)).zip(row(to, Subject::Group(index)))?;
    let (start, end) = if old.x < new.x {
        (old.right(), new.x - 1)
    } else {
        (old.x, new.right() + 1)
    };
    let line = Line::across((start, old.centre_y()), (end, new.centre_y()));
    Some(match context.move_mark(group) {
        Some(Mark::Needless) => line.style(Colour::ERROR_LINE, 2),
        _ => line.style(Colour::MOVE_LINE, 1),
    })
}
