//! What the snapshots of a cluster show, and what changed between them. Nothing here calls anything a problem.

pub(crate) mod changes;
pub mod clock;
pub(crate) mod controllers;

pub mod coverage;
pub(crate) mod groups;
pub(crate) mod lacking_tables;
pub(crate) mod positions;
pub(crate) mod replicas;
pub(crate) mod settings;
pub(crate) mod slots;
pub(crate) mod unchecked;
pub mod unseen;
pub mod version;

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_input::volume::Volume;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::time::WallTime;
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::design::Rules;

use crate::evidence::changes::history::OffsetHistory;
use crate::evidence::changes::tables::TableChanges;
use crate::evidence::changes::topics::require_same_cluster;
use crate::evidence::groups::GroupRef;
use crate::keys;

/// A lag below this many records is normal between two commits, and is not remarked on.
pub(crate) const LAG_MIN: u64 = 100;

/// The routing view of the accepted assignment under the default rules.
#[must_use]
pub fn view_of(volume: &Volume) -> Option<View> {
    volume.accepted().map(|assignment| View::new(assignment.clone(), &Rules::default()))
}

/// Ids of all groups with an entry or a file, sorted by their bytes, each once.
#[must_use]
pub fn group_ids(volume: &Volume) -> Vec<&str> {
    let groups = GroupRef::all(volume).into_iter();
    groups.map(|group| group.resolve(volume).id).collect()
}

/// How often each broker occurs.
pub(crate) fn tally(brokers: impl Iterator<Item = u32>) -> BTreeMap<u32, u32> {
    let mut counts = BTreeMap::new();
    for broker in brokers {
        *counts.entry(broker).or_default() += 1;
    }
    counts
}

/// One cluster at one time.
#[derive(Clone, Copy)]
pub struct Snapshot<'a> {
    pub contents: Contents<'a>,
    /// What it shows beside its files: its source, its pods, its other topics and its controllers.
    pub extras: &'a Extras,
    /// When it was taken. By default that is what its manifest says.
    pub time: Option<WallTime>,
}

#[derive(Clone, Copy)]
pub enum Contents<'a> {
    Kaas(&'a Volume),
    Kafka(&'a Tables),
}

/// The snapshots of one cluster that are compared.
#[derive(Clone, Copy)]
pub struct Evidence<'a> {
    /// A snapshot from before the step's. It shows each group's pace, what had stopped already, and earlier losses.
    pub earlier: Option<Snapshot<'a>>,
    pub before: Snapshot<'a>,
    pub after: Snapshot<'a>,
    /// A snapshot from shortly before the last one, when the brokers were back already. It shows the present pace.
    pub recent: Option<Snapshot<'a>>,
    /// Replaces the times in the tables.
    pub interval_ms: Option<u64>,
    /// What a guard has seen in these snapshots and all those between them.
    pub history: Option<&'a OffsetHistory>,
}

impl<'a> Snapshot<'a> {
    pub const fn of_volume(volume: &'a Volume, extras: &'a Extras) -> Self {
        Self { contents: Contents::Kaas(volume), extras, time: extras.time }
    }

    pub const fn of_tables(tables: &'a Tables, extras: &'a Extras) -> Self {
        Self { contents: Contents::Kafka(tables), extras, time: extras.time }
    }

    /// Replaces its time, if one is given.
    pub fn at(self, time: Option<WallTime>) -> Self {
        Self { time: time.or(self.time), ..self }
    }

    pub const fn volume(self) -> Option<&'a Volume> {
        match self.contents {
            Contents::Kaas(volume) => Some(volume),
            Contents::Kafka(_) => None,
        }
    }

    pub const fn tables(self) -> Option<&'a Tables> {
        match self.contents {
            Contents::Kaas(_) => None,
            Contents::Kafka(tables) => Some(tables),
        }
    }

    /// # Errors
    /// Something shows that the other is of another cluster.
    pub fn require_same_cluster(self, other: Self) -> Result<(), Message> {
        self.extras.require_same_release(other.extras)?;

        match [self.contents, other.contents] {
            [Contents::Kafka(own), Contents::Kafka(theirs)] => {
                require_same_cluster([own, theirs], [self.extras, other.extras])
            }
            [Contents::Kaas(_), Contents::Kaas(_)] => Ok(()),
            _ => Err(keys::TABLES_OTHER_CLUSTER.into()),
        }
    }

    /// Whether both are volumes with groups and topics, but have none in common, and no manifests show that they are of one cluster.
    pub fn seems_unrelated_to(self, other: Self) -> bool {
        let have_manifests = self.extras.source.is_some() && other.extras.source.is_some();
        let Some(volumes) =
            self.volume().zip(other.volume()).filter(|_| !have_manifests).map(<[_; 2]>::from)
        else {
            return false;
        };
        let topics = |volume: &'a Volume| {
            volume
                .accepted()
                .iter()
                .flat_map(|one| &one.partitions)
                .map(|row| &*row.topic)
                .into_set()
        };
        let are_apart = |[own, other]: [BTreeSet<&str>; 2]| {
            !own.is_empty() && !other.is_empty() && own.is_disjoint(&other)
        };
        are_apart(volumes.map(topics))
            && are_apart(volumes.map(|volume| group_ids(volume).into_set()))
    }

    /// Whether it describes the topics, the controllers or the groups of Kafka, and the other does not.
    pub fn shows_more_than(self, other: Self) -> bool {
        let parts = |one: Self| {
            let tables = one.tables();
            [
                tables.is_some_and(|tables| tables.offsets_topic.is_some()),
                one.extras.quorum.is_some(),
                tables.is_some_and(|tables| !tables.groups.is_empty()),
            ]
        };
        parts(self).into_iter().zip(parts(other)).any(|(own, theirs)| own && !theirs)
    }

    /// Whether it is known to be from before the other. Without times, the contents decide.
    pub fn is_older_than(self, other: Self) -> bool {
        match (self.time.zip(other.time), self.contents, other.contents) {
            (Some((own, other)), ..) if own != other => own.unix_ms() < other.unix_ms(),
            (_, Contents::Kaas(own), Contents::Kaas(other)) => {
                changes::volumes::is_older(own, other)
            }
            (_, Contents::Kafka(own), Contents::Kafka(other)) => {
                TableChanges::of([other, own], None, |_| ()).0.reversed
            }
            _ => false,
        }
    }
}

impl<'a> Evidence<'a> {
    pub const fn of(before: Snapshot<'a>, after: Snapshot<'a>) -> Self {
        Self { earlier: None, before, after, recent: None, interval_ms: None, history: None }
    }

    /// # Errors
    /// Something shows that the snapshots are of two clusters.
    pub fn require_one_cluster(&self) -> Result<(), Message> {
        self.earlier
            .iter()
            .chain([&self.after])
            .try_for_each(|other| self.before.require_same_cluster(*other))
    }

    pub(crate) const fn extras(&self) -> [&'a Extras; 2] {
        [self.before.extras, self.after.extras]
    }
}
