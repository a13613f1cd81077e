//! A snapshot of the shared volume: what a `__cluster` directory holds, read as kaas reads it.
//!
//! Source: kaas-rs/kaas 44f5471, the layout of `__cluster`. Reading never fails: what kaas would
//! refuse is kept as refused, with the place, and [`report::analyze`] says what that means.
//! `credentials.json` and `acls.json` are dropped unread.

pub mod diff;
mod entries;
mod findings;
mod groups;

mod next;
pub mod report;
mod tally;

use std::collections::BTreeMap;
use std::sync::Arc;

pub use crate::input::policy::{LAYOUT, Layout, is_at_top, is_secret, may_open};
pub use findings::{Finding, Kind as FindingKind, Severity, kinds as finding_kinds, lint};
pub use next::next_recompute;
use serde::Serialize;

use crate::base::cast::{u32_of, usize_of};
use crate::base::json::{self, Json, JsonError};
use crate::base::messages::{Message, keys};
use crate::kaas::assignment::Assignment;
use crate::kaas::files::ASSIGNMENT;
use crate::kaas::offsets::OffsetsFile;
use crate::kaas::transaction_files::{Fences, Marker, ProducerIds, Slot};

/// A file or directory of a volume snapshot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct File {
    /// `/`-separated path, relative to the volume or to any directory above it.
    pub path: String,
    /// File or directory.
    pub kind: FileKind,
    /// The content; `None` for directories and for files that were not read.
    pub text: Option<String>,
    /// Why the file could not be read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
}

/// A borrowed [`File`].
#[derive(Clone, Copy, Debug)]
pub struct FileView<'a> {
    /// `/`-separated path.
    pub path: &'a str,
    /// File or directory.
    pub kind: FileKind,
    /// The content, if it was read.
    pub text: Option<&'a str>,
    /// Why the file could not be read.
    pub problem: Option<&'a str>,
}

/// The type of a directory entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum FileKind {
    /// A file.
    #[default]
    File,
    /// A directory. Browser folder pickers omit empty ones.
    Dir,
}

/// A decoded volume. Paths are relative to `__cluster`.
#[derive(Clone, Debug, Default)]
pub struct Volume {
    /// The prefix removed from the input paths, such as `""`, `__cluster` or `backup/__cluster`.
    pub root: String,
    /// `assignment.json`; `None` if it is missing.
    pub assignment: Option<Content<AssignmentFile>>,
    /// Files and directories named `*.json` in `__consumer_offsets`, sorted by group id.
    pub groups: Vec<GroupFile>,
    /// Files named `*.json` below sub-directories of `__consumer_offsets`, sorted by group id.
    pub nested_groups: Vec<GroupFile>,
    /// Transaction slots that kaas reads, sorted by number.
    pub slots: Vec<SlotFile>,
    /// Producer id blocks, sorted by path.
    pub producer_ids: Vec<OfBroker<ProducerIds>>,
    /// Producer fences, sorted by path; the broker is the writer.
    pub fences: Vec<OfBroker<Fences>>,
    /// Markers, sorted by path; the broker is the one that should apply them.
    pub markers: Vec<OfBroker<Marker>>,
    /// Everything else inside the known directories, sorted by path.
    pub strays: Vec<Stray>,
    /// Coordination directories that could not be listed completely, each with the reason (`None`:
    /// the path is a file). `__cluster` means the whole volume.
    pub unread: Vec<(String, Option<String>)>,
    /// Input paths outside the volume's root.
    pub outside: Vec<String>,
}

/// The result of loading a file as kaas would.
#[derive(Clone, Debug, PartialEq)]
pub enum Content<T> {
    /// The decoded value.
    Loaded(T),
    /// The file has zero length.
    Empty,
    /// kaas rejects the content.
    Refused(JsonError),
    /// This tool could not read the file, for the given reason.
    Unreadable(String),
    /// The path is a directory.
    Directory,
}

/// A decoded `assignment.json`.
#[derive(Clone, Debug, PartialEq)]
pub struct AssignmentFile {
    /// The assignment.
    pub assignment: Arc<Assignment>,
    /// The parsed JSON, which gives findings their line and column.
    pub json: Arc<Json>,
}

/// The offsets file of a consumer group.
#[derive(Clone, Debug, PartialEq)]
pub struct GroupFile {
    /// Group id: the name without `.json`.
    pub group_id: String,
    /// Relative path.
    pub path: String,
    /// The load result.
    pub content: Content<OffsetsFile>,
}

