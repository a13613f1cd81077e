//! Detects what a file or pasted text contains.

use std::fmt;

pub use orrery_model::base::names::is_file_name_of;
use orrery_model::kaas::assignment::Assignment;
use orrery_model::kaas::files::ASSIGNMENT;
use orrery_model::kaas::offsets::parse_key;
use serde::de::{Deserializer as _, IgnoredAny, MapAccess, Visitor};

use crate::log::is_diagnosable;
use crate::policy::{ROOT_DIR, is_at_top};
use crate::tables::is_table;
use crate::volume::File;

/// The format of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// A scenario file.
    Scenario,
    /// `assignment.json`.
    Assignment,
    /// The offsets file of a group.
    Offsets,
    /// Output of Apache Kafka's admin tools.
    KafkaTables,
    /// The log of a broker or client.
    Log,
    /// None of these.
    Unknown,
}

impl Format {
    /// Detects the format from field names. Malformed JSON is classified too, so that the reader of
    /// its format can report where it is broken.
    #[must_use]
    pub fn of(text: &str) -> Self {
        let mut keys = KeyScan::default();
        let scanned = serde_json::Deserializer::from_str(text).deserialize_map(&mut keys);
        if let Some(format) = keys.format {
            return format;
        }
        if is_table(text) {
            return Self::KafkaTables;
        }
        if is_log(text) || is_diagnosable(text) {
            return Self::Log;
        }
        let mentioned = || MARKS.into_iter().find(|(key, _)| text.contains(key));
        match (scanned, text.trim_start_matches('\u{feff}').trim_start().bytes().next()) {
            // `{"topic/0":5}`, as old kaas releases wrote offsets.
            (Ok(()), _) if keys.count > 0 && keys.count == keys.partitions => Self::Offsets,
            (Err(_), Some(b'{')) => mentioned().map_or(Self::Unknown, |(_, format)| format),
            (_, Some(b'[')) if Assignment::parse(text).is_ok() => Self::Assignment,
            _ => Self::Unknown,
        }
    }

    /// The format that the top-level keys of a JSON object show, whatever follows them.
    pub(crate) fn by_keys(text: &str) -> Option<Self> {
        let mut keys = KeyScan::default();
        // The scan stops at the first such key, which the parser reports as an error.
        _ = serde_json::Deserializer::from_str(text).deserialize_map(&mut keys);
        keys.format
    }

    /// The path that a file of this format has in a volume, if any.
    #[must_use]
    pub fn volume_path(self, file_name: &str) -> Option<String> {
        match self {
            Self::Assignment => Some(ASSIGNMENT.to_owned()),
            Self::Offsets => Some(format!("__consumer_offsets/{file_name}")),
            Self::Scenario | Self::KafkaTables | Self::Log | Self::Unknown => None,
        }
    }
}

/// Whether the name is that of an archive. It only selects the error for other content.
#[must_use]
pub fn is_archive_name(name: &str) -> bool {
    let name = name.to_lowercase();
    ARCHIVE_SUFFIXES.iter().any(|suffix| name.ends_with(suffix))
}

/// Gives a file that was opened without its directory the path that its content has in a volume.
#[must_use]
pub fn with_volume_path(mut file: File) -> File {
    if !file.path.contains('/')
        && file.path != ASSIGNMENT
        && let Some(text) = &file.text
        && let Some(path) = Format::of(text).volume_path(&file.path)
    {
        file.path = path;
    }
    file
}

/// Whether the file has a path that kaas uses, or is unreadable and so cannot be ruled out.
#[must_use]
pub fn may_belong_to_volume(file: &File) -> bool {
    let mut parts = file.path.split('/').rev().enumerate();
    file.problem.is_some()
        || parts.any(|(from_end, part)| part == ROOT_DIR || is_at_top(part, from_end == 0))
}

