//! The labels that say how long an outage or a pause lasts.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Range;

use orrery_model::base::messages::{Key, Message};
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_session::told_time;

use super::strokes::Kind;
use super::{Plot, Track, lanes};
use crate::draw::{Area, Colour, TEXT_SIZE, Text};
use crate::timeline::length;
use crate::{Frame, keys};

/// Only the longest outages and pauses are tried for a label.
const TRIED_MAX: usize = 16;
const LABEL_LIFT: i32 = 15;
const PAUSE_LABEL_LIFT: i32 = 21;
/// A shorter outage or pause gets no label.
const LABELLED_MS_MIN: Millis = 50;
const LABEL_EXTRA_WIDTH: i32 = 6;
/// A label may reach this far above its room.
const LABEL_OVERHANG_MAX: i32 = 3;

/// An outage or the pauses after one move, with its label.
struct Cost {
    kind: Kind,
    lane: usize,
    time: Range<Millis>,
    ms: Millis,
    label: Key,
}

fn costs_of(track: &Track) -> Vec<Cost> {
    let mut outages = Vec::from_iter(&track.outages);
    outages.order_by_key(|outage| Reverse(length(&outage.time)));
    let outages = outages.into_iter().map(|outage| {
        let is_open = outage.states.end == track.placement.states.len();
        Cost {
            kind: Kind::Outage,
            lane: outage.lane,
            time: outage.time.clone(),
            ms: length(&outage.time),
            label: if is_open { keys::PLACEMENT_OUTAGE_OPEN } else { keys::PLACEMENT_OUTAGE },
        }
    });
    let mut longest = BTreeMap::new();
    for pause in &track.placement.pauses {
        let known = longest.entry((pause.state, pause.lane, pause.follows_move)).or_insert(pause);
        *known = std::cmp::max_by_key(pause, *known, |pause| length(&pause.time));
    }
    let mut pauses = Vec::from_iter(longest.into_values());
    pauses.order_by_key(|pause| Reverse(length(&pause.time)));
    let pauses = pauses.into_iter().map(|pause| Cost {
        kind: Kind::Pause,
        lane: pause.lane,
        time: pause.time.clone(),
        ms: length(&pause.time),
        label: if pause.is_open { keys::PLACEMENT_PAUSE_OPEN } else { keys::PLACEMENT_PAUSE },
    });
    outages.chain(pauses).filter(|cost| cost.ms >= LABELLED_MS_MIN && track.is_timed).collect()
}

/// Labels the longest outage and the longest pause of the stretch. A plot of bands has no room, and relies on the legend.
pub(super) fn costs(frame: Frame, plot: &Plot<'_>) -> Vec<(Kind, Area, Text, &'static str)> {
    if plot.rows.line_pitch().is_none() {
        return Vec::new();
    }
    let (all, stretch) = (costs_of(plot.track), &plot.track.stretch);
    let placement = &plot.track.placement;
    let state = |at| placement.states.partition_point(|state| state.at <= at);
    let whole =
        placement.longest_outage(state(stretch.start).saturating_sub(1)..state(stretch.end));
    let is_told = |cost: &&Cost| {
        // An outage goes on if its groups pass to another lane without a running broker.
        let is_part = cost.kind == Kind::Outage && cost.ms < whole;
        cost.time.start < stretch.end && stretch.start < cost.time.end && !is_part
    };
    let told = Vec::from_iter(all.iter().filter(is_told));
    let mut labels: Vec<(Kind, Area, _, _)> = Vec::new();

    let kinds = told.chunk_by(|one, next| one.kind == next.kind);
    let longest = kinds.filter_map(|costs| costs.chunk_by(|one, next| one.ms == next.ms).next());
    for cost in longest.flat_map(|costs| costs.iter().take(TRIED_MAX)) {
        if labels.iter().any(|(kind, ..)| *kind == cost.kind) {
            continue;
        }

        let (colour, class) = match cost.kind {
            Kind::Outage => (Colour::WARNING, "outage-time"),
            _ => (Colour::ERROR, "pause-time"),
        };
        let text =
            Text::new(frame.say(Message::new(cost.label).with("time", vec![told_time(cost.ms)])))
                .bold()
                .colour(colour);
        // A label keeps clear of harm of the other kind in any row, which it would seem to describe.
        let others = all.iter().filter(|other| {
            let is_apart = other.time.end <= cost.time.start || cost.time.end <= other.time.start;
            is_apart && other.kind != cost.kind
        });
        let is_free = |area: &Area| {
            let mut others = others.clone().map(|other| plot.scale.edges(&other.time));
            others.all(|(left, right)| right <= area.x || area.right() <= left)
                && !labels.iter().any(|(_, placed, ..)| overlap(*placed, *area))
                && is_empty(plot, *area)
        };
        if let Some(area) = places(plot, cost, text.width() + LABEL_EXTRA_WIDTH).find(is_free) {
            labels.push((cost.kind, area, text, class));
        }
    }
    labels
}

