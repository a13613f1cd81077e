//! A band per broker and a ribbon per pair of brokers, each as thick as its number of groups.

use std::collections::BTreeMap;
use std::ops::Range;

use orrery_model::base::collect::Collect;
use orrery_model::base::time::Millis;
use orrery_session::{Pause, PlacementState};

use super::Plot;
use super::risk::Arrivals;
use super::rows::Rows;
use super::strokes::{Kind, Strokes};
use super::track::Step;
use crate::timeline::TimeScale;

const HARM_HEIGHT_MIN: i32 = 2;

pub(super) fn draw(plot: &Plot<'_>, traced: Option<usize>, strokes: &mut Strokes) -> Arrivals {
    let (rows, mut before, mut traced_y) = (&plot.rows, None, None);
    let mut arrivals = Arrivals::new();
    for (number, step) in plot.steps.iter().enumerate() {
        if let Some(before) = before.replace(step.state) {
            for (row, y, height) in ribbons(rows, before, step, strokes) {
                arrivals.entry((number, row)).or_default().push(((step.end, y), height));
            }
        }
        for row in (0..rows.len()).filter(|row| rows.count(step.state, *row) > 0) {
            let (top, height) = rows.band(step.state, row);
            strokes.band(Kind::Stays, (step.end, step.next), top, height);
        }
        let old_y = traced_y;
        if let Some((change, _)) =
            step.changes.iter().find(|(change, _)| Some(change.group) == traced)
        {
            traced_y = change.to.map(|lane| rows.centre(rows.row_of(lane)));
        }
        if let Some(y) = traced_y {
            let (start, end) = ((step.start, old_y.unwrap_or(y)), (step.end, y));
            for piece in [[start, end], [end, (step.next, y)]] {
                strokes.line(Kind::Traced, piece, (step.start, step.next));
            }
        }
    }
    for (state, edges) in plot.stretches() {
        let Some(edges) = edges else { continue };
        for row in 0..rows.len() {
            let lanes = rows.lanes(row).iter().filter(|lane| !state.is_serving(**lane));
            if let count @ 1.. = lanes.map(|lane| state.count(*lane)).sum::<usize>() {
                let height = rows.thickness(count).max(HARM_HEIGHT_MIN);
                strokes.band(Kind::Outage, edges, rows.centre(row) - height / 2, height);
            }
        }
    }
    pauses(plot, strokes);
    arrivals
}

/// The groups that pause are on the side of a band at which they have arrived.
fn pauses(plot: &Plot<'_>, strokes: &mut Strokes) {
    let (rows, placement) = (&plot.rows, &plot.track.placement);
    let mut sides = BTreeMap::<_, Vec<_>>::new();
    for pause in &placement.pauses {
        let changes = placement.states.get(pause.state).map_or(&[][..], |state| &state.changes);
        let index = changes.binary_search_by_key(&pause.group, |change| change.group).ok();
        let from = index.and_then(|index| changes.get(index)?.from);
        let row = rows.row_of(pause.lane);
        let is_on_top = from.is_none_or(|lane| rows.row_of(lane) < row);
        sides.entry((row, is_on_top)).or_default().push(pause);
    }
    for ((row, is_on_top), pauses) in sides {
        let open = pauses.iter().filter(|pause| pause.is_open && !pause.time.is_empty()).count();
        let overhang =
            (open > 0).then(|| (plot.edges(&(placement.end..placement.end), true), open));
        for ((left, right), count) in
            columns(plot.scale, pauses.into_iter()).into_iter().chain(overhang)
        {
            let steps =
                plot.steps.iter().skip(plot.steps.partition_point(|step| step.next <= left));
            for step in steps.take_while(|step| step.start < right) {
                let ((top, whole), height) =
                    (rows.band(step.state, row), rows.thickness(count).max(HARM_HEIGHT_MIN));
                let y = if is_on_top { top } else { top + whole - height };
                strokes.band(Kind::Pause, (left.max(step.start), right.min(step.next)), y, height);
            }
        }
    }
}

/// The periods in which groups pause, each with their number.
pub(super) fn levels<'p>(pauses: impl Iterator<Item = &'p Pause>) -> Vec<(Range<Millis>, usize)> {
    let mut changes = BTreeMap::<Millis, isize>::new();
    for pause in pauses {
        *changes.entry(pause.time.start).or_default() += 1;
        *changes.entry(pause.time.end).or_default() -= 1;
    }
    let mut count = 0;
    let levels = changes.iter().zip(changes.keys().skip(1)).map(|((start, change), end)| {
        count += change;
        (*start..*end, count.unsigned_abs())
    });
    levels.filter(|(_, count)| *count > 0).collect()
}

/// The [`levels`] with their edges. Of those within one pixel, the highest remains.
pub(super) fn columns<'p>(
    scale: &TimeScale,
    pauses: impl Iterator<Item = &'p Pause>,
) -> Vec<((i32, i32), usize)> {
    let levels = levels(pauses).into_iter();
    let mut columns = Vec::from_iter(levels.map(|(time, count)| (scale.edges(&time), count)));
    columns.dedup_by(|later, first| {
        if later.0 == first.0 {
            first.1 = first.1.max(later.1);
        }
        later.0 == first.0
    });
    columns
}

/// In each row the ribbons are stacked in the order of their other ends, so that they do not cross there.
/// Returns the row, the middle and the height of the end of each ribbon that moves groups.
fn ribbons(
    rows: &Rows,
    before: &PlacementState,
    step: &Step<'_>,
    strokes: &mut Strokes,
) -> Vec<(usize, i32, i32)> {
    let mut ends = Vec::new();
    let stays = (0..rows.len()).map(|row| ((row, row, Kind::Stays), rows.count(before, row)));
    let mut flows = stays.into_map();
    for ((from, to, kind), count) in &step.flows {
        let (from, to) = (rows.row_of(*from), to.map(|lane| rows.row_of(lane)));
        flows
            .entry((from, from, Kind::Stays))
            .and_modify(|stay| *stay = stay.saturating_sub(*count));
        if let Some(to) = to {
            *flows.entry((from, to, if from == to { Kind::Stays } else { *kind })).or_default() +=
                count;
        }
    }
    let (mut left, mut arrived) = (vec![0; rows.len()], vec![0; rows.len()]);
    for ((from, to, kind), count) in flows.into_iter().filter(|(_, count)| *count > 0) {
        let height = rows.thickness(count).max(1);
        let stacked = |sums: &mut [usize], state, row: usize| {
            let above = sums.get_mut(row).map_or(0, |sum| std::mem::replace(sum, *sum + count));
            let (top, whole) = rows.band(state, row);
            top + rows.thickness(above).min(whole - height).max(0)
        };
        let y1 = stacked(&mut left, before, from);
        let y2 = stacked(&mut arrived, step.state, to);
        ends.extend((from != to).then_some((to, y2 + height / 2, height)));
        if y1 == y2 {
            strokes.band(kind, (step.start, step.end), y1, height);
        } else {
            strokes.ribbon(kind, [(step.start, y1), (step.end, y2)], height);
        }
    }
    ends
}
