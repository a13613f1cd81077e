//! The releases of kaas that the model has, and the behaviours in which they differ.

use std::fmt;
use std::ops::RangeInclusive;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

/// A release of kaas. The default is the newest.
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
    #[serde(rename = "0.3.7")]
    #[strum(serialize = "0.3.7")]
    V0_3_7,
    /// kaas-rs/kaas-broker 0e1cd103.
    #[serde(rename = "0.3.63")]
    #[strum(serialize = "0.3.63")]
    V0_3_63,
    /// kaas-rs/kaas-broker 12913fd.
    #[default]
    #[serde(rename = "0.3.68")]
    #[strum(serialize = "0.3.68")]
    V0_3_68,
}

/// The three numbers of any release of kaas, modelled or not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Tag(pub [u32; 3]);

/// A way in which releases differ. Handlers and messages ask for one of these, and never for a version.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr, strum::VariantArray,
)]
#[strum(serialize_all = "camelCase")]
pub enum Behaviour {
    /// Any request that finds no cached offsets reads the file, and fails if it is damaged.
    LoadsOnUse,
    /// The cache changes only after a successful write, and a failed one is reported.
    WritesFirst,
    /// A commit without metadata clears the stored text, and a transaction keeps its own.
    ReplacesMetadata,
    /// Commits and transactions refuse a partition that does not exist, and a deleted topic loses its staged offsets.
    ChecksPartitions,
    /// OffsetFetch can list all offsets of a group, and v1 has the group's error on each partition.
    FetchesLikeKafka,
    /// `/`, `%` and NUL are escaped in the name of an offsets file, and a longer id is refused.
    EscapesFileNames,
    /// InitProducerId follows KIP-360 and aborts an open transaction, and error codes are Kafka's.
    FencesLikeKafka,
    /// A transaction completes only after its offsets are resolved, also in the reaper.
    ResolvesOffsetsFirst,
    /// A broker renames a marker that it cannot parse, and does not read it again.
    SetsMarkersAside,
    /// The first batch of a transaction on a partition is checked against its slot.
    ChecksProduce,
    /// A listener loads a renewed certificate without a restart.
    ReloadsCertificates,
    /// A transaction stays prepared until its markers are acknowledged. They are forwarded, and sent again.
    AcknowledgesMarkers,
    /// A transaction's offsets are staged in the group's file, and not in memory.
    StagesInFile,
}

impl Version {
    /// Oldest first.
    pub const ALL: [Self; 3] = [Self::V0_3_7, Self::V0_3_63, Self::V0_3_68];
    /// What a stored scenario, link or document means if it names no version.
    pub const UNNAMED: Self = Self::V0_3_7;

    #[must_use]
    pub const fn tag(self) -> Tag {
        match self {
            Self::V0_3_7 => Tag([0, 3, 7]),
            Self::V0_3_63 => Tag([0, 3, 63]),
            Self::V0_3_68 => Tag([0, 3, 68]),
        }
    }

    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    #[must_use]
    #[inline]
    pub fn has(self, behaviour: Behaviour) -> bool {
        self.tag() >= *behaviour.came_with().end()
    }
}

impl Behaviour {
    /// The releases of which one brought it. Those before lack it, and the last one and all later ones have it.
    #[must_use]
    #[inline]
    pub const fn came_with(self) -> RangeInclusive<Tag> {
        match self {
            Self::LoadsOnUse
            | Self::WritesFirst
            | Self::ReplacesMetadata
            | Self::ChecksPartitions
            | Self::FetchesLikeKafka
            | Self::EscapesFileNames
            | Self::FencesLikeKafka
            | Self::ResolvesOffsetsFirst
            | Self::SetsMarkersAside => Tag([0, 3, 8])..=Tag([0, 3, 63]),
            Self::ChecksProduce => Tag([0, 3, 64])..=Tag([0, 3, 64]),
            Self::ReloadsCertificates => Tag([0, 3, 65])..=Tag([0, 3, 65]),
            Self::AcknowledgesMarkers => Tag([0, 3, 67])..=Tag([0, 3, 67]),
            Self::StagesInFile => Tag([0, 3, 68])..=Tag([0, 3, 68]),
        }
    }
}

impl fmt::Display for Tag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [major, minor, patch] = self.0;
        write!(f, "{major}.{minor}.{patch}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rows_are_in_order_and_end_with_the_default() {
        assert!(Version::ALL.is_sorted_by(|one, next| one < next && one.tag() < next.tag()));
        assert_eq!(Version::ALL.last(), Some(&Version::default()));
        for version in Version::ALL {
            assert_eq!(version.tag().to_string(), version.as_str());
        }
    }
}
