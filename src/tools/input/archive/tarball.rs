//! Walks v7, ustar, GNU and PAX tar archives.
//!
//! Only header decoding comes from the `tar` crate. `tar::Archive` buffers names of any length and
//! stops at the first bad entry; this walker bounds them and continues.

use std::io::{self, BufRead as _, BufReader, ErrorKind, Read};

use orrery_model::base::cast::u64_of;
use rawzip::{RangeReader, ReaderAt};
use tar::{EntryType, Header};

use super::Problem;
use super::collector::{Collector, Metadata};
use crate::steps::pause;
use crate::volume::FileKind;

/// A sequential reader that can skip bytes.
pub trait Stream: Read {
    /// Skips `bytes` bytes, failing if the stream ends first.
    fn skip(&mut self, bytes: u64) -> io::Result<()>;

    /// Verifies the compression's checksum, if any, which follows the end of the tar data.
    fn verify_checksum(&mut self) -> io::Result<()>;

    /// Whether the stream ended because it decompressed to more than the limit.
    fn is_over_limit(&self) -> bool {
        false
    }
}

/// Whether the stream starts with a tar header or an end-of-archive block.
pub fn is_tar(mut stream: impl Read) -> bool {
    let mut block = BLOCK;
    stream.read_exact(&mut block).is_ok() && (block == BLOCK || is_header(&block))
}

/// Reads all entries. An error is the reason reading stopped early.
pub async fn read(stream: &mut impl Stream, collector: &mut Collector) -> Result<(), Problem> {
    let mut at = 0;
    loop {
        let broken = Problem::Broken { at };
        match read_entry(stream, collector).await {
            Ok(Some(bytes)) => at = bytes.saturating_add(at),
            Ok(None) => return stream.verify_checksum().map_err(|_| broken),
            Err(Stop::Broken) => return Err(broken),
            Err(Stop::LimitReached(problem)) => return Err(problem),
        }
    }
}

/// Why reading stopped before the end of the archive.
enum Stop {
    Broken,
    LimitReached(Problem),
}

impl From<io::Error> for Stop {
    fn from(_: io::Error) -> Self {
        Self::Broken
    }
}

/// Reads one entry and its extension headers. Returns the bytes consumed, or `None` at the end of
/// the archive.
async fn read_entry(
    stream: &mut impl Stream,
    collector: &mut Collector,
) -> Result<Option<u64>, Stop> {
    let mut extension = Extension::default();
    let mut bytes = 0;
    loop {
        let mut block = BLOCK;
        // Every tar program writes an end marker, so an archive without one was cut.
        stream.read_exact(&mut block)?;
        if block == BLOCK {
            return Ok(None);
        }
        if !is_header(&block) {
            return Err(Stop::Broken);
        }
        let header = Header::from_byte_slice(&block);
        let is_sparse = header.as_gnu().is_some_and(tar::GnuHeader::is_extended);
        let kind = header.entry_type();
        if kind.is_gnu_sparse() && is_sparse {
            bytes += skip_sparse_map(stream)?;
        }
        let is_last = !matches!(
            kind,
            EntryType::GNULongName
                | EntryType::GNULongLink
                | EntryType::XHeader
                | EntryType::XGlobalHeader
        );
        let size = match extension.size {
            _ if !has_content(kind) => 0,
            Some(size) if is_last => size,
            _ => header.entry_size()?,
        };
        let padded = size.checked_next_multiple_of(BLOCK_BYTES).ok_or(Stop::Broken)?;
        bytes = padded.saturating_add(BLOCK_BYTES).saturating_add(bytes);
        let mut content = Read::take(&mut *stream, size);
        if kind.is_gnu_longname() {
            let name = extension.read_body(&mut content)?;
            let name = name.split(|byte| *byte == 0).next();
            extension.name = name.filter(|name| !name.is_empty()).map(<[u8]>::to_vec);
        } else if kind.is_pax_local_extensions() {
            let records = extension.read_body(&mut content)?;
            extension.apply_pax(&records);
        } else if is_last {
            let short = header.path_bytes();
            let name = extension.name.as_deref().unwrap_or(&short);
            let problem = extension.problem.take();
            let kind = problem.map_or_else(|| kind_of(kind, name), Err);
            if let Some(location) = collector.locate(name) {
                let modified = header.mtime().ok().and_then(|time| time.try_into().ok());
                collector
                    .add(location, kind, Metadata { size, modified }, &mut content)
                    .map_err(Stop::LimitReached)?;
            } else if kind != Ok(FileKind::Dir)
                && let Some(path) = collector.select_other(name)
            {
                let content: &mut dyn Read = &mut content;
                collector.others.add(path, kind.and(Ok(content))).await;
            }
        }
        let unread = content.limit();
        skip_in_steps(stream, unread + (padded - size)).await?;
        if is_last {
            return Ok(Some(bytes));
        }
    }
}

/// Skips bytes and pauses at least once. Skipping a log segment can mean decompressing a gigabyte.
async fn skip_in_steps(stream: &mut impl Stream, mut bytes: u64) -> io::Result<()> {
    loop {
        let part = bytes.min(STEP_BYTES);
        stream.skip(part)?;
        pause().await;
        bytes -= part;
        if bytes == 0 {
            return Ok(());
        }
    }
}

/// Overrides from the GNU and PAX headers that precede an entry.
#[derive(Default)]
struct Extension {
    name: Option<Vec<u8>>,
    size: Option<u64>,
    problem: Option<Problem>,
}

