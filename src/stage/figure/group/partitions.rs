//! A row per partition with its owner and its lag, and lines to its consumers.

use orrery_measure::ownership::{Consumption, Interval};
use orrery_model::base::cast::u64_of;
use orrery_model::base::duration;
use orrery_model::base::messages::{Key, Message, grouped};
use orrery_model::base::names::shown;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_scenario::walkthrough::Part;
use orrery_session::view::inspect::Activity;

use super::layout::spread;
use super::state::{Member, PartitionState, Source};
use super::{Canvas, Pen, around};
use crate::draw::{Area, CHIP_RADIUS, Colour, LABEL_GAP, LABEL_RADIUS, Line, Shape, Text};
use crate::{Figure, Mark, Subject, keys};

/// A partition's row mentions a gap for this long after the gap has ended.
const RECENT_MS: Millis = 10_000;
const LAG_WIDTH_MIN: i32 = 30;
const BAR_HEIGHT_MIN: i32 = 28;
const BAR_HEIGHT_MAX: i32 = 56;
const TWO_LINE_BAR_HEIGHT: i32 = 38;
/// A shorter gap in a partition's consumption gets no outline and no duration.
const MARKED_GAP_MS_MIN: Millis = 100;
const BAR_INSET: i32 = 8;
const TARGET_GAP: i32 = 3;
/// The padding of the plate behind the names of several owners.
const PLATE_PADDING: i32 = 5;
const NOTE_GAP: i32 = 5;
/// In a bar with two lines, the note is this far below the middle.
const NOTE_DROP: i32 = 9;
/// In a bar with two lines, the owner is this far above the middle.
const OWNER_LIFT: i32 = 8;
const TARGET_WIDTH_PERCENT_MAX: i32 = 55;
const TARGET_EXTRA_WIDTH: i32 = 6;
/// The space between a partition's row and the line to its consumer.
const CONNECTOR_GAP: i32 = 7;
const CONNECTOR_OPACITY: u8 = 70;
const PLATE_EXTRA_WIDTH: i32 = 2 * PLATE_PADDING;

/// A partition with what its history adds.
struct Row<'s> {
    state: &'s PartitionState,
    lag: Option<u64>,
    /// For how long it has been unconsumed, or was if it has an owner again.
    gap: Option<Millis>,
    /// Whether that gap goes on, and so has no duration.
    is_open: bool,
    /// Whether it lacks an owner only for an instant, or until the group's first assignment.
    is_awaited: bool,
}

pub(super) fn draw(
    canvas: &Canvas<'_>,
    area: Area,
    cards: &[(&Member, Area)],
    figure: &mut Figure,
) {
    let (state, pen) = (canvas.state, canvas.pen);
    let mut rows = rows(canvas);
    if cards.iter().any(|(_, card)| card.x == area.x) {
        rows.order_by_key(|row| !row.state.has_problem() && row.gap.is_none());
    }
    let topic = state.partitions.first().map(|first| &first.partition.topic);
    let topic = topic.filter(|first| rows.iter().all(|row| row.state.partition.topic == **first));
    let label = |row: &Row<'_>| {
        let partition = &row.state.partition;
        let text = match topic {
            Some(_) => pen.text(partition.partition.to_string()),
            None => pen.name(&format!("{}/{}", partition.topic, partition.partition)),
        };
        text.dim().fit(area.width / 3)
    };
    let lag = |row: &Row<'_>| {
        let unknown = state.is_described().then(|| "?".to_owned());
        Some(pen.text(row.lag.map(grouped).or(unknown)?).bold())
    };
    let indent =
        rows.iter().map(|row| label(row).width()).max().unwrap_or_default() + pen.px(LABEL_GAP);
    let widest = rows.iter().filter_map(lag).map(|text| text.width()).max();
    let lag_width = widest.map_or(0, |width| width.max(pen.px(LAG_WIDTH_MIN)) + pen.px(LABEL_GAP));
    let (x, y) = canvas.heading(keys::FIGURE_PARTITIONS, area, figure);
    let room = area.right() - lag_width - x;
    if let Some(topic) = topic {
        figure.add(pen.name(topic).dim().fit(room).at(x, y));
    }
    if widest.is_some() {
        let heading = pen.say(keys::FIGURE_LAG).dim().right();
        figure.add(heading.at(area.right(), y));
    }
    let (others, troubled) = state.other_partitions;
    let (places, rest) = spread(pen, area, (rows.len(), others > 0), |pitch| {
        (pitch * 2 / 3).clamp(pen.px(BAR_HEIGHT_MIN), pen.px(BAR_HEIGHT_MAX))
    });
    for (row, place) in rows.iter().zip(places.iter().copied()) {
        let (partition, y) = (row.state, place.centre_y());
        let mut part = Figure::new(Subject::Picture, place);
        part.add(label(row).at(place.x, y));
        let width = place.width - indent - lag_width;
        let bar = Area::new(place.x + indent, place.y, width, place.height);
        let mut words = draw_bar(canvas, row, bar, &mut part);
        if state.is_described() {
            let unknown = || pen.frame.say(keys::FIGURE_NO_COMMIT);
            let lag = partition.lag.map_or_else(unknown, grouped);
            words += &format!(", {} {lag}", pen.frame.say(keys::FIGURE_LAG));
        }
        let id = &partition.partition;
        part.description = format!("{}/{}: {words}", shown(&id.topic), id.partition);
        let is_growing =
            (partition.is_stalled || is_unconsumed(canvas, partition)) && row.lag > Some(0);
        let ink = if is_growing { Colour::ERROR } else { Colour::DIM };
        if let Some(text) = lag(row) {
            let text = text.bold_if(is_growing).colour(ink).right();
            part.add(text.at(place.right(), y));
        }
        figure.parts.push(part);
    }
    for (row, place) in rows.iter().zip(places) {
        connect(canvas, row.state, place, cards, figure);
    }
    let message = match others {
        0 if !rows.is_empty() => return,
        0 if state.is_described() => keys::FIGURE_NOT_SHOWN.into(),
        0 => keys::FIGURE_NO_PARTITIONS.into(),
        _ => Message::new(keys::FIGURE_MORE_PARTITIONS)
            .with("count", u64_of(others))
            .with("troubled", u64_of(troubled)),
    };
    figure.add(pen.say(message).dim().at(area.x, rest));
}

