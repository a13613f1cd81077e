//! Which group each offsets file belongs to. That depends on the release, because later ones escape three characters.

use std::borrow::Cow;
use std::cell::LazyCell;
use std::mem::take;

use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;
use orrery_model::protocol::version::{Behaviour, Version};

use super::{GroupFile, RunningVersion, Volume};
use crate::copy::Extras;

/// A release that escapes.
const ESCAPING: Version = Version::V0_3_63;

impl Volume {
    /// Decides the release, and gives each offsets file to its group.
    pub fn identify(&mut self, extras: &Extras) {
        self.version = RunningVersion::of(self, extras);
        let mut files = take(&mut self.groups);
        files.append(&mut self.nested_groups);
        files.append(&mut self.hidden_groups);
        let escapes = self.version.has(Behaviour::EscapesFileNames);
        let assignment = self.accepted().cloned();
        let pins = LazyCell::new(|| {
            let entries = assignment.iter().flat_map(|file| &file.consumer_groups);
            entries.map(|entry| &*entry.group_id).into_set()
        });
        let unusual = Vec::from_iter(files.extract_if(.., |file| !file.has_one_reading()));
        let names = unusual.iter().map(|file| file.name().to_owned()).into_set();
        for mut file in unusual {
            let name = file.name().to_owned();
            let pinned = |id: &String| [&name, id].map(|id| pins.contains(id.as_str()));
            let (id, is_ambiguous) = match (file.unescaped(), escapes) {
                // A pinned group without a file of its own has written this one before the upgrade.
                (Some(id), Some(true)) => {
                    let is_old = pinned(&id) == [true, false]
                        && !names.contains(&*ESCAPING.file_stem(&name));
                    ((!is_old).then_some(id), false)
                }
                (Some(id), None) => match pinned(&id) {
                    [false, true] if !names.contains(&id) => (Some(id), false),
                    [true, false] => (None, false),
                    _ => (None, true),
                },
                _ => (None, false),
            };
            let list = match id {
                None if escapes == Some(true) => &mut self.hidden_groups,
                None if file.is_nested() => &mut self.nested_groups,
                _ => &mut files,
            };
            (file.group_id, file.is_ambiguous) = (id.unwrap_or(name), is_ambiguous);
            list.push(file);
        }
        self.groups = files;
        for files in [&mut self.groups, &mut self.nested_groups, &mut self.hidden_groups] {
            files.order_by(|left, right| left.group_id.cmp(&right.group_id));
        }
    }

    /// The same snapshot, with the release that the user names.
    #[must_use]
    pub fn in_version(&self, extras: &Extras, version: Version) -> (Self, Extras) {
        let (mut volume, mut extras) = (self.clone(), extras.clone());
        extras.given_version = Some(version);
        volume.identify(&extras);
        (volume, extras)
    }

    /// The offsets files that brokers read now, and would not find after an upgrade.
    pub fn hidden_by_upgrade(&self) -> impl Iterator<Item = &GroupFile> {
        let files = self.groups.iter().chain(&self.nested_groups);
        files.filter(|file| file.later_path().is_some())
    }

    /// The offsets file that a coordinator opens for this group, or may open.
    #[must_use]
    pub fn file_of(&self, group_id: &str) -> Option<&GroupFile> {
        let find = |id| self.file_at(self.file_index(id)?);
        let escaped = ESCAPING.file_stem(group_id);
        find(group_id).or_else(|| find(&escaped).filter(|file| file.is_ambiguous))
    }

    /// The place of the file with this group id, for [`Self::file_at`].
    pub fn file_index(&self, group_id: &str) -> Option<u32> {
        let find = |files: &[GroupFile]| {
            let at = files.binary_search_by(|file| file.group_id.as_str().cmp(group_id));
            at.ok()
        };
        let nested = || Some(self.groups.len() + find(&self.nested_groups)?);
        find(&self.groups).or_else(nested).map(u32_of)
    }

    /// A file of `groups`, or of `nested_groups` beyond those.
    pub fn file_at(&self, index: u32) -> Option<&GroupFile> {
        let mut files = self.groups.iter().chain(&self.nested_groups);
        files.nth(usize_of(index))
    }
}

impl GroupFile {
    /// Its path below `__consumer_offsets`, without `.json`.
    #[must_use]
    pub fn name(&self) -> &str {
        let name = self.path.strip_prefix("__consumer_offsets/");
        (name.and_then(|name| name.strip_suffix(".json"))).unwrap_or_default()
    }

    /// Whether it is in a subdirectory.
    #[must_use]
    pub fn is_nested(&self) -> bool {
        self.name().contains('/')
    }

    /// The other group that it may belong to.
    #[must_use]
    pub fn other_id(&self) -> Option<String> {
        self.is_ambiguous.then(|| self.unescaped()).flatten()
    }

    /// Where the newest release looks for the offsets of its group, unless that is or may be this file.
    #[must_use]
    pub fn later_path(&self) -> Option<String> {
        let is_escaped =
            self.has_one_reading() || self.is_ambiguous || self.name() != self.group_id;
        ESCAPING.offsets_path(&self.group_id).filter(|_| !is_escaped)
    }

    fn has_one_reading(&self) -> bool {
        !self.name().contains(['%', '/'])
    }

    /// The id for which the escaping release writes this name.
    fn unescaped(&self) -> Option<String> {
        let id = ESCAPING.offsets_group(&self.path)?;
        (ESCAPING.file_stem(&id) == self.name()).then(|| Cow::into_owned(id))
    }
}
