//! Leaders and ISRs as brokers stop and start. Unlike the simulated cluster, this model knows that
//! a replica on a running broker can be out of sync.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::tables::{OffsetsPartition, Tables};

/// What a step does to its brokers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Action {
    Shutdown,
    Kill,
    /// Hands over leadership and keeps running.
    Demote,
    Start,
    Add,
    Remove,
}

#[derive(Clone)]
pub(super) struct Leadership {
    pub partitions: Vec<OffsetsPartition>,
    pub brokers: BTreeSet<u32>,
    pub running: BTreeSet<u32>,
    demoted: BTreeSet<u32>,
    described_elr: BTreeMap<u32, Vec<u32>>,
    /// The running brokers that the plan has started. Only their replicas catch up.
    started: BTreeSet<u32>,
}

impl Leadership {
    pub fn of(tables: &Tables) -> Self {
        let mut partitions = tables.partitions().to_vec();
        for row in partitions.iter_mut().filter(|row| row.leader.is_none()) {
            row.elr.append(&mut row.isr);
            if row.elr.is_empty() {
                row.elr.clone_from(&row.replicas);
            }
        }
        Self {
            partitions,
            brokers: tables.brokers(),
            running: tables.running_brokers(),
            demoted: BTreeSet::new(),
            described_elr: tables
                .partitions()
                .iter()
                .map(|row| (row.index, row.elr.clone()))
                .collect(),
            started: BTreeSet::new(),
        }
    }

    pub fn apply(&mut self, action: Action, brokers: &[u32]) {
        for id in brokers {
            match action {
                Action::Start | Action::Add => {
                    self.brokers.insert(*id);
                    self.running.insert(*id);
                    self.started.insert(*id);
                    self.demoted.remove(id);
                }
                Action::Demote => self.demoted.extend([id]),
                Action::Shutdown | Action::Kill | Action::Remove => {
                    self.running.remove(id);
                    self.started.remove(id);
                    if action == Action::Remove {
                        self.brokers.remove(id);
                    }
                }
            }
        }
        let mut partitions = std::mem::take(&mut self.partitions);
        for row in &mut partitions {
            self.update_isr(row);
            row.leader = self.elect(row);
            if !row.is_unwritable() {
                self.described_elr.remove(&row.index);
            }
        }
        self.partitions = partitions;
    }

    /// An offline partition waits for one of its last in-sync replicas, which `elr` holds.
    fn update_isr(&self, row: &mut OffsetsPartition) {
        // The table's ELR stays eligible for as long as nothing can be committed.

        let eligible = self.described_elr.get(&row.index);
        if !row.isr.is_empty() {
            row.elr = row
                .isr
                .iter()
                .chain(eligible.into_iter().flatten())
                .copied()
                .collect();
        }
        row.isr.retain(|id| self.running.contains(id));
        if !row.isr.is_empty() || row.elr.iter().any(|id| self.started.contains(id)) {
            let replicas = row.replicas.iter().copied();
            row.isr = replicas
                .filter(|id| row.isr.contains(id) || self.started.contains(id))
                .collect();
        }
    }

    fn elect(&self, row: &OffsetsPartition) -> Option<u32> {
        let returned = row.replicas.first().filter(|id| self.started.contains(id));
        let candidates = returned.into_iter().chain(&row.leader).chain(&row.replicas);
        let in_sync = candidates.copied().filter(|id| row.isr.contains(id));
        in_sync.min_by_key(|id| self.demoted.contains(id))
    }
}
