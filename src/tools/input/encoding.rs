//! Finds the text that decoding has lost.
//!
//! `encoding_rs` decodes, and reports invalid bytes. A part that was appended in another encoding can be valid by
//! accident, so the checks here find its line. Such a line is named, and no other encoding is tried on it.

use encoding_rs::{Encoding, UTF_8};
use orrery_model::base::cast::u64_of;

/// The first line that was not decoded.
#[derive(Clone, Copy)]
pub(crate) struct LostLine {
    /// From 1.
    pub number: u64,
    /// Whether the file mixes encodings, so that whole lines are lost and not only characters.
    pub is_mixed: bool,
}

/// Checks the `text` that `bytes` were decoded to.
pub(crate) fn lost_line(bytes: &[u8], text: &str, has_errors: bool) -> Option<LostLine> {
    let encoding = Encoding::for_bom(bytes).map_or(UTF_8, |(encoding, _)| encoding);
    let mixed = match encoding == UTF_8 {
        true => find_utf16(bytes, 1).map(|at| line_at(bytes, at)),
        false => {
            let mut check = Utf16Check::default();
            check.push(text);
            check.finish(bytes.len() % 2 == 1)
        }
    };
    // The text may have a valid U+FFFD before the one that stands for an invalid byte.
    let invalid = has_errors.then(|| {
        let mut valid = String::with_capacity(text.len() + 4);
        let mut decoder = UTF_8.new_decoder();
        _ = decoder.decode_to_string_without_replacement(bytes, &mut valid, true);
        line_at(valid.as_bytes(), valid.len())
    });
    Some(LostLine { number: invalid.into_iter().chain(mixed).min()?, is_mixed: mixed.is_some() })
}

/// The line of a position, with any line ending.
fn line_at(text: &[u8], at: usize) -> u64 {
    let above = text.get(..at).unwrap_or(text);
    let count = |byte| memchr::memchr_iter(byte, above).count();
    u64_of(count(b'\n').max(count(b'\r'))) + 1
}

/// Where UTF-16 begins within UTF-8: a character and `more` further ones, each followed by a zero byte.
pub(crate) fn find_utf16(bytes: &[u8], more: usize) -> Option<usize> {
    let mut starts = memchr::memchr_iter(0, bytes).filter_map(|zero| zero.checked_sub(1));
    starts.find(|start| {
        let run = bytes.get(*start..start + 2 * (more + 1));
        run.is_some_and(|run| {
            run.first().is_some_and(u8::is_ascii_graphic)
                && (run.chunks(2))
                    .all(|pair| matches!(pair, [b' '..=b'~' | b'\t' | b'\r' | 0xa0.., 0]))
        })
    })
}

/// Finds single bytes within UTF-16, in the decoded text. Every two of them have become one character.
#[derive(Default)]
pub struct Utf16Check {
    line_feeds: u64,
    previous: char,
    /// Whether the current line has a character, and whether it has one of ASCII.
    has_text: bool,
    has_ascii: bool,
    found: Option<u64>,
}

impl Utf16Check {
    pub(crate) fn push(&mut self, text: &str) {
        for ch in text.chars() {
            // Two printable bytes, and then one with the line feed that ends the part.
            if self.previous >= '\u{2000}' && matches!(ch, '\u{a00}'..='\u{a7f}' | '\u{d0a}') {
                self.found.get_or_insert(self.line_feeds + 1);
            }
            self.line_feeds += u64::from(ch == '\n');
            self.has_text = ch != '\n';
            self.has_ascii = self.has_text && (self.has_ascii || ch.is_ascii());
            self.previous = ch;
        }
    }

    /// The first line that has them. At the end of the file they leave a last line without ASCII, or half a character.
    pub(crate) fn finish(self, is_cut: bool) -> Option<u64> {
        let is_last_lost = is_cut || self.has_text && !self.has_ascii;
        self.found.or(is_last_lost.then_some(self.line_feeds + 1))
    }
}
