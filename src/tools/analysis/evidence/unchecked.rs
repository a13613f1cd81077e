//! The reasons why a check could not run.

use std::mem::discriminant;
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::tables::{Location, TableError};
use orrery_input::volume::{Gap, Volume};
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::kaas::offsets::{AnomalyKind, OffsetsFile};

use crate::keys;
use crate::registry::Severity;
use crate::wording::{age, listed};

/// What the input lacks for a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unchecked {
    /// A part of the volume is missing from the snapshot.
    Gap(Gap),
    /// Groups are pinned, but none has an offsets file.
    OffsetsFiles,
    /// The snapshot has lost its modification times, which would show a frozen broker.
    FileTimes,
    /// The snapshot has no times at all, so an ongoing transaction may also be overdue.
    AllTimes,
    /// No broker wrote before the snapshot, so a frozen one cannot be told from the others.
    RecentWrites { silence_ms: u64 },
    /// These Ready brokers have not answered `/healthz`, and no other shows that they could be reached.
    Healthz(Vec<String>),
    /// A release that is later than any model has written fields whose meaning is unknown.
    LaterFields,

    /// A tool reported that its command failed.
    FailedCommand(Location),
    /// A line of a table is cut off or not understood.
    UnreadLine(TableError),
    /// More lines are unread than are named.
    MoreUnreadLines { count: u32 },
    /// An earlier description of this topic differs from the one that is used.
    ReplacedTopic(Arc<str>, Location),
    /// The description of `__consumer_offsets` lacks `min.insync.replicas`.
    MinIsr(Location),
    /// No table describes `__consumer_offsets`.
    Topic,
    /// No table lists all groups.
    GroupList,
    /// The tables describe some groups only in part.
    Groups { lack: GroupData, ids: GroupNames },
}

/// A part of a group's description.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GroupData {
    /// The state and the number of members.
    State,
    /// The committed offsets.
    Offsets,
    /// The members with their partitions.
    Members,
    /// The column that names the owner of each partition.
    Owners,
    /// The offsets or the state of a Streams group.
    Streams,
}

/// The number of some groups, with the ids of the first few.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupNames {
    pub(crate) count: u32,
    pub(crate) first: String,
    pub(crate) listed: String,
}

impl GroupNames {
    /// Writes each id with `format`. Returns `None` if there is no group.
    pub(crate) fn new<'a>(
        ids: impl Iterator<Item = &'a String>,
        format: fn(&str) -> String,
    ) -> Option<Self> {
        let ids = Vec::from_iter(ids);
        Some(Self {
            first: String::clone(ids.first()?),
            count: u32_of(ids.len()),
            listed: listed(ids.iter().map(|id| format(id))),
        })
    }
}

impl Unchecked {
    pub(crate) fn healthz(extras: &Extras) -> Option<Self> {
        (extras.may_block_healthz()).then(|| Self::Healthz(extras.silent_brokers.clone()))
    }

    pub(crate) fn later_fields(volume: &Volume) -> Option<Self> {
        let in_group = |file: &OffsetsFile| {
            file.anomalies.iter().any(|own| own.kind == AnomalyKind::UnknownField)
                || file.pending.as_ref().is_some_and(|own| own.has_unknown_field)
        };
        let slots = volume.slots.iter().filter_map(|file| file.content.loaded());
        let has_any = || {
            volume.accepted().is_some_and(|own| !own.unknown_fields().is_empty())
                || volume.groups.iter().filter_map(|file| file.content.loaded()).any(in_group)
                || slots.flat_map(|slot| slot.entries.values()).any(|one| one.has_unknown_field)
        };
        (volume.version.may_be_unmodelled() && has_any()).then_some(Self::LaterFields)
    }

    /// The worst severity that the check can report.
    pub(crate) const fn severity(&self) -> Severity {
        match self {
            Self::FileTimes | Self::RecentWrites { .. } | Self::Healthz(_) => Severity::Warning,
            Self::GroupList | Self::Groups { .. } => Severity::Warning,
            _ => Severity::Error,
        }
    }

    /// The line of a table that is at fault, if there is one.
    #[must_use]
    pub const fn location_mut(&mut self) -> Option<&mut Location> {
        match self {
            Self::FailedCommand(at) | Self::ReplacedTopic(_, at) | Self::MinIsr(at) => Some(at),
            Self::UnreadLine(error) => Some(&mut error.at),
            _ => None,
        }
    }

    /// Whether a table was given but could not be read.
    pub(crate) const fn is_unread(&self) -> bool {
        matches!(self, Self::FailedCommand(_) | Self::UnreadLine(_) | Self::MoreUnreadLines { .. })
    }

    /// Whether the same kind of input is lacking, in whichever lines or groups.
    pub(crate) fn has_same_cause(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Groups { lack, .. }, Self::Groups { lack: other, .. }) => lack == other,
            _ => discriminant(self) == discriminant(other),
        }
    }

    /// Says what was not checked, and how to supply what is lacking.
    #[must_use]
    pub fn message(&self) -> Message {
        match self {
            Self::Gap(gap) => gap.message(),
            Self::LaterFields => keys::VERDICT_LATER_FIELDS.into(),
            Self::OffsetsFiles => keys::VERDICT_NO_OFFSETS.into(),
            Self::FileTimes => keys::VERDICT_NO_FILE_TIMES.into(),
            Self::AllTimes => keys::VERDICT_NO_TIMES.into(),
            Self::RecentWrites { silence_ms } => {
                Message::new(keys::VERDICT_NO_WRITES).with("duration", age(*silence_ms))
            }
            Self::Healthz(ids) => Message::new(keys::VERDICT_NO_HEALTHZ).with("items", listed(ids)),
            Self::FailedCommand(at) => at.describe(keys::TABLES_COMMAND_FAILED.into()),
            Self::UnreadLine(error) => error.message(),
            Self::MoreUnreadLines { count } => {
                Message::new(keys::TABLES_MORE_UNREAD).with("count", *count)
            }
            Self::ReplacedTopic(name, at) => {
                at.describe(Message::new(keys::TABLES_REPLACED_TOPIC).with("topic", shown(name)))
            }
            Self::MinIsr(at) => at.describe(keys::TABLES_NEEDS_MIN_ISR.into()),
            Self::Topic => keys::TABLES_NEEDS_TOPIC.into(),
            Self::GroupList => keys::TABLES_NEEDS_LIST.into(),
            Self::Groups { lack, ids } => Message::new(match lack {
                GroupData::State => keys::TABLES_NEEDS_STATE,
                GroupData::Offsets => keys::TABLES_NEEDS_OFFSETS,
                GroupData::Members => keys::TABLES_NEEDS_MEMBERS,
                GroupData::Owners => keys::TABLES_NEEDS_OWNERS,
                GroupData::Streams => keys::TABLES_NEEDS_STREAMS,
            })
            .with("count", ids.count)
            .with("items", ids.listed.as_str()),
        }
    }
}
