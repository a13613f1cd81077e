//! The catalog of finding kinds with their severities, effects and message keys.

use orrery_model::base::messages::Key;
use serde::Serialize;

use super::command::Action;
use crate::answer::HarmKind;
use crate::keys;
use crate::overview::Effect;

/// The severity of a finding, most severe first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// Clients are or will be affected.
    Error,
    /// Clients may be affected.
    Warning,
    /// No action is required.
    Info,
}

/// A type of finding. Its code is the message key without the `finding-` prefix.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Kind {
    /// Severity.
    pub severity: Severity,
    /// The matching row of `tests/snapshots/messy.findings.md`; empty if there is none.
    pub row: &'static str,
    /// Key of the message.
    pub message: Key,
    /// Key of the advice.
    pub advice: Key,
    pub(crate) action: Action,
    /// `None` for a note.
    pub(crate) harm: Option<HarmKind>,
    pub(crate) effect: Effect,
    pub(crate) id: Id,
}

impl Kind {
    /// The stable code.
    #[must_use]
    pub fn code(&self) -> &'static str {
        self.released().name()
    }

    /// What the command prints, and what `--explain` and `--ignore` take. It differs from the code
    /// only if kinds share that, because the released codes are a closed set.
    #[must_use]
    #[doc(hidden)]
    pub fn name(&self) -> &'static str {
        let key = self.message.id;
        key.strip_prefix("finding-").unwrap_or(key)
    }

    /// The kind whose code this one has.
    #[must_use]
    #[doc(hidden)]
    pub const fn released(&self) -> &Self {
        match self.id {
            Id::ASSIGNMENT_IGNORED | Id::ASSIGNMENT_WENT_BACK => FENCE_NEWER_THAN_ASSIGNMENT,
            Id::BROKER_NOT_READY | Id::BROKER_LISTED_DEAD | Id::GROUPS_STOPPED_COMMITTING => {
                BROKER_STOPPED_COMMITTING
            }
            Id::OFFSETS_TOO_FEW_REPLICAS => OFFSETS_BELOW_MIN_ISR,
            Id::HOT_OFFSETS_PARTITION => COORDINATORS_SKEWED,
            Id::EMPTY_GROUP_LAG => STOPPED_GROUP_LAG,
            Id::QUORUM_LOST => PARTITION_OFFLINE,
            Id::CONTROLLER_BEHIND | Id::REASSIGNMENT_RUNNING => UNDER_REPLICATED,
            _ => self,
        }
    }

    /// The alternative name that `--ignore` accepts for this kind: the code under which an earlier release reported it.
    /// Findings about controllers and reassignments have only their own name, so that an entry for partitions cannot
    /// exempt them.
    pub(crate) fn alias(&self) -> &'static str {
        match self.id {
            Id::QUORUM_LOST | Id::CONTROLLER_BEHIND | Id::REASSIGNMENT_RUNNING => self.name(),
            _ => self.code(),
        }
    }

    /// Whether the finding only summarizes the tables of a report.
    #[must_use]
    pub fn is_overview(&self) -> bool {
        [FENCES_IN_ALL, GROUPS_BY_HASH, GROUPS_IN_ALL, LOAD_BY_BROKER].contains(&self)
    }

    /// Whether no broker should be restarted until the finding is resolved. `analyze`, `plan` and `guard` all ask this.
    pub(crate) fn holds_restart(&self) -> bool {
        self.harm.is_some_and(HarmKind::holds_restart)
    }

    /// Sorts kinds by their harm, in the order of its table. Notes come last, by code.
    pub(crate) const fn rank(&self) -> ((bool, Option<HarmKind>), Id) {
        let harm = match self.harm {
            // Released reports list these findings among each other.
            Some(HarmKind::SharedProducerId) => Some(HarmKind::ProducerIds),
            harm => harm,
        };
        ((harm.is_none(), harm), self.id)
    }

    /// Whether the finding's broker is listed as alive, but may not answer.
    #[must_use]
    #[doc(hidden)]
    pub const fn suspects_freeze(&self) -> bool {
        matches!(
            self.id,
            Id::BROKER_STOPPED_COMMITTING | Id::BROKER_NOT_READY
        )
    }

    /// Whether the pod and `assignment.json` disagree on whether a kaas broker runs.
    pub(crate) const fn is_broker_not_back(&self) -> bool {
        matches!(self.id, Id::BROKER_NOT_READY | Id::BROKER_LISTED_DEAD)
    }

    /// Whether a replica of a partition is not in sync.
    pub(crate) fn lacks_replicas(&self) -> bool {
        self.harm.is_some_and(HarmKind::lacks_replicas)
    }

    /// Whether its steps write the producer id file of its broker.
    pub(crate) const fn raises_next_block(&self) -> bool {
        self.reuses_producer_ids() || matches!(self.id, Id::PRODUCER_IDS_UNEVEN)
    }

    /// Whether the finding's broker would assign producer ids that are in use.
    pub(crate) const fn reuses_producer_ids(&self) -> bool {
        matches!(self.harm, Some(HarmKind::ProducerIds))
    }

    /// Whether a new coordinator would not load the offsets of the finding's group.
    pub(crate) const fn has_unloadable_offsets(&self) -> bool {
        matches!(self.effect, Effect::OffsetsAtRisk)
    }
}

