//! The brackets that say how long partitions waited, and for which timer.

use std::cmp::Reverse;
use std::ops::Range;

use orrery_measure::ownership::{Consumption, Interval, TimerWait};
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;

use super::Track;
use crate::draw::{Colour, PADDING, Shape, Text};
use crate::timeline::{TimeScale, length};
use crate::{Figure, Frame, keys};

const BRACKETS_MAX: usize = 4;
/// Half the width of a label that has only a duration.
const RESERVED: i32 = 26;
const LABEL_REACH: i32 = 10;
const LABEL_MARGIN: i32 = 12;
const LABEL_LIFT: i32 = 15;
/// A timer that starts within this time after a gap begins counts as starting with the gap.
const START_TOLERANCE_MS: Millis = 1_000;
/// A gap that outlasts its timer by this much is taken to include a rebalance.
const REBALANCE_MS_MIN: Millis = 50;
/// A shorter wait gets no bracket.
const BRACKET_MS_MIN: Millis = 50;
const RIGHT_MARGIN: i32 = 4;

struct Bracket {
    time: Range<Millis>,
    setting: Option<&'static str>,
    /// The gap that it spans, unless it spans only a part of one.
    gap: Option<Consumption>,
    /// Whether a rebalance follows the timer, or has restarted it.
    has_rebalance: bool,
    /// Whether the gap has not ended, and so has no duration.
    is_open: bool,
}

/// A bracket for each timer, the longest first. One that starts with a gap and explains half of it spans that gap.
fn brackets(track: &Track) -> Vec<Bracket> {
    let mut gaps = Vec::from_iter(track.gaps());
    gaps.order_by_key(|gap| Reverse(gap.end - gap.start));
    gaps.dedup_by_key(|gap| (gap.start, gap.end));
    let rows = track.ownership.rows.iter().zip(track.intervals.iter());
    let open = rows.filter_map(|(row, intervals)| intervals.last().filter(|_| row.is_waiting()));
    let open = open.map(|gap| (gap.start, gap.end)).into_set();
    let whole = |gap: &Interval, setting, has_rebalance| Bracket {
        has_rebalance,
        is_open: open.contains(&(gap.start, gap.end)),
        time: gap.start..gap.end,
        setting,
        gap: Some(gap.consumption),
    };
    let of_wait = |wait: &TimerWait| {
        let time = wait.start.max(track.start)..wait.end;
        let mut enclosing = gaps.iter().filter(|gap| {
            (gap.start..gap.start + START_TOLERANCE_MS).contains(&time.start) && time.end <= gap.end
        });
        match enclosing.find(|gap| 2 * length(&time) >= gap.end - gap.start) {
            Some(gap) => {
                // The end of a classic rebalance renews the sessions of all members.
                let is_assigned = |interval: &Interval| {
                    time.start < interval.start
                        && interval.start < time.end
                        && !interval.consumption.is_interrupted()
                };
                let is_renewed = wait.setting == "session.timeout.ms"
                    && track.intervals.iter().flatten().any(is_assigned);
                whole(gap, Some(wait.setting), is_renewed || gap.end >= time.end + REBALANCE_MS_MIN)
            }
            None => Bracket {
                time,
                setting: Some(wait.setting),
                gap: None,
                has_rebalance: false,
                is_open: false,
            },
        }
    };
    let mut all = Vec::from_iter(track.ownership.waits.iter().map(of_wait));
    all.order_by_key(|bracket| Reverse(length(&bracket.time)));
    // The longest gap gets a bracket of its own, unless timers explain half of it.
    let is_explained = |gap: &&&Interval| {
        let times = all.iter().map(|bracket| &bracket.time);
        let shares = times.map(|time| length(&(time.start.max(gap.start)..time.end.min(gap.end))));
        2 * shares.sum::<Millis>() >= gap.end - gap.start
    };
    if let Some(gap) = gaps.first().filter(|gap| !is_explained(gap)) {
        all.insert(0, whole(gap, None, false));
    }
    all.retain(|bracket| length(&bracket.time) >= BRACKET_MS_MIN);
    if let Some(stretch) = &track.stretch {
        all.retain(|one| one.time.start < stretch.end && stretch.start < one.time.end);
    }
    all
}

