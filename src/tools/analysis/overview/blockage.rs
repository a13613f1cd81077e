//! What keeps records from their consumers, where that is not the coordinator of a group.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::collect::Collect;

use crate::evidence::replicas::{Partition, Replicas};
use crate::problem::facts::MarkerType;
use crate::volume::Problem;

/// Something that waits for a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Blockage {
    /// A transaction's coordinator has queued a marker on the volume for a broker that is not alive.
    Marker {
        transaction: Arc<str>,
        is_commit: bool,
        coordinator: Option<Arc<str>>,
        recipient: Arc<str>,
        /// The groups whose offsets the transaction commits.
        groups: Vec<String>,
    },
    /// A partition has no leader.
    Leaderless {
        topic: Arc<str>,
        partition: u32,
        holds_offsets: bool,
        /// The brokers that have a replica of it, by whether they run.
        down: BTreeSet<u32>,
        running: BTreeSet<u32>,
    },
}

impl Blockage {
    /// The queued markers among some findings. The findings about their transactions have the groups.
    pub(super) fn markers<'f>(findings: impl Iterator<Item = &'f Problem> + Clone) -> Vec<Self> {
        let with_groups = findings.clone().filter(|one| !one.groups.is_empty());
        let groups =
            with_groups.filter_map(|one| Some((one.facts().transaction?, &one.groups))).into_map();
        findings
            .filter_map(|finding| {
                let facts = finding.facts();
                let transaction = facts.transaction?;
                Some(Self::Marker {
                    is_commit: facts.marker? == MarkerType::Commit,
                    groups: groups.get(&transaction).map(|ids| ids.to_vec()).unwrap_or_default(),
                    transaction,
                    coordinator: facts.coordinator,
                    recipient: facts.broker?,
                })
            })
            .collect()
    }

    /// The partitions without a leader that `counts` accepts.
    pub(crate) fn leaderless(
        replicas: &Replicas,
        counts: impl Fn(&Partition) -> bool,
    ) -> Vec<Self> {
        let offline =
            replicas.partitions.iter().filter(|one| one.row.leader.is_none() && counts(one));
        offline
            .map(|one| {
                let (running, down) =
                    one.row.replicas.iter().partition(|id| replicas.running.contains(id));
                Self::Leaderless {
                    topic: one.topic.clone(),
                    partition: one.row.index,
                    holds_offsets: one.holds_offsets(),
                    down,
                    running,
                }
            })
            .collect()
    }
}
