//! What one snapshot shows of a group's committed offsets, and what it may lack.

use std::collections::BTreeMap;

use orrery_input::copy::Extras;
use orrery_input::tables::{Group, Location, Offset, Tables};
use orrery_input::volume::{Content, Volume};
use orrery_model::base::collect::Collect;
use orrery_model::protocol::version::Behaviour;

use super::progress::GroupPair;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Value {
    At(u64),
    /// A consumer would get no offset.
    Missing,
    /// The snapshot has no sign of the group: it is deleted or, in Kafka, between two coordinators.
    Absent,
    #[default]
    Unknown,
}

#[derive(Default)]
pub struct Reading<'c> {
    /// By topic and partition.
    pub rows: Vec<((&'c str, i64), Value)>,
    /// The value of the partitions without a row.
    pub rest: Value,
    pub coordinator: Option<u32>,
    /// Whether a preferred election would give the group another coordinator.
    pub awaits_election: bool,
    pub is_streams: bool,
}

impl Reading<'_> {
    /// The rows must be sorted.
    pub fn value(&self, place: (&str, i64)) -> Value {
        let at = self.rows.binary_search_by_key(&place, |(place, _)| *place);
        at.ok().and_then(|at| self.rows.get(at)).map_or(self.rest, |(_, value)| *value)
    }
}

pub struct VolumeReader<'c> {
    volume: &'c Volume,
    has_all_files: bool,
    /// Whether a manifest shows that the snapshot is not truncated, so that a missing offsets directory is missing on the volume too.
    is_uncut: bool,
}

impl<'c> VolumeReader<'c> {
    pub fn new(volume: &'c Volume, extras: &Extras) -> Self {
        Self {
            volume,
            has_all_files: volume.has_all_offsets_files(),
            is_uncut: extras.time.is_some()
                && (volume.has_all_offsets_files() || volume.lacks_offsets_folder),
        }
    }

    pub fn read(&self, id: &str) -> Reading<'c> {
        let content = self.volume.file_of(id).map(|file| &file.content);
        let offsets = content.and_then(Content::loaded).into_iter().flat_map(|file| &file.offsets);
        // A negative offset stands for none.
        let rows = offsets.filter_map(|committed| {
            let (topic, partition) = committed.place()?;
            Some(((topic, partition.into()), Value::At(committed.offset.try_into().ok()?)))
        });
        let may_be_nested =
            id.contains('/') && !self.volume.version.surely(Behaviour::EscapesFileNames);
        Reading {
            rows: rows.collect(),
            rest: match content {
                None if self.is_uncut || self.has_all_files && !may_be_nested => Value::Absent,
                None | Some(Content::Unreadable(_)) => Value::Unknown,
                // The cut of an archive can damage its last file.
                Some(Content::Refused(_) | Content::Empty) if !self.has_all_files => Value::Unknown,
                Some(_) => Value::Missing,
            },
            ..Reading::default()
        }
    }
}

/// The groups with an offsets file that cannot be read.
pub fn unread_files(volume: &Volume) -> impl Iterator<Item = &String> {
    let files = volume.groups.iter().chain(&volume.nested_groups);
    files
        .filter(|file| !matches!(file.content, Content::Loaded(_) | Content::Directory))
        .map(|file| &file.group_id)
}

pub struct TableReader<'c> {
    tables: &'c Tables,
    extras: &'c Extras,
    last: Option<(&'c String, &'c Group, &'c Location)>,
}

impl<'c> TableReader<'c> {
    pub fn new(tables: &'c Tables, extras: &'c Extras) -> Self {
        let last = last_described(tables);
        Self { tables, extras, last }
    }

