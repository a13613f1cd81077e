//! Which release of kaas has written a volume. No file says that, so the tags of the pods' images or the user do.

use std::fmt;

use orrery_model::protocol::version::{Behaviour, Version};

use super::{StrayKind, Volume};
use crate::copy::Extras;

/// What a snapshot shows of its release. By default that is nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RunningVersion {
    /// Every broker has this one.
    Known(Version),
    /// The brokers are later than the newest modelled release, as which they are judged.
    Later(Tag),
    /// The brokers may have some of the changes between the modelled releases.
    Between(Tag),
    /// The brokers differ, as during an upgrade.
    Mixed,
    /// A file shows a release after the oldest one, but not which.
    AfterOldest,
    #[default]
    Unknown,
}

/// The three numbers in the tag of an image.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Tag([u32; 3]);

impl RunningVersion {
    /// The user's version counts for the brokers whose tags do not decide.
    pub(super) fn of(volume: &Volume, extras: &Extras) -> Self {
        let of_tag = |tag: Option<&str>| {
            let own = tag.and_then(Tag::parse).map_or(Self::Unknown, Self::of_tag);
            match (own.known(), extras.named_version()) {
                (None, Some(given)) => Self::Known(given),
                _ => own,
            }
        };
        let pods = extras.pods.iter().flat_map(|pods| pods.values());
        let each = pods.map(|pod| of_tag(pod.version.as_deref()));
        match each.reduce(Self::beside).unwrap_or_else(|| of_tag(None)) {
            Self::Unknown if has_later_files(volume) => Self::AfterOldest,
            version => version,
        }
    }

    /// A chart from the source tree has the tag 0.1.0 at every commit, so an earlier tag says nothing.
    fn of_tag(tag: Tag) -> Self {
        let tags = Version::ALL.map(|version| (Tag::parse(version.as_str()), version));
        let [(oldest, _), .., (newest, _)] = tags;
        match tags.into_iter().find(|(own, _)| *own == Some(tag)) {
            Some((_, version)) => Self::Known(version),
            None if Some(tag) > newest => Self::Later(tag),
            None if Some(tag) > oldest => Self::Between(tag),
            None => Self::Unknown,
        }
    }

    fn beside(self, other: Self) -> Self {
        match (self, other) {
            (Self::Later(_), _) if self.known() == other.known() => self,
            _ if self == other || self.known().is_some() && self.known() == other.known() => other,
            _ => Self::Mixed,
        }
    }

    /// The one release that it is judged as. Without one, the problems of each count.
    #[must_use]
    pub const fn known(self) -> Option<Version> {
        match (self, Version::ALL) {
            (Self::Known(version), _) | (Self::Later(_), [.., version]) => Some(version),
            _ => None,
        }
    }

    /// The releases whose problems count.
    pub fn candidates(self) -> impl Iterator<Item = Version> {
        let all = Version::ALL.into_iter();
        all.filter(move |version| self.known().is_none_or(|known| known == *version))
    }

    /// The release that a simulation takes. In doubt it is the oldest, which loses offsets wherever the other does.
    #[must_use]
    pub fn simulated(self) -> Version {
        self.known().unwrap_or_default()
    }

    /// Whether every release that it may be has this behaviour.
    pub fn surely(self, has: impl Fn(Behaviour) -> bool) -> bool {
        self.candidates().all(|version| has(version.behaviour()))
    }

    /// The value of `$kaas`, by which a message selects what holds for it.
    #[must_use]
    pub const fn variant(self) -> &'static str {
        match self.known() {
            Some(Version::V0_3_7) => "old",
            Some(Version::V0_3_63) => "new",
            None => "either",
        }
    }
}

impl Tag {
    /// Reads a tag such as `v0.3.63-preview`, which a digest may follow.
    fn parse(text: &str) -> Option<Self> {
        let numbers = text.trim_start_matches('v').split(['-', '@']).next()?;
        let numbers = numbers.split('.').map(|number| number.parse().ok());
        Some(Self(numbers.collect::<Option<Vec<_>>>()?.try_into().ok()?))
    }
}

impl fmt::Display for Tag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [major, minor, patch] = self.0;
        write!(f, "{major}.{minor}.{patch}")
    }
}

/// Whether it has a field of a transaction or a name of a marker that 0.3.7 never writes.
fn has_later_files(volume: &Volume) -> bool {
    let slots = volume.slots.iter().filter_map(|file| file.content.loaded());
    let mut transactions = slots.flat_map(|slot| slot.entries.values());
    let mut markers = (volume.markers.iter()).filter_map(|file| file.path.rsplit('/').next());
    transactions.any(|one| one.last_producer_id.is_some() || one.last_epoch.is_some())
        || markers.any(|name| name.starts_with("c-") || name.starts_with("f-"))
        || (volume.strays.iter()).any(|file| file.kind == StrayKind::SetAside)
}
