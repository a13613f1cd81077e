//! Decodes `assignment.json` entry by entry, so that memory holds no JSON tree of its large arrays.

use std::sync::Arc;

use super::{Assignment, GROUP_FIELDS, GroupEntry, PARTITION_FIELDS, PartitionEntry};
use crate::base::cast::{u32_of, usize_of};
use crate::base::json::{Json, JsonError, Path, Pos, RowReader, RowSink, Scalar, Step};
use crate::base::limits::ASSIGNMENT_ENTRIES_MAX;
use crate::base::lookup::Lookup;
use crate::base::messages::Message;
use crate::keys;

/// The positions of values in an `assignment.json`.
#[derive(Clone, Debug, PartialEq)]
pub struct JsonIndex {
    /// The document without the elements of `partitions` and `consumerGroups`.
    outline: Json,
    groups: Vec<EntryPositions>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct EntryPositions {
    entry: Pos,
    group_id: Pos,
    broker: Pos,
}

impl JsonIndex {
    /// The position of a value. Within the two large arrays, only group entries and their `groupId`
    /// and `broker` have one.
    #[must_use]
    pub fn position(&self, path: &Path) -> Option<Pos> {
        let at = match path.steps() {
            [Step::Member(list), Step::Element(index), rest @ ..] if list == GROUPS => {
                let positions = self.groups.get(usize_of(*index))?;
                match rest {
                    [] => positions.entry,
                    [Step::Member(field)] if field == "groupId" => positions.group_id,
                    [Step::Member(field)] if field == "broker" => positions.broker,
                    _ => return None,
                }
            }
            _ => self.outline.at_path(path)?.at,
        };
        (at.line > 0).then_some(at)
    }
}

/// A resumable [`Assignment::parse`].
#[derive(Default)]
pub struct Decoder {
    reader: RowReader,
    rows: Rows,
    /// Set when parsing has ended.
    outline: Option<Result<Json, JsonError>>,
}

impl Decoder {
    /// Decodes the next batch of `text`, which must be the same on every call. Returns whether more
    /// remains.
    pub fn step(&mut self, text: &str) -> bool {
        if self.outline.is_none() {
            let step = self.reader.step(text, &mut self.rows);
            self.outline = self.rows.check_count().and(step).transpose();
        }
        self.outline.is_none()
    }

    /// Decodes the rest of `text`.
    pub fn finish(mut self, text: &str) -> Result<(Assignment, JsonIndex), JsonError> {
        let outline = loop {
            match self.outline.take() {
                Some(outline) => break outline?,
                None => self.step(text),
            };
        };
        let mut assignment = Assignment::of(&outline)?;
        let rows = self.rows;
        if let Some(error) = rows.error {
            return Err(error);
        }
        // A document in serde's array form is not streamed, and has its entries in the outline.
        if outline.as_object().is_some() {
            assignment.partitions = rows.partitions;
            assignment.consumer_groups = rows.groups;
        }
        let groups = rows.positions;
        Ok((assignment, JsonIndex { outline, groups }))
    }
}

#[derive(Default)]
struct Rows {
    partitions: Vec<PartitionEntry>,
    groups: Vec<GroupEntry>,
    positions: Vec<EntryPositions>,
    /// Broker ids, which the entries share.
    brokers: Lookup<Arc<str>, Arc<str>>,
    /// The first invalid entry. Parsing continues, because a syntax error takes precedence.
    error: Option<JsonError>,
}

impl Rows {
    fn check_count(&self) -> Result<(), JsonError> {
        if u32_of(self.groups.len() + self.partitions.len()) <= ASSIGNMENT_ENTRIES_MAX {
            return Ok(());
        }
        let message = Message::new(keys::JSON_TOO_MANY_ENTRIES);
        Err(JsonError::of_document(message.with("limit", ASSIGNMENT_ENTRIES_MAX)))
    }

    fn shared_broker(&mut self, id: &str) -> Arc<str> {
        self.brokers.get(id).cloned().unwrap_or_else(|| {
            let id = Arc::<str>::from(id);
            self.brokers.insert(id.clone(), id.clone());
            id
        })
    }

    /// The fast path for a valid group entry without unknown fields.
    fn add_flat_group(&mut self, entry: Pos, members: &[Scalar<'_>]) -> Option<()> {
        let field = |key: &str, is_string: bool| {
            let member = members.iter().find(|member| member.key == key);
            member.filter(|member| member.is_string == is_string)
        };
        let (group_id, broker) = (field("groupId", true)?, field("broker", true)?);
        let group = GroupEntry {
            epoch: field("epoch", false)?.text.parse().ok()?,
            group_id: group_id.text.into(),
            broker: self.shared_broker(broker.text),
            extra: Vec::new(),
        };
        self.groups.push(group);
        self.positions.push(EntryPositions { entry, group_id: group_id.at, broker: broker.at });
        Some(())
    }

    fn add(&mut self, list: &str, row: &Json, path: Path) -> Result<(), JsonError> {
        if list != GROUPS {
            self.partitions.push(PartitionEntry::of(row, path)?);
            return Ok(());
        }
        self.groups.push(GroupEntry::of(row, path)?);
        let at = |field| row.get(field).map(|value| value.at).unwrap_or_default();
        self.positions.push(EntryPositions {
            entry: row.at,
            group_id: at("groupId"),
            broker: at("broker"),
        });
        Ok(())
    }
}

impl RowSink for Rows {
    const LISTS: &'static [&'static str] = &["partitions", GROUPS];

    fn flat(&mut self, list: &str, at: Pos, members: &[Scalar<'_>]) -> bool {
        list == GROUPS
            && members.len() == GROUP_FIELDS.len()
            && self.add_flat_group(at, members).is_some()
    }

    fn tree(&mut self, list: &str, index: usize, row: &Json) -> u32 {
        if self.error.is_none() {
            self.error = self.add(list, row, Path::root().member(list).element(index)).err();
        }
        let fields = if list == GROUPS { GROUP_FIELDS.len() } else { PARTITION_FIELDS.len() };
        1 + u32_of(fields)
    }
}

const GROUPS: &str = "consumerGroups";
