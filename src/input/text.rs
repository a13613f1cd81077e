//! Decodes text and undoes what shells, editors and kubectl do to it in copying.

use std::borrow::Cow;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use serde::{Deserialize, Serialize};

use super::InputError;
use super::detect::Format;
use super::paste;
use super::tables::{is_only_interruption, is_table};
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
    Utf16,
    /// The text was converted from UTF-32.
    Utf32,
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
            Self::Utf32 => Message::new(keys::REPAIR_ENCODING).with("encoding", "UTF-32"),
            Self::ByteOrderMark => Message::new(keys::REPAIR_BYTE_ORDER_MARK),
            Self::Notice => Message::new(keys::REPAIR_NOTICE),
            Self::UnsafePaths => Message::new(keys::REPAIR_UNSAFE_PATHS),
        }
    }
}

impl Text {
    /// Decodes UTF-8, UTF-16 or UTF-32.
    ///
    /// # Errors
    /// [`InputError::Encoding`]. Legacy code pages cannot be told apart, so none is guessed.
    pub fn decode(bytes: Vec<u8>) -> Result<Self, InputError> {
        let Some(encoding) = WideEncoding::of(&bytes) else {
            return String::from_utf8(bytes)
                .map(Self::repaired)
                .map_err(|error| {
                    let valid = error.as_bytes().get(..error.utf8_error().valid_up_to());
                    invalid_after(valid.unwrap_or_default())
                });
        };
        let mut text = String::with_capacity(bytes.len() / encoding.width);
        for character in encoding.chars(&bytes) {
            let character = character.ok_or_else(|| invalid_after(text.as_bytes()))?;
            text.push(character);
        }
        if !bytes.len().is_multiple_of(encoding.width) {
            return Err(invalid_after(text.as_bytes()));
        }
        let mut text = Self::repaired(text);
        text.repairs
            .retain(|repair| *repair != Repair::ByteOrderMark);
        text.repairs.insert(
            0,
            if encoding.width == 2 {
                Repair::Utf16
            } else {
                Repair::Utf32
            },
        );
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
    NOTICES
        .iter()
        .any(|start| line.starts_with(start.as_bytes()))
        || is_klog(line)
}

/// Whether the line starts like kubectl's own log: `E1225 05:30:45.123456`.
pub(super) fn is_klog(line: &[u8]) -> bool {
    matches!(
        line,
        [
            b'I' | b'W' | b'E',
            b'0' | b'1',
            _,
            _,
            _,
            b' ',
            _,
            _,
            b':',
            _,
            _,
            b':',
            ..
        ]
    )
}

/// UTF-16 or UTF-32.
#[derive(Clone, Copy)]
#[doc(hidden)]
pub struct WideEncoding {
    /// Bytes per code unit.
    width: usize,
    is_big_endian: bool,
}

impl WideEncoding {
    /// Detects the encoding by its byte order mark, or by two ASCII characters at the start.
    pub fn of(bytes: &[u8]) -> Option<Self> {
        let (width, is_big_endian) = match bytes {
            [0xff, 0xfe, 0, 0, ..] => (4, false),
            [0, 0, 0xfe, 0xff, ..] => (4, true),
            [0xff, 0xfe, ..] | [9..0x7f, 0, 9..0x7f, 0, ..] => (2, false),
            [0xfe, 0xff, ..] | [0, 9..0x7f, 0, 9..0x7f, ..] => (2, true),
            _ => return None,
        };
        Some(Self {
            width,
            is_big_endian,
        })
    }

    /// Decodes and removes the complete characters of a stream. Invalid ones are replaced.
    pub fn take_text(self, pending: &mut Vec<u8>) -> String {
        let mut characters: Vec<_> = self.chars(pending).collect();
        // The last code unit may be the first half of a surrogate pair.
        let halves = usize::from(characters.pop_if(|last| last.is_none()).is_some());
        pending.drain(..(pending.len() / self.width - halves) * self.width);
        let replaced = |character: Option<char>| character.unwrap_or(char::REPLACEMENT_CHARACTER);
        characters.into_iter().map(replaced).collect()
    }

    /// The characters, with `None` for an invalid code unit.
    pub(super) fn chars(self, bytes: &[u8]) -> Box<dyn Iterator<Item = Option<char>> + '_> {
        if self.width == 2 {
            let unit = if self.is_big_endian {
                u16::from_be_bytes
            } else {
                u16::from_le_bytes
            };
            let units = bytes.as_chunks::<2>().0.iter().copied().map(unit);
            return Box::new(char::decode_utf16(units).map(Result::ok));
        }
        let unit = if self.is_big_endian {
            u32::from_be_bytes
        } else {
            u32::from_le_bytes
        };
        Box::new(
            bytes
                .as_chunks::<4>()
                .0
                .iter()
                .copied()
                .map(unit)
                .map(char::from_u32),
        )
    }
}

fn invalid_after(valid: &[u8]) -> InputError {
    let line = u64_of(valid.split(|byte| *byte == b'\n').count());
    InputError::Encoding { line }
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
