//! Group ids that a user types or pastes.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::protocol::version::Version;

const SEPARATORS: [char; 6] = [',', ';', '\t', '，', '；', '、'];

/// Reads ids that are separated by line breaks, commas, semicolons or tabs. Spaces separate them too, if most lines have one.
///
/// Surrounding white space is dropped. JSON strings, on lines of their own or in an array, are exact.
#[must_use]
pub fn parse_group_ids(text: &str) -> Vec<Arc<str>> {
    let text = text.trim();
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    let spaced = lines.clone().filter(|line| line.contains(' ') && !line.starts_with('"'));
    let splits_words = 2 * spaced.count() > lines.count();
    let plain = |line: &str| {
        let ids = line.split(|c| SEPARATORS.contains(&c) || (splits_words && c == ' '));
        let ids = ids.map(str::trim).filter(|id| !id.is_empty());
        Vec::from_iter(ids.map(|id| serde_json::from_str(id).unwrap_or_else(|_| Arc::from(id))))
    };
    serde_json::from_str(text).unwrap_or_else(|_| {
        let of_line = |line| json_strings(line).unwrap_or_else(|| plain(line));
        text.lines().flat_map(of_line).collect()
    })
}

fn json_strings(line: &str) -> Option<Vec<Arc<str>>> {
    serde_json::from_str(&format!("[{}]", line.trim().trim_end_matches(','))).ok()
}

/// Writes one id per line, so that [`parse_group_ids`] reads the same ids.
#[must_use]
pub fn write_group_ids(ids: &[Arc<str>]) -> String {
    let line = |id: &Arc<str>| match parse_group_ids(id) == std::slice::from_ref(id) {
        true => id.to_string(),
        false => serde_json::Value::from(&**id).to_string(),
    };
    Vec::from_iter(ids.iter().map(line)).join("\n")
}

/// Group ids, split by whether they can be added.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NewGroupIds {
    /// The ids to add.
    pub new: Vec<Arc<str>>,
    /// The number of ids that exist already or are repeated.
    pub duplicates: usize,
    /// The ids for which kaas cannot store an offsets file.
    pub unstorable: Vec<Arc<str>>,
}

impl NewGroupIds {
    /// Splits `ids`. With `file_in`, a group will consist only of its offsets file in that release.
    #[must_use]
    pub fn of(ids: &[Arc<str>], exists: impl Fn(&str) -> bool, file_in: Option<Version>) -> Self {
        let mut split = Self::default();
        let mut seen = BTreeSet::new();
        for id in ids {
            if !seen.insert(id) || exists(id) {
                split.duplicates += 1;
            } else if file_in.is_some_and(|version| version.offsets_path(id).is_none()) {
                split.unstorable.push(id.clone());
            } else {
                split.new.push(id.clone());
            }
        }
        split
    }
}
