//! Divides the width among the knots, so that the open action's phases keep their names.

use std::cmp::Reverse;
use std::ops::Range;

use super::{Knot, Segment, Tail, Timeline};
use crate::draw::{Text, px};

/// The room between a segment's edges and its name, on both sides together.
pub(super) const PADDING: i32 = 12;
/// A longer name is cut.
pub(super) const NAME_WIDTH_MAX: i32 = 150;
const ACTION_NAME_WIDTH_MAX: i32 = 84;
const MOVE_WIDTH: i32 = 48;
const INSTANT_WIDTH: i32 = 8;
/// The room that the label of a time needs.
const TIME_WIDTH: i32 = 66;

impl Timeline {
    pub(super) fn lay_out(&mut self, open: Option<usize>) {
        let whole = self.right - self.left;
        let room = whole
            - match self.tail {
                Tail::None => 0,
                Tail::Until(_) => whole / 10,
                Tail::Preview => whole / 4,
            };
        let shares = Vec::from_iter(
            self.knots
                .windows(2)
                .filter_map(|pair| Some(share(pair.first()?, pair.last()?))),
        );
        let mut widths = Vec::from_iter(shares.iter().map(|(instant, time)| instant + time));
        // If all names fit, actions with many moves do not take their room.
        if open.is_none()
            && self.segments.iter().map(needed).sum::<i32>() <= room
            && widths.iter().sum::<i32>() > room
        {
            resize(&mut widths, room / 2);
        }
        for segment in &self.segments {
            let own = widths.get_mut(segment.knots.clone()).unwrap_or_default();
            let sum = own.iter().sum::<i32>();
            resize(own, sum.max(needed(segment)));
        }
        if open.is_some() {
            self.make_room_for_times(&mut widths, room);
        }
        let first = self.knots.partition_point(|knot| knot.action < open);
        let opened = first
            ..self
                .knots
                .partition_point(|knot| knot.action <= open)
                .min(widths.len());
        fit(
            &mut widths,
            if open.is_some() { opened } else { 0..0 },
            room,
        );
        let mut x = self.left;
        let sizes = widths
            .iter()
            .zip(&shares)
            .map(|(width, (instant, time))| (*width, width * instant / (instant + time).max(1)));
        for (knot, (width, instant)) in self.knots.iter_mut().zip(sizes.chain([(0, 0)])) {
            (knot.start, knot.end) = (x, x + instant);
            x += width;
        }
        for segment in &mut self.segments {
            let start = |index: usize| self.knots.get(index).map_or(x, |knot| knot.start);
            (segment.left, segment.right) = (start(segment.knots.start), start(segment.knots.end));
        }
        self.make_room_for_names();
    }

    /// Spare room goes to the longest waits first, so that the times at both of their ends are shown.
    fn make_room_for_times(&self, widths: &mut [i32], room: i32) {
        let mut spare = (room - widths.iter().sum::<i32>()).max(0);
        let waits = self
            .knots
            .iter()
            .zip(self.knots.iter().skip(1))
            .map(|(knot, next)| next.at.saturating_sub(knot.at));
        let mut waits = Vec::from_iter(waits.zip(widths).filter(|(ms, _)| *ms >= 1_000));
        waits.sort_by_key(|(ms, _)| Reverse(*ms));
        for (_, width) in waits {
            let more = (TIME_WIDTH - *width).clamp(0, spare);
            *width += more;
            spare -= more;
        }
    }

    /// Where an action is too narrow for the phases of all systems in turn, each row uses its whole width.
    fn make_room_for_names(&mut self) {
        let Some(start) = self
            .segments
            .iter()
            .find(|segment| segment.phase == Some(0))
            .map(|action| action.right)
        else {
            return;
        };
        for row in 0..self.rows.len().max(1) {
            let mut own = Vec::from_iter(
                self.segments
                    .iter_mut()
                    .filter(|segment| segment.row == Some(row)),
            );
            let end = own.last().map_or(start, |last| last.right);
            let mut widths = Vec::from_iter(own.iter().map(|segment| needed(segment)));
            let sum = widths.iter().sum::<i32>();
            resize(&mut widths, sum.min(end - start));
            let mut least = start;
            for (segment, width) in own.iter_mut().zip(&widths) {
                segment.left = segment.left.max(least);
                least = segment.left + width;
            }
            let mut most = end;
            for (segment, width) in own.iter_mut().zip(&widths).rev() {
                (segment.left, segment.right) = (segment.left.min(most - width), most);
                most = segment.left;
            }
        }
    }
}

/// The width that a knot asks for its instant, and for the time until the next.
fn share(knot: &Knot, next: &Knot) -> (i32, i32) {
    let instant = match (knot.has_moves, knot.action) {
        (true, _) => MOVE_WIDTH,
        (false, Some(_)) => INSTANT_WIDTH,
        (false, None) => i32::from(next.at == knot.at),
    };
    let doublings = (1 + next.at.saturating_sub(knot.at) / 250).ilog2();
    let time = 10 + 4 * i32::try_from(doublings).unwrap_or_default();
    (instant, if next.at > knot.at { time } else { 0 })
}

/// The width at which a segment's name fits on two lines.
fn needed(segment: &Segment) -> i32 {
    let name = Text::new(segment.names.first().map_or("", String::as_str));
    let most = segment
        .row
        .map_or(ACTION_NAME_WIDTH_MAX, |_| NAME_WIDTH_MAX);
    name.width_on_two_lines().min(most) + PADDING
}

/// Scales the widths to the room. If it is short, the closed actions give way first.
fn fit(widths: &mut [i32], open: Range<usize>, room: i32) {
    let sum = |widths: &[i32]| widths.iter().sum::<i32>();
    let (all, opened) = (
        sum(widths),
        sum(widths.get(open.clone()).unwrap_or_default()),
    );
    if all <= room || opened == 0 {
        return resize(widths, room);
    }
    let least = (all - opened)
        .min(room / 4)
        .min(6 * px(widths.len() - open.len()));
    let closed = (room - opened).max(least);
    let before = sum(widths.get(..open.start).unwrap_or_default());
    let before =
        i32::try_from(i64::from(closed) * i64::from(before) / i64::from((all - opened).max(1)))
            .unwrap_or_default();
    let parts = [
        (0..open.start, before),
        (open.end..widths.len(), closed - before),
        (open, room - closed),
    ];
    for (range, total) in parts {
        resize(widths.get_mut(range).unwrap_or_default(), total);
    }
}

/// Scales the widths so that they add up to `total`.
fn resize(widths: &mut [i32], total: i32) {
    let whole = i64::from(widths.iter().sum::<i32>().max(1));
    let (mut passed, mut given) = (0, 0);
    for width in widths {
        passed += i64::from(*width);
        let end = i32::try_from(passed * i64::from(total) / whole).unwrap_or_default();
        *width = end - std::mem::replace(&mut given, end);
    }
}
