//! The time axis of all charts. It is linear, except for marked breaks in which nothing happens and nothing is harmed.

pub mod key;

use std::cmp::Reverse;
use std::fmt::Write as _;
use std::ops::Range;

use orrery_model::base::duration::{self, Clock};
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_session::{Phase, PhaseKind, Position, Session, told_time};

use crate::draw::{Area, Colour, LABEL_GAP, Line, Shape, Text, px, scaled, slots};
use crate::{Figure, Frame, keys};

/// The room for the labels of the ticks.
pub const AXIS_HEIGHT: i32 = 22;
pub(crate) const MARK_RADIUS: i32 = 7;
const BREAK_WIDTH: i32 = 12;
/// An idle period that is shorter than this never becomes a break.
const IDLE_MS_MIN: Millis = 20_000;
/// The distances between ticks, in seconds.
const STEPS: [u64; 14] =
    [1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 1800, 3600, LONGEST_STEP_SECONDS];
const TICK_DISTANCE_MIN: i32 = 64;
const WIDTH_PER_BREAK: i32 = 110;
const TICK_LENGTH: i32 = 4;
const PLAYHEAD_GAP: i32 = 4;
const PLAYHEAD_RADIUS: i32 = 3;
/// The last of `STEPS`. Ticks that must be further apart are whole days apart.
const LONGEST_STEP_SECONDS: u64 = 21_600;
const DAY_SECONDS: u64 = 86_400;
const HOUR_MS: Millis = 3_600_000;
const DAY_MS: Millis = 86_400_000;
/// The time kept on each side of a break is the time to scale divided by this number.
const BREAK_MARGIN_DIVISOR: u64 = 16;
const BREAK_MARGIN_MS_MIN: Millis = 1_000;
const FADE_OPACITY: u8 = 55;
/// A chart begins this part of its events' duration before the first.
const LEAD_DIVISOR: Millis = 7;
const LEAD_MS_MIN: Millis = 500;

/// Maps virtual time to x positions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimeScale {
    pub time: Range<Millis>,
    pub left: i32,
    pub right: i32,
    /// The times that are left out, in order.
    breaks: Vec<Range<Millis>>,
    /// Whether those times are drawn after all, at a smaller scale, in half of the width.
    pub(crate) compresses: bool,
    /// The instants that a click nearby leads to.
    pub(crate) marks: Vec<Millis>,
}

impl TimeScale {
    /// Leaves out the longest stretches between the `busy` ones, if they would crowd those out.
    pub fn new(
        time: Range<Millis>,
        (left, right): (i32, i32),
        mut busy: Vec<Range<Millis>>,
    ) -> Self {
        let time = time.start..time.end.max(time.start + 1);
        busy.order_by_key(|period| period.start);
        let (mut idle, mut since) = (Vec::new(), time.start);
        for period in busy.into_iter().chain(std::iter::once(time.end..time.end)) {
            let gap = since..period.start.min(time.end);
            if length(&gap) >= IDLE_MS_MIN {
                idle.push(gap);
            }
            since = since.max(period.end);
        }
        let eventful = length(&time) - idle.iter().map(length).sum::<Millis>();
        idle.retain(|gap| eventful > 0 && length(gap) > eventful / 2);
        idle.order_by_key(|gap| Reverse(length(gap)));
        idle.truncate(slots(right - left, WIDTH_PER_BREAK));
        idle.order_by_key(|gap| gap.start);
        let kept = length(&time) - idle.iter().map(length).sum::<Millis>();
        // Some of the idle time stays on both sides, to show the state that lasts through the break.
        let shorten = |gap: Range<Millis>| {
            let margin = (kept / BREAK_MARGIN_DIVISOR).clamp(BREAK_MARGIN_MS_MIN, length(&gap) / 4);
            (gap.start + margin).next_multiple_of(1_000)..(gap.end - margin) / 1_000 * 1_000
        };
        Self {
            time,
            left,
            right: right.max(left + 1),
            breaks: idle.into_iter().map(shorten).collect(),
            compresses: false,
            marks: Vec::new(),
        }
    }

