//! Declares each kind of finding. `analyze`, `diff`, `guard`, `plan`, `diagnose` and the runbook read these rows.
//!
//! [`Kind`] describes the fields. The message of a kind's advice must refer to the sentences of its steps, which a test checks.

use super::Code::{InJsonOf, Of, Own};
use super::{Kind, Severity};
use crate::answer::Action::*;
use crate::answer::HarmKind;
use crate::answer::Operation::*;
use crate::answer::shared::*;
use crate::keys::*;
use crate::overview::Effect;

macro_rules! harm {
    (None) => {
        None
    };
    ($harm:ident) => {
        Some(HarmKind::$harm)
    };
}

macro_rules! kinds {
    ($([$list:ident] $($name:ident {
        code: $code:expr, severity: $severity:ident, harm: $harm:ident, effect: $effect:ident, row: $row:literal,
        messages: [$message:ident, $advice:ident], steps: $steps:expr
    })+)+) => {
        /// Orders kinds as they are listed, without comparing strings.
        #[allow(non_camel_case_types, reason = "named after the constants")]
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub(crate) enum Id { $($($name,)+)+ }
        $($(pub const $name: &Kind = &Kind {
            id: Id::$name,
            code: $code,
            severity: Severity::$severity,
            harm: harm!($harm),
            effect: Effect::$effect,
            row: $row,
            message: $message,
            advice: $advice,
            steps: $steps,
        };)+)+
        $(pub(super) const $list: &[&Kind] = &[$($name,)+];)+
    };
}

