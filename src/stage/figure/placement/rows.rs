//! Which lanes get a row of their own, and the vertical scale.

use std::cmp::Reverse;
use std::ops::Range;

use orrery_model::base::cast::u64_of;
use orrery_model::base::sort::Sort;
use orrery_session::{Placement, PlacementState};

use crate::draw::{LABELLED_HEIGHT, px, scaled, slots};

/// If lines would be closer than this, groups are drawn as bands.
const LINE_PITCH_MIN: i32 = 3;
const LINE_PITCH_MAX: i32 = 14;
const ROW_HEIGHT_MIN: i32 = 4;
/// Rows within this distance of the plot's top or bottom get no label.
const LABEL_MARGIN: i32 = 6;
/// The distance between lines grows by at most a pixel for this many pixels of a row's height.
const LINE_PITCH_DIVISOR: i32 = 8;

/// The rows of one run, from the top.
#[derive(Clone, Debug, Default)]
pub(super) struct Rows {
    /// The lanes of each row. Only the row of the other brokers has several.
    lanes: Vec<Vec<usize>>,
    /// The row of each lane.
    rows: Vec<usize>,
    top: i32,
    pub(super) row_height: i32,
    /// The most groups of one broker and of one row, in all runs. The former fill a row.
    peaks: (usize, usize),
}

/// The lanes that are in use.
pub(super) fn used(placement: &Placement) -> Vec<usize> {
    let is_used = |lane: &usize| {
        let mut states = placement.states.iter();
        states.any(|state| state.count(*lane) > 0 || state.health_of(*lane).is_some())
    };
    (0..=placement.unplaced_lane()).filter(is_used).collect()
}

impl Rows {
    /// If the lanes need more than `height`, the brokers that change least share the last row.
    /// A broker that stops or starts keeps its row, even if the rows then get too thin to all be named.
    pub(super) fn new(placement: &Placement, height: i32) -> Self {
        let (mut separate, mut others) = (used(placement), Vec::new());
        let named = slots(height, LABELLED_HEIGHT).max(1);
        if separate.len() > named {
            separate.order_by_cached_key(|lane| Reverse(significance(placement, *lane)));
            let changing = separate.partition_point(|lane| significance(placement, *lane).0);
            let most = (changing + 1).min(slots(height, ROW_HEIGHT_MIN)).max(named);
            if separate.len() > most {
                others = separate.split_off(most - 1);
            }
            separate.order();
        }
        let mut lanes = Vec::from_iter(separate.into_iter().map(|lane| vec![lane]));
        if !others.is_empty() {
            lanes.push(others);
        }
        let row_of = |lane| lanes.iter().position(|row| row.contains(&lane)).unwrap_or_default();
        Self {
            rows: (0..=placement.unplaced_lane()).map(row_of).collect(),
            lanes,
            ..Self::default()
        }
    }

    pub(super) const fn place(&mut self, top: i32, row_height: i32, peaks: (usize, usize)) {
        (self.top, self.row_height, self.peaks) = (top, row_height, peaks);
    }

    pub(super) const fn len(&self) -> usize {
        self.lanes.len()
    }

    /// The rows that have room for a name and numbers.
    pub(super) fn labelled(&self) -> impl Iterator<Item = usize> {
        let step = slots(LABELLED_HEIGHT + self.row_height - 1, self.row_height).max(1);
        let margin = slots(LABEL_MARGIN, self.row_height);
        (margin..self.len().saturating_sub(margin)).step_by(step)
    }

    pub(super) fn lanes(&self, row: usize) -> &[usize] {
        self.lanes.get(row).map_or(&[], Vec::as_slice)
    }

    pub(super) fn row_of(&self, lane: usize) -> usize {
        self.rows.get(lane).copied().unwrap_or_default()
    }

    pub(super) fn centre(&self, row: usize) -> i32 {
        self.top + px(row) * self.row_height + self.row_height / 2
    }

    pub(super) fn count(&self, state: &PlacementState, row: usize) -> usize {
        self.lanes(row).iter().map(|lane| state.count(*lane)).sum()
    }

    /// The most groups that a row has in these states.
    pub(super) fn peak_of(&self, placement: &Placement, row: usize, states: Range<usize>) -> usize {
        let states = placement.states.get(states).into_iter().flatten();
        states.map(|state| self.count(state, row)).max().unwrap_or_default()
    }

    /// The most groups of one broker and of one row.
    pub(super) fn peaks(&self, placement: &Placement) -> (usize, usize) {
        let counts = placement.states.iter().flat_map(|state| &state.counts);
        let rows =
            (0..self.len()).map(|row| self.peak_of(placement, row, 0..placement.states.len()));
        (counts.copied().max().unwrap_or_default(), rows.max().unwrap_or_default())
    }

    /// The distance between lines, if each group has room for one.
    pub(super) fn line_pitch(&self) -> Option<i32> {
        let pitch = (self.row_height - 2) / px(self.peaks.1).max(1);
        (pitch >= LINE_PITCH_MIN).then_some(
            pitch
                .min(self.row_height / LINE_PITCH_DIVISOR + 1)
                .clamp(LINE_PITCH_MIN, LINE_PITCH_MAX),
        )
    }

    /// The height of this many groups.
    pub(super) fn thickness(&self, count: usize) -> i32 {
        match self.line_pitch() {
            Some(pitch) => px(count.min(self.peaks.1)) * pitch,
            None => scaled(u64_of(count), u64_of(self.peaks.0), self.row_height * 3 / 4),
        }
    }

    /// The top and the height of a row's groups.
    pub(super) fn band(&self, state: &PlacementState, row: usize) -> (i32, i32) {
        let count = self.count(state, row);
        let height = self.thickness(count).max((count > 0).into());
        (self.centre(row) - height / 2, height)
    }
}

/// Ranks the lanes by whether they are ever without a running broker or change their state, and then by their moves.
fn significance(placement: &Placement, lane: usize) -> (bool, bool, usize) {
    let pairs = || placement.states.iter().zip(placement.states.iter().skip(1));
    let is_down = placement.states.iter().any(|state| !state.is_serving(lane));
    let changes = is_down || pairs().any(|(one, next)| one.health_of(lane) != next.health_of(lane));
    let moved = pairs().map(|(one, next)| one.count(lane).abs_diff(next.count(lane))).sum();
    (changes, lane == placement.unplaced_lane(), moved)
}
