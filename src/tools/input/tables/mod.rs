//! Reads the output of `kafka-topics --describe` and of `kafka-consumer-groups --list` and
//! `--describe`, which together are Apache Kafka's counterpart of a volume, and that of `rpk group`
//! and `kcat -L`.
//!
//! ```
//! use orrery_input::tables::Tables;
//!
//! let text = "GROUP   COORDINATOR (ID)   ASSIGNMENT-STRATEGY  STATE   #MEMBERS\n\
//!             orders  kafka-2:9092  (2)  range                Stable  3";
//! let tables = Tables::read([("state.txt", text)]).unwrap();
//! assert_eq!(tables.coordinator("orders"), Some(2));
//! ```

mod columns;
mod date;
mod files;
mod group;
mod header;
mod hosts;
mod interruption;
mod kcat;
mod lines;
mod log_starts;
mod output;
mod pasted;
mod quorum;
mod reader;
mod redact;
mod rpk;
mod topic;

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::sync::Arc;

use orrery_measure::arguments::{ArgumentError, Problem};
use orrery_model::base::cast::usize_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::json::Pos;
use orrery_model::base::messages::Message;
use orrery_model::protocol::api::offsets_topic::{
    OFFSETS_PARTITIONS, OFFSETS_TOPIC, partition_for,
};

pub(crate) use self::files::{GROUPS, TOPICS};
pub use self::files::{belongs_to_tables, is_one_set, is_part, is_table_name, may_hold_tables};
pub use self::group::{Group, Member, Offset};
pub(crate) use self::hosts::HostMasks;
pub(crate) use self::interruption::is_only_interruption;
pub(crate) use self::lines::is_prompt;
pub use self::lines::{is_group_list, is_json, is_table};
pub use self::output::ToolOutput;
pub use self::quorum::{Quorum, QuorumFailure, Voter};
pub use self::topic::ReplicaRoles;
pub use self::topic::{OffsetsPartition, OffsetsTopic};
use super::volume::File;
use crate::copy::{Extras, Manifest, Tool, is_manifest, plain_name};
use crate::keys;

/// Stands for the id of a group that neither its table nor a pasted command names.
pub const UNNAMED_GROUP: &str = "(unnamed)";

/// What a set of tables says about one cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tables {
    /// The input with all other lines replaced by `-` and commands reduced to their mode, because a
    /// paste may contain passwords. Reading it again gives the same cluster.
    pub files: Vec<File>,
    /// The description of `__consumer_offsets`.
    pub offsets_topic: Option<OffsetsTopic>,
    /// The partition counts of other described topics.
    pub topics: BTreeMap<String, u32>,
    /// The running brokers that `kcat -L` lists.
    pub listed_brokers: BTreeSet<u32>,
    /// The groups by id.
    pub groups: BTreeMap<String, Group>,
    /// Whether an unfiltered `--list` or `--all-groups` shows that there are no other groups.
    pub has_all_groups: bool,
    /// For each topic, an earlier description that differs from the one that is used.
    pub replaced_topics: BTreeMap<Arc<str>, Location>,
    /// Where a tool reported that its command failed.
    pub failures: Vec<Location>,
    /// The parts of tables that are cut off or not understood, and were skipped.
    pub unread: Vec<TableError>,
    /// Lines outside tables that are neither a prompt nor a log message.
    pub skipped: Vec<Location>,
    /// Whether the names are pseudonyms.
    pub is_redacted: bool,
}

/// One file of a set of tables.
#[derive(Clone)]
pub struct NamedText<'a> {
    pub path: String,
    /// What a [`Location`] calls the file.
    pub label: String,
    pub text: Cow<'a, str>,
}

impl<'a> NamedText<'a> {
    pub fn new(path: &str, text: impl Into<Cow<'a, str>>) -> Self {
        Self { path: path.to_owned(), label: path.to_owned(), text: text.into() }
    }

    fn of(file: &'a File) -> Self {
        Self::new(&file.path, file.text.as_deref().unwrap_or_default())
    }
}

/// A line of the input.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Location {
    /// The name of the file.
    pub file: Arc<str>,
    /// The line, from 1.
    pub line: u32,
}

/// A table that is cut off or not understood.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableError {
    /// The line at fault.
    pub at: Location,
    /// What is wrong with it. It quotes no names, so it needs no redaction.
    pub reason: Message,
}

