//! The quorum of Kafka's controllers.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::copy::Extras;
use orrery_input::tables::{QuorumFailure, Voter};
use orrery_model::base::collect::Collect;

/// A voter fetches twice a second, and Kafka's own limit is `controller.quorum.fetch.timeout.ms`, 2 s.
/// The rest allows for a pause of its JVM.
const BEHIND_MS_MIN: i64 = 5_000;

#[derive(Clone)]
pub struct Controllers {
    pub leader: u32,
    pub voters: BTreeSet<u32>,
    /// The voters that are down, or have not caught up with the leader.
    pub behind: BTreeSet<u32>,
    /// The directory id of each voter. Only a dynamic quorum has them, and only there can voters be added or removed.
    pub directories: BTreeMap<u32, String>,
    /// The voters that are behind because their node runs with a new disk, as an observer.
    pub replaced: BTreeSet<u32>,
}

impl Controllers {
    /// `None` if the snapshot does not show them.
    pub fn of(extras: &Extras) -> Option<Self> {
        let quorum = extras.quorum.as_ref()?;
        let (id, leader) = quorum.leader()?;
        let oldest_ms = leader.caught_up_ms.map(|ms| ms.saturating_sub(BEHIND_MS_MIN));
        let is_behind = |voter: &Voter| {
            voter.end_offset.is_none()
                || oldest_ms.is_some_and(|oldest| voter.caught_up_ms.is_none_or(|ms| ms < oldest))
        };
        let behind = quorum.voters.iter().filter(|(_, voter)| is_behind(voter));
        let has_new_disk = |(id, voter): &(&u32, &Voter)| {
            let mut observers = quorum.observers.iter();
            voter.directory.is_some()
                && observers.any(|(node, own)| {
                    node == *id && own.directory != voter.directory && !is_behind(own)
                })
        };
        let directories =
            quorum.voters.iter().filter_map(|(id, voter)| Some((*id, voter.directory.clone()?)));
        Some(Self {
            directories: directories.into_map(),
            replaced: behind.clone().filter(has_new_disk).map(|(id, _)| *id).into_set(),
            leader: *id,
            voters: quorum.voters.keys().copied().into_set(),
            behind: behind.map(|(id, _)| *id).into_set(),
        })
    }

    pub fn caught_up(&self) -> impl Iterator<Item = &u32> {
        self.voters.difference(&self.behind)
    }

    /// The voters with a sign of a restart in a later snapshot: they have fallen behind, or no longer lead.
    pub fn restarted_by<'c>(&'c self, later: &'c Self) -> impl Iterator<Item = &'c u32> {
        let former_leader = (later.leader != self.leader).then_some(&self.leader);
        later.behind.difference(&self.behind).chain(former_leader)
    }

    /// These voters with their directory ids. It is empty for a static quorum.
    pub fn with_directories<'c>(
        &self,
        ids: impl IntoIterator<Item = &'c u32>,
    ) -> Vec<(u32, String)> {
        let known = |id: &u32| Some((*id, self.directories.get(id)?.clone()));
        ids.into_iter().filter_map(known).collect()
    }

    /// Whether the restart of any one voter costs the quorum.
    pub fn is_too_small(&self) -> bool {
        self.majority() == self.voters.len()
    }

    pub fn majority(&self) -> usize {
        self.voters.len() / 2 + 1
    }

    /// How many more voters can stop. `None` if the majority is lost already.
    pub fn spare(&self) -> Option<usize> {
        self.caught_up().count().checked_sub(self.majority())
    }
}

/// Whether the snapshot shows that no majority of the controllers works.
pub fn is_quorum_lost(extras: &Extras) -> bool {
    match Controllers::of(extras) {
        Some(controllers) => controllers.spare().is_none(),
        None => extras.quorum_failure == Some(QuorumFailure::Unanswered),
    }
}

/// The log that the controllers of Kafka replicate.
pub const METADATA_TOPIC: &str = "__cluster_metadata";
