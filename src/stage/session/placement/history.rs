//! What each group has gone through since an action. Groups with the same history are counted together.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;

use super::Placement;

/// Why a group does not work as usual.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Interruption {
    /// The group has no running coordinator.
    CannotCommit,
    /// No broker runs.
    NoBroker,
    /// A partition has no owner.
    NoConsumer,
    /// A partition has an owner that does not poll, and then possibly none.
    NotPolled,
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
    /// Whether the action can erase its offsets on real kaas.
    pub can_lose_offsets: bool,
}

/// A group with its first and its last lane.
#[derive(Clone, Copy)]
struct GroupLanes {
    /// The index of the group.
    group: usize,
    /// Its lane before the action.
    first: usize,
    /// Its lane at the end.
    last: usize,
}

impl Placement {
    /// The histories from the state with the index `first` on, whose action is at `since`, each with the indexes of its groups.
    /// The groups in `exposed` can lose offsets.
    pub(crate) fn histories(
        &self,
        first: usize,
        since: Millis,
        exposed: &BTreeSet<Arc<str>>,
    ) -> BTreeMap<GroupHistory, Vec<usize>> {
        let mut groups = BTreeMap::<usize, (GroupLanes, GroupHistory)>::new();
        for (index, state) in self.states.iter().enumerate() {
            for change in &state.changes {
                let (group, Some(lane)) = (change.group, change.to) else {
                    groups.remove(&change.group);
                    continue;
                };
                let here = GroupLanes { group, first: lane, last: lane };
                let (lanes, history) =
                    groups.entry(group).or_insert_with(|| (here, GroupHistory::default()));
                lanes.last = lane;
                if index < first {
                    lanes.first = lane;
                } else if lane != lanes.first && state.is_serving(lane) {
                    history.moved_at.get_or_insert(state.at);
                }
            }
            if state.unserved() > 0 {
                let kind = if self.has_no_broker(state) {
                    Interruption::NoBroker
                } else {
                    Interruption::CannotCommit
                };
                let end = self.states.get(index + 1).map(|next| next.at);
                for (_, history) in
                    groups.values_mut().filter(|(lanes, _)| !state.is_serving(lanes.last))
                {
                    history.add(kind, state.at, end);
                }
            }
        }

        let mut histories = BTreeMap::<_, Vec<_>>::new();
        for (lanes, mut history) in groups.into_values() {
            history
                .interruptions
                .retain(|time| time.end.is_none_or(|end| end > time.start.max(since)));
            history.interruptions.extend(self.longest_pauses(lanes.group, since));
            history.interruptions.order();
            history.can_lose_offsets =
                self.groups.get(lanes.group).is_some_and(|id| exposed.contains(id));
            history.is_simulated = self.simulated_since.contains_key(&lanes.group);
            histories.entry(history).or_default().push(lanes.group);
        }
        histories
    }

    /// A group's pauses from `since` on. Where those of its partitions overlap, the longest stands for them.
    fn longest_pauses(&self, group: usize, since: Millis) -> Vec<InterruptedTime> {
        let all = self.partition_pauses.get(&group).into_iter().flatten();
        let within =
            all.filter(|time| time.start <= self.end && time.end.is_none_or(|end| end > since));
        let mut pauses = Vec::from_iter(within.map(|time| InterruptedTime {
            start: time.start.max(since),
            end: time.end.filter(|end| *end <= self.end),
            kind: time.kind,
        }));
        pauses.order_by_key(|time| Reverse(time.length()));
        let mut longest = Vec::<InterruptedTime>::new();
        for pause in pauses {
            if longest.iter().all(|longer| longer.precedes(pause) || pause.precedes(*longer)) {
                longest.push(pause);
            }
        }
        longest
    }
}

impl InterruptedTime {
    /// The duration, or `Millis::MAX` if the interruption has not ended.
    fn length(self) -> Millis {
        self.end.map_or(Millis::MAX, |end| end - self.start)
    }

    fn precedes(self, other: Self) -> bool {
        self.end.is_some_and(|end| end <= other.start)
    }
}

impl GroupHistory {
    /// Continues the last interruption, or begins another.
    fn add(&mut self, kind: Interruption, start: Millis, end: Option<Millis>) {
        match self.interruptions.last_mut() {
            Some(last) if (last.kind, last.end) == (kind, Some(start)) => last.end = end,
            _ => self.interruptions.push(InterruptedTime { start, end, kind }),
        }
    }

    /// The duration of the group's longest interruption of this kind, or `Millis::MAX` if one has
    /// not ended.
    #[must_use]
    pub fn longest(&self, kind: Interruption) -> Millis {
        let own = self.interruptions.iter().filter(|time| time.kind == kind);
        own.map(|time| time.length()).max().unwrap_or_default()
    }
}
