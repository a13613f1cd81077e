//! Detects what a file or pasted text contains.

use crate::base::json::{self, Json};
use crate::input::policy::{ROOT_DIR, is_at_top};
use crate::input::volume::File;
use crate::kaas::files::ASSIGNMENT;

/// The format of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// A scenario file.
    Scenario,
    /// `assignment.json`.
    Assignment,
    /// The offsets file of a group.
    Offsets,
    /// None of these.
    Unknown,
}

impl Format {
    /// Detects the format from field names. Malformed JSON is classified too, so that the reader of
    /// its format can report where it is broken.
    #[must_use]
    pub fn of(text: &str) -> Self {
        let json = json::parse(text).ok();
        let has = |name: &str| match &json {
            Some(json) => json.get(name).is_some(),
            None => text.contains(&format!("\"{name}\"")),
        };
        if has("scenario") {
            Self::Scenario
        } else if ["assignmentVersion", "consumerGroups"].into_iter().any(has) {
            Self::Assignment
        } else if has("offsets") || json.as_ref().is_some_and(is_legacy_offsets) {
            Self::Offsets
        } else {
            Self::Unknown
        }
    }

    /// The path that a file of this format has in a volume, if any.
    #[must_use]
    pub fn volume_path(self, file_name: &str) -> Option<String> {
        match self {
            Self::Assignment => Some(ASSIGNMENT.to_owned()),
            Self::Offsets => Some(format!("__consumer_offsets/{file_name}")),
            Self::Scenario | Self::Unknown => None,
        }
    }
}

/// Whether the text is well-formed JSON with a `scenario` field. Unlike [`Format::of`], this never
/// matches an archive that contains a scenario.
#[must_use]
pub fn is_scenario(text: &str) -> bool {
    json::parse_skipping(text).is_ok_and(|json| json.get("scenario").is_some())
}

/// Whether the name is that of an archive. Unsupported formats match too, so that the archive reader
/// reports them.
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

/// `{"topic/0":5}`, as old kaas releases wrote offsets.
fn is_legacy_offsets(json: &Json) -> bool {
    let members = json.as_object().unwrap_or_default();
    let is_offset = |member: &json::Member| {
        member.key.contains('/') && member.value.as_integer::<i64>().is_some()
    };
    !members.is_empty() && members.iter().all(is_offset)
}

const ARCHIVE_SUFFIXES: &[&str] = &[
    ".tar", ".tar.gz", ".tgz", ".zip", ".tar.zst", ".tar.xz", ".tar.bz2", ".7z", ".rar",
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::input::volume::FileKind;

    fn file(path: String, content: Result<String, String>) -> File {
        File {
            path,
            kind: FileKind::File,
            text: content.clone().ok(),
            problem: content.err(),
        }
    }

    #[test]
    fn is_scenario_requires_complete_json_with_a_top_level_field() {
        assert!(is_scenario(r#"{"scenario":2}"#));
        for text in [
            r#"{"scenario":1,"#,
            r#"{"a":{"scenario":1}}"#,
            r#"["scenario"]"#,
            "null",
        ] {
            assert!(!is_scenario(text), "{text}");
        }
    }

    #[test]
    fn detects_the_format_from_the_content() {
        let cases = [
            (r#"{"scenario":1,"steps":[]}"#, Format::Scenario),
            (
                r#"{"assignmentVersion":3,"brokers":[]}"#,
                Format::Assignment,
            ),
            (
                r#"{"controllerEpoch":1,"consumerGroups":[{"gro"#,
                Format::Assignment,
            ),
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
        assert!(may_belong_to_volume(&file(
            "backup".to_owned(),
            Err("denied".to_owned())
        )));
    }

    #[test]
    fn loose_files_get_their_volume_path() {
        let cases = [
            (
                "assignment (1).json",
                r#"{"assignmentVersion":3}"#,
                "assignment.json",
            ),
            (
                "orders.json",
                r#"{"offsets":{}}"#,
                "__consumer_offsets/orders.json",
            ),
            ("x/orders.json", r#"{"offsets":{}}"#, "x/orders.json"),
            ("notes.txt", "hello", "notes.txt"),
        ];
        for (path, text, expected) in cases {
            let placed = with_volume_path(file(path.to_owned(), Ok(text.to_owned())));
            assert_eq!(placed.path, expected);
        }
    }
}
