//! Marks the moves of a plan at which offsets can be erased.

use std::collections::BTreeSet;

use super::Plot;
use crate::draw::{Colour, Point, Shape};

const RADIUS: i32 = 6;

/// Where groups arrive on a running broker.
pub(super) fn places(plot: &Plot<'_>) -> BTreeSet<Point> {
    let steps = plot.steps.iter().filter(|_| plot.track.marks_risk());
    let arrivals = steps.flat_map(|step| {
        let lanes = step
            .flows
            .keys()
            .filter_map(|(_, to, _)| *to)
            .filter(|lane| step.state.is_serving(*lane));
        lanes.map(|lane| (step.end, plot.rows.centre(plot.rows.row_of(lane))))
    });
    arrivals.collect()
}

pub(super) fn mark(centre: Point) -> Shape {
    Shape::circle(centre, RADIUS)
        .fill(Colour::ERROR)
        .stroke(Colour::SURFACE, 1)
}
