//! The read policy: which files of a volume may be opened, and how much is read.
//!
//! Every reader (archives, directories in Node, folders in the browser) takes its rules from here.
//! Paths are matched against an allowlist, because any other file on a volume may be a copy of
//! credentials. Depth needs no limit of its own: readers never follow links, and path length is
//! bounded by the file system or, in archives, by [`PATH_BYTES_MAX`].

use serde::{Deserialize, Serialize};

use crate::copy::MANIFEST;

/// The directory in which kaas stores its coordination state.
pub const ROOT_DIR: &str = "__cluster";

/// Maximum length of a path in an archive: Linux's `PATH_MAX`.
pub const PATH_BYTES_MAX: usize = 4096;

/// Maximum size of a piped zip archive, which must be buffered because its index comes last.
pub const STREAM_BYTES_MAX: u64 = 1 << 30;

/// Maximum number of files in one diagnosis.
pub const DIAGNOSED_FILES_MAX: usize = 10_000;

/// The names that kaas uses in [`ROOT_DIR`].
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Layout {
    /// Top-level files with coordination state.
    pub files: &'static [&'static str],
    /// Top-level directories with coordination state. They are listed recursively.
    pub folders: &'static [&'static str],
    /// Suffixes of the files that kaas writes in those directories.
    pub endings: &'static [&'static str],
    /// Where a pod has this directory: on the data volume, or on a control plane volume.
    pub mounts: &'static [&'static str],
}

/// The layout of kaas-rs/kaas 44f5471.
pub const LAYOUT: Layout = Layout {
    files: &["assignment.json", "assignment.json.tmp"],
    folders: &[
        "__consumer_offsets",
        "txn_state",
        "producer_ids",
        "producer_fences",
        "marker_queue",
    ],
    endings: &[".json", ".json.tmp"],
    mounts: &["data/__cluster", "cluster"],
};

/// Whether a file found in a directory or archive may be opened. `path` is `/`-separated.
#[must_use]
pub fn may_open(path: &str) -> bool {
    let (parent, name) = path.rsplit_once('/').unwrap_or(("", path));
    let has_known_suffix = LAYOUT.endings.iter().any(|ending| name.ends_with(ending));
    let is_in_known_dir = parent.split('/').any(|dir| LAYOUT.folders.contains(&dir));
    LAYOUT.files.contains(&name) || name == MANIFEST || (has_known_suffix && is_in_known_dir)
}

/// Whether a path component is a top-level name of a volume. File names match only as the last
/// component.
#[must_use]
pub fn is_at_top(name: &str, is_last: bool) -> bool {
    LAYOUT.folders.contains(&name) || (is_last && LAYOUT.files.contains(&name))
}

/// Whether a file is named after an offset, as the segments, indexes and snapshots of a partition are.
#[must_use]
pub fn is_partition_file(path: &str) -> bool {
    let (stem, _) = path.rsplit_once('.').unwrap_or_default();
    stem.bytes().rev().take_while(u8::is_ascii_digit).count() >= 20
}

/// Upper bounds on what is read. Anything beyond them is reported as a [`Problem`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Limits {
    /// Bytes of one file.
    pub file_bytes: u64,
    /// Bytes of all opened files. In an archive, entry names count too.
    pub total_bytes: u64,
    /// Number of files and directories.
    pub files: u64,
    /// Decompressed bytes of a compressed tar archive, including entries outside the volume.
    pub unpacked_bytes: u64,
}

impl Limits {
    /// 128 MiB per file, 512 MiB in total, one million entries, 16 GiB decompressed.
    pub const DEFAULT: Self = Self {
        file_bytes: 128 << 20,
        total_bytes: 512 << 20,
        files: 1_000_000,
        unpacked_bytes: 16 << 30,
    };

    /// Checks the size of a single file.
    ///
    /// # Errors
    /// [`Problem::Size`].
    pub fn check_file_size(&self, bytes: u64) -> Result<(), Problem> {
        let limit = self.file_bytes;
        if bytes > limit {
            return Err(Problem::Size { bytes, limit });
        }
        Ok(())
    }
}

impl Default for Limits {
    fn default() -> Self {
        Self::DEFAULT
    }
}

/// Tracks how much of the [`Limits`] one volume has used.
#[derive(Clone, Debug)]
pub struct Budget {
    limits: Limits,
    entries: u64,
    bytes: u64,
}

impl Budget {
    /// An unused budget.
    #[must_use]
    pub const fn new(limits: Limits) -> Self {
        Self { limits, entries: 0, bytes: 0 }
    }

    /// The limits being enforced.
    #[must_use]
    pub const fn limits(&self) -> Limits {
        self.limits
    }

