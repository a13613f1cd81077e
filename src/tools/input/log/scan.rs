//! Splits text into lines, and turns them into events and dumped settings.

use std::borrow::Cow;
use std::mem;

use encoding_rs::UTF_8;

use super::dotnet::Header;
use super::dump::{self, DUMP_HEADER};
use super::export::Export;
use super::record::{Reader, Source};
use super::relevance::is_normal;
use super::structured::Structured;
use super::wrapped::{Wrapped, begins_record};
use super::{Event, Field, Settings, Signal, Store, Timestamp, layout};
use crate::encoding::find_utf16;
use crate::paste;

/// The rest of a longer line is skipped. In an export the limit applies to each record.
pub const LINE_BYTES_MAX: usize = 1 << 20;
/// The bytes of a record can have a few characters between zeros. A message in UTF-16 has more than these.
const UTF16_CHARACTERS: usize = 8;

#[derive(Clone, Copy, Debug, Default)]
pub struct Counts {
    pub lines: u64,
    pub events: u64,
    pub settings: u64,
    pub first_long_line: Option<u64>,
    /// The first line with a byte that is not UTF-8. In an application's own words, that is harmless.
    pub first_invalid_line: Option<u64>,
    /// The first line that was left out, because it is UTF-16 or has such a byte in a name.
    pub first_undecoded_line: Option<u64>,
    /// The errors that have nothing to do with Kafka's clients.
    pub other_errors: u64,
    /// The lines of Kafka's clients and coordinators that are neither events nor known as normal.
    pub unknown: u64,
    /// Those that are normal unless they keep repeating.
    pub occasional: u64,
    /// The lines in which another part of the program logs trouble.
    pub foreign: u64,
    /// The time of the last line that has one, whoever wrote it.
    pub last_time: Option<Timestamp>,
    /// A framework in the log that keeps offsets outside Kafka.
    pub offset_keeper: Option<&'static str>,
}

impl Counts {
    /// Whether decoding has damaged one of the values of a line, which is then noted. Two names could have become one.
    pub fn rejects<'v>(&mut self, line: u64, mut values: impl Iterator<Item = &'v str>) -> bool {
        let is_damaged = self.first_invalid_line.is_some()
            && values.any(|value| value.contains(char::REPLACEMENT_CHARACTER));
        if is_damaged {
            self.note_undecoded(line);
        }
        is_damaged
    }

    /// Like [`Self::rejects`], for the settings of one consumer or broker.
    pub fn rejects_settings(&mut self, settings: &Settings) -> bool {
        let mut lines = settings.lines.iter();
        lines.any(|(key, line)| self.rejects(*line, settings.get(*key).into_iter()))
    }

    fn note_undecoded(&mut self, line: u64) {
        self.first_undecoded_line = Some(line.min(self.first_undecoded_line.unwrap_or(line)));
    }
}

/// Reads one file.
#[derive(Default)]
pub struct Scanner {
    counts: Counts,
    /// The start of a line that the previous chunk did not complete.
    partial: Vec<u8>,
    /// Whether the previous line ended with CR, so that an LF ends no further line.
    after_return: bool,
    export: Export,
    /// Whether the current line is too long to hold, and goes to `export` as it arrives.
    is_streaming: bool,
    wrapped: Wrapped,
    /// The event of `wrapped`, which the rest of a wrapped line may replace.
    pending: Option<Event>,
    /// A line that has the level and the category of the next.
    header: Option<Header>,
    reader: Reader,
    settings: Settings,
}

impl Scanner {
    pub fn new(file: u32) -> Self {
        let mut scanner = Self::default();
        scanner.reader.file = file;
        scanner
    }

    pub fn push(&mut self, mut bytes: &[u8], store: &mut Store) {
        while let Some(end) = memchr::memchr2(b'\n', b'\r', bytes) {
            let (line, rest) = bytes.split_at(end);
            let is_return = rest.starts_with(b"\r");
            if !self.partial.is_empty() || self.is_streaming || line.len() > LINE_BYTES_MAX {
                self.hold(line, store);
                self.flush(store);
            } else if !(line.is_empty() && self.after_return) {
                self.line(line, store);
            }
            self.after_return = is_return;
            bytes = rest.get(1..).unwrap_or_default();
        }
        self.hold(bytes, store);
    }

    /// Notes a line that the decoder has lost.
    pub fn note_undecoded(&mut self, line: u64) {
        self.counts.note_undecoded(line);
    }

    pub fn finish(mut self, store: &mut Store) -> Counts {
        if !self.partial.is_empty() {
            self.flush(store);
        }
        if let Some(header) = self.header.take() {
            self.read_line(&header.text, header.line, store);
        }
        self.export.close();
        self.read_export(store);
        self.store_pending(store);
        self.end_settings(store);
        Counts {
            last_time: Timestamp::find(&lossy(self.wrapped.head())),
            other_errors: self.reader.other_errors,
            offset_keeper: self.reader.candidates.offset_keeper(),
            ..self.counts
        }
    }

