//! Reads a volume or a set of tables from a tar or zip archive.
//!
//! The archive is read in one pass and never extracted to disk. The [read policy](super::policy)
//! decides which entries are decompressed. A bad entry (a link, an unsafe path, corrupt data) gets
//! a [`Problem`] instead of its text, and reading continues.

mod bundle;
mod collector;
mod location;
mod others;
mod tarball;
mod zip;

/// A random-access byte source, such as a file or a slice.
use orrery_model::base::messages::Locale;

pub use rawzip::ReaderAt;

pub use self::bundle::Bundle;
use self::collector::Collector;
pub(super) use self::tarball::is_tar;
use super::open::Nesting;
pub use super::policy::{Limits, Problem};
use super::volume::{File, FileKind};
use super::{InputError, Repair};

/// A file or directory of the volume: a [`File`] with a typed problem.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Path relative to `__cluster`; `.` for a problem with the whole archive.
    pub path: String,
    /// File or directory.
    pub kind: FileKind,
    /// The content, if the policy allows the file to be opened and it could be read.
    pub text: Option<String>,
    /// Why the entry was not read, or not completely.
    pub problem: Option<Problem>,
    /// Modification time in Unix milliseconds, for a file that was read.
    pub modified_ms: Option<i64>,
    /// Repairs of the archive, recorded on its first entry.
    pub repairs: Vec<Repair>,
}

impl Entry {
    pub(super) fn new(path: String, kind: FileKind, text: Result<Option<String>, Problem>) -> Self {
        let (text, problem) = match text {
            Ok(text) => (text, None),
            Err(problem) => (None, Some(problem)),
        };
        Self { path, kind, text, problem, modified_ms: None, repairs: Vec::new() }
    }

    /// Converts to a file whose problem is described in `locale`.
    #[must_use]
    pub fn into_file(self, locale: Locale) -> File {
        File {
            path: self.path,
            kind: self.kind,
            text: self.text,
            problem: self.problem.map(|problem| problem.text_in(locale)),
            modified_ms: self.modified_ms,
            repairs: self.repairs,
        }
    }

    pub(super) fn note_on_first(entries: &mut [Self], repair: Repair) {
        if let Some(first) = entries.first_mut() {
            first.repairs.push(repair);
        }
    }
}

pub(super) async fn read_tar(
    stream: &mut impl tarball::Stream,
    limits: &Limits,
    nesting: Nesting,
) -> Result<Vec<Entry>, InputError> {
    let mut collector = Collector::new(*limits, nesting);
    let outcome = tarball::read(stream, &mut collector).await;
    let limit = limits.unpacked_bytes;
    let over_limit = stream.is_over_limit().then_some(Problem::Unpacked { limit });
    collector.finish(over_limit.or(outcome.err()))
}

/// Returns `None` if there is no central directory. It is stored last, so a cut archive has none.
pub(super) async fn read_zip(
    source: &impl ReaderAt,
    length: u64,
    limits: &Limits,
    nesting: Nesting,
) -> Option<Result<Vec<Entry>, InputError>> {
    let mut collector = Collector::new(*limits, nesting);
    let outcome = zip::read(&zip::open(source, length)?, &mut collector).await;
    Some(collector.finish(outcome.err()))
}