fn rows<'s>(canvas: &Canvas<'s>) -> Vec<Row<'s>> {
    let (state, options) = (canvas.state, canvas.options);
    let (ownership, now, has_lag) = (options.ownership, options.now, state.shows(Part::Lag));
    let row = |state: &'s PartitionState| {
        let history = ownership.rows.iter().find(|row| row.partition == state.partition);
        let simulated = history.filter(|_| has_lag && ownership.observed.is_none());
        let lag = simulated.map(|row| ownership.backlog(row, options.workload, now).lag);
        let is_gap = |interval: &Interval| {
            interval.consumption == Consumption::Unconsumed && interval.start <= now
        };
        let last = history.and_then(|row| ownership.intervals(row).into_iter().rfind(is_gap));
        let last = last.filter(|last| {
            if state.owners.is_empty() {
                now <= last.end
            } else {
                (last.end..last.end + RECENT_MS).contains(&now) && !state.has_problem() && has_lag
            }
        });
        Row {
            state,
            lag: state.lag.or(lag),

            gap: last.map(|last| now.min(last.end) - last.start),
            is_open: last.zip(history).is_some_and(|(last, row)| {
                // A slide rests in a gap's last millisecond.
                now + 1 < last.end || (last.end == ownership.end && row.is_waiting())
            }),
            is_awaited: history.is_some() && last.is_none() && now < ownership.end,
        }
    };
    let mut rows = Vec::from_iter(state.partitions.iter().map(row));
    // A rebalance may pause all partitions, which would hide the ones that were harmed.
    let longest = rows.iter().filter_map(|row| row.gap).max().unwrap_or_default();

    for row in &mut rows {
        row.gap = row.gap.filter(|gap| row.state.owners.is_empty() || *gap >= longest / 2);
    }
    rows
}

fn is_unconsumed(canvas: &Canvas<'_>, partition: &PartitionState) -> bool {
    let source = &canvas.state.source;
    partition.owners.is_empty() && !matches!(source, Source::Described { shows_owners: false, .. })
}

