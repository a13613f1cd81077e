//! An incident as its logs show it: a lane per consumer, with generations and evidence.

use orrery_diagnose::{Diagnosis, Report, Role, TimelineEntry};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;

use super::draw::{Area, Colour, Line, Shape, Text, px, scaled};
use super::legend::legend;
use super::{Figure, Frame, Subject};
use crate::keys;

const LANES_MAX: usize = 8;
const LANE_HEIGHT: i32 = 44;
const BAND_HEIGHT: i32 = 18;
const INSET: i32 = 14;
const AXIS_HEIGHT: i32 = 28;
const OVERHANG: i32 = 8;
const BADGE_PITCH: i32 = 19;
const BADGE_LIFT: i32 = 11;
const BADGE_RADIUS: i32 = 9;

/// Draws the events of a diagnosis' group. Its lines of evidence are numbered in their order.
///
/// `None` if fewer than two events are known.
#[must_use]
pub fn draw(frame: Frame, report: &Report, diagnosis: &Diagnosis) -> Option<Figure> {
    draw_timeline(frame, &report.timeline, diagnosis)
}

/// Like [`draw`], from a report's timeline alone.
#[doc(hidden)]
#[must_use]
pub fn draw_timeline(
    frame: Frame,
    timeline: &[TimelineEntry],
    diagnosis: &Diagnosis,
) -> Option<Figure> {
    let mut events: Vec<_> = timeline
        .iter()
        .filter(|event| event.group_id == diagnosis.group_id)
        .collect();
    let folded: Vec<_> = diagnosis
        .events
        .iter()
        .filter(|event| events.iter().all(|known| known.line != event.line))
        .collect();
    events.extend(folded);
    events.sort_by_key(|event| event.at);
    let [first, .., last] = *events else {
        return None;
    };
    let number = |event: &TimelineEntry| {
        diagnosis
            .evidence
            .iter()
            .position(|line| *line == event.line)
            .map(|at| at + 1)
    };
    let (lanes, omitted) = lanes(&events);
    let label = |lane: &Lane<'_>| Text::new(lane.label(frame, &lanes)).bold();
    let widest = lanes.iter().map(|lane| label(lane).width()).max();
    let label_width = widest.unwrap_or_default().min(frame.width / 3);
    let plot = Area::new(
        INSET + label_width + 14,
        10,
        frame.width - 2 * INSET - label_width - 24,
        LANE_HEIGHT * px(lanes.len()),
    );
    let is_timed = last.at > first.at;
    let x = |index: usize, event: &TimelineEntry| {
        if is_timed {
            let elapsed = event.at.abs_diff(first.at);
            plot.x + scaled(elapsed, last.at.abs_diff(first.at), plot.width)
        } else {
            plot.x + scaled(u64_of(index), u64_of(events.len() - 1), plot.width)
        }
    };
    let mut figure = Figure::new(
        Subject::Picture,
        Area::new(0, 0, frame.width, plot.bottom() + AXIS_HEIGHT),
    );
    for (row, lane) in lanes.iter().enumerate() {
        let band = Area::new(
            plot.x,
            plot.y + px(row + 1) * LANE_HEIGHT - BAND_HEIGHT - 4,
            plot.width,
            BAND_HEIGHT,
        );
        figure.add(label(lane).fit(label_width).at(INSET, band.centre_y()));
        figure.add(
            Line::straight((band.x, band.centre_y()), (band.right(), band.centre_y()))
                .style(Colour::LINE, 1)
                .shape(),
        );
        let in_lane = events
            .iter()
            .enumerate()
            .filter(|(_, event)| Lane::of(event, &events) == *lane);
        let in_lane: Vec<_> = in_lane
            .map(|(index, event)| (x(index, event), *event))
            .collect();
        draw_generations(frame, &in_lane, band, Colour::owner(row), &mut figure);
        draw_marks(&in_lane, band, &number, &mut figure);
    }
    let clock = |event: &TimelineEntry| {
        let time = event.line.time.as_deref().filter(|_| is_timed)?;
        let is_long = last.at - first.at > 12 * 3_600_000;
        Some(
            Text::new(time.get(
                time.len().saturating_sub(if is_long { 18 } else { 12 })
                    ..time.len().saturating_sub(4),
            )?)
            .dim(),
        )
    };
    let clock_y = plot.bottom() + 12;
    if let Some(start) = events.iter().find_map(|event| clock(event)) {
        figure.add(start.at(plot.x, clock_y));
    }
    if let Some(end) = events.iter().rev().find_map(|event| clock(event)) {
        figure.add(end.right().at(plot.right(), clock_y));
    }
    let mut notes = vec![frame.say(keys::FIGURE_LOG_LEGEND)];
    if !is_timed {
        notes.push(frame.say(keys::FIGURE_LOG_UNTIMED));
    }
    if omitted > 0 {
        notes.push(frame.say(Message::new(keys::FIGURE_LOG_MORE).with("count", u64_of(omitted))));
    }
    let legend = legend(
        frame,
        figure.area.bottom() + 2,
        &[],
        super::Mark::symbol,
        &notes,
    );
    figure.description = frame.say(
        Message::new(keys::FIGURE_LOG)
            .with("lanes", u64_of(lanes.len()))
            .with("count", u64_of(events.len())),
    );
    let area = Area::new(0, 0, frame.width, legend.area.bottom());
    Some(Figure {
        shapes: vec![Shape::panel(figure.area)],
        parts: vec![figure, legend],
        ..Figure::new(Subject::Picture, area)
    })
}