    fn break_width(&self) -> i32 {
        let share = (self.right - self.left) / 2 / px(self.breaks.len()).max(1);
        if self.compresses { share } else { BREAK_WIDTH }
    }

    /// The time that is to scale, and its width.
    fn kept(&self) -> (Millis, i32) {
        (
            length(&self.time) - self.breaks.iter().map(length).sum::<Millis>(),
            self.right - self.left - px(self.breaks.len()) * self.break_width(),
        )
    }

    /// The width of a duration.
    pub(crate) fn width_of(&self, ms: Millis) -> i32 {
        let (whole, width) = self.kept();
        scaled(ms, whole, width)
    }

    /// The distance of a time from the figure's left edge.
    #[must_use]
    pub fn x(&self, at: Millis) -> i32 {
        let (mut x, mut ms) = (self.left, at.saturating_sub(self.time.start));
        for gap in &self.breaks {
            let within = at.saturating_sub(gap.start).min(length(gap));
            (x, ms) = (x + scaled(within, length(gap), self.break_width()), ms - within);
        }
        x + self.width_of(ms)
    }

    /// The left and right edge of a period. The shortest is one pixel wide.
    pub(crate) fn edges(&self, time: &Range<Millis>) -> (i32, i32) {
        let left = self.x(time.start);
        (left, self.x(time.end).max(left + 1))
    }

    /// The position to which a click leads. Within the pixel of an action, it is after that action.
    #[must_use]
    pub fn position_at(&self, session: &Session, x: i32) -> Position {
        if x == self.x(session.now()) {
            return session.position();
        }
        if let Some(at) = self.marks.iter().find(|at| (self.x(**at) - x).abs() <= MARK_RADIUS) {
            let mut phases =
                (0..session.actions().len()).flat_map(|index| session.phases_of(index));
            let first = phases.find(|phase| (phase.at, phase.kind) == (*at, PhaseKind::State));
            return first.map_or(session.position_at(usize::MAX, *at), Phase::position);
        }
        // A chart may show only a part of the run, whose ends lie beyond its edges.
        let (mut first, mut last) = match x {
            _ if x < self.left => (0, 0),
            _ if x >= self.right => (Millis::MAX, Millis::MAX),
            _ => (self.time.start, self.time.end),
        };
        while first < last {
            let middle = last - (last - first) / 2;
            if self.x(middle) <= x {
                first = middle;
            } else {
                last = middle - 1;
            }
        }
        session.position_at(usize::MAX, first)
    }

    /// The room that each break takes from a plot.
    pub(crate) fn gaps(&self, plot: Area) -> impl Iterator<Item = Area> {
        let starts = self.breaks.iter().map(|gap| self.x(gap.start));
        starts.map(move |x| Area::new(x, plot.y, self.break_width(), plot.height))
    }

    /// Draws the breaks over a finished plot.
    pub(crate) fn draw_breaks(&self, plot: Area, figure: &mut Figure) {
        for gap in self.gaps(plot) {
            let edges = format!("M{} {}v{3}M{} {1}v{3}", gap.x, gap.y, gap.right(), gap.height);
            if !self.compresses {
                figure.add(Shape::rect(gap, 0).fill(Colour::SURFACE).class("break"));
            }
            figure.add(Shape::path(edges).stroke(Colour::OUTLINE, 1).dashes(3, 3));
        }
    }

    /// Fades what a finished plot has before and after the time that an answer covers.
    pub(crate) fn draw_stretch(&self, stretch: &Range<Millis>, plot: Area, figure: &mut Figure) {
        let before = (self.time.start < stretch.start).then(|| (plot.x, self.x(stretch.start)));
        let after = (stretch.end < self.time.end).then(|| (self.x(stretch.end), plot.right()));
        for (left, right) in before.into_iter().chain(after) {
            let shape = Shape::rect(Area::new(left, plot.y, right - left, plot.height), 0);
            figure.add(shape.fill(Colour::SURFACE).opacity(FADE_OPACITY).class("uncounted"));
        }
    }