/// A transaction state file, `txn_state/slot-N.json`.
#[derive(Clone, Debug, PartialEq)]
pub struct SlotFile {
    /// Slot number, 0 to 49.
    pub slot: u32,
    /// Relative path.
    pub path: String,
    /// The load result.
    pub content: Content<Slot>,
}

/// A file that belongs to one broker.
#[derive(Clone, Debug, PartialEq)]
pub struct OfBroker<T> {
    /// The broker id in the path.
    pub broker: String,
    /// Relative path.
    pub path: String,
    /// The load result.
    pub content: Content<T>,
}

/// A file in a coordination directory that kaas never loads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stray {
    /// Relative path.
    pub path: String,
    /// Classification by name.
    pub kind: StrayKind,
    /// The content, if it was read.
    pub text: Option<String>,
    /// Why the file could not be read. If the name is not UTF-8, `path` only approximates it.
    pub problem: Option<String>,
}

/// Why a stray file exists, judged by its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StrayKind {
    /// `NAME.tmp`, left by an interrupted atomic write.
    Leftover,
    /// `.nfs…`, left when an open file is deleted on NFS.
    NfsTombstone,
    /// `txn_state/slot-X.json` where X is not a valid slot number.
    NoSlot,
    /// Any other name.
    Other,
}

impl File {
    /// Borrows the file.
    #[must_use]
    pub fn view(&self) -> FileView<'_> {
        FileView {
            path: &self.path,
            kind: self.kind,
            text: self.text.as_deref(),
            problem: self.problem.as_deref(),
        }
    }
}

impl FileView<'_> {
    fn to_file(self) -> File {
        File {
            path: self.path.to_owned(),
            kind: self.kind,
            text: self.text.map(str::to_owned),
            problem: self.problem.map(str::to_owned),
        }
    }
}

/// Builds a [`Volume`] one file at a time, so that a caller need not hold every text in memory and
/// can yield between files.
#[derive(Default)]
pub struct Reader {
    root: Vec<String>,
    volume: Volume,
    /// Every file except group offsets files, by relative path.
    others: BTreeMap<String, File>,
    entries: entries::Decoder,
    /// Why the input ended early, if it did.
    cut: Option<String>,
}

impl Reader {
    /// Creates a reader whose root is detected from `paths`. With no paths, files are taken as
    /// relative to `__cluster`.
    #[must_use]
    pub fn of<'a>(paths: impl Iterator<Item = &'a str>) -> Self {
        Self {
            root: find_root(paths),
            ..Self::default()
        }
    }

    /// Adds a file, in any order. If a path is added twice, the last file wins.
    pub fn take(&mut self, file: FileView<'_>) {
        let parts = components(file.path);
        let inside = parts.split_at_checked(self.root.len());
        let Some((_, relative)) = inside.filter(|(above, _)| *above == self.root) else {
            let is_above = self
                .root
                .get(..parts.len())
                .is_some_and(|above| above == parts);
            if !is_above {
                self.volume.outside.push(file.path.to_owned());
            }
            return;
        };
        let group_id = match relative {
            [] => {
                self.cut = file.problem.map(str::to_owned).or(self.cut.take());
                return;
            }
            ["__consumer_offsets", name] => name.strip_suffix(".json"),
            _ => None,
        };
        match group_id {
            Some(group_id) => self.volume.groups.push(group_file(group_id, file)),
            None => {
                self.others.insert(relative.join("/"), file.to_file());
            }
        }
    }

    /// Decodes the next batch of `assignment.json` entries and returns whether more remain. Call it
    /// after the last file.
    ///
    /// Optional: otherwise [`Self::finish`] decodes the file in one go.
    pub fn step(&mut self) -> bool {
        let file = self.others.get(ASSIGNMENT);
        let file = file.filter(|file| file.kind == FileKind::File);
        let text = file.and_then(|file| file.text.as_deref());
        text.is_some_and(|text| self.entries.step(text))
    }

    /// Decodes the remaining files and returns the volume.
    #[must_use]
    pub fn finish(mut self) -> Volume {
        let mut volume = self.volume;
        volume.root = self.root.join("/");
        if let Some(file) = self.entries.finish() {
            volume.assignment = Some(Content::Loaded(file));
            self.others.remove(ASSIGNMENT);
        }
        for (path, file) in self.others {
            volume.take(path, file);
        }
        if let Some(reason) = self.cut {
            // A missing assignment.json may be in the part that was not read.
            match volume.assignment {
                None => volume.assignment = Some(Content::Unreadable(reason)),
                Some(_) => volume.unread.push(("__cluster".to_owned(), Some(reason))),
            }
        }
        for files in [&mut volume.groups, &mut volume.nested_groups] {
            files.sort_by(|left, right| left.group_id.cmp(&right.group_id));
        }
        volume.groups.dedup_by(|next, kept| {
            let is_same = next.group_id == kept.group_id;
            if is_same {
                std::mem::swap(next, kept);
            }
            is_same
        });
        volume.slots.sort_by_key(|left| left.slot);
        volume
    }
}

