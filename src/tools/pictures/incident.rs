//! An incident as its logs show it: consumers and their partitions over time, with lettered evidence on the axis.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use orrery_diagnose::activity::{Activity, Basis, Lane, Period, State, Timer};
use orrery_diagnose::{Diagnosis, Report};
use orrery_figure::draw::{Area, Colour, Line, Shape, Text, px, scaled};
use orrery_figure::timeline::key::Entry;
use orrery_figure::timeline::{AXIS_HEIGHT, TimeScale, key};
use orrery_figure::{Figure, Frame, Subject};
use orrery_input::log::{DAY_MS, Signal, Timestamp};
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::base::duration::{approximate, seconds};
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::base::sort::Sort;

use crate::keys;

const LANES_MAX: usize = 5;
/// With more sets of partitions in all, each consumer has one row.
const PARTITION_ROWS_MAX: usize = 6;
const INSET: i32 = 16;
const ROW: i32 = 24;
const BADGE: i32 = 22;
const BADGE_PITCH: i32 = 30;
/// A narrower band shows only its outline, and so looks like a tick.
const BAND_MIN: i32 = 5;
/// The arrow of a fault whose end the log does not show.
const OPEN_END: i32 = 112;
/// With more lanes, none is split into rows of partitions.
const SPLIT_LANES_MAX: usize = 2;
/// The least time shown before and after the evidence, as far as the log reaches.
const MARGIN_MS_MIN: i64 = 10_000;
/// The margin if all evidence has the same timestamp.
const INSTANT_MARGIN_MS: i64 = 600_000;
/// The most periods of a lane that the figure's text description lists.
const DESCRIBED_PERIODS_MAX: usize = 20;
/// The room that a heading needs beside the consumer's name to list its partitions.
const PARTITIONS_WIDTH_MIN: i32 = 90;
/// The label of a shorter period omits its duration.
const STATED_DURATION_MS_MIN: i64 = 1_000;
/// Ticks at least this far apart (six hours) also show the date, if the log has one.
const DATED_STEP_MS_MIN: u64 = 21_600_000;
const MINUTE_MS: u64 = 60_000;
const LEGEND_HEIGHT_MAX: i32 = 400;
/// The width that the column of partitions needs besides their names.
const PARTITION_EXTRA_WIDTH: i32 = 12;
const TOP_MARGIN: i32 = 10;
const LABEL_MARGINS_WIDTH: i32 = 8;
const HEADING_GAP: i32 = 12;
const TIMER_LINES_MAX: usize = 3;
const TIMER_TEXT_Y: i32 = 8;
/// The height that a timer needs besides its text, which includes its bracket.
const TIMER_EXTRA_HEIGHT: i32 = 10;
const ROW_GAP: i32 = 4;
const PARTITION_GAP: i32 = 8;
/// If the bands leave more of a row uncovered, the legend explains the unknown state.
const UNCOVERED_WIDTH_MAX: i32 = 4;
const ARROWHEAD_LENGTH: i32 = 10;
const BADGE_GAP: i32 = 4;
/// The line to a badge ends this far above the badge's centre.
const BADGE_LINE_LIFT: i32 = 8;
const GAP_AFTER_AXIS: i32 = 10;
const REPEAT_MARK_INSET: i32 = 5;
const BOTTOM_MARGIN: i32 = 8;
const REPEAT_MARK_MARGINS_HEIGHT: i32 = 2 * REPEAT_MARK_INSET;

/// Draws the events of a diagnosis' group. Its lines of evidence have letters in their order.
///
/// `None` if fewer than two events are known.
#[must_use]
pub fn draw(frame: Frame, report: &Report, diagnosis: &Diagnosis) -> Option<Figure> {
    draw_activity(frame, &Activity::of_timeline(&report.timeline, diagnosis))
}

