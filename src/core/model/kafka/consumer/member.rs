//! One member of a consumer group.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use fnv::FnvBuildHasher;
use indexmap::IndexSet;

use crate::base::collect::Collect;
use crate::kafka::config::ServerAssignor;
use crate::kafka::topics::TopicMetadata;
use crate::protocol::api::Protocol;
use crate::protocol::api::consumer_group::{ReconciliationState, TopicId, TopicPartitions};

/// A topic and a partition index.
pub(super) type Partition = (TopicId, i32);
/// Partitions, each with the member epoch in which it was assigned.
pub(super) type HeldPartitions = BTreeMap<Partition, i32>;
/// A member's target assignment in the order of its record, which the `uniform` assignor depends on.
pub(super) type Target = IndexSet<Partition, FnvBuildHasher>;
pub(super) type TopicNames = BTreeSet<Arc<str>>;

/// A member. Its three parts correspond to Kafka's three records, and clones share them.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(super) struct Member {
    pub(super) id: Arc<str>,
    pub(super) metadata: Arc<MemberMetadata>,
    pub(super) current: Arc<CurrentAssignment>,
    pub(super) target: Arc<Target>,
}

/// The settings and the subscription that a member has sent.
#[derive(Clone, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(super) struct MemberMetadata {
    pub(super) instance: Option<Arc<str>>,
    pub(super) rack: Option<Arc<str>>,
    pub(super) client_id: Arc<str>,
    pub(super) rebalance_timeout_ms: i32,
    pub(super) topics: Arc<TopicNames>,
    pub(super) regex: Option<Arc<str>>,
    pub(super) assignor: Option<ServerAssignor>,
    /// Set if the member uses the classic protocol.
    pub(super) classic: Option<ClassicMetadata>,
}

/// The JoinGroup fields that only a classic member has.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(super) struct ClassicMetadata {
    pub(super) session_timeout_ms: i32,
    pub(super) protocols: Arc<[Protocol]>,
}

/// A member's epoch and the partitions that it holds.
#[derive(Clone, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(super) struct CurrentAssignment {
    pub(super) epoch: i32,
    /// The epoch that the member still has if the latest response was lost.
    pub(super) previous_epoch: i32,
    pub(super) state: ReconciliationState,
    pub(super) assigned: HeldPartitions,
    pub(super) revoking: HeldPartitions,
}

impl Member {
    pub(super) fn is_classic(&self) -> bool {
        self.metadata.classic.is_some()
    }
}

impl CurrentAssignment {
    /// Iterates over the partitions that no other member may receive.
    pub(super) fn held(&self) -> impl Iterator<Item = &Partition> {
        self.assigned.keys().chain(self.revoking.keys())
    }

    /// Returns the epoch if the member is in state `STABLE`.
    pub(super) fn stable_epoch(&self) -> Option<&i32> {
        (self.state == ReconciliationState::Stable).then_some(&self.epoch)
    }

    pub(super) fn is_reconciled_to(&self, epoch: i32) -> bool {
        self.stable_epoch() == Some(&epoch)
    }
}

pub(super) fn by_topic<'p>(partitions: impl Iterator<Item = &'p Partition>) -> TopicPartitions {
    let mut topics = TopicPartitions::new();
    for (topic, index) in partitions {
        topics.entry(topic.clone()).or_default().insert(*index);
    }
    topics
}

impl TopicMetadata {
    /// Groups partitions by topic, without those of deleted topics.
    pub(super) fn existing<'p>(
        &self,
        partitions: impl Iterator<Item = &'p Partition>,
    ) -> TopicPartitions {
        by_topic(partitions.filter(|(topic, _)| self.exists(topic)))
    }

    /// Replaces the topic names of a classic member's partitions with ids. Drops unknown topics.
    pub(super) fn identify(
        &self,
        partitions: impl IntoIterator<Item = (String, Vec<i32>)>,
    ) -> TopicPartitions {
        partitions
            .into_iter()
            .filter_map(|(name, indexes)| Some((self.id(&name)?, indexes.into_set())))
            .into_map()
    }
}
