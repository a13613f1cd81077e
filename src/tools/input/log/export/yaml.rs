//! The YAML of `gcloud logging read`.

use super::records::{MESSAGE_KEYS, Records};
use crate::log::scan::extend_line;

pub(super) fn starts(content: &[u8]) -> bool {
    content.starts_with(b"insertId: ")
}

/// YAML folds a long text at spaces.
pub(super) fn feed(text: &[u8], line: u64, records: &mut Records) {
    records.resume(line);
    let key = text.split(|byte| *byte == b':').next().unwrap_or_default();
    if let Some(record) = records.open.last_mut() {
        record.weigh((MESSAGE_KEYS.contains(&key), text.len()), line);
        let is_cut = record.text.pop_if(|last| *last == b'\\').is_some();
        if !is_cut {
            extend_line(&mut record.text, if is_key(text) { b"\n" } else { b" " });
        }
        extend_line(&mut record.text, text.strip_prefix(b"\\").filter(|_| is_cut).unwrap_or(text));
    }
}

pub(super) fn decode(yaml: &str) -> String {
    yaml.replace("''", "'")
}

pub(super) fn is_key(line: &[u8]) -> bool {
    const KEYS: [&[u8]; 12] = [
        b"jsonPayload",
        b"labels",
        b"logName",
        b"operation",
        b"receiveTimestamp",
        b"resource",
        b"severity",
        b"sourceLocation",
        b"spanId",
        b"textPayload",
        b"timestamp",
        b"trace",
    ];
    line.split(|byte| *byte == b':').next().is_some_and(|key| KEYS.contains(&key))
}