/// The alternative labels of a bracket, the longest first.
fn forms(frame: Frame, bracket: &Bracket) -> impl Iterator<Item = Text> {
    let setting = bracket.setting.unwrap_or_default();
    let is_stalled = matches!(bracket.gap, Some(Consumption::Stalled(_)));
    let cause = match setting {
        "" => "none",
        TimerWait::COORDINATOR_MOVED => "move",
        _ if bracket.has_rebalance => "timer-and-owner",
        _ if setting.ends_with("session.timeout.ms") => "session",
        _ => "timer",
    };
    let forms = if bracket.is_open {
        [None, None, Some(keys::FIGURE_GAP_OPEN)]
    } else {
        [
            bracket.gap.map(|_| keys::FIGURE_GAP),
            bracket.setting.map(|_| keys::FIGURE_WAIT),
            Some(keys::FIGURE_DURATION),
        ]
    };
    forms.into_iter().flatten().map(move |key| {
        let message = Message::new(key).with("seconds", duration::tenths(length(&bracket.time)));
        let time = match length(&bracket.time) {
            ms @ ..7_200_000 => {
                Message::new(keys::FIGURE_DURATION).with("seconds", duration::tenths(ms))
            }
            ms => duration::approximate(ms),
        };
        let message = message
            .with("time", vec![time])
            .with("state", if is_stalled { "stalled" } else { "unconsumed" });
        let text = Text::new(frame.say(message.with("cause", cause).with("setting", setting)));
        text.bold().colour(if is_stalled { Colour::WARNING } else { Colour::ERROR })
    })
}

/// Draws the longest brackets that fit, at most one per setting.
pub(super) fn draw(
    frame: Frame,
    track: &Track,
    scale: &TimeScale,
    bottom: i32,
    figure: &mut Figure,
) {
    let mut chosen: Vec<(Bracket, i32)> = Vec::new();
    for bracket in brackets(track) {
        let (left, right) = scale.edges(&bracket.time);
        let is_apart = |(other, centre): &(Bracket, i32)| {
            other.setting != bracket.setting
                && (other.time.end <= bracket.time.start || bracket.time.end <= other.time.start)
                && (centre - left.midpoint(right)).abs() >= 2 * RESERVED
        };
        if chosen.len() < BRACKETS_MAX && chosen.iter().all(is_apart) {
            chosen.push((bracket, left.midpoint(right)));
        }
    }
    // A label leaves room for the durations of shorter brackets, unless it could then not name its timer.
    let mut labels: Vec<(i32, i32)> = Vec::new();
    for (index, (bracket, centre)) in chosen.iter().enumerate() {
        let place = |text: Text, reserves: bool| {
            let later = chosen.iter().skip(index + 1).filter(|_| reserves);
            let taken =
                later.map(|(_, x)| (x - RESERVED, x + RESERVED)).chain(labels.iter().copied());
            let (before, after): (Vec<_>, Vec<_>) =
                taken.partition(|(from, to)| from.midpoint(*to) < *centre);
            let least = before.into_iter().map(|(_, to)| to).fold(PADDING, i32::max);
            let most =
                after.into_iter().map(|(from, _)| from).fold(frame.width - RIGHT_MARGIN, i32::min)
                    - text.width();
            let left = (centre - text.width() / 2).min(most).max(least);
            (left <= most
                && (left - LABEL_REACH..=left + text.width() + LABEL_REACH).contains(centre))
            .then_some((left, text))
        };
        let mut texts = Vec::from_iter(forms(frame, bracket));
        let bare = texts.pop();
        let named = |reserves| texts.iter().find_map(|text| place(text.clone(), reserves));
        let Some((left, text)) =
            named(true).or_else(|| named(false)).or_else(|| place(bare?, false))
        else {
            continue;
        };
        let (from, to) = scale.edges(&bracket.time);
        let colour = match bracket.gap {
            Some(Consumption::Stalled(_)) => Colour::WARNING,
            _ => Colour::ERROR,
        };
        labels.push((left - LABEL_MARGIN, left + text.width() + LABEL_MARGIN));
        figure.add(
            Shape::path(format!("M{from} {}v-4H{to}v4", bottom - 2))
                .stroke(colour, 1)
                .class("bracket"),
        );
        figure.add(text.at(left, bottom - LABEL_LIFT).class("timer"));
    }
}
