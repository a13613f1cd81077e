//! The periods in which a group's simulated consumers leave a partition unprocessed.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use orrery_measure::ownership::{Ownership, Row};
use orrery_model::base::collect::Collect;
use orrery_model::base::time::Millis;

use super::{InterruptedTime, Interruption, Placement};
use crate::Run;

/// Consumers find out about a move with their next request, which comes long before this.
const NOTICE_MS_MAX: Millis = 45_000;

/// A period in which a group on one lane has a partition that no consumer processes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pause {
    /// The group's index.
    pub group: usize,
    /// Its lane. If the group moves during a pause, another pause begins.
    pub lane: usize,
    /// The index of the state that brought it there.
    pub state: usize,
    /// When it pauses.
    pub time: Range<Millis>,
    /// Whether it is the first pause after a move, and no step in between concerned the group's consumers.
    pub follows_move: bool,
    /// Whether it has not ended when the placement does.
    pub is_open: bool,
}

impl Placement {
    pub(super) fn with_pauses(mut self, run: &Run) -> Self {
        let playback = &*run.playback;
        let (last, mut groups) = (playback.last_state(), BTreeMap::new());
        self.pauses_since = last.clients().ownership_log().truncated_at();
        for (id, history) in run.histories() {
            if let Some((group, since)) = self.index_of(id).zip(history.first_assignment()) {
                let pauses = history.pauses();
                self.simulated_since
                    .insert(group, pauses.first().map_or(since, |first| since.min(first.start)));
                Arc::make_mut(&mut self.partition_pauses).insert(group, partition_pauses(history));
                groups.insert(group, pauses);
            }
        }
        let mut arrivals = BTreeMap::<usize, Vec<_>>::new();
        for (index, state) in self.states.iter().enumerate() {
            let changes = state.changes.iter();
            for change in changes.filter(|change| groups.contains_key(&change.group)) {
                let of_group = arrivals.entry(change.group).or_default();
                of_group.push((index, state, change));
            }
        }
        let steps = (1..).zip(playback.frames());
        let mut commands = BTreeSet::new();
        for (position, frame) in steps.filter(|(_, frame)| frame.step.is_some()) {
            let events = playback.events_of(position - 1).iter();
            let of_clients = events.filter(|event| event.client.is_some());
            let commanded = of_clients.filter_map(|event| self.index_of(event.group.as_ref()?));
            commands.extend(commanded.map(|group| (group, frame.at, position)));
        }
        let mut pauses = Vec::new();
        for ((group, arrivals), times) in
            arrivals.iter().filter_map(|entry| Some((entry, groups.get(entry.0)?)))
        {
            let ends = arrivals.iter().skip(1).map(|(_, state, _)| state.at);
            for ((index, state, change), end) in arrivals.iter().zip(ends.chain([self.end])) {
                let Some(lane) = change.to else { continue };
                let later = times.iter().skip_while(|time| time.end <= state.at);
                for (nth, time) in later.take_while(|time| time.start < end).enumerate() {
                    let mut between = commands.range((*group, state.at, state.frames + 1)..);
                    let is_commanded =
                        between.next().is_some_and(|next| (next.0, next.1) <= (*group, time.start));
                    let is_prompt = (state.at..state.at + NOTICE_MS_MAX).contains(&time.start);
                    pauses.push(Pause {
                        group: *group,
                        lane,
                        state: *index,
                        time: time.start.max(state.at)..time.end.min(end),
                        is_open: end == self.end && end < time.end,
                        follows_move: change.from.is_some()
                            && nth == 0
                            && is_prompt
                            && !is_commanded,
                    });
                }
            }
        }
        Self { pauses, ..self }
    }
}

fn partition_pauses(history: &Ownership) -> BTreeSet<InterruptedTime> {
    let pauses = history.rows.iter().flat_map(Row::pauses);
    pauses
        .map(|(time, is_stalled)| InterruptedTime {
            start: time.start,
            end: (time.end < Millis::MAX).then_some(time.end),
            kind: if is_stalled { Interruption::NotPolled } else { Interruption::NoConsumer },
        })
        .into_set()
}
