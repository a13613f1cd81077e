//! Identifies bytes by their content and decodes them.

use std::cell::Cell;
use std::io::{self, BufReader, Read};

use orrery_model::base::cast::u64_of;
use orrery_model::base::json::shortened;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::kaas::file_names::is_secret;
use orrery_model::kaas::files::ASSIGNMENT;
use rawzip::RangeReader;

use super::archive::{self, Entry, ReaderAt};
use super::compression::{Gzip, Zstd};
use super::detect::{Format, is_archive_name};
use super::error::{LONG_ZSTD, OTHER_TABLE, QUOTED_TABLE, SHORTENED, WRAPPED};
use super::paste::{is_shortened, is_wrapped};
use super::policy::{Limits, Problem, STREAM_BYTES_MAX, is_at_top};
use super::settings::is_settings;
use super::signature::{HEAD_BYTES, LAYERS_MAX, Signature, turns_to_utf16};
use super::tables::{belongs_to_tables, is_table};
use super::volume::{File, FileKind};
use super::{InputError, Repair, Steps, Text};

/// The decoded content of a file, a pipe or pasted text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Opened {
    /// The volume in an archive, or its tables if [`Self::is_tables`].
    Volume(Vec<Entry>),
    /// Text of any [`Format`].
    Text(Text),
    /// Text that exceeds a size limit and was not read.
    Oversized(Problem),
}

/// Decodes bytes in memory under the default limits. `name` is the file's name or path, if any.
///
/// # Errors
/// The bytes are neither text nor an archive with exactly one copy, or the name is that of a
/// credentials file.
pub fn open(bytes: &[u8], name: &str) -> Result<Opened, InputError> {
    open_in_steps(bytes, name).finish()
}

/// Like [`open`], for a caller that must stay responsive. A step reads at most one archive entry.
pub fn open_in_steps<'a>(bytes: &'a [u8], name: &'a str) -> Steps<'a, Result<Opened, InputError>> {
    open_unless_logs(bytes, name, |_| false)
}

/// Like [`open_in_steps`], but an archive with a log is not searched for tables and other archives.
pub fn open_unless_logs<'a>(
    bytes: &'a [u8],
    name: &'a str,
    is_log: fn(&str) -> bool,
) -> Steps<'a, Result<Opened, InputError>> {
    let (length, nesting) = (u64_of(bytes.len()), Nesting::Outer { is_log });
    Steps::new(async move { read_file(&bytes, length, name, &Limits::DEFAULT, nesting).await })
}

/// Like [`open`], but reads only the parts of the source that it needs.
///
/// # Errors
/// As for [`open`].
pub fn open_file(
    source: &impl ReaderAt,
    length: u64,
    name: &str,
    limits: &Limits,
) -> Result<Opened, InputError> {
    Steps::new(read_file(source, length, name, limits, OUTER)).finish()
}

async fn read_file(
    source: &impl ReaderAt,
    length: u64,
    name: &str,
    limits: &Limits,
    nesting: Nesting,
) -> Result<Opened, InputError> {
    let opener = Opener::new(name, limits, nesting)?;
    let from = |start| RangeReader::new(source, start..length);
    let head = Head::read(&mut from(0), name);
    match head.signature {
        Signature::Tar => {
            let tar = &mut buffered(from(u64_of(head.notices)));
            let entries = archive::read_tar(tar, limits, nesting).await;
            entries.map(|entries| head.noted(Opened::Volume(entries)))
        }
        Signature::Gzip | Signature::Zstd | Signature::Unsupported(_) => {
            opener.stream(&mut from(0), 0).await
        }
        // A zip archive is located from its end, so any data may precede it.
        other => match (archive::read_zip(source, length, limits, nesting).await, other) {
            (Some(entries), _) => entries.map(|entries| head.noted(Opened::Volume(entries))),
            (None, Signature::Zip) => Err(InputError::cut_at(length)),
            (None, _) => opener.text(&head, &mut from(0), length),
        },
    }
}

/// Like [`open`], for a source that can be read only once. Only a zip archive is buffered whole.
///
/// # Errors
/// As for [`open`]; or the stream is empty.
pub fn open_stream(
    source: &mut dyn Read,
    name: &str,
    limits: &Limits,
) -> Result<Opened, InputError> {
    let opener = Opener::new(name, limits, OUTER)?;
    Steps::new(opener.stream(source, 0)).finish()
}

