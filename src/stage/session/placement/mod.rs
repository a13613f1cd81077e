//! Which broker coordinates each group over a whole run: every move, outage, pause and peak.

mod decider;
mod history;
mod outage;
mod pause;
mod replay;
mod since;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use orrery_model::base::time::Millis;
use orrery_model::kaas::assignment::Health;

pub use self::decider::Decider;
pub use self::history::{GroupHistory, InterruptedTime, Interruption};
pub use self::outage::Outage;
pub use self::pause::Pause;

/// The placement of all groups over time.
///
/// A lane is an index into [`Self::brokers`]. The lane after them has the groups without a coordinator.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Placement {
    /// Every broker that exists at some time, by node id.
    pub brokers: Vec<Arc<str>>,
    /// Every group that exists at some time, sorted.
    pub groups: Vec<Arc<str>>,
    /// The initial state, and each later one that differs.
    pub states: Vec<PlacementState>,
    /// The end of the run.
    pub end: Millis,
    /// The ids that only a user's edit of `assignment.json` names, and the positions at which that holds.
    pub unknown: Vec<(Arc<str>, Range<u32>)>,
    /// When consumers do not consume, by group and time.
    pub pauses: Vec<Pause>,
    /// The pauses of single partitions, by group. An answer states the longest of these.
    pub partition_pauses: Arc<BTreeMap<usize, BTreeSet<InterruptedTime>>>,
    /// When each group got its first simulated consumer. The pauses of other groups are unknown.
    pub simulated_since: BTreeMap<usize, Millis>,
    /// The time before which the pauses were dropped to save memory.
    pub pauses_since: Option<Millis>,
}

/// The brokers and their groups from a position on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlacementState {
    /// The virtual time.
    pub at: Millis,
    /// The position in the run.
    pub frames: u32,
    /// The last action that has started.
    pub action: Option<usize>,
    /// kaas: the version that routes clients.
    pub version: Option<i64>,
    /// The state of each broker's process. `None` while it is not part of the cluster.
    pub health: Vec<Option<Health>>,
    /// The number of groups in each lane.
    pub counts: Vec<usize>,
    /// What differs from the previous state.
    pub changes: Vec<LaneChange>,
    /// How many of those give a group another broker.
    pub moves: usize,
}

/// A group that moves, appears or is deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LaneChange {
    /// Its index.
    pub group: usize,
    /// Its lane before, if it existed.
    pub from: Option<usize>,
    /// Its lane now, if it exists.
    pub to: Option<usize>,
}

impl Placement {
    /// The lane of the groups without a coordinator.
    #[must_use]
    pub const fn unplaced_lane(&self) -> usize {
        self.brokers.len()
    }

    /// The index of a group.
    #[must_use]
    pub fn index_of(&self, group: &str) -> Option<usize> {
        self.groups.binary_search_by(|id| (**id).cmp(group)).ok()
    }

    /// The state at a position of the run.
    #[must_use]
    pub fn state_at(&self, frames: u32) -> Option<&PlacementState> {
        self.states.iter().rfind(|state| state.frames <= frames)
    }

    /// The indexes of the states that these actions lead to.
    #[must_use]
    pub fn states_of(&self, actions: Range<usize>) -> Range<usize> {
        let first = |action| self.states.partition_point(|state| state.action < Some(action));
        first(actions.start)..first(actions.end)
    }

    /// Like [`Self::moves`], for one group.
    pub(crate) fn moves_of(&self, group: &str, states: Range<usize>) -> usize {
        let (index, states) = (self.index_of(group), self.states.get(states).unwrap_or_default());
        let changes = states.iter().flat_map(|state| &state.changes);
        let own = changes.filter(|change| Some(change.group) == index);
        let mut lanes = Vec::from_iter(own.flat_map(|change| [change.from, change.to]).flatten());
        lanes.retain(|lane| *lane != self.unplaced_lane());
        lanes.dedup();
        lanes.len().saturating_sub(1)
    }

    /// The number of moves that lead to these states. A group that leaves and returns counts twice.
    #[must_use]
    pub fn moves(&self, states: Range<usize>) -> usize {
        let states = self.states.get(states).unwrap_or_default();
        states.iter().map(|state| state.moves).sum()
    }

    /// The most groups that a lane has in these states.
    #[must_use]
    pub fn peak(&self, lane: usize, states: Range<usize>) -> usize {
        let states = self.states.get(states).unwrap_or_default();
        let counts = states.iter().map(|state| state.count(lane));
        counts.max().unwrap_or_default()
    }

    /// The most groups that one lane has before these states or gains in them.
    #[must_use]
    pub fn most_hosted(&self, states: Range<usize>) -> usize {
        let before = self.states.get(states.start.saturating_sub(1));
        let mut counts = before.map(|state| state.counts.clone()).unwrap_or_default();
        let changes =
            self.states.get(states).into_iter().flatten().flat_map(|state| &state.changes);
        for lane in changes.filter_map(|change| change.to) {
            counts.get_mut(lane).into_iter().for_each(|count| *count += 1);
        }
        counts.into_iter().max().unwrap_or_default()
    }

    /// The placement up to a position and its time, without what happens later.
    /// A pause that has yet to begin stays with no length, so that its move does not look harmless.
    #[must_use]
    pub fn until(&self, frames: u32, end: Millis) -> Self {
        let states = self.states.iter().take_while(|state| state.frames <= frames);
        let count = states.clone().count();
        let pauses = self
            .pauses
            .iter()
            .filter(|pause| pause.state < count && (pause.time.start <= end || pause.follows_move));
        let shorten = |pause: &Pause| Pause {
            time: pause.time.start.min(end)..pause.time.end.min(end),
            is_open: pause.time.start <= end && (pause.is_open || end < pause.time.end),
            ..*pause
        };
        Self {
            brokers: self.brokers.clone(),
            groups: self.groups.clone(),
            states: states.cloned().collect(),
            end,
            unknown: Vec::new(),
            pauses: pauses.map(shorten).collect(),
            partition_pauses: self.partition_pauses.clone(),
            simulated_since: self.simulated_since.clone(),
            pauses_since: self.pauses_since,
        }
    }
}

impl PlacementState {
    /// The number of groups in a lane.
    #[must_use]
    pub fn count(&self, lane: usize) -> usize {
        self.counts.get(lane).copied().unwrap_or_default()
    }

    /// The number of groups without a running coordinator.
    #[must_use]
    pub fn unserved(&self) -> usize {
        let lanes = (0..self.counts.len()).filter(|lane| !self.is_serving(*lane));
        lanes.map(|lane| self.count(lane)).sum()
    }

    /// The state of a lane's broker.
    #[must_use]
    pub fn health_of(&self, lane: usize) -> Option<Health> {
        self.health.get(lane).copied().flatten()
    }

    /// Whether a lane has a running broker.
    #[must_use]
    pub fn is_serving(&self, lane: usize) -> bool {
        self.health_of(lane).is_some_and(|health| health != Health::Dead)
    }
}
