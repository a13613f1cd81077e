//! Reads a chart's time axis from its ticks and breaks, and measures shapes with it.

use std::ops::Range;

use orrery_figure::Element;

use super::judge::{Judge, Rule};
use crate::charts::attribute;
use crate::drawing::Drawing;

pub type Edges = (f64, f64);

pub struct Axis {
    /// The place of time 0, if nothing were left out.
    origin: f64,
    pixels_per_ms: f64,
    /// The edges of each break, and the time that its label says.
    breaks: Vec<(Edges, f64)>,
    /// The error in pixels that rounding allows.
    pub tolerance: f64,
}

fn number(text: &str) -> f64 {
    text.replace(',', "").parse().unwrap()
}

/// The time in a text that has `m:ss` or seconds.
fn clock(element: &Element) -> f64 {
    let time = element.text.trim_matches(|c: char| !c.is_ascii_digit());
    let (minutes, seconds) = time.split_once(':').unwrap_or(("0", time));
    (number(minutes) * 60.0 + number(seconds)) * 1000.0
}

/// The edges of each piece of the shapes of a class.
pub fn extents(drawing: &Drawing, class: &str) -> Vec<Edges> {
    let of_piece = |piece: &str| {
        let end = match piece.split_once('H') {
            Some((_, rest)) => rest.split('v').next(),
            None => piece.rsplit(' ').nth(1),
        };
        (number(piece.split(' ').next().unwrap()), number(end.unwrap()))
    };
    let of_shape = |shape: &Element| match attribute(shape, "d") {
        "" => {
            let [x, width] = ["x", "width"].map(|name| number(attribute(shape, name)));
            vec![(x, x + width)]
        }
        data => data.split('M').skip(1).map(of_piece).collect(),
    };
    drawing.of_class(class).flat_map(of_shape).collect()
}

impl Axis {
    pub fn read(judge: &Judge, chart: &Drawing) -> Option<Self> {
        let breaks = extents(chart, "break").into_iter();
        let breaks = Vec::from_iter(breaks.zip(chart.of_class("left-out").map(clock)));
        let ticks = Vec::from_iter(chart.of_class("tick").map(|tick| {
            let (x, ms) = (number(attribute(tick, "x")), clock(tick));
            let passed = breaks.iter().filter(|((_, right), _)| *right <= x);
            passed
                .fold((x, ms), |(x, ms), ((left, right), length)| (x - (right - left), ms - length))
        }));
        judge.check(Rule::AxisHasTwoTicks, ticks.len() > 1, &chart.texts);
        let [(x1, ms1), .., (x2, ms2)] = ticks[..] else {
            return None;
        };
        let pixels_per_ms = (x2 - x1) / (ms2 - ms1);
        let origin = x1 - ms1 * pixels_per_ms;
        let is_linear = |(x, ms): &(f64, f64)| (origin + ms * pixels_per_ms - x).abs() <= 1.0;
        judge.check(Rule::TicksAreProportionalToTime, ticks.iter().all(is_linear), &ticks);
        let tolerance = 1.5 + f64::from(chart.area.width) / (x2 - x1);
        Some(Self { origin, pixels_per_ms, breaks, tolerance })
    }

    /// A time that is left out is at the end of its break.
    fn x(&self, at: u64) -> f64 {
        let x = self.origin + at as f64 * self.pixels_per_ms;
        self.breaks.iter().fold(x, |x, ((left, right), ms)| match x > left + self.tolerance {
            true => (x - ms * self.pixels_per_ms).max(*left) + right - left,
            false => x,
        })
    }

    pub fn edges(&self, time: &Range<u64>) -> Edges {
        (self.x(time.start), self.x(time.end))
    }

    pub fn width_of(&self, seconds: &str) -> f64 {
        number(seconds) * 1000.0 * self.pixels_per_ms
    }

    /// The shapes cover the times and nothing else, and no break takes any of them.
    pub fn check(&self, judge: &Judge, rule: Rule, shapes: &[Edges], times: &[Range<u64>]) {
        let expected = Vec::from_iter(times.iter().map(|time| self.edges(time)));
        if !shapes.is_empty() || !times.is_empty() {
            let agree = self.covers(shapes, &expected) && self.covers(&expected, shapes);
            judge.check(
                rule,
                agree && shapes.iter().all(|(left, right)| right - left >= 1.0),
                (shapes, &expected),
            );
        }
        for ((left, right), _) in self.breaks.iter().filter(|_| !times.is_empty()) {
            let is_apart = |(from, to): &Edges| to <= left || right < from;
            judge.check(Rule::BreakHidesNoHarm, expected.iter().all(is_apart), (left, times));
        }
    }

    fn covers(&self, outer: &[Edges], inner: &[Edges]) -> bool {
        let mut outer = outer.to_vec();
        outer.sort_by(|one, next| one.0.total_cmp(&next.0));
        inner.iter().all(|(from, to)| {
            let reach = outer.iter().fold(*from - 0.01, |reach, (left, right)| {
                match left - self.tolerance <= reach {
                    true => reach.max(right + self.tolerance),
                    false => reach,
                }
            });
            reach >= *to
        })
    }
}
