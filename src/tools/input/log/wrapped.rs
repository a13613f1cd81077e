//! The latest line with a time, and the lines that may continue it.

use super::scan::extend_line;

/// A terminal, mail or ticket wraps no shorter line.
const WIDTH_MIN: usize = 50;
const HEAD_BYTES_MAX: usize = 1024;
const PIECES_MAX: u64 = 12;

#[derive(Default)]
pub(super) struct Wrapped {
    /// The number of its first line.
    pub line: u64,
    /// The pieces as they are after a wrap within a word.
    text: Vec<u8>,
    /// Where each further piece starts in `text`.
    breaks: Vec<usize>,
}

impl Wrapped {
    pub fn begin(&mut self, text: &[u8], line: u64) {
        self.line = line;
        self.text.clear();
        self.text.extend_from_slice(text);
        self.breaks.clear();
    }

    /// The start of the first line, which has the time of every line until the next.
    pub fn head(&self) -> &[u8] {
        let end = self.breaks.first().copied().unwrap_or(self.text.len());
        self.text.get(..end.min(HEAD_BYTES_MAX)).unwrap_or_default()
    }

    /// Adds a line, unless it cannot be the rest of the previous one.
    pub fn extend(&mut self, text: &[u8], line: u64) -> bool {
        let pieces = line - self.line;
        let is_next = self.line > 0 && usize::try_from(pieces) == Ok(self.breaks.len() + 1);
        let continues = is_next
            && pieces <= PIECES_MAX
            && self.width(0) >= WIDTH_MIN
            && !begins_trace(text)
            && !self.is_other_record(text);
        if continues {
            self.breaks.push(self.text.len());
            extend_line(&mut self.text, text);
        }
        continues
    }

    /// Whether a line without a time starts with a level, or has a second logging context.
    fn is_other_record(&self, line: &[u8]) -> bool {
        let has_context = |text: &[u8]| memchr::memmem::find(text, b"[Consumer ").is_some();
        let word = line.split(|byte| !byte.is_ascii_uppercase()).find(|word| !word.is_empty());
        let start = line.strip_prefix(b"[").unwrap_or(line);
        let is_level = |word: &[u8]| {
            start.starts_with(word) && [&b"INFO"[..], b"WARN", b"ERROR", b"DEBUG"].contains(&word)
        };
        word.is_some_and(is_level) || (has_context(line) && has_context(&self.text))
    }

    /// The whole text with a separator at each wrap, and where its last piece starts.
    pub fn joined(&self, separator: &[u8]) -> (Vec<u8>, usize) {
        let (mut text, mut start, mut last) = (Vec::new(), 0, 0);
        for end in self.breaks.iter().copied().chain([self.text.len()]) {
            let piece = self.text.get(start..end).unwrap_or_default();
            text.extend_from_slice(if start == 0 { b"" } else { separator });
            last = text.len();
            text.extend_from_slice(if separator.is_empty() { piece } else { piece.trim_ascii() });
            start = end;
        }
        (text, last)
    }

    /// Whether the piece before the last has a width at which terminals cut words.
    pub fn is_cut_at_column(&self) -> bool {
        let width = self.width(1);
        width.is_multiple_of(10)
            || width == 132
            || (self.breaks.len() > 1 && width == self.width(2))
    }

    /// The length of a piece, counted from the last.
    fn width(&self, back: usize) -> usize {
        let mut ends = [0]
            .into_iter()
            .chain(self.breaks.iter().copied())
            .chain([self.text.len()])
            .rev()
            .skip(back);
        ends.next().zip(ends.next()).map_or(0, |(end, start)| end - start)
    }
}

/// Whether a line has a time of day near its start, or librdkafka's prefix.
pub(super) fn begins_record(line: &[u8]) -> bool {
    let start = line.get(..128).unwrap_or(line);
    let is_clock = |at: usize| {
        matches!(start.get(at..), Some([b':', b'0'..=b'5', b'0'..=b'9', b':', b'0'..=b'6', ..]))
    };
    matches!(line, [b'{', ..] | [b'%', _, b'|', ..])
        || memchr::memchr_iter(b':', start).any(is_clock)
}

fn begins_trace(line: &[u8]) -> bool {
    let content = line.trim_ascii_start();
    let word = content.split(|byte| matches!(byte, b' ' | b':')).next().unwrap_or_default();
    content.is_empty()
        || line.starts_with(b"\t")
        || (word == b"at" && content.len() < line.len())
        || [&b"Caused"[..], b"Traceback"].contains(&word)
        || word.ends_with(b"Exception")
        || word.ends_with(b"Error")
}
