//! Decodes text and undoes what shells, editors and kubectl do to it in copying.

use std::borrow::Cow;

use encoding_rs::UTF_8;
use orrery_model::base::messages::Message;
use serde::{Deserialize, Serialize};

use super::detect::{Format, is_log};
use super::encoding::lost_line;
use super::tables::{belongs_to_tables, is_only_interruption, is_table};
use super::{InputError, paste};
use crate::keys;

/// Decoded text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Text {
    /// The content. Removed lines are left empty, so line numbers match the user's file.
    pub text: String,
    /// What was changed to obtain it.
    pub repairs: Vec<Repair>,
}

/// An effect of copying that was undone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Repair {
    /// The text was converted from UTF-16.
    #[serde(alias = "utf32")]
    Utf16,

    /// A UTF-8 byte order mark was removed.
    ByteOrderMark,
    /// What kubectl, tar, a shell, a chat or a ticket added to the data was removed.
    Notice,
    /// Archive entries with an absolute or escaping path outside the volume were skipped.
    UnsafePaths,
}

impl Repair {
    /// Describes the repair of a file that was copied from a volume.
    #[must_use]
    pub fn message(self) -> Message {
        match self {
            Self::Utf16 => Message::new(keys::REPAIR_ENCODING).with("encoding", "UTF-16"),

            Self::ByteOrderMark => Message::new(keys::REPAIR_BYTE_ORDER_MARK),
            Self::Notice => Message::new(keys::REPAIR_NOTICE),
            Self::UnsafePaths => Message::new(keys::REPAIR_UNSAFE_PATHS),
        }
    }
}

impl Text {
    /// Decodes UTF-8, or what a byte order mark names.
    ///
    /// # Errors
    /// [`InputError::Encoding`], also for a file that mixes encodings. No other encoding is tried.
    pub fn decode(bytes: Vec<u8>) -> Result<Self, InputError> {
        let (text, encoding, has_errors) = UTF_8.decode(&bytes);
        if let Some(lost) = lost_line(&bytes, &text, has_errors) {
            return Err(InputError::Encoding {
                line: lost.number,
                may_be_table: (lost.is_mixed && !is_log(&text))
                    || belongs_to_tables("", &text, false),
            });
        }
        if encoding == UTF_8 {
            // This keeps the buffer, and the mark for the list of repairs.
            return Ok(Self::repaired(String::from_utf8(bytes).unwrap_or_default()));
        }
        let mut text = Self::repaired(text.into_owned());
        text.repairs.insert(0, Repair::Utf16);
        Ok(text)
    }

    /// Removes a byte order mark, notices, and what pasting adds. Kafka's tables keep their prompts and notices,
    /// which name groups or errors.
    #[must_use]
    pub fn repaired(mut text: String) -> Self {
        let mut repairs = Vec::new();
        if text.starts_with(BYTE_ORDER_MARK) {
            text = text.trim_start_matches(BYTE_ORDER_MARK).to_owned();
            repairs.push(Repair::ByteOrderMark);
        }
        let unwrapped = match paste::unwrapped(&text) {
            Cow::Borrowed(_) => None,
            Cow::Owned(unwrapped) => Some(unwrapped),
        };
        let was_wrapped = unwrapped.is_some();
        let data = without_notices(unwrapped.as_ref().unwrap_or(&text)).or(unwrapped);
        let data = paste::document(data.as_ref().unwrap_or(&text), was_wrapped).or(data);
        if let Some(data) = data.filter(|_| !is_table(&text) && !is_only_interruption(&text)) {
            text = data;
            repairs.push(Repair::Notice);
        }
        Self { text, repairs }
    }

    /// What the text contains.
    #[must_use]
    pub fn format(&self) -> Format {
        Format::of(&self.text)
    }
}

/// The text without the notices above and below it, or `None` if it has none or nothing else.
pub(super) fn without_notices(text: &str) -> Option<String> {
    let (above, rest) = text.split_at_checked(notices_length(text.as_bytes()))?;
    // kaas' files have no final line feed, so a notice can follow on the same line.
    let last = rest.trim_end().rfind(['\n', '}']).map_or(0, |at| at + 1);
    let data = match rest.split_at_checked(last)? {
        (data, below) if is_notice(below.as_bytes()) => data,
        _ => rest,
    };
    (data.len() < text.len() && !data.trim().is_empty())
        .then(|| "\n".repeat(above.lines().count()) + data)
}

/// The length in bytes of the notices at the start.
pub(super) fn notices_length(bytes: &[u8]) -> usize {
    let mut rest = bytes;
    while is_notice(rest) {
        let line = rest.trim_ascii_start();
        match line.splitn(2, |byte| *byte == b'\n').nth(1) {
            Some(next) => rest = next,
            None => break,
        }
    }
    bytes.len() - rest.len()
}

pub(super) fn is_notice(line: &[u8]) -> bool {
    let line = line.trim_ascii_start();
    NOTICES.iter().any(|start| line.starts_with(start.as_bytes())) || is_klog(line)
}

/// Whether the line starts like kubectl's own log: `E1225 05:30:45.123456`.
pub(super) fn is_klog(line: &[u8]) -> bool {
    matches!(line, [b'I' | b'W' | b'E', b'0' | b'1', _, _, _, b' ', _, _, b':', _, _, b':', ..])
}

pub(super) const BYTE_ORDER_MARK: &str = "\u{feff}";

/// How the lines start that `2>&1` or a pasted prompt adds to a command's output.
const NOTICES: &[&str] = &[
    "Defaulted container ",
    "Defaulting container name ",
    "Defaulting debug container name ",
    "Targeting container ",
    "Use 'kubectl describe ",
    "Unable to use a TTY",
    "If you don't see a command prompt",
    "command terminated with exit code ",
    "kubectl ",
    "pod \"",
    "Warning: ",
    "tar: ",
    "$ ",
];