kinds! {
    // Sorted by code.
    [IN_VOLUMES]
    ASSIGNMENT_LEFTOVER { code: Own, severity: Info, harm: None, effect: Note, row: "A8",
        messages: [FINDING_ASSIGNMENT_LEFTOVER, FINDING_ASSIGNMENT_LEFTOVER_ADVICE], steps: &[Advice(Nothing)] }
    ASSIGNMENT_MISSING { code: Own, severity: Error, harm: NoAssignment, effect: Fragile, row: "",
        messages: [FINDING_ASSIGNMENT_MISSING, FINDING_ASSIGNMENT_MISSING_ADVICE], steps: &[Run(STEP_FIND_ASSIGNMENT, List), Follow(NEW_ASSIGNMENT)] }
    ASSIGNMENT_REFUSED { code: Own, severity: Error, harm: BadAssignment, effect: Fragile, row: "",
        messages: [FINDING_ASSIGNMENT_REFUSED, FINDING_ASSIGNMENT_REFUSED_ADVICE], steps: &[Say(STEP_CONFIRM_REFUSED), Follow(NEW_ASSIGNMENT)] }
    ASSIGNMENT_UNKNOWN_FIELD { code: Own, severity: Info, harm: None, effect: Note, row: "",
        messages: [FINDING_ASSIGNMENT_UNKNOWN_FIELD, FINDING_ASSIGNMENT_UNKNOWN_FIELD_ADVICE], steps: &[Advice(Nothing)] }
    ASSIGNMENT_UNREADABLE { code: Own, severity: Error, harm: UnreadAssignment, effect: Unknown, row: "",
        messages: [FINDING_ASSIGNMENT_UNREADABLE, FINDING_FILE_UNREADABLE_ADVICE], steps: &[Advice(List)] }
    BROKER_ROW_TWICE { code: Own, severity: Warning, harm: BrokerTwice, effect: Fragile, row: "",
        messages: [FINDING_BROKER_ROW_TWICE, FINDING_BROKER_ROW_TWICE_ADVICE], steps: &[Say(STEP_WAIT_FOR_REHASH), Follow(NEW_ASSIGNMENT)] }
    BROKER_STOPPED_COMMITTING { code: Own, severity: Warning, harm: Frozen, effect: NoCommits, row: "",
        messages: [FINDING_BROKER_STOPPED_COMMITTING, FINDING_BROKER_STOPPED_COMMITTING_ADVICE],
        steps: &[Run(STEP_CHECK_FROZEN, Pod), Follow(REPLACE_POD)] }
    BROKER_WITHOUT_RECENT_COMMITS { code: Own, severity: Info, harm: None, effect: NoCommits, row: "",
        messages: [FINDING_BROKER_WITHOUT_RECENT_COMMITS, FINDING_BROKER_WITHOUT_RECENT_COMMITS_ADVICE], steps: &[Advice(Pod)] }
    DIRECTORY_NAMED_LIKE_GROUP { code: Own, severity: Warning, harm: OffsetsDirectory, effect: Unstored, row: "O25",
        messages: [FINDING_DIRECTORY_NAMED_LIKE_GROUP, FINDING_DIRECTORY_NAMED_LIKE_GROUP_ADVICE],
        steps: &[Run(STEP_CONFIRM_DIRECTORY, List), Say(STEP_RENAME_DIRECTORY), CHECK_RESULT] }
    DOT_FILE_GROUP { code: Own, severity: Warning, harm: GroupIds, effect: Latent, row: "O17",
        messages: [FINDING_DOT_FILE_GROUP, FINDING_DOT_FILE_GROUP_ADVICE], steps: &[Advice(Nothing)] }
    ENTRY_AWAY_FROM_HOME { code: Own, severity: Info, harm: None, effect: Note, row: "",
        messages: [FINDING_ENTRY_AWAY_FROM_HOME, FINDING_ENTRY_AWAY_FROM_HOME_ADVICE], steps: &[Advice(Nothing)] }
    ENTRY_DIFFERS_FROM_HASH { code: Own, severity: Info, harm: None, effect: Note, row: "A5",
        messages: [FINDING_ENTRY_DIFFERS_FROM_HASH, FINDING_ENTRY_DIFFERS_FROM_HASH_ADVICE], steps: &[Advice(Nothing)] }
    ENTRY_FOR_EMPTY_GROUP_ID { code: Own, severity: Warning, harm: EmptyId, effect: Latent, row: "A7",
        messages: [FINDING_ENTRY_FOR_EMPTY_GROUP_ID, FINDING_ENTRY_FOR_EMPTY_GROUP_ID_ADVICE],
        steps: &[Run(STEP_FIND_MEMBERS, Members), Say(STEP_ID_NOT_EMPTY), Say(STEP_SWITCH_ID)] }
    ENTRY_NAMES_DEAD_BROKER { code: Own, severity: Error, harm: NoCoordinator, effect: NoCoordinator, row: "A1",
        messages: [FINDING_ENTRY_NAMES_DEAD_BROKER, FINDING_ENTRY_NAMES_DEAD_BROKER_ADVICE],
        steps: &[SAVE_OFFSETS, RepairMovedFiles, STOP_FOR_MOVE, RECOMPUTE, OrStartBroker, START_CONSUMERS, CHECK_RESULT] }
    ENTRY_NAMES_DRAINING_BROKER { code: Own, severity: Warning, harm: Draining, effect: Fragile, row: "A2",
        messages: [FINDING_ENTRY_NAMES_DRAINING_BROKER, FINDING_ENTRY_NAMES_DRAINING_BROKER_ADVICE],
        steps: &[Unless(STEP_UNLESS_RESTARTING), Follow(NEW_ASSIGNMENT)] }
    ENTRY_NAMES_UNKNOWN_BROKER { code: Own, severity: Error, harm: NoCoordinator, effect: NoCoordinator, row: "A3",
        messages: [FINDING_ENTRY_NAMES_UNKNOWN_BROKER, FINDING_ENTRY_NAMES_UNKNOWN_BROKER_ADVICE], steps: NEW_ASSIGNMENT }
    ENTRY_WITHOUT_OFFSETS_FILE { code: Own, severity: Info, harm: None, effect: Note, row: "A6",
        messages: [FINDING_ENTRY_WITHOUT_OFFSETS_FILE, FINDING_ENTRY_WITHOUT_OFFSETS_FILE_ADVICE], steps: &[Advice(Nothing)] }
    FENCE_IN_CAMEL_CASE { code: Own, severity: Warning, harm: Unfenced, effect: Latent, row: "O3",
        messages: [FINDING_FENCE_IN_CAMEL_CASE, FINDING_FENCE_IN_CAMEL_CASE_ADVICE], steps: &[Advice(Nothing)] }
    FENCE_KEY_NOT_A_NUMBER { code: Own, severity: Info, harm: None, effect: Note, row: "T16",
        messages: [FINDING_FENCE_KEY_NOT_A_NUMBER, FINDING_FENCE_KEY_NOT_A_NUMBER_ADVICE], steps: &[Advice(Nothing)] }
    FENCE_NEWER_THAN_ASSIGNMENT { code: Own, severity: Error, harm: Fenced, effect: CommitsFail, row: "O1",
        messages: [FINDING_FENCE_NEWER_THAN_ASSIGNMENT, FINDING_FENCE_NEWER_THAN_ASSIGNMENT_ADVICE],
        steps: &[Say(STEP_CONFIRM_FENCE), SAVE_FILE, Run(STEP_REMOVE_FENCE, PutBack), CHECK_RESULT] }
    FENCES_IN_ALL { code: Own, severity: Info, harm: None, effect: Note, row: "",
        messages: [FINDING_FENCES_IN_ALL, FINDING_FENCES_IN_ALL_ADVICE], steps: &[Advice(Nothing)] }
    FENCES_OF_UNKNOWN_BROKER { code: Own, severity: Info, harm: None, effect: Note, row: "T16",
        messages: [FINDING_FENCES_OF_UNKNOWN_BROKER, FINDING_FENCES_OF_UNKNOWN_BROKER_ADVICE], steps: &[Advice(Nothing)] }
    FENCES_REFUSED { code: Own, severity: Warning, harm: ProducerFiles, effect: Producers, row: "T15",
        messages: [FINDING_FENCES_REFUSED, FINDING_FENCES_REFUSED_ADVICE], steps: &[SAVE_FILE, Run(STEP_CORRECT_FENCES, PutBack), CHECK_RESULT] }
    FILE_UNREADABLE { code: Own, severity: Warning, harm: UnreadFile, effect: Unknown, row: "",
        messages: [FINDING_FILE_UNREADABLE, FINDING_FILE_UNREADABLE_ADVICE], steps: &[Advice(List)] }
    FOLDER_UNREADABLE { code: Own, severity: Error, harm: UnreadFolder, effect: Unknown, row: "",
        messages: [FINDING_FOLDER_UNREADABLE, FINDING_FILE_UNREADABLE_ADVICE], steps: &[Advice(Nothing)] }
    GROUP_HAS_EQUAL_ENTRIES { code: Own, severity: Warning, harm: RepeatedPins, effect: Latent, row: "A4",
        messages: [FINDING_GROUP_HAS_EQUAL_ENTRIES, FINDING_GROUP_HAS_EQUAL_ENTRIES_ADVICE], steps: &[Advice(Nothing)] }
    GROUP_HAS_TWO_ENTRIES { code: Own, severity: Error, harm: ConflictingPins, effect: Fragile, row: "A4",
        messages: [FINDING_GROUP_HAS_TWO_ENTRIES, FINDING_GROUP_HAS_TWO_ENTRIES_ADVICE],
        steps: &[Say(STEP_WAIT_FOR_REBALANCE), Follow(NEW_ASSIGNMENT)] }
    GROUP_ID_AT_LENGTH_LIMIT { code: Own, severity: Warning, harm: GroupIds, effect: Latent, row: "O21",
        messages: [FINDING_GROUP_ID_AT_LENGTH_LIMIT, FINDING_GROUP_ID_AT_LENGTH_LIMIT_ADVICE], steps: &[Advice(Nothing)] }
    GROUP_ID_ENDS_IN_BLANK { code: Own, severity: Info, harm: None, effect: Note, row: "O22",
        messages: [FINDING_GROUP_ID_ENDS_IN_BLANK, FINDING_GROUP_ID_ENDS_IN_BLANK_ADVICE], steps: &[Advice(Nothing)] }
    GROUP_ID_ENDS_IN_JSON { code: Own, severity: Info, harm: None, effect: Note, row: "O20",
        messages: [FINDING_GROUP_ID_ENDS_IN_JSON, FINDING_GROUP_ID_ENDS_IN_JSON_ADVICE], steps: &[Advice(Nothing)] }
    GROUP_ID_IS_A_PATH { code: Own, severity: Warning, harm: UnstoredCommits, effect: Unstored, row: "O24",
        messages: [FINDING_GROUP_ID_IS_A_PATH, FINDING_GROUP_ID_IS_A_PATH_ADVICE],
        steps: &[Run(STEP_FIND_MEMBERS, Members), Say(STEP_ID_WITHOUT_SLASH), Say(STEP_SWITCH_ID)] }
    GROUP_ID_TOO_LONG { code: Own, severity: Warning, harm: UnstoredCommits, effect: Unstored, row: "O21",
        messages: [FINDING_GROUP_ID_TOO_LONG, FINDING_GROUP_ID_TOO_LONG_ADVICE],
        steps: &[Run(STEP_FIND_MEMBERS, Members), Say(STEP_ID_SHORTER), Say(STEP_SWITCH_ID)] }
    GROUP_IN_SUBDIRECTORY { code: Own, severity: Warning, harm: UnstoredCommits, effect: Unstored, row: "O24",
        messages: [FINDING_GROUP_IN_SUBDIRECTORY, FINDING_GROUP_IN_SUBDIRECTORY_ADVICE],
        steps: &[Say(STEP_KEEP_DIRECTORY), Or(STEP_OR_OTHER_ID, Members)] }
    GROUPS_BY_HASH { code: Own, severity: Info, harm: None, effect: Note, row: "",
        messages: [FINDING_GROUPS_BY_HASH, FINDING_GROUPS_BY_HASH_ADVICE], steps: &[Advice(Nothing)] }
    GROUPS_DIFFER_IN_CASE { code: Own, severity: Warning, harm: GroupIds, effect: Latent, row: "O15",
        messages: [FINDING_GROUPS_DIFFER_IN_CASE, FINDING_GROUPS_DIFFER_IN_CASE_ADVICE], steps: &[Advice(Nothing)] }
    GROUPS_IN_ALL { code: Own, severity: Info, harm: None, effect: Note, row: "A9",
        messages: [FINDING_GROUPS_IN_ALL, FINDING_GROUPS_IN_ALL_ADVICE], steps: &[Advice(Nothing)] }
    GROUPS_LOOK_ALIKE { code: Own, severity: Warning, harm: GroupIds, effect: Latent, row: "O16",
        messages: [FINDING_GROUPS_LOOK_ALIKE, FINDING_GROUPS_LOOK_ALIKE_ADVICE], steps: &[Advice(Nothing)] }
    GROUPS_ON_FALLBACK { code: Own, severity: Info, harm: None, effect: Note, row: "",
        messages: [FINDING_GROUPS_ON_FALLBACK, FINDING_GROUPS_ON_FALLBACK_ADVICE], steps: &[Advice(Nothing)] }
    LEFTOVER_TEMPORARY_FILE { code: Own, severity: Info, harm: None, effect: Note, row: "O18",
        messages: [FINDING_LEFTOVER_TEMPORARY_FILE, FINDING_LEFTOVER_TEMPORARY_FILE_ADVICE], steps: &[Advice(Nothing)] }
    LOAD_BY_BROKER { code: Own, severity: Info, harm: None, effect: Note, row: "",
        messages: [FINDING_LOAD_BY_BROKER, FINDING_LOAD_BY_BROKER_ADVICE], steps: &[Advice(Nothing)] }
    MARKER_EMPTY { code: Own, severity: Warning, harm: Markers, effect: Transactions, row: "T14",
        messages: [FINDING_MARKER_EMPTY, FINDING_MARKER_EMPTY_ADVICE], steps: &[Run(STEP_CONFIRM_EMPTY, List), Say(STEP_CHECK_STUCK)] }
    MARKER_FOR_DOWN_BROKER { code: Own, severity: Warning, harm: Markers, effect: Transactions, row: "T14",
        messages: [FINDING_MARKER_FOR_DOWN_BROKER, FINDING_MARKER_FOR_DOWN_BROKER_ADVICE], steps: WRITE_MARKER }
    MARKER_FOR_UNKNOWN_BROKER { code: Own, severity: Warning, harm: Markers, effect: Transactions, row: "T8",
        messages: [FINDING_MARKER_FOR_UNKNOWN_BROKER, FINDING_MARKER_FOR_UNKNOWN_BROKER_ADVICE], steps: WRITE_MARKER }
    MARKER_REFUSED { code: Own, severity: Warning, harm: Markers, effect: Transactions, row: "T14",
        messages: [FINDING_MARKER_REFUSED, FINDING_MARKER_REFUSED_ADVICE], steps: &[Run(STEP_KEEP_MARKER, Backup), Say(STEP_CHECK_STUCK)] }
    MARKER_SUPERSEDED { code: Own, severity: Warning, harm: Markers, effect: Transactions, row: "T14",
        messages: [FINDING_MARKER_SUPERSEDED, FINDING_MARKER_SUPERSEDED_ADVICE], steps: &[Advice(Log)] }
    METADATA_WITHOUT_OFFSET { code: Own, severity: Warning, harm: InvalidOffsets, effect: WrongOffsets, row: "O4",
        messages: [FINDING_METADATA_WITHOUT_OFFSET, FINDING_METADATA_WITHOUT_OFFSET_ADVICE], steps: &[Advice(Nothing)] }
    NFS_TOMBSTONE { code: Own, severity: Info, harm: None, effect: Note, row: "O19",
        messages: [FINDING_NFS_TOMBSTONE, FINDING_NFS_TOMBSTONE_ADVICE], steps: &[Advice(Nothing)] }
    NO_BROKER_ALIVE { code: Own, severity: Error, harm: NoBroker, effect: NoCoordinator, row: "",
        messages: [FINDING_NO_BROKER_ALIVE, FINDING_NO_BROKER_ALIVE_ADVICE], steps: &[RepairFiles, Advice(Pods)] }
    NOT_A_GROUP_FILE { code: Own, severity: Info, harm: None, effect: Note, row: "O23",
        messages: [FINDING_NOT_A_GROUP_FILE, FINDING_NOT_A_GROUP_FILE_ADVICE], steps: &[Advice(Nothing)] }
    OFFSET_BELOW_ZERO { code: Own, severity: Warning, harm: InvalidOffsets, effect: WrongOffsets, row: "O9",
        messages: [FINDING_OFFSET_BELOW_ZERO, FINDING_OFFSET_BELOW_ZERO_ADVICE], steps: &[Advice(Nothing)] }
    OFFSET_BEYOND_53_BITS { code: Own, severity: Warning, harm: InvalidOffsets, effect: WrongOffsets, row: "O10",
        messages: [FINDING_OFFSET_BEYOND_53_BITS, FINDING_OFFSET_BEYOND_53_BITS_ADVICE], steps: &[Advice(Nothing)] }
    OFFSET_KEY_TWICE { code: Own, severity: Warning, harm: InvalidOffsets, effect: WrongOffsets, row: "O12",
        messages: [FINDING_OFFSET_KEY_TWICE, FINDING_OFFSET_KEY_TWICE_ADVICE], steps: &[Advice(Nothing)] }
    OFFSET_KEY_UNLIKELY { code: Own, severity: Warning, harm: InvalidOffsets, effect: WrongOffsets, row: "O11",
        messages: [FINDING_OFFSET_KEY_UNLIKELY, FINDING_OFFSET_KEY_UNLIKELY_ADVICE], steps: &[Advice(Nothing)] }
    OFFSET_KEY_UNREACHABLE { code: Own, severity: Warning, harm: InvalidOffsets, effect: WrongOffsets, row: "O11",
        messages: [FINDING_OFFSET_KEY_UNREACHABLE, FINDING_OFFSET_KEY_UNREACHABLE_ADVICE], steps: &[Advice(Nothing)] }
    OFFSET_OF_UNKNOWN_PARTITION { code: Own, severity: Warning, harm: InvalidOffsets, effect: WrongOffsets, row: "O14",
        messages: [FINDING_OFFSET_OF_UNKNOWN_PARTITION, FINDING_OFFSET_OF_UNKNOWN_PARTITION_ADVICE], steps: &[Advice(Nothing)] }
    OFFSETS_BY_POSITION { code: Own, severity: Warning, harm: InvalidOffsets, effect: WrongOffsets, row: "O8",
        messages: [FINDING_OFFSETS_BY_POSITION, FINDING_OFFSETS_BY_POSITION_ADVICE], steps: &[Advice(Nothing)] }
    OFFSETS_FILE_REFUSED { code: Own, severity: Error, harm: BadOffsets, effect: OffsetsAtRisk, row: "O6",
        messages: [FINDING_OFFSETS_FILE_REFUSED, FINDING_OFFSETS_FILE_REFUSED_ADVICE],
        steps: &[Say(STEP_STOP_CONSUMERS), SAVE_FILE, Run(STEP_REPAIR_OFFSETS, PutBack), Follow(RELOAD_OFFSETS)] }
    OFFSETS_FILE_WITHOUT_OFFSETS { code: Own, severity: Info, harm: None, effect: Note, row: "O7",
        messages: [FINDING_OFFSETS_FILE_WITHOUT_OFFSETS, FINDING_OFFSETS_FILE_WITHOUT_OFFSETS_ADVICE], steps: &[Advice(Nothing)] }
    OFFSETS_IN_OLD_SHAPE { code: Own, severity: Error, harm: BadOffsets, effect: OffsetsAtRisk, row: "O5",
        messages: [FINDING_OFFSETS_IN_OLD_SHAPE, FINDING_OFFSETS_IN_OLD_SHAPE_ADVICE],
        steps: &[Say(STEP_STOP_CONSUMERS), SAVE_FILE, Run(STEP_WRAP_OFFSETS, Repair), Follow(RELOAD_OFFSETS)] }
    OFFSETS_UNKNOWN_FIELD { code: Own, severity: Info, harm: None, effect: Note, row: "O13",
        messages: [FINDING_OFFSETS_UNKNOWN_FIELD, FINDING_OFFSETS_UNKNOWN_FIELD_ADVICE], steps: &[Advice(Nothing)] }
    OFFSETS_WHITE_SPACE { code: Own, severity: Info, harm: None, effect: Note, row: "O13",
        messages: [FINDING_OFFSETS_WHITE_SPACE, FINDING_OFFSETS_WHITE_SPACE_ADVICE], steps: &[Advice(Nothing)] }
    OFFSETS_WITHOUT_FENCE { code: Own, severity: Warning, harm: Unfenced, effect: Latent, row: "O2",
        messages: [FINDING_OFFSETS_WITHOUT_FENCE, FINDING_OFFSETS_WITHOUT_FENCE_ADVICE], steps: &[Advice(Nothing)] }
    PATHS_OUTSIDE { code: Own, severity: Info, harm: None, effect: Note, row: "",
        messages: [FINDING_PATHS_OUTSIDE, FINDING_PATHS_OUTSIDE_ADVICE], steps: &[Advice(Nothing)] }
    PRODUCER_EPOCH_AT_LIMIT { code: Own, severity: Info, harm: None, effect: Note, row: "T10",
        messages: [FINDING_PRODUCER_EPOCH_AT_LIMIT, FINDING_PRODUCER_EPOCH_AT_LIMIT_ADVICE], steps: &[Advice(Nothing)] }
    PRODUCER_ID_BEYOND_BLOCK { code: Own, severity: Error, harm: ProducerIds, effect: Producers, row: "T11",
        messages: [FINDING_PRODUCER_ID_BEYOND_BLOCK, FINDING_PRODUCER_ID_BEYOND_BLOCK_ADVICE], steps: &[RepairFiles, Follow(RAISE_NEXT_BLOCK)] }
    PRODUCER_ID_SHARED { code: Own, severity: Error, harm: SharedProducerId, effect: Producers, row: "T9",
        messages: [FINDING_PRODUCER_ID_SHARED, FINDING_PRODUCER_ID_SHARED_ADVICE], steps: &[Advice(Nothing)] }
    PRODUCER_IDS_MISSING { code: Own, severity: Error, harm: ProducerIds, effect: Producers, row: "T12",
        messages: [FINDING_PRODUCER_IDS_MISSING, FINDING_PRODUCER_IDS_MISSING_ADVICE],
        steps: &[Run(STEP_CREATE_BLOCK, List), RepairFiles, Follow(RAISE_NEXT_BLOCK)] }
    PRODUCER_IDS_REFUSED { code: Own, severity: Error, harm: ProducerIds, effect: Producers, row: "T12",
        messages: [FINDING_PRODUCER_IDS_REFUSED, FINDING_PRODUCER_IDS_REFUSED_ADVICE], steps: &[SAVE_FILE, RepairFiles, Follow(RAISE_NEXT_BLOCK)] }
    PRODUCER_IDS_UNEVEN { code: Own, severity: Warning, harm: ProducerFiles, effect: Producers, row: "T13",
        messages: [FINDING_PRODUCER_IDS_UNEVEN, FINDING_PRODUCER_IDS_UNEVEN_ADVICE],
        steps: &[RepairFiles, Unless(STEP_UNLESS_RAISED), Follow(RAISE_NEXT_BLOCK)] }
    RETURNING_BROKER_STAYS_LIGHT { code: Own, severity: Info, harm: None, effect: Note, row: "",
        messages: [FINDING_RETURNING_BROKER_STAYS_LIGHT, FINDING_RETURNING_BROKER_STAYS_LIGHT_ADVICE], steps: &[Advice(Nothing)] }
    SLOT_EMPTY { code: Own, severity: Info, harm: None, effect: Note, row: "T3",
        messages: [FINDING_SLOT_EMPTY, FINDING_SLOT_EMPTY_ADVICE], steps: &[Advice(Nothing)] }
    SLOT_NEVER_READ { code: Own, severity: Warning, harm: UnreadSlot, effect: Transactions, row: "T4",
        messages: [FINDING_SLOT_NEVER_READ, FINDING_SLOT_NEVER_READ_ADVICE], steps: COUNT_SLOTS }
    SLOT_REFUSED { code: Own, severity: Error, harm: BadSlot, effect: Transactions, row: "T2",
        messages: [FINDING_SLOT_REFUSED, FINDING_SLOT_REFUSED_ADVICE], steps: &[SAVE_FILE, Run(STEP_CORRECT_SLOT, PutBack), CHECK_RESULT] }
    TRANSACTION_GROUP_ELSEWHERE { code: Own, severity: Warning, harm: UnstoredCommits, effect: Unstored, row: "T5",
        messages: [FINDING_TRANSACTION_GROUP_ELSEWHERE, FINDING_TRANSACTION_GROUP_ELSEWHERE_ADVICE], steps: &[Advice(Nothing)] }
    TRANSACTION_IN_WRONG_SLOT { code: Own, severity: Error, harm: WrongSlot, effect: Producers, row: "T1",
        messages: [FINDING_TRANSACTION_IN_WRONG_SLOT, FINDING_TRANSACTION_IN_WRONG_SLOT_ADVICE], steps: COUNT_SLOTS }
    TRANSACTION_ONGOING { code: Own, severity: Info, harm: None, effect: Note, row: "",
        messages: [FINDING_TRANSACTION_ONGOING, FINDING_TRANSACTION_ONGOING_ADVICE], steps: &[Advice(Nothing)] }
    TRANSACTION_OVERDUE { code: Own, severity: Error, harm: StuckTransaction, effect: Transactions, row: "T5",
        messages: [FINDING_TRANSACTION_OVERDUE, FINDING_TRANSACTION_OVERDUE_ADVICE], steps: &[Advice(Log)] }
    TRANSACTION_OWES_MARKERS { code: Own, severity: Warning, harm: OwedMarkers, effect: Transactions, row: "T8",
        messages: [FINDING_TRANSACTION_OWES_MARKERS, FINDING_TRANSACTION_OWES_MARKERS_ADVICE],
        steps: &[Run(STEP_AWAIT_RETRY, Snapshot), Run(STEP_READ_MARKER_LOG, Log)] }
    TRANSACTION_STUCK_PREPARED { code: Own, severity: Error, harm: StuckTransaction, effect: Transactions, row: "T7",
        messages: [FINDING_TRANSACTION_STUCK_PREPARED, FINDING_TRANSACTION_STUCK_PREPARED_ADVICE], steps: &[Advice(Nothing)] }
    TRANSACTION_WITHOUT_TIMEOUT { code: Own, severity: Warning, harm: NoTimeout, effect: Transactions, row: "T6",
        messages: [FINDING_TRANSACTION_WITHOUT_TIMEOUT, FINDING_TRANSACTION_WITHOUT_TIMEOUT_ADVICE], steps: &[Advice(Nothing)] }

    // Worst first.
    [IN_TABLES]
    OFFSETS_PARTITION_OFFLINE { code: Own, severity: Error, harm: Offline, effect: NoCoordinator, row: "",
        messages: [FINDING_OFFSETS_PARTITION_OFFLINE, FINDING_OFFSETS_PARTITION_OFFLINE_ADVICE],
        steps: &[Advice(OffsetsTopic(" --unavailable-partitions"))] }
    OFFSETS_BELOW_MIN_ISR { code: Own, severity: Error, harm: BelowMinIsr, effect: CommitsFail, row: "",
        messages: [FINDING_OFFSETS_BELOW_MIN_ISR, FINDING_OFFSETS_BELOW_MIN_ISR_ADVICE],
        steps: &[Run(STEP_SYNC_BROKERS, OffsetsTopic(" --under-min-isr-partitions")), Or(STEP_OR_LOWER_MIN_ISR, Nothing)] }
    PARTITION_OFFLINE { code: Own, severity: Error, harm: TopicOffline, effect: Unavailable, row: "",
        messages: [FINDING_PARTITION_OFFLINE, FINDING_PARTITION_OFFLINE_ADVICE], steps: &[Advice(Topics("--unavailable-partitions"))] }
    BELOW_MIN_ISR { code: Own, severity: Error, harm: TopicBelowMinIsr, effect: Unavailable, row: "",
        messages: [FINDING_BELOW_MIN_ISR, FINDING_BELOW_MIN_ISR_ADVICE], steps: &[Advice(Topics("--under-min-isr-partitions"))] }
    OFFSET_BEYOND_END { code: Own, severity: Warning, harm: InvalidOffsets, effect: WrongOffsets, row: "",
        messages: [FINDING_OFFSET_BEYOND_END, FINDING_OFFSET_BEYOND_END_ADVICE],
        steps: &[Run(STEP_CONFIRM_BEYOND_END, Group("")), Say(STEP_STOP_FOR_RESET), Run(STEP_RESET_BEYOND_END, Reset), Say(STEP_START_AFTER_RESET)] }
    STOPPED_GROUP_LAG { code: Own, severity: Warning, harm: Stopped, effect: Unconsumed, row: "",
        messages: [FINDING_EMPTY_GROUP_LAG, FINDING_EMPTY_GROUP_LAG_ADVICE], steps: &[Advice(Group(""))] }
    PARTITIONS_UNASSIGNED { code: Own, severity: Warning, harm: Unassigned, effect: Unconsumed, row: "",
        messages: [FINDING_PARTITIONS_UNASSIGNED, FINDING_PARTITIONS_UNASSIGNED_ADVICE], steps: &[Advice(Group(" --members --verbose"))] }
    LAG_SKEWED { code: Own, severity: Warning, harm: LagSkewed, effect: Lag, row: "",
        messages: [FINDING_LAG_SKEWED, FINDING_LAG_SKEWED_ADVICE],
        steps: &[Run(STEP_COMPARE_LAG, Group("")), Say(STEP_OFFSET_STANDS), Say(STEP_OFFSET_ADVANCES)] }
    OFFSETS_UNDER_REPLICATED { code: Own, severity: Warning, harm: UnderReplicated, effect: Fragile, row: "",
        messages: [FINDING_OFFSETS_UNDER_REPLICATED, FINDING_OFFSETS_UNDER_REPLICATED_ADVICE],
        steps: &[Advice(OffsetsTopic(" --under-replicated-partitions"))] }
    UNDER_REPLICATED { code: Own, severity: Warning, harm: Replicas, effect: Fragile, row: "",
        messages: [FINDING_UNDER_REPLICATED, FINDING_UNDER_REPLICATED_ADVICE], steps: &[StartBrokers] }
    OFFSETS_NO_REDUNDANCY { code: Own, severity: Warning, harm: NoRedundancy, effect: Fragile, row: "",
        messages: [FINDING_OFFSETS_NO_REDUNDANCY, FINDING_OFFSETS_NO_REDUNDANCY_ADVICE], steps: &[Advice(OffsetsTopic(""))] }
    TOO_FEW_REPLICAS { code: Own, severity: Warning, harm: FewReplicas, effect: Fragile, row: "",
        messages: [FINDING_TOO_FEW_REPLICAS, FINDING_TOO_FEW_REPLICAS_ADVICE], steps: &[Advice(Topics("--under-min-isr-partitions"))] }
    COORDINATOR_MISMATCH { code: Own, severity: Warning, harm: Mismatch, effect: Unknown, row: "",
        messages: [FINDING_COORDINATOR_MISMATCH, FINDING_COORDINATOR_MISMATCH_ADVICE], steps: &[Advice(Group(" --state"))] }
    GROUP_REBALANCING { code: Own, severity: Warning, harm: Rebalancing, effect: Rebalancing, row: "",
        messages: [FINDING_GROUP_REBALANCING, FINDING_GROUP_REBALANCING_ADVICE], steps: &[Advice(Group(" --state"))] }
    COORDINATORS_SKEWED { code: Own, severity: Warning, harm: Skewed, effect: Uneven, row: "",
        messages: [FINDING_COORDINATORS_SKEWED, FINDING_COORDINATORS_SKEWED_ADVICE], steps: &[Advice(OffsetsTopic(""))] }
    IDLE_MEMBERS { code: Own, severity: Warning, harm: Idle, effect: Uneven, row: "",
        messages: [FINDING_IDLE_MEMBERS, FINDING_IDLE_MEMBERS_ADVICE],
        steps: &[Run(STEP_CHECK_ASSIGNOR, Group(" --members --verbose")), Say(STEP_FEWER_CONSUMERS), Or(STEP_OR_ADD_PARTITIONS, Nothing)] }
    EMPTY_GROUP_LAG { code: Of(STOPPED_GROUP_LAG), severity: Info, harm: None, effect: Note, row: "",
        messages: [FINDING_EMPTY_GROUP_LAG_SMALL, FINDING_EMPTY_GROUP_LAG_ADVICE], steps: &[Advice(Group(""))] }

    // Each of these shares the code of the nearest kind.
    [VARIANTS]
    ASSIGNMENT_IGNORED { code: Of(FENCE_NEWER_THAN_ASSIGNMENT), severity: Error, harm: IgnoredAssignment, effect: Fragile, row: "",
        messages: [FINDING_ASSIGNMENT_IGNORED, FINDING_ASSIGNMENT_IGNORED_ADVICE],
        steps: &[Say(STEP_CONFIRM_FENCE), RepairFiles, StopExposed, Run(STEP_RESTART_CONTROLLER, RestartDespite("assignment-ignored")), START_CONSUMERS, CHECK_RESULT] }
    ASSIGNMENT_WENT_BACK { code: Of(FENCE_NEWER_THAN_ASSIGNMENT), severity: Error, harm: OldAssignment, effect: Fragile, row: "",
        messages: [FINDING_ASSIGNMENT_WENT_BACK, FINDING_ASSIGNMENT_WENT_BACK_ADVICE], steps: &[Say(STEP_CONFIRM_REFUSED), Follow(NEW_ASSIGNMENT)] }
    BROKER_LISTED_DEAD { code: Of(BROKER_STOPPED_COMMITTING), severity: Warning, harm: ListedDead, effect: Fragile, row: "",
        messages: [FINDING_BROKER_LISTED_DEAD, FINDING_BROKER_LISTED_DEAD_ADVICE],
        steps: &[RepairFiles, Unless(STEP_UNLESS_JUST_READY), StopExposed, Run(STEP_REPLACE_READY_POD, ReplacePod), START_CONSUMERS, CHECK_RESULT] }
    BROKER_NOT_READY { code: Of(BROKER_STOPPED_COMMITTING), severity: Warning, harm: NotReady, effect: NoCommits, row: "",
        messages: [FINDING_BROKER_NOT_READY, FINDING_BROKER_NOT_READY_ADVICE], steps: &[Run(STEP_CHECK_NOT_READY, Pod), Follow(REPLACE_POD)] }
    GROUPS_STOPPED_COMMITTING { code: Of(BROKER_STOPPED_COMMITTING), severity: Warning, harm: NoCommits, effect: NoCommits, row: "",
        messages: [FINDING_GROUPS_STOPPED_COMMITTING, FINDING_GROUPS_STOPPED_COMMITTING_ADVICE], steps: &[Advice(Log)] }
    OFFSETS_TOO_FEW_REPLICAS { code: Of(OFFSETS_BELOW_MIN_ISR), severity: Error, harm: BelowMinIsr, effect: CommitsFail, row: "",
        messages: [FINDING_OFFSETS_BELOW_MIN_ISR_TOO_FEW_REPLICAS, FINDING_OFFSETS_BELOW_MIN_ISR_TOO_FEW_REPLICAS_ADVICE],
        steps: &[Run(STEP_ADD_OFFSETS_REPLICAS, OffsetsTopic(" --under-min-isr-partitions")), Or(STEP_OR_LOWER_MIN_ISR, Nothing)] }
    QUORUM_LOST { code: InJsonOf(PARTITION_OFFLINE), severity: Error, harm: Quorum, effect: Fragile, row: "",
        messages: [FINDING_QUORUM_LOST, FINDING_QUORUM_LOST_ADVICE], steps: &[Advice(Quorum)] }
    CONTROLLER_BEHIND { code: InJsonOf(UNDER_REPLICATED), severity: Warning, harm: Controller, effect: Fragile, row: "",
        messages: [FINDING_CONTROLLER_BEHIND, FINDING_CONTROLLER_BEHIND_ADVICE], steps: &[Advice(Quorum)] }
    REASSIGNMENT_RUNNING { code: InJsonOf(UNDER_REPLICATED), severity: Warning, harm: Reassignment, effect: Fragile, row: "",
        messages: [FINDING_REASSIGNMENT_RUNNING, FINDING_REASSIGNMENT_RUNNING_ADVICE], steps: &[Advice(Reassignments)] }
    DANGEROUS_SETTING { code: InJsonOf(OFFSETS_NO_REDUNDANCY), severity: Warning, harm: DangerousSetting, effect: Fragile, row: "",
        messages: [FINDING_DANGEROUS_SETTING, FINDING_DANGEROUS_SETTING_ADVICE], steps: &[Advice(Nothing)] }
    HOT_OFFSETS_PARTITION { code: Of(COORDINATORS_SKEWED), severity: Warning, harm: Skewed, effect: Uneven, row: "",
        messages: [FINDING_COORDINATORS_SKEWED_HOT_PARTITION, FINDING_COORDINATORS_SKEWED_HOT_PARTITION_ADVICE], steps: &[Advice(OffsetsTopic(""))] }
}
