//! Why an input, or one file of it, was not read.

use orrery_model::base::json::quoted;
use orrery_model::base::messages::{Locale, Message};

use super::detect::{Format, is_archive_name};
use super::policy::{Problem, STREAM_BYTES_MAX};
use super::volume::NOT_UTF8;
use crate::keys;

/// The unsupported format of a zstd frame whose window is above the limit.
pub(super) const LONG_ZSTD: &str = "zstd --long";
/// The unsupported format of the lag that another tool prints.
pub(super) const OTHER_TABLE: &str = "table of lag";
pub(super) const QUOTED_TABLE: &str = "table within JSON";
pub(super) const SHORTENED: &str = "shortened JSON";
pub(super) const WRAPPED: &str = "wrapped JSON";
pub(super) const RICH_TEXT: &str = "RTF";
pub(super) const PDF: &str = "PDF";

/// The unsupported format of too many archives, or levels of them, in an archive.
const NESTED: &str = "nested archives";

/// Why an input cannot be used at all. This says nothing about the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InputError {
    /// The input is empty.
    Nothing,
    /// The name is that of a credentials or ACL file.
    Secret,
    /// The bytes are neither text nor a known archive.
    NoArchive,
    /// The archive or compression format is recognized but not supported.
    Unsupported {
        /// The format's name.
        format: &'static str,
    },
    /// A shell converted an archive as if it were text, which loses data.
    Reencoded,
    /// The text is not valid Unicode, or mixes encodings.
    Encoding {
        /// The first line that was not decoded, from 1.
        line: u64,
        /// Whether a search for tables must not skip the file, whatever its name.
        may_be_table: bool,
    },
    /// The archive or folder contains no volume.
    NoVolume,
    /// Reading stopped before anything usable was found.
    Unread {
        /// Why reading stopped.
        problem: Problem,
    },
    /// The archive contains more than one volume or set of tables.
    Several {
        /// The root directories of the first ten.
        folders: Vec<String>,
    },
    /// A piped zip archive exceeds [`STREAM_BYTES_MAX`].
    Pipe,
    /// Text was expected, but the input is an archive.
    NotText,
    /// A volume was expected, but the text is no `assignment.json`.
    Foreign {
        /// What the text is.
        format: Format,
        /// Its beginning, which is often the error of the command that should have written it.
        first_line: Option<String>,
    },
}

impl InputError {
    pub(super) const TOO_DEEP: Self = Self::Unsupported { format: NESTED };

    /// The message about the input called `name`. Its key is the stable error code.
    #[must_use]
    pub fn message(&self, name: &str) -> Message {
        let message = match self {
            Self::Nothing => Message::new(keys::VOLUME_NOTHING),
            Self::Secret => Message::new(keys::VOLUME_SECRET),
            Self::NoArchive => no_archive(Message::new(keys::INPUT_UNKNOWN)),
            Self::Unsupported { format: OTHER_TABLE } => Message::new(keys::VOLUME_OTHER_TABLE),
            Self::Unsupported { format: QUOTED_TABLE } => Message::new(keys::INPUT_QUOTED_TABLE),
            Self::Unsupported { format: SHORTENED } => Message::new(keys::INPUT_SHORTENED),
            Self::Unsupported { format: WRAPPED } => Message::new(keys::INPUT_WRAPPED),
            Self::Unsupported { format: LONG_ZSTD } => no_archive(keys::INPUT_LONG_WINDOW.into()),
            Self::Unsupported { format: NESTED } => no_archive(keys::INPUT_NESTED.into()),
            Self::Unsupported { format: format @ (RICH_TEXT | PDF) } => {
                Message::new(keys::INPUT_REFUSED).with("reason", vec![unsupported(format)])
            }
            Self::Unsupported { format } => no_archive(unsupported(format)),
            Self::Reencoded => no_archive(Message::new(keys::INPUT_REENCODED)),
            Self::Encoding { line, .. } => Message::new(keys::INPUT_ENCODING).with("line", *line),
            Self::NoVolume => Message::new(keys::VOLUME_NO_VOLUME),
            Self::Unread { problem } => {
                Message::new(keys::VOLUME_UNREAD).with("reason", vec![problem.message()])
            }
            Self::Several { folders } => {
                let folders: Vec<_> = folders.iter().map(|folder| quoted(folder)).collect();
                Message::new(keys::VOLUME_SEVERAL).with("folders", folders.join(", "))
            }
            Self::Pipe => Message::new(keys::VOLUME_PIPE).with("limit", STREAM_BYTES_MAX),
            Self::NotText => Message::new(keys::INPUT_NOT_TEXT),
            Self::Foreign { format, first_line } => {
                let key = if is_archive_name(name) && *format != Format::KafkaTables {
                    keys::VOLUME_NO_ARCHIVE
                } else {
                    keys::VOLUME_FOREIGN
                };
                Message::new(key).with("reason", vec![describe(*format, first_line.as_deref())])
            }
        };
        message.with("path", name)
    }

