//! Arrows from where groups were to where they are. They are drawn only if every move can have one.

use super::Context;
use crate::draw::{Area, Colour, Line, Text};
use crate::{Figure, Mark, Subject};

/// With more moves than this, no arrows are drawn.
const ARROWS_MAX: usize = 12;
const NAME_SIZE_MAX: i32 = 17;
const NAME_GAP: i32 = 12;
const TAIL_LENGTH_MAX: i32 = 90;

pub(super) fn draw(context: &Context<'_>, cards: &[Figure], area: Area) -> Option<Figure> {
    if !(1..=ARROWS_MAX).contains(&context.scene.moved) {
        return None;
    }
    let brokers = context.scene.brokers.iter();
    let moved = brokers.flat_map(|broker| broker.groups.iter().take(broker.gained));
    let shown = moved.filter(|group| context.is_shown(**group));
    let lines: Option<Vec<_>> = shown.map(|group| trail(context, cards, *group)).collect();
    let arrows = lines?.into_iter().flat_map(|line| line.arrow("trail"));
    Some(Figure {
        shapes: arrows.collect(),
        ..Figure::new(Subject::Picture, area)
    })
}

/// The arrow of a move. `None` unless the group has a full-width row on two neighbouring cards.
fn trail(context: &Context<'_>, cards: &[Figure], index: usize) -> Option<Line> {
    let group = context.scene.groups.get(index)?;
    let row = |subject: Subject| {
        cards.iter().find_map(|card| {
            let row = card.parts.iter().find(|part| part.subject == subject)?;
            (2 * row.area.width > card.area.width).then_some((card.area, row.area))
        })
    };
    let ((from, old), (to, new)) = (row(Subject::GroupCopy(index))?, row(Subject::Group(index))?);
    let name = Text::name(&group.id).size(NAME_SIZE_MAX).width();
    let (start, end) = if old.x < new.x {
        (
            (old.x + name + NAME_GAP)
                .max(old.right() - TAIL_LENGTH_MAX)
                .min(old.right()),
            new.x - 1,
        )
    } else {
        (old.x, new.right() + 1)
    };
    let colour = match context.move_mark(group) {
        Some(Mark::Needless) => Colour::MOVE,
        _ => Colour::MOVE_LINE,
    };
    let line = Line::across((start, old.centre_y()), (end, new.centre_y()));
    (from.y == to.y && (from.x - to.x).abs() < 2 * from.width).then(|| line.style(colour, 1))
}