/// `None` if the lines show no state, or only one instant.
#[must_use]
pub fn draw_activity(frame: Frame, activity: &Activity) -> Option<Figure> {
    let (from, to) = window(activity)?;
    let mut lanes = Vec::from_iter(activity.lanes.iter().map(|lane| {
        let is_shown = |one: &&Period| one.to >= from && one.from <= to;
        (lane, Vec::from_iter(lane.periods.iter().filter(is_shown)))
    }));
    lanes.retain(|(_, periods)| periods.iter().any(|one| one.state != State::Unknown));
    lanes.order_by_cached_key(|(lane, periods)| {
        let worst = periods.iter().map(|one| one.state).max();
        let rank = (lane.has_timer, lane.name.is_none(), worst);
        (Reverse(rank), periods.first().map(|one| one.from))
    });
    let most = LANES_MAX - usize::from(activity.timer.is_some());
    let omitted = lanes.drain(most.min(lanes.len())..).count();
    lanes.order_by_key(|(lane, _)| lane.name.is_none());
    let named = Vec::from_iter(lanes.iter().flat_map(|(_, periods)| partitions(frame, periods)));
    let mut lists = lanes.iter().flat_map(|(_, periods)| periods).flat_map(|one| &one.partitions);
    let is_split = lists.all(|(count, names)| *count == names.len())
        && named.len() <= PARTITION_ROWS_MAX
        && lanes.len() <= SPLIT_LANES_MAX;
    let widths = named.iter().map(|(_, name)| Text::name(name).width() + PARTITION_EXTRA_WIDTH);
    let indent = widths.max().filter(|_| is_split).unwrap_or(0).min(frame.width / 4);
    let mut ends = lanes.iter().filter_map(|(_, periods)| periods.last());
    let is_open = frame.width > 5 * OPEN_END && ends.any(|last| last.state >= State::Failing);
    let right = frame.width - INSET - if is_open { OPEN_END } else { INSET };
    let midnight = from - from.rem_euclid(DAY_MS);
    let time = from.abs_diff(midnight)..to.abs_diff(midnight);
    let mut chart = Chart {
        frame,
        activity,
        scale: TimeScale::new(time, (INSET + indent, right), Vec::new()),
        midnight,
        y: TOP_MARGIN,
        figure: Figure::default(),
        rows: Vec::new(),
        states: BTreeMap::new(),
        ticks: BTreeSet::new(),
    };
    for (lane, periods) in &lanes {
        chart.heading(lane, periods, is_split);
        if let Some(timer) = activity.timer.filter(|_| lane.has_timer) {
            chart.timer(timer);
        }
        match partitions(frame, periods) {
            names if names.is_empty() || !is_split => chart.row(periods, None),
            names => names.iter().for_each(|name| chart.row(periods, Some(name))),
        }
    }
    chart.axis();
    if let [first, .., last] = activity.repeats[..]
        && activity.is_timed
        && (first < from || to < last)
    {
        chart.repeats(first, last);
    }
    (!lanes.is_empty()).then(|| chart.finish(omitted))
}

/// The evidence and its timer with some time around them, or else all lines.
fn window(activity: &Activity) -> Option<(i64, i64)> {
    let start = activity.timer.map(|timer| timer.expired_at.saturating_sub_unsigned(timer.ms));
    let marks = activity.evidence.iter().map(|(at, ..)| *at).chain(start);
    let periods = activity.lanes.iter().flat_map(|lane| &lane.periods);
    let all = periods.flat_map(|one| [one.from, one.to]).chain(marks.clone());
    let (first, last) = (all.clone().min()?, all.max()?);
    let (from, to) = marks.clone().min().zip(marks.max()).unwrap_or((first, last));
    let margin = ((to - from) / 4).max(if from < to { MARGIN_MS_MIN } else { INSTANT_MARGIN_MS });
    (first < last).then(|| (first.max(from - margin), last.min(to + margin)))
}

