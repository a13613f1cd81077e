//! The later part of a placement, as if the run had begun there.

use orrery_model::base::collect::Collect;
use orrery_model::base::time::Millis;

use super::{LaneChange, Pause, Placement, PlacementState};

impl Placement {
    /// The states from the index `first` on, after one that stands for all earlier ones. Times count from `start`.
    #[must_use]
    pub fn since(&self, first: usize, start: Millis) -> Self {
        let (earlier, later) = self.states.split_at(first.max(1).min(self.states.len()));
        let changes = earlier.iter().flat_map(|state| &state.changes);
        let lanes = changes.map(|change| (change.group, change.to)).into_map();
        let initial = PlacementState {
            at: 0,
            moves: 0,
            changes: lanes
                .into_iter()
                .filter(|(_, lane)| lane.is_some())
                .map(|(group, to)| LaneChange { group, from: None, to })
                .collect(),
            ..earlier.last().cloned().unwrap_or_default()
        };
        let shifted = |at: Millis| at.saturating_sub(start);
        let later =
            later.iter().map(|state| PlacementState { at: shifted(state.at), ..state.clone() });
        let pauses = self.pauses.iter().filter(|pause| pause.time.end > start).map(|pause| Pause {
            state: (pause.state + 1).saturating_sub(earlier.len()),
            time: shifted(pause.time.start)..shifted(pause.time.end),
            ..*pause
        });
        Self {
            brokers: self.brokers.clone(),
            groups: self.groups.clone(),
            states: [initial].into_iter().chain(later).collect(),
            end: shifted(self.end),
            pauses: pauses.collect(),
            simulated_since: self
                .simulated_since
                .iter()
                .map(|(group, at)| (*group, shifted(*at)))
                .into_map(),
            pauses_since: self.pauses_since.and_then(|at| at.checked_sub(start)),
            ..Self::default()
        }
    }
}
