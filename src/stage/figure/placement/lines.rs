//! A line per group.

use std::collections::BTreeMap;

use orrery_model::base::sort::Sort;

use super::Plot;
use super::risk::Arrivals;
use super::strokes::{Kind, Strokes};
use crate::draw::{Point, px};

const PAUSE_HEIGHT_MIN: i32 = 5;
const PAUSE_HEIGHT_MAX: i32 = 10;
const MARK_HEIGHT_MAX: i32 = 6;

pub(super) fn draw(
    plot: &Plot<'_>,
    pitch: i32,
    traced: Option<usize>,
    strokes: &mut Strokes,
) -> Arrivals {
    let rows = &plot.rows;
    // The groups of each row from the top, and the pieces of each group's line.
    let mut orders = vec![Vec::new(); rows.len()];
    let mut lines = BTreeMap::<usize, Vec<[Point; 2]>>::new();
    let mut ends = Arrivals::new();
    for (number, step) in plot.steps.iter().enumerate() {
        let mut kinds = BTreeMap::new();
        for (change, kind) in &step.changes {
            let [from, to] =
                [change.from, change.to].map(|lane| lane.map(|lane| rows.row_of(lane)));
            if let Some(order) = from.and_then(|row| orders.get_mut(row)) {
                order.retain(|group| *group != change.group);
            }
            kinds.insert(change.group, (*kind, from, to));
        }
        // A line arrives on the side that it comes from, so that it crosses few others.
        let mut arrivals = Vec::from_iter(&kinds);
        arrivals.order_by_key(|(group, (_, from, to))| {
            let y = lines.get(group).and_then(|line| line.last()).map_or(0, |[_, (_, y)]| *y);
            if from.is_some() && from < to { -y } else { y }
        });
        for (group, (_, from, to)) in arrivals {
            if let Some(order) = to.and_then(|row| orders.get_mut(row)) {
                order.insert(if from.is_some() && from < to { 0 } else { order.len() }, *group);
            }
        }
        for (row, order) in orders.iter().enumerate() {
            let top = rows.centre(row) - (px(order.len()) - 1) * pitch / 2;
            for (index, group) in order.iter().enumerate() {
                let (y, line) = (top + px(index) * pitch, lines.entry(*group).or_default());
                let old_y =
                    line.last().filter(|[_, (x, _)]| *x == step.start).map_or(y, |[_, (_, y)]| *y);
                let kind = kinds.get(group).map_or(Kind::Stays, |(kind, ..)| *kind);
                let curve = [(step.start, old_y), (step.end, y)];
                if kinds.get(group).is_some_and(|(_, from, to)| from.is_some() && from != to) {
                    ends.entry((number, row))
                        .or_default()
                        .push(((step.end, y), (pitch - 1).min(MARK_HEIGHT_MAX)));
                }
                for (kind, piece) in [(kind, curve), (Kind::Stays, [(step.end, y), (step.next, y)])]
                {
                    let kind = if Some(*group) == traced { Kind::Traced } else { kind };
                    strokes.line(kind, piece, (step.start, step.next));
                    line.push(piece);
                }
            }
        }
    }
    let mut paint = |kind, group: usize, edges: (i32, i32)| {
        for &[(x1, y1), (x2, y2)] in lines.get(&group).into_iter().flatten() {
            if kind == Kind::Pause {
                // A line is too thin for hatching, so a pause is a band at its group's new place.
                let height = pitch.clamp(PAUSE_HEIGHT_MIN, PAUSE_HEIGHT_MAX);
                strokes.band(kind, (edges.0.max(x1), edges.1.min(x2)), y2 - height / 2, height);
            } else {
                strokes.line(kind, [(x1, y1), (x2, y2)], edges);
            }
        }
    };
    let placement = &plot.track.placement;
    for pause in placement.pauses.iter().filter(|pause| !pause.time.is_empty()) {
        paint(Kind::Pause, pause.group, plot.edges(&pause.time, pause.is_open));
    }
    if plot.track.outages.is_empty() {
        return ends;
    }
    let mut lanes = BTreeMap::new();
    for (state, edges) in plot.stretches() {
        lanes.extend(state.changes.iter().map(|change| (change.group, change.to)));
        let Some(edges) = edges else { continue };
        for (group, lane) in &lanes {
            if lane.is_some_and(|lane| !state.is_serving(lane)) {
                paint(Kind::Outage, *group, edges);
            }
        }
    }
    ends
}
