//! The replicas of all topics that a snapshot describes. `analyze`, `plan`, `diff` and `guard` share this reading.
//!
//! Since Kafka 3.7, brokers cap `min.insync.replicas` at the number of replicas (`Partition.effectiveMinIsr`).
//! An `Elr` value other than `N/A` shows that the cap applies.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::tables::{Offset, OffsetsPartition, OffsetsTopic, ReplicaRoles, Tables};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use crate::remedy::Throttle;

/// Each throttle is removed by a step of its own.
const THROTTLES_MAX: usize = 5;

pub struct Replicas {
    /// The partitions of `__consumer_offsets` come first, and the others are sorted by topic.
    pub partitions: Vec<Partition>,
    pub brokers: BTreeSet<u32>,
    /// The brokers that are in sync for an online partition, or that kcat lists.
    pub running: BTreeSet<u32>,
    /// The controllers that hold no replica.
    pub dedicated_controllers: BTreeSet<u32>,
    /// Whether this is every partition of the cluster, each with its `min.insync.replicas`.
    pub is_complete: bool,

    throttles: Vec<Throttle>,
}

#[derive(Clone)]
pub struct Partition {
    pub topic: Arc<str>,
    pub row: OffsetsPartition,
    pub roles: Option<Box<ReplicaRoles>>,
}

/// How a partition fails, mildest first.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, strum::IntoStaticStr,
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "PartitionState"))]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum State {
    BelowMinIsr,
    Offline,
    /// A plan removes all of its replicas.
    Lost,
}

impl State {
    /// How the partition fails, if it does. A partition with all replicas in sync counts as writable. This assumes that
    /// the brokers cap `min.insync.replicas` at the number of replicas, which older tables do not show.
    pub fn of(row: &OffsetsPartition) -> Option<Self> {
        match row.leader {
            Some(_) if row.isr.len() == row.replicas.len() => None,
            Some(_) => row.is_unwritable().then_some(Self::BelowMinIsr),
            None => Some(Self::Offline),
        }
    }

    /// `other` is `None` for a partition that works.
    pub fn is_worse_than(self, other: Option<Self>) -> bool {
        other.is_none_or(|other| self > other)
    }

    /// How a partition with `in_sync` in-sync replicas fails while one of them is down.
    pub fn without_one_of(in_sync: usize, min_isr: Option<u32>) -> Option<Self> {
        match u32_of(in_sync) {
            1 => Some(Self::Offline),
            count => min_isr.is_some_and(|min| count <= min).then_some(Self::BelowMinIsr),
        }
    }
}

impl Replicas {
    pub fn of(tables: &Tables, extras: &Extras) -> Self {
        let (offsets_name, offsets) = (Arc::from(OFFSETS_TOPIC), tables.offsets_topic.as_ref());
        // Kafka's tool omits `min.insync.replicas` if it is the default of 1. Truncation is ruled out as the cause if
        // the longer line of `__consumer_offsets` in the same file still has the setting.
        let default_min_isr = |topic: &OffsetsTopic| {
            let offsets = offsets.filter(|offsets| offsets.at.file == topic.at.file);
            (extras.has_all_topics || topic.id.is_some() && offsets?.min_isr.is_some()).then_some(1)
        };
        // The list of under-replicated partitions is taken after the description, but has no settings.
        let listed = extras.under_replicated.iter().flatten();
        let mut listed = listed.map(|(name, row)| ((name, row.index), row)).into_map();
        let (mut partitions, mut throttles) = (Vec::new(), Vec::new());
        for (name, topic) in
            offsets.map(|topic| (&offsets_name, topic)).into_iter().chain(&extras.topics)
        {
            throttles.extend((!topic.throttles().is_empty()).then(|| Throttle {
                topic: name.clone(),
                is_pseudonym: tables.is_redacted,
                settings: topic.throttles().to_vec(),
            }));
            for described in &topic.partitions {
                let mut row = listed.remove(&(name, described.index)).unwrap_or(described).clone();
                row.min_isr = described.min_isr.or_else(|| default_min_isr(topic));
                partitions.push(Partition::new(name, row, topic.roles(described.index)));
            }
        }
        // A running reassignment needs its throttle.
        let moving = Vec::from_iter(partitions.iter().filter(|one| one.is_being_reassigned()));
        throttles.retain(|throttle| moving.iter().all(|one| one.topic != throttle.topic));
        let is_complete = extras.has_all_topics && listed.is_empty();
        partitions.extend(
            listed.into_iter().map(|((name, _), row)| Partition::new(name, row.clone(), None)),
        );

        let (mut brokers, mut running) = (tables.brokers(), tables.running_brokers());
        for Partition { row, .. } in &partitions {
            brokers.extend(&row.replicas);
            if row.leader.is_some() && tables.listed_brokers.is_empty() {
                running.extend(&row.isr);
            }
        }
        // Nothing shows that a broker is down if it has only replicas that need not be in sync.
        let roles = partitions.iter().flat_map(|one| &one.roles);
        for id in roles.flat_map(|roles| roles.optional()) {
            if brokers.insert(*id) && tables.listed_brokers.is_empty() {
                running.insert(*id);
            }
        }
        let voters = extras.quorum.iter().flat_map(|quorum| quorum.voters.keys());
        Self {
            dedicated_controllers: voters.filter(|id| !brokers.contains(id)).copied().into_set(),
            partitions,
            brokers,
            running,
            is_complete,

            throttles,
        }
    }

