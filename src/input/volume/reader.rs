//! Builds a volume from a stream of files.

use std::collections::BTreeMap;

use super::decode::group_file;
use super::incremental::IncrementalDecoder;
use super::paths::{components, find_root};
use super::{Content, File, FileKind, FileView, Volume};
use crate::input::policy::ROOT_DIR;
use crate::kaas::files::ASSIGNMENT;

/// Builds a [`Volume`] one file at a time, so that a caller need not hold every text in memory and
/// can yield between files.
#[derive(Default)]
pub struct Reader {
    root: Vec<String>,
    volume: Volume,
    /// Every file except group offsets files, by relative path.
    others: BTreeMap<String, File>,
    entries: IncrementalDecoder,
    /// Why the input ended early, if it did.
    truncation: Option<String>,
}

impl Reader {
    /// Creates a reader whose root is detected from `paths`. With no paths, files are taken as
    /// relative to `__cluster`.
    #[must_use]
    pub fn of<'a>(paths: impl Iterator<Item = &'a str>) -> Self {
        Self {
            root: find_root(paths),
            ..Self::default()
        }
    }

    /// Adds a file, in any order. If a path is added twice, the last file wins.
    pub fn take(&mut self, file: FileView<'_>) {
        let parts = components(file.path);
        let inside = parts.split_at_checked(self.root.len());
        let Some((_, relative)) = inside.filter(|(above, _)| *above == self.root) else {
            let is_above = self
                .root
                .get(..parts.len())
                .is_some_and(|above| above == parts);
            if !is_above {
                self.volume.outside.push(file.path.to_owned());
            }
            return;
        };
        let group_id = match relative {
            [] => {
                self.truncation = file.problem.map(str::to_owned).or(self.truncation.take());
                return;
            }
            ["__consumer_offsets", name] => name.strip_suffix(".json"),
            _ => None,
        };
        match group_id {
            Some(group_id) => self.volume.groups.push(group_file(group_id, file)),
            None => {
                self.others.insert(relative.join("/"), file.to_file());
            }
        }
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
    pub fn finish(mut self) -> Volume {
        let mut volume = self.volume;
        volume.root = self.root.join("/");
        if let Some(file) = self.entries.finish() {
            volume.assignment = Some(Content::Loaded(file));
            self.others.remove(ASSIGNMENT);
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
        for files in [&mut volume.groups, &mut volume.nested_groups] {
            files.sort_by(|left, right| left.group_id.cmp(&right.group_id));
        }
        volume.groups.dedup_by(|next, kept| {
            let is_same = next.group_id == kept.group_id;
            if is_same {
                std::mem::swap(next, kept);
            }
            is_same
        });
        volume.slots.sort_by_key(|file| file.slot);
        volume
    }
}
