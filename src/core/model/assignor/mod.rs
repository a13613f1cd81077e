//! Partition assignors, as run by a group's leader or, under KIP-848, by its coordinator.
//!
//! [`Assignor::assign`] computes one assignment, [`Report`] compares it with the previous one, and
//! [`rebalance`] runs all rounds of a cooperative rebalance.
//!
//! Results equal those of Apache Kafka 4.4.0, including those that depend on the iteration order
//! of Java's hash maps (see `java.rs`). Each file names the Java classes that it follows.
#![expect(clippy::disallowed_methods, reason = "std sorts many partitions faster")]
#![allow(
    clippy::indexing_slicing,
    reason = "all indexes come from indexed.rs, and every list has an entry for each"
)]

mod constrained;
mod general;
mod indexed;
pub(crate) mod java;
mod json;
mod range;
mod record_order;
mod report;
mod round_robin;
mod rounds;
mod sticky;
mod uniform;
mod user_data;

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

pub use report::{Difference, MemberAssignment, Report, Row, TopicPartitions, Totals, differences};
pub use rounds::rebalance;
pub use user_data::user_data;

/// The input of an assignor: topic metadata and the members' subscriptions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// Topics in the leader's metadata. A topic without partitions is treated as unknown.
    pub topics: BTreeMap<Arc<str>, Topic>,
    /// Members in the order of the leader's JoinGroup response.
    pub members: Vec<Member>,
    /// Highest generation that this assignor instance has seen; `None` for a new instance.
    pub generation_seen: Option<i32>,
}

/// Metadata of a topic.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Topic {
    /// Number of partitions.
    pub partitions: u32,
    /// Racks of the replicas of each partition, as far as they are known.
    pub racks: Vec<Vec<Arc<str>>>,
    /// Topic id. Only the `uniform` assignor uses it.
    pub id: u128,
}

/// A group member and its subscription.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// Member id.
    pub id: Arc<str>,
    /// `group.instance.id` of a static member.
    pub instance: Option<Arc<str>>,
    /// `client.rack`.
    pub rack: Option<Arc<str>>,
    /// Subscribed topics.
    pub topics: Vec<Arc<str>>,
    /// Partitions that the member claims to own. They come from the user data for `sticky`, from
    /// the subscription for `cooperative-sticky`, and from the target assignment under KIP-848.
    pub owned: Vec<Partition>,
    /// Generation in the assignor's user data, or -1.
    pub generation: i32,
    /// Generation field of the subscription, or -1. Competing claims are compared with this value.
    pub subscription_generation: i32,
}

/// A topic partition.
#[derive(Clone, Debug, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize)]
pub struct Partition {
    /// Topic name.
    pub topic: Arc<str>,
    /// Partition number.
    pub partition: i32,
}

impl Partition {
    pub(crate) fn new(topic: &Arc<str>, partition: i32) -> Self {
        Self { topic: topic.clone(), partition }
    }
}

/// By topic, then by number. Partitions often share the topic's name, which then needs no comparison.
impl Ord for Partition {
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        let topics = match Arc::ptr_eq(&self.topic, &other.topic) {
            true => Ordering::Equal,
            false => self.topic.cmp(&other.topic),
        };
        topics.then(self.partition.cmp(&other.partition))
    }
}

impl PartialOrd for Partition {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// Kafka's built-in assignors.
#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub enum Assignor {
    /// Gives each member a consecutive range of each topic's partitions.
    Range,
    /// Distributes the partitions of all topics to the members in turn.
    RoundRobin,
    /// Balances the assignment while moving as few partitions as possible.
    Sticky,
    /// Like `Sticky`, but revokes a partition in one round and reassigns it in the next.
    CooperativeSticky,
    /// The default server-side assignor of KIP-848.
    Uniform,
    /// The server-side range assignor of KIP-848.
    ServerRange,
}

/// Selects the algorithm of a server-side assignor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SubscriptionType {
    /// All members subscribe to the same topics.
    Homogeneous,
    /// The subscriptions may differ.
    Heterogeneous,
}

