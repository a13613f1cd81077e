//! Decodes a snapshot of the `__cluster` directory as kaas would.
//!
//! Decoding never fails: a file that kaas rejects is kept with the error and its position.
//! `credentials.json` and `acls.json` are discarded unparsed. The layout is that of
//! kaas-rs/kaas 44f5471.

mod decode;
mod file;
mod gaps;
mod groups;
mod paths;
mod reader;
mod version;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::base::json::JsonError;
use orrery_model::base::messages::Locale;
use orrery_model::kaas::assignment::{Assignment, Decoder, JsonIndex};
use orrery_model::kaas::offsets::OffsetsFile;
use orrery_model::kaas::transaction_files::{
    Fences, Marker, ProducerIds, Slot, Transaction, places,
};
use orrery_model::protocol::version::Version;

pub use self::file::{File, FileKind, FileView, NOT_UTF8};
pub use self::gaps::Gap;
pub use self::reader::Reader;
pub use self::version::{RunningVersion, VersionSource};
use crate::Repair;
use crate::copy::{Extras, MANIFEST};

/// A decoded volume. Paths are relative to `__cluster`.
#[derive(Clone, Debug, Default)]
pub struct Volume {
    /// The prefix removed from the input paths, such as `""`, `__cluster` or `backup/__cluster`.
    pub root: String,
    /// The release of its brokers.
    pub version: RunningVersion,
    /// `assignment.json`; `None` if it is missing.
    pub assignment: Option<Content<AssignmentFile>>,
    /// Files and directories named `*.json` in `__consumer_offsets`, sorted by group id.
    pub groups: Vec<GroupFile>,
    /// Files named `*.json` below sub-directories of `__consumer_offsets`, sorted by group id.
    pub nested_groups: Vec<GroupFile>,
    /// Files that only an earlier release than that of the brokers reads, sorted by group id.
    pub hidden_groups: Vec<GroupFile>,
    /// Transaction slots, sorted by number. kaas reads those below its configured count.
    pub slots: Vec<SlotFile>,
    /// Producer id blocks, sorted by path.
    pub producer_ids: Vec<BrokerFile<ProducerIds>>,
    /// Producer fences, sorted by path; the broker is the writer.
    pub fences: Vec<BrokerFile<Fences>>,
    /// Markers, sorted by path; the broker is the one that should apply them.
    pub markers: Vec<BrokerFile<Marker>>,
    /// The acknowledgements of markers, sorted by transactional id. Like kaas, it skips those that it cannot decode.
    pub acks: Vec<Marker>,
    /// The brokers that acknowledge markers. `None` if the snapshot has no `marker_queue`.
    pub ackers: Option<BTreeSet<String>>,
    /// Everything else inside the known directories, sorted by path.
    pub strays: Vec<Stray>,
    /// Coordination directories that could not be listed completely, each with the reason (`None`:
    /// the path is a file). `__cluster` means the whole volume.
    pub unread: Vec<(String, Option<String>)>,
    /// Input paths outside the volume's root, and archives beside its files.
    pub outside: Vec<String>,
    /// Whether the copy consists of `assignment.json` alone.
    pub is_assignment_only: bool,
    /// Whether the copy has other directories of kaas, but no `__consumer_offsets`.
    pub lacks_offsets_folder: bool,
    /// Effects of copying that were undone.
    pub repairs: BTreeSet<Repair>,
    /// Modification time of `assignment.json` in Unix milliseconds, rounded down to a second.
    pub assignment_modified_ms: Option<i64>,
    /// The latest such time of any file that was read.
    pub newest_modified_ms: Option<i64>,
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
    /// Gives findings their line and column.
    pub json: Arc<JsonIndex>,
}

/// The offsets file of a consumer group.
#[derive(Clone, Debug, PartialEq)]
pub struct GroupFile {
    /// Group id: the name without `.json`, and without any escapes.
    pub group_id: String,
    /// Whether the name may be an escaped id, and neither the release nor a pin decides. It then stands for itself.
    pub is_ambiguous: bool,
    /// Relative path.
    pub path: String,
    /// Modification time in Unix milliseconds, rounded down to a second.
    pub modified_ms: Option<i64>,
    /// The load result.
    pub content: Content<OffsetsFile>,
}

