//! What moves and rebalances cost the consumers of a group. docs/SCENARIO.md, The bill.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{ClusterMetadata, Consumer, Topics};
use crate::assignor::Partition;
use crate::base::time::Millis;
use crate::protocol::api::{ErrorCode, Response};

/// What one group has paid since its first consumer began.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Impact {
    /// What each partition went through that was ever read.
    pub partitions: BTreeMap<Partition, Reading>,
    /// How often its consumers were refused what.
    pub refusals: BTreeMap<Refusal, u64>,
}

/// What one partition went through since somebody first read it. Times are in ms.
///
/// A consumer reads what it holds, also while it is paused or has no position yet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// How long nobody read it.
    pub unread_ms: Millis,
    /// How long two or more read it at once.
    pub contested_ms: Millis,
    /// How often another consumer began to read it.
    pub moved: u64,
    /// How often the consumer that had given it up got it back.
    pub returned: u64,
    readers: BTreeSet<Arc<str>>,
    /// The last one who read it alone or began to; `None`: nobody ever did.
    last: Option<Arc<str>>,
    /// Up to when its times are counted.
    counted: Millis,
    /// Whether its topic was deleted: nobody needs to read what does not exist.
    is_gone: bool,
}

/// An answer that is an error, to a consumer that still waited for it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Refusal {
    /// Who answered.
    pub broker: Arc<str>,
    /// Kafka's name of the request.
    pub request: &'static str,
    /// Kafka's name of the error; `DISCONNECTED` for a connection that broke.
    pub error: &'static str,
}

/// The bills of all groups. A clone shares every bill that has not changed since.
#[derive(Clone, Debug, Default)]
pub(super) struct Bills {
    groups: Arc<BTreeMap<Arc<str>, Arc<Impact>>>,
    /// By client.
    read: Arc<BTreeMap<Arc<str>, Arc<Read>>>,
    /// The topics that exist.
    topics: Arc<Topics>,
}

/// What a client reads, in order, and for which group.
#[derive(Debug, Default)]
struct Read {
    group: Arc<str>,
    partitions: Vec<Partition>,
}

impl Bills {
    /// Takes down which topics exist from now on.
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

    /// Takes down what a client reads now.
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

    /// Takes down what a client of a group was refused.
    pub(super) fn hear(&mut self, group: &Arc<str>, refusals: Vec<Refusal>) {
        for refusal in refusals {
            *self.bill(group).refusals.entry(refusal).or_default() += 1;
        }
    }

    /// The bills by group, with their times counted up to now.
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
    /// What it has and the other one has not.
    fn beyond<'r>(&'r self, other: &'r Self) -> impl Iterator<Item = &'r Partition> {
        let is_same = self.group == other.group;
        let partitions = self.partitions.iter();
        partitions.filter(move |own| !is_same || other.partitions.binary_search(own).is_err())
    }
}

impl Refusal {
    /// `None`: it was none.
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
