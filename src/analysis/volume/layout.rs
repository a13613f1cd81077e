//! What of a `__cluster` directory may be opened. Whoever reads a disk asks here.
//!
//! `xtask` compiles this file by itself, so that it runs while the core does not build.

use serde::Serialize;

/// Names in `__cluster`.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Layout {
    /// Files that coordination uses.
    pub files: &'static [&'static str],
    /// Directories that it uses, with all that is in them.
    pub folders: &'static [&'static str],
    /// How the names of files end that kaas reads, or leaves behind, in those directories.
    pub endings: &'static [&'static str],
    /// Files that an operator writes and that are never opened.
    pub secrets: &'static [&'static str],
}

/// Whether kaas reads, or leaves behind, files with such a name in the folders of [`LAYOUT`].
#[must_use]
pub fn is_known(name: &str) -> bool {
    LAYOUT.endings.iter().any(|ending| name.ends_with(ending))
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
    secrets: &["credentials.json", "acls.json"],
};
