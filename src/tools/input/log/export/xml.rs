//! Splunk's XML, which has a record in each `<result>`.

use super::records::Records;

pub(super) fn starts(content: &[u8]) -> bool {
    content.starts_with(b"<result ")
        || content.starts_with(b"<") && memchr::memmem::find(content, b"><result ").is_some()
}

pub(super) fn feed(text: &[u8], line: u64, records: &mut Records) {
    // Tag by tag, because the parts of a long line may end anywhere.
    for part in text.split_inclusive(|byte| *byte == b'>') {
        if records.open.is_empty() && part.trim_ascii().is_empty() {
            continue;
        }
        records.resume(line);
        records.append(part);
        let Some(record) = records.open.last_mut() else {
            continue;
        };
        record.weigh((memchr::memmem::find(part, b"_raw").is_some(), part.len()), line);
        if record.text.ends_with(b"</result>") {
            records.end_as(decode);
        }
    }
}

/// The text between the tags, one field to a line. Splunk puts `<sg>` around the words of the search.
pub(super) fn decode(xml: &str) -> String {
    let parts = xml.split('<').map(|part| match part.split_once('>') {
        Some(("/field", _)) => "\n",
        Some((_, text)) if text.trim().is_empty() && text != " " => "",
        Some((_, text)) => text,
        None => part,
    });
    let entities = [
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&quot;", "\""),
        ("&apos;", "'"),
        ("&#39;", "'"),
        ("&amp;", "&"),
    ];
    entities.iter().fold(parts.collect(), |text: String, (entity, mark)| text.replace(entity, mark))
}
