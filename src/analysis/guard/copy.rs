//! Copies and comparisons of either system.

use std::rc::Rc;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_input::volume::Volume;
use orrery_model::base::messages::Message;

use crate::answer::Answer;
use crate::detectors::changes::Regressions;
use crate::difference::{
    ComparedTables, ComparedVolumes, Inputs, Judgement, OffsetHistory, Request,
};
use crate::keys;

/// What a copy holds.
pub enum Contents {
    Volume(Rc<Volume>),
    Tables(Box<Tables>),
}

pub(super) struct ClusterCopy {
    /// The number of copies before it.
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

    /// Whether it lacks the quorum or the `StatefulSet`, which the other copy has.
    pub const fn shows_less_than(&self, other: &Self) -> bool {
        let (own, other) = (&self.extras, &other.extras);
        own.quorum.is_none() && other.quorum.is_some()
            || own.rollout.is_none() && other.rollout.is_some()
    }

    /// Whether it has offsets of a Kafka group that the other copy lacks.
    pub fn has_groups_beyond(&self, other: &Self) -> bool {
        self.tables()
            .zip(other.tables())
            .is_some_and(|(own, other)| {
                own.groups.iter().any(|(id, group)| {
                    group.offsets.iter().any(|row| row.committed.is_some())
                        && !other.groups.contains_key(id)
                })
            })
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

/// The result of `diff BEFORE AFTER --earlier EARLIER --fail-on worse`, with the losses of the copies in between.
pub enum Compared {
    Volumes(Box<ComparedVolumes>),
    Tables(Box<ComparedTables>),
}

impl Compared {
    pub(super) fn of(
        earlier: Option<&ClusterCopy>,
        pair: [&ClusterCopy; 2],
        history: &OffsetHistory,
        request: Request,
    ) -> Result<Self, Message> {
        let extras = pair.map(|copy| &copy.extras);
        match pair.map(|copy| &copy.contents) {
            [Contents::Volume(before), Contents::Volume(after)] => {
                let inputs = Inputs {
                    earlier: earlier.and_then(|copy| Some((copy.volume()?, &copy.extras))),
                    pair: [before, after],
                    extras,
                    history: Some(history),
                };
                Ok(Self::Volumes(
                    ComparedVolumes::of(inputs, None, request).into(),
                ))
            }
            [Contents::Tables(before), Contents::Tables(after)] => {
                let inputs = Inputs {
                    earlier: earlier.and_then(|copy| Some((copy.tables()?, &copy.extras))),
                    pair: [before, after],
                    extras,
                    history: Some(history),
                };
                Ok(Self::Tables(
                    ComparedTables::of(inputs, None, request)?.into(),
                ))
            }
            _ => Err(keys::TABLES_OTHER_CLUSTER.into()),
        }
    }

    pub(super) fn answer(&self) -> Answer {
        match self {
            Self::Volumes(compared) => compared.answer(),
            Self::Tables(compared) => compared.answer(),
        }
    }

    pub(super) fn request(&self) -> &Request {
        match self {
            Self::Volumes(compared) => &compared.request,
            Self::Tables(compared) => &compared.request,
        }
    }

    pub(super) fn judgement(&mut self) -> &mut Option<Judgement> {
        match self {
            Self::Volumes(compared) => &mut compared.judgement,
            Self::Tables(compared) => &mut compared.judgement,
        }
    }

    pub(super) fn into_regressions(mut self) -> Regressions {
        self.judgement()
            .take()
            .and_then(|judgement| judgement.worse)
            .unwrap_or_default()
    }
}
