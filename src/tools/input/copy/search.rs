//! Finds the one copy among files that are not those of a volume: a folder of tables, or an archive.

use std::collections::BTreeMap;

use orrery_model::kaas::file_names::is_secret;

use super::is_manifest;
use crate::archive::{Entry, Problem};
use crate::detect::is_archive_name;
use crate::policy::{ROOT_DIR, is_partition_file};
use crate::tables::{belongs_to_tables, is_one_set, is_table_name, may_hold_tables};
use crate::volume::FileKind;
use crate::{InputError, Opened};

/// The files that may be a copy or a part of one.
#[derive(Default)]
pub struct Search {
    /// Manifests and tables by folder and path.
    folders: BTreeMap<String, BTreeMap<String, Entry>>,
    archives: Vec<(String, Result<Vec<Entry>, InputError>)>,
}

impl Search {
    /// Whether the file at this `/`-separated path may be opened.
    #[must_use]
    pub fn wants(path: &str) -> bool {
        let name = path.rsplit('/').next().unwrap_or_default();
        let is_hidden = |part: &str| part.starts_with('.') || part == ROOT_DIR || is_secret(part);
        let is_excluded = path.split('/').any(is_hidden) || is_partition_file(name);
        is_manifest(path) || !is_excluded && (may_hold_tables(name) || is_archive_name(name))
    }

    /// Adds the result of opening a file. Damage counts if the name is that of a table or archive.
    pub fn add(&mut self, path: String, opened: Result<Opened, InputError>) {
        let is_tables =
            matches!(&opened, Ok(archive @ Opened::Volume(_)) if archive.is_tables(&path));
        let text = match opened {
            Ok(Opened::Volume(mut entries)) => {
                for entry in entries.iter_mut().filter(|_| is_tables) {
                    entry.path = format!("{path}/{}", entry.path);
                }
                return self.archives.push((path, Ok(entries)));
            }
            Err(InputError::NoVolume) => return,
            Err(error) if is_archive_name(&path) => return self.archives.push((path, Err(error))),
            Ok(Opened::Text(text)) => Ok(text.text),
            Err(InputError::Nothing) => return,
            Ok(Opened::Oversized(problem)) | Err(InputError::Unread { problem }) => Err(problem),
            Err(InputError::Encoding { line, may_be_table }) if may_be_table => {
                Err(Problem::Encoding { line })
            }
            Err(_) => Err(Problem::Utf8),
        };
        let is_kept = match &text {
            Ok(text) => belongs_to_tables(&path, text, true),
            Err(Problem::Encoding { .. }) => true,
            Err(_) => is_table_name(&path),
        };
        if is_kept || is_manifest(&path) {
            let (folder, _) = path.rsplit_once('/').unwrap_or_default();
            let files = self.folders.entry(folder.to_owned()).or_default();
            let text = if files.contains_key(&path) { Err(Problem::Twice) } else { text.map(Some) };
            files.insert(path.clone(), Entry::new(path, FileKind::File, text));
        }
    }

    /// Whether two archives were found, so that no further one can change the result.
    pub(crate) const fn is_ambiguous(&self) -> bool {
        self.archives.len() > 1
    }

    /// Each manifest with its folder.
    pub(crate) fn into_manifests(self) -> impl Iterator<Item = (String, Entry)> {
        self.folders.into_iter().filter_map(|(folder, files)| {
            Some((folder, files.into_values().find(|file| is_manifest(&file.path))?))
        })
    }

    /// The entries of the copy.
    ///
    /// # Errors
    /// There is none, there are several, or its archive cannot be read.
    pub fn finish(self) -> Result<Vec<Entry>, InputError> {
        let mut sets: Vec<(String, Vec<Entry>)> = Vec::new();
        for (folder, mut files) in self.folders {
            let has_manifest = files.keys().any(|path| is_manifest(path));
            files.retain(|path, file| {
                let text = file.text.as_ref();
                has_manifest || text.is_none_or(|text| belongs_to_tables(path, text, false))
            });
            if files.values().all(|file| file.problem == Some(Problem::Utf8)) {
                continue;
            }
            // A folder precedes its subfolders.
            let above = sets.iter_mut().find(|(top, own)| {
                let paths = own.iter().chain(files.values()).map(|file| file.path.as_str());
                (top.is_empty() || folder.starts_with(&format!("{top}/"))) && is_one_set(paths)
            });
            match above {
                Some((_, own)) => own.extend(files.into_values()),
                None => sets.push((folder, files.into_values().collect())),
            }
        }
        let mut copies = self.archives;
        copies.extend(sets.into_iter().map(|(folder, files)| (folder, Ok(files))));
        if copies.len() > 1 {
            return Err(InputError::several(copies.into_iter().map(|(path, _)| path)));
        }
        copies.pop().ok_or(InputError::NoVolume)?.1
    }
}
