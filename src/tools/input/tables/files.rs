//! Decides which files belong to a set of tables.

use std::collections::BTreeSet;

use orrery_measure::answer::Source;
use orrery_model::kaas::file_names::is_secret;

use super::QuorumFailure;
use super::interruption::is_only_interruption;
use super::lines::{is_group_list, is_table, time};
use crate::copy::{Manifest, is_manifest, plain_name};
use crate::text::is_notice;

/// The part of a copy that lists all consumer groups.
pub(super) const LIST: &str = "list.txt";
/// The parts that describe all topics, and all consumer groups.
pub(crate) const TOPICS: &str = "topic.txt";
pub(crate) const GROUPS: &str = "groups.txt";
pub(super) const QUORUM: &str = "quorum.txt";
pub(super) const LOG_STARTS: &str = "log-start.txt";
const PARTS: [&str; 10] = [
    LOG_STARTS,
    TOPICS,
    QUORUM,
    LIST,
    GROUPS,
    "state.txt",
    "under-replicated.txt",
    "all-groups.txt",
    "streams.txt",
    "streams-state.txt",
];
const ENDINGS: [&str; 5] = ["txt", "out", "log", "md", "tsv"];
const WORDS: [&str; 11] = [
    "topic",
    "group",
    "list",
    "state",
    "offset",
    "member",
    "lag",
    "describe",
    "stream",
    "replicated",
    "quorum",
];

/// Whether a file in a folder is opened in search of tables. Keys and tokens often have no ending,
/// so such a file must be named like a table.
#[must_use]
pub fn may_hold_tables(name: &str) -> bool {
    let is_text = match plain_name(name).rsplit_once('.') {
        Some((_, ending)) => ENDINGS.contains(&&*ending.to_lowercase()) || is_manifest(name),
        None => is_table_name(name),
    };
    is_text && !name.starts_with('.') && !is_secret(name)
}

/// Whether the last word of the name says what a table lists, as in `consumer-groups-2.txt`.
#[must_use]
pub fn is_table_name(path: &str) -> bool {
    let name = plain_name(path).to_lowercase();
    let mut words = name.rsplit(|ch: char| !ch.is_alphabetic());
    let last = words.find(|word| !word.is_empty() && !ENDINGS.contains(word));
    last.is_some_and(|word| WORDS.contains(&word.trim_end_matches('s')))
}

/// Whether a file is read with the tables. Beside a manifest, a part counts whatever it contains.
#[must_use]
pub fn belongs_to_tables(path: &str, text: &str, has_manifest: bool) -> bool {
    if is_manifest(path) {
        return !Manifest::parse(text)
            .is_ok_and(|manifest| matches!(manifest.source, Source::Kaas { .. }));
    }
    has_manifest && is_part(path)
        || plain_name(path) == LOG_STARTS
        || is_table(text)
        || is_group_list(path, text)
        || is_only_interruption(text)
        || saved_quorum_failure(path, text).is_some()
        || lists_under_replicated(path, text) && is_blank(text)
}

/// Whether the tables of a folder and of its subfolders are one set. A manifest or a repeated name shows another snapshot.
#[must_use]
pub fn is_one_set<'a>(paths: impl IntoIterator<Item = &'a str>) -> bool {
    let mut names = BTreeSet::new();
    (paths.into_iter()).all(|path| !is_manifest(path) && names.insert(plain_name(path)))
}

/// Whether `kaas-orrery copy` gives a tool's output this name.
#[must_use]
pub fn is_part(path: &str) -> bool {
    PARTS.contains(&plain_name(path))
}

/// `--under-replicated-partitions` prints no header and often nothing, so the name must tell.
pub(super) fn lists_under_replicated(path: &str, text: &str) -> bool {
    let name = plain_name(path).to_lowercase().replace(['-', '_', ' '], "");
    name.contains("underreplicated") && !text.contains("PartitionCount")
}

/// The error of `kafka-metadata-quorum`, if it was saved in place of the table.
pub(super) fn saved_quorum_failure(
    path: &str,
    text: &str,
) -> Option<(&'static str, QuorumFailure)> {
    let is_named = plain_name(path).to_lowercase().contains("quorum");
    is_named.then(|| QuorumFailure::find(text))?
}

/// Whether the text has at most a time and kubectl's notices.
pub(super) fn is_blank(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim);
    lines.all(|line| line.is_empty() || is_notice(line.as_bytes()) || time(line).is_some())
}