    /// The first few throttles of these topics.
    pub(crate) fn throttles_of(&self, topics: &BTreeSet<&str>) -> Vec<Throttle> {
        let own = self.throttles.iter().filter(|one| topics.contains(&*one.topic));
        own.take(THROTTLES_MAX).cloned().collect()
    }
}

impl Partition {
    fn new(topic: &Arc<str>, row: OffsetsPartition, roles: Option<&ReplicaRoles>) -> Self {
        let (topic, roles) = (topic.clone(), roles.cloned().map(Box::new));
        Self { topic, row, roles }
    }

    pub fn place(&self) -> (&str, u32) {
        (&self.topic, self.row.index)
    }

    pub fn is_being_reassigned(&self) -> bool {
        (self.roles.as_ref())
            .is_some_and(|roles| !roles.adding.is_empty() || !roles.removing.is_empty())
    }

    /// The numbers of replicas, with the observers, from before and after any running reassignment.
    pub fn replication_factors(&self) -> [usize; 2] {
        let Some(roles) = &self.roles else {
            return [self.row.replicas.len(); 2];
        };
        let all = self.row.replicas.iter().chain(roles.optional()).into_set();
        [&roles.adding, &roles.removing]
            .map(|others| all.iter().filter(|id| !others.contains(id)).count())
    }

    /// The state while one replica is down, even after waiting for all others and for any reassignment.
    pub fn in_any_restart(&self) -> Option<State> {
        let [_, target] = self.replication_factors();
        let observers = self.roles.as_ref().map_or(0, |roles| roles.observers.len());
        State::without_one_of(target.saturating_sub(observers), self.row.min_isr)
    }

    /// The replicas that were out of sync together when the leader of a `later` row was elected.
    ///
    /// Kafka elects the first replica in the list that is in sync, so a new leader shows that none before it was.
    pub fn passed_over<'p>(&self, later: &'p Self) -> &'p [u32] {
        let (old, new) = (&self.row, &later.row);
        let rank = new.replicas.iter().position(|id| Some(*id) == new.leader);
        rank.filter(|_| old.replicas == new.replicas && old.leader != new.leader)
            .and_then(|rank| new.replicas.get(..rank))
            .unwrap_or_default()
    }

    /// The replicas that have yet to catch up. Those that were last in sync for an offline partition only have to start.
    pub fn out_of_sync(&self) -> impl Iterator<Item = &u32> {
        let last = last_in_sync(&self.row, self.roles.as_deref());
        missing(&self.row).filter(move |id| last.is_none_or(|last| !last.contains(id)))
    }

    pub fn holds_offsets(&self) -> bool {
        *self.topic == *OFFSETS_TOPIC
    }
}

/// The replicas that are not in sync. Without ELR, an offline partition still lists its last one in the ISR.
pub fn missing(row: &OffsetsPartition) -> impl Iterator<Item = &u32> {
    (row.replicas.iter()).filter(|id| row.leader.is_none() || !row.isr.contains(id))
}

/// The brokers that can lead an offline partition without an unclean election. `None` if the row does not show them.
pub fn last_in_sync<'r>(
    row: &'r OffsetsPartition,
    roles: Option<&'r ReplicaRoles>,
) -> Option<&'r Vec<u32>> {
    let last_leader = roles.map(|roles| &roles.last_known_elr);
    let only_replica = (row.replicas.len() == 1).then_some(&row.replicas);
    let columns = [Some(&row.isr), Some(&row.elr), last_leader, only_replica];
    let mut known = columns.into_iter().flatten();
    known.find(|ids| row.leader.is_none() && !ids.is_empty())
}

/// The groups that have a row for one of these topics. The tool may print none for an offline partition itself.
pub fn readers(tables: &Tables, topics: &BTreeSet<&str>) -> Vec<String> {
    let is_read =
        |row: &Offset| matches!(&row.partition, Some((topic, _)) if topics.contains(&**topic));
    let groups = tables.groups.iter().filter(|(_, group)| group.offsets.iter().any(is_read));
    groups.map(|(id, _)| id.clone()).collect()
}