    /// Labels the breaks, and the ticks that have room between them.
    pub(crate) fn draw(&self, frame: Frame, top: i32, figure: &mut Figure) {
        let label = |at, step| match step {
            DAY_MS.. => format!("{} d", at / DAY_MS),
            HOUR_MS.. => format!("{} h", at / HOUR_MS),
            _ if at >= DAY_MS => Clock::TimeOfDay.format(at),
            _ => Clock::Seconds.format(at),
        };
        let draw = |is_brief| {
            let mut axis = Figure::default();
            let taken = self.label_breaks(frame, top, is_brief, &mut axis);
            (self.draw_ticks(frame, top, taken, label, &mut axis), axis)
        };
        // One tick shows no scale, so the labels of breaks then give up their words.
        let (ticks, axis) = draw(false);
        let is_crowded = ticks < 2 && !self.breaks.is_empty();
        figure.shapes.extend(if is_crowded { draw(true).1 } else { axis }.shapes);
    }

    /// Labels the breaks, an action, and the later `instants` with their times since. An instant is left out if one
    /// before it in the list has its room.
    pub(crate) fn draw_since(
        &self,
        frame: Frame,
        top: i32,
        (start, action): (Millis, &Message),
        instants: impl Iterator<Item = Millis>,
        figure: &mut Figure,
    ) {
        let mut taken = self.label_breaks(frame, top, false, figure);
        let name =
            Text::new(frame.say(action.clone())).wrap(2 * self.x(start).min(frame.width / 4), 1);
        let later = instants.filter(|at| *at > start);
        let later =
            later.map(|at| (at, Text::new(format!("+{}", frame.say(told_time(at - start))))));
        let mut ticks = Vec::from_iter([(start, name)].into_iter().chain(later));
        // Rounded times may be equal.
        ticks.dedup_by(|later, first| later.1 == first.1);
        for (at, text) in ticks {
            draw_tick(frame, (self.x(at), top), text, &mut taken, figure);
        }
    }

    /// Returns the room that the labels take.
    fn label_breaks(
        &self,
        frame: Frame,
        top: i32,
        is_brief: bool,
        figure: &mut Figure,
    ) -> Vec<Range<i32>> {
        let (y, mut taken) = (top + AXIS_HEIGHT / 2 + 2, Vec::new());
        let labels = self.breaks.iter().map(|gap| {
            let time = match length(gap) {
                ms @ ..HOUR_MS => {
                    frame.say(Message::new(keys::FIGURE_DURATION).with("seconds", ms / 1_000))
                }
                ms => frame.say(duration::approximate(ms)),
            };
            let key = if is_brief {
                keys::TIMELINE_BRIEF
            } else if self.compresses {
                keys::TIMELINE_COMPRESSED
            } else {
                keys::TIMELINE_BREAK
            };
            let text = Text::new(frame.say(Message::new(key).with("time", time)));
            (self.x(gap.start) + self.break_width() / 2, text.dim())
        });
        let mut free = 0;
        let mut needed: i32 = labels.clone().map(|(_, text)| text.width() + LABEL_GAP).sum();
        for (x, text) in labels {
            let left = (x - text.width() / 2).min(frame.width - needed).max(free);
            free = left + text.width() + LABEL_GAP;
            needed -= text.width() + LABEL_GAP;
            taken.push(left - LABEL_GAP..free);
            figure.add(text.at(left, y).class("left-out"));
        }
        taken
    }