/// A consumer, or the brokers.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Lane<'e> {
    consumer: Option<&'e str>,
    /// The file and the pod that have the consumer's own lines.
    writer: Option<(&'e str, (u32, u64))>,
}

impl<'e> Lane<'e> {
    /// A broker's line is on the lane of the consumer that it names, unless several have that name.
    fn of(event: &'e TimelineEntry, events: &[&'e TimelineEntry]) -> Self {
        let writer = |event: &'e TimelineEntry| Some((event.line.file.as_str(), event.writer?));
        let only_writer = || {
            let named = events
                .iter()
                .filter(|other| other.consumer == event.consumer);
            let mut writers = named.filter_map(|other| writer(other));
            writers
                .next()
                .filter(|first| writers.all(|other| other == *first))
        };
        Self {
            consumer: event.consumer.as_deref(),
            writer: writer(event).or_else(only_writer),
        }
    }

    /// Consumers with one name are labelled by their files, or else numbered.
    fn label(&self, frame: Frame, lanes: &[Self]) -> String {
        let name = match self.consumer {
            None => frame.say(keys::FIGURE_LOG_BROKERS),
            Some("") => frame.say(keys::FIGURE_LOG_CONSUMER),
            Some(name) => shown(name),
        };
        let file = |lane: &Self| {
            lane.writer
                .map(|(path, _)| path.rsplit(['/', '\\']).next().unwrap_or(path))
        };
        let namesakes: Vec<_> = lanes
            .iter()
            .filter(|lane| lane.consumer == self.consumer && lane.writer.is_some())
            .collect();
        let position = namesakes.iter().position(|lane| *lane == self);
        let (Some(index), Some(file_name), 2..) = (position, file(self), namesakes.len()) else {
            return name;
        };
        let in_file = namesakes.iter().filter(|lane| file(lane) == file(self));
        if in_file.count() == 1 {
            shown(file_name)
        } else {
            format!("#{} {name}", index + 1)
        }
    }
}

/// The consumers with the most important events, then the brokers, and how many are left out.
fn lanes<'e>(events: &[&'e TimelineEntry]) -> (Vec<Lane<'e>>, usize) {
    let mut by_role = events.to_vec();
    by_role.sort_by_key(|event| event.role);
    let mut lanes = Vec::new();
    for event in by_role {
        let lane = Lane::of(event, events);
        if !lanes.contains(&lane) {
            lanes.push(lane);
        }
    }
    let omitted = lanes.len().saturating_sub(LANES_MAX);
    lanes.truncate(LANES_MAX);
    lanes.sort_by_key(|lane| lane.consumer.is_none());
    (lanes, omitted)
}

/// A band lasts from a join until the next, or until the consumer is no longer a member.
fn draw_generations(
    frame: Frame,
    events: &[(i32, &TimelineEntry)],
    band: Area,
    colour: Colour,
    figure: &mut Figure,
) {
    let mut changes: Vec<_> = events
        .iter()
        .filter(|(_, event)| event.generation.is_some() || event.ends_membership)
        .collect();
    changes.dedup_by_key(|(_, event)| event.generation);
    let ends = changes
        .iter()
        .skip(1)
        .map(|(x, _)| *x)
        .chain([band.right() + OVERHANG]);
    for ((x, event), end) in changes.iter().zip(ends) {
        let Some(generation) = event.generation else {
            continue;
        };
        let area = Area::new(*x, band.y, (end - x - 2).max(1), band.height);
        figure.add(Shape::rect(area, 3).fill(colour).class("generation"));
        let labels = [
            frame.say(Message::new(keys::FIGURE_GENERATION).with("number", generation.to_string())),
            generation.to_string(),
        ];
        let label = labels
            .into_iter()
            .map(Text::new)
            .find(|text| text.width() + 8 <= area.width);
        if let Some(text) = label {
            figure.add(text.at(area.x + 4, area.centre_y()));
        }
    }
}

fn draw_marks(
    events: &[(i32, &TimelineEntry)],
    band: Area,
    number: &dyn Fn(&TimelineEntry) -> Option<usize>,
    figure: &mut Figure,
) {
    let y = band.y - BADGE_LIFT;
    for (x, event) in events
        .iter()
        .filter(|(_, event)| event.role < Role::Harmless && number(event).is_none())
    {
        let colour = if event.role == Role::Cause {
            Colour::ERROR_LINE
        } else {
            Colour::WARNING
        };
        figure.add(
            Shape::icon((*x, band.y), "M0 0l-4 -7h8z")
                .fill(colour)
                .class("symptom"),
        );
    }
    // Numbers that would overlap move to the right, or to the left at the end of the axis.
    let numbered: Vec<_> = events
        .iter()
        .filter_map(|(x, event)| Some((*x, number(event)?)))
        .collect();
    let mut free = i32::MIN;
    for (index, (x, number)) in numbered.iter().enumerate() {
        let centre = (*x)
            .max(free)
            .min(band.right() + OVERHANG - BADGE_PITCH * px(numbered.len() - 1 - index));
        free = centre + BADGE_PITCH;
        figure.add(
            Line::straight((centre, y + 8), (*x, band.y + 3))
                .style(Colour::ERROR_LINE, 2)
                .shape(),
        );
        let badge = Shape::circle((centre, y), BADGE_RADIUS)
            .fill(Colour::ERROR_SOFT)
            .stroke(Colour::ERROR_LINE, 1);
        figure.add(badge.class("evidence"));
        figure.add(
            Text::new(number.to_string())
                .bold()
                .colour(Colour::ERROR)
                .centred()
                .at(centre, y),
        );
    }
}
