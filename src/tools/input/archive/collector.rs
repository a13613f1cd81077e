//! Collects the volume entries of an archive while it is being read.
//!
//! A `__cluster` directory may come after other files with the same names, so candidates are kept
//! until the end.

use std::collections::BTreeMap;
use std::io::Read;

use orrery_model::base::cast::u64_of;

use super::location::EntryLocation;
use super::others::Others;
use super::{Entry, Limits, Problem};
use crate::copy::MANIFEST;
use crate::open::Nesting;
use crate::policy::{Budget, may_open};
use crate::volume::FileKind;
use crate::{InputError, Repair};

/// What an archive declares about an entry.
#[derive(Clone, Copy)]
pub struct Metadata {
    /// Size in bytes.
    pub size: u64,
    /// Modification time in Unix seconds.
    pub modified: Option<i64>,
}

/// The entries read so far, grouped by the root directory of their volume.
pub struct Collector {
    budget: Budget,
    volumes: BTreeMap<String, BTreeMap<String, Entry>>,
    has_cluster: bool,
    unsafe_entries: Vec<EntryLocation>,
    pub others: Others,
}

impl Collector {
    pub fn new(limits: Limits, nesting: Nesting) -> Self {
        Self {
            budget: Budget::new(limits),
            volumes: BTreeMap::new(),
            has_cluster: false,
            unsafe_entries: Vec::new(),
            others: Others::new(limits, nesting),
        }
    }

    /// Locates an entry by name. Returns `None` if the entry should be skipped.
    pub fn locate(&self, name: &[u8]) -> Option<EntryLocation> {
        EntryLocation::of(name)
            .filter(|location| location.is_cluster || location.is_unsafe || !self.has_cluster)
    }

    /// The path of an entry outside any volume, if [`Self::others`] is to open it.
    pub fn select_other(&mut self, name: &[u8]) -> Option<String> {
        self.others.select(name, !self.volumes.is_empty())
    }

    /// Adds an entry. An error means that a limit was reached and reading must stop.
    pub fn add(
        &mut self,
        location: EntryLocation,
        kind: Result<FileKind, Problem>,
        metadata: Metadata,
        content: &mut dyn Read,
    ) -> Result<(), Problem> {
        if location.is_unsafe {
            self.budget.admit_name(u64_of(location.root.len() + location.path.len()))?;
            self.unsafe_entries.push(location);
            return Ok(());
        }
        if location.is_cluster && !location.path.is_empty() && !self.has_cluster {
            self.has_cluster = true;
            self.volumes.clear();
            self.budget = Budget::new(self.budget.limits());
        }
        let has_bad_name = location.problem.is_some();
        let kind = location.problem.map_or(kind, Err);
        if location.path.is_empty() {
            if kind == Ok(FileKind::Dir) && !self.volumes.contains_key(&location.root) {
                self.budget.admit_name(u64_of(location.root.len()))?;
                self.volumes.insert(location.root, BTreeMap::new());
            }
            return Ok(());
        }
        if let Some(known) = self.entry(&location.root, &location.path) {
            let is_dir = kind == Ok(FileKind::Dir) && known.kind == FileKind::Dir;
            if !is_dir && !has_bad_name {
                *known = Entry::new(location.path, known.kind, Err(Problem::Twice));
            }
            return Ok(());
        }
        let (kind, text) = match kind {
            Ok(FileKind::File) if may_open(&location.path) => {
                (FileKind::File, self.read_text(metadata.size, content).map(Some))
            }
            Ok(kind) => (kind, Ok(None)),
            Err(problem) => (FileKind::File, Err(problem)),
        };
        if !has_bad_name {
            self.add_parents(&location.root, &location.path)?;
        }
        let mut entry = Entry::new(location.path, kind, text);
        // Reproducible archives set every time to 0.
        let modified = metadata
            .modified
            .filter(|seconds| entry.text.is_some() && (1..SECONDS_MAX).contains(seconds));
        entry.modified_ms = modified.map(|seconds| seconds * 1000);
        self.insert(&location.root, entry)
    }

