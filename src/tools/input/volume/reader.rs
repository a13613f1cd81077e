//! Builds a volume from a stream of files.

use std::collections::BTreeMap;

use orrery_measure::answer::Source;
use orrery_model::base::cast::u64_of;
use orrery_model::base::limits::VOLUME_OFFSETS_MAX;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::Decoder;
use orrery_model::kaas::files::ASSIGNMENT;

use super::decode::{content, group_file};
use super::paths::{components, find_root};
use super::{AssignmentFile, Content, File, FileKind, FileView, Volume};
use crate::copy::{Extras, MANIFEST, Manifest};
use crate::detect::is_archive_name;
use crate::policy::{LAYOUT, ROOT_DIR};
use crate::text::without_notices;
use crate::{Repair, keys};

/// Builds a [`Volume`] one file at a time, so that a caller need not hold every text in memory and
/// can yield between files.
#[derive(Default)]
pub struct Reader {
    root: Vec<String>,
    volume: Volume,
    /// Every file except group offsets files, by relative path.
    others: BTreeMap<String, File>,
    entries: Decoder,
    /// Committed offsets decoded so far.
    offsets: u64,
    /// Why the input ended early, if it did.
    truncation: Option<String>,
}

impl Reader {
    /// Creates a reader whose root is detected from `paths`. With no paths, files are taken as
    /// relative to `__cluster`.
    #[must_use]
    pub fn of<'a>(paths: impl Iterator<Item = &'a str>) -> Self {
        Self { root: find_root(paths), ..Self::default() }
    }

    /// Adds a file, in any order. If a path is added twice, the last file wins.
    pub fn take(&mut self, file: FileView<'_>) {
        if let Some(path) = self.accept(file) {
            self.others.insert(path, file.to_file());
        }
    }

    /// Like [`Self::take`], without copying the text.
    pub fn add(&mut self, file: File) {
        if let Some(path) = self.accept(file.view()) {
            self.others.insert(path, file);
        }
    }

    /// Records a file. Returns its relative path if it must be kept for [`Self::finish`].
    fn accept(&mut self, file: FileView<'_>) -> Option<String> {
        self.volume.repairs.extend(file.repairs);
        if file.is_desktop_metadata() {
            return None;
        }
        let parts = components(file.path);
        let relative = self.relative(&parts, file.path)?;
        if relative.is_empty() {
            self.truncation = file.problem.map(str::to_owned).or(self.truncation.take());
            return None;
        }
        if relative == [MANIFEST] {
            // Its modification time is not that of a broker's write.
            return Some(MANIFEST.to_owned());
        }
        if self.root.is_empty() && matches!(relative, [name] if is_archive_name(name)) {
            self.volume.outside.push(file.path.to_owned());
            return None;
        }
        let time = file.rounded_time();
        self.volume.newest_modified_ms = self.volume.newest_modified_ms.max(time);
        let repaired = file.text.and_then(without_notices);
        self.volume.repairs.extend(repaired.is_some().then_some(Repair::Notice));
        let file = FileView { text: repaired.as_deref().or(file.text), ..file };
        if let ["__consumer_offsets", name] = relative
            && let Some(group_id) = name.strip_suffix(".json")
        {
            self.add_group(group_id, file);
        } else if repaired.is_some() {
            self.others.insert(relative.join("/"), file.to_file());
        } else {
            return Some(relative.join("/"));
        }
        None
    }

    fn add_group(&mut self, group_id: &str, file: FileView<'_>) {
        if self.offsets >= VOLUME_OFFSETS_MAX {
            let reason = Message::new(keys::PROBLEM_OFFSETS).with("limit", VOLUME_OFFSETS_MAX);
            self.truncation.get_or_insert_with(|| reason.text());
            return;
        }
        let file = group_file(group_id, file);
        self.offsets += file.content.loaded().map_or(0, |loaded| u64_of(loaded.offsets.len()));
        self.volume.groups.push(file);
    }

    /// The components below the root. Records a path that is neither below nor above it.
    fn relative<'a>(&mut self, parts: &'a [&'a str], path: &str) -> Option<&'a [&'a str]> {
        if parts.iter().zip(&self.root).any(|(part, root)| part != root) {
            self.volume.outside.push(path.to_owned());
            return None;
        }
        parts.get(self.root.len()..)
    }

    /// Decodes the next batch of `assignment.json` entries and returns whether more remain. Call it
    /// after the last file.
    ///
    /// Optional: otherwise [`Self::finish`] decodes the file in one go.
    pub fn step(&mut self) -> bool {
        let file = self.others.get(ASSIGNMENT);
        let file = file.filter(|file| file.kind == FileKind::File);
        let text = file.and_then(|file| file.text.as_deref());
        text.is_some_and(|text| self.entries.step(text))
    }

    /// Decodes the remaining files and returns the volume.
    #[must_use]
    pub fn finish(self) -> Volume {
        self.finish_copy(Locale::English).0
    }

    /// Like [`Self::finish`], with what the manifest says. An invalid one makes the copy incomplete.
    #[must_use]
    pub fn finish_copy(mut self, locale: Locale) -> (Volume, Extras) {
        let extras = self.read_manifest().unwrap_or_else(|reason| {
            self.truncation.get_or_insert(reason.text_in(locale));
            Extras::default()
        });
        let mut volume = self.decode();
        volume.identify(&extras);
        (volume, extras)
    }

    /// Refuses a copy that a later release has written. It is whole, so it must not count as damaged.
    pub fn require_known_format(&self) -> Result<(), Message> {
        let text = self.others.get(MANIFEST).and_then(|file| file.text.as_deref());
        text.map_or(Ok(()), Manifest::require_known_format)
    }

    fn read_manifest(&mut self) -> Result<Extras, Message> {
        let Some(file) = self.others.remove(MANIFEST) else {
            return Ok(Extras::default());
        };
        let manifest = Manifest::parse(&file.text.unwrap_or_default())?;
        let has_files = !self.others.is_empty() || !self.volume.groups.is_empty();
        match manifest.source {
            Source::Kaas { .. } if has_files && !manifest.has_failed_part() => {
                Ok(manifest.extras())
            }
            _ => Err(keys::MANIFEST_NO_VOLUME.into()),
        }
    }

    fn decode(mut self) -> Volume {
        let mut volume = self.volume;
        volume.root = self.root.join("/");
        if let Some(file) = self.others.remove(ASSIGNMENT) {
            let decode = |text: &str| AssignmentFile::decode(self.entries, text);
            volume.assignment = Some(content(file.view(), decode));
            volume.assignment_modified_ms = file.view().rounded_time();
            let has_folder = |folder: &str| {
                self.others.keys().any(|path| path.split('/').next() == Some(folder))
            };
            if self.truncation.is_none()
                && volume.groups.is_empty()
                && !has_folder("__consumer_offsets")
            {
                volume.is_assignment_only = !LAYOUT.folders.iter().any(|folder| has_folder(folder));
                volume.lacks_offsets_folder = !volume.is_assignment_only;
            }
        }
        for (path, file) in self.others {
            volume.add_file(path, file);
        }
        if let Some(reason) = self.truncation {
            // A missing assignment.json may be in the part that was not read.
            match volume.assignment {
                None => volume.assignment = Some(Content::Unreadable(reason)),
                Some(_) => volume.unread.push((ROOT_DIR.to_owned(), Some(reason))),
            }
        }
        (volume.groups).order_by(|left, right| left.group_id.cmp(&right.group_id));
        volume.groups.dedup_by(|next, kept| {
            let is_same = next.group_id == kept.group_id;
            if is_same {
                std::mem::swap(next, kept);
            }
            is_same
        });
        volume.slots.order_by_key(|file| file.slot);
        (volume.acks).order_by(|left, right| left.transactional_id.cmp(&right.transactional_id));
        volume
    }
}