impl Extension {
    /// Reads the body of an extension header. An oversized body is skipped, and the entry is
    /// reported under its short name.
    fn read_body(&mut self, content: &mut io::Take<impl Read>) -> Result<Vec<u8>, Stop> {
        let size = content.limit();
        if size > EXTENSION_BYTES_MAX {
            self.problem = Some(Problem::LongName { limit: EXTENSION_BYTES_MAX });
            return Ok(Vec::new());
        }
        let mut text = Vec::new();
        content.read_to_end(&mut text)?;
        if u64_of(text.len()) < size {
            return Err(Stop::Broken);
        }
        Ok(text)
    }

    /// Applies PAX records of the form `LENGTH KEY=VALUE\n`. Values may contain line feeds.
    fn apply_pax(&mut self, mut records: &[u8]) {
        while !records.is_empty() {
            let Some((key, value, rest)) = pax_record(records) else {
                self.problem = Some(Problem::Damaged);
                return;
            };
            match key {
                b"path" | b"GNU.sparse.name" => self.name = Some(value.to_vec()),
                b"size" => self.size = number(value),
                _ => {}
            }
            if key.starts_with(b"GNU.sparse.") {
                self.problem = Some(Problem::Sparse);
            }
            records = rest;
        }
    }
}

fn pax_record(records: &[u8]) -> Option<(&[u8], &[u8], &[u8])> {
    let blank = records.iter().position(|byte| *byte == b' ')?;
    let length = usize::try_from(number(records.get(..blank)?)?).ok()?;
    let record = records.get(blank + 1..length.checked_sub(1)?)?;
    let equals = record.iter().position(|byte| *byte == b'=')?;
    let rest = records.get(length..)?;
    Some((record.get(..equals)?, record.get(equals + 1..)?, rest))
}

fn number(digits: &[u8]) -> Option<u64> {
    str::from_utf8(digits).ok()?.parse().ok()
}

fn kind_of(kind: EntryType, name: &[u8]) -> Result<FileKind, Problem> {
    match kind {
        // v7 archives mark a directory only by a trailing slash.
        EntryType::Regular if name.ends_with(b"/") => Ok(FileKind::Dir),
        EntryType::Regular | EntryType::Continuous => Ok(FileKind::File),
        EntryType::Directory => Ok(FileKind::Dir),
        EntryType::Link | EntryType::Symlink => Err(Problem::Link),
        EntryType::GNUSparse => Err(Problem::Sparse),
        _ => Err(Problem::Special),
    }
}

/// Links, devices and directories have no body even if they declare a size. A GNU volume label
/// (`V`) has no size field.
fn has_content(kind: EntryType) -> bool {
    kind.as_byte() != b'V'
        && !matches!(
            kind,
            EntryType::Link
                | EntryType::Symlink
                | EntryType::Char
                | EntryType::Block
                | EntryType::Directory
                | EntryType::Fifo
        )
}

/// Skips the continuation blocks of a GNU sparse map and returns their size in bytes.
fn skip_sparse_map(stream: &mut impl Stream) -> Result<u64, Stop> {
    let mut bytes = 0;
    let mut block = BLOCK;
    loop {
        stream.read_exact(&mut block)?;
        bytes += BLOCK_BYTES;
        if block.get(504).is_none_or(|is_extended| *is_extended == 0) {
            return Ok(bytes);
        }
    }
}

/// Verifies the header checksum: the sum of all bytes, with the checksum field read as spaces.
fn is_header(block: &[u8; 512]) -> bool {
    let sum = |bytes: &[u8]| bytes.iter().copied().map(u32::from).sum::<u32>();
    let written = sum(block.get(148..156).unwrap_or_default());
    let expected = sum(block) - written + 8 * u32::from(b' ');
    Header::from_byte_slice(block).cksum().is_ok_and(|stored| stored == expected)
}

impl<S: ReaderAt> Stream for BufReader<RangeReader<&S>> {
    fn skip(&mut self, bytes: u64) -> io::Result<()> {
        let buffered = self.buffer().len();
        if let Ok(few) = usize::try_from(bytes)
            && few <= buffered
        {
            self.consume(few);
            return Ok(());
        }
        self.consume(buffered);
        let (at, end) = (self.get_ref().position(), self.get_ref().end_offset());
        let next = at.checked_add(bytes - u64_of(buffered));
        let next = next.filter(|next| *next <= end).ok_or(ErrorKind::UnexpectedEof)?;
        *self.get_mut() = RangeReader::new(*self.get_ref().get_ref(), next..end);
        Ok(())
    }

    fn verify_checksum(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl<R: Read> Stream for BufReader<io::Take<R>> {
    fn skip(&mut self, bytes: u64) -> io::Result<()> {
        let passed = io::copy(&mut Read::take(self, bytes), &mut io::sink())?;
        if passed < bytes {
            return Err(ErrorKind::UnexpectedEof.into());
        }
        Ok(())
    }

    fn verify_checksum(&mut self) -> io::Result<()> {
        io::copy(self, &mut io::sink()).map(drop)
    }

    fn is_over_limit(&self) -> bool {
        self.get_ref().limit() == 0
    }
}

const BLOCK: [u8; 512] = [0; 512];
const BLOCK_BYTES: u64 = 512;
const STEP_BYTES: u64 = 1 << 18;
/// Larger than the path limit because PAX headers also carry extended attributes.
const EXTENSION_BYTES_MAX: u64 = 1 << 20;
