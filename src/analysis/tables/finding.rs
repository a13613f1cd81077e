//! The kinds of findings in admin tables, with their advice and commands.

use serde::ser::SerializeStruct;
use serde::{Serialize, Serializer};
use strum::{IntoStaticStr, VariantArray};

use super::{BOOTSTRAP, describe_offsets_topic};
use crate::analysis::volume::{Severity, shell_word};
use crate::base::messages::{Message, keys, localize_fields};
use crate::input::tables::{Location, UNNAMED_GROUP};

/// A type of finding, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Kind {
    /// Offsets partitions have no leader.
    OffsetsPartitionOffline,
    /// Offsets partitions have too few in-sync replicas to be written.
    OffsetsBelowMinIsr,
    /// Replicas are out of sync, but writes succeed.
    OffsetsUnderReplicated,
    /// Stopping any one replica stops the partition's groups.
    OffsetsNoRedundancy,
    /// One broker has far more offsets partitions or groups than another.
    CoordinatorsSkewed,
    /// Two tables name different coordinators.
    CoordinatorMismatch,
    /// A group is rebalancing.
    GroupRebalancing,
    /// Some partitions of a consumed topic have no owner.
    PartitionsUnassigned,
    /// Members have no partition.
    IdleMembers,
    /// A group without members has unconsumed records.
    EmptyGroupLag,
}

impl Kind {
    /// Every kind.
    pub const ALL: &[Self] = Self::VARIANTS;

    /// The stable code.
    #[must_use]
    pub fn code(self) -> &'static str {
        self.into()
    }

    /// The severity.
    #[must_use]
    pub const fn severity(self) -> Severity {
        match self {
            Self::OffsetsPartitionOffline | Self::OffsetsBelowMinIsr => Severity::Error,
            Self::EmptyGroupLag => Severity::Info,
            _ => Severity::Warning,
        }
    }

    /// What to do about it.
    #[must_use]
    pub fn advice(self) -> Message {
        Message::new(match self {
            Self::OffsetsPartitionOffline => keys::TABLES_OFFLINE_ADVICE,
            Self::OffsetsBelowMinIsr => keys::TABLES_MIN_ISR_ADVICE,
            Self::OffsetsUnderReplicated => keys::TABLES_UNDER_REPLICATED_ADVICE,
            Self::OffsetsNoRedundancy => keys::TABLES_NO_REDUNDANCY_ADVICE,
            Self::CoordinatorsSkewed => keys::TABLES_SKEWED_ADVICE,
            Self::CoordinatorMismatch => keys::TABLES_MISMATCH_ADVICE,
            Self::GroupRebalancing => keys::TABLES_REBALANCING_ADVICE,
            Self::PartitionsUnassigned => keys::TABLES_UNASSIGNED_ADVICE,
            Self::IdleMembers => keys::TABLES_IDLE_ADVICE,
            Self::EmptyGroupLag => keys::TABLES_EMPTY_LAG_ADVICE,
        })
    }
}

/// A problem that the tables show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The type of finding.
    pub kind: Kind,
    /// The first line that shows it.
    pub at: Location,
    /// The message and its arguments.
    pub message: Message,
    /// The affected groups among those that the tables name.
    pub groups: Vec<String>,
    /// The affected offsets partitions.
    pub partitions: Vec<u32>,
    /// Whether the names are pseudonyms, which must not appear in a command.
    pub(super) is_redacted: bool,
}

localize_fields!(Finding: message);

impl Finding {
    pub(super) fn new(kind: Kind, at: &Location, message: Message) -> Self {
        Self {
            kind,
            at: at.clone(),
            message,
            groups: Vec::new(),
            partitions: Vec::new(),
            is_redacted: false,
        }
    }

    /// What to do about it.
    #[must_use]
    pub fn advice(&self) -> Message {
        let mut advice = self.message.clone();
        advice.key = self.kind.advice().key;
        advice
    }

    /// A command that shows the current state. It changes nothing, as the tables may be outdated.
    #[must_use]
    pub fn command(&self) -> String {
        let topic = |filter| describe_offsets_topic() + filter;
        let group = |mode| {
            let id = self
                .groups
                .first()
                .filter(|id| !self.is_redacted && *id != UNNAMED_GROUP);
            let id = shell_word("", id.map_or("GROUP", String::as_str));
            format!("kafka-consumer-groups.sh {BOOTSTRAP} --describe --group={id}{mode}")
        };
        match self.kind {
            Kind::OffsetsPartitionOffline => topic(" --unavailable-partitions"),
            Kind::OffsetsBelowMinIsr => topic(" --under-min-isr-partitions"),
            Kind::OffsetsUnderReplicated => topic(" --under-replicated-partitions"),
            Kind::OffsetsNoRedundancy | Kind::CoordinatorsSkewed => topic(""),
            Kind::CoordinatorMismatch | Kind::GroupRebalancing => group(" --state"),
            Kind::PartitionsUnassigned | Kind::IdleMembers => group(" --members --verbose"),
            Kind::EmptyGroupLag => group(""),
        }
    }
}

/// The fields of a volume's finding, and `partitions`.
impl Serialize for Finding {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut out = serializer.serialize_struct("Finding", 12)?;
        out.serialize_field("code", self.kind.code())?;
        out.serialize_field("severity", &self.kind.severity())?;
        out.serialize_field("file", &self.at.file)?;
        out.serialize_field("path", &())?;
        out.serialize_field("line", &self.at.line)?;
        out.serialize_field("column", &1)?;
        out.serialize_field("message", &self.message.text())?;
        out.serialize_field("advice", &self.advice().text())?;
        out.serialize_field("command", &self.command())?;
        out.serialize_field("groups", &self.groups)?;
        out.serialize_field("partitions", &self.partitions)?;
        out.serialize_field("args", &self.message)?;
        out.end()
    }
}
