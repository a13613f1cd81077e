//! Splits text into lines, and turns them into events and settings.

use std::mem;

use super::indented::IndentedRecord;
use super::pattern::Candidates;
use super::settings::DUMP_HEADER;
use super::trace::Traces;
use super::{Event, Settings, Signal, Store, Timestamp, layout};

/// The rest of a longer line is skipped.
pub const LINE_BYTES_MAX: usize = 1 << 20;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Counts {
    pub lines: u64,
    pub events: u64,
    pub settings: u64,
    pub first_long_line: Option<u64>,
    /// Whether a line has the level `ERROR`, whatever its message.
    pub has_errors: bool,
}

/// Reads one file.
#[derive(Default)]
pub(crate) struct Scanner {
    file: u32,
    counts: Counts,
    /// The start of a line that the previous chunk did not complete.
    partial: Vec<u8>,
    /// Whether the previous line ended with CR, so that an LF ends no further line.
    after_return: bool,
    /// The lines so far of a property that is continued with a backslash, and the first one's number.
    continued: Option<(Vec<u8>, u64)>,
    indented: IndentedRecord,
    candidates: Candidates,
    settings: Settings,
    traces: Traces,
}

impl Scanner {
    pub fn new(file: u32) -> Self {
        Self {
            file,
            ..Self::default()
        }
    }

    pub fn push(&mut self, mut bytes: &[u8], store: &mut Store) {
        while let Some(end) = memchr::memchr2(b'\n', b'\r', bytes) {
            let (line, rest) = bytes.split_at(end);
            let is_return = rest.starts_with(b"\r");
            if !self.partial.is_empty() {
                self.hold(line);
                self.flush(store);
            } else if !(line.is_empty() && self.after_return) {
                self.line(line, store);
            }
            self.after_return = is_return;
            bytes = rest.get(1..).unwrap_or_default();
        }
        self.hold(bytes);
    }

    pub fn finish(mut self, store: &mut Store) -> Counts {
        if !self.partial.is_empty() {
            self.flush(store);
        }
        self.indented.close(store);
        self.continue_property(b"");
        self.end_settings(store);
        self.counts
    }

    fn hold(&mut self, bytes: &[u8]) {
        extend_line(&mut self.partial, bytes);
    }

    fn flush(&mut self, store: &mut Store) {
        let line = mem::take(&mut self.partial);
        self.line(&line, store);
    }

    fn line(&mut self, line: &[u8], store: &mut Store) {
        self.counts.lines += 1;
        if line.len() > LINE_BYTES_MAX {
            self.counts.first_long_line.get_or_insert(self.counts.lines);
        }
        let line = line.get(..LINE_BYTES_MAX).unwrap_or(line);
        self.indented.follow(line, store);
        let is_continued = self.continue_property(line);
        if !self.candidates.find(line) {
            return;
        }
        // `from_utf8` is much faster than the lossy conversion on valid text.
        let text = str::from_utf8(line).map_or_else(|_| String::from_utf8_lossy(line), Into::into);
        let text = layout::plain(text.trim_start_matches('\u{feff}'));
        // The level is an anchor of the prefilter, so no such line is missed.
        self.counts.has_errors = self.counts.has_errors || text.contains("ERROR");
        if self.candidates.has_settings() && !is_continued {
            self.read_settings(&text, store);
        }
        if !is_json_list(&text) {
            return self.record(&text, store);
        }
        for record in text.split("},{").flat_map(|part| part.split("}, {")) {
            self.candidates.find(record.as_bytes());
            self.record(record, store);
        }
    }

    fn record(&mut self, text: &str, store: &mut Store) {
        let matched = self
            .candidates
            .patterns()
            .find_map(|pattern| Some((pattern, pattern.template.captures(text)?)));
        if store.first_trace.is_none() && self.candidates.has_trace() {
            // The pattern of a warning matches any message.
            let is_known = matched
                .as_ref()
                .is_some_and(|(pattern, _)| pattern.signal != Signal::Warning);
            let line = self.traces.follow(text, self.counts.lines, is_known);
            store.first_trace = line.map(|line| (self.file, line));
        }
        let Some((pattern, mut captures)) =
            matched.filter(|(pattern, _)| pattern.signal != Signal::Unrelated)
        else {
            return;
        };
        let program = layout::writer(text, pattern.program);
        layout::add_context(text, program, &mut captures);
        self.counts.events += 1;
        let event = Event {
            pattern,
            program,
            file: self.file,
            line: self.counts.lines,
            time: Timestamp::find(text),
            process: layout::process(text),
            values: captures
                .iter()
                .map(|&(field, value)| (field, value.into()))
                .collect(),
        };
        self.indented.add(event, store);
    }

    /// Joins the lines of a property that spans several, and tells whether this is one of them.
    fn continue_property(&mut self, line: &[u8]) -> bool {
        let start = line
            .strip_suffix(b"\\")
            .filter(|start| !start.ends_with(b"\\"));
        if self.continued.is_none() && (start.is_none() || line.starts_with(b"#")) {
            return false;
        }
        let (mut text, number) = self
            .continued
            .take()
            .unwrap_or((Vec::new(), self.counts.lines));
        extend_line(&mut text, start.unwrap_or(line).trim_ascii_start());
        if start.is_some() {
            self.continued = Some((text, number));
        } else {
            self.counts.settings +=
                u64::from(self.settings.read(&String::from_utf8_lossy(&text), number));
        }
        true
    }

    /// A JSON layout has a whole dump on one line.
    fn read_settings(&mut self, text: &str, store: &mut Store) {
        let has_header = text.contains(DUMP_HEADER);
        if has_header {
            self.end_settings(store);
            self.settings.is_dump = true;
        } else if !self.settings.is_dump && self.settings.is_ended_by(text) {
            self.end_settings(store);
        }
        for part in text.lines().take(if has_header { usize::MAX } else { 1 }) {
            self.counts.settings += u64::from(self.settings.read(part, self.counts.lines));
        }
    }

    fn end_settings(&mut self, store: &mut Store) {
        store.add_settings(Settings {
            file: self.file,
            ..mem::take(&mut self.settings)
        });
    }
}

/// Keeps one byte more than the limit, which shows that the line is too long.
fn extend_line(line: &mut Vec<u8>, bytes: &[u8]) {
    let room = (LINE_BYTES_MAX + 1).saturating_sub(line.len());
    line.extend_from_slice(bytes.get(..room).unwrap_or(bytes));
}

/// Whether the line is an export of many records: `[{...}]` or `{"events":[{...}]}`.
fn is_json_list(text: &str) -> bool {
    text.starts_with("[{") || (text.starts_with('{') && text.trim_end_matches('}').ends_with("}]"))
}
