//! Measures the impact of coordinator moves and rebalances on each group's consumers.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::ownership_log::{Cursors, Entry, OwnedPartitions, OwnerStatus, OwnershipLog};
use super::{ClusterMetadata, Consumer, DatedTopics, Topics, partitions_of};
use crate::assignor::Partition;
use crate::base::collect::Collect;
use crate::base::time::Millis;
use crate::protocol::api::{ErrorCode, Response};

/// A partition that is first assigned this soon after its group's first consumer started has only
/// waited for a normal start: two initial rebalance delays, or two consumer protocol heartbeats.
pub const START_UP_MS: Millis = 10_000;

/// How many of a group's partitions are measured before they are first assigned.
pub const UNASSIGNED_TRACKED_MAX: usize = 100_000;

/// The impact on one group since its first consumer started.
#[derive(Clone, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Impact {
    /// The statistics of every partition that has been subscribed to or assigned.
    pub partitions: BTreeMap<Partition, PartitionStats>,
    /// How often the consumers received each error response.
    pub refusals: BTreeMap<ErrorResponse, u64>,
    /// Every topic that a consumer has subscribed to.
    subscribed: BTreeSet<Arc<str>>,
    /// When the first consumer started.
    started_at: Option<Millis>,
}

/// Consumption statistics of one partition since a consumer first subscribed to its topic.
///
/// A partition counts as consumed while a consumer owns it, even one that is paused or has no
/// position yet, from the moment that `onPartitionsAssigned` has returned.
#[derive(Clone, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct PartitionStats {
    /// The time during which no consumer owned the partition, except in a normal start of the group.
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
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, BorshSerialize, BorshDeserialize)]
pub struct ErrorResponse {
    /// The responding broker.
    pub broker: Arc<str>,
    /// The API name.
    #[borsh(deserialize_with = "crate::base::restore::text")]
    pub request: &'static str,
    /// The error name, or `DISCONNECTED` for a closed connection.
    #[borsh(deserialize_with = "crate::base::restore::text")]
    pub error: &'static str,
}

/// Accumulates the impact on all groups. Clones share unchanged groups.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(super) struct ImpactTracker {
    groups: Arc<BTreeMap<Arc<str>, Arc<Impact>>>,
    /// The owned partitions, by client index.
    owned: Arc<BTreeMap<u32, Arc<OwnedPartitions>>>,
    /// The last logged positions, by client index.
    cursors: Arc<BTreeMap<u32, Arc<Cursors>>>,
    /// The topics that exist.
    pub(super) topics: Arc<DatedTopics>,
    /// Whether it has seen any state of the topics. Those of the first have existed from time 0.
    has_topics: bool,
    pub(super) log: OwnershipLog,
}

impl ImpactTracker {
    /// Records which topics exist. Returns whether they have changed.
    pub(super) fn set_topics(&mut self, topics: &Arc<Topics>, now: Millis) -> bool {
        if Arc::ptr_eq(&self.topics.counts, topics) {
            return false;
        }
        let created_at = if self.has_topics { now } else { 0 };
        self.has_topics = true;
        self.topics = Arc::new(self.topics.changed(topics, created_at));
        if !self.groups.is_empty() {
            self.log.push(now, Entry::Topics(self.topics.clone()));
        }
        for impact in Arc::make_mut(&mut self.groups).values_mut() {
            let impact = Arc::make_mut(impact);
            for (partition, stats) in &mut impact.partitions {
                stats.accumulate(now);
                stats.is_deleted = is_deleted(partition, topics);
            }
            impact.track_subscribed(topics, now);
        }
        true
    }

    /// Starts measuring the partitions of a consumer's topics.
    pub(super) fn record_subscription(
        &mut self,
        consumer: &Consumer,
        cluster: &ClusterMetadata<'_>,
    ) {
        if self.groups.is_empty() {
            let topics = Entry::Topics(self.topics.clone());
            self.log.push(cluster.now, topics);
        }
        let group = &consumer.settings().group;
        let impact = self.impact(group);
        let is_first = impact.started_at.is_none();
        impact.started_at.get_or_insert(cluster.now);
        let known = impact.subscribed.len();
        impact.subscribed.extend(consumer.subscription());
        if is_first || impact.subscribed.len() > known {
            impact.track_subscribed(cluster.topics, cluster.now);
            let topics = impact.subscribed.iter().cloned().collect();
            let entry = Entry::Subscribed(group.clone(), topics, consumer.subscribed_at());
            self.log.push(cluster.now, entry);
        }
    }

