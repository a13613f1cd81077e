//! The curves of a group's lag, and of the part of it that is not yet processed.

use std::fmt::Write as _;

use orrery_analysis::ownership::Backlog;
use orrery_model::base::messages::{Key, Message, grouped};

use super::Track;
use crate::draw::{Area, Colour, LABEL_GAP, PADDING, Shape, Text, scaled};
use crate::timeline::TimeScale;
use crate::timeline::key::Entry;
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

fn unprocessed(shape: Shape) -> Shape {
    shape.fill(Colour::ERROR_SOFT).stroke(Colour::ERROR_LINE, 1)
}

fn uncommitted(shape: Shape) -> Shape {
    shape.fill(Colour::SUNKEN).stroke(Colour::HATCH, 1)
}

/// Names the parts of the lag that any run has.
pub(super) fn key(frame: Frame, tracks: &[Track]) -> impl Iterator<Item = Entry> {
    let entry = |is_shown: fn(&Backlog) -> bool, key: Key, paint: fn(Shape) -> Shape| {
        let mut samples = tracks.iter().flat_map(|track| &track.lag.samples);
        let symbol = move |centre| paint(Shape::icon(centre, "M-8 5l10 -10l6 10z"));
        samples
            .any(|(_, backlog)| is_shown(backlog))
            .then(|| Entry::new(Text::new(frame.say(key)), symbol))
    };
    let entries = [
        entry(
            |backlog| backlog.unprocessed > 0,
            keys::FIGURE_MARK_UNPROCESSED,
            unprocessed,
        ),
        entry(
            |backlog| backlog.lag > backlog.unprocessed,
            keys::FIGURE_MARK_UNCOMMITTED,
            uncommitted,
        ),
    ];
    entries.into_iter().flatten()
}

/// `most` is at the top of the area, and is the same for all runs. The label has this run's peak of unprocessed
/// records. That of the whole lag comes with a later commit, so it would depend on where the chart ends.
pub(super) fn draw(
    frame: Frame,
    track: &Track,
    most: u64,
    scale: &TimeScale,
    area: Area,
    figure: &mut Figure,
) {
    let lag = &track.lag;
    // What has piled up before the first gap comes from the start of the consumers.
    let first_gap = track.gaps().map(|gap| gap.start).min();
    let y = |value| area.bottom() - scaled(value, most, area.height - PEAK_LABEL_HEIGHT);
    // There is a shape for each stretch above 0, so that no outline runs along the axis.
    let curve = |value: fn(&Backlog) -> u64| {
        let points = Vec::from_iter(
            lag.samples
                .iter()
                .map(|(at, backlog)| (scale.x(*at), y(value(backlog)))),
        );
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
        Shape::path(data)
    };
    figure.add(uncommitted(curve(|backlog| backlog.lag)).class("lag"));
    figure.add(unprocessed(curve(|backlog| backlog.unprocessed)).class("unprocessed"));
    figure.add(Shape::rect(Area::new(area.x, area.bottom(), area.width, 1), 0).fill(Colour::HATCH));
    figure.add(name(frame).at(PADDING, area.bottom() - NAME_LIFT));
    let Some((at, peak)) = lag
        .samples
        .iter()
        .rev()
        .filter(|(at, _)| Some(*at) >= first_gap)
        .max_by_key(|(_, backlog)| backlog.unprocessed)
    else {
        return;
    };
    let text = Text::new(
        frame.say(Message::new(keys::FIGURE_PEAK_LAG).with("lag", grouped(peak.unprocessed))),
    )
    .bold();
    let (x, top, width) = (
        scale.x(*at),
        y(peak.unprocessed),
        text.width() + PEAK_LABEL_EXTRA_WIDTH,
    );
    let is_clear = |left: &i32| {
        let label = *left - BREAK_CLEARANCE..*left + width;
        area.x <= *left
            && left + width <= area.right()
            && (scale.compresses || !scale.gaps(area).any(|gap| label.contains(&gap.x)))
    };
    let left = [x + LABEL_GAP, x - LABEL_GAP - width]
        .into_iter()
        .find(is_clear)
        .unwrap_or(area.x);

    let ground = Area::new(left, area.y, width, PEAK_LABEL_HEIGHT);
    figure.add(Shape::circle((x, top), 2).fill(Colour::INK));

    figure.add(
        text.at(left + PEAK_LABEL_PADDING, ground.centre_y())
            .class("peak-lag"),
    );
}