/// Opens an entry of an archive. Also returns how many bytes of text it was decompressed to.
pub(crate) async fn open_entry(
    content: &mut dyn Read,
    path: &str,
    limits: &Limits,
    nesting: Nesting,
) -> (Result<Opened, InputError>, u64) {
    match Opener::new(path, limits, nesting) {
        Ok(opener) => (opener.stream(content, 1).await, opener.text_bytes.get()),
        Err(error) => (Err(error), 0),
    }
}

/// What the bytes may be, by their place in the input.
#[derive(Clone, Copy)]
pub(crate) enum Nesting {
    /// The input itself, which may hold archives.
    Outer { is_log: fn(&str) -> bool },
    /// An archive in an archive.
    Inner,
    /// Any other entry.
    Text,
}

const OUTER: Nesting = Nesting::Outer { is_log: |_| false };

impl Opened {
    /// The files of the volume: those of an archive, or a lone `assignment.json`.
    ///
    /// # Errors
    /// The text is something else, such as a log.
    pub fn into_files(self, name: &str, locale: Locale) -> Result<Vec<File>, InputError> {
        let entries = match self {
            Self::Volume(_) if self.is_tables(name) => {
                let (format, first_line) = (Format::KafkaTables, None);
                return Err(InputError::Foreign { format, first_line });
            }
            Self::Volume(entries) => entries,
            // Text that was not read is known only by its name.
            Self::Oversized(problem) if !name.to_lowercase().contains("assignment") => {
                return Err(InputError::Unread { problem });
            }
            Self::Oversized(problem) => {
                vec![Entry::new(ASSIGNMENT.to_owned(), FileKind::File, Err(problem))]
            }
            Self::Text(text) => {
                require_assignment(&text, name)?;
                return Ok(vec![File {
                    repairs: text.repairs,
                    ..File::new(ASSIGNMENT, text.text)
                }]);
            }
        };
        Ok(entries.into_iter().map(|entry| entry.into_file(locale)).collect())
    }

    /// Whether the input is output of Apache Kafka's admin tools.
    #[must_use]
    pub fn is_tables(&self, name: &str) -> bool {
        let is_table = |entry: &Entry| {
            let top = entry.path.split('/').next().unwrap_or_default();
            top != "." && !is_at_top(top, true)
        };
        match self {
            Self::Text(text) => belongs_to_tables(name, &text.text, false),
            Self::Volume(entries) => !entries.is_empty() && entries.iter().all(is_table),
            Self::Oversized(_) => false,
        }
    }

    /// The files of an input that [is tables](Self::is_tables). Their paths start with `name`.
    ///
    /// # Errors
    /// A file could not be read.
    pub fn into_tables(self, name: &str) -> Result<Vec<File>, Message> {
        let Self::Volume(entries) = self else {
            let text = self.into_text().map_err(|error| error.message(name))?;
            return Ok(vec![File::new(name, text.text)]);
        };
        let file = |entry: Entry| {
            let path = match name {
                "" => entry.path,
                _ => format!("{name}/{}", entry.path),
            };
            match entry.problem {
                Some(problem) => Err(InputError::Unread { problem }.message(&path)),
                None => Ok(File::new(path, entry.text.unwrap_or_default())),
            }
        };
        entries.into_iter().map(file).collect()
    }

    /// The text.
    ///
    /// # Errors
    /// The input is an archive or too large.
    pub fn into_text(self) -> Result<Text, InputError> {
        match self {
            Self::Text(text) => Ok(text),
            Self::Volume(_) => Err(InputError::NotText),
            Self::Oversized(problem) => Err(InputError::Unread { problem }),
        }
    }
}

