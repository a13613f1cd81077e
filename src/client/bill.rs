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
    pub partitions: BTreeMap<Partition, Reading>,
    /// How often the consumers received each error response.
    pub refusals: BTreeMap<Refusal, u64>,
}

/// Consumption statistics of one partition since it was first assigned.
///
/// A partition counts as consumed while a consumer owns it, even one that is paused or has no
/// position yet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// The time during which no consumer owned the partition.
    pub unread_ms: Millis,
    /// The time during which several consumers owned the partition.
    pub contested_ms: Millis,
    /// How often the partition was assigned to a different consumer.
    pub moved: u64,
    /// How often the partition was reassigned to the consumer that had revoked it.
    pub returned: u64,
    readers: BTreeSet<Arc<str>>,
    /// The last consumer that acquired the partition or was left as its only owner.
    last: Option<Arc<str>>,
    /// The virtual time up to which the durations are accumulated.
    counted: Millis,
    /// Whether the topic was deleted, which stops the accumulation.
    is_gone: bool,
}

/// An error response that a consumer received to a request it was still waiting for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Refusal {
    /// The responding broker.
    pub broker: Arc<str>,
    /// The API name.
    pub request: &'static str,
    /// The error name, or `DISCONNECTED` for a closed connection.
    pub error: &'static str,
}

/// Accumulates the impact on all groups. Clones share unchanged groups.
#[derive(Clone, Debug, Default)]
pub(super) struct Bills {
    groups: Arc<BTreeMap<Arc<str>, Arc<Impact>>>,
    /// The owned partitions, by client id.
    read: Arc<BTreeMap<Arc<str>, Arc<Read>>>,
    /// The topics that exist.
    topics: Arc<Topics>,
}

/// A consumer's group and the partitions that it owns, sorted.
#[derive(Debug, Default)]
struct Read {
    group: Arc<str>,
    partitions: Vec<Partition>,
}

impl Bills {
    /// Records which topics exist.
    pub(super) fn know(&mut self, topics: &Arc<Topics>, now: Millis) {
        if Arc::ptr_eq(&self.topics, topics) {
            return;
        }
        self.topics = topics.clone();
        for bill in Arc::make_mut(&mut self.groups).values_mut() {
            for (partition, reading) in Arc::make_mut(bill).partitions.iter_mut() {
                reading.count(now);
                reading.is_gone = is_gone(partition, topics);
            }
        }
    }

    /// Records which partitions a consumer now owns.
    pub(super) fn see(&mut self, consumer: &Consumer, around: &ClusterMetadata<'_>) {
        let now = around.now;
        self.know(around.topics, now);
        let id = consumer.id();
        let group = &consumer.settings().group;
        let held = || consumer.held().partitions();
        let is_known =
            |known: &Arc<Read>| known.group == *group && known.partitions.iter().eq(held());
        if self.read.get(id).is_some_and(is_known) {
            return;
        }
        let after = Arc::new(Read {
            group: group.clone(),
            partitions: held().cloned().collect(),
        });
        let before = Arc::make_mut(&mut self.read).insert(id.clone(), after.clone());
        let before = before.unwrap_or_default();
        for partition in before.beyond(&after) {
            self.reading(&before.group, partition).end(id, now);
        }
        for partition in after.beyond(&before) {
            self.reading(group, partition).begin(id, now);
        }
    }

    /// Counts the error responses that a consumer of `group` received.
    pub(super) fn hear(&mut self, group: &Arc<str>, refusals: Vec<Refusal>) {
        for refusal in refusals {
            *self.bill(group).refusals.entry(refusal).or_default() += 1;
        }
    }

    /// Returns the impact on each group, accumulated up to `now`.
    pub(super) fn at(&self, now: Millis) -> BTreeMap<Arc<str>, Impact> {
        let bills = self.groups.iter().map(|(group, bill)| {
            let mut bill = Impact::clone(bill);
            for reading in bill.partitions.values_mut() {
                reading.count(now);
            }
            (group.clone(), bill)
        });
        bills.collect()
    }

    fn bill(&mut self, group: &Arc<str>) -> &mut Impact {
        let bills = Arc::make_mut(&mut self.groups);
        Arc::make_mut(bills.entry(group.clone()).or_default())
    }

    fn reading(&mut self, group: &Arc<str>, partition: &Partition) -> &mut Reading {
        let is_gone = is_gone(partition, &self.topics);
        let readings = &mut self.bill(group).partitions;
        let reading = readings.entry(partition.clone()).or_default();
        reading.is_gone = is_gone;
        reading
    }
}

fn is_gone(partition: &Partition, topics: &Topics) -> bool {
    !topics.contains_key(&partition.topic)
}

impl Read {
    /// Returns the partitions that `other` does not own in the same group.
    fn beyond<'r>(&'r self, other: &'r Self) -> impl Iterator<Item = &'r Partition> {
        let is_same = self.group == other.group;
        let partitions = self.partitions.iter();
        partitions.filter(move |own| !is_same || other.partitions.binary_search(own).is_err())
    }
}

impl Refusal {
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

impl Reading {
    fn begin(&mut self, id: &Arc<str>, now: Millis) {
        self.count(now);
        match self.last.replace(id.clone()) {
            None => {}
            Some(last) if last == *id => self.returned += 1,
            Some(_) => self.moved += 1,
        }
        self.readers.insert(id.clone());
    }

    fn end(&mut self, id: &Arc<str>, now: Millis) {
        self.count(now);
        self.readers.remove(id);
        if let (1, Some(left)) = (self.readers.len(), self.readers.first()) {
            self.last = Some(left.clone());
        }
    }

    fn count(&mut self, now: Millis) {
        let passed = now.saturating_sub(self.counted);
        match self.readers.len() {
            _ if self.is_gone => {}
            0 if self.last.is_some() => self.unread_ms += passed,
            0 | 1 => {}
            _ => self.contested_ms += passed,
        }
        self.counted = now;
    }
}
