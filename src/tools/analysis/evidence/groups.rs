//! Joins the offsets files and the assignment entries of a volume by group id.

use orrery_input::volume::{GroupFile, Volume};
use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::kaas::assignment::GroupEntry;

/// A group that has an offsets file, an entry or both.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Group<'a> {
    /// Group id.
    pub id: &'a str,
    /// The offsets file that the coordinator opens.
    pub file: Option<&'a GroupFile>,
    /// The group's entries in `assignment.json`.
    pub entries: Option<EntryIndexes>,
}

/// Indexes of a group's entries in `consumerGroups`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct EntryIndexes {
    /// The first entry, which brokers use.
    pub first: u32,
    /// The last entry, which the controller uses.
    pub last: u32,
    /// Number of entries.
    pub count: u32,
}

/// A [`Group`] stored as indexes into its volume, so that it holds no borrow.
#[derive(Clone, Copy, Debug)]
pub(crate) struct GroupRef {
    file: Option<u32>,
    pub entries: Option<EntryIndexes>,
}

impl GroupRef {
    /// Every group with an entry or a file, sorted by the bytes of its id.
    pub fn all(volume: &Volume) -> Vec<Self> {
        let rows = rows(volume);
        let mut files = (0..).zip(&volume.groups).peekable();
        let mut all = Vec::with_capacity(Self::count_hint(volume));
        let file_only = |(at, _): (u32, &GroupFile)| Self { file: Some(at), entries: None };
        for entries in entries_by_group(rows) {
            let id = id(rows, entries.first);
            while let Some(file) = files.next_if(|(_, file)| *file.group_id < *id) {
                all.push(file_only(file));
            }
            let file = files.next_if(|(_, file)| *file.group_id == *id);
            all.push(Self {
                file: file.map(|(at, _)| at).or_else(|| volume.file_index(id)),
                entries: Some(entries),
            });
        }
        all.extend(files.map(file_only));
        all
    }

    /// An estimate of the number of groups, for preallocation.
    pub fn count_hint(volume: &Volume) -> usize {
        volume.groups.len().max(rows(volume).len())
    }

    /// Looks up the group in the volume that this reference was made from.
    pub fn resolve(self, volume: &Volume) -> Group<'_> {
        let rows = rows(volume);
        let named = self.entries.map(|entries| id(rows, entries.first));
        let file = self.file.and_then(|at| volume.file_at(at));
        let id = named.or(file.map(|file| file.group_id.as_str()));
        Group { id: id.unwrap_or_default(), file, entries: self.entries }
    }
}

/// The entries of each group, sorted by the bytes of its id.
pub(crate) fn entries_by_group(rows: &[GroupEntry]) -> Vec<EntryIndexes> {
    let ids = rows.iter().map(|row| &*row.group_id);
    let mut order: Vec<(&str, u32)> = ids.zip(0..).collect();
    order.sort_unstable();
    let same = order.chunk_by(|left, right| left.0 == right.0);
    let entries = same.filter_map(|indexes| {
        Some(EntryIndexes {
            first: indexes.first()?.1,
            last: indexes.last()?.1,
            count: u32_of(indexes.len()),
        })
    });
    entries.collect()
}

fn rows(volume: &Volume) -> &[GroupEntry] {
    volume.accepted().map_or(&[], |assignment| assignment.consumer_groups.as_slice())
}

fn id(rows: &[GroupEntry], at: u32) -> &str {
    rows.get(usize_of(at)).map_or("", |row| &row.group_id)
}
