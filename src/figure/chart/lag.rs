//! The curves of a group's lag, and of the part of it that is not yet processed.

use std::fmt::Write as _;

use orrery_analysis::ownership::{Backlog, Lag};
use orrery_model::base::messages::grouped;

use super::Axis;
use crate::draw::{Area, Colour, Shape, Text, scaled};
use crate::keys;
use crate::{Figure, Frame};

/// `scale` is at the top of the area, and is the same for all runs. The label has this run's peak.
pub(super) fn draw(
    frame: Frame,
    lag: &Lag,
    scale: u64,
    axis: &Axis,
    area: Area,
    figure: &mut Figure,
) {
    let curve = |value: fn(&Backlog) -> u64| {
        let start = lag.samples.first().map_or(axis.start, |(at, _)| *at);
        let mut data = format!("M{} {}", axis.x(start), area.bottom());
        let y = |backlog| area.bottom() - scaled(value(backlog), scale, area.height - 2);
        for (x, y) in axis.curve(lag.samples.iter().map(|(at, backlog)| (*at, y(backlog)))) {
            let _ = write!(data, "L{x} {y}");
        }
        Shape::path(format!("{data}V{}z", area.bottom()))
    };
    figure.add(
        curve(|backlog| backlog.lag)
            .fill(Colour::SUNKEN)
            .stroke(Colour::HATCH, 1)
            .class("lag"),
    );
    figure.add(
        curve(|backlog| backlog.unprocessed)
            .fill(Colour::ERROR_LINE)
            .class("unprocessed"),
    );
    figure.add(
        Text::new(grouped(lag.peak()))
            .dim()
            .right()
            .fit(area.x - 8)
            .at(area.x - 6, area.y + 9),
    );
    figure.add(
        Text::new(frame.say(if area.x < 80 {
            keys::PLACEMENT_PEAK
        } else {
            keys::FIGURE_PEAK_LAG
        }))
        .dim()
        .right()
        .at(area.x - 6, area.y + 25),
    );
}
