//! Marks the moves of a plan at which offsets can be erased.

use std::collections::BTreeMap;

use orrery_model::base::collect::Collect;

use super::Plot;
use crate::draw::{Area, Colour, Point, Shape};

const WIDTH: i32 = 6;

/// The middle and the height of the end of each arriving line or ribbon, by the index of its step and its row.
pub(super) type Arrivals = BTreeMap<(usize, usize), Vec<(Point, i32)>>;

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

/// A mark on each group that arrives.
pub(super) fn marks(plot: &Plot<'_>, arrivals: &Arrivals) -> impl Iterator<Item = Shape> + use<> {
    let ends = takeovers(plot).filter_map(|key| arrivals.get(&key)).flatten();
    ends.copied().into_set().into_iter().map(|(centre, height)| mark(centre, height).class("risk"))
}

/// The legend's symbol.
pub(super) fn symbol(centre: Point) -> Shape {
    mark(centre, WIDTH)
}

fn mark((x, y): Point, height: i32) -> Shape {
    let height = height.max(WIDTH / 2);
    Shape::rect(Area::new(x - WIDTH / 2, y - height / 2, WIDTH, height), WIDTH / 2)
        .fill(Colour::ERROR)
}