/// A transaction state file, `txn_state/slot-N.json`.
#[derive(Clone, Debug, PartialEq)]
pub struct SlotFile {
    /// Slot number.
    pub slot: u32,
    /// Relative path.
    pub path: String,
    /// Modification time in Unix milliseconds, rounded down to a second.
    pub modified_ms: Option<i64>,
    /// The load result.
    pub content: Content<Slot>,
}

/// A file that belongs to one broker.
#[derive(Clone, Debug, PartialEq)]
pub struct BrokerFile<T> {
    /// The broker id in the path.
    pub broker: String,
    /// Relative path.
    pub path: String,
    /// Modification time in Unix milliseconds, rounded down to a second.
    pub modified_ms: Option<i64>,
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
    /// `NAME.json.bad`, a marker that its broker could not decode.
    SetAside,
    /// Any other name.
    Other,
}

impl Volume {
    /// The path of `assignment.json` among the files that were given.
    #[must_use]
    pub fn assignment_path(&self) -> String {
        Vec::from_iter(self.root.split_terminator('/').chain(["assignment.json"])).join("/")
    }

    /// Decodes a snapshot from files in any order. If a path occurs twice, the last file wins.
    #[must_use]
    pub fn read(files: Vec<File>) -> Self {
        Self::read_copy(files, Locale::English).0
    }

    /// Like [`Self::read`], with what the manifest says.
    #[must_use]
    pub fn read_copy(files: Vec<File>, locale: Locale) -> (Self, Extras) {
        let mut reader = Reader::of(files.iter().map(|file| file.path.as_str()));
        for file in files {
            reader.add(file);
        }
        reader.finish_copy(locale)
    }

    /// The texts that a simulation of this release reads, by path below `__cluster`, of the files it was read from.
    ///
    /// The volume's own release has the same groups as the analysis: each offsets file gets the name that it looks for.
    /// A file that cannot be read is invalid.
    #[must_use]
    pub fn texts(&self, files: &[File], version: Version) -> BTreeMap<String, String> {
        let entry = |file: &File| {
            let path = self
                .relative(&file.path)
                .filter(|path| super::policy::may_open(path) && *path != MANIFEST)?;
            Some((path.to_owned(), file.text.clone()?))
        };
        let mut texts = files.iter().filter_map(entry).into_map();
        let is_own = version == self.version.simulated();
        self.hidden_groups.iter().filter(|_| is_own).for_each(|file| _ = texts.remove(&file.path));
        let groups = self.groups.iter().filter_map(|file| {
            let path =
                if is_own { version.offsets_path(&file.group_id)? } else { file.path.clone() };
            Some((path, texts.remove(&file.path).unwrap_or_else(|| "unreadable".to_owned())))
        });
        let groups = Vec::from_iter(groups);
        texts.extend(groups);
        texts
    }

