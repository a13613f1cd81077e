//! Checks of a group's entries in `assignment.json`.
//!
//! Each of a million entries can have several findings, so a check only names a kind and an entry.
//! The [`Problem`] is built when it is shown.

use orrery_input::volume::AssignmentFile;
use orrery_model::base::cast::usize_of;
use orrery_model::base::json::Path;
use orrery_model::kaas::assignment::{GroupEntry, Health};
use orrery_model::kaas::files::ASSIGNMENT;
use orrery_model::kaas::ownership::View;

use crate::evidence::groups::EntryIndexes;
use crate::problem::{NO_BROKER, Problem};
use crate::registry::*;

/// A problem with an entry, ordered as the fields concerned are in a file that kaas wrote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum EntryIssue {
    NoOffsetsFile,
    EqualDuplicates,
    ConflictingDuplicates,
    EmptyGroupId,
    UnknownBroker,
    DeadBroker,
    DrainingBroker,
    DiffersFromHash,
    OnFallback,
}

impl EntryIssue {
    /// The issues of one group.
    pub fn all(view: &View, entries: EntryIndexes, lacks_file: bool) -> impl Iterator<Item = Self> {
        let issues = first_and_last(view, entries).map(|(first, last)| {
            let duplicates = || {
                if first.broker == last.broker {
                    Self::EqualDuplicates
                } else {
                    Self::ConflictingDuplicates
                }
            };
            [
                lacks_file.then_some(Self::NoOffsetsFile),
                (entries.count > 1).then(duplicates),
                first.group_id.is_empty().then_some(Self::EmptyGroupId),
                Self::of_broker(view, first),
            ]
        });
        issues.unwrap_or_default().into_iter().flatten()
    }

    fn of_broker(view: &View, entry: &GroupEntry) -> Option<Self> {
        let broker = Some(&*entry.broker);
        Some(match view.health(&entry.broker) {
            None => Self::UnknownBroker,
            Some(Health::Dead) => Self::DeadBroker,
            Some(Health::Draining) => Self::DrainingBroker,
            _ if broker != view.hash_answer(&entry.group_id) => Self::DiffersFromHash,
            _ if broker != view.home(&entry.group_id) => Self::OnFallback,
            _ => return None,
        })
    }

    pub fn kind(self) -> &'static Kind {
        match self {
            Self::NoOffsetsFile => ENTRY_WITHOUT_OFFSETS_FILE,
            Self::EqualDuplicates => GROUP_HAS_EQUAL_ENTRIES,
            Self::ConflictingDuplicates => GROUP_HAS_TWO_ENTRIES,
            Self::EmptyGroupId => ENTRY_FOR_EMPTY_GROUP_ID,
            Self::UnknownBroker => ENTRY_NAMES_UNKNOWN_BROKER,
            Self::DeadBroker => ENTRY_NAMES_DEAD_BROKER,
            Self::DrainingBroker => ENTRY_NAMES_DRAINING_BROKER,
            Self::DiffersFromHash => ENTRY_DIFFERS_FROM_HASH,
            Self::OnFallback => ENTRY_AWAY_FROM_HOME,
        }
    }

    /// The index of the entry that the finding points to.
    pub fn entry(self, entries: EntryIndexes) -> u32 {
        match self {
            Self::EqualDuplicates | Self::ConflictingDuplicates => entries.last,
            _ => entries.first,
        }
    }

    pub fn finding(
        self,
        file: &AssignmentFile,
        view: &View,
        entries: EntryIndexes,
    ) -> Option<Problem> {
        let (first, last) = first_and_last(view, entries)?;
        let group = &*first.group_id;
        let at =
            |field| entry_finding(file, self.kind(), self.entry(entries), field).with_group(group);
        Some(match self {
            Self::NoOffsetsFile => at(None),
            Self::EmptyGroupId => at(Some("groupId")),
            Self::EqualDuplicates | Self::ConflictingDuplicates => at(None)
                .with("entries", entries.count)
                .with("first", format!("{}, epoch {}", first.broker, first.epoch))
                .with("last", format!("{}, epoch {}", last.broker, last.epoch)),
            _ => at(Some("broker"))
                .with_broker(&first.broker)
                .with("next", view.hash_answer(group).unwrap_or(NO_BROKER))
                .with("home", view.home(group).unwrap_or(NO_BROKER))
                // A replacement entry would get this epoch.
                .with("epoch", (u64::from(first.epoch) + 1).to_string()),
        })
    }
}

/// Creates a finding located at an entry or at one of its fields.
pub(super) fn entry_finding(
    file: &AssignmentFile,
    kind: &'static Kind,
    index: u32,
    field: Option<&str>,
) -> Problem {
    let entry = Path::root().member("consumerGroups").element(usize_of(index));
    let finding = Problem::new(kind, ASSIGNMENT);
    match field {
        Some(field) => finding.located_at_field(file, &entry, field),
        None => finding.located_in(&file.json, &entry),
    }
}

fn first_and_last(view: &View, entries: EntryIndexes) -> Option<(&GroupEntry, &GroupEntry)> {
    let entry = |index| view.assignment().consumer_groups.get(usize_of(index));
    entry(entries.first).zip(entry(entries.last))
}
