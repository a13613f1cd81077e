//! A band per broker and a ribbon per pair of brokers, each as thick as its number of groups.

use std::collections::BTreeMap;

use orrery_session::PlacementState;

use super::Track;
use super::rows::Rows;
use super::strokes::{Kind, Strokes};

pub(super) fn draw(track: &Track, rows: &Rows, traced: Option<usize>, strokes: &mut Strokes) {
    let (states, mut traced_row) = (&track.placement.states, None);
    for ((state, (start, _)), (index, end, next)) in
        states.iter().zip(&track.spans).zip(track.periods())
    {
        if let Some(before) = index.checked_sub(1).and_then(|index| states.get(index)) {
            ribbons(rows, [before, state], (*start, end), strokes);
        }
        for row in (0..rows.len()).filter(|row| rows.count(state, *row) > 0) {
            let kind = if rows.is_out(state, row) {
                Kind::Outage
            } else {
                Kind::Stays
            };
            strokes.band(
                kind,
                (end, next),
                top(rows, state, row),
                rows.thickness(rows.count(state, row)).max(1),
            );
        }
        let before = traced_row;
        if let Some(change) =
            traced.and_then(|traced| state.changes.iter().rfind(|change| change.group == traced))
        {
            traced_row = change.to.map(|lane| rows.row_of(lane));
        }
        if let Some(y) = traced_row.map(|row| rows.centre(row)) {
            if let Some(before) = before {
                strokes.curve(Kind::Traced, (*start, rows.centre(before)), (end, y));
            }
            strokes.level(Kind::Traced, (end, next), y);
        }
    }
}

fn top(rows: &Rows, state: &PlacementState, row: usize) -> i32 {
    rows.centre(row) - rows.thickness(rows.count(state, row)) / 2
}

/// In each row the ribbons are stacked in the order of their other ends, so that they do not cross there.
fn ribbons(
    rows: &Rows,
    [before, after]: [&PlacementState; 2],
    (start, end): (i32, i32),
    strokes: &mut Strokes,
) {
    let mut flows =
        BTreeMap::from_iter((0..rows.len()).map(|row| ((row, row), rows.count(before, row))));
    for change in &after.changes {
        let Some(from) = change.from.map(|lane| rows.row_of(lane)) else {
            continue;
        };
        flows
            .entry((from, from))
            .and_modify(|count| *count = count.saturating_sub(1));
        if let Some(to) = change.to {
            *flows.entry((from, rows.row_of(to))).or_default() += 1;
        }
    }
    let (mut left, mut arrived) = (vec![0; rows.len()], vec![0; rows.len()]);
    for ((from, to), count) in flows
        .into_iter()
        .filter(|(_, count)| *count > 0 && start < end)
    {
        let stacked = |sums: &mut [usize], state, row: usize| {
            let above = sums
                .get_mut(row)
                .map_or(0, |sum| std::mem::replace(sum, *sum + count));
            top(rows, state, row) + rows.thickness(above)
        };
        let (y1, y2) = (
            stacked(&mut left, before, from),
            stacked(&mut arrived, after, to),
        );
        let kind = if from == to { Kind::Stays } else { Kind::Moves };
        strokes.ribbon(kind, (start, y1), (end, y2), rows.thickness(count).max(1));
    }
}