/// Accepts an assignment, valid or not. Too little content to tell is accepted by its file name.
fn require_assignment(text: &Text, name: &str) -> Result<(), InputError> {
    let content = text.text.trim_matches(|ch: char| ch == '\0' || ch.is_whitespace());
    let is_stub = content.is_empty() || (content.starts_with('{') && !content.contains(':'));
    let unsupported = |format| Err(InputError::Unsupported { format });
    let header = content.lines().take(HEADER_LINES).find(|line| is_header_of_lag(line));
    match text.format() {
        Format::Assignment if is_shortened(&text.text) => unsupported(SHORTENED),
        Format::Assignment if is_wrapped(content) => unsupported(WRAPPED),
        Format::Assignment => Ok(()),
        _ if is_stub && name.ends_with(ASSIGNMENT) => Ok(()),
        _ if is_archive_name(name) && content.is_empty() => Err(InputError::NoArchive),
        _ if content.is_empty() => Err(InputError::Nothing),
        _ if header
            .is_some_and(|line| line.trim_start().starts_with('"') && !line.contains("\",\"")) =>
        {
            unsupported(QUOTED_TABLE)
        }
        Format::Unknown if header.is_some() => unsupported(OTHER_TABLE),
        format => Err(InputError::Foreign {
            format,
            // JSON and settings are not quoted, because they may hold credentials.
            first_line: content
                .lines()
                .next()
                .filter(|line| !line.contains('{') && !is_settings(content.lines().take(100)))
                .map(shortened),
        }),
    }
}

/// How many lines of a text are searched for a header.
const HEADER_LINES: usize = 20;

/// Whether a line has the headings of a partition, an offset and a lag, in any tool's spelling.
fn is_header_of_lag(line: &str) -> bool {
    let line = line.to_lowercase();
    let has = |name| line.split(|ch: char| !ch.is_alphabetic()).any(|word| word == name);
    ["partition", "offset", "lag"].into_iter().all(has)
        && !line.contains(|ch: char| ch.is_ascii_digit() || "{:".contains(ch))
}

struct Opener<'a> {
    name: &'a str,
    limits: &'a Limits,
    nesting: Nesting,
    text_bytes: Cell<u64>,
}

impl<'a> Opener<'a> {
    fn new(name: &'a str, limits: &'a Limits, nesting: Nesting) -> Result<Self, InputError> {
        if is_secret(name) {
            return Err(InputError::Secret);
        }
        Ok(Self { name, limits, nesting, text_bytes: Cell::new(0) })
    }

    /// Reads a stream that is the result of removing `layers` layers of compression.
    async fn stream(&self, source: &mut dyn Read, layers: u32) -> Result<Opened, InputError> {
        let head = Head::read(source, self.name);
        let mut rest = Rest { source, has_failed: head.has_failed };
        let mut data = head.data().chain(&mut rest);
        let opened = match head.signature {
            Signature::Gzip | Signature::Zstd if layers == LAYERS_MAX => Err(InputError::NoArchive),
            Signature::Gzip => {
                Box::pin(self.stream(&mut Gzip::new(buffered(data)), layers + 1)).await
            }
            Signature::Zstd => {
                let mut zstd = Zstd::new(buffered(data));
                let opened = Box::pin(self.stream(&mut zstd, layers + 1)).await;
                match zstd.has_long_window() {
                    true => Err(InputError::Unsupported { format: LONG_ZSTD }),
                    false => opened,
                }
            }
            Signature::Tar | Signature::Zip if matches!(self.nesting, Nesting::Text) => {
                Err(InputError::NotText)
            }
            Signature::Tar => {
                let limit = if layers == 0 { u64::MAX } else { self.limits.unpacked_bytes };
                let tar = &mut buffered(data.take(limit.saturating_add(1)));
                archive::read_tar(tar, self.limits, self.nesting).await.map(Opened::Volume)
            }
            Signature::Zip => self.buffered_zip(&mut data).await,
            Signature::Unsupported(format) => Err(InputError::Unsupported { format }),
            _ if head.has_failed => Err(InputError::cut_at(u64_of(head.bytes.len()))),
            // An empty table says that no partition is under-replicated, or that there is no group.
            _ if head.bytes.is_empty()
                && !(layers > 0 && belongs_to_tables(self.name, "", true)) =>
            {
                Err(InputError::Nothing)
            }
            _ => return self.text(&head, &mut head.bytes.as_slice().chain(rest), 0),
        };
        opened.map(|opened| head.noted(opened))
    }

    async fn buffered_zip(&self, source: &mut dyn Read) -> Result<Opened, InputError> {
        let bytes = read_within(source, STREAM_BYTES_MAX, 0)?.ok_or(InputError::Pipe)?;
        let length = u64_of(bytes.len());
        let entries = archive::read_zip(&bytes, length, self.limits, self.nesting).await;
        entries.ok_or(InputError::cut_at(length))?.map(Opened::Volume)
    }

