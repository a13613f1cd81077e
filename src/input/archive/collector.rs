//! Collects the volume entries of an archive while it is being read.
//!
//! A `__cluster` directory may come after other files with the same names, so candidates are kept
//! until the end.

use std::collections::BTreeMap;
use std::io::Read;

use super::location::EntryLocation;
use super::{ArchiveError, Entry, Limits, Problem};
use crate::base::cast::u64_of;
use crate::input::policy::{Budget, may_open};
use crate::input::volume::FileKind;

/// The entries read so far, grouped by the root directory of their volume.
pub struct Collector {
    budget: Budget,
    volumes: BTreeMap<String, BTreeMap<String, Entry>>,
    has_cluster: bool,
}

impl Collector {
    pub const fn new(limits: Limits) -> Self {
        Self {
            budget: Budget::new(limits),
            volumes: BTreeMap::new(),
            has_cluster: false,
        }
    }

    /// Locates an entry by name. Returns `None` if the entry should be skipped.
    pub fn locate(&self, name: &[u8]) -> Option<EntryLocation> {
        EntryLocation::of(name).filter(|location| location.is_cluster || !self.has_cluster)
    }

    /// Adds an entry. An error means that a limit was reached and reading must stop.
    pub fn add(
        &mut self,
        location: EntryLocation,
        kind: Result<FileKind, Problem>,
        size: u64,
        content: &mut dyn Read,
    ) -> Result<(), Problem> {
        if location.is_cluster && !self.has_cluster {
            *self = Self {
                has_cluster: true,
                ..Self::new(self.budget.limits())
            };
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
            if is_dir || has_bad_name {
                return Ok(());
            }
            // An entry with an unsafe path must not shadow the regular entry of the same name.
            if !matches!(known.problem, Some(Problem::Absolute | Problem::LeadsOut)) {
                known.text = None;
                known.problem = Some(Problem::Twice);
                return Ok(());
            }
        }
        let (kind, text) = match kind {
            Ok(FileKind::File) if may_open(&location.path) => {
                (FileKind::File, self.read_text(size, content).map(Some))
            }
            Ok(kind) => (kind, Ok(None)),
            Err(problem) => (FileKind::File, Err(problem)),
        };
        if !has_bad_name {
            self.add_parents(&location.root, &location.path)?;
        }
        self.insert(&location.root, location.path, kind, text)
    }

    /// Returns the entries of the single volume. `truncation` is the reason reading stopped early,
    /// if it did.
    pub fn finish(self, truncation: Option<Problem>) -> Result<Vec<Entry>, ArchiveError> {
        if self.volumes.len() > 1 {
            let folders = self.volumes.into_keys();
            return Err(ArchiveError::Several {
                folders: folders.take(ROOTS_REPORTED_MAX).collect(),
            });
        }
        let Some((_, entries)) = self.volumes.into_iter().next() else {
            return Err(truncation.map_or(ArchiveError::NoVolume, |problem| {
                ArchiveError::Unread { problem }
            }));
        };
        let root_entry =
            truncation.map(|problem| entry(".".to_owned(), FileKind::Dir, Err(problem)));
        let entries = entries.into_values();
        Ok(root_entry.into_iter().chain(entries).collect())
    }

    fn read_text(&mut self, size: u64, content: &mut dyn Read) -> Result<String, Problem> {
        self.budget.check_file(size)?;
        let mut bytes = Vec::new();
        // The declared size is untrusted.
        let read = content.take(size.saturating_add(1)).read_to_end(&mut bytes);
        // Damaged entries are charged too: many zip entries can point at the same bytes.
        self.budget.charge(u64_of(bytes.len()));
        if read.is_err() || u64_of(bytes.len()) != size {
            return Err(Problem::Damaged);
        }
        String::from_utf8(bytes).map_err(|_| Problem::Utf8)
    }

    /// Adds the parent directories of `path`, which archives may omit.
    fn add_parents(&mut self, root: &str, path: &str) -> Result<(), Problem> {
        let mut rest = path;
        while let Some((folder, _)) = rest.rsplit_once('/') {
            if self.entry(root, folder).is_some() {
                break;
            }
            self.insert(root, folder.to_owned(), FileKind::Dir, Ok(None))?;
            rest = folder;
        }
        Ok(())
    }

    fn insert(
        &mut self,
        root: &str,
        path: String,
        kind: FileKind,
        text: Result<Option<String>, Problem>,
    ) -> Result<(), Problem> {
        self.budget.admit_name(u64_of(path.len()))?;
        let entries = self.volumes.entry(root.to_owned()).or_default();
        entries.insert(path.clone(), entry(path, kind, text));
        Ok(())
    }

    fn entry(&mut self, root: &str, path: &str) -> Option<&mut Entry> {
        self.volumes.get_mut(root)?.get_mut(path)
    }
}

fn entry(path: String, kind: FileKind, text: Result<Option<String>, Problem>) -> Entry {
    let (text, problem) = match text {
        Ok(text) => (text, None),
        Err(problem) => (None, Some(problem)),
    };
    Entry {
        path,
        kind,
        text,
        problem,
    }
}

const ROOTS_REPORTED_MAX: usize = 10;
