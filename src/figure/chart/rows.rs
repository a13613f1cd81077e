//! One row per partition, or their number where rows would be too thin.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::sync::Arc;

use orrery_analysis::ownership::{Consumption, Interval, Ownership};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;

use super::{Axis, Track};
use crate::draw::{Area, Colour, Shape, Text, px, scaled, slots};
use crate::keys;
use crate::{Figure, Frame, Mark};

const ROW_HEIGHT_MIN: i32 = 3;
/// A lower row has no text.
const LABELLED_HEIGHT: i32 = 14;
const TAG_HEIGHT: i32 = 20;
const COUNT_HEIGHT: i32 = 80;
/// A chart with more intervals plots their number too.
const INTERVALS_MAX: usize = 6_000;

type Filter = fn(Consumption) -> bool;

/// The consumers of all runs. Each has the colour of its position in every run.
pub(super) fn colour_order(tracks: &[Track]) -> Vec<Arc<str>> {
    let mut all: Vec<_> = tracks
        .iter()
        .flat_map(|track| track.ownership.consumers.iter().cloned())
        .collect();
    crate::group::sort_for_colours(&mut all);
    all
}

/// The height of all rows, within `room` where they stay legible.
pub(super) fn height(rows: usize, room: i32, is_alone: bool) -> i32 {
    let least = match rows {
        0..=6 if is_alone => LABELLED_HEIGHT,
        0..=12 => 6,
        13..=48 => ROW_HEIGHT_MIN,
        _ => 0,
    };
    match (room / px(rows).max(1)).clamp(least, 24) {
        each @ ROW_HEIGHT_MIN.. => each * px(rows).max(1),
        _ => COUNT_HEIGHT,
    }
}

/// Whether rows of this total height show their consumer's name, or have no colour to explain.
pub(super) fn are_labelled(rows: usize, height: i32) -> bool {
    !(ROW_HEIGHT_MIN..LABELLED_HEIGHT).contains(&(height / px(rows).max(1)))
}

/// Draws a consumer's name on its colour, and returns the area.
pub(super) fn tag(text: Text, colour: usize, (x, y): (i32, i32), figure: &mut Figure) -> Area {
    let area = Area::new(x, y, text.width() + 10, TAG_HEIGHT);
    figure.add(
        Shape::rect(area, 4)
            .fill(Colour::owner(colour))
            .stroke(Colour::owner_line(colour), 1),
    );
    figure.add(text.at(x + 5, area.centre_y()));
    area
}

/// Names as many consumers as fit on one line, and returns its height.
pub(super) fn colour_key(frame: Frame, consumers: &[Arc<str>], y: i32, figure: &mut Figure) -> i32 {
    let mut x = 0;
    for (colour, id) in consumers.iter().enumerate() {
        let text = Text::name(id).fit(frame.width / 2);
        if x + text.width() + 10 > frame.width {
            break;
        }
        x = tag(text, colour, (x, y + 2), figure).right() + 6;
    }
    TAG_HEIGHT + 4
}

/// The room that the longest name of a partition needs.
pub(super) fn label_width(tracks: &[Track]) -> i32 {
    let rows = tracks.iter().flat_map(|track| &track.ownership.rows);
    let names = rows
        .map(|row| &row.partition)
        .map(|own| format!("{}/{}", own.topic, own.partition));
    names
        .max_by_key(String::len)
        .map_or(0, |name| Text::name(&name).width() + 16)
}