    /// Charges up to `count` files or directories and returns how many fit.
    pub fn admit_entries(&mut self, count: u64) -> u64 {
        let admitted = count.min(self.limits.files - self.entries);
        self.entries += admitted;
        admitted
    }

    /// Charges the content of a file.
    ///
    /// # Errors
    /// [`Problem::Size`] or [`Problem::Total`]. Nothing is charged, so smaller files may still fit.
    pub fn admit_file(&mut self, bytes: u64) -> Result<(), Problem> {
        self.check_file(bytes)?;
        self.charge(bytes);
        Ok(())
    }

    /// Charges one archive entry and its name.
    pub(super) fn admit_name(&mut self, bytes: u64) -> Result<(), Problem> {
        if self.admit_entries(1) == 0 {
            return Err(Problem::Count { limit: self.limits.files });
        }
        self.charge(bytes);
        self.check_total(0)
    }

    /// Like [`Self::admit_file`] without the charge, for declared sizes that may be wrong.
    ///
    /// # Errors
    /// [`Problem::Size`] or [`Problem::Total`].
    pub fn check_file(&self, bytes: u64) -> Result<(), Problem> {
        self.limits.check_file_size(bytes)?;
        self.check_total(bytes)
    }

    pub(super) fn charge(&mut self, bytes: u64) {
        self.bytes = self.bytes.saturating_add(bytes);
    }

    fn check_total(&self, additional: u64) -> Result<(), Problem> {
        let limit = self.limits.total_bytes;
        if self.bytes.saturating_add(additional) > limit {
            return Err(Problem::Total { limit });
        }
        Ok(())
    }
}

/// Why a file or part of a volume was not read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// A symbolic or hard link.
    Link,
    /// Neither a regular file nor a directory.
    Special,
    /// A sparse file, which can expand to any size.
    Sparse,
    /// An encrypted zip entry.
    Encrypted,
    /// A zip compression method other than store or deflate.
    Method {
        /// The method's number in the zip format.
        method: u16,
    },
    /// An absolute path.
    Absolute,
    /// A path with a `..` component.
    LeadsOut,
    /// The name is not UTF-8.
    Name,
    /// The name is too long.
    LongName {
        /// The limit in bytes.
        limit: u64,
    },
    /// Several archive entries have this name.
    Twice,
    /// The file exceeds [`Limits::file_bytes`].
    Size {
        /// The size of the file.
        bytes: u64,
        /// The limit in bytes.
        limit: u64,
    },
    /// The volume exceeds [`Limits::total_bytes`].
    Total {
        /// The limit in bytes.
        limit: u64,
    },
    /// The content is not UTF-8.
    Utf8,
    /// The content is UTF-16. That comes from copying, so the file on the volume is unknown.
    Utf16,
    /// A file that may hold tables is not valid Unicode, or mixes encodings.
    Encoding {
        /// The first line that was not decoded, from 1.
        line: u64,
    },
    /// The entry is corrupt or truncated.
    Damaged,
    /// The volume exceeds [`Limits::files`].
    Count {
        /// The limit.
        limit: u64,
    },
    /// The archive exceeds [`Limits::unpacked_bytes`].
    Unpacked {
        /// The limit in bytes.
        limit: u64,
    },
    /// The archive is corrupt or truncated, and later entries are lost.
    Broken {
        /// Byte offset of the damage; for a `.tar.gz`, in the decompressed data.
        at: u64,
    },
}

impl Problem {
    /// The problem of a file in a volume whose bytes are not UTF-8.
    #[must_use]
    pub const fn of_encoding(bytes: &[u8]) -> Self {
        match bytes {
            [0xff, 0xfe, _, 0, ..] | [0xfe, 0xff, 0, ..] => Self::Utf16,
            _ => Self::Utf8,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SMALL: Limits = Limits { file_bytes: 10, total_bytes: 15, files: 3, ..Limits::DEFAULT };

    #[test]
    fn size_limits_are_inclusive_and_rejected_files_are_not_charged() {
        let mut budget = Budget::new(SMALL);
        assert_eq!(budget.admit_file(11), Err(Problem::Size { bytes: 11, limit: 10 }));
        assert_eq!(budget.admit_file(10), Ok(()));
        assert_eq!(budget.admit_file(6), Err(Problem::Total { limit: 15 }));
        assert_eq!(budget.admit_file(5), Ok(()));
        assert_eq!(budget.admit_file(0), Ok(()));
    }

    #[test]
    fn entries_are_admitted_up_to_the_limit() {
        let mut budget = Budget::new(SMALL);
        assert_eq!([2, u64::MAX, 1].map(|count| budget.admit_entries(count)), [2, 1, 0]);
    }
}
