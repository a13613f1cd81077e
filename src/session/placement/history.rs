//! What each group has gone through since an action. Groups with the same history are counted together.

use std::collections::BTreeMap;

use orrery_model::base::time::Millis;

use super::Placement;

/// Why a group does not work as usual.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Interruption {
    /// The group has no running coordinator.
    CannotCommit,
    /// A partition has no consumer that processes it.
    NoConsumer,
}

/// A time in which a group is interrupted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct InterruptedTime {
    /// When it begins.
    pub start: Millis,
    /// `None` if it has not ended.
    pub end: Option<Millis>,
    /// What does not work.
    pub kind: Interruption,
}

/// The moves and interruptions of a group.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct GroupHistory {
    /// When it first got another running coordinator.
    pub moved_at: Option<Millis>,
    /// In order. Those of different kinds may overlap.
    pub interruptions: Vec<InterruptedTime>,
    /// Whether it has simulated consumers. Otherwise its pauses are unknown.
    pub is_simulated: bool,
}

/// A group with its first and its last lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GroupLanes {
    /// The index of the group.
    pub group: usize,
    /// Its lane before the action.
    pub first: usize,
    /// Its lane at the end.
    pub last: usize,
}

impl Placement {
    /// The histories from the state with the index `first` on, whose action is at `since`, each with its groups.
    #[must_use]
    pub fn histories(
        &self,
        first: usize,
        since: Millis,
    ) -> BTreeMap<GroupHistory, Vec<GroupLanes>> {
        let mut groups = BTreeMap::<usize, (GroupLanes, GroupHistory)>::new();
        for (index, state) in self.states.iter().enumerate() {
            for change in &state.changes {
                let (group, Some(lane)) = (change.group, change.to) else {
                    groups.remove(&change.group);
                    continue;
                };
                let here = GroupLanes {
                    group,
                    first: lane,
                    last: lane,
                };
                let (lanes, history) = groups
                    .entry(group)
                    .or_insert_with(|| (here, GroupHistory::default()));
                lanes.last = lane;
                if index < first {
                    lanes.first = lane;
                } else if lane != lanes.first && state.is_serving(lane) {
                    history.moved_at.get_or_insert(state.at);
                }
            }
            if state.unserved() > 0 {
                let end = self.states.get(index + 1).map(|next| next.at);
                for (_, history) in groups
                    .values_mut()
                    .filter(|(lanes, _)| !state.is_serving(lanes.last))
                {
                    history.add(Interruption::CannotCommit, state.at, end);
                }
            }
        }
        for pause in &self.pauses {
            if let Some((_, history)) = groups.get_mut(&pause.group) {
                history.add(
                    Interruption::NoConsumer,
                    pause.time.start.max(since),
                    (!pause.is_open).then_some(pause.time.end),
                );
            }
        }
        let mut histories = BTreeMap::<_, Vec<_>>::new();
        for (lanes, mut history) in groups.into_values() {
            history
                .interruptions
                .retain(|time| time.end.is_none_or(|end| end > time.start.max(since)));
            history.interruptions.sort();
            history.is_simulated = self.simulated_since.contains_key(&lanes.group);
            histories.entry(history).or_default().push(lanes);
        }
        histories
    }
}

impl GroupHistory {
    /// Continues the last interruption, or begins another.
    fn add(&mut self, kind: Interruption, start: Millis, end: Option<Millis>) {
        match self.interruptions.last_mut() {
            Some(last) if (last.kind, last.end) == (kind, Some(start)) => last.end = end,
            _ => self
                .interruptions
                .push(InterruptedTime { start, end, kind }),
        }
    }

    /// The length of its longest interruption of a kind. One that has not ended is the longest possible.
    #[must_use]
    pub fn longest(&self, kind: Interruption) -> Millis {
        let own = self.interruptions.iter().filter(|time| time.kind == kind);
        own.map(|time| time.end.map_or(Millis::MAX, |end| end - time.start))
            .max()
            .unwrap_or_default()
    }
}
