//! The releases of kaas that the model has, each as a set of values.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

/// A release of kaas. The default is what a file without a version means.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    BorshSerialize,
    BorshDeserialize,
    strum::EnumString,
    strum::IntoStaticStr,
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "KaasVersion"))]
pub enum Version {
    /// kaas-rs/kaas 44f5471.
    #[default]
    #[serde(rename = "0.3.7")]
    #[strum(serialize = "0.3.7")]
    V0_3_7,
    /// kaas-rs/kaas-broker 0e1cd103.
    #[serde(rename = "0.3.63")]
    #[strum(serialize = "0.3.63")]
    V0_3_63,
}

/// The ways in which releases differ. Handlers ask for one of these, and never for a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Behaviour {
    /// Any request that finds no cached offsets reads the file, and fails if it is damaged.
    pub loads_on_use: bool,
    /// The cache changes only after a successful write, and a failed one is reported.
    pub writes_first: bool,
    /// A commit without metadata clears the stored text, and a transaction keeps its own.
    pub replaces_metadata: bool,
    /// Commits and transactions refuse a partition that does not exist, and a deleted topic loses its pending offsets.
    pub checks_partitions: bool,
    /// OffsetFetch can list all offsets of a group, and v1 has the group's error on each partition.
    pub fetches_like_kafka: bool,
    /// `/`, `%` and NUL are escaped in the name of an offsets file, and a longer id is refused.
    pub escapes_file_names: bool,
    /// InitProducerId follows KIP-360 and aborts an open transaction, and error codes are Kafka's.
    pub fences_like_kafka: bool,
    /// A transaction completes only after its offsets are resolved, also in the reaper.
    pub resolves_offsets_first: bool,
    /// A broker renames a marker that it cannot parse, and does not read it again.
    pub sets_markers_aside: bool,
}

impl Version {
    /// Oldest first.
    pub const ALL: [Self; 2] = [Self::V0_3_7, Self::V0_3_63];
    /// What a new document simulates.
    pub const LATEST: Self = Self::V0_3_63;

    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// The release to compare it with.
    #[must_use]
    pub const fn other(self) -> Self {
        match self {
            Self::V0_3_7 => Self::V0_3_63,
            Self::V0_3_63 => Self::V0_3_7,
        }
    }

    #[must_use]
    pub const fn behaviour(self) -> Behaviour {
        // Every known difference came between these two releases.
        let is_new = matches!(self, Self::V0_3_63);
        Behaviour {
            loads_on_use: is_new,
            writes_first: is_new,
            replaces_metadata: is_new,
            checks_partitions: is_new,
            fetches_like_kafka: is_new,
            escapes_file_names: is_new,
            fences_like_kafka: is_new,
            resolves_offsets_first: is_new,
            sets_markers_aside: is_new,
        }
    }
}
