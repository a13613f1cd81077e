//! What a copy of a cluster shows beyond the released [`Volume`](crate::volume::Volume) and
//! [`Tables`](crate::tables::Tables). docs/INPUT.md describes the archive of `kaas-orrery copy`.

mod manifest;

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::time::WallTime;

pub(crate) use self::manifest::Manifest;
pub use self::manifest::{MANIFEST, Source, is_manifest};
use crate::tables::Location;

/// The facts beside a volume or a set of tables. By default, all are unknown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Extras {
    /// Where the copy is from; `None` without a manifest, and after redaction.
    pub source: Option<Source>,
    /// When the last part of the copy ended.
    pub time: Option<WallTime>,
    /// The under-replicated partitions of all topics; `None` if they were not checked.
    pub under_replicated: Option<Vec<UnderReplicated>>,
    /// Whether `kafka-groups --list` was read, so that all Streams groups are known.
    pub are_streams_listed: bool,
    /// The Streams groups whose offsets no table shows. The tool prints none for an empty group.
    pub streams_without_offsets: BTreeSet<String>,
}

/// A partition with replicas that are not in sync.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UnderReplicated {
    pub at: Location,
    pub topic: Arc<str>,
    pub partition: u32,
    /// `None` if the partition is offline.
    pub leader: Option<u32>,
    /// The replicas outside the ISR.
    pub missing: Vec<u32>,
}
