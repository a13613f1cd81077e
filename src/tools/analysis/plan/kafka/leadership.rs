//! Leaders and ISRs as brokers stop and start. The rules are those of the simulated cluster, except
//! that a replica on a running broker can be out of sync.

use std::collections::BTreeSet;

use orrery_input::tables::{OffsetsPartition, Tables};
use orrery_model::base::cast::usize_of;
use orrery_model::kafka::isr::ReplicaSets;

use crate::evidence::replicas::Replicas;

/// What a step does to its brokers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    Shutdown,
    Kill,
    /// Hands over leadership and keeps running.
    Demote,
    Start,
    Add,
    Remove,
}

impl Action {
    pub const fn is_stop(self) -> bool {
        matches!(self, Self::Shutdown | Self::Kill | Self::Remove)
    }
}

#[derive(Clone)]
pub(super) struct Leadership {
    pub partitions: Vec<OffsetsPartition>,
    pub brokers: BTreeSet<u32>,
    pub running: BTreeSet<u32>,
    pub dedicated_controllers: BTreeSet<u32>,
    /// Whether any other broker is known to hold no replica.
    pub has_all_replicas: bool,
    /// One for each of `partitions`.
    replica_sets: Vec<ReplicaSets<u32>>,
    /// For each of `partitions`, the replicas that never catch up.
    stuck: Vec<Vec<u32>>,
    demoted: BTreeSet<u32>,
    killed: BTreeSet<u32>,
    /// The running brokers that the plan has started. Only their replicas catch up.
    started: BTreeSet<u32>,
}

impl Leadership {
    /// Follows the first `count` partitions of `replicas`.
    pub fn of(tables: &Tables, replicas: &Replicas, stuck: &[Vec<u32>], count: usize) -> Self {
        let has_elr = tables.offsets_topic.as_ref().is_some_and(|topic| topic.reports_elr());
        let mut partitions =
            Vec::from_iter(replicas.partitions.iter().take(count).map(|one| one.row.clone()));
        // Without ELR, an offline partition keeps its last in-sync replica in the ISR.
        for row in partitions.iter_mut().filter(|row| row.leader.is_none()) {
            row.elr.append(&mut row.isr);
        }
        let replica_sets = partitions.iter().map(|row| {
            let min_isr = row.min_isr.filter(|_| has_elr).map_or(1, usize_of);
            // A table that names no candidate does not show which replica led last.
            let last_known = if row.elr.is_empty() { &row.replicas } else { &row.elr };
            ReplicaSets::new(row.isr.clone(), row.elr.clone(), last_known.clone(), min_isr)
        });
        Self {
            replica_sets: replica_sets.collect(),
            partitions,
            brokers: replicas.brokers.clone(),
            running: replicas.running.clone(),
            dedicated_controllers: replicas.dedicated_controllers.clone(),
            has_all_replicas: replicas.is_complete,
            stuck: stuck.iter().take(count).cloned().collect(),
            demoted: BTreeSet::new(),
            killed: BTreeSet::new(),
            started: BTreeSet::new(),
        }
    }

    pub fn apply(&mut self, action: Action, brokers: &[u32]) {
        let mut unclean = Vec::new();
        for id in brokers.iter().filter(|id| !self.dedicated_controllers.contains(id)) {
            match action {
                Action::Start | Action::Add => {
                    self.brokers.insert(*id);
                    self.running.insert(*id);
                    self.started.insert(*id);
                    self.demoted.remove(id);
                    unclean.extend(self.killed.take(id));
                }
                Action::Demote => self.demoted.extend([id]),
                Action::Shutdown | Action::Kill | Action::Remove => {
                    if self.running.remove(id) && action == Action::Kill {
                        self.killed.insert(*id);
                    }
                    self.started.remove(id);
                    if action == Action::Remove {
                        self.brokers.remove(id);
                        unclean.push(*id);
                    }
                }
            }
        }
        let (mut rows, mut all_sets) =
            (std::mem::take(&mut self.partitions), std::mem::take(&mut self.replica_sets));
        for ((row, sets), stuck) in rows.iter_mut().zip(&mut all_sets).zip(&self.stuck) {
            if !row.replicas.iter().any(|id| brokers.contains(id)) {
                continue;
            }
            sets.fence(|id| !self.running.contains(id));
            unclean.iter().for_each(|id| sets.register_unclean(id));
            self.expand_isr(row, sets, stuck);
            row.isr =
                Vec::from_iter(row.replicas.iter().copied().filter(|id| sets.isr.contains(id)));
            row.leader = self.elect(row);
        }
        (self.partitions, self.replica_sets) = (rows, all_sets);
    }

    /// An offline partition waits until one of its candidates starts.
    fn expand_isr(&self, row: &OffsetsPartition, sets: &mut ReplicaSets<u32>, stuck: &[u32]) {
        let available = if row.leader.is_some() { &self.running } else { &self.started };
        let can_lead = |id: &&u32| available.contains(id) && sets.candidates().contains(id);
        if let Some(leader) = row.replicas.iter().find(can_lead) {
            let started = row.replicas.iter().filter(|id| self.started.contains(id));
            let caught_up = started.filter(|id| !stuck.contains(id));
            caught_up.chain([leader]).for_each(|id| sets.add(id));
        }
    }

    fn elect(&self, row: &OffsetsPartition) -> Option<u32> {
        let returned = row.replicas.first().filter(|id| self.started.contains(id));
        let candidates = returned.into_iter().chain(&row.leader).chain(&row.replicas);
        let in_sync = candidates.copied().filter(|id| row.isr.contains(id));
        in_sync.min_by_key(|id| self.demoted.contains(id))
    }
}
