//! The words and numbers of a placement chart.

use orrery_model::base::cast::u64_of;
use orrery_model::base::duration;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::names::shown;
use orrery_session::Outage;

use super::rows::Rows;
use super::strokes::Kind;
use super::{TITLE_HEIGHT, Track};
use crate::draw::{Area, Colour, Line, Shape, Text};
use crate::{Figure, Frame, keys};

const PADDING: i32 = 10;

/// Whether there is a column for the present counts beside that of the peaks.
pub(super) const fn has_now(width: i32, plot: Area, count_width: i32) -> bool {
    width - plot.right() >= 2 * count_width
}

pub(super) fn draw(
    frame: Frame,
    track: &Track,
    rows: &Rows,
    (plot, count_width): (Area, i32),
    traced: Option<usize>,
    figure: &mut Figure,
) {
    let (y, right) = (plot.y - TITLE_HEIGHT / 2, frame.width - 6);
    let heading = |key| Text::new(frame.say(key)).dim().right();
    figure.add(heading(keys::PLACEMENT_PEAK).at(right, y));
    figure.shapes.extend(
        has_now(frame.width, plot, count_width)
            .then(|| heading(keys::PLACEMENT_NOW).at(plot.right() + count_width, y)),
    );
    let mut peaks = Vec::new();
    for row in 0..rows.len() {
        let (name, peak) = (
            row_name(frame, track, rows, row),
            grouped(u64_of(rows.peak_of(track, row, track.certain()))),
        );
        peaks.push(format!("{name}: {peak}"));
        let brokers = track.placement.brokers.iter().map(|id| &**id);
        let name = Text::new(name)
            .bold()
            .dim()
            .right()
            .fit_among(plot.x - 10, brokers);
        figure.add(name.at(plot.x - 6, rows.centre(row)));
        figure.add(
            Text::new(peak)
                .bold()
                .right()
                .at(right, rows.centre(row))
                .class("peak"),
        );
    }
    let title = track.title.clone().unwrap_or_else(|| {
        frame.say(if frame.width < 900 {
            keys::PLACEMENT_TITLE_SHORT
        } else {
            keys::PLACEMENT_TITLE
        })
    });
    let totals = totals(track)
        .map(|totals| frame.say(totals))
        .unwrap_or_default();
    figure.description = frame.say(
        Message::new(keys::PLACEMENT)
            .with("title", title.clone())
            .with("totals", totals.clone())
            .with("peaks", peaks.join(", ")),
    );
    let title = Text::new(title).bold().wrap(plot.right() - PADDING, 1);
    let mut x = PADDING + title.width() + PADDING;
    figure.add(title.at(PADDING, y));
    if !totals.is_empty() && plot.right() - x > 80 {
        let totals = Text::new(totals).dim().wrap(plot.right() - x, 1);
        let width = totals.width();
        figure.add(totals.at(x, y).class("moves"));
        x += width;
    }
    key(
        frame,
        track,
        rows,
        traced,
        Area::new(x + PADDING, y, plot.right() - x - 2 * PADDING, 0),
        figure,
    );
    for outage in track
        .placement
        .outages()
        .iter()
        .filter(|outage| outage.states.start < track.spans.len())
    {
        figure
            .shapes
            .extend(outage_label(frame, track, rows, outage));
    }
}

fn row_name(frame: Frame, track: &Track, rows: &Rows, row: usize) -> String {
    match rows
        .only_lane(row)
        .map(|lane| track.placement.brokers.get(lane))
    {
        Some(Some(broker)) => shown(broker),
        Some(None) => frame.say(keys::PLACEMENT_UNPLACED),
        None => frame
            .say(Message::new(keys::PLACEMENT_OTHERS).with("count", u64_of(rows.lanes(row).len()))),
    }
}

/// The moves and the longest outage of the whole run, if it has either.
fn totals(track: &Track) -> Option<Message> {
    let (placement, states) = (&track.placement, 0..track.certain());
    let moves = placement.moves(states.clone());
    let outage = if track.is_timed {
        placement.longest_outage(states)
    } else {
        0
    };
    let count = Message::new(keys::FIGURE_MOVES).with("count", u64_of(moves));
    let totals = Message::new(if outage > 0 {
        keys::PLACEMENT_TOTALS_OUTAGE
    } else {
        keys::PLACEMENT_TOTALS
    });
    ((moves > 0 || outage > 0) && !track.is_live).then(|| {
        totals
            .with("moves", vec![count])
            .with("seconds", duration::tenths(outage))
    })
}

/// As many entries of the legend as fit at the right of the room, the least obvious first.
fn key(
    frame: Frame,
    track: &Track,
    rows: &Rows,
    traced: Option<usize>,
    room: Area,
    figure: &mut Figure,
) {
    let placement = &track.placement;
    let stays = rows
        .line_pitch()
        .map_or(keys::PLACEMENT_BAND, |_| keys::PLACEMENT_LINE);
    let entries = [
        traced
            .and_then(|group| placement.groups.get(group))
            .map(|id| (Kind::Traced, Text::name(id).fit(140))),
        Some((Kind::Stays, Text::new(frame.say(stays)))),
        (placement.moves(0..track.spans.len()) > 0)
            .then(|| (Kind::Moves, Text::new(frame.say(keys::PLACEMENT_MOVE)))),
    ];
    let mut right = room.right();
    for (kind, text) in entries.into_iter().flatten() {
        let left = right - text.width() - 22;
        if left >= room.x {
            figure.add(
                Line::straight((left, room.y), (left + 17, room.y))
                    .style(kind.colour(), 3)
                    .shape(),
            );
            figure.add(text.dim().at(left + 22, room.y));
            right = left - PADDING;
        }
    }
}

/// Says how long an outage lasted, in the empty part of its row that follows it.
fn outage_label(frame: Frame, track: &Track, rows: &Rows, outage: &Outage) -> Option<Shape> {
    let row = rows.row_of(outage.lane);
    rows.only_lane(row)
        .filter(|_| track.is_timed && outage.ms > 0)?;
    let (_, left) = *track.spans.get(outage.states.end)?;
    let mut later = track
        .placement
        .states
        .iter()
        .zip(&track.spans)
        .skip(outage.states.end);
    let right = later
        .find(|(state, _)| state.count(outage.lane) > 0)
        .map_or(track.end, |(_, (start, _))| *start);
    let seconds = duration::tenths(outage.ms);
    let mut texts = [
        keys::PLACEMENT_OUTAGE,
        keys::PLACEMENT_OUTAGE_SHORT,
        keys::PLACEMENT_OUTAGE_SHORTEST,
    ]
    .into_iter()
    .map(|key| {
        let message = Message::new(key)
            .with("count", u64_of(outage.groups))
            .with("seconds", seconds.clone());
        Text::new(frame.say(message)).bold().colour(Colour::ERROR)
    });
    let text = texts.find(|text| text.width() + 4 <= right - left)?;
    Some(text.at(left + 2, rows.centre(row)).class("outage-time"))
}