    fn hold(&mut self, mut bytes: &[u8], store: &mut Store) {
        if !self.is_streaming {
            let held = self.partial.len();
            extend_line(&mut self.partial, bytes);
            let is_full_now = held <= LINE_BYTES_MAX && self.partial.len() > LINE_BYTES_MAX;
            if !(is_full_now && self.export.takes(without_mark(&self.partial))) {
                return;
            }
            self.is_streaming = true;
            self.counts.lines += 1;
            bytes = bytes.get(self.partial.len() - held..).unwrap_or_default();
            self.export.feed(without_mark(&mem::take(&mut self.partial)), self.counts.lines);
        }
        self.export.feed(bytes, self.counts.lines);
        self.read_export(store);
    }

    fn flush(&mut self, store: &mut Store) {
        if self.is_streaming {
            self.export.end_line();
            self.read_export(store);
            self.is_streaming = false;
            return;
        }
        let line = mem::take(&mut self.partial);
        self.line(&line, store);
    }

    fn line(&mut self, line: &[u8], store: &mut Store) {
        self.counts.lines += 1;
        let number = self.counts.lines;
        let text = self.decode(without_mark(line), number);
        let text = paste::Line::of(&text).text;
        if let Some(header) = self.header.take() {
            match header.continuation(&layout::plain(text)) {
                Some(scopes) if scopes.starts_with("=> ") => {
                    self.header = Some(header);
                    return;
                }
                // The logger writes the same with its option `SingleLine`.
                Some(message) => {
                    return self.read_line(&format!("{} {message}", header.text), number, store);
                }
                None => self.read_line(&header.text, header.line, store),
            }
        }
        self.header = Header::find(text, number);
        if self.header.is_none() {
            self.read_line(text, number, store);
        }
    }

    fn read_line(&mut self, raw: &str, number: u64, store: &mut Store) {
        let line = raw.as_bytes();
        let is_exported = self.export.takes(line);
        if is_exported {
            self.export.feed(line, number);
            self.export.end_line();
        }
        self.read_export(store);
        let is_head = !is_exported && begins_record(line);
        if is_head {
            self.store_pending(store);
            self.wrapped.begin(line, number);
        } else if !is_exported && self.wrapped.extend(line, number) {
            if self.read_wrapped(store) {
                return;
            }
        } else if !is_exported {
            self.store_pending(store);
        }
        let text = layout::plain(raw);
        if !self.reader.candidates.find(&text) {
            return;
        }
        if self.reader.candidates.has_settings() {
            self.read_settings(&text, store);
        }
        if is_exported {
            return;
        }
        let head = (!is_head).then(|| lossy(self.wrapped.head()).into_owned());
        let (text, line, head) = (&*text, number, head.as_deref());
        self.read_records(Source { text, line, head }, raw, store);
    }

