//! Splunk's CSV, whose rows span lines.

use super::records::Records;

pub(super) fn starts(content: &[u8]) -> bool {
    content.starts_with(b"\"_")
        && content.split(|byte| *byte == b',').any(|column| column == b"\"_raw\"")
}

#[derive(Default)]
pub(super) struct Csv {
    /// Whether a quoted cell is open.
    is_in_cell: bool,
}

impl Csv {
    pub fn feed(&mut self, bytes: &[u8], line: u64, records: &mut Records) {
        records.resume(line);
        records.append(bytes);
        self.is_in_cell ^= memchr::memchr_iter(b'"', bytes).count() % 2 == 1;
    }

    pub fn end_line(&self, records: &mut Records) {
        match self.is_in_cell {
            true => records.append(b"\n"),
            false => records.end(),
        }
    }
}