impl Volume {
    /// Decodes a snapshot from files in any order. If a path occurs twice, the last file wins.
    #[must_use]
    pub fn read(files: Vec<File>) -> Self {
        let mut reader = Reader::of(files.iter().map(|file| file.path.as_str()));
        for file in &files {
            reader.take(file.view());
        }
        reader.finish()
    }

    /// The assignment, if kaas accepts the file.
    #[must_use]
    pub fn accepted(&self) -> Option<&Arc<Assignment>> {
        match &self.assignment {
            Some(Content::Loaded(file)) => Some(&file.assignment),
            _ => None,
        }
    }

    /// Whether `__consumer_offsets` was listed completely.
    pub(crate) fn has_all_groups(&self) -> bool {
        let mut unread = self.unread.iter();
        !unread.any(|(folder, _)| ["__cluster", "__consumer_offsets"].contains(&folder.as_str()))
    }

    /// The offsets file that a coordinator opens for this group. The id may contain slashes.
    #[must_use]
    pub fn file_of(&self, group_id: &str) -> Option<&GroupFile> {
        let at = self.place_of_file(group_id)?;
        self.files_like(group_id).get(usize_of(at))
    }

    /// The index of the group's file in [`Self::files_for`].
    fn place_of_file(&self, group_id: &str) -> Option<u32> {
        let files = self.files_like(group_id);
        let at = files.binary_search_by(|file| file.group_id.as_str().cmp(group_id));
        at.ok().map(u32_of)
    }

    /// The list that would hold the group's file: `nested_groups` if the id contains a slash,
    /// otherwise `groups`.
    fn files_like(&self, group_id: &str) -> &[GroupFile] {
        if group_id.contains('/') {
            &self.nested_groups
        } else {
            &self.groups
        }
    }

    fn take(&mut self, path: String, file: File) {
        let whole = path.clone();
        let names = components(&whole);
        let strays = &mut self.strays;
        match names.as_slice() {
            [ASSIGNMENT] => self.assignment = Some(content(file.view(), assignment_of)),
            ["assignment.json.tmp"] => strays.push(stray(path, file)),
            [folder] if LAYOUT.folders.contains(folder) => {
                let is_unread = file.kind == FileKind::File || file.problem.is_some();
                self.unread
                    .extend(is_unread.then_some((path, file.problem)));
            }
            ["__consumer_offsets", _] if file.kind == FileKind::Dir => {}
            ["__consumer_offsets", _] => strays.push(stray(path, file)),
            ["__consumer_offsets", nested @ ..] if file.kind == FileKind::File => {
                if let Some(group_id) = nested.join("/").strip_suffix(".json") {
                    self.nested_groups.push(group_file(group_id, file.view()));
                }
            }
            ["txn_state", name] => self.take_slot(name, path, file),
            ["producer_ids", name] => {
                let broker = name.strip_suffix(".json");
                let files = &mut self.producer_ids;
                take_of_broker(files, strays, broker, path, file, ProducerIds::parse);
            }
            ["producer_fences", name] => {
                let broker = between("from-", name, ".json");
                take_of_broker(&mut self.fences, strays, broker, path, file, Fences::parse);
            }
            ["marker_queue", inbox, name] => {
                let broker = inbox
                    .strip_prefix("to-")
                    .filter(|_| name.ends_with(".json"));
                take_of_broker(&mut self.markers, strays, broker, path, file, Marker::parse);
            }
            // Intermediate directories and other top-level files, including credentials and ACLs.
            _ => {}
        }
    }