/// A row for each set of partitions that were always held together: one of them, and the row's name.
fn partitions<'p>(frame: Frame, periods: &[&'p Period]) -> Vec<(&'p String, String)> {
    let lists = || periods.iter().flat_map(|one| &one.partitions);
    let all = lists().flat_map(|(_, names)| names).into_set();
    let absences = |name| Vec::from_iter(lists().map(|(_, names)| !names.contains(name)));
    let sets = grouped(all.into_iter().map(|name| (absences(name), name)));
    let count =
        |count| frame.say(Message::new(keys::FIGURE_PARTITION_COUNT).with("count", u64_of(count)));
    let rows = sets.into_iter().filter_map(|(_, names): (_, Vec<_>)| {
        Some(match names[..] {
            [only] => (only, only.clone()),
            [one, other] => (one, format!("{one}, {other}")),
            _ => (*names.first()?, count(names.len())),
        })
    });
    rows.collect()
}

fn paint(state: State, shape: Shape) -> Shape {
    let outlined = |fill, line| shape.clone().fill(fill).stroke(line, 1);
    match state {
        State::Unknown => shape.stroke(Colour::HATCH, 1).dashes(3, 3),
        State::Member => shape.fill(Colour::owner(0)),
        State::Stable => shape.fill(Colour::owner(2)),
        State::Left | State::Empty => shape.fill(Colour::HATCH),
        State::Rebalancing => outlined(Colour::owner(3), Colour::owner_line(3)),
        State::Failing | State::NoCoordinator => {
            outlined(Colour::WARNING_SOFT, Colour::WARNING_LINE)
        }
        State::Out => outlined(Colour::ERROR_SOFT, Colour::ERROR_LINE),
    }
}

/// Draws from the top down.
struct Chart<'a> {
    frame: Frame,
    activity: &'a Activity,
    /// Its times count from `midnight`.
    scale: TimeScale,
    midnight: i64,
    y: i32,
    figure: Figure,
    /// The top of each row.
    rows: Vec<i32>,
    /// Whether each state that is drawn has a label. The others need the legend.
    states: BTreeMap<State, bool>,
    /// The faults that were too short for a band.
    ticks: BTreeSet<State>,
}

