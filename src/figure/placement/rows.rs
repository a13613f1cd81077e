//! Which lanes get a row of their own, and the vertical scale.

use std::cmp::Reverse;

use orrery_model::base::cast::u64_of;
use orrery_session::{Placement, PlacementState};

use super::{ROW_HEIGHT_MIN, Track};
use crate::draw::{px, scaled, slots};

/// Thinner lines merge into bands.
const LINE_PITCH_MIN: i32 = 3;
const LINE_PITCH_MAX: i32 = 8;

/// The rows of one run, from the top.
#[derive(Clone, Debug)]
pub(super) struct Rows {
    /// The lanes of each row. Only the row of the other brokers has several.
    lanes: Vec<Vec<usize>>,
    /// The row of each lane.
    rows: Vec<usize>,
    top: i32,
    pub(super) each: i32,
    /// The number of groups that fill a row.
    peak: usize,
}

/// The lanes that are in use.
fn used(placement: &Placement, states: usize) -> Vec<usize> {
    let is_used = |lane: &usize| {
        let mut states = placement.states.iter().take(states);
        states.any(|state| state.count(*lane) > 0 || state.health_of(*lane).is_some())
    };
    (0..=placement.unplaced_lane()).filter(is_used).collect()
}

/// The number of rows without a limit of height.
pub(super) fn count(placement: &Placement) -> usize {
    used(placement, usize::MAX).len()
}

impl Rows {
    /// If the lanes need more than `height`, the brokers that change least share the last row.
    pub(super) fn new(track: &Track, height: i32) -> Self {
        let placement = &*track.placement;
        let (mut own, most) = (
            used(placement, track.spans.len()),
            slots(height, ROW_HEIGHT_MIN).max(3),
        );
        let mut others = Vec::new();
        if own.len() > most {
            own.sort_by_cached_key(|lane| Reverse(significance(placement, *lane)));
            others = own.split_off(most - 1);
            own.sort_unstable();
        }
        let mut lanes = Vec::from_iter(own.into_iter().map(|lane| vec![lane]));
        lanes.extend((!others.is_empty()).then_some(others));
        let row_of = |lane| {
            lanes
                .iter()
                .position(|own| own.contains(&lane))
                .unwrap_or_default()
        };
        Self {
            rows: (0..=placement.unplaced_lane()).map(row_of).collect(),
            lanes,
            top: 0,
            each: ROW_HEIGHT_MIN,
            peak: 0,
        }
    }

    pub(super) const fn place(&mut self, top: i32, each: i32, peak: usize) {
        (self.top, self.each, self.peak) = (top, each, peak);
    }

    pub(super) const fn len(&self) -> usize {
        self.lanes.len()
    }

    pub(super) fn height(&self) -> i32 {
        px(self.len()) * self.each
    }

    pub(super) fn lanes(&self, row: usize) -> &[usize] {
        self.lanes.get(row).map_or(&[], Vec::as_slice)
    }

    /// The lane of a row that has only one.
    pub(super) fn only_lane(&self, row: usize) -> Option<usize> {
        match self.lanes(row) {
            [only] => Some(*only),
            _ => None,
        }
    }

    pub(super) fn row_of(&self, lane: usize) -> usize {
        self.rows.get(lane).copied().unwrap_or_default()
    }

    pub(super) fn centre(&self, row: usize) -> i32 {
        self.top + px(row) * self.each + self.each / 2
    }

    pub(super) fn count(&self, state: &PlacementState, row: usize) -> usize {
        self.lanes(row).iter().map(|lane| state.count(*lane)).sum()
    }

    /// Whether all groups of a row are without a running coordinator.
    pub(super) fn is_out(&self, state: &PlacementState, row: usize) -> bool {
        self.lanes(row).iter().all(|lane| !state.is_serving(*lane))
    }

    /// The most groups that a row has in the first states.
    pub(super) fn peak_of(&self, track: &Track, row: usize, states: usize) -> usize {
        let states = track.placement.states.iter().take(states);
        states
            .map(|state| self.count(state, row))
            .max()
            .unwrap_or_default()
    }

    /// The peak that decides the scale.
    pub(super) fn scale_peak(&self, track: &Track) -> usize {
        let peaks = (0..self.len()).map(|row| self.peak_of(track, row, track.spans.len()));
        peaks.max().unwrap_or_default()
    }

    /// The distance between lines, if each group has room for one.
    pub(super) fn line_pitch(&self) -> Option<i32> {
        let pitch = (self.each - 2) / px(self.peak).max(1);
        (pitch >= LINE_PITCH_MIN).then_some(pitch.min(LINE_PITCH_MAX))
    }

    /// The height of a band of this many groups.
    pub(super) fn thickness(&self, count: usize) -> i32 {
        scaled(u64_of(count), u64_of(self.peak), self.each - 3)
    }
}

/// Ranks the groups without a coordinator first, then brokers by their changes of state, and then by those of their groups.
fn significance(placement: &Placement, lane: usize) -> (bool, bool, usize) {
    let pairs = || placement.states.iter().zip(placement.states.iter().skip(1));
    let is_down = placement.states.iter().any(|state| !state.is_serving(lane));
    let changes = is_down || pairs().any(|(one, next)| one.health_of(lane) != next.health_of(lane));
    let moved = pairs()
        .map(|(one, next)| one.count(lane).abs_diff(next.count(lane)))
        .sum();
    (lane == placement.unplaced_lane(), changes, moved)
}