    /// Records which partitions a consumer now owns.
    pub(super) fn record_assignment(
        &mut self,
        index: u32,
        consumer: &Consumer,
        status: OwnerStatus,
        cluster: &ClusterMetadata<'_>,
    ) {
        let now = cluster.now;
        let id = consumer.id();
        let group = &consumer.settings().group;
        let held = || consumer.consumed();
        let is_known = self.owned.get(&index).is_some_and(|known| {
            (known.status == status || known.partitions.is_empty())
                && known.group == *group
                && known.partitions.iter().cmp(held()).is_eq()
        });
        if is_known {
            return;
        }
        let after = Arc::new(OwnedPartitions {
            group: group.clone(),
            partitions: held().cloned().collect(),
            status,
        });
        self.log.push(now, Entry::Owned(id.clone(), after.clone()));
        let before = Arc::make_mut(&mut self.owned).insert(index, after.clone());
        let before = before.unwrap_or_default();
        for partition in before.difference(&after) {
            self.stats(&before.group, partition, now).end(id, now);
        }
        for partition in after.difference(&before) {
            let is_starting =
                self.impact(group).started_at.is_some_and(|at| now <= at + START_UP_MS);
            self.stats(group, partition, now).begin(id, now, is_starting);
        }
    }

    /// Records a consumer's positions if its partitions have an end, unless they only advance.
    pub(super) fn record_positions(&mut self, index: u32, consumer: &Consumer, now: Millis) {
        let (id, settings) = (consumer.id(), consumer.settings());
        let cursors = || {
            let all = consumer.positions().cursors();
            all.take_while(|(_, cursor)| cursor.produced.is_some())
        };
        let known = self.cursors.get(&index).into_iter().flat_map(|known| &known.cursors);
        if known.map(|(partition, cursor)| (partition, *cursor)).eq(cursors()) {
            return;
        }
        let after = Arc::new(Cursors {
            group: settings.group.clone(),
            cursors: cursors().map(|(partition, cursor)| (partition.clone(), cursor)).collect(),
        });
        self.log.push(now, Entry::Reads(id.clone(), after.clone()));
        Arc::make_mut(&mut self.cursors).insert(index, after);
    }

    /// Counts the error responses that a consumer of `group` received.
    pub(super) fn record_errors(&mut self, group: &Arc<str>, refusals: Vec<ErrorResponse>) {
        for error_response in refusals {
            *self.impact(group).refusals.entry(error_response).or_default() += 1;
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
        impacts.into_map()
    }

    /// Returns how many of a group's partitions have lost their owner and have no new one.
    pub(super) fn unconsumed(&self, group: &str) -> usize {
        let all = self.groups.get(group).into_iter().flat_map(|impact| impact.partitions.values());
        all.filter(|stats| stats.owners.is_empty() && stats.last.is_some() && !stats.is_deleted)
            .count()
    }

    fn impact(&mut self, group: &Arc<str>) -> &mut Impact {
        let impacts = Arc::make_mut(&mut self.groups);
        Arc::make_mut(impacts.entry(group.clone()).or_default())
    }

    fn stats(
        &mut self,
        group: &Arc<str>,
        partition: &Partition,
        now: Millis,
    ) -> &mut PartitionStats {
        let is_deleted = is_deleted(partition, &self.topics.counts);
        let partitions = &mut self.impact(group).partitions;
        let stats =
            partitions.entry(partition.clone()).or_insert_with(|| PartitionStats::since(now));
        stats.is_deleted = is_deleted;
        stats
    }
}

impl Impact {
    fn track_subscribed(&mut self, topics: &Topics, now: Millis) {
        for partition in self
            .subscribed
            .iter()
            .flat_map(|topic| partitions_of(topic, topics))
            .take(UNASSIGNED_TRACKED_MAX)
        {
            self.partitions.entry(partition).or_insert_with(|| PartitionStats::since(now));
        }
    }
}

pub fn is_deleted(partition: &Partition, topics: &Topics) -> bool {
    topics
        .get(&partition.topic)
        .is_none_or(|count| i64::from(partition.partition) >= i64::from(*count))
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
        Some(Self { broker: broker.clone(), request, error })
    }
}

impl PartitionStats {
    fn since(now: Millis) -> Self {
        Self { accumulated_until: now, ..Self::default() }
    }

    fn begin(&mut self, id: &Arc<str>, now: Millis, is_starting: bool) {
        self.accumulate(now);
        match self.last.replace(id.clone()) {
            None if is_starting => self.unread_ms = 0,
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
            0 => self.unread_ms += passed,
            1 => {}
            _ => self.contested_ms += passed,
        }
        self.accumulated_until = now;
    }
}