    /// Draws the ticks outside `taken`, and returns their number. `label` gets a tick's time and the time between two.
    pub fn draw_ticks(
        &self,
        frame: Frame,
        top: i32,
        taken: Vec<Range<i32>>,
        label: impl Fn(Millis, Millis) -> String,
        figure: &mut Figure,
    ) -> usize {
        let (ms, width) = self.kept();
        let least =
            ms.div_ceil(u64::from((width / TICK_DISTANCE_MIN).max(1).unsigned_abs()) * 1_000);
        // A longer step could leave a single tick, which shows no scale.
        let steps = || STEPS.into_iter().filter(|step| *step == 1 || step * 2_000 <= ms);
        let step = steps().find(|step| *step >= least);
        let step = step.or_else(|| steps().next_back().filter(|_| least <= LONGEST_STEP_SECONDS));
        let step = step.unwrap_or(least.next_multiple_of(DAY_SECONDS));
        let draw = |seconds: u64| {
            let (step, mut taken, mut ticks) = (seconds * 1_000, taken.clone(), Figure::default());
            let starts = [self.time.start].into_iter().chain(self.breaks.iter().map(|gap| gap.end));
            let ends = self.breaks.iter().map(|gap| gap.start).chain([self.time.end]);
            for index in starts.zip(ends).flat_map(|(start, end)| start.div_ceil(step)..=end / step)
            {
                let at = index * step;
                draw_tick(
                    frame,
                    (self.x(at), top),
                    Text::new(label(at, step)),
                    &mut taken,
                    &mut ticks,
                );
            }
            (taken.len(), ticks.shapes)
        };
        // So could the labels of breaks, which take the room of ticks.
        let (mut count, mut ticks) = draw(step);
        let mut shorter = steps().filter(|shorter| *shorter < step && !self.breaks.is_empty());
        while count < taken.len() + 2
            && let Some(step) = shorter.next_back()
        {
            (count, ticks) = draw(step);
        }
        figure.shapes.extend(ticks);
        count - taken.len()
    }

    /// Draws the line at a time, which passes behind `labels`.
    pub(crate) fn draw_playhead(
        &self,
        now: Millis,
        plot: Area,
        labels: &[Area],
        figure: &mut Figure,
    ) {
        let x = self.x(now);
        let crossed = labels.iter().filter(|label| (label.x - 2..label.right() + 2).contains(&x));
        let end = Area::new(x, plot.bottom() + 2 + PLAYHEAD_GAP, 0, 0);
        let (mut data, mut y) = (String::new(), plot.y - 2);
        for label in crossed.chain([&end]) {
            let stop = label.y.min(end.y) - PLAYHEAD_GAP;
            if y < stop {
                let _ = write!(data, "M{x} {y}V{stop}");
            }
            y = y.max(label.bottom() + PLAYHEAD_GAP);
        }
        figure.add(Shape::path(data).stroke(Colour::INK, 1).class("playhead"));
        figure.add(Shape::circle((x, plot.y), PLAYHEAD_RADIUS).fill(Colour::INK));
    }
}

/// Draws a tick with its label, unless the room is `taken`.
fn draw_tick(
    frame: Frame,
    (x, top): (i32, i32),
    text: Text,
    taken: &mut Vec<Range<i32>>,
    figure: &mut Figure,
) {
    let (left, right) = (x - text.width() / 2, x + text.width() / 2);
    if right < frame.width && taken.iter().all(|label| right <= label.start || label.end <= left) {
        taken.push(left - LABEL_GAP..right + LABEL_GAP);
        figure.add(Line::straight((x, top), (x, top + TICK_LENGTH)).shape());
        figure.add(
            text.colour(Colour::FAINT).centred().at(x, top + AXIS_HEIGHT / 2 + 2).class("tick"),
        );
    }
}

/// The areas of a chart's texts, from the top.
pub(crate) fn labels(chart: &Figure) -> Vec<Area> {
    let mut areas = Vec::from_iter(chart.all_shapes().into_iter().filter_map(Shape::text_area));
    areas.order_by_key(|area| area.y);
    areas
}

/// Where the chart of the events in this time begins.
pub(crate) fn lead_in(events: Range<Millis>) -> Millis {
    events.start.saturating_sub((length(&events) / LEAD_DIVISOR).max(LEAD_MS_MIN))
}

pub(crate) const fn length(time: &Range<Millis>) -> Millis {
    time.end.saturating_sub(time.start)
}