/// The candidate areas for a label: above, below and after its outage or pause.
fn places(plot: &Plot<'_>, cost: &Cost, width: i32) -> impl Iterator<Item = Area> + use<> {
    let ((left, right), row) = (plot.scale.edges(&cost.time), plot.rows.row_of(cost.lane));
    let steps = plot.steps.iter().filter(|step| step.start < right && left < step.next);
    let bands = steps.clone().map(|step| plot.rows.band(step.state, row));
    let (top, height) = bands.max_by_key(|(_, height)| *height).unwrap_or_default();
    let curve = steps.map(|step| step.end).fold(left, i32::max);
    let after = plot.steps.iter().find(|step| step.start == right).map_or(right, |step| step.end);
    // The playhead often stands at the move, between the label of an outage and that of a pause.
    let nearest = if cost.kind == Kind::Outage { right - width } else { curve + 1 };
    let xs = [
        nearest,
        (left + right - width) / 2,
        left,
        right - width,
        left - width,
        after + 1,
        plot.area.right() - width,
    ];
    let xs = xs.into_iter().filter(move |x| *x <= after + 1 && left <= x + width);
    // The label of an outage stands above the outline of the broker that is down.
    let down = lanes::outline(plot, row).0 - LABEL_LIFT;
    let first = if cost.kind == Kind::Outage { down } else { top - PAUSE_LABEL_LIFT };
    let centred = plot.rows.centre(row) - TEXT_SIZE / 2;
    let ys = [first, top - LABEL_LIFT, top + height + 1, centred];
    xs.flat_map(move |x| ys.map(|y| Area::new(x, y, width, TEXT_SIZE)))
}

const fn overlap(one: Area, other: Area) -> bool {
    one.x < other.right()
        && other.x < one.right()
        && one.y < other.bottom()
        && other.y < one.bottom()
}

/// Whether an area is among the rows, and covers no group, break or curve of a move.
fn is_empty(plot: &Plot<'_>, area: Area) -> bool {
    let (rows, room) = (&plot.rows, plot.area);
    let mut steps =
        plot.steps.iter().filter(|step| step.start < area.right() && area.x < step.next);
    let is_within = room.x <= area.x
        && area.right() <= room.right()
        && room.y - LABEL_OVERHANG_MAX <= area.y
        && area.bottom() <= room.bottom();
    is_within
        && !plot.scale.gaps(room).any(|gap| overlap(gap, area))
        && steps.all(|step| {
            let mut bands = (0..rows.len()).map(|row| rows.band(step.state, row));
            let crosses = |from: usize, to: usize| {
                let [one, other] = [from, to].map(|lane| rows.centre(rows.row_of(lane)));
                one.min(other) < area.bottom() && area.y < one.max(other)
            };
            let mut moves = step.flows.keys().filter_map(|(from, to, _)| Some((*from, (*to)?)));
            bands.all(|(top, height)| height == 0 || top + height <= area.y || area.bottom() <= top)
                && (step.end <= area.x || !moves.any(|(from, to)| crosses(from, to)))
        })
}
