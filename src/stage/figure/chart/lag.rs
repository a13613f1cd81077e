//! The curve of a group's lag: the records after its committed offsets.

use std::fmt::Write as _;

use orrery_model::base::messages::{Message, grouped};

use super::Track;
use crate::draw::{Area, Colour, LABEL_GAP, PADDING, Shape, Text, scaled};
use crate::timeline::TimeScale;
use crate::{Figure, Frame, keys};

const PEAK_LABEL_HEIGHT: i32 = 15;
pub(super) const NAME_LIFT: i32 = 9;
const PEAK_LABEL_PADDING: i32 = 3;
const PEAK_LABEL_EXTRA_WIDTH: i32 = 2 * PEAK_LABEL_PADDING;
/// No break in the time axis may begin within this distance before the label of the peak.
const BREAK_CLEARANCE: i32 = 12;

pub(super) fn name(frame: Frame) -> Text {
    Text::new(frame.say(keys::FIGURE_TOTAL_LAG)).dim()
}

/// `most` is at the top of the area, and is the same for all runs. The label has this run's peak.
pub(super) fn draw(
    frame: Frame,
    track: &Track,
    most: u64,
    scale: &TimeScale,
    area: Area,
    figure: &mut Figure,
) {
    let lag = &track.lag;
    let y = |value| area.bottom() - scaled(value, most, area.height - PEAK_LABEL_HEIGHT);
    let points = lag.samples.iter();
    let points = Vec::from_iter(points.map(|(at, backlog)| (scale.x(*at), y(backlog.lag))));
    // There is a shape for each stretch above 0, so that no outline runs along the axis.
    let mut data = String::new();
    for stretch in points.chunk_by(|one, next| one.1.min(next.1) < area.bottom()) {
        if let [(x, _), _, ..] = stretch {
            let _ = write!(data, "M{x} {}", area.bottom());
            for (x, y) in stretch {
                let _ = write!(data, "L{x} {y}");
            }
            let _ = write!(data, "V{}z", area.bottom());
        }
    }
    let curve = Shape::path(data).fill(Colour::SUNKEN);
    figure.add(curve.stroke(Colour::OUTLINE, 1).class("lag"));
    figure.add(Shape::rect(Area::new(area.x, area.bottom(), area.width, 1), 0).fill(Colour::HATCH));
    figure.add(name(frame).at(PADDING, area.bottom() - NAME_LIFT));
    let Some((at, peak)) = lag.samples.iter().rev().max_by_key(|(_, backlog)| backlog.lag) else {
        return;
    };
    // The lag rises until the next commit, which may come after the end of the run.
    let key = match lag.samples.last() {
        Some((end, _)) if end == at => keys::FIGURE_LAST_LAG,
        _ => keys::FIGURE_PEAK_LAG,
    };
    let text = Text::new(frame.say(Message::new(key).with("lag", grouped(peak.lag)))).bold();
    let (x, top, width) = (scale.x(*at), y(peak.lag), text.width() + PEAK_LABEL_EXTRA_WIDTH);
    let is_clear = |left: &i32| {
        let label = *left - BREAK_CLEARANCE..*left + width;
        area.x <= *left
            && left + width <= area.right()
            && (scale.compresses || !scale.gaps(area).any(|gap| label.contains(&gap.x)))
    };
    let left = [x + LABEL_GAP, x - LABEL_GAP - width].into_iter().find(is_clear).unwrap_or(area.x);

    let ground = Area::new(left, area.y, width, PEAK_LABEL_HEIGHT);
    figure.add(Shape::circle((x, top), 2).fill(Colour::INK));

    figure.add(text.at(left + PEAK_LABEL_PADDING, ground.centre_y()).class("peak-lag"));
}