    /// Returns the entries of the single copy. `truncation` is the reason reading stopped early,
    /// if it did.
    pub fn finish(mut self, mut truncation: Option<Problem>) -> Result<Vec<Entry>, InputError> {
        // An empty `__cluster` on the data volume must not hide the state in /cluster.
        if self.volumes.values().any(|entries| !entries.is_empty()) {
            self.volumes.retain(|_, entries| !entries.is_empty());
        }
        let has_skipped = self.merge_unsafe_entries();
        if self.volumes.is_empty() {
            return match truncation {
                Some(problem) => Err(InputError::Unread { problem }),
                None => self.others.finish(),
            };
        }
        for (root, mut manifest) in self.others.search.into_manifests() {
            let bytes = manifest.text.as_ref().map_or(0, String::len);
            if let Err(problem) = self.budget.admit_name(u64_of(bytes)) {
                truncation.get_or_insert(problem);
                break;
            }
            MANIFEST.clone_into(&mut manifest.path);
            let entries = self.volumes.entry(root).or_default();
            entries.insert(MANIFEST.to_owned(), manifest);
        }
        if self.volumes.len() > 1 {
            return Err(InputError::several(self.volumes.into_keys()));
        }
        let mut entries = self.volumes.into_values().next().unwrap_or_default();
        for name in self.others.archive_names {
            if !entries.is_empty() && self.budget.admit_name(u64_of(name.len())).is_ok() {
                entries.insert(name.clone(), Entry::new(name, FileKind::File, Ok(None)));
            }
        }
        let root_entry =
            truncation.map(|problem| Entry::new(".".to_owned(), FileKind::Dir, Err(problem)));
        let mut entries: Vec<_> = root_entry.into_iter().chain(entries.into_values()).collect();
        if has_skipped {
            Entry::note_on_first(&mut entries, Repair::UnsafePaths);
        }
        Ok(entries)
    }

    /// Lists entries with an unsafe path as unread files of their volume. They never shadow a
    /// regular entry or form a second volume. Returns whether any was left out.
    fn merge_unsafe_entries(&mut self) -> bool {
        let mut has_skipped = false;
        for location in self.unsafe_entries.drain(..).filter(|location| !location.path.is_empty()) {
            if self.volumes.is_empty() {
                self.volumes.insert(location.root.clone(), BTreeMap::new());
            }
            match (self.volumes.get_mut(&location.root), location.problem) {
                (Some(entries), Some(problem)) if !entries.contains_key(&location.path) => {
                    let entry = Entry::new(location.path.clone(), FileKind::File, Err(problem));
                    entries.insert(location.path, entry);
                }
                _ => has_skipped = true,
            }
        }
        has_skipped
    }

    fn read_text(&mut self, size: u64, content: &mut dyn Read) -> Result<String, Problem> {
        self.budget.check_file(size)?;
        let mut bytes = Vec::with_capacity(
            usize::try_from(size.min(Limits::DEFAULT.file_bytes)).unwrap_or_default(),
        );
        // The declared size is untrusted.
        let read = content.take(size.saturating_add(1)).read_to_end(&mut bytes);
        // Damaged entries are charged too: many zip entries can point at the same bytes.
        self.budget.charge(u64_of(bytes.len()));
        if read.is_err() || u64_of(bytes.len()) != size {
            return Err(Problem::Damaged);
        }
        String::from_utf8(bytes).map_err(|error| Problem::of_encoding(error.as_bytes()))
    }

    /// Adds the parent directories of `path`, which archives may omit.
    fn add_parents(&mut self, root: &str, path: &str) -> Result<(), Problem> {
        let mut rest = path;
        while let Some((folder, _)) = rest.rsplit_once('/') {
            if self.entry(root, folder).is_some() {
                break;
            }
            self.insert(root, Entry::new(folder.to_owned(), FileKind::Dir, Ok(None)))?;
            rest = folder;
        }
        Ok(())
    }

    fn insert(&mut self, root: &str, entry: Entry) -> Result<(), Problem> {
        self.budget.admit_name(u64_of(entry.path.len()))?;
        let entries = self.volumes.entry(root.to_owned()).or_default();
        entries.insert(entry.path.clone(), entry);
        Ok(())
    }

    fn entry(&mut self, root: &str, path: &str) -> Option<&mut Entry> {
        self.volumes.get_mut(root)?.get_mut(path)
    }
}

/// The start of the year 10000.
const SECONDS_MAX: i64 = 253_402_300_800;