/// The kinds of findings in a volume, sorted by code.
#[must_use]
pub fn kinds() -> &'static [&'static Kind] {
    IN_VOLUMES
}

/// The kinds of findings in Apache Kafka's admin tables, worst first.
#[must_use]
pub fn table_kinds() -> &'static [&'static Kind] {
    IN_TABLES
}

/// The kinds of findings in a volume with their variants, sorted by name.
#[must_use]
pub fn named_kinds() -> Vec<&'static Kind> {
    let mut all = with_variants(IN_VOLUMES);
    all.sort_by_key(|kind| kind.name());
    all
}

/// Like [`named_kinds`], for admin tables and in no particular order.
#[must_use]
pub fn named_table_kinds() -> Vec<&'static Kind> {
    with_variants(IN_TABLES)
}

fn with_variants(released: &[&'static Kind]) -> Vec<&'static Kind> {
    let own = (VARIANTS.iter()).filter(|kind| released.contains(&kind.released()));
    released.iter().chain(own).copied().collect()
}

macro_rules! harm {
    () => {
        None
    };
    ($harm:ident) => {
        Some(HarmKind::$harm)
    };
}

macro_rules! kinds {
    ($([$list:ident]
        $($name:ident $severity:ident$(($harm:ident))? $effect:ident $action:ident$(($flags:literal))? $row:literal $message:ident $advice:ident;)+
    )+) => {
        /// Orders kinds as they are listed, without comparing strings.
        #[allow(non_camel_case_types, reason = "named after the constants")]
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub(crate) enum Id { $($($name,)+)+ }
        $($(pub const $name: &Kind = &Kind {
            severity: Severity::$severity,
            harm: harm!($($harm)?),
            effect: Effect::$effect,
            row: $row,
            message: keys::$message,
            advice: keys::$advice,
            action: Action::$action$(($flags))?,
            id: Id::$name,
        };)+)+
        $(const $list: &[&Kind] = &[$($name,)+];)+
    };
}

// The columns are the name, the severity with its harm, the effect, the action, the row and the messages.
kinds! {
    // Sorted by code.
    [IN_VOLUMES]
    ASSIGNMENT_LEFTOVER Info Note Nothing "A8" FINDING_ASSIGNMENT_LEFTOVER FINDING_ASSIGNMENT_LEFTOVER_ADVICE;
    ASSIGNMENT_MISSING Error(NoAssignment) Fragile List "" FINDING_ASSIGNMENT_MISSING FINDING_ASSIGNMENT_MISSING_ADVICE;
    ASSIGNMENT_REFUSED Error(BadAssignment) Fragile Recompute "" FINDING_ASSIGNMENT_REFUSED FINDING_ASSIGNMENT_REFUSED_ADVICE;
    ASSIGNMENT_UNKNOWN_FIELD Info Note Nothing "" FINDING_ASSIGNMENT_UNKNOWN_FIELD FINDING_ASSIGNMENT_UNKNOWN_FIELD_ADVICE;
    ASSIGNMENT_UNREADABLE Error(UnreadAssignment) Unknown List "" FINDING_ASSIGNMENT_UNREADABLE FINDING_FILE_UNREADABLE_ADVICE;
    BROKER_ROW_TWICE Warning(BrokerTwice) Fragile Recompute "" FINDING_BROKER_ROW_TWICE FINDING_BROKER_ROW_TWICE_ADVICE;
    BROKER_STOPPED_COMMITTING Warning(Frozen) NoCommits Pod "" FINDING_BROKER_STOPPED_COMMITTING FINDING_BROKER_STOPPED_COMMITTING_ADVICE;
    BROKER_WITHOUT_RECENT_COMMITS Info NoCommits Pod "" FINDING_BROKER_WITHOUT_RECENT_COMMITS FINDING_BROKER_WITHOUT_RECENT_COMMITS_ADVICE;
    DIRECTORY_NAMED_LIKE_GROUP Warning(OffsetsDirectory) Unstored List "O25" FINDING_DIRECTORY_NAMED_LIKE_GROUP FINDING_DIRECTORY_NAMED_LIKE_GROUP_ADVICE;
    DOT_FILE_GROUP Warning(GroupIds) Latent Nothing "O17" FINDING_DOT_FILE_GROUP FINDING_DOT_FILE_GROUP_ADVICE;
    ENTRY_AWAY_FROM_HOME Info Note Nothing "" FINDING_ENTRY_AWAY_FROM_HOME FINDING_ENTRY_AWAY_FROM_HOME_ADVICE;
    ENTRY_DIFFERS_FROM_HASH Info Note Nothing "A5" FINDING_ENTRY_DIFFERS_FROM_HASH FINDING_ENTRY_DIFFERS_FROM_HASH_ADVICE;
    ENTRY_FOR_EMPTY_GROUP_ID Warning(EmptyId) Latent Members "A7" FINDING_ENTRY_FOR_EMPTY_GROUP_ID FINDING_ENTRY_FOR_EMPTY_GROUP_ID_ADVICE;
    ENTRY_NAMES_DEAD_BROKER Error(NoCoordinator) NoCoordinator Recompute "A1" FINDING_ENTRY_NAMES_DEAD_BROKER FINDING_ENTRY_NAMES_DEAD_BROKER_ADVICE;
    ENTRY_NAMES_DRAINING_BROKER Warning(Draining) Fragile Recompute "A2" FINDING_ENTRY_NAMES_DRAINING_BROKER FINDING_ENTRY_NAMES_DRAINING_BROKER_ADVICE;
    ENTRY_NAMES_UNKNOWN_BROKER Error(NoCoordinator) NoCoordinator Recompute "A3" FINDING_ENTRY_NAMES_UNKNOWN_BROKER FINDING_ENTRY_NAMES_UNKNOWN_BROKER_ADVICE;
    ENTRY_WITHOUT_OFFSETS_FILE Info Note Nothing "A6" FINDING_ENTRY_WITHOUT_OFFSETS_FILE FINDING_ENTRY_WITHOUT_OFFSETS_FILE_ADVICE;
    FENCE_IN_CAMEL_CASE Warning(Unfenced) Latent Nothing "O3" FINDING_FENCE_IN_CAMEL_CASE FINDING_FENCE_IN_CAMEL_CASE_ADVICE;
    FENCE_KEY_NOT_A_NUMBER Info Note Nothing "T16" FINDING_FENCE_KEY_NOT_A_NUMBER FINDING_FENCE_KEY_NOT_A_NUMBER_ADVICE;
    FENCE_NEWER_THAN_ASSIGNMENT Error(Fenced) CommitsFail Backup "O1" FINDING_FENCE_NEWER_THAN_ASSIGNMENT FINDING_FENCE_NEWER_THAN_ASSIGNMENT_ADVICE;
    FENCES_IN_ALL Info Note Nothing "" FINDING_FENCES_IN_ALL FINDING_FENCES_IN_ALL_ADVICE;
    FENCES_OF_UNKNOWN_BROKER Info Note Nothing "T16" FINDING_FENCES_OF_UNKNOWN_BROKER FINDING_FENCES_OF_UNKNOWN_BROKER_ADVICE;
    FENCES_REFUSED Warning(ProducerFiles) Producers Backup "T15" FINDING_FENCES_REFUSED FINDING_FENCES_REFUSED_ADVICE;
    FILE_UNREADABLE Warning(UnreadFile) Unknown List "" FINDING_FILE_UNREADABLE FINDING_FILE_UNREADABLE_ADVICE;
    FOLDER_UNREADABLE Error(UnreadFolder) Unknown Nothing "" FINDING_FOLDER_UNREADABLE FINDING_FILE_UNREADABLE_ADVICE;
    GROUP_HAS_EQUAL_ENTRIES Warning(RepeatedPins) Latent Nothing "A4" FINDING_GROUP_HAS_EQUAL_ENTRIES FINDING_GROUP_HAS_EQUAL_ENTRIES_ADVICE;
    GROUP_HAS_TWO_ENTRIES Error(ConflictingPins) Fragile Recompute "A4" FINDING_GROUP_HAS_TWO_ENTRIES FINDING_GROUP_HAS_TWO_ENTRIES_ADVICE;
    GROUP_ID_AT_LENGTH_LIMIT Warning(GroupIds) Latent Nothing "O21" FINDING_GROUP_ID_AT_LENGTH_LIMIT FINDING_GROUP_ID_AT_LENGTH_LIMIT_ADVICE;
    GROUP_ID_ENDS_IN_BLANK Info Note Nothing "O22" FINDING_GROUP_ID_ENDS_IN_BLANK FINDING_GROUP_ID_ENDS_IN_BLANK_ADVICE;
    GROUP_ID_ENDS_IN_JSON Info Note Nothing "O20" FINDING_GROUP_ID_ENDS_IN_JSON FINDING_GROUP_ID_ENDS_IN_JSON_ADVICE;
    GROUP_ID_IS_A_PATH Warning(UnstoredCommits) Unstored Members "O24" FINDING_GROUP_ID_IS_A_PATH FINDING_GROUP_ID_IS_A_PATH_ADVICE;
    GROUP_ID_TOO_LONG Warning(UnstoredCommits) Unstored Members "O21" FINDING_GROUP_ID_TOO_LONG FINDING_GROUP_ID_TOO_LONG_ADVICE;
    GROUP_IN_SUBDIRECTORY Warning(UnstoredCommits) Unstored Members "O24" FINDING_GROUP_IN_SUBDIRECTORY FINDING_GROUP_IN_SUBDIRECTORY_ADVICE;
    GROUPS_BY_HASH Info Note Nothing "" FINDING_GROUPS_BY_HASH FINDING_GROUPS_BY_HASH_ADVICE;
    GROUPS_DIFFER_IN_CASE Warning(GroupIds) Latent Nothing "O15" FINDING_GROUPS_DIFFER_IN_CASE FINDING_GROUPS_DIFFER_IN_CASE_ADVICE;
    GROUPS_IN_ALL Info Note Nothing "A9" FINDING_GROUPS_IN_ALL FINDING_GROUPS_IN_ALL_ADVICE;
    GROUPS_LOOK_ALIKE Warning(GroupIds) Latent Nothing "O16" FINDING_GROUPS_LOOK_ALIKE FINDING_GROUPS_LOOK_ALIKE_ADVICE;
    GROUPS_ON_FALLBACK Info Note Nothing "" FINDING_GROUPS_ON_FALLBACK FINDING_GROUPS_ON_FALLBACK_ADVICE;
    LEFTOVER_TEMPORARY_FILE Info Note Nothing "O18" FINDING_LEFTOVER_TEMPORARY_FILE FINDING_LEFTOVER_TEMPORARY_FILE_ADVICE;
    LOAD_BY_BROKER Info Note Nothing "" FINDING_LOAD_BY_BROKER FINDING_LOAD_BY_BROKER_ADVICE;
    MARKER_EMPTY Warning(Markers) Transactions List "T14" FINDING_MARKER_EMPTY FINDING_MARKER_EMPTY_ADVICE;
    MARKER_FOR_DOWN_BROKER Warning(Markers) Transactions Backup "T14" FINDING_MARKER_FOR_DOWN_BROKER FINDING_MARKER_FOR_DOWN_BROKER_ADVICE;
    MARKER_FOR_UNKNOWN_BROKER Warning(Markers) Transactions Backup "T8" FINDING_MARKER_FOR_UNKNOWN_BROKER FINDING_MARKER_FOR_UNKNOWN_BROKER_ADVICE;
    MARKER_REFUSED Warning(Markers) Transactions Backup "T14" FINDING_MARKER_REFUSED FINDING_MARKER_REFUSED_ADVICE;
    MARKER_SUPERSEDED Warning(Markers) Transactions Log "T14" FINDING_MARKER_SUPERSEDED FINDING_MARKER_SUPERSEDED_ADVICE;
    METADATA_WITHOUT_OFFSET Warning(InvalidOffsets) WrongOffsets Nothing "O4" FINDING_METADATA_WITHOUT_OFFSET FINDING_METADATA_WITHOUT_OFFSET_ADVICE;
    NFS_TOMBSTONE Info Note Nothing "O19" FINDING_NFS_TOMBSTONE FINDING_NFS_TOMBSTONE_ADVICE;
    NO_BROKER_ALIVE Error(NoBroker) NoCoordinator Pods "" FINDING_NO_BROKER_ALIVE FINDING_NO_BROKER_ALIVE_ADVICE;
    NOT_A_GROUP_FILE Info Note Nothing "O23" FINDING_NOT_A_GROUP_FILE FINDING_NOT_A_GROUP_FILE_ADVICE;
    OFFSET_BELOW_ZERO Warning(InvalidOffsets) WrongOffsets Nothing "O9" FINDING_OFFSET_BELOW_ZERO FINDING_OFFSET_BELOW_ZERO_ADVICE;
    OFFSET_BEYOND_53_BITS Warning(InvalidOffsets) WrongOffsets Nothing "O10" FINDING_OFFSET_BEYOND_53_BITS FINDING_OFFSET_BEYOND_53_BITS_ADVICE;
    OFFSET_KEY_TWICE Warning(InvalidOffsets) WrongOffsets Nothing "O12" FINDING_OFFSET_KEY_TWICE FINDING_OFFSET_KEY_TWICE_ADVICE;
    OFFSET_KEY_UNLIKELY Warning(InvalidOffsets) WrongOffsets Nothing "O11" FINDING_OFFSET_KEY_UNLIKELY FINDING_OFFSET_KEY_UNLIKELY_ADVICE;
    OFFSET_KEY_UNREACHABLE Warning(InvalidOffsets) WrongOffsets Nothing "O11" FINDING_OFFSET_KEY_UNREACHABLE FINDING_OFFSET_KEY_UNREACHABLE_ADVICE;
    OFFSET_OF_UNKNOWN_PARTITION Warning(InvalidOffsets) WrongOffsets Nothing "O14" FINDING_OFFSET_OF_UNKNOWN_PARTITION FINDING_OFFSET_OF_UNKNOWN_PARTITION_ADVICE;
    OFFSETS_BY_POSITION Warning(InvalidOffsets) WrongOffsets Nothing "O8" FINDING_OFFSETS_BY_POSITION FINDING_OFFSETS_BY_POSITION_ADVICE;
    OFFSETS_FILE_REFUSED Error(BadOffsets) OffsetsAtRisk Backup "O6" FINDING_OFFSETS_FILE_REFUSED FINDING_OFFSETS_FILE_REFUSED_ADVICE;
    OFFSETS_FILE_WITHOUT_OFFSETS Info Note Nothing "O7" FINDING_OFFSETS_FILE_WITHOUT_OFFSETS FINDING_OFFSETS_FILE_WITHOUT_OFFSETS_ADVICE;
    OFFSETS_IN_OLD_SHAPE Error(BadOffsets) OffsetsAtRisk Backup "O5" FINDING_OFFSETS_IN_OLD_SHAPE FINDING_OFFSETS_IN_OLD_SHAPE_ADVICE;
    OFFSETS_UNKNOWN_FIELD Info Note Nothing "O13" FINDING_OFFSETS_UNKNOWN_FIELD FINDING_OFFSETS_UNKNOWN_FIELD_ADVICE;
    OFFSETS_WHITE_SPACE Info Note Nothing "O13" FINDING_OFFSETS_WHITE_SPACE FINDING_OFFSETS_WHITE_SPACE_ADVICE;
    OFFSETS_WITHOUT_FENCE Warning(Unfenced) Latent Nothing "O2" FINDING_OFFSETS_WITHOUT_FENCE FINDING_OFFSETS_WITHOUT_FENCE_ADVICE;
    PATHS_OUTSIDE Info Note Nothing "" FINDING_PATHS_OUTSIDE FINDING_PATHS_OUTSIDE_ADVICE;
    PRODUCER_EPOCH_AT_LIMIT Info Note Nothing "T10" FINDING_PRODUCER_EPOCH_AT_LIMIT FINDING_PRODUCER_EPOCH_AT_LIMIT_ADVICE;
    PRODUCER_ID_BEYOND_BLOCK Error(ProducerIds) Producers Nothing "T11" FINDING_PRODUCER_ID_BEYOND_BLOCK FINDING_PRODUCER_ID_BEYOND_BLOCK_ADVICE;
    PRODUCER_ID_SHARED Error(SharedProducerId) Producers Nothing "T9" FINDING_PRODUCER_ID_SHARED FINDING_PRODUCER_ID_SHARED_ADVICE;
    PRODUCER_IDS_MISSING Error(ProducerIds) Producers List "T12" FINDING_PRODUCER_IDS_MISSING FINDING_PRODUCER_IDS_MISSING_ADVICE;
    PRODUCER_IDS_REFUSED Error(ProducerIds) Producers Backup "T12" FINDING_PRODUCER_IDS_REFUSED FINDING_PRODUCER_IDS_REFUSED_ADVICE;
    PRODUCER_IDS_UNEVEN Warning(ProducerFiles) Producers Nothing "T13" FINDING_PRODUCER_IDS_UNEVEN FINDING_PRODUCER_IDS_UNEVEN_ADVICE;
    RETURNING_BROKER_STAYS_LIGHT Info Note Nothing "" FINDING_RETURNING_BROKER_STAYS_LIGHT FINDING_RETURNING_BROKER_STAYS_LIGHT_ADVICE;
    SLOT_EMPTY Info Note Nothing "T3" FINDING_SLOT_EMPTY FINDING_SLOT_EMPTY_ADVICE;
    SLOT_NEVER_READ Warning(UnreadSlot) Transactions Slots "T4" FINDING_SLOT_NEVER_READ FINDING_SLOT_NEVER_READ_ADVICE;
    SLOT_REFUSED Error(BadSlot) Transactions Backup "T2" FINDING_SLOT_REFUSED FINDING_SLOT_REFUSED_ADVICE;
    TRANSACTION_GROUP_ELSEWHERE Warning(UnstoredCommits) Unstored Nothing "T5" FINDING_TRANSACTION_GROUP_ELSEWHERE FINDING_TRANSACTION_GROUP_ELSEWHERE_ADVICE;
    TRANSACTION_IN_WRONG_SLOT Error(WrongSlot) Producers Slots "T1" FINDING_TRANSACTION_IN_WRONG_SLOT FINDING_TRANSACTION_IN_WRONG_SLOT_ADVICE;
    TRANSACTION_ONGOING Info Note Nothing "" FINDING_TRANSACTION_ONGOING FINDING_TRANSACTION_ONGOING_ADVICE;
    TRANSACTION_OVERDUE Error(StuckTransaction) Transactions Log "T5" FINDING_TRANSACTION_OVERDUE FINDING_TRANSACTION_OVERDUE_ADVICE;
    TRANSACTION_OWES_MARKERS Warning(OwedMarkers) Transactions Log "T8" FINDING_TRANSACTION_OWES_MARKERS FINDING_TRANSACTION_OWES_MARKERS_ADVICE;
    TRANSACTION_STUCK_PREPARED Error(StuckTransaction) Transactions Nothing "T7" FINDING_TRANSACTION_STUCK_PREPARED FINDING_TRANSACTION_STUCK_PREPARED_ADVICE;
    TRANSACTION_WITHOUT_TIMEOUT Warning(NoTimeout) Transactions Nothing "T6" FINDING_TRANSACTION_WITHOUT_TIMEOUT FINDING_TRANSACTION_WITHOUT_TIMEOUT_ADVICE;

    // Worst first.
    [IN_TABLES]
    OFFSETS_PARTITION_OFFLINE Error(Offline) NoCoordinator OffsetsTopic(" --unavailable-partitions") "" FINDING_OFFSETS_PARTITION_OFFLINE FINDING_OFFSETS_PARTITION_OFFLINE_ADVICE;
    OFFSETS_BELOW_MIN_ISR Error(BelowMinIsr) CommitsFail OffsetsTopic(" --under-min-isr-partitions") "" FINDING_OFFSETS_BELOW_MIN_ISR FINDING_OFFSETS_BELOW_MIN_ISR_ADVICE;
    PARTITION_OFFLINE Error(TopicOffline) Unavailable Topics("--unavailable-partitions") "" FINDING_PARTITION_OFFLINE FINDING_PARTITION_OFFLINE_ADVICE;
    BELOW_MIN_ISR Error(TopicBelowMinIsr) Unavailable Topics("--under-min-isr-partitions") "" FINDING_BELOW_MIN_ISR FINDING_BELOW_MIN_ISR_ADVICE;
    OFFSET_BEYOND_END Warning(InvalidOffsets) WrongOffsets Group("") "" FINDING_OFFSET_BEYOND_END FINDING_OFFSET_BEYOND_END_ADVICE;
    STOPPED_GROUP_LAG Warning(Stopped) Unconsumed Group("") "" FINDING_EMPTY_GROUP_LAG FINDING_EMPTY_GROUP_LAG_ADVICE;
    PARTITIONS_UNASSIGNED Warning(Unassigned) Unconsumed Group(" --members --verbose") "" FINDING_PARTITIONS_UNASSIGNED FINDING_PARTITIONS_UNASSIGNED_ADVICE;
    LAG_SKEWED Warning(LagSkewed) Lag Group("") "" FINDING_LAG_SKEWED FINDING_LAG_SKEWED_ADVICE;
    OFFSETS_UNDER_REPLICATED Warning(UnderReplicated) Fragile OffsetsTopic(" --under-replicated-partitions") "" FINDING_OFFSETS_UNDER_REPLICATED FINDING_OFFSETS_UNDER_REPLICATED_ADVICE;
    UNDER_REPLICATED Warning(Replicas) Fragile Topics("--under-replicated-partitions") "" FINDING_UNDER_REPLICATED FINDING_UNDER_REPLICATED_ADVICE;
    OFFSETS_NO_REDUNDANCY Warning(NoRedundancy) Fragile OffsetsTopic("") "" FINDING_OFFSETS_NO_REDUNDANCY FINDING_OFFSETS_NO_REDUNDANCY_ADVICE;
    TOO_FEW_REPLICAS Warning(FewReplicas) Fragile Topics("--under-min-isr-partitions") "" FINDING_TOO_FEW_REPLICAS FINDING_TOO_FEW_REPLICAS_ADVICE;
    COORDINATOR_MISMATCH Warning(Mismatch) Unknown Group(" --state") "" FINDING_COORDINATOR_MISMATCH FINDING_COORDINATOR_MISMATCH_ADVICE;
    GROUP_REBALANCING Warning(Rebalancing) Rebalancing Group(" --state") "" FINDING_GROUP_REBALANCING FINDING_GROUP_REBALANCING_ADVICE;
    COORDINATORS_SKEWED Warning(Skewed) Uneven OffsetsTopic("") "" FINDING_COORDINATORS_SKEWED FINDING_COORDINATORS_SKEWED_ADVICE;
    IDLE_MEMBERS Warning(Idle) Uneven Group(" --members --verbose") "" FINDING_IDLE_MEMBERS FINDING_IDLE_MEMBERS_ADVICE;
    EMPTY_GROUP_LAG Info Note Group("") "" FINDING_EMPTY_GROUP_LAG_SMALL FINDING_EMPTY_GROUP_LAG_ADVICE;

    // See `Kind::released` for their codes.
    [VARIANTS]
    ASSIGNMENT_IGNORED Error(IgnoredAssignment) Fragile RestartController "" FINDING_ASSIGNMENT_IGNORED FINDING_ASSIGNMENT_IGNORED_ADVICE;
    ASSIGNMENT_WENT_BACK Error(OldAssignment) Fragile Recompute "" FINDING_ASSIGNMENT_WENT_BACK FINDING_ASSIGNMENT_WENT_BACK_ADVICE;
    BROKER_LISTED_DEAD Warning(ListedDead) Fragile ReplacePod "" FINDING_BROKER_LISTED_DEAD FINDING_BROKER_LISTED_DEAD_ADVICE;
    BROKER_NOT_READY Warning(NotReady) NoCommits Pod "" FINDING_BROKER_NOT_READY FINDING_BROKER_NOT_READY_ADVICE;
    GROUPS_STOPPED_COMMITTING Warning(NoCommits) NoCommits Log "" FINDING_GROUPS_STOPPED_COMMITTING FINDING_GROUPS_STOPPED_COMMITTING_ADVICE;
    OFFSETS_TOO_FEW_REPLICAS Error(BelowMinIsr) CommitsFail OffsetsTopic(" --under-min-isr-partitions") "" FINDING_OFFSETS_BELOW_MIN_ISR_TOO_FEW_REPLICAS FINDING_OFFSETS_BELOW_MIN_ISR_TOO_FEW_REPLICAS_ADVICE;
    QUORUM_LOST Error(Quorum) Fragile Quorum "" FINDING_QUORUM_LOST FINDING_QUORUM_LOST_ADVICE;
    CONTROLLER_BEHIND Warning(Controller) Fragile Quorum "" FINDING_CONTROLLER_BEHIND FINDING_CONTROLLER_BEHIND_ADVICE;
    REASSIGNMENT_RUNNING Warning(Reassignment) Fragile Reassignments "" FINDING_REASSIGNMENT_RUNNING FINDING_REASSIGNMENT_RUNNING_ADVICE;
    HOT_OFFSETS_PARTITION Warning(Skewed) Uneven OffsetsTopic("") "" FINDING_COORDINATORS_SKEWED_HOT_PARTITION FINDING_COORDINATORS_SKEWED_HOT_PARTITION_ADVICE;
}