pub(super) fn draw(
    frame: Frame,
    ownership: &Ownership,
    colours: &[Arc<str>],
    axis: &Axis,
    (plot, label_width): (Area, i32),
    figure: &mut Figure,
) {
    let rows: Vec<_> = ownership
        .rows
        .iter()
        .map(|row| ownership.intervals(row))
        .collect();
    let each = (plot.height / px(rows.len()).max(1)).min(24);
    if each < ROW_HEIGHT_MIN || rows.iter().map(Vec::len).sum::<usize>() > INTERVALS_MAX {
        return draw_count(frame, &rows, axis, (plot, label_width), figure);
    }
    let name = |consumer: usize| ownership.consumers.get(consumer).map_or("", |id| &**id);
    let colour = |consumer| {
        Colour::owner(
            colours
                .iter()
                .position(|id| **id == *name(consumer))
                .unwrap_or_default(),
        )
    };
    let mut labelled = BTreeSet::new();
    let (mut on_top, mut revocations, mut last_label) = (Vec::new(), String::new(), i32::MIN);
    for (index, (row, intervals)) in ownership.rows.iter().zip(&rows).enumerate() {
        let (y, partition) = (plot.y + px(index) * each, &row.partition);
        if y >= last_label.saturating_add(LABELLED_HEIGHT)
            && (each >= LABELLED_HEIGHT || y + 12 < plot.bottom())
        {
            let text = match label_width > 60 {
                true => Text::name(&format!("{}/{}", partition.topic, partition.partition)),
                false => Text::new(partition.partition.to_string()),
            };
            figure.add(
                text.dim()
                    .right()
                    .fit(label_width)
                    .at(plot.x - 6, y + each / 2),
            );
            last_label = y + if each < LABELLED_HEIGHT { 8 } else { 0 };
        }
        for at in ownership.revocations(row) {
            let _ = write!(revocations, "M{} {y}h1v{each}h-1z", axis.x(at) - 1);
            // The phases of a rebalance that takes no time have a width on the timeline.
            let gap = Area::new(
                axis.first_x(at),
                y,
                axis.x(at) - axis.first_x(at),
                each - i32::from(each > 5),
            );
            let takes_no_time = is_instant(intervals, at);
            let shape = Shape::rect(gap, 0).class("instant");
            on_top.extend((gap.width > 0).then(|| {
                match takes_no_time {
                    true => shape
                        .fill(Colour::SURFACE)
                        .stroke(Colour::OUTLINE, 1)
                        .dashed(),
                    false => Mark::Unconsumed.paint(shape),
                }
            }));
            let text = Text::new("0 ms").bold().centred();
            if each >= LABELLED_HEIGHT
                && text.width() + 8 <= gap.width
                && takes_no_time
                && labelled.insert(at)
            {
                on_top.push(text.at(gap.centre_x(), gap.centre_y()));
            }
        }
        let mut named = None;
        for Interval {
            start,
            end,
            consumption,
        } in intervals
        {
            let area = axis.strip((*start, *end), y, each - i32::from(each > 5));
            let shape = Shape::rect(area, 0);
            match *consumption {
                Consumption::Deleted => {}
                Consumption::Starting => figure.add(shape.fill(Colour::SUNKEN)),
                Consumption::Unconsumed if area.width < 4 => {
                    on_top.push(shape.fill(Colour::ERROR_LINE).class("gap"))
                }
                Consumption::Unconsumed => on_top.push(Mark::Unconsumed.paint(shape).class("gap")),
                Consumption::Duplicate(..) => {
                    on_top.push(Mark::Duplicate.paint(shape).class("duplicate"))
                }
                Consumption::Stalled(owner) => {
                    figure.add(shape.clone().fill(colour(owner)));
                    on_top.push(Mark::NotProcessed.paint(shape).class("stalled"));
                }
                Consumption::Consumed(owner) => {
                    figure.add(shape.fill(colour(owner)));
                    let text = (each >= LABELLED_HEIGHT && named != Some(owner))
                        .then(|| Text::name(name(owner)));
                    if let Some(text) = text.filter(|text| text.width() + 10 <= area.width) {
                        figure.add(text.at(area.x + 5, area.centre_y()));
                        named = Some(owner);
                    }
                }
            }
        }
    }
    figure.shapes.extend(on_top);
    figure.shapes.extend(
        (!revocations.is_empty())
            .then(|| Shape::path(revocations).fill(Colour::INK).class("revoked")),
    );
}

/// Whether a partition that was revoked at a time had an owner again at once.
pub(super) fn is_instant(intervals: &[Interval], at: Millis) -> bool {
    let next = intervals.get(intervals.partition_point(|interval| interval.end <= at));
    next.is_some_and(|next| {
        matches!(
            next.consumption,
            Consumption::Consumed(_) | Consumption::Stalled(_)
        )
    })
}

/// For each column of pixels, how many partitions are unconsumed at some time in it.
fn draw_count(
    frame: Frame,
    rows: &[Vec<Interval>],
    axis: &Axis,
    (plot, label_width): (Area, i32),
    figure: &mut Figure,
) {
    let layers: [(Mark, Filter); 3] = [
        (Mark::NotProcessed, |consumption| {
            matches!(consumption, Consumption::Stalled(_))
        }),
        (Mark::Duplicate, |consumption| {
            matches!(consumption, Consumption::Duplicate(..))
        }),
        (Mark::Unconsumed, |consumption| {
            consumption == Consumption::Unconsumed
        }),
    ];
    let counts = layers.map(|(mark, is_counted)| (mark, count_by_column(rows, axis, is_counted)));
    let peak = counts
        .iter()
        .flat_map(|(_, counts)| counts)
        .copied()
        .max()
        .unwrap_or_default();
    figure.add(Shape::rect(plot, 0).fill(Colour::RAISED));
    for (mark, counts) in counts
        .iter()
        .filter(|(_, counts)| counts.iter().any(|count| *count > 0))
    {
        let mut data = format!("M{} {}", plot.x, plot.bottom());
        for run in counts.chunk_by(u64::eq) {
            let count = run.first().copied().unwrap_or_default();
            let height = scaled(count, peak, plot.height - 20).max((count > 0).into());
            let _ = write!(data, "V{}h{}", plot.bottom() - height, run.len());
        }
        figure.add(
            mark.paint(Shape::path(format!("{data}V{}z", plot.bottom())))
                .class("count"),
        );
    }
    let caption = Message::new(keys::FIGURE_COUNT_PLOT)
        .with("peak", peak)
        .with("count", u64_of(rows.len()));
    figure.add(
        Text::new(frame.say(caption))
            .dim()
            .wrap(plot.width - 12, 1)
            .at(plot.x + 6, plot.y + 10),
    );
    figure.add(
        Text::new(peak.to_string())
            .dim()
            .right()
            .fit(label_width)
            .at(plot.x - 6, plot.y + 20),
    );
}

fn count_by_column(rows: &[Vec<Interval>], axis: &Axis, is_counted: Filter) -> Vec<u64> {
    let mut counts = vec![0; slots(axis.width, 1) + 1];
    for row in rows {
        let mut next = 0;
        for interval in row
            .iter()
            .filter(|interval| is_counted(interval.consumption))
        {
            let strip = axis.strip((interval.start, interval.end), 0, 0);
            let (first, end) = (
                slots(strip.x - axis.left, 1).max(next),
                slots(strip.right() - axis.left, 1),
            );
            counts
                .iter_mut()
                .take(end)
                .skip(first)
                .for_each(|count| *count += 1);
            next = next.max(end);
        }
    }
    counts
}
