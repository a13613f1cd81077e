//! Arrows from where groups were to where they are, between neighbouring cards.

use std::collections::BTreeMap;

use super::Context;
use super::layout::Layout;
use crate::draw::{Area, Colour, Line};
use crate::{Figure, Mark, Subject};

/// More moves between two brokers have no arrows.
const ARROWS_MAX: usize = 12;

/// The indexes of the old and the new broker, and whether the moves are needless.
type Pair = (usize, usize, bool);

pub(super) fn draw(context: &Context<'_>, layout: &Layout, cards: &[Figure]) -> Figure {
    let mut figure = Figure::new(
        Subject::Picture,
        Area::new(0, 0, context.frame.width, layout.cards_bottom()),
    );
    for ((from, to, is_needless), groups) in moves(context) {
        let row = |card: usize, subject: Subject| {
            Some(
                cards
                    .get(card)?
                    .parts
                    .iter()
                    .find(|part| part.subject == subject)?
                    .area,
            )
        };
        let ends = groups.iter().map(|group| {
            row(from, Subject::GroupCopy(*group)).zip(row(to, Subject::Group(*group)))
        });
        let is_direct = layout.has_gaps() && from.abs_diff(to) == 1 && groups.len() <= ARROWS_MAX;
        let Some(ends) = is_direct
            .then(|| ends.collect::<Option<Vec<_>>>())
            .flatten()
        else {
            continue;
        };
        for (old, new) in ends {
            let (start, end) = if from < to {
                (old.right(), new.x - 1)
            } else {
                (old.x, new.right() + 1)
            };
            let line = Line::across((start, old.centre_y()), (end, new.centre_y()));
            figure.shapes.extend(
                line.style(colour(is_needless), 1 + i32::from(is_needless))
                    .arrow("trail"),
            );
        }
    }
    figure
}

fn moves(context: &Context<'_>) -> BTreeMap<Pair, Vec<usize>> {
    let (scene, mut moves) = (context.scene, BTreeMap::<_, Vec<_>>::new());
    for (to, broker) in scene.brokers.iter().enumerate() {
        for index in broker
            .groups
            .iter()
            .take(broker.gained)
            .filter(|index| context.is_shown(**index))
        {
            let Some(group) = scene.groups.get(*index) else {
                continue;
            };
            if let Some(from) = scene
                .brokers
                .iter()
                .position(|old| Some(&old.id) == group.moved_from.as_ref())
            {
                let is_needless = context.move_mark(group) == Some(Mark::Needless);
                moves
                    .entry((from, to, is_needless))
                    .or_default()
                    .push(*index);
            }
        }
    }
    moves
}

const fn colour(is_needless: bool) -> Colour {
    if is_needless {
        Colour::ERROR_LINE
    } else {
        Colour::MOVE_LINE
    }
}
