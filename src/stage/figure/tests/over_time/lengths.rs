//! Measures the charts of whole runs against the simulation.

use std::ops::Range;

use orrery_figure::chart::{self, Track};
use orrery_figure::{Figure, Frame, Subject};
use orrery_measure::ownership::{Consumption, Ownership, Row, Workload};
use orrery_session::Run;

use super::axis::{Axis, extents};
use super::check_texts;
use super::judge::{Judge, Rule};
use crate::charts::{attribute, chart_of};
use crate::drawing::Drawing;
use crate::lettering::lines;
use crate::simulated_states::{State, Truth};
use crate::support::*;

const REDS: [&str; 2] = ["#a3201a", "#93231c"];
const MAGENTA_AND_GREY: [&str; 2] = ["#cb38b2", "#7f8a9b"];

/// The periods in which a condition holds without a break.
pub fn periods(run: &Run, truth: &Truth, holds: impl Fn(&State) -> bool) -> Vec<Range<u64>> {
    let starts = || run.playback().frames().iter().map(|frame| frame.at);
    let times = [0].into_iter().chain(starts()).zip(starts().chain([run.playback().end()]));
    let matching = times.zip(&truth.0).filter(|((start, end), state)| start < end && holds(state));
    joined(matching.map(|((start, end), _)| start..end).collect())
}

fn joined(mut times: Vec<Range<u64>>) -> Vec<Range<u64>> {
    times.sort_by_key(|time| time.start);
    times.dedup_by(|later, first| {
        let touches = later.start <= first.end;
        first.end = first.end.max(later.end * u64::from(touches));
        touches
    });
    times
}

/// When each group that exists has a partition that was consumed once and now waits.
fn pauses(run: &Run, truth: &Truth) -> Vec<Range<u64>> {
    let of_group = |group: &Arc<str>| {
        let history = Ownership::of(run.playback(), group);
        let intervals = history.rows.iter().flat_map(|row| {
            let is_first = |what| matches!(what, Consumption::Starting | Consumption::Unconsumed);
            history
                .intervals(row)
                .into_iter()
                .skip_while(move |interval| is_first(interval.consumption))
        });
        let waits = intervals.filter(|interval| interval.consumption.is_interrupted());
        let lives = periods(run, truth, |state| state.coordinators.contains_key(group));
        let waits = waits.flat_map(|wait| {
            lives.iter().map(move |life| wait.start.max(life.start)..wait.end.min(life.end))
        });
        joined(waits.filter(|time| !time.is_empty()).collect())
    };
    run.playback().last_state().impact().keys().flat_map(of_group).collect()
}

fn check_frame(judge: &Judge, figure: &Figure, frame: Frame, has_long_names: bool) -> Drawing {
    let chart = Drawing::of(figure);
    check_texts(judge, &chart);
    if frame.height > 0 {
        judge.check(
            Rule::ChartFillsItsFrame,
            chart.area.height == frame.height,
            (chart.area, frame),
        );
    }
    let texts = chart.elements.iter().flat_map(lines).map(|(_, area)| area);
    let mut areas = texts.chain(figure.parts.iter().map(|part| part.area));
    let outside = areas
        .find(|area| area.y < 0 || area.bottom() > chart.area.height || area.right() > frame.width);
    judge.check(Rule::NothingLeavesTheFrame, outside.is_none(), (outside, frame));
    let cut = chart.texts.iter().find(|text| text.contains('…') && !has_long_names);
    judge.check(Rule::NoTextIsCut, cut.is_none(), (cut, frame));
    chart
}