/// Whether one of the first lines has a log level and a time.
#[must_use]
pub fn is_log(text: &str) -> bool {
    text.lines().take(LOG_LINES_CHECKED).any(|line| {
        let mut words = line.split(|ch: char| !ch.is_ascii_uppercase());
        line.contains(':')
            && words.any(|word| ["TRACE", "DEBUG", "INFO", "WARN", "ERROR"].contains(&word))
    })
}

/// Reads the top-level keys of an object until one decides its format.
#[derive(Default)]
struct KeyScan {
    format: Option<Format>,
    count: usize,
    /// Keys of the form `topic/partition`.
    partitions: usize,
}

impl<'de> Visitor<'de> for &mut KeyScan {
    type Value = ();

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        while let Some(key) = map.next_key::<String>()? {
            self.format =
                MARKS.into_iter().find_map(|(mark, format)| (mark == key).then_some(format));
            if self.format.is_some() {
                break;
            }
            self.count += 1;
            self.partitions += usize::from(parse_key(&key).is_some());
            map.next_value::<IgnoredAny>()?;
        }
        Ok(())
    }
}

/// Top-level keys that only one format has.
const MARKS: [(&str, Format); 5] = [
    ("scenario", Format::Scenario),
    ("controllerEpoch", Format::Assignment),
    ("assignmentVersion", Format::Assignment),
    ("consumerGroups", Format::Assignment),
    ("offsets", Format::Offsets),
];
const LOG_LINES_CHECKED: usize = 20;
const ARCHIVE_SUFFIXES: &[&str] = &[
    ".tar", ".tar.gz", ".tgz", ".tzst", ".txz", ".tbz2", ".zip", ".tar.zst", ".tar.xz", ".tar.bz2",
    ".7z", ".rar",
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::volume::FileKind;

    fn file(path: String, content: Result<String, String>) -> File {
        File {
            path,
            kind: FileKind::File,
            text: content.clone().ok(),
            problem: content.err(),
            ..File::default()
        }
    }

    #[test]
    fn detects_the_format_from_the_content() {
        let cases = [
            (r#"{"scenario":1,"steps":[]}"#, Format::Scenario),
            (r#"{"assignmentVersion":3,"brokers":[]}"#, Format::Assignment),
            (r#"{"controllerEpoch":1,"consumerGroups":[{"gro"#, Format::Assignment),
            (r#"{"offsets":{"t/0":5}}"#, Format::Offsets),
            (r#"{"t/0":5,"t/1":6}"#, Format::Offsets),
            (r#"{"offsets":{"t/0""#, Format::Offsets),
            (r#"{"t":5}"#, Format::Unknown),
            ("{}", Format::Unknown),
            ("see you at 5", Format::Unknown),
        ];
        for (text, kind) in cases {
            assert_eq!(Format::of(text), kind, "{text}");
        }
    }

    #[test]
    fn known_paths_and_unreadable_files_may_belong_to_a_volume() {
        let cases = [
            ("backup/__cluster", true),
            ("backup/txn_state", true),
            ("backup/assignment.json", true),
            ("__consumer_offsets/orders.json", true),
            ("backup", false),
            ("photos/2024/assignment.json.png", false),
        ];
        for (path, expected) in cases {
            let found = file(path.to_owned(), Ok(String::new()));
            assert_eq!(may_belong_to_volume(&found), expected, "{path}");
        }
        assert!(may_belong_to_volume(&file("backup".to_owned(), Err("denied".to_owned()))));
    }

    #[test]
    fn loose_files_get_their_volume_path() {
        let cases = [
            ("assignment (1).json", r#"{"assignmentVersion":3}"#, "assignment.json"),
            ("orders.json", r#"{"offsets":{}}"#, "__consumer_offsets/orders.json"),
            ("x/orders.json", r#"{"offsets":{}}"#, "x/orders.json"),
            ("notes.txt", "hello", "notes.txt"),
        ];
        for (path, text, expected) in cases {
            let placed = with_volume_path(file(path.to_owned(), Ok(text.to_owned())));
            assert_eq!(placed.path, expected);
        }
    }
}
