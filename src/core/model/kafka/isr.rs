//! Which replicas of a partition can become its leader (KIP-966). The simulation and the planner share these rules.
//!
//! Source: Apache Kafka 4.4.0, `PartitionChangeBuilder.maybePopulateTargetElr`, `isValidNewLeader` and
//! `canElectLastKnownLeader`; `ReplicationControlManager.handleBrokerShutdown`.

use borsh::{BorshDeserialize, BorshSerialize};

/// What the controller knows about the replicas of one partition.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct ReplicaSets<Id> {
    /// The in-sync replicas.
    pub isr: Vec<Id>,
    /// The eligible leader replicas. They left an ISR that then was too small to commit, so they
    /// have every committed record.
    pub elr: Vec<Id>,
    /// The last replicas in sync. They lead if no other is known to be complete.
    last_known: Vec<Id>,
    /// `min.insync.replicas`, at most the number of replicas.
    min_isr: usize,
}

impl<Id: Clone + PartialEq> ReplicaSets<Id> {
    /// `last_known` matters only if `isr` is empty.
    pub fn new(isr: Vec<Id>, elr: Vec<Id>, last_known: Vec<Id>, min_isr: usize) -> Self {
        Self { isr, elr, last_known, min_isr: min_isr.max(1) }
    }

    /// Takes the replicas of fenced brokers out of the ISR.
    pub fn fence(&mut self, is_fenced: impl Fn(&Id) -> bool) {
        let left = Vec::from_iter(self.isr.extract_if(.., |id| is_fenced(id)));
        if self.isr.is_empty() && !left.is_empty() {
            self.last_known.clone_from(&left);
        }
        if self.isr.len() < self.min_isr {
            self.elr.extend(left);
        }
    }

    /// A broker that registers after an unclean shutdown may have lost records.
    pub fn register_unclean(&mut self, broker: &Id) {
        self.fence(|id| id == broker);
        self.elr.retain(|id| id != broker);
    }

    /// Adds a replica that has been elected, or has caught up with the leader.
    pub fn add(&mut self, broker: &Id) {
        if !self.isr.contains(broker) {
            self.isr.push(broker.clone());
        }
        let is_enough = self.isr.len() >= self.min_isr;
        self.elr.retain(|id| id != broker && !is_enough);
    }

    /// Returns the replicas that can be elected, if they run.
    pub fn candidates(&self) -> &[Id] {
        let mut sets = [&self.isr, &self.elr].into_iter();
        sets.find(|set| !set.is_empty()).unwrap_or(&self.last_known)
    }
}
