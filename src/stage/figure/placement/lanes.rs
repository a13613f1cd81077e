//! The background of a row while its broker is down or drains. A row of several brokers has the worst of their states.

use std::ops::Range;

use orrery_model::base::time::Millis;
use orrery_model::kaas::assignment::Health;
use orrery_session::PlacementState;

use super::{END_OVERHANG, Plot};
use crate::Figure;
use crate::draw::{Area, Colour, Shape};

/// A row's background is at most this much taller than its groups.
const OUTLINE_EXTRA_HEIGHT: i32 = 16;

impl Plot<'_> {
    /// The edges of a period. One that has not ended runs to the end of the lines.
    pub(super) fn edges(&self, time: &Range<Millis>, is_open: bool) -> (i32, i32) {
        let (left, right) = self.scale.edges(time);
        (left, right + END_OVERHANG * i32::from(is_open))
    }

    /// Each state, with its edges unless it lasts no time.
    pub(super) fn stretches(&self) -> impl Iterator<Item = (&PlacementState, Option<(i32, i32)>)> {
        let count = self.track.placement.states.len();
        (1..).zip(self.periods()).map(move |(nth, (state, time))| {
            let lasts = nth == count || !time.is_empty();
            (state, lasts.then(|| self.edges(&time, nth == count)))
        })
    }

    /// Each state, and when it holds.
    pub(super) fn periods(&self) -> impl Iterator<Item = (&PlacementState, Range<Millis>)> {
        let placement = &self.track.placement;
        let ends = placement.states.iter().skip(1).map(|next| next.at);
        let states = placement.states.iter().zip(ends.chain([placement.end]));
        states.map(|(state, end)| (state, state.at..end))
    }
}

/// The top and the height of a row's background.
pub(super) fn outline(plot: &Plot<'_>, row: usize) -> (i32, i32) {
    let rows = &plot.rows;
    let height = (rows.row_height - 2).clamp(2, rows.thickness(usize::MAX) + OUTLINE_EXTRA_HEIGHT);
    (rows.centre(row) - height / 2, height)
}

pub(super) fn draw(plot: &Plot<'_>, figure: &mut Figure) {
    let (rows, periods) = (&plot.rows, Vec::from_iter(plot.periods()));
    let placement = &plot.track.placement;
    let first_listed = Vec::from_iter((0..=placement.unplaced_lane()).map(|lane| {
        let mut states = placement.states.iter();
        Some(states.find(|state| state.health_of(lane).is_some())?.at)
    }));
    for row in 0..rows.len() {
        let health = |(state, _): &(&PlacementState, _)| {
            let healths = rows.lanes(row).iter().filter_map(|lane| {
                // A broker that has left the cluster stays down.
                let has_left =
                    || first_listed.get(*lane).is_some_and(|at| at.is_some_and(|at| at < state.at));
                (state.health_of(*lane)).or_else(|| has_left().then_some(Health::Dead))
            });
            healths
                .filter(|health| *health != Health::Alive)
                .max_by_key(|health| *health == Health::Dead)
        };
        for same in periods.chunk_by(|one, next| health(one) == health(next)) {
            let (Some(first), Some(last)) = (same.first(), same.last()) else {
                continue;
            };
            let Some(health) = health(first) else {
                continue;
            };
            let is_last = last.1.end == plot.track.placement.end;
            let (left, right) = plot.edges(&(first.1.start..last.1.end), is_last);
            let (top, height) = outline(plot, row);
            let area = Area::new(left, top, right - left, height);
            figure.add(paint(health, Shape::rect(area, 4)).class(if health == Health::Dead {
                "down"
            } else {
                "draining"
            }));
        }
    }
}

pub(super) fn paint(health: Health, ground: Shape) -> Shape {
    match health {
        Health::Dead => ground.fill(Colour::RAISED).stroke(Colour::OUTLINE, 1).dashes(2, 3),
        _ => ground.fill(Colour::WARNING_SOFT).stroke(Colour::WARNING, 1).dashes(1, 3),
    }
}
