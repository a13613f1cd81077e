//! An arrow from each card that groups have left to each card that has taken some.
//! The arrows are drawn only if they cover every move and none crosses another. The cards name each origin anyway.

use std::cmp::Reverse;
use std::sync::Arc;

use orrery_model::base::collect::Collect;

use super::layout::Layout;
use super::{Context, exchange};
use crate::draw::{Area, Colour, Line, px};
use crate::{Figure, Subject};

/// The depth of an arrow below the cards between neighbours, what each card in between adds, and the most.
const DEPTH: i32 = 16;
const DEPTH_PER_CARD: i32 = 9;
const DEPTH_MAX: i32 = 36;

/// Arrows lead straight to the moved groups where all can, and otherwise through the lane below the cards.
pub(super) fn draw(
    context: &Context<'_>,
    layout: &Layout,
    cards: &[Figure],
    area: Area,
) -> Option<Figure> {
    let departures = cards.iter().flat_map(|card| card.parts.iter().map(move |part| (card, part)));
    let mut lines = Vec::from_iter(departures.filter_map(|(card, part)| match part.subject {
        // The count of the groups that have left is a place without a row of its own.
        Subject::GroupCopy(group) if part.shapes.is_empty() => {
            trail(cards, card.area, part.area, group)
        }
        _ => None,
    }));
    let moved = context.scene.groups.iter().filter(|group| group.moved);
    let ways = moved.map(|group| (&group.moved_from, &group.coordinator)).into_set();
    if lines.len() != ways.len() {
        if !layout.form.has_lane || exchange::uses_lane(context) {
            return None;
        }
        let card = |id: &Option<Arc<str>>| layout.card(context, id.as_deref()?);
        let ways = ways.into_iter().map(|(from, to)| card(from).zip(card(to)));
        lines = through_lane(&ways.collect::<Option<Vec<_>>>()?)?;
    }
    (!lines.is_empty()).then(|| Figure {
        shapes: lines
            .into_iter()
            .flat_map(|line| line.style(Colour::MOVE_LINE, 2).arrow("trail"))
            .collect(),
        ..Figure::new(Subject::Picture, area)
    })
}

/// An arrow below the cards.
struct Dip {
    from: Area,
    to: Area,
    start: i32,
    end: i32,
    depth: i32,
}

impl Dip {
    /// Whether both can be followed: they lie side by side, or fan out from one card or into one at different depths.
    fn is_clear_of(&self, other: &Self) -> bool {
        let is_left_of =
            |one: &Self, next: &Self| one.start.max(one.end) < next.start.min(next.end);
        let is_fan = (self.from == other.from || self.to == other.to) && self.depth != other.depth;
        is_fan || is_left_of(self, other) || is_left_of(other, self)
    }
}

/// The ends on one card are spread over its width, in the order in which their arrows nest. `None` if arrows would cross.
fn through_lane(ways: &[(Area, Area)]) -> Option<Vec<Line>> {
    let end_on = |card: Area, way: usize| {
        let ends = ways.iter().enumerate().filter_map(|(index, (from, to))| {
            let other = match card {
                _ if card == *from => to,
                _ if card == *to => from,
                _ => return None,
            };
            let is_right = other.x > card.x;
            Some(((is_right, Reverse(other.x)), index))
        });
        let ends = ends.into_set();
        let place = ends.iter().take_while(|(_, index)| *index != way).count();
        card.x + card.width * px(place + 1) / px(ends.len() + 1)
    };
    let dips = Vec::from_iter(ways.iter().enumerate().map(|(way, &(from, to))| {
        let between = (from.x - to.x).abs() / from.width.max(1) - 1;
        Dip {
            from,
            to,
            start: end_on(from, way),
            end: end_on(to, way),
            depth: (DEPTH + between * DEPTH_PER_CARD).min(DEPTH_MAX),
        }
    }));
    let is_clear =
        |(index, dip): (usize, &Dip)| dips.iter().take(index).all(|other| dip.is_clear_of(other));
    let line = |dip: &Dip| Line::dip((dip.start, dip.from.bottom() + 1), dip.depth, dip.end);
    (dips.iter().enumerate().all(is_clear)).then(|| dips.iter().map(line).collect())
}

/// The arrow from a count on the card `from` to a group. `None` unless that has a full-width row on a neighbouring card.
fn trail(cards: &[Figure], from: Area, count: Area, group: usize) -> Option<Line> {
    let (to, row) = cards.iter().find_map(|card| {
        let row = card.parts.iter().find(|part| part.subject == Subject::Group(group))?;
        (2 * row.area.width > card.area.width).then_some((card.area, row.area))
    })?;
    let (start, end) = match from.x < to.x {
        true => (count.right() + 2, row.x - 1),
        false => (count.x - 2, row.right() + 1),
    };
    let line = Line::across((start, count.centre_y()), (end, row.centre_y()));
    (from.y == to.y && (from.x - to.x).abs() < 2 * from.width).then_some(line)
}
