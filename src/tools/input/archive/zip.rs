//! Reads zip archives through their central directory. Data before, between or after the entries is
//! ignored.

use std::borrow::Cow;
use std::io::{self, Read};

use flate2::read::DeflateDecoder;
use rawzip::time::ZipDateTimeKind;
use rawzip::{
    CompressionMethod, MAX_CENTRAL_DIRECTORY_RECORD_SIZE, ReaderAt, ZipArchive,
    ZipFileHeaderRecord, ZipLocator,
};

use super::Problem;
use super::collector::{Collector, Metadata};
use crate::steps::pause;
use crate::volume::FileKind;

/// Locates the central directory. Returns `None` if there is none.
pub fn open<S: ReaderAt>(source: &S, length: u64) -> Option<ZipArchive<&S>> {
    let mut buffer = vec![0; MAX_CENTRAL_DIRECTORY_RECORD_SIZE];
    ZipLocator::new().locate_in_reader(source, &mut buffer, length).ok()
}

/// Reads all entries. An error is the reason reading stopped early.
pub async fn read<S: ReaderAt>(
    archive: &ZipArchive<&S>,
    collector: &mut Collector,
) -> Result<(), Problem> {
    let mut buffer = vec![0; MAX_CENTRAL_DIRECTORY_RECORD_SIZE];
    let mut entries = archive.entries(&mut buffer);
    let mut at = archive.directory_offset();
    while let Some(entry) = entries.next_entry().map_err(|_| Problem::Broken { at })? {
        pause().await;
        at = entry.central_directory_offset();
        let name = normalize_separators(entry.file_path().as_bytes());
        if let Some(location) = collector.locate(&name) {
            let metadata = metadata_of(&entry);
            match open_entry(archive, &entry) {
                Ok(mut content) => {
                    collector.add(location, kind_of(&entry), metadata, &mut *content)?
                }
                Err(problem) => {
                    collector.add(location, Err(problem), metadata, &mut io::empty())?
                }
            }
        } else if let Some(path) = collector.select_other(&name) {
            match kind_of(&entry).and_then(|_| open_entry(archive, &entry)) {
                Ok(mut content) => collector.others.add(path, Ok(&mut *content)).await,
                Err(problem) => collector.others.add(path, Err(problem)).await,
            }
        }
    }
    Ok(())
}

/// Converts the backslash separators of old Windows tools. In a name that has slashes, a backslash
/// is an ordinary character.
fn normalize_separators(name: &[u8]) -> Cow<'_, [u8]> {
    if name.contains(&b'/') || !name.contains(&b'\\') {
        return name.into();
    }
    let slash = |byte: &u8| if *byte == b'\\' { b'/' } else { *byte };
    name.iter().map(slash).collect::<Vec<_>>().into()
}

fn metadata_of(entry: &ZipFileHeaderRecord) -> Metadata {
    let modified = match entry.last_modified() {
        ZipDateTimeKind::Utc(time) => Some(time.to_unix()),
        // An MS-DOS time has no time zone and may be off by many hours.
        ZipDateTimeKind::Local(_) => None,
    };
    Metadata { size: entry.uncompressed_size_hint(), modified }
}

fn kind_of(entry: &ZipFileHeaderRecord) -> Result<FileKind, Problem> {
    match entry.mode().value() & TYPE {
        LINK => Err(Problem::Link),
        _ if entry.is_dir() => Ok(FileKind::Dir),
        0 | FILE | FOLDER => Ok(FileKind::File),
        _ => Err(Problem::Special),
    }
}

/// Opens an entry. The reader fails at its end if the CRC-32 does not match.
pub fn open_entry<'a, S: ReaderAt>(
    archive: &'a ZipArchive<&S>,
    entry: &ZipFileHeaderRecord,
) -> Result<Box<dyn Read + 'a>, Problem> {
    if entry.flags().is_encrypted() {
        return Err(Problem::Encrypted);
    }
    let data = archive.get_entry(entry.wayfinder()).map_err(|_| Problem::Damaged)?;
    match entry.compression_method() {
        CompressionMethod::STORE => Ok(Box::new(data.verifying_reader(data.reader()))),
        CompressionMethod::DEFLATE => {
            let unpacked = DeflateDecoder::new(data.reader());
            Ok(Box::new(data.verifying_reader(unpacked)))
        }
        other => Err(Problem::Method { method: other.as_u16() }),
    }
}

// File type bits of a Unix mode.
const TYPE: u32 = 0o170_000;
const LINK: u32 = 0o120_000;
const FILE: u32 = 0o100_000;
const FOLDER: u32 = 0o040_000;
