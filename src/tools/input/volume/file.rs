//! The undecoded files of a volume, as a front end supplies them.

use orrery_model::base::messages::Locale;
use serde::{Deserialize, Serialize};

use super::paths::find_root;
use crate::Repair;
use crate::archive::{Entry, Problem};

/// A file or directory of a volume snapshot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct File {
    /// `/`-separated path, relative to the volume or to any directory above it.
    pub path: String,
    /// File or directory.
    #[serde(default)]
    pub kind: FileKind,
    /// The content; `None` for directories and for files that were not read.
    pub text: Option<String>,
    /// Why the file could not be read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
    /// Modification time in Unix milliseconds, if the copy has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub modified_ms: Option<i64>,
    /// Effects of copying that were undone to obtain this file.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub repairs: Vec<Repair>,
}

/// A borrowed [`File`].
#[derive(Clone, Copy, Debug, Default)]
pub struct FileView<'a> {
    /// `/`-separated path.
    pub path: &'a str,
    /// File or directory.
    pub kind: FileKind,
    /// The content, if it was read.
    pub text: Option<&'a str>,
    /// Why the file could not be read.
    pub problem: Option<&'a str>,
    /// Modification time in Unix milliseconds.
    pub modified_ms: Option<i64>,
    /// Effects of copying that were undone.
    pub repairs: &'a [Repair],
}

/// The type of a directory entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum FileKind {
    /// A file.
    #[default]
    File,
    /// A directory. Browser folder pickers omit empty ones.
    Dir,
}

/// The [`File::problem`] code for content that is not UTF-8. Unlike other read failures, it means
/// that kaas rejects the file too. Never translate it.
pub const NOT_UTF8: &str = "not UTF-8";

impl File {
    /// A file with this text.
    #[must_use]
    pub fn new(path: impl Into<String>, text: impl Into<String>) -> Self {
        Self { path: path.into(), text: Some(text.into()), ..Self::default() }
    }

    /// A file found in a directory. Its encoding is not repaired, because kaas would not do so.
    #[must_use]
    pub fn from_bytes(path: String, bytes: Vec<u8>, locale: Locale) -> Self {
        let text = String::from_utf8(bytes).map_err(|error| Problem::of_encoding(error.as_bytes()));
        Entry::new(path, FileKind::File, text.map(Some)).into_file(locale)
    }

    /// The entry that marks the volume in `files` as incompletely listed.
    #[must_use]
    pub fn truncation(files: &[Self], reason: String) -> Self {
        let root = find_root(files.iter().map(|file| file.path.as_str()));
        Self {
            path: if root.is_empty() { ".".to_owned() } else { root.join("/") },
            kind: FileKind::Dir,
            problem: Some(reason),
            ..Self::default()
        }
    }

    /// Borrows the file.
    #[must_use]
    pub fn view(&self) -> FileView<'_> {
        FileView {
            path: &self.path,
            kind: self.kind,
            text: self.text.as_deref(),
            problem: self.problem.as_deref(),
            modified_ms: self.modified_ms,
            repairs: &self.repairs,
        }
    }
}

impl FileView<'_> {
    /// Whether macOS or Windows added this file to the copy. A group id may start with `._` too,
    /// so such a file counts only if it is not JSON.
    #[must_use]
    pub fn is_desktop_metadata(&self) -> bool {
        let name = self.path.rsplit('/').next().unwrap_or_default();
        (name.starts_with("._") && !self.text.is_some_and(|text| text.starts_with('{')))
            || [".DS_Store", "Thumbs.db", "desktop.ini"].contains(&name)
            || name.ends_with(":Zone.Identifier")
            || self.path.starts_with("__MACOSX/")
    }

    /// The modification time in whole seconds, as tar stores it, so that all kinds of copy agree.
    pub(super) fn rounded_time(&self) -> Option<i64> {
        self.text.and(self.modified_ms).map(|time| time - time % 1000).filter(|time| *time > 0)
    }

    /// Copies the file.
    #[must_use]
    pub fn to_file(self) -> File {
        File {
            path: self.path.to_owned(),
            kind: self.kind,
            text: self.text.map(str::to_owned),
            problem: self.problem.map(str::to_owned),
            modified_ms: self.modified_ms,
            repairs: self.repairs.to_vec(),
        }
    }
}
