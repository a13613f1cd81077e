//! Maps the name of an archive entry to a volume and a path within it.

use std::fmt::Write as _;

use orrery_model::base::cast::u64_of;

use super::Problem;
use crate::policy::{PATH_BYTES_MAX, ROOT_DIR, is_at_top};

/// The position of an archive entry in a volume.
pub struct EntryLocation {
    /// The volume's root directory in the archive.
    pub root: String,
    /// Whether the root is named `__cluster`. Other roots are used only if the archive has no such
    /// directory.
    pub is_cluster: bool,
    /// Path relative to the root; empty for the root itself.
    pub path: String,
    /// Whether the name is absolute or has a `..` component.
    pub is_unsafe: bool,
    /// Why the name is unsafe or invalid.
    pub problem: Option<Problem>,
}

impl EntryLocation {
    /// Returns `None` for entries outside any volume and for files unrelated to coordination, such
    /// as credentials.
    pub fn of(name: &[u8]) -> Option<Self> {
        let is_absolute = matches!(name, [b'/', ..] | [_, b':', b'/', ..]);
        let mut problem = is_absolute.then_some(Problem::Absolute);
        let short = name.get(..PATH_BYTES_MAX).unwrap_or(name);
        let mut parts = Vec::new();
        for part in short.split(|byte| *byte == b'/') {
            match str::from_utf8(part) {
                Ok("" | ".") => {}
                Ok("..") => {
                    problem = Some(Problem::LeadsOut);
                    parts.push("..".to_owned());
                }
                Ok(part) => parts.push(part.to_owned()),
                Err(_) => {
                    problem = Some(Problem::Name);
                    parts.push(lossy_with_hex(part));
                }
            }
        }
        if name.len() > PATH_BYTES_MAX {
            problem = Some(Problem::LongName { limit: u64_of(PATH_BYTES_MAX) });
        }
        // The macOS Finder stores extended attributes in this parallel tree.
        if parts.first().is_some_and(|part| part == "__MACOSX") {
            return None;
        }
        let (depth, is_cluster) = parts.iter().enumerate().find_map(|(at, part)| {
            if part == ROOT_DIR {
                return Some((at + 1, true));
            }
            is_at_top(part, at + 1 == parts.len()).then_some((at, false))
        })?;
        let (root, inside) = parts.split_at_checked(depth)?;
        let belongs = |(top, below): (&String, &[String])| is_at_top(top, below.is_empty());
        let root: Vec<&str> =
            root.iter().map(String::as_str).filter(|part| *part != "..").collect();
        inside.split_first().is_none_or(belongs).then(|| Self {
            root: root.join("/"),
            is_cluster,
            path: inside.join("/"),
            is_unsafe: is_absolute || parts.iter().any(|part| part == ".."),
            problem,
        })
    }
}

/// Renders a name that is not UTF-8. The hex bytes keep distinct names distinct.
fn lossy_with_hex(name: &[u8]) -> String {
    let mut shown = String::from_utf8_lossy(name).into_owned();
    shown.push_str(" (");
    for byte in name {
        // Writing to a string never fails.
        let _ = write!(shown, "{byte:02x}");
    }
    shown.push(')');
    shown
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn locates_the_volume_at_any_depth() {
        let cluster = |root, path| Some((root, true, path));
        let other = |root, path| Some((root, false, path));
        let cases = [
            ("__cluster", cluster("__cluster", "")),
            ("./__cluster/assignment.json", cluster("__cluster", "assignment.json")),
            (
                "data/__cluster/txn_state/slot-1.json",
                cluster("data/__cluster", "txn_state/slot-1.json"),
            ),
            ("./assignment.json", other("", "assignment.json")),
            ("old//__consumer_offsets/a/b.json", other("old", "__consumer_offsets/a/b.json")),
            (
                "__consumer_offsets/__cluster/x.json",
                other("", "__consumer_offsets/__cluster/x.json"),
            ),
            (
                "__cluster/__consumer_offsets/credentials.json",
                cluster("__cluster", "__consumer_offsets/credentials.json"),
            ),
            ("__cluster/credentials.json", None),
            ("__cluster/acls.json", None),
            ("__cluster/notes/assignment.json", None),
            ("__cluster/assignment.json/x", None),
            ("data/orders-0/00000000000000000000.log", None),
            ("__MACOSX/__cluster/._assignment.json", None),
            ("", None),
            ("/", None),
        ];
        for (name, expected) in cases {
            let location = EntryLocation::of(name.as_bytes());
            let actual = location.as_ref().map(|location| {
                (location.root.as_str(), location.is_cluster, location.path.as_str())
            });
            assert_eq!(actual, expected, "{name}");
        }
    }

    #[test]
    fn rejects_unsafe_names() {
        let long = format!("__cluster/__consumer_offsets/{}.json", "x".repeat(PATH_BYTES_MAX));
        let limit = u64_of(PATH_BYTES_MAX);
        let names: [(&[u8], Problem); 5] = [
            (b"/data/__cluster/assignment.json", Problem::Absolute),
            (b"__cluster/__consumer_offsets/../../../etc/passwd", Problem::LeadsOut),
            (b"../__cluster/assignment.json", Problem::LeadsOut),
            (b"__cluster/__consumer_offsets/caf\xe9.json", Problem::Name),
            (long.as_bytes(), Problem::LongName { limit }),
        ];
        for (name, problem) in names {
            assert_eq!(EntryLocation::of(name).unwrap().problem, Some(problem));
        }
    }
}
