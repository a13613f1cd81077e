//! The snapshots that a guard keeps.

use std::rc::Rc;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_input::volume::Volume;

use crate::evidence::Snapshot;

/// What a snapshot holds.
#[derive(Clone)]
pub enum Contents {
    Volume(Rc<Volume>),
    Tables(Rc<Tables>),
}

pub(super) struct ClusterCopy {
    /// The number of snapshots before it.
    pub index: usize,
    pub ended_ms: u64,
    pub contents: Contents,
    pub extras: Extras,
}

impl ClusterCopy {
    pub fn is_whole(&self) -> bool {
        match &self.contents {
            Contents::Volume(volume) => volume.gaps().is_empty(),
            Contents::Tables(tables) => tables.failures.is_empty() && tables.unread.is_empty(),
        }
    }

    /// Whether it lacks the quorum or the `StatefulSet`, which the other snapshot has.
    pub const fn shows_less_than(&self, other: &Self) -> bool {
        let (own, other) = (&self.extras, &other.extras);
        own.quorum.is_none() && other.quorum.is_some()
            || own.rollout.is_none() && other.rollout.is_some()
    }

    /// Whether it has offsets of a Kafka group that the other snapshot lacks.
    pub fn has_groups_beyond(&self, other: &Self) -> bool {
        self.tables().zip(other.tables()).is_some_and(|(own, other)| {
            own.groups.iter().any(|(id, group)| {
                group.offsets.iter().any(|row| row.committed.is_some())
                    && !other.groups.contains_key(id)
            })
        })
    }

    pub fn snapshot(&self) -> Snapshot<'_> {
        match &self.contents {
            Contents::Volume(volume) => Snapshot::of_volume(volume, &self.extras),
            Contents::Tables(tables) => Snapshot::of_tables(tables, &self.extras),
        }
    }

    pub fn tables(&self) -> Option<&Tables> {
        match &self.contents {
            Contents::Tables(tables) => Some(tables),
            Contents::Volume(_) => None,
        }
    }

    pub fn volume(&self) -> Option<&Volume> {
        match &self.contents {
            Contents::Volume(volume) => Some(volume),
            Contents::Tables(_) => None,
        }
    }
}