impl From<TableError> for ArgumentError {
    fn from(error: TableError) -> Self {
        let line = error.at.line;
        Self {
            problems: vec![Problem {
                message: error.reason,
                path: None,
                at: Some(Pos { line, column: 1 }),
            }],
        }
    }
}

impl Tables {
    /// Reads `(name, text)` pairs. A later table replaces an earlier one of its kind and group.
    ///
    /// # Errors
    /// Nothing can be read, a file contains no table, or the tables are from two clusters.
    pub fn read<'a>(
        files: impl IntoIterator<Item = (&'a str, &'a str)>,
    ) -> Result<Self, TableError> {
        let files = files.into_iter().map(|(name, text)| NamedText::new(name, text));
        Ok(Self::read_texts(files.collect(), true)?.0)
    }

    /// Like [`Self::read`]. Unless it `keeps_text`, the texts in [`Self::files`] are empty.
    pub fn read_texts(
        files: Vec<NamedText<'_>>,
        keeps_text: bool,
    ) -> Result<(Self, Extras), TableError> {
        Self::read_with(files, keeps_text, None)
    }

    /// The [`Self::files`] of these tables, without hosts. `None` if they cannot be read.
    pub(crate) fn masked(files: &[File], masks: &mut HostMasks) -> Option<Vec<File>> {
        let files = files.iter().map(NamedText::of).collect();
        Some(Self::read_with(files, true, Some(masks)).ok()?.0.files)
    }

    fn read_with(
        files: Vec<NamedText<'_>>,
        keeps_text: bool,
        mut masks: Option<&mut HostMasks>,
    ) -> Result<(Self, Extras), TableError> {
        let (mut tables, mut extras) = (Self::default(), Extras::default());
        let first = files.first().map(|file| Location::start_of(&file.label));
        let paths = Vec::from_iter(files.iter().map(|file| file.path.as_str()));
        let (mut part_times, mut missing_error) = (BTreeMap::new(), None);
        let mut manifests = files.iter().filter(|file| is_manifest(&file.path));
        if let Some(file) = manifests.next() {
            if let Some(second) = manifests.next() {
                return Err(Location::start_of(&second.label).error(keys::MANIFEST_SECOND.into()));
            }
            let refused = |reason| Location::start_of(&file.label).error(reason);
            let manifest = Manifest::parse(&file.text).map_err(refused)?;
            part_times.extend(manifest.locate(&file.path, &paths).map_err(refused)?);
            extras = manifest.extras();
            missing_error =
                manifest.has_failed_part().then(|| refused(keys::MANIFEST_NO_ERROR.into()));
        }
        for (index, file) in files.into_iter().enumerate() {
            if is_manifest(&file.path) {
                tables.files.push(File::new(file.label, file.text));
            } else if plain_name(&file.path) == files::LOG_STARTS {
                extras.log_starts = log_starts::read(&file.text);
                let text = keeps_text.then(|| log_starts::used_lines(&file.text));
                (tables.files).push(File::new(file.label, text.unwrap_or_default()));
            } else {
                let part_ms = part_times.get(&index).copied();
                let masks = masks.as_deref_mut();
                reader::read(&mut tables, &mut extras, &file, part_ms, keeps_text, masks)?;
            }
        }
        if let Some(error) = missing_error.filter(|_| tables.failures.is_empty()) {
            return Err(error);
        }
        tables.offsets_topic.take_if(|topic| topic.count.is_none() && topic.partitions.is_empty());
        let gap = tables.offsets_topic.as_ref().and_then(OffsetsTopic::gap);
        tables.unread.extend(gap);
        let cut_quorum = extras.quorum.take_if(|quorum| quorum.leader().is_none());
        (tables.unread)
            .extend(cut_quorum.map(|quorum| quorum.at.error(keys::TABLES_QUORUM_CUT.into())));
        let status = extras.quorum_status.take().filter(|_| extras.quorum.is_none());
        (tables.unread).extend(status.map(|at| at.error(keys::TABLES_QUORUM_STATUS.into())));
        (tables.unread).extend(extras.topics.values().filter_map(OffsetsTopic::gap));
        if extras.has_all_topics {
            // A topic with an end offset exists.
            let rows = tables.groups.values().flat_map(|group| &group.offsets);
            let mut read = rows.filter_map(|row| row.end.and(row.partition.as_ref()));
            let topics_file = extras.topics.values().next().map(|topic| &topic.at.file);
            let is_of_groups = |at: &Location| topics_file.is_some_and(|file| *file != at.file);
            extras.has_all_topics = tables.failures.iter().all(is_of_groups)
                && tables.unread.is_empty()
                && read
                    .all(|(name, _)| extras.topics.contains_key(name) || **name == *OFFSETS_TOPIC);
        }
        tables.has_all_groups &= tables.failures.is_empty() && !tables.has_unread_groups();
        extras.are_streams_listed &= tables.has_all_groups;
        extras.date_quorum_call();
        // An empty description shows nothing of the replicas.
        for call in extras.calls.iter_mut().filter(|call| call.tool == Tool::Topics) {
            call.is_answered &= tables.offsets_topic.is_some() || !extras.topics.is_empty();
        }
        let shows_controllers =
            extras.quorum.is_some() || extras.quorum_failure == Some(QuorumFailure::Unanswered);
        if tables.is_empty() && !extras.describes_partitions() && !shows_controllers {
            let failure = tables.failures.first();
            let failure = failure.map(|at| at.error(Message::new(keys::TABLES_COMMAND_FAILED)));
            let start = first.unwrap_or_else(|| Location::start_of(""));
            return Err(failure
                .or(tables.unread.into_iter().next())
                .unwrap_or_else(|| start.error(Message::new(keys::TABLES_NOTHING))));
        }
        let count = tables.partition_count();
        for (id, group) in &mut tables.groups {
            let by_hash = (id != UNNAMED_GROUP).then(|| partition_for(id, count));
            group.partition = group.reported_partition.or(by_hash);
            if group.is_streams() && group.offsets.is_empty() {
                extras.streams_without_offsets.insert(id.clone());
            }
        }
        Ok((tables, extras))
    }

    fn is_empty(&self) -> bool {
        self.partitions().is_empty()
            && self.listed_brokers.is_empty()
            && self.groups.is_empty()
            && !self.has_all_groups
    }

    /// Like [`Self::read`], for files.
    ///
    /// # Errors
    /// As for [`Self::read`].
    pub fn of_files(files: &[File]) -> Result<Self, TableError> {
        Ok(Self::read_copy(files)?.0)
    }

    /// Like [`Self::of_files`], with what else the files show.
    pub fn read_copy(files: &[File]) -> Result<(Self, Extras), TableError> {
        Self::read_texts(files.iter().map(NamedText::of).collect(), true)
    }

    /// Reads the tables among the files of a folder. Returns `None` if there are none.
    #[must_use]
    pub fn find(files: &[File]) -> Option<Result<Self, TableError>> {
        Some(Self::find_copy(files)?.map(|(tables, _)| tables))
    }

    /// Like [`Self::find`], with what else the files show.
    pub fn find_copy(files: &[File]) -> Option<Result<(Self, Extras), TableError>> {
        Self::find_texts(files.iter().map(NamedText::of).collect())
    }

    pub fn find_texts(mut files: Vec<NamedText<'_>>) -> Option<Result<(Self, Extras), TableError>> {
        let has_manifest = files.iter().any(|file| is_manifest(&file.path));
        files.retain(|file| belongs_to_tables(&file.path, &file.text, has_manifest));
        (!files.is_empty()).then(|| Self::read_texts(files, true))
    }

    /// The number of offsets partitions: Kafka's default unless the topic is described.
    #[must_use]
    pub fn partition_count(&self) -> NonZeroU32 {
        let described = self.offsets_topic.as_ref().and_then(|topic| topic.count);
        described.unwrap_or(OFFSETS_PARTITIONS)
    }

    /// The description of `__consumer_offsets`, if it has every partition.
    #[must_use]
    pub fn whole_topic(&self) -> Option<&OffsetsTopic> {
        self.offsets_topic.as_ref().filter(|topic| topic.is_complete())
    }

    /// The offsets partitions that were read, in order.
    #[must_use]
    pub fn partitions(&self) -> &[OffsetsPartition] {
        self.offsets_topic.as_ref().map_or(&[], |topic| &topic.partitions)
    }

    /// The offsets partition of any group id.
    #[must_use]
    pub fn partition_of(&self, group: &str) -> u32 {
        let known = self.groups.get(group).and_then(|group| group.partition);
        known.unwrap_or_else(|| partition_for(group, self.partition_count()))
    }

    /// The description of a group's offsets partition.
    #[must_use]
    pub fn offsets_partition(&self, group: &str) -> Option<&OffsetsPartition> {
        self.described(self.partition_of(group)).filter(|_| group != UNNAMED_GROUP)
    }

    /// Like [`Self::offsets_partition`], without the search for the group.
    #[must_use]
    pub fn offsets_partition_of(&self, group: &Group) -> Option<&OffsetsPartition> {
        self.described(group.partition?)
    }

    fn described(&self, partition: u32) -> Option<&OffsetsPartition> {
        let topic = self.offsets_topic.as_ref();
        topic.filter(|topic| topic.count.is_some())?.partition(partition)
    }

    /// Like [`Self::coordinator`], without the search for the group.
    #[must_use]
    pub fn coordinator_of(&self, group: &Group) -> Option<u32> {
        self.offsets_partition_of(group).map_or(group.coordinator, |row| row.leader)
    }

    /// The leader of the group's offsets partition or, without that table, the broker that
    /// `--state` names. `None` if it is unknown or the partition is offline.
    #[must_use]
    pub fn coordinator(&self, group: &str) -> Option<u32> {
        match self.offsets_partition(group) {
            Some(partition) => partition.leader,
            None => self.groups.get(group)?.coordinator,
        }
    }

    /// The brokers that are listed, hold an offsets partition or coordinate a group.
    #[must_use]
    pub fn brokers(&self) -> BTreeSet<u32> {
        let replicas = self.partitions().iter().flat_map(|row| &row.replicas);
        let coordinators = self.groups.values().filter_map(|group| self.coordinator_of(group));
        let known = replicas.chain(&self.listed_brokers).copied();
        known.chain(coordinators).into_set()
    }

    /// The brokers that kcat lists, or else those that are in sync for an online partition. The
    /// others are probably down.
    #[must_use]
    pub fn running_brokers(&self) -> BTreeSet<u32> {
        if !self.listed_brokers.is_empty() {
            return self.listed_brokers.clone();
        }
        if self.whole_topic().is_none() {
            return self.brokers();
        }
        let online = self.partitions().iter().filter(|row| row.leader.is_some());
        online.flat_map(|row| row.isr.iter().copied()).into_set()
    }

    /// The text of a line; empty after redaction.
    #[must_use]
    pub fn line(&self, at: &Location) -> &str {
        let index = usize_of(at.line.saturating_sub(1));
        self.text_of(at).lines().nth(index).unwrap_or_default()
    }

    /// The headings and cells of a line, if it is a row of a table about groups.
    #[must_use]
    pub fn cells(&self, at: &Location) -> Option<Vec<(String, &str)>> {
        let above = pasted::lines(self.text_of(at)).take(usize_of(at.line));
        let (header, line) = above
            .filter_map(|line| Some((header::Header::parse(&line.text)?, line.text)))
            .last()?;
        let cells = header.row(self.line(at))?.0.into_iter().map(|(_, cell)| cell);
        Some(line.split_whitespace().map(str::to_owned).zip(cells).collect())
    }

    fn text_of(&self, at: &Location) -> &str {
        let file = self.files.iter().find(|file| *file.path == *at.file);
        file.and_then(|file| file.text.as_deref()).unwrap_or_default()
    }
}

impl Location {
    fn start_of(file: &str) -> Self {
        Self { file: file.into(), line: 1 }
    }

    /// Prefixes a message with the file and line.
    #[must_use]
    pub fn describe(&self, reason: Message) -> Message {
        Message::new(keys::TABLES_AT)
            .with("file", &*self.file)
            .with("line", self.line)
            .with("reason", vec![reason])
    }

    fn error(&self, reason: Message) -> TableError {
        TableError { at: self.clone(), reason }
    }
}

impl TableError {
    /// The reason with the file and line.
    #[must_use]
    pub fn message(&self) -> Message {
        self.at.describe(self.reason.clone())
    }
}

impl Tables {
    /// Whether a part that could not be read may be about groups.
    #[must_use]
    pub fn has_unread_groups(&self) -> bool {
        let of_groups = [
            keys::TABLES_ROW,
            keys::TABLES_HEADER,
            keys::TABLES_OTHER_OFFSETS,
            keys::TABLES_NO_HEADER,
            keys::TABLES_NO_ROWS,
            keys::TABLES_MISSING_LAG,
        ];
        let mut reasons = self.unread.iter().map(|error| error.reason.key);
        reasons.any(|key| of_groups.contains(&key))
    }
}
