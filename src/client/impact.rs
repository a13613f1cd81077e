//! Measures the impact of coordinator moves and rebalances on each group's consumers.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{ClusterMetadata, Consumer, Topics};
use crate::assignor::Partition;
use crate::base::time::Millis;
use crate::protocol::api::{ErrorCode, Response};

/// The impact on one group since its first consumer started.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Impact {
    /// The statistics of every partition that has been assigned.
    pub partitions: BTreeMap<Partition, PartitionStats>,
    /// How often the consumers received each error response.
    pub refusals: BTreeMap<ErrorResponse, u64>,
}

/// Consumption statistics of one partition since it was first assigned.
///
/// A partition counts as consumed while a consumer owns it, even one that is paused or has no
/// position yet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartitionStats {
    /// The time during which no consumer owned the partition.
    pub unread_ms: Millis,
    /// The time during which several consumers owned the partition.
    pub contested_ms: Millis,
    /// How often the partition was assigned to a different consumer.
    pub moved: u64,
    /// How often the partition was reassigned to the consumer that had revoked it.
    pub returned: u64,
    owners: BTreeSet<Arc<str>>,
    /// The last consumer that acquired the partition or was left as its only owner.
    last: Option<Arc<str>>,
    /// The virtual time up to which the durations are accumulated.
    accumulated_until: Millis,
    /// Whether the topic was deleted, which stops the accumulation.
    is_deleted: bool,
}

/// An error response that a consumer received to a request it was still waiting for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ErrorResponse {
    /// The responding broker.
    pub broker: Arc<str>,
    /// The API name.
    pub request: &'static str,
    /// The error name, or `DISCONNECTED` for a closed connection.
    pub error: &'static str,
}

/// Accumulates the impact on all groups. Clones share unchanged groups.
#[derive(Clone, Debug, Default)]
pub(super) struct ImpactTracker {
    groups: Arc<BTreeMap<Arc<str>, Arc<Impact>>>,
    /// The owned partitions, by client id.
    owned: Arc<BTreeMap<Arc<str>, Arc<OwnedPartitions>>>,
    /// The topics that exist.
    topics: Arc<Topics>,
}

/// A consumer's group and the partitions that it owns, sorted.
#[derive(Debug, Default)]
struct OwnedPartitions {
    group: Arc<str>,
    partitions: Vec<Partition>,
}

impl ImpactTracker {
    /// Records which topics exist.
    pub(super) fn set_topics(&mut self, topics: &Arc<Topics>, now: Millis) {
        if Arc::ptr_eq(&self.topics, topics) {
            return;
        }
        self.topics = topics.clone();
        for impact in Arc::make_mut(&mut self.groups).values_mut() {
            for (partition, stats) in Arc::make_mut(impact).partitions.iter_mut() {
                stats.accumulate(now);
                stats.is_deleted = is_deleted(partition, topics);
            }
        }
    }

    /// Records which partitions a consumer now owns.
    pub(super) fn record_assignment(&mut self, consumer: &Consumer, cluster: &ClusterMetadata<'_>) {
        let now = cluster.now;
        self.set_topics(cluster.topics, now);
        let id = consumer.id();
        let group = &consumer.settings().group;
        let held = || consumer.positions().partitions();
        let is_known = |known: &Arc<OwnedPartitions>| {
            known.group == *group && known.partitions.iter().eq(held())
        };
        if self.owned.get(id).is_some_and(is_known) {
            return;
        }
        let after = Arc::new(OwnedPartitions {
            group: group.clone(),
            partitions: held().cloned().collect(),
        });
        let before = Arc::make_mut(&mut self.owned).insert(id.clone(), after.clone());
        let before = before.unwrap_or_default();
        for partition in before.difference(&after) {
            self.stats(&before.group, partition).end(id, now);
        }
        for partition in after.difference(&before) {
            self.stats(group, partition).begin(id, now);
        }
    }

    /// Counts the error responses that a consumer of `group` received.
    pub(super) fn record_errors(&mut self, group: &Arc<str>, refusals: Vec<ErrorResponse>) {
        for error_response in refusals {
            *self
                .impact(group)
                .refusals
                .entry(error_response)
                .or_default() += 1;
        }
    }

    /// Returns the impact on each group, accumulated up to `now`.
    pub(super) fn at(&self, now: Millis) -> BTreeMap<Arc<str>, Impact> {
        let impacts = self.groups.iter().map(|(group, impact)| {
            let mut impact = Impact::clone(impact);
            for stats in impact.partitions.values_mut() {
                stats.accumulate(now);
            }
            (group.clone(), impact)
        });
        impacts.collect()
    }

    fn impact(&mut self, group: &Arc<str>) -> &mut Impact {
        let impacts = Arc::make_mut(&mut self.groups);
        Arc::make_mut(impacts.entry(group.clone()).or_default())
    }

    fn stats(&mut self, group: &Arc<str>, partition: &Partition) -> &mut PartitionStats {
        let is_deleted = is_deleted(partition, &self.topics);
        let partitions = &mut self.impact(group).partitions;
        let stats = partitions.entry(partition.clone()).or_default();
        stats.is_deleted = is_deleted;
        stats
    }
}

fn is_deleted(partition: &Partition, topics: &Topics) -> bool {
    !topics.contains_key(&partition.topic)
}

impl OwnedPartitions {
    /// Returns the partitions that `other` does not own in the same group.
    fn difference<'r>(&'r self, other: &'r Self) -> impl Iterator<Item = &'r Partition> {
        let is_same = self.group == other.group;
        let partitions = self.partitions.iter();
        partitions.filter(move |own| !is_same || other.partitions.binary_search(own).is_err())
    }
}

impl ErrorResponse {
    /// Extracts the error from a response, or returns `None` on success.
    pub(super) fn of(
        broker: &Arc<str>,
        request: &'static str,
        response: &Response,
    ) -> Option<Self> {
        let error = match (response, response.error()) {
            (Response::Disconnected, _) => "DISCONNECTED",
            (_, ErrorCode::None) => return None,
            (_, error) => error.as_str(),
        };
        Some(Self {
            broker: broker.clone(),
            request,
            error,
        })
    }
}

impl PartitionStats {
    fn begin(&mut self, id: &Arc<str>, now: Millis) {
        self.accumulate(now);
        match self.last.replace(id.clone()) {
            None => {}
            Some(last) if last == *id => self.returned += 1,
            Some(_) => self.moved += 1,
        }
        self.owners.insert(id.clone());
    }

    fn end(&mut self, id: &Arc<str>, now: Millis) {
        self.accumulate(now);
        self.owners.remove(id);
        if let (1, Some(left)) = (self.owners.len(), self.owners.first()) {
            self.last = Some(left.clone());
        }
    }

    fn accumulate(&mut self, now: Millis) {
        let passed = now.saturating_sub(self.accumulated_until);
        match self.owners.len() {
            _ if self.is_deleted => {}
            0 if self.last.is_some() => self.unread_ms += passed,
            0 | 1 => {}
            _ => self.contested_ms += passed,
        }
        self.accumulated_until = now;
    }
}
