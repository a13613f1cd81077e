//! The time axis, and the brackets that name timers.

use orrery_analysis::ownership::TimerWait;
use orrery_model::base::duration::Clock;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;

use crate::draw::{Area, Colour, Shape, Text, scaled};
use crate::keys;
use crate::timeline::Timeline;
use crate::{Figure, Frame};

/// The distances between labels, in seconds.
const STEPS: [u64; 13] = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600, 21_600];
const LABEL_DISTANCE_MIN: i32 = 80;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Axis {
    pub(super) start: Millis,
    pub(super) end: Millis,
    pub(super) left: i32,
    pub(super) width: i32,
    /// The times and places between which it is linear. An instant can have a width.
    points: Vec<(Millis, i32)>,
    /// Whether it is the page's timeline, which labels the times itself.
    pub(super) is_shared: bool,
}

impl Axis {
    pub(super) fn new(start: Millis, end: Millis, left: i32, width: i32) -> Self {
        let (end, width) = (end.max(start + 1), width.max(1));
        Self {
            start,
            end,
            left,
            width,
            points: vec![(start, left), (end, left + width)],
            is_shared: false,
        }
    }

    pub(super) fn of_timeline(timeline: &Timeline) -> Self {
        let points = timeline.points();
        let end = points.last().map_or(0, |(at, _)| *at);
        Self {
            points,
            is_shared: true,
            ..Self::new(0, end, timeline.left, timeline.right - timeline.left)
        }
    }

    /// Where a time is. Of an instant with several phases, it is the start of the last.
    pub(super) fn x(&self, time: Millis) -> i32 {
        let (earlier, later) = self
            .points
            .split_at(self.points.partition_point(|(at, _)| *at <= time));
        match (earlier, later.first()) {
            ([.., (at, x), _], _) if *at == time => *x,
            ([.., (at, x)], Some((next_at, next_x))) => {
                x + scaled(time - at, next_at - at, next_x - x)
            }
            ([.., (_, x)], None) => *x,
            ([], _) => self.left,
        }
    }

    /// Where the phases of an instant begin.
    pub(super) fn first_x(&self, time: Millis) -> i32 {
        let first = self.points.iter().find(|(at, _)| *at == time);
        first.map_or_else(|| self.x(time), |(_, x)| *x)
    }

    /// The places of a curve's samples. Where the scale changes between two, it gets another, so it is level across an instant.
    pub(super) fn curve(&self, samples: impl Iterator<Item = (Millis, i32)>) -> Vec<(i32, i32)> {
        let (mut curve, mut previous) = (Vec::new(), None);
        for (at, y) in samples {
            if let Some((from, from_y)) = previous.replace((at, y)).filter(|_| self.is_shared) {
                let after = |time| self.points.partition_point(|(at, _)| *at <= time);
                let between = self.points.get(after(from)..after(at)).unwrap_or_default();
                let height = |time| {
                    from_y
                        + (y - from_y).signum() * scaled(time - from, at - from, (y - from_y).abs())
                };
                let x = self.x(at);
                curve.extend(
                    between
                        .iter()
                        .map(|(time, own)| (x.min(*own), height(*time))),
                );
            }
            curve.push((self.x(at), y));
        }
        curve
    }

    /// The strip between two times. The shortest is one pixel wide.
    pub(super) fn strip(&self, (start, end): (Millis, Millis), y: i32, height: i32) -> Area {
        Area::new(
            self.x(start),
            y,
            (self.x(end) - self.x(start)).max(1),
            height,
        )
    }

    pub(super) fn draw(&self, y: i32, figure: &mut Figure) {
        let labels = u64::from((self.width / LABEL_DISTANCE_MIN).max(1).unsigned_abs());
        let least = (self.end - self.start).div_ceil(labels * 1000);
        let step = STEPS
            .into_iter()
            .find(|step| *step >= least)
            .unwrap_or(least.next_multiple_of(86_400));
        for seconds in
            (self.start.div_ceil(step * 1000)..=self.end / (step * 1000)).map(|index| index * step)
        {
            let text = Text::new(match step {
                86_400.. => format!("{} d", seconds / 86_400),
                3_600.. => format!("{} h", seconds / 3_600),
                _ => Clock::Seconds.format(seconds * 1000),
            })
            .dim()
            .centred();
            let x = self
                .x(seconds * 1000)
                .min(self.left + self.width + 14 - text.width() / 2);
            figure.add(text.at(x, y).class("tick"));
        }
    }
}

/// Labels the longest waits that have room, and each setting once.
pub(super) fn brackets(
    frame: Frame,
    waits: &[TimerWait],
    axis: &Axis,
    bottom: i32,
    figure: &mut Figure,
) {
    let mut waits = waits.to_vec();
    waits.sort_by_key(|wait| std::cmp::Reverse(wait.end - wait.start));
    let mut taken: Vec<(&str, i32, i32)> = Vec::new();
    for wait in waits {
        let (from, to) = (axis.x(wait.start), axis.x(wait.end));
        let tenths = (wait.end - wait.start + 50) / 100;
        let label = Message::new(keys::FIGURE_WAIT)
            .with("seconds", format!("{}.{}", tenths / 10, tenths % 10));
        let text = Text::new(frame.say(label.with("setting", wait.setting)))
            .bold()
            .colour(Colour::ERROR)
            .wrap(axis.width, 1);
        let left = ((from + to - text.width()) / 2)
            .min(axis.left + axis.width - text.width())
            .max(axis.left);
        let right = left + text.width();
        if taken.iter().all(|(setting, start, end)| {
            *setting != wait.setting && (right + 8 < *start || *end + 8 < left)
        }) {
            taken.push((wait.setting, left, right));
            figure.add(
                Shape::path(format!("M{from} {}v-4H{to}v4", bottom - 1)).stroke(Colour::ERROR, 1),
            );
            figure.add(text.at(left, bottom - 14).class("timer"));
        }
    }
}