    pub(super) fn several(paths: impl Iterator<Item = String>) -> Self {
        let folders = paths.take(10).collect();
        Self::Several { folders }
    }

    pub(super) const fn cut_at(at: u64) -> Self {
        let problem = Problem::Broken { at };
        Self::Unread { problem }
    }
}

/// Says how to make a file of this format readable.
pub(super) fn unsupported(format: &'static str) -> Message {
    let key = match format {
        RICH_TEXT | PDF => keys::INPUT_NOT_PLAIN,
        _ => keys::INPUT_UNSUPPORTED,
    };
    Message::new(key).with("format", format)
}

fn no_archive(reason: Message) -> Message {
    Message::new(keys::VOLUME_NO_ARCHIVE).with("reason", vec![reason])
}

fn describe(format: Format, first_line: Option<&str>) -> Message {
    match (format, first_line) {
        (Format::Scenario, _) => Message::new(keys::INPUT_IS_SCENARIO),
        (Format::KafkaTables, _) => Message::new(keys::TABLES_NOT_A_VOLUME),
        (Format::Offsets, _) => Message::new(keys::INPUT_IS_OFFSETS),
        (Format::Log, _) => Message::new(keys::INPUT_IS_LOG),
        (_, Some(line)) => Message::new(keys::INPUT_IS_TEXT).with("line", quoted(line)),
        (_, None) => Message::new(keys::INPUT_IS_OTHER_JSON),
    }
}

impl Problem {
    /// The value for [`File::problem`](super::volume::File::problem).
    #[must_use]
    pub fn text_in(&self, locale: Locale) -> String {
        match self {
            Self::Utf8 => NOT_UTF8.to_owned(),
            _ => self.message().text_in(locale),
        }
    }

    /// Describes the problem.
    #[must_use]
    pub fn message(&self) -> Message {
        let new = Message::new;
        match *self {
            Self::Link => new(keys::PROBLEM_LINK),
            Self::Special => new(keys::PROBLEM_SPECIAL),
            Self::Sparse => new(keys::PROBLEM_SPARSE),
            Self::Encrypted => new(keys::PROBLEM_ENCRYPTED),
            Self::Method { method } => new(keys::PROBLEM_METHOD).with("method", u32::from(method)),
            Self::Absolute => new(keys::PROBLEM_ABSOLUTE),
            Self::LeadsOut => new(keys::PROBLEM_LEADS_OUT),
            Self::Name => new(keys::PROBLEM_NAME),
            Self::LongName { limit } => new(keys::PROBLEM_LONG_NAME).with("limit", limit),
            Self::Twice => new(keys::PROBLEM_TWICE),
            Self::Size { bytes, limit } => {
                new(keys::PROBLEM_SIZE).with("bytes", bytes).with("limit", limit)
            }
            Self::Total { limit } => new(keys::PROBLEM_TOTAL).with("limit", limit),
            Self::Utf8 => new(keys::FILE_NOT_UTF8),
            Self::Utf16 => new(keys::PROBLEM_UTF16),
            Self::Encoding { line } => new(keys::PROBLEM_ENCODING).with("line", line),
            Self::Damaged => new(keys::PROBLEM_DAMAGED),
            Self::Count { limit } => new(keys::PROBLEM_COUNT).with("limit", limit),
            Self::Unpacked { limit } => new(keys::PROBLEM_UNPACKED).with("limit", limit),
            Self::Broken { at } => new(keys::PROBLEM_BROKEN).with("at", at),
        }
    }
}
