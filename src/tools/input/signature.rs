//! Tells archives, compressed data and text apart by their first bytes.

use super::archive::is_tar;
use super::error::{PDF, RICH_TEXT};
use encoding_rs::{Encoding, UTF_8};

use super::encoding::find_utf16;
use super::text::notices_length;

/// How many bytes [`Signature::of`] examines: enough for some notices and a tar header.
pub(super) const HEAD_BYTES: usize = 8192;
/// A download can compress a file a second time.
pub(super) const LAYERS_MAX: u32 = 2;

/// What a file is, whatever its name.
#[derive(Clone, Copy)]
pub(super) enum Signature {
    Tar,
    Zip,
    Gzip,
    Zstd,
    /// A known format that has no reader.
    Unsupported(&'static str),
    /// A block of zeros: an empty tar archive, or what a crash or log rotation leaves in a text.
    Zeros,
    /// Binary data that a shell has converted as if it were text.
    Reencoded,
    Binary,
    /// Text with single bytes for ASCII.
    Text,
}

impl Signature {
    /// Identifies a file by its start. Also returns the length of the notices above the data.
    pub fn of(start: &[u8]) -> (Self, usize) {
        let head = start.get(..HEAD_BYTES).unwrap_or(start);
        let (notices, data) = head.split_at(notices_length(head));
        let signature = match data {
            [0, ..] if is_tar(data) => Self::Zeros,
            _ if is_tar(data) => Self::Tar,
            [0x1f, 0x8b, ..] => Self::Gzip,
            [0x28, 0xb5, 0x2f, 0xfd, ..] | [0x50..=0x5f, 0x2a, 0x4d, 0x18, ..] => Self::Zstd,
            [b'P', b'K', 3 | 5 | 7, ..] => Self::Zip,
            [0xfd, b'7', b'z', b'X', b'Z', ..] => Self::Unsupported("xz"),
            [b'B', b'Z', b'h', _, b'1', b'A', b'Y', ..] => Self::Unsupported("bzip2"),
            [0x04, 0x22, 0x4d, 0x18, ..] => Self::Unsupported("lz4"),
            [b'7', b'z', 0xbc, 0xaf, ..] => Self::Unsupported("7z"),
            [b'R', b'a', b'r', b'!', 0x1a, ..] => Self::Unsupported("rar"),
            _ if data.starts_with(br"{\rtf") => Self::Unsupported(RICH_TEXT),
            _ if data.starts_with(b"%PDF-") => Self::Unsupported(PDF),
            _ if is_reencoded_binary(data) => Self::Reencoded,
            _ if Encoding::for_bom(data).is_none() && is_binary(data) => Self::Binary,
            _ => Self::Text,
        };
        (signature, notices.len())
    }
}

fn is_reencoded_binary(data: &[u8]) -> bool {
    // Tar headers are padded with NUL; the others are in the magic numbers of zip and gzip.
    let is_binary = |character| matches!(character, '\0' | '\u{3}' | '\u{1f}');
    Encoding::for_bom(data).is_some_and(|(encoding, _)| {
        let is_mixed = encoding == UTF_8 && turns_to_utf16(data);
        !is_mixed && UTF_8.decode(data).0.chars().any(is_binary)
    })
}

/// A log can have a run of zeros from a crash, and further down the bytes of a record.
fn is_binary(data: &[u8]) -> bool {
    let runs = data.get(..512).unwrap_or(data).split(|byte| *byte < 7);
    runs.filter(|run| !run.is_empty()).count() > 2 && !turns_to_utf16(data)
}

/// Whether the first bytes that no text has are the zeros of UTF-16. The reader of text then names their line.
pub(super) fn turns_to_utf16(data: &[u8]) -> bool {
    let first = data.iter().position(|byte| *byte < 7);
    find_utf16(data, 1).is_some_and(|start| first.is_some_and(|first| start <= first + 1))
}
