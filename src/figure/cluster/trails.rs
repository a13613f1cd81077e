//! Arrows from where groups were to where they are.

use std::collections::BTreeMap;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::grouped;

use super::Context;
use super::layout::{LANE_HEIGHT, Layout};
use crate::draw::{Area, Colour, Line, Shape, Text, px};
use crate::{Figure, Mark, Subject};

/// More moves between two brokers merge into one flow.
const ARROWS_MAX: usize = 12;
/// Only the largest flows are drawn. The cards have all counts.
const FLOWS_MAX: usize = 16;

/// The indexes of the old and the new broker, and whether the moves are needless.
type Pair = (usize, usize, bool);

pub(super) fn draw(context: &Context<'_>, layout: &Layout, cards: &[Figure]) -> Figure {
    let mut figure = Figure::new(
        Subject::Picture,
        Area::new(
            0,
            0,
            context.frame.width,
            layout.cards_bottom() + LANE_HEIGHT,
        ),
    );
    let mut flows = Vec::new();
    for (pair @ (from, to, is_needless), groups) in moves(context) {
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
            flows.push((pair, groups.len()));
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
    draw_flows(layout, flows, &mut figure);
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

/// One arrow with a count per pair: below the cards, or below the slots if the cards wrap.
fn draw_flows(layout: &Layout, mut flows: Vec<(Pair, usize)>, figure: &mut Figure) {
    flows.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
    let ends = if layout.is_aligned {
        &layout.cards
    } else {
        &layout.slots
    };
    let mut labels = Vec::new();
    let mut arrivals = BTreeMap::<usize, i32>::new();
    for (index, ((from, to, is_needless), count)) in flows.into_iter().take(FLOWS_MAX).enumerate() {
        let Some((old, new)) = ends.get(from).zip(ends.get(to)) else {
            continue;
        };
        let (direction, earlier) = (
            if from < to { 1 } else { -1 },
            arrivals.entry(to).or_default(),
        );
        let start = old.centre_x() + direction * old.width / 12;
        let end = new.centre_x() - direction * (new.width / 4 - *earlier * 12).max(0);
        *earlier += 1;
        let lane = old.bottom() + 14 + px(index % 2) * 8;
        let line = Line::elbow((start, old.bottom()), lane, (end, new.bottom() + 1));
        figure
            .shapes
            .extend(line.style(colour(is_needless), 2).arrow("flow"));
        let text = Text::new(grouped(u64_of(count))).bold().centred();
        let text = text.colour(if is_needless {
            Colour::ERROR
        } else {
            Colour::MOVE
        });
        let (width, x) = (text.width() + 8, end - direction * (text.width() / 2 + 12));
        let ground = Shape::rect(Area::new(x - width / 2, lane - 8, width, 16), 8);
        labels.extend([
            ground.fill(Colour::SURFACE).stroke(colour(is_needless), 1),
            text.at(x, lane).class("flow-count"),
        ]);
    }
    figure.shapes.extend(labels);
}

const fn colour(is_needless: bool) -> Colour {
    if is_needless {
        Colour::ERROR_LINE
    } else {
        Colour::MOVE_LINE
    }
}
