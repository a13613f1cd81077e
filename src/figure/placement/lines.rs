//! A line per group.

use std::collections::BTreeMap;

use super::Track;
use super::rows::Rows;
use super::strokes::{Kind, Strokes};
use crate::draw::px;

pub(super) fn draw(
    track: &Track,
    rows: &Rows,
    pitch: i32,
    traced: Option<usize>,
    strokes: &mut Strokes,
) {
    // The groups of each row from the top, and the lane and height of each group.
    let mut orders = vec![Vec::new(); rows.len()];
    let (mut lanes, mut heights) = (BTreeMap::new(), BTreeMap::new());
    for ((state, (start, _)), (_, end, next)) in track
        .placement
        .states
        .iter()
        .zip(&track.spans)
        .zip(track.periods())
    {
        let before = lanes.clone();
        for change in &state.changes {
            let (from, to) = (
                change.from.map(|lane| rows.row_of(lane)),
                change.to.map(|lane| rows.row_of(lane)),
            );
            if let Some(order) = from.and_then(|row| orders.get_mut(row)) {
                order.retain(|group| *group != change.group);
            }
            // A line arrives on the side that it comes from, so that it crosses few others.
            if let Some(order) = to.and_then(|row| orders.get_mut(row)) {
                let is_from_above = from.is_some() && from < to;
                order.insert(if is_from_above { 0 } else { order.len() }, change.group);
            }
            lanes.insert(change.group, change.to);
        }
        for (row, order) in orders.iter().enumerate() {
            let top = rows.centre(row) - (px(order.len()) - 1) * pitch / 2;
            for (index, group) in order.iter().enumerate() {
                let y = top + px(index) * pitch;
                let kind = |other| {
                    if Some(*group) == traced {
                        Kind::Traced
                    } else {
                        other
                    }
                };
                let (old, lane) = (
                    before.get(group).copied().flatten(),
                    lanes.get(group).copied().flatten(),
                );
                let old_y = heights.insert(*group, y).filter(|_| old.is_some());
                if let Some(old_y) = old_y.filter(|old_y| *start < end || *old_y != y) {
                    let kind = kind(if old == lane {
                        Kind::Stays
                    } else {
                        Kind::Moves
                    });
                    strokes.curve(kind, (*start, old_y), (end, y));
                }
                let is_served = lane.is_some_and(|lane| state.is_serving(lane));
                strokes.level(
                    if is_served {
                        kind(Kind::Stays)
                    } else {
                        Kind::Outage
                    },
                    (end, next),
                    y,
                );
            }
        }
    }
}
