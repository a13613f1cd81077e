//! The words and numbers of a placement chart.

use orrery_model::base::cast::u64_of;
use orrery_model::base::duration;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::names::shown;
use orrery_session::Outage;

use super::rows::Rows;
use super::strokes::Kind;
use super::{TITLE_HEIGHT, Track, title_height};
use crate::draw::{Area, Colour, LINE_HEIGHT, Line, Shape, Text};
use crate::{Figure, Frame, keys};

const PADDING: i32 = 10;
/// The title gives way to the totals down to this width.
const TITLE_WIDTH_MIN: i32 = 70;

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
    let totals = Vec::from_iter(totals(track).into_iter().map(|totals| frame.say(totals)));
    figure.description = frame.say(
        Message::new(keys::PLACEMENT)
            .with("title", title.clone())
            .with("totals", totals.first().cloned().unwrap_or_default())
            .with("peaks", peaks.join(", ")),
    );
    let lines = title_height(frame) / LINE_HEIGHT;
    let needed = totals.first().map(Text::new).map_or(0, |totals| {
        PADDING
            + if lines > 1 {
                totals.width_on_two_lines()
            } else {
                totals.width()
            }
    });
    let title = Text::new(title)
        .bold()
        .wrap((plot.right() - PADDING - needed).max(TITLE_WIDTH_MIN), 1);
    let (mut x, top) = (
        PADDING + title.width() + PADDING,
        y - (title_height(frame) - TITLE_HEIGHT),
    );
    figure.add(title.at(PADDING, top));
    let room = plot.right() - x;
    let mut totals = totals
        .iter()
        .map(|totals| Text::new(totals).dim().wrap(room, 9));
    if let Some(totals) = totals.find(|totals| totals.height() <= lines * LINE_HEIGHT) {
        let width = totals.width();
        figure.add(totals.at(x, top).class("moves"));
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
}

fn row_name(frame: Frame, track: &Track, rows: &Rows, row: usize) -> String {
    match rows
        .only_lane(row)
        .map(|lane| track.placement.brokers.get(lane))
    {
        Some(Some(broker)) => shown(broker),
        Some(None) => frame.say(keys::PLACEMENT_UNPLACED),
        None => others(frame, rows.lanes(row).len()),
    }
}

pub(super) fn others(frame: Frame, count: usize) -> String {
    frame.say(Message::new(keys::PLACEMENT_OTHERS).with("count", u64_of(count)))
}

/// The moves and the longest outage of the whole run, if it has either, and then the moves alone.
fn totals(track: &Track) -> Vec<Message> {
    let (placement, states) = (&track.placement, 0..track.certain());
    let moves = placement.moves(states.clone());
    let outage = if track.is_timed {
        placement.longest_outage(states)
    } else {
        0
    };
    let count = Message::new(keys::FIGURE_MOVES).with("count", u64_of(moves));
    let forms = [
        (keys::PLACEMENT_TOTALS_OUTAGE, outage > 0),
        (keys::PLACEMENT_TOTALS, moves > 0),
    ];
    let forms = forms
        .into_iter()
        .filter(|(_, applies)| *applies && !track.is_live);
    forms
        .map(|(key, _)| {
            Message::new(key)
                .with("moves", vec![count.clone()])
                .with("seconds", duration::tenths(outage))
        })
        .collect()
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
    let mut outages = placement.outages().into_iter();
    let entries = [
        outages
            .any(|outage| outage.ms > 0 && outage.states.start < track.spans.len())
            .then(|| {
                (
                    Kind::Outage,
                    Text::new(frame.say(keys::PLACEMENT_NO_COORDINATOR)),
                )
            }),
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

/// How long each outage lasted, with the place at which it ended.
pub(super) fn outages(frame: Frame, track: &Track, rows: &Rows) -> Vec<(i32, [Shape; 2])> {
    let outages = track.placement.outages();
    outages
        .iter()
        .filter_map(|outage| outage_label(frame, track, rows, outage))
        .collect()
}

/// It is in the empty part of the row that follows the outage, and ends before the next move if it can.
fn outage_label(
    frame: Frame,
    track: &Track,
    rows: &Rows,
    outage: &Outage,
) -> Option<(i32, [Shape; 2])> {
    let row = rows.row_of(outage.lane);
    rows.only_lane(row)
        .filter(|_| track.is_timed && outage.ms > 0)?;
    let (end, left) = *track.spans.get(outage.states.end)?;
    let mut later = track
        .placement
        .states
        .iter()
        .zip(&track.spans)
        .skip(outage.states.end);
    let start = |(_, (start, _)): (_, &(i32, i32))| *start;
    let right = later
        .clone()
        .find(|(state, _)| state.count(outage.lane) > 0)
        .map_or(track.end, start);
    let next_move = later
        .find(|(state, (start, _))| state.moves > 0 && *start >= left && *start > end)
        .map_or(right, start);
    let seconds = duration::tenths(outage.ms);
    let texts = [
        keys::PLACEMENT_OUTAGE,
        keys::PLACEMENT_OUTAGE_SHORT,
        keys::PLACEMENT_OUTAGE_SHORTEST,
    ]
    .map(|key| {
        let message = Message::new(key)
            .with("count", u64_of(outage.groups))
            .with("seconds", seconds.clone());
        Text::new(frame.say(message)).bold().colour(Colour::ERROR)
    });
    let fits = |text: &&Text, right: i32| text.width() + 8 <= right - left;
    let text = texts
        .iter()
        .find(|text| fits(text, right.min(next_move)))
        .or_else(|| texts.last().filter(|text| fits(text, right)))?
        .clone();
    let ground = Area::new(left + 2, rows.centre(row) - 7, text.width() + 4, 14);
    Some((
        end,
        [
            Shape::rect(ground, 3).fill(Colour::SURFACE),
            text.at(ground.x + 2, ground.centre_y())
                .class("outage-time"),
        ],
    ))
}
