//! Reads a volume from a `.tar`, `.tar.gz` or `.zip` archive. The format is detected from the
//! content.
//!
//! The archive is read in one pass and never extracted to disk. The [read policy](super::policy)
//! decides which entries are decompressed. A bad entry (a link, an unsafe path, corrupt data) gets
//! a [`Problem`] instead of its text, and reading continues.

mod collector;
mod location;
mod tarball;
mod zip;

use std::io::{BufReader, Read as _};

use flate2::bufread::MultiGzDecoder;
use rawzip::RangeReader;
/// A random-access byte source, such as a file or a slice.
pub use rawzip::ReaderAt;
use serde::Serialize;

use self::collector::Collector;
pub use super::policy::{Limits, Problem};
use crate::input::volume::FileKind;

/// Reads the volume in an archive of `length` bytes.
///
/// # Errors
/// The bytes are not a supported archive, or it does not contain exactly one volume.
pub fn read(
    source: &impl ReaderAt,
    length: u64,
    limits: &Limits,
) -> Result<Vec<Entry>, ArchiveError> {
    let mut collector = Collector::new(*limits);
    let all = || BufReader::with_capacity(BUFFER_BYTES, RangeReader::new(source, 0..length));
    let outcome = if has_magic(all(), &GZIP) {
        let unpacked = MultiGzDecoder::new(all()).take(limits.unpacked_bytes.saturating_add(1));
        let mut stream = BufReader::with_capacity(BUFFER_BYTES, unpacked);
        let outcome = tarball::read(&mut stream, &mut collector);
        match outcome {
            // To the tar reader, reaching the limit between two entries looks like a normal end.
            _ if stream.get_ref().limit() == 0 => Err(Problem::Unpacked {
                limit: limits.unpacked_bytes,
            }),
            Err(Problem::Broken { at: 0 }) if !tarball::is_tar(MultiGzDecoder::new(all())) => {
                return Err(ArchiveError::NoArchive);
            }
            outcome => outcome,
        }
    } else if tarball::is_tar(all()) {
        tarball::read(&mut all(), &mut collector)
    } else {
        let archive = zip::open(source, length).ok_or_else(|| {
            // A truncated zip archive has lost its central directory, which is stored last.
            if has_magic(all(), &ZIP) {
                let problem = Problem::Broken { at: length };
                ArchiveError::Unread { problem }
            } else {
                ArchiveError::NoArchive
            }
        })?;
        zip::read(&archive, &mut collector)
    };
    collector.finish(outcome.err())
}

/// A file or directory of the volume: a [`File`](super::volume::File) with a typed problem.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Entry {
    /// Path relative to `__cluster`; `.` for a problem with the whole archive.
    pub path: String,
    /// File or directory.
    pub kind: FileKind,
    /// The content, if the policy allows the file to be opened and it could be read.
    pub text: Option<String>,
    /// Why the entry was not read, or not completely.
    pub problem: Option<Problem>,
}

/// Why no volume could be read from an archive.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, strum::VariantNames)]
#[serde(tag = "key", rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum ArchiveError {
    /// The bytes are not tar, gzip-compressed tar or zip.
    NoArchive,
    /// The archive contains no volume.
    NoVolume,
    /// Reading stopped early, before a volume was found.
    Unread {
        /// Why reading stopped.
        problem: Problem,
    },
    /// The archive contains more than one volume.
    Several {
        /// The root directories of the first ten.
        folders: Vec<String>,
    },
}

fn has_magic(mut stream: impl std::io::Read, magic: &[u8; 2]) -> bool {
    let mut first = [0; 2];
    stream.read_exact(&mut first).is_ok() && first == *magic
}

const GZIP: [u8; 2] = [0x1f, 0x8b];
const ZIP: [u8; 2] = *b"PK";
const BUFFER_BYTES: usize = 1 << 16;
