//! The state of all consumers at the position, updated group by group while playing.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::client::{Consumer, State};
use orrery_model::protocol::event::{Cause, Event, EventKind};
use orrery_model::sim::Simulation;

use super::real_members::Stopped;
use super::status::{self, ByGroup};
use super::{ConsumerCounts, ConsumerStatus, real_members};

#[derive(Clone, Debug)]
pub(super) struct Census {
    pub(super) statuses: ByGroup,
    /// The effect of the last action on each group's consumers.
    effects: BTreeMap<Arc<str>, ConsumerCounts>,
    removed: usize,
}

impl Census {
    /// `events` are those between `before` and `now`.
    pub(super) fn new(before: &Simulation, now: &Simulation, events: &[Event]) -> Self {
        let statuses = status::consumers(now);
        let effects =
            statuses.iter().map(|(group, statuses)| (group.clone(), effect(statuses, before, now)));
        Self { effects: effects.into_map(), statuses, removed: removed_members(events) }
    }

    /// The census after further events that leave the coordinators as they are. `None` if one of
    /// them starts a consumer.
    pub(super) fn after(
        &self,
        before: &Simulation,
        now: &Simulation,
        events: &[Event],
    ) -> Option<Self> {
        if events.iter().any(|event| event.what == EventKind::ClientStarted) {
            return None;
        }
        let mut next = self.clone();
        next.removed += removed_members(events);
        let groups: BTreeSet<_> = events.iter().filter_map(|event| event.group.as_ref()).into_set();
        for group in groups {
            if let Some(statuses) = next.statuses.get_mut(group) {
                let consumers = statuses.iter().filter_map(|status| now.clients().get(&status.id));
                *statuses = status::of_group(now.system(), group, consumers);
                next.effects.insert(group.clone(), effect(statuses, before, now));
            }
        }
        Some(next)
    }

    /// Adds the members that real clients of a lab have.
    pub(super) fn add_real_members(
        &mut self,
        before: &Simulation,
        now: &Simulation,
        events: &[Event],
        stopped: &Stopped,
    ) {
        // Real clients leave when they choose to, so only a timeout counts as an effect.
        let timed = events.iter().filter(|event| matches!(event.because, Cause::Timer { .. }));
        self.removed = removed_members(timed);
        for group in now.cluster().all_groups() {
            let simulated = self.statuses.get(&group).map(Vec::as_slice).unwrap_or_default();
            if let Some((statuses, counts)) =
                real_members::of_group(before, now, &group, simulated, stopped)
            {
                self.statuses.entry(group.clone()).or_default().extend(statuses);
                let effect = self.effects.entry(group).or_default();
                effect.rejoining += counts.rejoining;
                effect.rejoined += counts.rejoined;
                effect.carried_on += counts.carried_on;
            }
        }
    }

    pub(super) fn total(&self) -> ConsumerCounts {
        let sum = |count: fn(&ConsumerCounts) -> usize| self.effects.values().map(count).sum();
        ConsumerCounts {
            rejoining: sum(|effect| effect.rejoining),
            rejoined: sum(|effect| effect.rejoined),
            carried_on: sum(|effect| effect.carried_on),
            removed: self.removed,
        }
    }
}

fn effect(statuses: &[ConsumerStatus], before: &Simulation, now: &Simulation) -> ConsumerCounts {
    let mut counts = ConsumerCounts::default();
    let membership =
        |consumer: &Consumer| (consumer.member_id().clone(), consumer.assignments_received());
    let states =
        |status: &ConsumerStatus| [before, now].map(|state| state.clients().get(&status.id));
    let has_ended = |consumer: &Consumer| matches!(consumer.state(), State::Dead | State::Fenced);
    // A group that was forming, and that the action has left alone, would have joined anyway.
    let is_first_join = statuses.iter().all(|status| match states(status) {
        [Some(before), Some(now)] => {
            before.assignments_received() == 0
                && has_ended(before) == has_ended(now)
                && (before.coordinator()).is_none_or(|broker| Some(broker) == now.coordinator())
        }
        _ => false,
    });
    for status in statuses.iter().filter(|_| !is_first_join) {
        let [before, now] = states(status);
        if !status.reading {
            counts.rejoining += usize::from(status.is_rejoining());
        } else if before.map(membership) != now.map(membership) {
            counts.rejoined += 1;
        } else if before.map(Consumer::coordinator) != now.map(Consumer::coordinator) {
            counts.carried_on += 1;
        }
    }
    counts
}

fn removed_members<'e>(events: impl IntoIterator<Item = &'e Event>) -> usize {
    events.into_iter().filter(|event| matches!(event.what, EventKind::MemberRemoved { .. })).count()
}