/// The coordinator state, beyond [`Group`], that a server-side assignor depends on.
#[derive(Clone, Copy)]
pub(crate) struct StoredState<'s> {
    pub(crate) subscriptions: SubscriptionType,
    /// Number of topics in each member's previous target. Deleted and unsubscribed topics count,
    /// because they affect the size of Kafka's hash maps.
    pub(crate) target_topic_counts: &'s [usize],
}

/// A partition assigned to a member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AssignedPartition {
    /// The partition.
    pub partition: Partition,
    /// Index into [`Group::members`].
    pub member: usize,
    /// Why this member was chosen.
    pub why: Why,
}

/// Why a partition was assigned to its member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::VariantNames)]
pub enum Why {
    /// The member already owned it.
    Kept,
    /// It is within the quota that every subscriber receives.
    Share,
    /// It is part of the remainder, which goes to the first members.
    Extra,
    /// A replica is in the member's rack.
    Rack,
    /// It was unassigned, and the member had the fewest partitions.
    Balanced,
    /// It was taken from a member with more partitions.
    Moved,
    /// It stays unassigned in this round, until its previous owner has revoked it.
    Withheld,
}

/// An exception thrown by Kafka's assignor. The group receives no assignment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::VariantNames)]
pub enum Exception {
    /// java.lang.IllegalStateException
    IllegalState,
    /// org.apache.kafka.coordinator.group.api.assignor.PartitionAssignorException
    PartitionAssignor,
    /// java.lang.NullPointerException
    NullPointer,
}

impl Group {
    fn subscription_type(&self) -> SubscriptionType {
        let mut subscriptions =
            self.members.iter().map(|member| BTreeSet::from_iter(&member.topics));
        let first = subscriptions.next().unwrap_or_default();
        if subscriptions.all(|topics| topics == first) {
            SubscriptionType::Homogeneous
        } else {
            SubscriptionType::Heterogeneous
        }
    }
}

impl Topic {
    /// Creates a topic without rack information or id.
    #[must_use]
    pub fn of(partitions: u32) -> Self {
        Self { partitions, ..Self::default() }
    }
}

impl Partition {
    /// Returns the partitions of `topic` with the given numbers.
    pub fn of_topic(
        topic: Arc<str>,
        numbers: impl IntoIterator<Item = i32>,
    ) -> impl Iterator<Item = Self> {
        numbers.into_iter().map(move |partition| Self { topic: Arc::clone(&topic), partition })
    }
}

/// A member without a previous assignment.
impl Default for Member {
    fn default() -> Self {
        Self {
            id: Arc::default(),
            instance: None,
            rack: None,
            topics: Vec::new(),
            owned: Vec::new(),
            generation: -1,
            subscription_generation: -1,
        }
    }
}

impl Assignor {
    /// Every assignor.
    pub const ALL: [Self; 6] = [
        Self::Range,
        Self::RoundRobin,
        Self::Sticky,
        Self::CooperativeSticky,
        Self::Uniform,
        Self::ServerRange,
    ];

