//! Copies and comparisons of either system.

use std::rc::Rc;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_input::volume::Volume;
use orrery_model::base::messages::Message;

use crate::difference::meaning::conditions::TrendConditions;
use crate::difference::meaning::worse::Worse;
use crate::difference::{ComparedTables, ComparedVolumes, Inputs, Judgement, Request};
use crate::ignore::Ignore;
use crate::keys;

/// What a copy holds.
pub enum Contents {
    Volume(Rc<Volume>),
    Tables(Box<Tables>),
}

pub(super) struct ClusterCopy {
    /// The number of copies before it.
    pub index: usize,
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

/// The result of `diff BEFORE AFTER --earlier EARLIER --fail-on worse`.
pub enum Compared {
    Volumes(Box<ComparedVolumes>),
    Tables(Box<ComparedTables>),
}

impl Compared {
    pub(super) fn of(
        earlier: Option<&ClusterCopy>,
        pair: [&ClusterCopy; 2],
        ignore: &Ignore,
    ) -> Result<Self, Message> {
        let request = Request {
            conditions: Some(TrendConditions::ONLY_WORSE),
            ignore: ignore.clone(),
            is_guarded: true,
            ..Request::default()
        };
        let extras = pair.map(|copy| &copy.extras);
        match pair.map(|copy| &copy.contents) {
            [Contents::Volume(before), Contents::Volume(after)] => {
                let inputs = Inputs {
                    earlier: earlier.and_then(ClusterCopy::volume),
                    pair: [before, after],
                    extras,
                };
                Ok(Self::Volumes(
                    ComparedVolumes::of(inputs, None, request).into(),
                ))
            }
            [Contents::Tables(before), Contents::Tables(after)] => {
                let inputs = Inputs {
                    earlier: earlier.and_then(ClusterCopy::tables),
                    pair: [before, after],
                    extras,
                };
                Ok(Self::Tables(
                    ComparedTables::of(inputs, None, request)?.into(),
                ))
            }
            _ => Err(keys::TABLES_OTHER_CLUSTER.into()),
        }
    }

    pub(super) fn judgement(&mut self) -> Option<&mut Judgement> {
        match self {
            Self::Volumes(compared) => compared.judgement.as_mut(),
            Self::Tables(compared) => compared.judgement.as_mut(),
        }
    }

    pub(super) fn into_worse(mut self) -> Worse {
        self.judgement()
            .and_then(|judgement| judgement.worse.take())
            .unwrap_or_default()
    }
}