    /// Reads a whole source as text. `length` is 0 if unknown.
    fn text(&self, head: &Head, source: &mut dyn Read, length: u64) -> Result<Opened, InputError> {
        head.require_text()?;
        let limit = self.limits.file_bytes.min(self.limits.total_bytes);
        if length > limit {
            return Ok(Opened::Oversized(Problem::Size { bytes: length, limit }));
        }
        let mut counted = source.take(u64::MAX);
        let bytes = read_within(&mut counted, limit, length);
        self.text_bytes.set(u64::MAX - counted.limit());
        match bytes? {
            Some(bytes) => Text::decode(bytes).map(Opened::Text),
            None => Ok(Opened::Oversized(Problem::Total { limit })),
        }
    }
}

/// Reads to the end, or returns `None` if there are more than `limit` bytes or than memory holds.
fn read_within(
    source: &mut dyn Read,
    limit: u64,
    expected: u64,
) -> Result<Option<Vec<u8>>, InputError> {
    let mut bytes = Vec::with_capacity(usize::try_from(expected).unwrap_or_default());
    let read = Read::take(&mut *source, limit).read_to_end(&mut bytes);
    match read.and_then(|_| source.read(&mut [0])) {
        Ok(excess) => Ok((excess == 0).then_some(bytes)),
        Err(error) if error.kind() == io::ErrorKind::OutOfMemory => Ok(None),
        Err(_) => Err(InputError::cut_at(u64_of(bytes.len()))),
    }
}

/// The first bytes of a source.
struct Head {
    bytes: Vec<u8>,
    signature: Signature,
    /// Length of the notices above the data.
    notices: usize,
    has_failed: bool,
}

impl Head {
    fn read(source: &mut dyn Read, name: &str) -> Self {
        let mut bytes = Vec::new();
        let read = source.take(u64_of(HEAD_BYTES)).read_to_end(&mut bytes);
        let (signature, notices) = Signature::of(&bytes);
        Self {
            bytes,
            signature: match signature {
                // After a crash an assignment.json may be all zeros.
                Signature::Zeros if !name.ends_with(".json") => Signature::Tar,
                other => other,
            },
            notices,
            has_failed: read.is_err(),
        }
    }

    fn data(&self) -> &[u8] {
        self.bytes.get(self.notices..).unwrap_or_default()
    }

    fn require_text(&self) -> Result<(), InputError> {
        // A document is parsed whole, so it may have zeros only at its end, as a crash leaves them.
        let mut after_zero = self.data().iter().skip_while(|byte| **byte != 0);
        match self.signature {
            Signature::Reencoded => Err(InputError::Reencoded),
            _ if encoding_rs::Encoding::for_bom(self.data()).is_some() => Ok(()),
            _ if turns_to_utf16(self.data()) => Ok(()),
            // Terminal recordings have stray zeros.
            Signature::Text | Signature::Binary if is_recorded_table(self.data()) => Ok(()),
            _ if after_zero.any(|byte| *byte != 0) => Err(InputError::NoArchive),
            _ => Ok(()),
        }
    }

    /// Records that notices above a container were skipped.
    fn noted(&self, mut opened: Opened) -> Opened {
        match &mut opened {
            _ if self.notices == 0 => {}
            Opened::Volume(entries) => Entry::note_on_first(entries, Repair::Notice),
            Opened::Text(text) => text.repairs.push(Repair::Notice),
            Opened::Oversized(_) => {}
        }
        opened
    }
}

fn is_recorded_table(data: &[u8]) -> bool {
    data.contains(&0) && is_table(&String::from_utf8_lossy(data))
}

/// The source after its [`Head`]. It repeats a failure in the head, which a decoder reports once.
struct Rest<'a> {
    source: &'a mut dyn Read,
    has_failed: bool,
}

impl Read for Rest<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.has_failed {
            return Err(io::ErrorKind::InvalidData.into());
        }
        self.source.read(buffer)
    }
}

fn buffered<R: Read>(source: R) -> BufReader<R> {
    BufReader::with_capacity(1 << 16, source)
}