    fn take_slot(&mut self, name: &str, path: String, file: File) {
        let number = between("slot-", name, ".json");
        let slot = number.and_then(|text| {
            text.parse::<u32>()
                .ok()
                .filter(|slot| slot.to_string() == text)
        });
        match slot {
            Some(slot) if slot < crate::kaas::routing::TXN_SLOTS.get() => {
                let content = content(file.view(), Slot::parse);
                self.slots.push(SlotFile {
                    slot,
                    path,
                    content,
                });
            }
            _ if number.is_some() => {
                self.strays.push(Stray {
                    path,
                    kind: StrayKind::NoSlot,
                    text: file.text,
                    problem: file.problem,
                });
            }
            _ => self.strays.push(stray(path, file)),
        }
    }
}

impl<T> Content<T> {
    /// The decoded value, if the file loaded.
    #[must_use]
    pub const fn loaded(&self) -> Option<&T> {
        match self {
            Self::Loaded(value) => Some(value),
            _ => None,
        }
    }
}

fn take_of_broker<T>(
    list: &mut Vec<OfBroker<T>>,
    strays: &mut Vec<Stray>,
    broker: Option<&str>,
    path: String,
    file: File,
    parse: impl Fn(&str) -> Result<T, JsonError>,
) {
    match broker {
        Some(broker) => list.push(OfBroker {
            broker: broker.to_owned(),
            content: content(file.view(), parse),
            path,
        }),
        None if file.kind == FileKind::Dir => {}
        None => strays.push(stray(path, file)),
    }
}

fn between<'a>(start: &str, name: &'a str, end: &str) -> Option<&'a str> {
    name.strip_prefix(start)?.strip_suffix(end)
}

fn content<T>(file: FileView<'_>, parse: impl Fn(&str) -> Result<T, JsonError>) -> Content<T> {
    match (file.kind, file.text) {
        (FileKind::Dir, _) => Content::Directory,
        (FileKind::File, Some("")) => Content::Empty,
        (FileKind::File, Some(text)) => match parse(text) {
            Ok(value) => Content::Loaded(value),
            Err(error) => Content::Refused(error),
        },
        (FileKind::File, None) if file.problem == Some(NOT_UTF8) => Content::Refused(JsonError {
            message: Message::new(keys::FILE_NOT_UTF8),
            path: "$".to_owned(),
            line: 0,
            column: 0,
        }),
        (FileKind::File, None) => {
            let without = || Message::new(keys::FILE_WITHOUT_TEXT).text();
            Content::Unreadable(file.problem.map_or_else(without, str::to_owned))
        }
    }
}

/// The [`File::problem`] code for content that is not UTF-8. Unlike other read failures, it means
/// that kaas rejects the file too. Never translate it.
pub const NOT_UTF8: &str = "not UTF-8";

fn group_file(group_id: &str, file: FileView<'_>) -> GroupFile {
    GroupFile {
        group_id: group_id.to_owned(),
        path: format!("__consumer_offsets/{group_id}.json"),
        content: content(file, OffsetsFile::parse),
    }
}

fn assignment_of(text: &str) -> Result<AssignmentFile, JsonError> {
    let json = json::parse_skipping(text)?;
    let assignment = Arc::new(Assignment::of(&json)?);
    Ok(AssignmentFile {
        assignment,
        json: Arc::new(json),
    })
}

fn stray(path: String, file: File) -> Stray {
    let name = path.rsplit('/').next().unwrap_or_default();
    let kind = if name.starts_with(".nfs") {
        StrayKind::NfsTombstone
    } else if name.ends_with(".tmp") {
        StrayKind::Leftover
    } else {
        StrayKind::Other
    };
    Stray {
        path,
        kind,
        text: file.text,
        problem: file.problem,
    }
}

/// Finds the volume's root: the parent of a top-level kaas file or directory. Prefers one named
/// `__cluster`, then the shallowest, then the first by name.
fn find_root<'a>(paths: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut best: Option<(bool, usize, Vec<&str>)> = None;
    for path in paths {
        let parts = components(path);
        for (depth, part) in parts.iter().enumerate() {
            let is_mark = is_at_top(part, depth + 1 == parts.len());
            let is_root = depth > 0 && parts.get(depth - 1) == Some(&"__cluster");
            if !is_mark && !is_root {
                continue;
            }
            let root: Vec<&str> = parts.iter().take(depth).copied().collect();
            let is_cluster = root.last() == Some(&"__cluster");
            let candidate = (!is_cluster, depth, root);
            if best.as_ref().is_none_or(|best| candidate < *best) {
                best = Some(candidate);
            }
            // Deeper components are inside this root.
            break;
        }
    }
    let (_, _, root) = best.unwrap_or_default();
    root.into_iter().map(str::to_owned).collect()
}

