//! The names of offsets files, and of those with kaas' secrets.
//!
//! Source: kaas-rs/kaas 44f5471 and kaas-rs/kaas-broker 1fff0b86, offset_store.rs.

use std::borrow::Cow;

use crate::protocol::event::{Event, EventKind};
use crate::protocol::version::{Behaviour, Version};

pub(super) const OFFSETS: &str = "__consumer_offsets";
/// The longest name of an offsets file in bytes, without `.json`. A write adds `.json.tmp`.
pub const NAME_MAX: usize = 255 - 9;
/// The files with credentials or access rules, which are never opened.
const SECRETS: [&str; 2] = ["credentials.json", "acls.json"];
/// `%` is first, because the others introduce one.
const ESCAPES: [(char, &str); 3] = [('%', "%25"), ('/', "%2F"), ('\0', "%00")];

impl Version {
    /// The name of a group's offsets file, without `.json`.
    #[must_use]
    pub fn file_stem(self, group: &str) -> Cow<'_, str> {
        let escapes = ESCAPES
            .into_iter()
            .filter(|(plain, _)| self.has(Behaviour::EscapesFileNames) && group.contains(*plain));
        escapes.fold(group.into(), |stem: Cow<'_, str>, (plain, escape)| {
            stem.replace(plain, escape).into()
        })
    }

    /// The path of a group's offsets file, or `None` if its name would contain `/` or NUL.
    #[must_use]
    pub fn offsets_path(self, group: &str) -> Option<String> {
        let stem = self.file_stem(group);
        (!stem.contains(['/', '\0'])).then(|| format!("{OFFSETS}/{stem}.json"))
    }

    /// Whether a group id names an offsets file on every volume. An unescaped `/` does so only if its directory exists.
    #[must_use]
    pub fn is_file_name(self, group: &str) -> bool {
        let stem = self.file_stem(group);
        stem.len() <= NAME_MAX && !stem.contains(['/', '\0'])
    }

    /// The group id of an offsets file. A `%` that begins no escape stays.
    #[must_use]
    pub fn offsets_group(self, path: &str) -> Option<Cow<'_, str>> {
        let stem = offsets_stem(path)?;
        let escapes = ESCAPES
            .into_iter()
            .rev()
            .filter(|(_, escape)| self.has(Behaviour::EscapesFileNames) && stem.contains(escape));
        Some(escapes.fold(stem.into(), |id: Cow<'_, str>, (plain, escape)| {
            id.replace(escape, &plain.to_string()).into()
        }))
    }
}

impl Event {
    /// The group whose offsets file the event writes or removes.
    #[must_use]
    pub fn offsets_file_group(&self) -> Option<&str> {
        let (EventKind::FileWritten { path } | EventKind::FileRemoved { path }) = &self.what else {
            return None;
        };
        let stem = offsets_stem(path)?;
        // Only the version says whether a `%` is an escape, so such an event names its group.
        let named = self.group.as_deref().filter(|_| stem.contains('%'));
        named.or(Some(stem))
    }
}

/// Like kaas' directory scan, it accepts names ending in `.json` and ignores subdirectories.
fn offsets_stem(path: &str) -> Option<&str> {
    let name = path.strip_prefix(OFFSETS)?.strip_prefix('/')?;
    name.strip_suffix(".json").filter(|stem| !stem.contains('/'))
}

/// Whether `path` is a credentials or ACL file, or a copy such as `credentials (1).json`. Such a
/// file is not opened even if the user names it explicitly.
#[must_use]
pub fn is_secret(path: &str) -> bool {
    let (parent, name) = path.rsplit_once('/').unwrap_or(("", path));
    let is_copy = |secret: &&str| {
        let stem = secret.strip_suffix(".json").unwrap_or(secret);
        name.split_at_checked(stem.len()).is_some_and(|(start, rest)| {
            start.eq_ignore_ascii_case(stem)
                && !rest.starts_with(|ch: char| ch.is_alphanumeric() || matches!(ch, '-' | '_'))
        })
    };
    // A consumer group may be named "credentials".
    let is_offsets_file = parent.split('/').any(|dir| dir == OFFSETS);
    !is_offsets_file && SECRETS.iter().any(is_copy)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_escaped_id_comes_back_from_its_file() {
        for (group, stem) in [
            ("orders", "orders"),
            ("../a\0", "..%2Fa%00"),
            ("a%2Fb", "a%252Fb"),
            ("%25/", "%2525%2F"),
        ] {
            let path = Version::V0_3_63.offsets_path(group).unwrap();
            assert_eq!(path, format!("__consumer_offsets/{stem}.json"));
            assert_eq!(Version::V0_3_63.offsets_group(&path).unwrap(), group);
            assert_eq!(Version::V0_3_7.offsets_group(&path).unwrap(), stem);
        }
        let path = "__consumer_offsets/5%2f%.json";
        assert_eq!(Version::V0_3_63.offsets_group(path).unwrap(), "5%2f%");
    }

    #[test]
    fn the_limit_counts_escaped_bytes() {
        assert!(Version::V0_3_63.is_file_name(&"/".repeat(82)));
        assert!(!Version::V0_3_63.is_file_name(&"%".repeat(83)));
        assert!(Version::V0_3_7.is_file_name(&"%".repeat(83)));
    }
}
