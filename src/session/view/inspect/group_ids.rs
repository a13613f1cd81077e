//! Group ids that a user types or pastes.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::kaas::cluster::offsets_path;

/// Reads one id per line, or a single line of ids separated by commas or spaces.
///
/// Surrounding white space is dropped. JSON strings, alone on a line or in an array, are exact.
#[must_use]
pub fn parse_group_ids(text: &str) -> Vec<Arc<str>> {
    let text = text.trim();
    if let Ok(ids) =
        serde_json::from_str(text).or_else(|_| serde_json::from_str(&format!("[{text}]")))
    {
        return ids;
    }
    let separators: &[char] = if text.contains('\n') {
        &['\n']
    } else {
        &[',', '，', ' ', '\t']
    };
    text.split(separators)
        .map(|id| id.trim().trim_end_matches(','))
        .filter(|id| !id.is_empty())
        .map(|id| serde_json::from_str(id).unwrap_or_else(|_| Arc::from(id)))
        .collect()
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
    /// Splits `ids`. With `needs_file`, a group will consist only of its offsets file.
    #[must_use]
    pub fn of(ids: &[Arc<str>], exists: impl Fn(&str) -> bool, needs_file: bool) -> Self {
        let mut split = Self::default();
        let mut seen = BTreeSet::new();
        for id in ids {
            if !seen.insert(id) || exists(id) {
                split.duplicates += 1;
            } else if needs_file && offsets_path(id).is_none() {
                split.unstorable.push(id.clone());
            } else {
                split.new.push(id.clone());
            }
        }
        split
    }
}
