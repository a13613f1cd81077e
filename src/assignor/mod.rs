//! Who reads which partitions: what the leader of a group computes or, in the new protocol (KIP-848), its coordinator.
//!
//! All results are those of Kafka's Java code, also where they follow from the order of its hash maps;
//! that order is imitated in one file, `java.rs`. Source: apache/kafka 1eb7644; each file names its classes.
#![allow(
    clippy::indexing_slicing,
    reason = "all indexes are numbers that table.rs gave out, and all lists have an entry for each of them"
)]

mod constrained;
mod general;
mod java;
mod range;
mod report;
mod round_robin;
mod sticky;
mod table;
mod uniform;
mod user_data;

use std::collections::BTreeMap;
use std::sync::Arc;

pub use report::{Difference, OfTopic, Report, Row, Share, Totals, differences};
pub use user_data::user_data;

/// What an assignor knows of a group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// Topics that the leader has metadata of; a topic without partitions is as good as unknown.
    pub topics: BTreeMap<Arc<str>, Topic>,
    /// In the order of the answer to the leader's JoinGroup.
    pub members: Vec<Member>,
    /// The highest generation that this leader's assignor has met before; none: it is new.
    pub generation_seen: Option<i32>,
}

/// A topic.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Topic {
    /// Number of partitions.
    pub partitions: u32,
    /// Racks of the replicas of each partition, as far as they are known.
    pub racks: Vec<Vec<Arc<str>>>,
    /// Kafka's id of it, for the new protocol.
    pub id: u128,
}

/// A member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// Its id.
    pub id: Arc<str>,
    /// Its group.instance.id, if it is a static member.
    pub instance: Option<Arc<str>>,
    /// Its client.rack.
    pub rack: Option<Arc<str>>,
    /// Topics that it subscribes to.
    pub topics: Vec<Arc<str>>,
    /// What it says that it owns: in the user data for `sticky`, in the subscription for `cooperative-sticky`,
    /// its present target in the new protocol.
    pub owned: Vec<Partition>,
    /// Generation in which it owned that; -1: none.
    pub generation: i32,
    /// Generation in the subscription itself, which other members' claims are compared with; -1: none.
    pub subscription_generation: i32,
}

/// A partition.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Partition {
    /// Topic name.
    pub topic: Arc<str>,
    /// Number.
    pub partition: i32,
}

/// The assignors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assignor {
    /// Per topic, neighbouring partitions to each member.
    Range,
    /// All partitions in turn.
    RoundRobin,
    /// Balanced, and as it was as far as possible.
    Sticky,
    /// The same in two rounds, so that nobody stops reading what it keeps.
    CooperativeSticky,
    /// The new protocol's default, in the broker.
    Uniform,
    /// The new protocol's range, in the broker.
    ServerRange,
}

/// A partition and its member, with the step that put it there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placed {
    /// The partition.
    pub partition: Partition,
    /// Index of the member.
    pub member: usize,
    /// Why there.
    pub why: Why,
}

/// The step that placed a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Why {
    /// It was there before.
    Kept,
    /// Within the share that every subscriber gets.
    Share,
    /// One of the remainder, which goes to the first members.
    Extra,
    /// A replica is in the member's rack.
    Rack,
    /// It was free, and the member had the least.
    Balanced,
    /// Taken from a member that had more.
    Moved,
    /// Nobody gets it in this round: its old owner must give it up first. The member is the next one.
    Withheld,
}

/// Where Kafka's own code throws an exception: the group gets no assignment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exception {
    /// java.lang.IllegalStateException
    IllegalState,
    /// org.apache.kafka.coordinator.group.api.assignor.PartitionAssignorException
    PartitionAssignor,
    /// java.lang.NullPointerException
    NullPointer,
}

impl Topic {
    /// A topic of which only the number of partitions is known.
    #[must_use]
    pub fn of(partitions: u32) -> Self {
        Self {
            partitions,
            ..Self::default()
        }
    }
}

impl Partition {
    /// Several partitions of one topic, by their numbers.
    pub(crate) fn of_topic(
        topic: Arc<str>,
        numbers: impl IntoIterator<Item = i32>,
    ) -> impl Iterator<Item = Self> {
        numbers.into_iter().map(move |partition| Self {
            topic: Arc::clone(&topic),
            partition,
        })
    }
}

/// A member that was never given anything.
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
    /// All of them.
    pub const ALL: [Self; 6] = [
        Self::Range,
        Self::RoundRobin,
        Self::Sticky,
        Self::CooperativeSticky,
        Self::Uniform,
        Self::ServerRange,
    ];

    /// Kafka's name. The new protocol has a `range` of its own.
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

    /// The assignor of this name.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL
            .into_iter()
            .find(|assignor| assignor.as_str() == name)
    }

    /// Places every partition of the topics that take part, sorted by partition.
    ///
    /// A topic takes part if a member subscribes to it and it has partitions.
    ///
    /// # Errors
    /// Where Kafka's own code throws an exception.
    pub fn assign(self, group: &Group) -> Result<Vec<Placed>, Exception> {
        let table = table::Table::of(group);
        let mut seats = match self {
            Self::Range => range::assign(&table, true),
            Self::ServerRange => range::assign(&table, false),
            Self::RoundRobin => round_robin::assign(&table),
            Self::Sticky => sticky::assign(&table, false)?,
            Self::CooperativeSticky => sticky::assign(&table, true)?,
            Self::Uniform => uniform::assign(&table)?,
        };
        let place = |seat: &table::Seat| table.places[seat.place];
        seats.sort_by_key(|left| place(left));
        Ok(seats.into_iter().map(|seat| table.placed(seat)).collect())
    }
}

impl Why {
    /// The word in reports.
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
    /// Java's name.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::IllegalState => "IllegalStateException",
            Self::PartitionAssignor => "PartitionAssignorException",
            Self::NullPointer => "NullPointerException",
        }
    }
}