    /// The part of a file's path below `__cluster`.
    #[must_use]
    pub fn relative<'a>(&self, path: &'a str) -> Option<&'a str> {
        let path = path.trim_start_matches("./");
        match self.root.as_str() {
            "" => Some(path),
            root => path.strip_prefix(root)?.strip_prefix('/'),
        }
    }

    /// The assignment, if kaas accepts the file.
    #[must_use]
    pub fn accepted(&self) -> Option<&Arc<Assignment>> {
        match &self.assignment {
            Some(Content::Loaded(file)) => Some(&file.assignment),
            _ => None,
        }
    }

    /// Whether the group has an entry in the accepted assignment or an offsets file.
    #[must_use]
    pub fn knows_group(&self, group_id: &str) -> bool {
        let has_entry = self
            .accepted()
            .is_some_and(|assignment| assignment.entries_of(group_id).next().is_some());
        has_entry || self.file_of(group_id).is_some()
    }

    /// Whether any producer has a transactional id.
    #[must_use]
    pub fn has_transactions(&self) -> bool {
        let mut slots = self.slots.iter().filter_map(|file| file.content.loaded());
        slots.any(|slot| !slot.entries.is_empty())
    }

    /// The partitions of a prepared transaction whose markers no leader has acknowledged.
    pub fn owed<'t>(&self, id: &str, txn: &'t Transaction) -> Vec<(&'t str, i32)> {
        let first = self.acks.partition_point(|ack| *ack.transactional_id < *id);
        let acks = self.acks.iter().skip(first).take_while(|ack| ack.transactional_id == id);
        let done =
            acks.filter(|ack| txn.awaits(ack)).flat_map(|ack| places(&ack.partitions)).into_set();
        places(&txn.partitions).filter(|place| !done.contains(place)).collect()
    }

    /// Whether `__consumer_offsets` was listed completely.
    #[must_use]
    pub fn has_all_groups(&self) -> bool {
        let mut unread = self.unread.iter();
        !self.is_assignment_only
            && !unread
                .any(|(folder, _)| ["__cluster", "__consumer_offsets"].contains(&folder.as_str()))
    }

    /// Whether a group without an offsets file in this copy has none on the volume.
    pub fn has_all_offsets_files(&self) -> bool {
        let was_read = !matches!(self.assignment, Some(Content::Unreadable(_)));
        was_read && self.has_all_groups() && !self.lacks_offsets_folder
    }
}

impl AssignmentFile {
    pub fn parse(text: &str) -> Result<Self, JsonError> {
        Self::decode(Decoder::default(), text)
    }

    fn decode(decoder: Decoder, text: &str) -> Result<Self, JsonError> {
        let (assignment, json) = decoder.finish(text)?;
        Ok(Self { assignment: Arc::new(assignment), json: Arc::new(json) })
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

#[cfg(test)]
mod tests {
    use super::*;

    fn file(path: &str) -> File {
        File {
            path: path.to_owned(),
            kind: FileKind::File,
            text: Some("{}".to_owned()),
            problem: None,
            ..File::default()
        }
    }

    #[test]
    fn finds_the_root_at_any_depth() {
        let cases: [(&[&str], &str, &[&str]); 8] = [
            (&["assignment.json", "__consumer_offsets/g.json"], "", &[]),
            (
                &["__cluster/assignment.json", "__cluster/__consumer_offsets/g.json"],
                "__cluster",
                &[],
            ),
            (
                &["./backup/__cluster/__consumer_offsets/g.json", "backup/read.me"],
                "backup/__cluster",
                &["backup/read.me"],
            ),
            (&["data/assignment.json"], "data", &[]),
            (&["backup/txn_state/slot-0.json"], "backup", &[]),
            (
                &["old/assignment.json", "live/data/__cluster/txn_state/slot-0.json"],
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
                (root, outside.iter().map(|path| (*path).to_owned()).collect()),
                "{paths:?}"
            );
        }
    }

    #[test]
    fn classifies_files_by_name() {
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
        assert_eq!(slots, [7, 49, 50]);
        assert_eq!(brokers(&volume.producer_ids), ["kaas-0"]);
        assert_eq!(brokers(&volume.fences), ["kaas-1"]);
        assert_eq!(brokers(&volume.markers), ["kaas-2"]);
        let strays: Vec<_> =
            volume.strays.iter().map(|stray| (stray.path.as_str(), stray.kind)).collect();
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
            ]
        );
        assert!(volume.outside.is_empty());
    }

    #[test]
    fn knows_groups_by_their_offsets_file_at_any_depth() {
        let known = ["g", "team/app", "eu/team/app"];
        let files = known.map(|id| file(&format!("__consumer_offsets/{id}.json")));
        let volume = Volume::read(files.into());
        for id in known {
            assert!(volume.knows_group(id), "{id}");
        }
        for id in ["x", "team", "app", "team/other"] {
            assert!(!volume.knows_group(id), "{id}");
        }
    }

    fn ids(files: &[GroupFile]) -> Vec<&str> {
        files.iter().map(|file| file.group_id.as_str()).collect()
    }

    fn brokers<T>(files: &[BrokerFile<T>]) -> Vec<&str> {
        files.iter().map(|file| file.broker.as_str()).collect()
    }
}