    /// Returns Kafka's protocol name. KIP-848's `range` is `server-range` here, to keep names
    /// unique.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Range => "range",
            Self::RoundRobin => "roundrobin",
            Self::Sticky => "sticky",
            Self::CooperativeSticky => "cooperative-sticky",
            Self::Uniform => "uniform",
            Self::ServerRange => "server-range",
        }
    }

    /// Looks up an assignor by the name that [`Self::as_str`] returns.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|assignor| assignor.as_str() == name)
    }

    /// Like [`Self::from_name`], but also accepts any letter case and Kafka's Java class names, as
    /// in `partition.assignment.strategy`.
    #[must_use]
    pub fn from_setting(setting: &str) -> Option<Self> {
        let plain = |name: &str| name.trim().to_lowercase().replace(['-', '_', ' '], "");
        let setting = plain(setting);
        let (package, class) = setting.rsplit_once('.').unwrap_or(("", &setting));
        let name = class.strip_suffix("assignor").unwrap_or(class);
        let assignor = Self::ALL.into_iter().find(|assignor| plain(assignor.as_str()) == name)?;
        match (package, assignor) {
            ("org.apache.kafka.coordinator.group.assignor", Self::Range) => Some(Self::ServerRange),
            (
                "org.apache.kafka.coordinator.group.assignor"
                | "org.apache.kafka.clients.consumer"
                | "",
                _,
            ) => Some(assignor),
            // A class of the same name in another package is a custom assignor.
            _ => None,
        }
    }

    /// Assigns every partition of the subscribed topics. The result is sorted by partition.
    ///
    /// # Errors
    /// Returns the exception that Kafka's assignor throws for this input.
    pub fn assign(self, group: &Group) -> Result<Vec<AssignedPartition>, Exception> {
        self.run(group, None)
    }

    /// Like [`Self::assign`], with the subscription type that a coordinator has recorded. While a
    /// regex is unresolved, that type can disagree with the members' topics. A homogeneous group is
    /// then assigned the topics of its first member.
    ///
    /// Each member's partitions come in the order in which Kafka stores them. Pass them as
    /// [`Member::owned`] in that order.
    ///
    /// # Errors
    /// Returns the exception that Kafka's assignor throws for this input.
    pub(crate) fn assign_as(
        self,
        group: &Group,
        stored: StoredState<'_>,
    ) -> Result<Vec<AssignedPartition>, Exception> {
        if stored.subscriptions == SubscriptionType::Heterogeneous
            || stored.subscriptions == group.subscription_type()
        {
            return self.run(group, Some(stored));
        }
        let indexed = indexed::IndexedGroup::of(group);
        let order = match self {
            Self::Uniform => indexed.in_map_order(),
            _ => indexed.by_instance(),
        };
        let mut homogeneous = group.clone();
        for member in &mut homogeneous.members {
            member.topics.clone_from(&group.members[order[0]].topics);
        }
        self.run(&homogeneous, Some(stored))
    }

    fn run(
        self,
        group: &Group,
        stored: Option<StoredState<'_>>,
    ) -> Result<Vec<AssignedPartition>, Exception> {
        let indexed = indexed::IndexedGroup::of(group);
        let mut transfers = Vec::new();
        let mut assignments = match self {
            Self::Range => range::assign(&indexed, true),
            Self::ServerRange => range::assign(&indexed, false),
            Self::RoundRobin => round_robin::assign(&indexed),
            Self::Sticky => sticky::assign(&indexed, false)?,
            Self::CooperativeSticky => sticky::assign(&indexed, true)?,
            Self::Uniform => {
                let stored = stored.unwrap_or_else(|| StoredState {
                    subscriptions: group.subscription_type(),
                    target_topic_counts: &[],
                });
                uniform::assign(&indexed, stored, &mut transfers)?
            }
        };
        match (self, stored) {
            (Self::Uniform, Some(stored)) => {
                record_order::sort_uniform(&mut assignments, &indexed, &transfers, stored);
            }
            (Self::ServerRange, Some(stored)) => {
                record_order::sort_range(&mut assignments, &indexed, stored.subscriptions);
            }
            _ => assignments.sort_by_key(|assignment| indexed.partitions[assignment.partition]),
        }
        Ok(assignments.into_iter().map(|assignment| indexed.resolve(assignment)).collect())
    }
}

impl Why {
    /// Returns the name used in reports.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Kept => "kept",
            Self::Share => "share",
            Self::Extra => "extra",
            Self::Rack => "rack",
            Self::Balanced => "balanced",
            Self::Moved => "moved",
            Self::Withheld => "withheld",
        }
    }
}

impl Exception {
    /// Returns the Java class name.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::IllegalState => "IllegalStateException",
            Self::PartitionAssignor => "PartitionAssignorException",
            Self::NullPointer => "NullPointerException",
        }
    }
}