/// A harm of this class has not ended. If it `is_alone`, no other one has.
fn check_open(judge: &Judge, chart: &Drawing, class: &str, is_alone: bool) {
    let ends = [class, "placed", "traced"]
        .map(|class| extents(chart, class).iter().map(|(_, right)| *right).fold(0.0, f64::max));
    judge.check(Rule::OpenHarmReachesTheEdge, ends[0] >= ends[1].max(ends[2]), (class, ends));
    for label in chart.of_class(&format!("{class}-time")).filter(|_| is_alone) {
        judge.check(
            Rule::OpenHarmHasNoDuration,
            !label.text.contains(char::is_numeric),
            &label.text,
        );
    }
}

fn check_colours(judge: &Judge, chart: &Drawing) {
    for element in &chart.elements {
        let paints = ["fill", "stroke"].map(|name| attribute(element, name));
        let has = |colours: [&str; 2]| paints.iter().any(|paint| colours.contains(paint));
        let class = attribute(element, "class");
        let (rule, holds) = match class {
            "pause" | "paused" | "pause-time" => (Rule::OnlyStoppedConsumptionIsRed, has(REDS)),
            "outage" | "outage-time" => (Rule::OnlyStoppedConsumptionIsRed, !has(REDS)),
            "flow" => (Rule::MoveIsMagentaOrGrey, has(MAGENTA_AND_GREY)),
            _ => continue,
        };
        judge.check(rule, holds, (class, paints));
    }
}

pub fn check_placement(
    judge: &Judge,
    session: &Session,
    runs: &[Run],
    truths: &[Truth],
    frame: Frame,
) {
    let figure = chart_of(session, runs, frame).figure;
    let has_long_names = runs[0].placement().brokers.iter().any(|id| id.len() > 20);
    let Some(axis) = Axis::read(judge, &check_frame(judge, &figure, frame, has_long_names)) else {
        return;
    };
    let mut heights = Vec::new();
    for ((run, truth), part) in runs.iter().zip(truths).zip(&figure.parts) {
        let (part, pauses) = (Drawing::of(part), pauses(run, truth));
        let outages = periods(run, truth, |state| state.unserved() > 0);
        let (last, end) = (truth.0.last().unwrap(), run.playback().end());
        let is_waiting = |group: &Arc<str>| {
            Ownership::of(run.playback(), group).rows.iter().any(Row::is_waiting)
        };
        let is_paused =
            pauses.iter().any(|time| time.end == end) && last.coordinators.keys().any(is_waiting);
        for (rule, class, times, is_open) in [
            (Rule::OutagesAreToScale, "outage", &outages, last.unserved() > 0),
            (Rule::PausesAreToScale, "pause", &pauses, is_paused),
        ] {
            let (mut shapes, mut times) = (extents(&part, class), times.clone());
            if is_open {
                check_open(judge, &part, class, times.iter().all(|time| time.end == end));
                // The lines overhang the axis, and no time corresponds to that part.
                let (x, _) = axis.edges(&(end..end));
                for shape in &mut shapes {
                    *shape = (shape.0.min(x - 1.5), shape.1.min(x));
                }
                times.push(end..end);
            }
            axis.check(judge, rule, &shapes, &times);
        }
        axis.check(judge, Rule::StripIsToScale, &extents(&part, "paused"), &pauses);
        check_colours(judge, &part);
        for flow in part.of_class("flow") {
            let colour = attribute(flow, "stroke");
            let keys = figure.parts.iter().filter(|part| part.subject == Subject::Legend);
            let mut symbols = keys.flat_map(|key| Drawing::of(key).elements);
            let has_key = symbols.any(|symbol| attribute(&symbol, "stroke") == colour);
            judge.check(Rule::ColourOfAMoveHasAKey, has_key, (colour, frame));
        }
        for (class, own, others) in
            [("outage-time", &outages, &pauses), ("pause-time", &pauses, &outages)]
        {
            let is_apart = |other: &&Range<u64>| {
                own.iter().all(|time| time.end <= other.start || other.end <= time.start)
            };
            for (label, area) in part.of_class(class).flat_map(lines) {
                let mut others = others.iter().filter(is_apart).map(|time| axis.edges(time));
                let is_clear = others.all(|(left, right)| {
                    right - axis.tolerance <= area.x.into()
                        || left + axis.tolerance >= area.right().into()
                });
                judge.check(Rule::LabelKeepsClearOfOtherHarm, is_clear, (label, frame));
            }
        }
        let at_once =
            |first: &Range<u64>| pauses.iter().filter(|pause| pause.contains(&first.start)).count();
        let most = pauses.iter().map(at_once).max().unwrap_or_default();
        for said in part.counts("most-paused") {
            judge.check(Rule::StripCountsThePausedGroups, said == most, (said, most));
        }
        let bars = part
            .of_class("paused")
            .flat_map(|path| attribute(path, "d").split(['v', 'H']).skip(2).step_by(3));
        heights.extend(
            bars.map(|height| height.parse::<usize>().unwrap()).max().map(|height| (height, most)),
        );
    }
    if let [(one, count), .., (other, other_count)] = heights[..] {
        let is_one_scale =
            (one * other_count).abs_diff(other * count) <= 2 * count.max(other_count);
        judge.check(Rule::StripsHaveOneScale, is_one_scale, &heights);
    }
}

