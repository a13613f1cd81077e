//! Which releases of kaas can have written a volume. No file names one.

use orrery_model::base::messages::Message;
use orrery_model::protocol::version::{Behaviour, Tag, Version};
use strum::VariantArray;

use super::{StrayKind, Volume};
use crate::copy::Extras;

/// The releases that the brokers of a snapshot may run. By default that is any.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunningVersion {
    oldest: Tag,
    newest: Tag,
    pub source: VersionSource,
}

/// What has decided the release.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VersionSource {
    /// The user, even if an image has the tag of another release.
    Given {
        image: Option<Tag>,
    },
    Images,
    Files,
}

const UNBOUNDED: Tag = Tag([u32::MAX; 3]);

impl RunningVersion {
    pub const ANY: Self =
        Self { oldest: Version::ALL[0].tag(), newest: UNBOUNDED, source: VersionSource::Files };

    /// The user's option wins, then the tags of the images, and then the marks in the files.
    pub(super) fn of(volume: &Volume, extras: &Extras) -> Self {
        let pods = extras.pods.iter().flat_map(|pods| pods.values());
        let tags = Vec::from_iter(pods.map(|pod| pod.version.as_deref().and_then(tag_of_kaas)));
        if let Some(given) = extras.named_version() {
            let image = tags.into_iter().flatten().find(|tag| *tag != given.tag());
            return Self { source: VersionSource::Given { image }, ..given.into() };
        }
        let marked = Self::of_marks(volume);
        let each = tags.into_iter().map(|tag| match tag {
            Some(tag) => Self { oldest: tag, newest: tag, source: VersionSource::Images },
            None => marked,
        });
        each.reduce(Self::beside).unwrap_or(marked)
    }

    fn beside(self, other: Self) -> Self {
        Self {
            oldest: self.oldest.min(other.oldest),
            newest: self.newest.max(other.newest),
            source: if self.source == other.source { self.source } else { VersionSource::Files },
        }
    }

    fn of_marks(volume: &Volume) -> Self {
        let slots = volume.slots.iter().filter_map(|file| file.content.loaded());
        let transactions = slots.flat_map(|slot| slot.entries.values());
        let mut groups = volume.groups.iter().filter_map(|file| file.content.loaded());
        let has_ackers = volume.ackers.as_ref().map(|brokers| !brokers.is_empty());
        let mut markers = (volume.markers.iter()).filter_map(|file| file.path.rsplit('/').next());
        let marks = [
            (
                Behaviour::FencesLikeKafka,
                transactions
                    .clone()
                    .any(|one| one.last_producer_id.is_some() || one.last_epoch.is_some()),
            ),
            (
                Behaviour::SetsMarkersAside,
                markers.any(|name| name.starts_with("c-") || name.starts_with("f-"))
                    || (volume.strays.iter()).any(|file| file.kind == StrayKind::SetAside),
            ),
            (
                Behaviour::AcknowledgesMarkers,
                has_ackers == Some(true) || transactions.clone().any(|one| one.sequence > 0),
            ),
            (Behaviour::StagesInFile, groups.any(|file| file.staged().next().is_some())),
        ];
        let shown = marks.into_iter().filter(|(_, is_shown)| *is_shown);
        let oldest = shown.map(|(behaviour, _)| *behaviour.came_with().start()).max();
        let oldest = oldest.unwrap_or(Self::ANY.oldest);
        // A broker that acknowledges markers says so in the queue as soon as it starts.
        let first @ Tag([major, minor, patch]) = *Behaviour::AcknowledgesMarkers.came_with().end();
        let is_before = has_ackers == Some(false) && volume.unread.is_empty() && oldest < first;
        let newest = if is_before { Tag([major, minor, patch - 1]) } else { UNBOUNDED };
        Self { oldest, newest, ..Self::ANY }
    }

