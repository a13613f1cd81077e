//! The periods in which groups have no running coordinator.

use std::collections::BTreeMap;
use std::ops::Range;

use orrery_model::base::time::Millis;

use super::{Placement, PlacementState};

/// A period in which the groups of a lane have no running coordinator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outage {
    /// The lane.
    pub lane: usize,
    /// The indexes of its states.
    pub states: Range<usize>,
    /// When it lasts, up to the end of the run.
    pub time: Range<Millis>,
}

/// The states at which the outages of one lane's groups began.
struct Starts {
    /// The start for the groups that the lane had when its broker stopped.
    initial: usize,
    /// The start for each group that came later.
    arrived: BTreeMap<usize, usize>,
}

impl Placement {
    /// The outages of all lanes.
    #[must_use]
    pub fn outages(&self) -> Vec<Outage> {
        let mut outages = Vec::new();
        for lane in 0..=self.unplaced_lane() {
            let is_out = |state: &PlacementState| state.count(lane) > 0 && !state.is_serving(lane);
            let mut start = 0;
            for run in self.states.chunk_by(|one, next| is_out(one) == is_out(next)) {
                let states = start..start + run.len();
                start = states.end;
                if let Some(first) = run.first().filter(|first| is_out(first)) {
                    let end = self.states.get(states.end).map_or(self.end, |next| next.at);
                    outages.push(Outage { lane, states, time: first.at..end.max(first.at) });
                }
            }
        }
        outages
    }

    /// The longest time for which one group has no running coordinator, of those that overlap these states.
    /// An outage continues when its group passes from one lane without a running broker to another.
    #[must_use]
    pub fn longest_outage(&self, states: Range<usize>) -> Millis {
        let time = |index: usize| self.states.get(index).map_or(self.end, |state| state.at);
        let mut longest = 0;
        let mut finish = |start: Option<usize>, end: usize| {
            if let Some(start) = start.filter(|start| *start < states.end && states.start < end) {
                longest = time(end).saturating_sub(time(start)).max(longest);
            }
        };
        let (mut down, mut previous) = (BTreeMap::<usize, Starts>::new(), None);
        for (index, state) in self.states.iter().enumerate() {
            for (lane, starts) in down.iter().filter(|(lane, _)| state.is_serving(**lane)) {
                finish(starts.earliest(previous, *lane), index);
            }
            for lane in (0..=self.unplaced_lane()).filter(|lane| !state.is_serving(*lane)) {
                down.entry(lane).or_insert(Starts { initial: index, arrived: BTreeMap::new() });
            }
            for change in &state.changes {
                let left = change.from.and_then(|lane| down.get_mut(&lane));
                let start =
                    left.map(|left| left.arrived.remove(&change.group).unwrap_or(left.initial));
                let lane = change.to.filter(|lane| !state.is_serving(*lane));
                match lane.and_then(|lane| down.get_mut(&lane)) {
                    Some(starts) => _ = starts.arrived.insert(change.group, start.unwrap_or(index)),
                    None => finish(start, index),
                }
            }
            down.retain(|lane, _| !state.is_serving(*lane));
            previous = Some(state);
        }
        for (lane, starts) in &down {
            finish(starts.earliest(previous, *lane), self.states.len());
        }
        longest
    }

    /// The times in which groups wait while no broker runs.
    pub fn times_without_broker(&self) -> impl Iterator<Item = Range<Millis>> {
        let ends = self.states.iter().skip(1).map(|next| next.at).chain([self.end]);
        let times = self
            .states
            .iter()
            .zip(ends)
            .filter(|(state, end)| state.at < *end && self.has_no_broker(state));
        times.map(|(state, end)| state.at..end)
    }

    pub(super) fn has_no_broker(&self, state: &PlacementState) -> bool {
        state.unserved() > 0 && !(0..self.brokers.len()).any(|lane| state.is_serving(lane))
    }

    /// Whether groups waited in these states while no broker ran, until one did again.
    pub(crate) fn had_no_broker(&self, states: Range<usize>) -> bool {
        let states = self.states.get(states).unwrap_or_default();
        states
            .iter()
            .zip(states.iter().skip(1))
            .any(|(state, next)| state.at < next.at && self.has_no_broker(state))
    }

    /// The longest time for which one group had no running coordinator, of those that end after `since`.
    pub(crate) fn longest_outage_of(&self, group: &str, since: Millis) -> Millis {
        let (group, mut lane, mut current, mut longest) = (self.index_of(group), None, 0, 0);
        let ends = self.states.iter().skip(1).map(|state| state.at);
        for (state, end) in self.states.iter().zip(ends.chain([self.end])) {
            let own = state.changes.iter().find(|own| Some(own.group) == group);
            lane = own.map_or(lane, |own| own.to);
            current = match lane.is_some_and(|lane| !state.is_serving(lane)) {
                true => current + end.saturating_sub(state.at),
                false => 0,
            };
            if end > since {
                longest = current.max(longest);
            }
        }
        longest
    }
}

impl Starts {
    /// The first start among the groups that a lane has in a state.
    fn earliest(&self, state: Option<&PlacementState>, lane: usize) -> Option<usize> {
        let initial = (state?.count(lane) > self.arrived.len()).then_some(self.initial);
        self.arrived.values().copied().chain(initial).min()
    }
}

#[cfg(test)]
mod tests {
    use crate::{Edit, Session};

    #[test]
    fn only_the_groups_of_a_killed_broker_have_its_outage() {
        let job = Session::example().unwrap().edit(&Edit::Kill("kaas-1".into()));
        let session = job.unwrap().finish().unwrap();
        let placement = session.primary().placement();
        let longest = placement.longest_outage(0..placement.states.len());
        assert!(longest > 0);
        assert_eq!(placement.longest_outage_of("billing", 0), longest);
        assert_eq!(placement.longest_outage_of("billing", placement.end), 0);
        assert_eq!(placement.longest_outage_of("email", 0), 0);
    }
}