    /// The text of a line or of an export's record, up to the limit.
    fn decode<'l>(&mut self, line: &'l [u8], number: u64) -> Cow<'l, str> {
        if line.len() > LINE_BYTES_MAX {
            self.counts.first_long_line.get_or_insert(number);
        }
        let line = line.get(..LINE_BYTES_MAX).unwrap_or(line);
        if find_utf16(line, UTF16_CHARACTERS).is_some() {
            self.counts.note_undecoded(number);
        }
        let (text, has_errors) = UTF_8.decode_without_bom_handling(line);
        if has_errors {
            self.counts.first_invalid_line.get_or_insert(number);
        }
        with_plain_characters(text)
    }

    fn read_export(&mut self, store: &mut Store) {
        for record in mem::take(self.export.ended()) {
            let raw = self.decode(&record.text, record.line);
            let text = layout::plain(&raw);
            if self.reader.candidates.find(&text) {
                // Settings are read line by line, except from a line that is too long for that.
                if self.is_streaming && self.reader.candidates.has_settings() {
                    self.read_settings(&text, store);
                }
                let (text, line, head) = (&*text, record.line, None);
                self.read_records(Source { text, line, head }, &raw, store);
            }
        }
    }

    fn read_records(&mut self, source: Source<'_>, raw: &str, store: &mut Store) {
        self.reader.skips_excerpts = store.is_short_of_excerpts();
        for text in layout::records(source.text) {
            let is_whole = text.len() == source.text.len();
            let json = is_whole.then(|| Structured::parse(raw, text)).flatten();
            let reordered = json.as_ref().and_then(|json| json.reordered.as_deref());
            let text = reordered.unwrap_or(text);
            if reordered.is_some() || !is_whole {
                self.reader.candidates.find(text);
            }
            if let Some(mut event) = self.reader.read(Source { text, ..source }) {
                if let Some(json) = json.filter(|_| event.line == source.line) {
                    json.quote(&mut event, source.text);
                }
                self.add(event, store);
            }
        }
    }

    /// Reads the joined lines if a message spans the last wrap, and tells whether one does.
    fn read_wrapped(&mut self, store: &mut Store) -> bool {
        let line = self.wrapped.line;
        let known = self
            .pending
            .as_ref()
            .filter(|event| event.line == line && event.signal().is_for_rules())
            .map(|event| event.pattern);
        for separator in [&b""[..], b" "] {
            let (bytes, wrap) = self.wrapped.joined(separator);
            let raw = lossy(&bytes);
            let text = layout::plain(&raw);
            let wrap = layout::plain(raw.get(..wrap).unwrap_or_default()).len();
            self.reader.candidates.find(&text);
            let Some(found) = self.reader.find(&text) else {
                let is_unknown =
                    |event: &Event| event.line == line && event.signal() == Signal::Unknown;
                self.pending
                    .take_if(|event| is_unknown(event) && self.reader.quiet_class(&text).is_some());
                continue;
            };
            let is_known = known.is_some_and(|pattern| std::ptr::eq(pattern, found.pattern));
            // A value at the end of a message would swallow the first word of any next line.
            let is_cut = separator.is_empty() && self.wrapped.is_cut_at_column();
            let has_context = text.get(..wrap).is_some_and(|head| head.contains("[Consumer "));
            let is_spanning = found.range.end > wrap && (found.range.start < wrap || has_context);
            let is_plausible =
                is_cut || (!is_known && (found.range.start < wrap || !separator.is_empty()));
            if is_spanning
                && is_plausible
                && !(known.is_some() && found.range.start >= wrap && is_normal(found.pattern))
            {
                let event = self.reader.read(Source { text: &text, line, head: None });
                if let Some(event) = event.filter(|event| event.signal().is_for_rules()) {
                    self.pending.take_if(|pending| pending.line == line);
                    self.add(event, store);
                    return true;
                }
            }
        }
        false
    }

    /// Stores the pending event, and holds this one in its place.
    fn add(&mut self, event: Event, store: &mut Store) {
        self.store_pending(store);
        self.pending = Some(event);
    }

    fn store_pending(&mut self, store: &mut Store) {
        let Some(event) = self.pending.take() else {
            return;
        };
        let values = event.values.iter().map(|(_, value)| &**value);
        if event.signal() != Signal::Foreign && self.counts.rejects(event.line, values) {
            // The file is still a log.
            self.counts.events += 1;
            return;
        }
        match event.signal() {
            Signal::Unknown => self.counts.unknown += 1,
            Signal::Foreign => self.counts.foreign += 1,
            Signal::Occasional => self.counts.occasional += 1,
            _ => self.counts.events += 1,
        }
        if !event.signal().is_for_rules() {
            return store.tallies.add(event);
        }
        // Resets that keep repeating are not normal.
        if event.signal() == Signal::PositionReset {
            store.tallies.add(Event { signal: Signal::Occasional, ..event.clone() });
        }
        if event.signal() != Signal::DeletedOnRequest {
            return store.add(event);
        }
        for group in event.get(Field::Group).unwrap_or_default().split(", ") {
            let mut one = event.clone();
            one.values.retain(|(field, _)| *field != Field::Group);
            one.values.push((Field::Group, group.into()));
            store.add(one);
        }
    }

    /// A JSON layout has a whole dump on one line.
    fn read_settings(&mut self, text: &str, store: &mut Store) {
        let has_header = text.contains(DUMP_HEADER);
        if has_header {
            self.end_settings(store);
            self.settings.is_dump = true;
        }
        for part in text.lines().take(if has_header { usize::MAX } else { 1 }) {
            self.counts.settings +=
                u64::from(dump::read(&mut self.settings, part, self.counts.lines));
        }
    }

    fn end_settings(&mut self, store: &mut Store) {
        let (file, settings) = (self.reader.file, mem::take(&mut self.settings));
        if !self.counts.rejects_settings(&settings) {
            store.add_settings(Settings { file, ..settings });
        }
    }
}

/// Keeps one byte more than the limit, which shows that the line is too long.
pub(super) fn extend_line(line: &mut Vec<u8>, bytes: &[u8]) {
    let room = (LINE_BYTES_MAX + 1).saturating_sub(line.len());
    line.extend_from_slice(bytes.get(..room).unwrap_or(bytes));
}

fn without_mark(line: &[u8]) -> &[u8] {
    line.strip_prefix("\u{feff}".as_bytes()).unwrap_or(line)
}

fn lossy(bytes: &[u8]) -> Cow<'_, str> {
    UTF_8.decode_without_bom_handling(bytes).0
}

/// Browsers and chat programs replace spaces and quotes. A log's messages have no other spaces than plain ones.
fn with_plain_characters(text: Cow<'_, str>) -> Cow<'_, str> {
    // These start the no-break spaces and the curly quotes in UTF-8.
    match memchr::memchr2(0xc2, 0xe2, text.as_bytes()) {
        Some(_) => {
            let spaced = text.replace(['\u{a0}', '\u{2007}', '\u{202f}'], " ");
            match paste::with_straight_quotes(&spaced) {
                Cow::Owned(straight) => straight.into(),
                Cow::Borrowed(_) => spaced.into(),
            }
        }
        None => text,
    }
}
