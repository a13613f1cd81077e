//! The outages of a step that have ended, so that its last snapshot does not show them.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroUsize;
use std::sync::Arc;

use orrery_model::base::collect::Collect;

use super::differences::Difference;
use crate::evidence::replicas::{Partition, Replicas, State};

#[derive(Clone, Default)]
pub struct Interruptions {
    pub partitions: BTreeMap<(Arc<str>, u32), (Interruption, State)>,
    pub quorum: Option<Interruption>,
    /// The brokers and controllers that have been down, or were restarted, added or removed, during a guarded step.
    pub restarted: BTreeSet<String>,
    /// The number of nodes that the step is to restart, if the user has said so.
    pub expected: Option<NonZeroUsize>,
    /// The settings that any snapshot of a guarded step has shown with another value.
    pub settings: BTreeSet<Difference>,
    /// How often the snapshots have shown each Kafka broker leave the in-sync replicas.
    pub stops: BTreeMap<String, u32>,
    /// How often the snapshots have shown a new active controller of Kafka, and the last one.
    pub controller_changes: u32,
    controller: Option<u32>,
    /// The Kafka brokers that have got their partitions back, and have then lost them all again.
    pub deposed: BTreeSet<u32>,
    /// How often the groups could not be read, after a restarted broker had been back.
    relapses: usize,
    is_back: bool,
    /// The Kafka brokers that have got their partitions back.
    regained: BTreeSet<u32>,
    /// Those that led none of their partitions in the last snapshot.
    idle: BTreeSet<u32>,
    /// The Kafka brokers that have been out of sync in or since the last whole snapshot.
    unsynced: BTreeSet<String>,
    /// The largest set of brokers that were down at the same time.
    down_together: BTreeSet<String>,
}

/// How an outage is classified, mildest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Interruption {
    /// There are so few replicas or controllers that any restart causes the outage.
    Unavoidable,
    /// No snapshot has shown the outage itself, and the evidence for it can have another cause.
    Suspected,
    Avoidable,
}

impl Interruptions {
    /// Records that a partition has had this state. `before` is the partition before the step.
    pub fn add_outage(&mut self, before: &Partition, state: State) {
        if state.is_worse_than(State::of(&before.row)) {
            let outage = match state.is_worse_than(before.in_any_restart()) {
                true => (Interruption::Avoidable, state),
                false => (Interruption::Unavoidable, state),
            };
            let place = (before.topic.clone(), before.row.index);
            let worst = self.partitions.entry(place).or_insert(outage);
            *worst = outage.max(*worst);
        }
    }

    /// Records what the elections prove that have passed over several replicas. Each pair is a partition before the step and now.
    pub fn add_elections(&mut self, pairs: &[[&Partition; 2]]) {
        // A broker that was down has lost the partitions that it led.
        let leaders = |is_kept: bool| {
            let own = pairs
                .iter()
                .filter(|[before, now]| (before.row.leader == now.row.leader) == is_kept);
            own.filter_map(|[before, _]| before.row.leader).into_set()
        };
        let undisturbed = &leaders(true) - &leaders(false);
        for [before, now] in pairs {
            let passed_over = before.passed_over(now);
            if passed_over.len() < 2 || passed_over.iter().any(|id| undisturbed.contains(id)) {
                continue;
            }
            let stopped = passed_over.iter().filter(|id| before.row.isr.contains(id));
            self.add_down(stopped.map(u32::to_string).into_set());
            let in_sync = now.row.replicas.len() - passed_over.len();
            if let Some(state) = State::without_one_of(in_sync + 1, before.row.min_isr) {
                self.add_outage(before, state);
            }
        }
    }

    /// Records who leads in the next snapshot. A broker that has yet to have its expected restart may still lose its partitions.
    pub fn add_leaders(&mut self, replicas: &Replicas) {
        let rows = replicas.partitions.iter().map(|one| &one.row);
        let leading = rows.clone().filter_map(|row| row.leader).into_set();
        let preferred = rows.filter_map(|row| row.replicas.first().copied()).into_set();
        let may_restart =
            |id: &&u32| self.expected.is_some() && !self.restarted.contains(&id.to_string());
        let regained =
            Vec::from_iter(self.idle.intersection(&leading).filter(|id| !may_restart(id)).copied());
        self.regained.extend(regained);
        self.idle = &preferred - &leading;
        self.deposed.extend(self.idle.intersection(&self.regained));
    }

    /// A broker that is killed is in sync again within seconds, but makes the listing of groups fail meanwhile.
    pub fn add_listing(&mut self, has_failed: bool, has_outage: bool) {
        self.relapses += usize::from(self.is_back && has_failed);
        self.is_back = !has_failed && !has_outage && !self.restarted.is_empty();
    }

    /// How often that has happened, if the restarts and one mishap of the tool do not explain it.
    pub fn unexplained_relapses(&self) -> Option<usize> {
        Some(self.relapses).filter(|count| *count > self.restarted.len())
    }

    pub fn add_controller(&mut self, former: u32, id: u32) {
        self.controller_changes += u32::from(self.controller.replace(id).unwrap_or(former) != id);
    }

    /// A broker that is down makes some tools fail. Such a snapshot can show that it has left, but not that it is back.
    pub fn add_unsynced(&mut self, brokers: BTreeSet<String>, is_whole: bool) {
        for id in brokers.difference(&self.unsynced) {
            *self.stops.entry(id.clone()).or_default() += 1;
        }
        self.unsynced.retain(|_| !is_whole);
        self.unsynced.extend(brokers);
    }

    pub fn add_down(&mut self, brokers: BTreeSet<String>) {
        if brokers.len() > self.down_together.len() {
            self.down_together = brokers;
        }
    }

    /// The brokers that were down together, if they are more than the step explains.
    pub fn unexplained_brokers(&self) -> Option<&BTreeSet<String>> {
        let explained = self.expected.map_or(1, NonZeroUsize::get);
        (self.down_together.len() > explained).then_some(&self.down_together)
    }
}