impl Chart<'_> {
    fn x(&self, at: i64) -> i32 {
        let ms = u64::try_from(at - self.midnight).unwrap_or(0);
        self.scale.x(ms.min(self.scale.time.end))
    }

    fn band(&self, from: i64, to: i64) -> Area {
        let left = self.x(from);
        Area::new(left, self.y, (self.x(to) - left).max(1), ROW)
    }

    fn word(&self, state: State) -> String {
        let word = Message::new(keys::FIGURE_LOG_STATE).with("state", <&str>::from(state));
        self.frame.say(word)
    }

    /// Writes the first text that fits between the lines of evidence, and returns whether one did.
    fn label(&mut self, area: Area, texts: &[String]) -> bool {
        let cuts = self.activity.evidence.iter().map(|(at, ..)| self.x(*at));
        let cuts = Vec::from_iter(cuts.map(|x| x.clamp(area.x, area.right())));
        let parts = [area.x].into_iter().chain(cuts.clone());
        let parts = parts.zip(cuts.into_iter().chain([area.right()]));
        let (left, right) = parts.max_by_key(|(left, right)| right - left).unwrap_or_default();
        let text = texts
            .iter()
            .map(Text::new)
            .find(|text| text.width() + LABEL_MARGINS_WIDTH <= right - left);
        let shape = text.map(|text| text.centred().at(left.midpoint(right), area.centre_y()));
        shape.map(|shape| self.figure.add(shape)).is_some()
    }

    /// Consumers with one name are told apart by their files.
    fn heading(&mut self, lane: &Lane, periods: &[&Period], is_split: bool) {
        let mut parts = vec![match lane.name.as_deref() {
            None => self.frame.say(keys::FIGURE_LOG_BROKERS),
            Some("") => self.frame.say(keys::FIGURE_LOG_CONSUMER),
            Some(name) => shown(name),
        }];
        let mut lanes = self.activity.lanes.iter();
        if lanes.any(|other| other.name == lane.name && other.file != lane.file) {
            parts.extend(lane.file.rsplit(['/', '\\']).next().map(shown));
        }
        let name = parts.join(" · ");
        let held = periods.iter().rev().find_map(|one| self.held(one));
        let states = periods.iter().take(DESCRIBED_PERIODS_MAX).map(|one| self.word(one.state));
        let mut told = Vec::from_iter(states.chain(held.clone()));
        told.dedup();
        self.figure.description += &format!("{name}: {}. ", told.join(", "));
        let room = self.frame.width - 2 * INSET;
        let name = Text::new(name).bold().fit(room);
        let (x, y) = (INSET + name.width() + HEADING_GAP, self.y + ROW / 2);
        if let Some(held) = held.filter(|_| {
            x < room - PARTITIONS_WIDTH_MIN
                && (!is_split || partitions(self.frame, periods).is_empty())
        }) {
            let text = self.frame.say(Message::new(keys::FIGURE_LOG_LAST).with("partitions", held));
            self.figure.add(Text::new(text).dim().wrap(room - x, 1).at(x, y));
        }
        self.figure.add(name.at(INSET, y).class("lane"));
        self.y += ROW;
    }

    fn held(&self, period: &Period) -> Option<String> {
        let (count, names) = period.partitions.as_ref()?;
        let number = Message::new(keys::FIGURE_PARTITION_COUNT);
        Some(match *count {
            1.. if *count == names.len() => names.join(", "),
            count => self.frame.say(number.with("count", u64_of(count))),
        })
    }

    /// The bracket and, unless its length is only a bound, the silence that it implies.
    fn timer(&mut self, timer: Timer) {
        let (frame, end, over) = (self.frame, timer.expired_at, timer.over_ms.unwrap_or(0));
        let say = |key, ms| Message::new(key).with("seconds", seconds(ms));
        let name = say(keys::FIGURE_LOG_TIMER, timer.ms).with("setting", timer.setting);
        let name = frame.say(name.with("basis", <&str>::from(timer.basis)));
        self.figure.description += &format!("{name}. ");
        let text = Text::new(name).dim().wrap(frame.width - 2 * INSET, TIMER_LINES_MAX);
        let top = self.y + TIMER_TEXT_Y;
        self.y += text.height() + TIMER_EXTRA_HEIGHT;
        let area = self.band(end.saturating_sub_unsigned(timer.ms), end);
        let left = (area.centre_x() - text.width() / 2).min(frame.width - INSET - text.width());
        self.figure.add(text.at(left.max(INSET), top));
        let bracket = Shape::path(format!("M{} {}v-6h{}v6", area.x, self.y - 2, area.width));
        self.figure.add(bracket.stroke(Colour::DIM, 1).class("timer"));
        if timer.basis == Basis::Bound {
            return;
        }
        let kind = match timer.signal {
            Signal::PollTimeout if over > 0 => "gap",
            Signal::PollTimeout => "poll",
            Signal::RejoinTimeout => "rejoin",
            _ => "heartbeat",
        };
        let text = say(keys::FIGURE_LOG_SILENCE, timer.ms + over).with("kind", kind);
        let start = end.saturating_sub_unsigned(timer.ms);
        let area = self.band(start, end.saturating_add_unsigned(over));
        self.figure.add(Shape::rect(area, 0).fill(Colour::WARNING_SOFT));
        self.label(area, &[frame.say(text)]);
        self.rows.push(self.y);
        self.y += ROW + ROW_GAP;
    }

    /// Worse states lie on top, so that none is lost in a pixel. An arrowhead continues the last one.
    fn row(&mut self, periods: &[&Period], partition: Option<&(&String, String)>) {
        let (left, right, y) = (self.scale.left, self.scale.right, self.y);
        let track = Shape::rect(Area::new(left, y + 1, right - left, ROW - 2), 0);
        self.figure.add(paint(State::Unknown, track));
        if let Some((_, name)) = partition {
            let name = Text::name(name).dim().fit(left - INSET - PARTITION_GAP);
            self.figure.add(name.at(INSET, y + ROW / 2).class("partition"));
        }
        let has = |one: &&&Period| match (partition, &one.partitions) {
            _ if one.state == State::Unknown => false,
            (Some((name, _)), Some((1.., names))) => names.contains(name),
            (Some(_), Some(_)) => one.state != State::Member,
            _ => true,
        };
        let mut bands = Vec::from_iter(
            periods.iter().filter(has).map(|one| (self.band(one.from, one.to), one)),
        );
        bands.order_by_key(|(_, one)| one.state);
        bands.dedup_by_key(|(area, one)| (*area, one.state));
        if bands.iter().map(|(area, _)| area.width).sum::<i32>()
            < right - left - UNCOVERED_WIDTH_MAX
        {
            self.states.insert(State::Unknown, false);
        }
        let mut labelled = BTreeSet::new();
        for (area, one) in bands {
            let shape = paint(one.state, Shape::rect(area, 0));
            self.figure.add(shape.class(one.state.into()));
            if area.width < BAND_MIN && one.state >= State::Failing {
                self.ticks.insert(one.state);
                continue;
            }
            let word = self.word(one.state);
            let time = self.frame.say(approximate(one.to.abs_diff(one.from)));
            let full = match one.state {
                State::Member if partition.is_some() && one.partitions.is_some() => {
                    self.frame.say(keys::FIGURE_LOG_ASSIGNED)
                }
                State::Member => self.held(one).unwrap_or_else(|| word.clone()),
                State::Out if partition.is_some() => self.frame.say(keys::FIGURE_LOG_LOST),
                State::Stable => word.clone(),
                _ if self.activity.is_timed && one.to - one.from >= STATED_DURATION_MS_MIN => {
                    format!("{word}, {time}")
                }
                _ => word.clone(),
            };
            let has_label = labelled.contains(&full) || self.label(area, &[full.clone(), word]);
            labelled.extend(has_label.then_some(full));
            *self.states.entry(one.state).or_default() |= has_label;
        }
        if let Some(last) = periods.last().filter(has) {
            let (x, is_fault) = (self.x(last.to), last.state >= State::Failing);
            let length = if is_fault { OPEN_END } else { INSET };
            let shaft = length.min(self.frame.width - INSET - x) - ARROWHEAD_LENGTH;
            let arrow = Shape::icon(
                (x, y),
                format!("M0 0h{shaft}l{ARROWHEAD_LENGTH} 12l-{ARROWHEAD_LENGTH} 12h-{shaft}z"),
            );
            self.figure.add(paint(last.state, arrow).dashes(3, 3));
            let is_labelled = self.label(Area::new(x, y, shaft, ROW), &[self.word(last.state)]);
            self.states.entry(last.state).or_insert(is_labelled);
        }
        self.rows.push(y);
        self.y += ROW + ROW_GAP;
    }

    /// The marks have letters, because steps have numbers. Those that would overlap move to the right, or to the left at the end of the axis.
    fn axis(&mut self) {
        let (evidence, mut free, y) = (&self.activity.evidence, 0, self.y + BADGE / 2 + BADGE_GAP);
        let mut taken = Vec::from_iter(Some(i32::MIN..2));
        for ((index, (at, ..)), letter) in evidence.iter().enumerate().zip('A'..='Z') {
            let x = self.x(*at);
            let last = self.frame.width - INSET - BADGE_PITCH * px(evidence.len() - 1 - index);
            let centre = x.max(free).min(last);
            free = centre + BADGE_PITCH;
            taken.push(centre - BADGE / 2 - 2..centre + BADGE / 2 + 2);
            let lines = self.rows.iter().map(|top| ((x, *top), (x, top + ROW + ROW_GAP)));
            for (from, to) in lines.chain([((x, self.y), (centre, y - BADGE_LINE_LIFT))]) {
                let line = Line::straight(from, to).style(Colour::INK, 1);
                self.figure.add(line.shape());
            }
            let badge = Shape::circle((centre, y), BADGE / 2 - 1).fill(Colour::INK);
            let letter = Text::new(letter.to_string()).colour(Colour::SURFACE);
            self.figure.add(badge.class("evidence"));
            self.figure.add(letter.bold().centred().at(centre, y));
        }
        let midnight = self.midnight;
        let clock = |at, step| {
            let text = Timestamp::dated(midnight.saturating_add_unsigned(at)).to_string();
            let part = match step {
                DATED_STEP_MS_MIN.. if midnight > DAY_MS => 5..16,
                MINUTE_MS.. => 11..16,
                _ => 11..19,
            };
            text.get(part).unwrap_or_default().to_owned()
        };
        if self.activity.is_timed {
            let (frame, figure) = (self.frame, &mut self.figure);
            self.scale.draw_ticks(frame, self.y, taken, clock, figure);
        }
        self.y += AXIS_HEIGHT + GAP_AFTER_AXIS;
    }

    /// The occurrences in the whole log, on a scale of their own.
    fn repeats(&mut self, first: i64, last: i64) {
        let (times, span) = (&self.activity.repeats, last.abs_diff(first));
        let text = Message::new(keys::FIGURE_LOG_REPEATS).with("count", self.activity.count);
        let text = self.frame.say(text.with("time", vec![approximate(span)]));
        self.figure.description += &text;
        let text = Text::new(text).bold();
        let left = text.width() + 2 * INSET;
        let x = |at: &i64| left + scaled(at.abs_diff(first), span, self.frame.width - INSET - left);
        for x in times.iter().map(x).into_set() {
            let mark = Shape::rect(
                Area::new(x, self.y + REPEAT_MARK_INSET, 2, ROW - REPEAT_MARK_MARGINS_HEIGHT),
                0,
            );
            self.figure.add(mark.fill(Colour::ERROR_LINE).class("repeat"));
        }
        self.figure.add(text.at(INSET, self.y + ROW / 2));
        self.y += ROW + ROW_GAP;
    }

    fn finish(mut self, omitted: usize) -> Figure {
        let (frame, activity) = (self.frame, self.activity);
        let more = Message::new(keys::FIGURE_LOG_MORE).with("count", u64_of(omitted));
        let mut notes = Vec::from_iter((omitted > 0).then_some(more));
        notes.extend((!activity.is_timed).then(|| keys::FIGURE_LOG_UNTIMED.into()));
        let swatch =
            |&state| Entry::swatch(Text::new(self.word(state)), move |shape| paint(state, shape));
        let unlabelled = self.states.iter().rev().filter(|(_, has)| !**has);
        let mut entries = Vec::from_iter(unlabelled.map(|(state, _)| swatch(state)));
        entries.extend(self.ticks.iter().map(|&state| {
            let text = Message::new(keys::FIGURE_LOG_BRIEFLY).with("state", self.word(state));
            Entry::new(Text::new(frame.say(text)), move |(x, y)| {
                paint(state, Shape::rect(Area::new(x, y - 7, 1, 14), 0))
            })
        }));
        entries.extend(notes.into_iter().map(|note| Entry::note(frame.say(note))));
        let legend = key::draw(
            &entries,
            Area::new(INSET, self.y, frame.width - 2 * INSET, LEGEND_HEIGHT_MAX),
        );
        let area = Area::new(0, 0, frame.width, legend.area.bottom() + BOTTOM_MARGIN);
        self.figure.area = Area::new(0, 0, frame.width, self.y);
        Figure {
            shapes: vec![Shape::panel(area)],
            parts: vec![self.figure, legend],
            ..Figure::new(Subject::Picture, area)
        }
    }
}