/// Splits a path, dropping empty and `.` components.
fn components(path: &str) -> Vec<&str> {
    path.split('/')
        .filter(|part| !part.is_empty() && *part != ".")
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(path: &str) -> File {
        File {
            path: path.to_owned(),
            kind: FileKind::File,
            text: Some("{}".to_owned()),
            problem: None,
        }
    }

    #[test]
    fn the_root_is_found_at_any_depth() {
        let cases: [(&[&str], &str, &[&str]); 8] = [
            (&["assignment.json", "__consumer_offsets/g.json"], "", &[]),
            (
                &[
                    "__cluster/assignment.json",
                    "__cluster/__consumer_offsets/g.json",
                ],
                "__cluster",
                &[],
            ),
            (
                &[
                    "./backup/__cluster/__consumer_offsets/g.json",
                    "backup/read.me",
                ],
                "backup/__cluster",
                &["backup/read.me"],
            ),
            (&["data/assignment.json"], "data", &[]),
            (&["backup/txn_state/slot-0.json"], "backup", &[]),
            (
                &[
                    "old/assignment.json",
                    "live/data/__cluster/txn_state/slot-0.json",
                ],
                "live/data/__cluster",
                &["old/assignment.json"],
            ),
            (&["__consumer_offsets/a/__consumer_offsets/g.json"], "", &[]),
            (&["notes.txt"], "", &[]),
        ];
        for (paths, root, outside) in cases {
            let volume = Volume::read(paths.iter().map(|path| file(path)).collect());
            assert_eq!(
                (volume.root.as_str(), volume.outside),
                (
                    root,
                    outside.iter().map(|path| (*path).to_owned()).collect()
                ),
                "{paths:?}"
            );
        }
    }

    #[test]
    fn files_are_told_apart_by_their_names() {
        let paths = [
            "assignment.json",
            "assignment.json.tmp",
            "credentials.json",
            "acls.json",
            "x.txt",
            "__consumer_offsets/g.json",
            "__consumer_offsets/.json",
            "__consumer_offsets/g.json.tmp",
            "__consumer_offsets/.nfs01",
            "__consumer_offsets/a/b.json",
            "__consumer_offsets/a/b.txt",
            "txn_state/slot-49.json",
            "txn_state/slot-7.json",
            "txn_state/slot-50.json",
            "txn_state/slot-07.json",
            "producer_ids/kaas-0.json",
            "producer_ids/read.me",
            "producer_fences/from-kaas-1.json",
            "producer_fences/kaas-1.json",
            "marker_queue/to-kaas-2/1-0.json",
            "marker_queue/to-kaas-2/1-0.json.tmp",
        ];
        let volume = Volume::read(paths.iter().rev().map(|path| file(path)).collect());
        assert_eq!(ids(&volume.groups), ["", "g"]);
        assert_eq!(ids(&volume.nested_groups), ["a/b"]);
        let slots: Vec<_> = volume.slots.iter().map(|slot| slot.slot).collect();
        assert_eq!(slots, [7, 49]);
        assert_eq!(brokers(&volume.producer_ids), ["kaas-0"]);
        assert_eq!(brokers(&volume.fences), ["kaas-1"]);
        assert_eq!(brokers(&volume.markers), ["kaas-2"]);
        let strays: Vec<_> = volume
            .strays
            .iter()
            .map(|stray| (stray.path.as_str(), stray.kind))
            .collect();
        assert_eq!(
            strays,
            [
                ("__consumer_offsets/.nfs01", StrayKind::NfsTombstone),
                ("__consumer_offsets/g.json.tmp", StrayKind::Leftover),
                ("assignment.json.tmp", StrayKind::Leftover),
                ("marker_queue/to-kaas-2/1-0.json.tmp", StrayKind::Leftover),
                ("producer_fences/kaas-1.json", StrayKind::Other),
                ("producer_ids/read.me", StrayKind::Other),
                ("txn_state/slot-07.json", StrayKind::NoSlot),
                ("txn_state/slot-50.json", StrayKind::NoSlot),
            ]
        );
        assert!(volume.outside.is_empty());
    }

    fn ids(files: &[GroupFile]) -> Vec<&str> {
        files.iter().map(|file| file.group_id.as_str()).collect()
    }

    fn brokers<T>(files: &[OfBroker<T>]) -> Vec<&str> {
        files.iter().map(|file| file.broker.as_str()).collect()
    }
}