    /// Whether the brokers have this behaviour. `None` if some may have it and some may not.
    #[must_use]
    pub fn has(self, behaviour: Behaviour) -> Option<bool> {
        let came = behaviour.came_with();
        match self.oldest >= *came.end() {
            true => Some(true),
            false => (self.newest < *came.start()).then_some(false),
        }
    }

    #[must_use]
    pub fn surely(self, behaviour: Behaviour) -> bool {
        self.has(behaviour) == Some(true)
    }

    #[must_use]
    pub fn may_have(self, behaviour: Behaviour) -> bool {
        self.has(behaviour) != Some(false)
    }

    /// The release that a simulation runs: the newest that fits.
    #[must_use]
    pub fn simulated(self) -> Version {
        newest_with(|behaviour| self.may_have(behaviour))
    }

    /// The oldest release that fits. A move loses offsets there whenever it does in a later one.
    #[must_use]
    pub fn oldest(self) -> Version {
        newest_with(|behaviour| self.surely(behaviour))
    }

    /// The one release that it is judged as, unless several fit.
    #[must_use]
    pub fn known(self) -> Option<Version> {
        Some(self.simulated()).filter(|version| *version == self.oldest())
    }

    /// The release that all brokers run.
    #[must_use]
    pub fn tag(self) -> Option<Tag> {
        (self.oldest == self.newest).then_some(self.oldest)
    }

    /// The release of a broker that is later than any model.
    #[must_use]
    pub fn unmodelled(self) -> Option<Tag> {
        Some(self.newest).filter(|tag| *tag > Version::default().tag() && *tag != UNBOUNDED)
    }

    /// Whether a broker can be later than any model: by its tag, or because it has none and the files have the latest marks.
    #[must_use]
    pub fn may_be_unmodelled(self) -> bool {
        let is_open = self.newest == UNBOUNDED && self.surely(Behaviour::AcknowledgesMarkers);
        is_open || self.unmodelled().is_some()
    }

    /// The argument by which a message selects `[yes]` or `[no]` for a behaviour. In doubt there is none, and its default applies.
    #[must_use]
    pub fn argument(self, behaviour: Behaviour) -> Option<(&'static str, &'static str)> {
        Some((behaviour.into(), if self.has(behaviour)? { "yes" } else { "no" }))
    }

    /// A message with that [argument](Self::argument).
    #[must_use]
    pub fn select(self, behaviour: Behaviour, text: impl Into<Message>) -> Message {
        let argument = self.argument(behaviour).into_iter();
        argument.fold(text.into(), |text, (name, value)| text.with(name, value))
    }
}

impl Default for RunningVersion {
    fn default() -> Self {
        Self::ANY
    }
}

impl From<Version> for RunningVersion {
    fn from(version: Version) -> Self {
        let source = VersionSource::Given { image: None };
        Self { oldest: version.tag(), newest: version.tag(), source }
    }
}

/// The newest release that has only such behaviours.
fn newest_with(is_allowed: impl Fn(Behaviour) -> bool) -> Version {
    let fits = |version: &Version| {
        Behaviour::VARIANTS.iter().all(|own| !version.has(*own) || is_allowed(*own))
    };
    Version::ALL.into_iter().rfind(fits).unwrap_or(Version::ALL[0])
}

/// Reads a tag such as `v0.3.63-preview`, which a digest may follow. Users also give their own builds tags such as `2026.11.3`,
/// and a chart from the source tree has 0.1.0 at every commit.
fn tag_of_kaas(text: &str) -> Option<Tag> {
    let numbers = text.trim_start_matches('v').split(['-', '@']).next()?;
    let numbers = numbers.split('.').map(|number| number.parse().ok());
    let tag @ Tag([major, ..]) = Tag(numbers.collect::<Option<Vec<_>>>()?.try_into().ok()?);
    (tag >= RunningVersion::ANY.oldest && (major == 0 || text.contains("-preview"))).then_some(tag)
}
