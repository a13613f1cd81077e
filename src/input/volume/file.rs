//! The undecoded files of a volume, as a front end supplies them.

use serde::{Deserialize, Serialize};

use super::paths::find_root;

/// A file or directory of a volume snapshot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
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
}

/// A borrowed [`File`].
#[derive(Clone, Copy, Debug)]
pub struct FileView<'a> {
    /// `/`-separated path.
    pub path: &'a str,
    /// File or directory.
    pub kind: FileKind,
    /// The content, if it was read.
    pub text: Option<&'a str>,
    /// Why the file could not be read.
    pub problem: Option<&'a str>,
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
    /// The entry that marks the volume in `files` as incompletely listed.
    #[must_use]
    pub fn truncation(files: &[Self], reason: String) -> Self {
        let root = find_root(files.iter().map(|file| file.path.as_str()));
        Self {
            path: if root.is_empty() {
                ".".to_owned()
            } else {
                root.join("/")
            },
            kind: FileKind::Dir,
            text: None,
            problem: Some(reason),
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
        }
    }
}

impl FileView<'_> {
    pub(super) fn to_file(self) -> File {
        File {
            path: self.path.to_owned(),
            kind: self.kind,
            text: self.text.map(str::to_owned),
            problem: self.problem.map(str::to_owned),
        }
    }
}