pub fn check_ownership(judge: &Judge, runs: &[Run], frame: Frame) {
    let histories = Vec::from_iter(
        runs.iter().map(|run| Arc::new(Ownership::with_recovery(run.playback(), "billing"))),
    );
    let tracks = histories
        .iter()
        .map(|history| Track::new("A run".into(), history.clone(), Workload::default()));
    let figure = chart::draw(frame, &Vec::from_iter(tracks), Workload::default()).figure;
    let whole = check_frame(judge, &figure, frame, false);
    let Some(axis) = Axis::read(judge, &whole) else {
        return;
    };
    let plots = figure.parts.iter().filter(|part| matches!(part.subject, Subject::Plot(..)));
    for (history, plot) in histories.iter().zip(plots.map(Drawing::of)) {
        let intervals = Vec::from_iter(history.rows.iter().flat_map(|row| history.intervals(row)));
        let gaps =
            intervals.iter().filter(|interval| interval.consumption == Consumption::Unconsumed);
        let (gaps, drawn) =
            (Vec::from_iter(gaps.map(|gap| gap.start..gap.end)), extents(&plot, "gap"));
        judge.check(Rule::EachGapIsDrawn, drawn.len() == gaps.len(), (&drawn, &gaps));
        for (shape, gap) in drawn.into_iter().zip(gaps) {
            axis.check(judge, Rule::GapsAreToScale, &[shape], &[gap]);
        }
        for ((left, right), label) in
            extents(&plot, "bracket").into_iter().zip(plot.of_class("timer"))
        {
            let (end, _) = axis.edges(&(history.end..history.end));
            let waiting = history.rows.iter().filter(|row| row.is_waiting());
            let mut open = waiting.filter_map(|row| history.intervals(row).pop());
            if open.any(|gap| axis.edges(&(gap.start..gap.end)).0 <= left + axis.tolerance)
                && right >= end - axis.tolerance
            {
                judge.check(
                    Rule::OpenHarmHasNoDuration,
                    !label.text.contains(char::is_numeric),
                    &label.text,
                );
                continue;
            }
            let seconds = label.text.split(' ').find(|word| word.parse::<f64>().is_ok()).unwrap();
            let error = (axis.width_of(seconds) - (right - left)).abs() - axis.width_of("0.05");
            judge.check(
                Rule::BracketIsAsLongAsItSays,
                error <= axis.tolerance,
                (&label.text, left, right),
            );
        }
        for interval in &intervals {
            if let Consumption::Consumed(owner) | Consumption::Stalled(owner) = interval.consumption
            {
                let id = history.consumers[owner].to_string();
                judge.check(Rule::EachOwnerIsNamed, whole.texts.contains(&id), (id, frame));
            }
        }
    }
}
