//! Marks the moves of a plan at which offsets can be erased.

use std::collections::{BTreeMap, BTreeSet};

use orrery_model::base::collect::Collect;

use super::Plot;
use crate::draw::{Colour, Point, Shape};

const RADIUS: i32 = 5;

/// The end of one arriving line or ribbon, by the index of its step and its row.
pub(super) type Arrivals = BTreeMap<(usize, usize), Point>;

/// The steps and rows in which groups arrive on a running broker.
fn takeovers<'p>(plot: &'p Plot<'_>) -> impl Iterator<Item = (usize, usize)> + 'p {
    let steps = plot.steps.iter().enumerate();
    let steps = steps.filter(|_| plot.track.marks_risk());
    steps.flat_map(move |(index, step)| {
        let lanes = step.flows.keys().filter_map(|(_, to, _)| *to);
        let served = lanes.filter(|lane| step.state.is_serving(*lane));
        served.map(move |lane| (index, plot.rows.row_of(lane)))
    })
}

pub(super) fn is_marked(plot: &Plot<'_>) -> bool {
    takeovers(plot).next().is_some()
}

pub(super) fn places(plot: &Plot<'_>, arrivals: &Arrivals) -> BTreeSet<Point> {
    let places = takeovers(plot).filter_map(|key| arrivals.get(&key));
    places.copied().into_set()
}

pub(super) fn mark(centre: Point) -> Shape {
    Shape::circle(centre, RADIUS).fill(Colour::ERROR).stroke(Colour::SURFACE, 1)
}
