//! The records that an export has begun and ended.

use crate::log::scan::extend_line;

/// The keys under which loggers and services store the message.
pub(super) const MESSAGE_KEYS: [&[u8]; 7] =
    [b"message", b"@message", b"msg", b"line", b"log", b"textPayload", b"_raw"];

#[derive(Default)]
pub(in crate::log) struct Record {
    pub text: Vec<u8>,
    /// The line of its message, or else of its longest part.
    pub line: u64,
    /// Of the part at `line`: whether it is the message, and its length.
    pub(super) weight: (bool, usize),
}

#[derive(Default)]
pub(super) struct Records {
    /// Outermost first.
    pub open: Vec<Record>,
    pub ended: Vec<Record>,
}

impl Records {
    pub fn begin(&mut self, line: u64) {
        self.open.push(Record { line, ..Record::default() });
    }

    /// Begins a record unless one is open.
    pub fn resume(&mut self, line: u64) {
        if self.open.is_empty() {
            self.begin(line);
        }
    }

    pub fn append(&mut self, bytes: &[u8]) {
        if let Some(record) = self.open.last_mut() {
            extend_line(&mut record.text, bytes);
        }
    }

    pub fn end(&mut self) {
        self.ended.extend(self.open.pop());
    }

    /// Ends the innermost record, and rewrites its text.
    pub fn end_as(&mut self, decode: fn(&str) -> String) {
        if let Some(record) = self.open.last_mut() {
            record.text = decode(&String::from_utf8_lossy(&record.text)).into();
        }
        self.end();
    }
}

impl Record {
    pub(super) fn weigh(&mut self, weight: (bool, usize), line: u64) {
        if weight > self.weight {
            (self.weight, self.line) = (weight, line);
        }
    }
}