    pub fn read(&self, id: &str, was_streams: bool) -> Reading<'c> {
        let (tables, group) = (self.tables, self.tables.groups.get(id));
        let rows = group.into_iter().flat_map(|group| &group.offsets).filter_map(|row| {
            let (topic, partition) = row.partition.as_ref()?;
            let value = match (row.committed, row.end, row.lag) {
                (Some(offset), ..) => Value::At(offset),
                (None, Some(_), None) => Value::Missing,
                // The partition is offline, or the table lacks the column.
                _ => Value::Unknown,
            };
            Some(((&**topic, (*partition).into()), value))
        });
        let partition = tables.offsets_partition(id);
        // No broker lists a group whose offsets partition is offline.
        let would_be_listed = || {
            tables.has_all_groups
                && partition.is_none_or(|row| row.leader.is_some())
                && (!was_streams || self.extras.are_streams_listed)
        };
        Reading {
            rows: rows.collect(),
            rest: match group {
                Some(group) if self.has_all_rows(group) => Value::Missing,
                None if would_be_listed() => Value::Absent,
                _ => Value::Unknown,
            },
            coordinator: tables.coordinator(id),
            awaits_election: partition
                .is_some_and(|row| row.leader.as_ref() != row.replicas.first()),
            is_streams: group.map_or(was_streams, Group::is_streams),
        }
    }

    fn has_all_rows(&self, group: &Group) -> bool {
        let is_described = group.is_unused() || group.rebalance_warning.is_some();
        group.has_known_offsets(self.tables)
            || self.tables.failures.is_empty() && has_no_offsets(group, self.last)
            || is_described && is_uncut(self.tables, self.extras)
    }

    /// The groups that may have more offsets than these tables show. Only an earlier snapshot tells a new group from one
    /// whose rows a failover hid.
    pub fn partial_groups(
        &self,
        later: &Tables,
        has_earlier: bool,
    ) -> impl Iterator<Item = &'c String> {
        let partial = self.tables.groups.iter().filter(move |(id, group)| {
            let later = later.groups.get(*id);
            let may_be_hidden = || !has_earlier && later.and_then(Group::lag).is_some();
            let is_whole = is_uncut(self.tables, self.extras) && !may_be_hidden()
                || has_no_offsets(group, self.last);
            let lacks_column = |row: &Offset| row.committed.is_none() && row.lag.is_some();
            group.is_partial
                || group.offsets.iter().any(lacks_column)
                || !is_whole && may_lack_rows(group, later)
        });
        partial.map(|(id, _)| id)
    }
}

/// Whether a manifest shows that each tool has run to its end.
pub(crate) const fn is_uncut(tables: &Tables, extras: &Extras) -> bool {
    extras.time.is_some() && tables.failures.is_empty() && tables.unread.is_empty()
}

/// Whether the group's offset rows may be missing from the earlier tables. Having no rows is plausible only if the
/// group has neither offsets nor members in both snapshots.
fn may_lack_rows(old: &Group, new: Option<&Group>) -> bool {
    let is_unused =
        |group: &Group| group.offsets.is_empty() && group.known_members().unwrap_or(0) == 0;
    old.offsets.is_empty() && !(is_unused(old) && new.is_some_and(is_unused))
}

/// Whether the tool has printed no rows for the group, and has gone on to `last`.
fn has_no_offsets(group: &Group, last: Option<(&String, &Group, &Location)>) -> bool {
    let is_above = |other: &Location| group.at.file == other.file && group.at.line < other.line;
    group.is_unused() && last.is_some_and(|(_, last, row)| is_above(&last.at) || is_above(row))
}

/// The group that has the last offset row, and the location of that row. Kafka's tool prints groups in a fixed order,
/// so output that was silently truncated lacks only rows of this group and of later groups.
fn last_described(tables: &Tables) -> Option<(&String, &Group, &Location)> {
    let groups = tables.groups.iter();
    let ends = groups.filter_map(|(id, group)| Some((id, group, &group.offsets.last()?.at)));
    ends.max_by_key(|(.., at)| at.line)
}

/// The group whose rows the first table may have lost in a cut: the second has more, and they are
/// not those of partitions that were added to a topic in between.
pub(crate) fn cut_group<'t>(before: &'t Tables, after: &Tables) -> Option<&'t String> {
    let (id, old, _) = last_described(before)?;
    let new = after.groups.get(id)?;
    let mut produced = BTreeMap::<_, u64>::new();
    for change in GroupPair::new(id, [old, new], None).changes {
        let most = produced.entry(change.topic).or_default();
        *most = change.flow().produced.max(*most);
    }
    let known = old.offsets.iter().map(|row| &row.partition).into_set();
    let is_added = |row: &Offset| {
        let most = row.partition.as_ref().and_then(|(topic, _)| produced.get(topic));
        most.is_some_and(|most| row.end.is_none_or(|end| end <= *most))
            && (row.committed.is_some() || row.end.is_some_and(|end| end > 0))
    };
    let mut rows = new.offsets.iter().filter(|row| row.partition.is_some());
    rows.any(|row| !known.contains(&row.partition) && !is_added(row)).then_some(id)
}