/// Returns who consumes the partition, in words.
fn draw_bar(canvas: &Canvas<'_>, row: &Row<'_>, bar: Area, part: &mut Figure) -> String {
    let (pen, partition) = (canvas.pen, row.state);
    let (shape, margin) = (Shape::rect(bar, pen.px(CHIP_RADIUS)), pen.px(BAR_INSET));
    let owners = Vec::from_iter(partition.owners.iter().map(|id| shown(id))).join(" + ");
    let unconsumed = pen.say(Mark::Unconsumed.label()).bold();
    let (ground, text, short) = match partition.owners.as_slice() {
        [] if !is_unconsumed(canvas, partition) => {
            (shape.fill(Colour::RAISED), pen.say(keys::FIGURE_NOT_SHOWN).dim(), None)
        }
        [] if row.is_awaited => (
            shape.stroke(Colour::OUTLINE, 1).dashed(),
            pen.say(keys::GROUP_FIGURE_AWAITED).dim(),
            Some(keys::GROUP_FIGURE_NONE),
        ),
        [] => (
            shape.fill(Colour::ERROR_SOFT).stroke(Colour::ERROR_LINE, 1),
            unconsumed.colour(Colour::ERROR),
            Some(keys::GROUP_FIGURE_NONE),
        ),
        [only] => {
            let shape = shape.fill(Colour::owner(canvas.colour_of(only)));
            let shape = match row.gap {
                _ if partition.is_stalled => shape.stroke(Colour::WARNING_LINE, 2).dashed(),
                Some(MARKED_GAP_MS_MIN..) => shape.stroke(Colour::ERROR_LINE, 1),
                _ => shape,
            };
            (shape, pen.text(&owners), None)
        }
        _ => (
            Mark::Duplicate.paint(shape),
            pen.text(&owners).bold(),
            Some(keys::GROUP_FIGURE_SHARED),
        ),
    };
    part.add(ground);
    let (mut words, mut right) = (text.plain(), bar.right() - margin);
    if let Some(target) = &partition.target {
        words += &format!(" → {}", shown(target));
        right = draw_target(canvas, target, bar, part) - TARGET_GAP;
    }
    let (x, y) = (bar.x + margin, bar.centre_y());
    let others = canvas.state.members.iter().map(|member| &*member.id);
    let stacked = text.clone().wrap_after(" + ", right - x, 2);
    let text = match short.filter(|_| x + text.width() > right) {
        Some(_) if stacked.plain() == owners && stacked.height() < bar.height => stacked,
        Some(key) => pen.say(key).bold(),
        None => text.fit_among(right - x, others),
    };
    if partition.owners.len() > 1 {
        let plate = Area::new(
            x - PLATE_PADDING,
            y - text.height() / 2,
            text.width() + PLATE_EXTRA_WIDTH,
            text.height(),
        );
        part.add(Shape::rect(plate, LABEL_RADIUS).fill(Colour::SURFACE));
    }
    let notes = notes(pen, row);
    if let Some(note) = notes.first()
        && row.gap.is_some()
        && !partition.owners.is_empty()
    {
        words += &format!(", {}", note.plain());
    }

    let is_beside = |note: &&Text| x + text.width() + NOTE_GAP + note.width() <= right;
    let below = notes.first().filter(|note| {
        !is_beside(note)
            && bar.height >= pen.px(TWO_LINE_BAR_HEIGHT)
            && x + note.width() < bar.right()
    });
    if let Some(note) = below {
        part.add(note.clone().at(x, y + pen.px(NOTE_DROP)));
    } else if let Some(note) = notes.iter().find(is_beside) {
        part.add(note.clone().right().at(right, y));
    }
    let lift = if below.is_some() { pen.px(OWNER_LIFT) } else { 0 };
    part.add(around(text, x, y - lift));
    words
}

/// KIP-848: the member that is to get the partition. Returns its left edge.
fn draw_target(canvas: &Canvas<'_>, target: &str, bar: Area, part: &mut Figure) -> i32 {
    let (pen, colour) = (canvas.pen, canvas.colour_of(target));
    let text =
        pen.text(format!("→ {}", shown(target))).fit(bar.width * TARGET_WIDTH_PERCENT_MAX / 100);
    let width = text.width() + pen.px(TARGET_EXTRA_WIDTH);
    let chip = Area::new(bar.right() - width, bar.y, width, bar.height);
    let shape = Shape::rect(chip, pen.px(CHIP_RADIUS)).fill(Colour::owner(colour));
    part.add(shape.stroke(Colour::owner_line(colour), 1).dashes(3, 3).class("target"));
    part.add(text.centred().at(chip.centre_x(), chip.centre_y()));
    chip.x
}

/// What a bar says besides its owner, from the longest form to the shortest.
fn notes(pen: Pen, row: &Row<'_>) -> Vec<Text> {
    let gap = |key: Key, ms| {
        let seconds = duration::tenths(ms).trim_end_matches(".0").to_owned();
        let text = pen.say(Message::new(key).with("seconds", seconds));
        text.bold().colour(Colour::ERROR)
    };
    let forms = if row.state.owners.is_empty() {
        vec![keys::GROUP_FIGURE_GAP_NOW]
    } else {
        vec![keys::GROUP_FIGURE_GAP_PAST, keys::GROUP_FIGURE_GAP_SHORT]
    };
    let forms = forms.into_iter().chain([keys::FIGURE_DURATION]);
    match row.gap {
        Some(ms @ MARKED_GAP_MS_MIN..) if !row.is_open => forms.map(|key| gap(key, ms)).collect(),
        _ if row.state.is_stalled && row.state.owners.len() == 1 => {
            vec![pen.say(keys::GROUP_FIGURE_STALLED).bold().colour(Colour::WARNING)]
        }
        _ => Vec::new(),
    }
}

/// Joins a partition to the cards of its owners, if those are beside the partitions.
fn connect(
    canvas: &Canvas<'_>,
    partition: &PartitionState,
    place: Area,
    cards: &[(&Member, Area)],
    figure: &mut Figure,
) {
    let from = (place.right() + canvas.pen.px(CONNECTOR_GAP), place.centre_y());
    for (member, card) in cards.iter().filter(|(_, card)| card.x > from.0) {
        // The coordinator keeps the partitions of a member that has ended without leaving.
        let is_reserved =
            partition.assigned.as_ref() == Some(&member.id) && member.activity.has_ended();
        let (colour, class) = if partition.owners.contains(&member.id) {
            (Colour::owner_line(canvas.colour_of(&member.id)), "owner")
        } else if is_reserved && partition.owners.is_empty() {
            (Colour::ERROR_LINE, "reserved")
        } else {
            continue;
        };
        let line = Line::across(from, (card.x, card.centre_y())).style(colour, 1);
        let line = line.dashed_if(member.activity >= Activity::Stalled);
        figure.add(line.shape().opacity(CONNECTOR_OPACITY).class(class));
    }
}
