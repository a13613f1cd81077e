//! Reads a volume out of an archive: `.tar`, `.tar.gz` or `.zip`, told apart by their bytes.
//!
//! The archive is gone through once, entry by entry, and nothing is written anywhere. Only what kaas keeps for
//! coordination is unpacked, up to [`Limits`]. An entry that is not what it should be (a link, a name that leads out, a
//! damaged text) has a [`Problem`] in place of its text, and the rest is read.

mod found;
mod gzip;
mod place;
mod sum;
mod tarball;
mod zip;

use std::io::{BufReader, Read as _};

use found::Found;
use rawzip::RangeReader;
/// Bytes that can be read at any place: a file, a picked file of a browser, or bytes in memory.
pub use rawzip::ReaderAt;
use serde::{Serialize, Serializer};

use crate::analysis::volume::FileKind;

/// Reads the one volume in an archive of `length` bytes.
pub fn read(source: &impl ReaderAt, length: u64, limits: &Limits) -> Result<Vec<Entry>, Refusal> {
    let mut found = Found::new(limits);
    let all = || BufReader::with_capacity(PIECE, RangeReader::new(source, 0..length));
    let ended = if starts(all(), &GZIP) {
        let unpacked = gzip::Unpacked::new(all()).map_err(|_| Refusal::NoArchive)?;
        let unpacked = unpacked.take(limits.unpacked_bytes.saturating_add(1));
        let mut stream = BufReader::with_capacity(PIECE, unpacked);
        let ended = tarball::read(&mut stream, &mut found);
        match ended {
            // It only looks like the end, also between two files.
            _ if stream.get_ref().limit() == 0 => Err(Problem::Unpacked {
                limit: limits.unpacked_bytes,
            }),
            Err(Problem::Broken { at: 0 })
                if !gzip::Unpacked::new(all()).is_ok_and(tarball::is_one) =>
            {
                return Err(Refusal::NoArchive);
            }
            ended => ended,
        }
    } else if tarball::is_one(all()) {
        tarball::read(&mut all(), &mut found)
    } else {
        let archive = zip::open(source, length).ok_or_else(|| {
            // Its directory stands at the end.
            if starts(all(), &ZIP) {
                let problem = Problem::Broken { at: length };
                Refusal::Unread { problem }
            } else {
                Refusal::NoArchive
            }
        })?;
        zip::read(&archive, &mut found)
    };
    found.finish(ended.err())
}

/// How much is read at most. What is beyond a limit has a [`Problem`] that names it.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// Bytes of one file.
    pub file_bytes: u64,
    /// Bytes of all names and texts together.
    pub total_bytes: u64,
    /// Files and directories.
    pub files: u64,
    /// Bytes that a compressed tar archive may unpack to, whatever is in it.
    pub unpacked_bytes: u64,
}

/// One file or directory of the volume. The shape is that of [`crate::analysis::volume::File`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Entry {
    /// Path below `__cluster`; `.` for what concerns the whole archive.
    pub path: String,
    /// What it is.
    pub kind: FileKind,
    /// Its text, if kaas reads such files and there is no problem.
    pub text: Option<String>,
    /// Why there is no text, or not all of it.
    pub problem: Option<Problem>,
}

/// Why something was not read. Whoever shows it has the sentence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "key", rename_all = "kebab-case")]
pub enum Problem {
    /// A symbolic or a hard link.
    Link,
    /// Neither a file nor a directory.
    Special,
    /// A file with holes; their sizes cost an archive nothing.
    Sparse,
    /// Encrypted.
    Encrypted,
    /// Compressed in another way than by deflate; the number is that of the zip format.
    Method {
        /// The number.
        method: u16,
    },
    /// The name begins with a slash.
    Absolute,
    /// The name has `..` in it.
    LeadsOut,
    /// The name is not UTF-8.
    Name,
    /// The name is too long.
    LongName {
        /// Bytes at most.
        #[serde(serialize_with = "in_digits")]
        limit: u64,
    },
    /// More than one entry has this name.
    Twice,
    /// Too big.
    Size {
        /// Bytes it has.
        #[serde(serialize_with = "in_digits")]
        bytes: u64,
        /// Bytes at most.
        #[serde(serialize_with = "in_digits")]
        limit: u64,
    },
    /// What was read before it is enough.
    Total {
        /// Bytes at most.
        #[serde(serialize_with = "in_digits")]
        limit: u64,
    },
    /// The text is not UTF-8.
    Utf8,
    /// It cannot be unpacked, or only in part.
    Damaged,
    /// There are more files and directories.
    Count {
        /// How many at most.
        #[serde(serialize_with = "in_digits")]
        limit: u64,
    },
    /// The archive unpacks to more.
    Unpacked {
        /// Bytes at most.
        #[serde(serialize_with = "in_digits")]
        limit: u64,
    },
    /// The archive is cut off or damaged, and what follows is unknown.
    Broken {
        /// Bytes before that place; of a compressed tar archive, unpacked ones.
        #[serde(serialize_with = "in_digits")]
        at: u64,
    },
}

/// Why an archive gives no volume at all.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "key", rename_all = "kebab-case")]
pub enum Refusal {
    /// Not one of the three formats.
    NoArchive,
    /// Nothing in it belongs to a volume.
    NoVolume,
    /// The same, but it was not read to its end.
    Unread {
        /// Why not.
        problem: Problem,
    },
    /// Several volumes, and nobody can say which is meant.
    Several {
        /// Their folders, some of them if there are many.
        folders: Vec<String>,
    },
}

fn starts(mut stream: impl std::io::Read, magic: &[u8; 2]) -> bool {
    let mut first = [0; 2];
    stream.read_exact(&mut first).is_ok() && first == *magic
}

/// JavaScript's numbers are not exact beyond 2^53, and an archive may claim any size.
fn in_digits<S: Serializer>(number: &u64, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(number)
}

const GZIP: [u8; 2] = [0x1f, 0x8b];
const ZIP: [u8; 2] = *b"PK";
const PIECE: usize = 1 << 16;
