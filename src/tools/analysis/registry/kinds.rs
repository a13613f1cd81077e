//! One row for each kind of problem. [`Kind`] describes the fields.
//!
//! Where nothing else decides, problems are listed in the order of these rows.

use orrery_input::volume::RunningVersion;
use orrery_measure::answer::{ResetTo, Stage, System, Urgency};
use orrery_model::protocol::version::Behaviour::*;

use super::RequiredInput::{Comparison, OneSnapshot, Plan};
use super::Versions::{All, By, With, Without};
use super::{Kind, Loss, Outage, Restart, Severity};
use crate::keys::*;
use crate::remedy::Action::*;
use crate::remedy::Operation::*;
use crate::remedy::Remedy;
use crate::remedy::shared::*;

macro_rules! system {
    (Any) => {
        None
    };
    ($system:ident) => {
        Some(System::$system)
    };
}

/// A row that kaas can have must say in which releases.
macro_rules! versions {
    (Kafka) => {
        All
    };
    ($system:ident $versions:expr) => {
        $versions
    };
}

macro_rules! kinds {
    (
        [harms] $($harm:ident {
            name: $name:expr, $(stored_as: $stored:literal,)? system: $system:ident $(($versions:expr))?, seen_in: $seen:ident, severity: $severity:ident,
            urgency: $urgency:ident, restart: $restart:ident, outage: $outage:ident, stage: $stage:ident, loss: $loss:ident,
            heading: $heading:literal, texts: $texts:expr, steps: $steps:expr
        })+
        [notes] $($note:ident {
            name: $note_name:literal, $(stored_as: $note_stored:literal,)? system: $note_system:ident $(($note_versions:expr))?, seen_in: $note_seen:ident,
            texts: $note_texts:expr, steps: $note_steps:expr
        })+
    ) => {
        /// Orders kinds as they are listed, without comparing strings.
        #[allow(non_camel_case_types, clippy::upper_case_acronyms, reason = "named after the constants")]
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub(crate) enum Id { $($harm,)+ $($note,)+ OF_LOG }

        $(pub const $harm: &Kind = &Kind {
            id: Id::$harm, name: $name, stored_as: &[$($stored)?], system: system!($system), versions: versions!($system $($versions)?), seen_in: $seen,
            severity: Severity::$severity, urgency: Urgency::$urgency, restart: Restart::$restart, outage: Outage::$outage,
            stage: Stage::$stage, loss: Loss::$loss, heading: Some($heading), words: None, texts: $texts, steps: $steps,
        };)+

        $(pub const $note: &Kind = &Kind {
            id: Id::$note, name: $note_name, stored_as: &[$($note_stored)?], system: system!($note_system), versions: versions!($note_system $($note_versions)?), seen_in: $note_seen,
            severity: Severity::Info, urgency: Urgency::Nothing, restart: Restart::Allows, outage: Outage::No,
            stage: Stage::Rest, loss: Loss::No, heading: None, words: None, texts: $note_texts, steps: $note_steps,
        };)+

        /// Every kind.
        pub const ALL: &[&Kind] = &[$($harm,)+ $($note,)+];
    };
}

kinds! {
    [harms]
    // What one snapshot shows. Errors come first.
    NO_BROKER_ALIVE { name: "no-broker-alive", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Brokers, loss: No, heading: "no-broker",
        texts: Some([FINDING_NO_BROKER_ALIVE, FINDING_NO_BROKER_ALIVE_ADVICE]), steps: &[RepairFiles, Advice(Pods)] }
    ASSIGNMENT_MISSING { name: "assignment-missing", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Holds, outage: No, stage: Files, loss: No, heading: "no-assignment",
        texts: Some([FINDING_ASSIGNMENT_MISSING, FINDING_ASSIGNMENT_MISSING_ADVICE]), steps: &[Run(STEP_FIND_ASSIGNMENT, List), Follow(NEW_ASSIGNMENT)] }
    ASSIGNMENT_REFUSED { name: "assignment-refused", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Holds, outage: No, stage: Files, loss: No, heading: "bad-assignment",
        texts: Some([FINDING_ASSIGNMENT_REFUSED, FINDING_ASSIGNMENT_REFUSED_ADVICE]), steps: &[Say(STEP_CONFIRM_REFUSED), Follow(NEW_ASSIGNMENT)] }
    ASSIGNMENT_UNREADABLE { name: "assignment-unreadable", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: Check, restart: Allows, outage: No, stage: Files, loss: No, heading: "unread-assignment",
        texts: Some([FINDING_ASSIGNMENT_UNREADABLE, FINDING_FILE_UNREADABLE_ADVICE]), steps: &[Advice(List)] }
    ASSIGNMENT_IGNORED { name: "assignment-ignored", stored_as: "fence-newer-than-assignment", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Holds, outage: No, stage: Files, loss: No, heading: "ignored-assignment",
        texts: Some([FINDING_ASSIGNMENT_IGNORED, FINDING_ASSIGNMENT_IGNORED_ADVICE]), steps: &[Say(STEP_CONFIRM_FENCE), RepairFiles, StopExposed, Run(STEP_RESTART_CONTROLLER, RestartDespite("assignment-ignored")), START_CONSUMERS, CHECK_RESULT] }
    ASSIGNMENT_WENT_BACK { name: "assignment-went-back", stored_as: "fence-newer-than-assignment", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Holds, outage: No, stage: Files, loss: No, heading: "old-assignment",
        texts: Some([FINDING_ASSIGNMENT_WENT_BACK, FINDING_ASSIGNMENT_WENT_BACK_ADVICE]), steps: &[Say(STEP_CONFIRM_REFUSED), Follow(NEW_ASSIGNMENT)] }
    QUORUM_LOST { name: "quorum-lost", system: Kafka, seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Holds, outage: Other, stage: Brokers, loss: No, heading: "quorum",
        texts: Some([FINDING_QUORUM_LOST, FINDING_QUORUM_LOST_ADVICE]), steps: &[Advice(Quorum)] }
    OFFSETS_PARTITION_OFFLINE { name: "offsets-partition-offline", system: Kafka, seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Holds, outage: Replicas, stage: Brokers, loss: No, heading: "offline",
        texts: Some([FINDING_OFFSETS_PARTITION_OFFLINE, FINDING_OFFSETS_PARTITION_OFFLINE_ADVICE]), steps: &[Advice(OffsetsTopic(" --unavailable-partitions"))] }
    OFFSETS_BELOW_MIN_ISR { name: "offsets-below-min-isr", system: Kafka, seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Holds, outage: Replicas, stage: Brokers, loss: No, heading: "below-min-isr",
        texts: Some([FINDING_OFFSETS_BELOW_MIN_ISR, FINDING_OFFSETS_BELOW_MIN_ISR_ADVICE]), steps: &[Run(STEP_SYNC_BROKERS, OffsetsTopic(" --under-min-isr-partitions")), Or(STEP_OR_LOWER_MIN_ISR, Nothing)] }
    OFFSETS_TOO_FEW_REPLICAS { name: "offsets-below-min-isr-too-few-replicas", stored_as: "offsets-below-min-isr", system: Kafka, seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Holds, outage: Replicas, stage: Brokers, loss: No, heading: "below-min-isr",
        texts: Some([FINDING_OFFSETS_BELOW_MIN_ISR_TOO_FEW_REPLICAS, FINDING_OFFSETS_BELOW_MIN_ISR_TOO_FEW_REPLICAS_ADVICE]), steps: &[Run(STEP_ADD_OFFSETS_REPLICAS, OffsetsTopic(" --under-min-isr-partitions")), Or(STEP_OR_LOWER_MIN_ISR, Nothing)] }
    PARTITION_OFFLINE { name: "partition-offline", system: Kafka, seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Holds, outage: Replicas, stage: Brokers, loss: No, heading: "topic-offline",
        texts: Some([FINDING_PARTITION_OFFLINE, FINDING_PARTITION_OFFLINE_ADVICE]), steps: &[Advice(Topics("--unavailable-partitions"))] }
    BELOW_MIN_ISR { name: "below-min-isr", system: Kafka, seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Holds, outage: Replicas, stage: Brokers, loss: No, heading: "topic-below-min-isr",
        texts: Some([FINDING_BELOW_MIN_ISR, FINDING_BELOW_MIN_ISR_ADVICE]), steps: &[Advice(Topics("--under-min-isr-partitions"))] }
    ENTRY_NAMES_DEAD_BROKER { name: "entry-names-dead-broker", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Files, loss: No, heading: "no-coordinator",
        texts: Some([FINDING_ENTRY_NAMES_DEAD_BROKER, FINDING_ENTRY_NAMES_DEAD_BROKER_ADVICE]), steps: &[SAVE_OFFSETS, RepairMovedFiles, STOP_FOR_MOVE, RECOMPUTE, OrStartBroker, START_CONSUMERS, CHECK_RESULT] }
    ENTRY_NAMES_UNKNOWN_BROKER { name: "entry-names-unknown-broker", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Files, loss: No, heading: "no-coordinator",
        texts: Some([FINDING_ENTRY_NAMES_UNKNOWN_BROKER, FINDING_ENTRY_NAMES_UNKNOWN_BROKER_ADVICE]), steps: NEW_ASSIGNMENT }
    FENCE_NEWER_THAN_ASSIGNMENT { name: "fence-newer-than-assignment", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Files, loss: No, heading: "fenced",
        texts: Some([FINDING_FENCE_NEWER_THAN_ASSIGNMENT, FINDING_FENCE_NEWER_THAN_ASSIGNMENT_ADVICE]), steps: &[Say(STEP_CONFIRM_FENCE), SAVE_FILE, Run(STEP_REMOVE_FENCE, PutBack), CHECK_RESULT] }
    OFFSETS_FILE_REFUSED { name: "offsets-file-refused", system: Kaas(By(LoadsOnUse)), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Holds, outage: No, stage: Files, loss: No, heading: "bad-offsets",
        texts: Some([FINDING_OFFSETS_FILE_REFUSED, FINDING_OFFSETS_FILE_REFUSED_ADVICE]), steps: &[ByBehaviour { of: LoadsOnUse,
            without: &[Say(STEP_STOP_CONSUMERS), SAVE_FILE, Run(STEP_REPAIR_OFFSETS, PutBack), Follow(RELOAD_OFFSETS)],
            with: &[Unless(STEP_UNLESS_CONSUMING), SAVE_FILE, Run(STEP_REPAIR_OFFSETS, PutBack), CHECK_RESULT] }] }
    OFFSETS_IN_OLD_SHAPE { name: "offsets-in-old-shape", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Holds, outage: No, stage: Files, loss: No, heading: "bad-offsets",
        texts: Some([FINDING_OFFSETS_IN_OLD_SHAPE, FINDING_OFFSETS_IN_OLD_SHAPE_ADVICE]), steps: &[Say(STEP_STOP_CONSUMERS), SAVE_FILE, Run(STEP_WRAP_OFFSETS, Repair), Follow(RELOAD_OFFSETS)] }
    OFFSETS_UNDER_OLD_NAME { name: "offsets-under-old-name", system: Kaas(With(EscapesFileNames)), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Files, loss: No, heading: "hidden-offsets",
        texts: Some([FINDING_OFFSETS_UNDER_OLD_NAME, FINDING_OFFSETS_UNDER_OLD_NAME_ADVICE]), steps: &[Say(STEP_STOP_HIDDEN), Run(STEP_RENAME_OFFSETS, Rename), START_CONSUMERS, CHECK_RESULT] }
    STAGED_OFFSETS_STRANDED { name: "staged-offsets-stranded", system: Kaas(With(StagesInFile)), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Holds, outage: No, stage: Files, loss: No, heading: "stranded-offsets",
        texts: Some([FINDING_STAGED_OFFSETS_STRANDED, FINDING_STAGED_OFFSETS_STRANDED_ADVICE]), steps: &[
            Say(STEP_STOP_STRANDED), SAVE_FILE, Run(STEP_LIST_STRANDED, ListResumeOffsets), Run(STEP_REPLACE_GROUP, ReplaceGroup), Say(STEP_SAME_COORDINATOR), START_CONSUMERS, CHECK_RESULT] }
    GROUP_HAS_TWO_ENTRIES { name: "group-has-two-entries", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActSoon, restart: Allows, outage: No, stage: Files, loss: No, heading: "conflicting-pins",
        texts: Some([FINDING_GROUP_HAS_TWO_ENTRIES, FINDING_GROUP_HAS_TWO_ENTRIES_ADVICE]), steps: &[Say(STEP_WAIT_FOR_REBALANCE), Follow(NEW_ASSIGNMENT)] }
    SLOT_REFUSED { name: "slot-refused", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Files, loss: No, heading: "bad-slot",
        texts: Some([FINDING_SLOT_REFUSED, FINDING_SLOT_REFUSED_ADVICE]), steps: &[SAVE_FILE, Run(STEP_CORRECT_SLOT, PutBack), CHECK_RESULT] }
    TRANSACTION_OVERDUE { name: "transaction-overdue", system: Kaas(By(FencesLikeKafka)), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Files, loss: No, heading: "stuck-transaction",
        texts: Some([FINDING_TRANSACTION_OVERDUE, FINDING_TRANSACTION_OVERDUE_ADVICE]), steps: &[Advice(Log)] }
    TRANSACTION_STUCK_PREPARED { name: "transaction-stuck-prepared", system: Kaas(Without(ResolvesOffsetsFirst)), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Files, loss: No, heading: "stuck-transaction",
        texts: Some([FINDING_TRANSACTION_STUCK_PREPARED, FINDING_TRANSACTION_STUCK_PREPARED_ADVICE]), steps: &[Advice(Nothing)] }
    TRANSACTION_IN_WRONG_SLOT { name: "transaction-in-wrong-slot", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActSoon, restart: Allows, outage: No, stage: Files, loss: No, heading: "wrong-slot",
        texts: Some([FINDING_TRANSACTION_IN_WRONG_SLOT, FINDING_TRANSACTION_IN_WRONG_SLOT_ADVICE]), steps: COUNT_SLOTS }
    PRODUCER_ID_BEYOND_BLOCK { name: "producer-id-beyond-block", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActSoon, restart: Holds, outage: No, stage: Files, loss: No, heading: "producer-ids",
        texts: Some([FINDING_PRODUCER_ID_BEYOND_BLOCK, FINDING_PRODUCER_ID_BEYOND_BLOCK_ADVICE]), steps: &[RepairFiles, Follow(RAISE_NEXT_BLOCK)] }
    PRODUCER_IDS_MISSING { name: "producer-ids-missing", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActSoon, restart: Holds, outage: No, stage: Files, loss: No, heading: "producer-ids",
        texts: Some([FINDING_PRODUCER_IDS_MISSING, FINDING_PRODUCER_IDS_MISSING_ADVICE]), steps: &[Run(STEP_CREATE_BLOCK, List), RepairFiles, Follow(RAISE_NEXT_BLOCK)] }
    PRODUCER_IDS_REFUSED { name: "producer-ids-refused", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActSoon, restart: Holds, outage: No, stage: Files, loss: No, heading: "producer-ids",
        texts: Some([FINDING_PRODUCER_IDS_REFUSED, FINDING_PRODUCER_IDS_REFUSED_ADVICE]), steps: &[SAVE_FILE, RepairFiles, Follow(RAISE_NEXT_BLOCK)] }
    PRODUCER_ID_SHARED { name: "producer-id-shared", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Files, loss: No, heading: "shared-producer-id",
        texts: Some([FINDING_PRODUCER_ID_SHARED, FINDING_PRODUCER_ID_SHARED_ADVICE]), steps: &[Advice(Nothing)] }
    FOLDER_UNREADABLE { name: "folder-unreadable", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: Check, restart: Allows, outage: No, stage: Files, loss: No, heading: "unread-folder",
        texts: Some([FINDING_FOLDER_UNREADABLE, FINDING_FILE_UNREADABLE_ADVICE]), steps: &[Advice(Nothing)] }
    BROKER_WITHOUT_HEARTBEATS { name: "broker-without-heartbeats", system: Kaas(All), seen_in: OneSnapshot, severity: Error,
        urgency: ActNow, restart: Holds, outage: Other, stage: Restart, loss: No, heading: "no-heartbeats",
        texts: Some([FINDING_BROKER_WITHOUT_HEARTBEATS, FINDING_BROKER_WITHOUT_HEARTBEATS_ADVICE]), steps: &[Unless(STEP_UNLESS_FAILOVER), RepairFiles, Say(STEP_STOP_FOR_CONTROLLER), Run(STEP_RESTART_SILENT_CONTROLLER, RestartController), START_CONSUMERS, CHECK_RESULT] }
    BROKER_ON_OLD_ASSIGNMENT { name: "broker-on-old-assignment", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Holds, outage: No, stage: Restart, loss: No, heading: "not-reloading",
        texts: Some([FINDING_BROKER_ON_OLD_ASSIGNMENT, FINDING_BROKER_ON_OLD_ASSIGNMENT_ADVICE]), steps: &[RepairFiles, StopExposed, Run(STEP_REPLACE_READY_POD, RestartDespite("broker-on-old-assignment")), START_CONSUMERS, CHECK_RESULT] }
    BROKER_NOT_READY { name: "broker-not-ready", stored_as: "broker-stopped-committing", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: ActNow, restart: Holds, outage: Pod, stage: Restart, loss: No, heading: "not-ready",
        texts: Some([FINDING_BROKER_NOT_READY, FINDING_BROKER_NOT_READY_ADVICE]), steps: &[Run(STEP_CHECK_NOT_READY, Pod), Follow(REPLACE_POD)] }
    BROKER_NOT_ANSWERING { name: "broker-not-answering", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Holds, outage: No, stage: Brokers, loss: No, heading: "not-answering",
        texts: Some([FINDING_BROKER_NOT_ANSWERING, FINDING_BROKER_NOT_ANSWERING_ADVICE]), steps: &[Advice(Pod)] }
    BROKER_LISTED_DEAD { name: "broker-listed-dead", stored_as: "broker-stopped-committing", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Holds, outage: Pod, stage: Restart, loss: No, heading: "listed-dead",
        texts: Some([FINDING_BROKER_LISTED_DEAD, FINDING_BROKER_LISTED_DEAD_ADVICE]), steps: &[RepairFiles, Unless(STEP_UNLESS_JUST_READY), StopExposed, Run(STEP_REPLACE_READY_POD, ReplacePod), START_CONSUMERS, CHECK_RESULT] }
    BROKER_STOPPED_COMMITTING { name: "broker-stopped-committing", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Restart, loss: No, heading: "frozen",
        texts: Some([FINDING_BROKER_STOPPED_COMMITTING, FINDING_BROKER_STOPPED_COMMITTING_ADVICE]), steps: &[Run(STEP_CHECK_FROZEN, Pod), Follow(REPLACE_POD)] }
    GROUPS_STOPPED_COMMITTING { name: "groups-stopped-committing", stored_as: "broker-stopped-committing", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "no-commits",
        texts: Some([FINDING_GROUPS_STOPPED_COMMITTING, FINDING_GROUPS_STOPPED_COMMITTING_ADVICE]), steps: &[Advice(Log)] }
    DIRECTORY_NAMED_LIKE_GROUP { name: "directory-named-like-group", system: Kaas(By(WritesFirst)), seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Holds, outage: No, stage: Rest, loss: No, heading: "offsets-directory",
        texts: Some([FINDING_DIRECTORY_NAMED_LIKE_GROUP, FINDING_DIRECTORY_NAMED_LIKE_GROUP_ADVICE]), steps: &[Run(STEP_CONFIRM_DIRECTORY, List), ByBehaviour { of: WritesFirst, without: &[Say(STEP_RENAME_DIRECTORY)], with: &[Say(STEP_RENAME_DIRECTORY_NOW)] }, CHECK_RESULT] }
    GROUP_ID_IS_A_PATH { name: "group-id-is-a-path", system: Kaas(Without(EscapesFileNames)), seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "unstored-commits",
        texts: Some([FINDING_GROUP_ID_IS_A_PATH, FINDING_GROUP_ID_IS_A_PATH_ADVICE]), steps: &[Run(STEP_FIND_MEMBERS, Members), Say(STEP_ID_WITHOUT_SLASH), Say(STEP_SWITCH_ID)] }
    GROUP_ID_TOO_LONG { name: "group-id-too-long", system: Kaas(By(EscapesFileNames)), seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "unstored-commits",
        texts: Some([FINDING_GROUP_ID_TOO_LONG, FINDING_GROUP_ID_TOO_LONG_ADVICE]), steps: &[Run(STEP_FIND_MEMBERS, Members), Say(STEP_ID_SHORTER), Say(STEP_SWITCH_ID)] }
    GROUP_IN_SUBDIRECTORY { name: "group-in-subdirectory", system: Kaas(Without(EscapesFileNames)), seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "unstored-commits",
        texts: Some([FINDING_GROUP_IN_SUBDIRECTORY, FINDING_GROUP_IN_SUBDIRECTORY_ADVICE]), steps: &[Say(STEP_KEEP_DIRECTORY), Or(STEP_OR_OTHER_ID, Members)] }
    TRANSACTION_GROUP_ELSEWHERE { name: "transaction-group-elsewhere", system: Kaas(By(StagesInFile)), seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "unstored-commits",
        texts: Some([FINDING_TRANSACTION_GROUP_ELSEWHERE, FINDING_TRANSACTION_GROUP_ELSEWHERE_ADVICE]), steps: &[ByBehaviour { of: StagesInFile, without: &[Advice(Nothing)], with: &[Say(STEP_SAME_COORDINATOR)] }] }
    ENTRY_NAMES_DRAINING_BROKER { name: "entry-names-draining-broker", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "draining",
        texts: Some([FINDING_ENTRY_NAMES_DRAINING_BROKER, FINDING_ENTRY_NAMES_DRAINING_BROKER_ADVICE]), steps: &[Unless(STEP_UNLESS_RESTARTING), Follow(NEW_ASSIGNMENT)] }
    MARKER_EMPTY { name: "marker-empty", system: Kaas(By(SetsMarkersAside)), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "markers",
        texts: Some([FINDING_MARKER_EMPTY, FINDING_MARKER_EMPTY_ADVICE]), steps: &[Run(STEP_CONFIRM_EMPTY, List), Say(STEP_CHECK_STUCK)] }
    MARKER_FOR_DOWN_BROKER { name: "marker-for-down-broker", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "markers",
        texts: Some([FINDING_MARKER_FOR_DOWN_BROKER, FINDING_MARKER_FOR_DOWN_BROKER_ADVICE]), steps: WRITE_MARKER }
    MARKER_FOR_UNKNOWN_BROKER { name: "marker-for-unknown-broker", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "markers",
        texts: Some([FINDING_MARKER_FOR_UNKNOWN_BROKER, FINDING_MARKER_FOR_UNKNOWN_BROKER_ADVICE]), steps: WRITE_MARKER }
    MARKER_REFUSED { name: "marker-refused", system: Kaas(By(SetsMarkersAside)), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "markers",
        texts: Some([FINDING_MARKER_REFUSED, FINDING_MARKER_REFUSED_ADVICE]), steps: &[Run(STEP_KEEP_MARKER, Backup), Say(STEP_CHECK_STUCK)] }
    MARKER_SET_ASIDE { name: "marker-set-aside", system: Kaas(With(SetsMarkersAside)), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "markers",
        texts: Some([FINDING_MARKER_SET_ASIDE, FINDING_MARKER_SET_ASIDE_ADVICE]), steps: &[Run(STEP_KEEP_MARKER, Backup), Say(STEP_CHECK_STUCK), Say(STEP_WRITE_MARKER), Say(STEP_DELETE_MARKER)] }
    MARKER_SUPERSEDED { name: "marker-superseded", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "markers",
        texts: Some([FINDING_MARKER_SUPERSEDED, FINDING_MARKER_SUPERSEDED_ADVICE]), steps: &[Advice(Log)] }
    TRANSACTION_OWES_MARKERS { name: "transaction-owes-markers", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Wait, restart: Holds, outage: No, stage: Rest, loss: No, heading: "owed-markers",
        texts: Some([FINDING_TRANSACTION_OWES_MARKERS, FINDING_TRANSACTION_OWES_MARKERS_ADVICE]), steps: &[Run(STEP_AWAIT_RETRY, Snapshot), Run(STEP_READ_MARKER_LOG, Log)] }
    TRANSACTION_WITHOUT_TIMEOUT { name: "transaction-without-timeout", system: Kaas(By(FencesLikeKafka)), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "no-timeout",
        texts: Some([FINDING_TRANSACTION_WITHOUT_TIMEOUT, FINDING_TRANSACTION_WITHOUT_TIMEOUT_ADVICE]), steps: &[ByBehaviour { of: FencesLikeKafka, without: &[Advice(Nothing)], with: &[Say(STEP_RESTART_PRODUCER)] }] }
    METADATA_WITHOUT_OFFSET { name: "metadata-without-offset", system: Kaas(By(LoadsOnUse)), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "invalid-offsets",
        texts: Some([FINDING_METADATA_WITHOUT_OFFSET, FINDING_METADATA_WITHOUT_OFFSET_ADVICE]), steps: &[Advice(Nothing)] }
    OFFSET_BELOW_ZERO { name: "offset-below-zero", system: Kaas(By(LoadsOnUse)), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "invalid-offsets",
        texts: Some([FINDING_OFFSET_BELOW_ZERO, FINDING_OFFSET_BELOW_ZERO_ADVICE]), steps: &[Advice(Nothing)] }
    OFFSET_BEYOND_53_BITS { name: "offset-beyond-53-bits", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "invalid-offsets",
        texts: Some([FINDING_OFFSET_BEYOND_53_BITS, FINDING_OFFSET_BEYOND_53_BITS_ADVICE]), steps: &[Advice(Nothing)] }
    OFFSET_KEY_TWICE { name: "offset-key-twice", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "invalid-offsets",
        texts: Some([FINDING_OFFSET_KEY_TWICE, FINDING_OFFSET_KEY_TWICE_ADVICE]), steps: &[Advice(Nothing)] }
    OFFSET_KEY_UNLIKELY { name: "offset-key-unlikely", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "invalid-offsets",
        texts: Some([FINDING_OFFSET_KEY_UNLIKELY, FINDING_OFFSET_KEY_UNLIKELY_ADVICE]), steps: &[Advice(Nothing)] }
    OFFSET_KEY_UNREACHABLE { name: "offset-key-unreachable", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "invalid-offsets",
        texts: Some([FINDING_OFFSET_KEY_UNREACHABLE, FINDING_OFFSET_KEY_UNREACHABLE_ADVICE]), steps: &[Advice(Nothing)] }
    OFFSET_OF_UNKNOWN_PARTITION { name: "offset-of-unknown-partition", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "invalid-offsets",
        texts: Some([FINDING_OFFSET_OF_UNKNOWN_PARTITION, FINDING_OFFSET_OF_UNKNOWN_PARTITION_ADVICE]), steps: &[Advice(Nothing)] }
    OFFSETS_BY_POSITION { name: "offsets-by-position", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "invalid-offsets",
        texts: Some([FINDING_OFFSETS_BY_POSITION, FINDING_OFFSETS_BY_POSITION_ADVICE]), steps: &[Advice(Nothing)] }
    OFFSET_BEYOND_END { name: "offset-beyond-end", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "invalid-offsets",
        texts: Some([FINDING_OFFSET_BEYOND_END, FINDING_OFFSET_BEYOND_END_ADVICE]), steps: &[Run(STEP_CONFIRM_BEYOND_END, Group("")), Say(STEP_STOP_FOR_RESET), Run(STEP_RESET_BEYOND_END, Reset(ResetTo::PartitionStart)), Say(STEP_START_AFTER_RESET)] }
    OFFSET_BEFORE_START { name: "offset-before-start", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "invalid-offsets",
        texts: Some([FINDING_OFFSET_BEFORE_START, FINDING_OFFSET_BEFORE_START_ADVICE]), steps: &[Advice(Group(""))] }
    STOPPED_GROUP_LAG { name: "empty-group-lag", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "stopped",
        texts: Some([FINDING_EMPTY_GROUP_LAG, FINDING_EMPTY_GROUP_LAG_ADVICE]), steps: &[Advice(Group(""))] }
    PARTITIONS_UNASSIGNED { name: "partitions-unassigned", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "unassigned",
        texts: Some([FINDING_PARTITIONS_UNASSIGNED, FINDING_PARTITIONS_UNASSIGNED_ADVICE]), steps: &[Advice(Group(" --members --verbose"))] }
    LAG_SKEWED { name: "lag-skewed", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "lag-skewed",
        texts: Some([FINDING_LAG_SKEWED, FINDING_LAG_SKEWED_ADVICE]), steps: &[Run(STEP_COMPARE_LAG, Group("")), Say(STEP_OFFSET_STANDS), Say(STEP_OFFSET_ADVANCES)] }
    CONTROLLER_BEHIND { name: "controller-behind", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Holds, outage: Other, stage: Brokers, loss: No, heading: "controller",
        texts: Some([FINDING_CONTROLLER_BEHIND, FINDING_CONTROLLER_BEHIND_ADVICE]), steps: &[Advice(Quorum)] }
    OFFSETS_UNDER_REPLICATED { name: "offsets-under-replicated", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Holds, outage: Replicas, stage: Brokers, loss: No, heading: "under-replicated",
        texts: Some([FINDING_OFFSETS_UNDER_REPLICATED, FINDING_OFFSETS_UNDER_REPLICATED_ADVICE]), steps: &[Advice(OffsetsTopic(" --under-replicated-partitions"))] }
    UNDER_REPLICATED { name: "under-replicated", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Holds, outage: Replicas, stage: Brokers, loss: No, heading: "replicas",
        texts: Some([FINDING_UNDER_REPLICATED, FINDING_UNDER_REPLICATED_ADVICE]), steps: &[StartBrokers] }
    REASSIGNMENT_RUNNING { name: "reassignment-running", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: Wait, restart: Holds, outage: Other, stage: Rest, loss: No, heading: "reassignment",
        texts: Some([FINDING_REASSIGNMENT_RUNNING, FINDING_REASSIGNMENT_RUNNING_ADVICE]), steps: &[Advice(Reassignments)] }
    FENCE_IN_CAMEL_CASE { name: "fence-in-camel-case", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Review, restart: Allows, outage: No, stage: Rest, loss: No, heading: "unfenced",
        texts: Some([FINDING_FENCE_IN_CAMEL_CASE, FINDING_FENCE_IN_CAMEL_CASE_ADVICE]), steps: &[Advice(Nothing)] }
    OFFSETS_WITHOUT_FENCE { name: "offsets-without-fence", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Review, restart: Allows, outage: No, stage: Rest, loss: No, heading: "unfenced",
        texts: Some([FINDING_OFFSETS_WITHOUT_FENCE, FINDING_OFFSETS_WITHOUT_FENCE_ADVICE]), steps: &[Advice(Nothing)] }
    BROKER_ROW_TWICE { name: "broker-row-twice", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "broker-twice",
        texts: Some([FINDING_BROKER_ROW_TWICE, FINDING_BROKER_ROW_TWICE_ADVICE]), steps: &[Say(STEP_WAIT_FOR_REHASH), Follow(NEW_ASSIGNMENT)] }
    GROUP_HAS_EQUAL_ENTRIES { name: "group-has-equal-entries", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Review, restart: Allows, outage: No, stage: Rest, loss: No, heading: "repeated-pins",
        texts: Some([FINDING_GROUP_HAS_EQUAL_ENTRIES, FINDING_GROUP_HAS_EQUAL_ENTRIES_ADVICE]), steps: &[Advice(Nothing)] }
    ENTRY_FOR_EMPTY_GROUP_ID { name: "entry-for-empty-group-id", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Review, restart: Allows, outage: No, stage: Rest, loss: No, heading: "empty-id",
        texts: Some([FINDING_ENTRY_FOR_EMPTY_GROUP_ID, FINDING_ENTRY_FOR_EMPTY_GROUP_ID_ADVICE]), steps: &[Run(STEP_FIND_MEMBERS, Members), Say(STEP_ID_NOT_EMPTY), Say(STEP_SWITCH_ID)] }
    UPGRADE_HIDES_OFFSETS { name: "upgrade-hides-offsets", system: Kaas(Without(EscapesFileNames)), seen_in: OneSnapshot, severity: Warning,
        urgency: Review, restart: Allows, outage: No, stage: Rest, loss: No, heading: "upgrade",
        texts: Some([FINDING_UPGRADE_HIDES_OFFSETS, FINDING_UPGRADE_HIDES_OFFSETS_ADVICE]), steps: &[Say(STEP_STOP_FOR_UPGRADE), Run(STEP_RENAME_AFTER_UPGRADE, Rename), START_CONSUMERS] }
    DOT_FILE_GROUP { name: "dot-file-group", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Review, restart: Allows, outage: No, stage: Rest, loss: No, heading: "group-ids",
        texts: Some([FINDING_DOT_FILE_GROUP, FINDING_DOT_FILE_GROUP_ADVICE]), steps: &[Advice(Nothing)] }
    GROUP_ID_AT_LENGTH_LIMIT { name: "group-id-at-length-limit", system: Kaas(By(EscapesFileNames)), seen_in: OneSnapshot, severity: Warning,
        urgency: Review, restart: Allows, outage: No, stage: Rest, loss: No, heading: "group-ids",
        texts: Some([FINDING_GROUP_ID_AT_LENGTH_LIMIT, FINDING_GROUP_ID_AT_LENGTH_LIMIT_ADVICE]), steps: &[Advice(Nothing)] }
    GROUPS_DIFFER_IN_CASE { name: "groups-differ-in-case", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Review, restart: Allows, outage: No, stage: Rest, loss: No, heading: "group-ids",
        texts: Some([FINDING_GROUPS_DIFFER_IN_CASE, FINDING_GROUPS_DIFFER_IN_CASE_ADVICE]), steps: &[Advice(Nothing)] }
    GROUPS_LOOK_ALIKE { name: "groups-look-alike", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Review, restart: Allows, outage: No, stage: Rest, loss: No, heading: "group-ids",
        texts: Some([FINDING_GROUPS_LOOK_ALIKE, FINDING_GROUPS_LOOK_ALIKE_ADVICE]), steps: &[Advice(Nothing)] }
    FENCES_REFUSED { name: "fences-refused", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "producer-files",
        texts: Some([FINDING_FENCES_REFUSED, FINDING_FENCES_REFUSED_ADVICE]), steps: &[SAVE_FILE, Run(STEP_CORRECT_FENCES, PutBack), CHECK_RESULT] }
    PRODUCER_IDS_UNEVEN { name: "producer-ids-uneven", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "producer-files",
        texts: Some([FINDING_PRODUCER_IDS_UNEVEN, FINDING_PRODUCER_IDS_UNEVEN_ADVICE]), steps: &[RepairFiles, Unless(STEP_UNLESS_RAISED), Follow(RAISE_NEXT_BLOCK)] }
    SLOT_NEVER_READ { name: "slot-never-read", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "unread-slot",
        texts: Some([FINDING_SLOT_NEVER_READ, FINDING_SLOT_NEVER_READ_ADVICE]), steps: COUNT_SLOTS }
    FILE_UNREADABLE { name: "file-unreadable", system: Kaas(All), seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "unread-file",
        texts: Some([FINDING_FILE_UNREADABLE, FINDING_FILE_UNREADABLE_ADVICE]), steps: &[Advice(List)] }
    DANGEROUS_SETTING { name: "dangerous-setting", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Brokers, loss: No, heading: "dangerous-setting",
        texts: Some([FINDING_DANGEROUS_SETTING, FINDING_DANGEROUS_SETTING_ADVICE]), steps: &[Advice(Nothing)] }
    OFFSETS_NO_REDUNDANCY { name: "offsets-no-redundancy", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "no-redundancy",
        texts: Some([FINDING_OFFSETS_NO_REDUNDANCY, FINDING_OFFSETS_NO_REDUNDANCY_ADVICE]), steps: &[Advice(OffsetsTopic(""))] }
    TOO_FEW_REPLICAS { name: "too-few-replicas", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "few-replicas",
        texts: Some([FINDING_TOO_FEW_REPLICAS, FINDING_TOO_FEW_REPLICAS_ADVICE]), steps: &[Advice(Topics("--under-min-isr-partitions"))] }
    COORDINATOR_MISMATCH { name: "coordinator-mismatch", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "mismatch",
        texts: Some([FINDING_COORDINATOR_MISMATCH, FINDING_COORDINATOR_MISMATCH_ADVICE]), steps: &[Advice(Group(" --state"))] }
    GROUP_REBALANCING { name: "group-rebalancing", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: Wait, restart: Allows, outage: No, stage: Rest, loss: No, heading: "rebalancing",
        texts: Some([FINDING_GROUP_REBALANCING, FINDING_GROUP_REBALANCING_ADVICE]), steps: &[Advice(Group(" --state"))] }
    COORDINATORS_SKEWED { name: "coordinators-skewed", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: Review, restart: Allows, outage: No, stage: Rest, loss: No, heading: "skewed",
        texts: Some([FINDING_COORDINATORS_SKEWED, FINDING_COORDINATORS_SKEWED_ADVICE]), steps: &[Advice(OffsetsTopic(""))] }
    HOT_OFFSETS_PARTITION { name: "coordinators-skewed-hot-partition", stored_as: "coordinators-skewed", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: Review, restart: Allows, outage: No, stage: Rest, loss: No, heading: "skewed",
        texts: Some([FINDING_COORDINATORS_SKEWED_HOT_PARTITION, FINDING_COORDINATORS_SKEWED_HOT_PARTITION_ADVICE]), steps: &[Advice(OffsetsTopic(""))] }
    IDLE_MEMBERS { name: "idle-members", system: Kafka, seen_in: OneSnapshot, severity: Warning,
        urgency: Review, restart: Allows, outage: No, stage: Rest, loss: No, heading: "idle",
        texts: Some([FINDING_IDLE_MEMBERS, FINDING_IDLE_MEMBERS_ADVICE]), steps: &[Run(STEP_CHECK_ASSIGNOR, Group(" --members --verbose")), Say(STEP_FEWER_CONSUMERS), Or(STEP_OR_ADD_PARTITIONS, Nothing)] }

    // What only a comparison or a plan shows.
    TOPIC_LOST { name: "topic-lost", system: Any(All), seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Topics, loss: Topics, heading: "topic-lost",
        texts: None, steps: LOST_TOPICS }
    VOLUME_WENT_BACK { name: "volume-went-back", system: Kaas(All), seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Topics, loss: No, heading: "volume-went-back",
        texts: None, steps: &[Say(WORSE_DO_CHECK_VOLUME)] }
    OFFSETS_TOPIC_GROWN { name: "offsets-topic-grown", system: Kafka, seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Topics, loss: No, heading: "offsets-topic-grown",
        texts: None, steps: &[Say(WORSE_DO_STOP_ALL), Run(WORSE_DO_SAVE_GROWN, Export), Say(WORSE_DO_RESTART_GROWN), Run(WORSE_DO_COMMIT_GROWN, Import), START_CONSUMERS] }
    UNLISTED_LEADER { name: "unlisted-leader", system: Kaas(All), seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Files, loss: No, heading: "unlisted-leader",
        texts: None, steps: &[SAVE_OFFSETS, STOP_FOR_MOVE, RECOMPUTE, START_CONSUMERS, Use(Remedy::CompareAgain(System::Kaas))] }
    LOG_TRUNCATED { name: "log-truncated", system: Kafka, seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Records, loss: Records, heading: "log-truncated",
        texts: None, steps: &[Say(WORSE_DO_TRUNCATED), Follow(RESEND_RECORDS)] }
    RECORDS_DELETED { name: "records-deleted", system: Kafka, seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Records, loss: Records, heading: "records-deleted",
        texts: None, steps: &[Follow(READ_REST), Follow(REBUILD_IF_CUT)] }
    OFFSET_LOST { name: "offset-lost", system: Any(All), seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Offsets, loss: Past, heading: "offset-lost",
        texts: None, steps: &[Restore] }
    OFFSET_RESET { name: "offset-reset", system: Any(All), seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Offsets, loss: Past, heading: "offset-reset",
        texts: None, steps: &[Restore] }
    BROKER_NOT_BACK { name: "broker-not-back", system: Any(All), seen_in: Comparison, severity: Warning,
        urgency: Check, restart: Holds, outage: Other, stage: Brokers, loss: No, heading: "broker-not-back",
        texts: None, steps: &[On(System::Kaas, &[Use(Remedy::CheckPods)]), On(System::Kafka, &[StartBrokers])] }
    CONSUMPTION_STOPPED { name: "consumption-stopped", system: Any(All), seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Consumers, loss: No, heading: "stalled",
        texts: None, steps: &[Use(Remedy::CheckConsumers)] }
    TRANSACTION_STATE_LOST { name: "transaction-state-lost", system: Kaas(All), seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Rest, loss: Past, heading: "transaction-state-lost",
        texts: None, steps: &[Say(WORSE_DO_PRODUCERS)] }
    PRODUCER_IDS_RESET { name: "producer-ids-reset", system: Kaas(All), seen_in: Comparison, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Files, loss: Past, heading: "producer-ids-reset",
        texts: None, steps: &[StopExposed, Run(WORSE_DO_NEXT_BLOCK, NextBlock), Run(STEP_RESTART_BROKER, Restart), START_CONSUMERS] }
    RESTARTED_AGAIN { name: "restarted-again", system: Any(All), seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Brokers, loss: Past, heading: "restarted-again",
        texts: None, steps: &[Say(WORSE_DO_FIND_CRASH)] }
    DOWN_TOGETHER { name: orrery_measure::answer::DOWN_TOGETHER, system: Any(All), seen_in: Comparison, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: Past, heading: "down-together",
        texts: None, steps: &[Say(WORSE_DO_ONE_AT_A_TIME)] }
    VERSION_REUSED { name: "assignment-version-reused", system: Kaas(All), seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Holds, outage: No, stage: Files, loss: No, heading: "version-reused",
        texts: None, steps: &[Follow(NEW_ASSIGNMENT)] }
    SETTING_CHANGED { name: "setting-changed", system: Kafka, seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Brokers, loss: No, heading: "setting-changed",
        texts: None, steps: RESET_AND_REBUILD }
    PARTITION_STOPPED { name: "partition-stopped", system: Any(All), seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Holds, outage: No, stage: Brokers, loss: No, heading: "partition-stopped",
        texts: None, steps: &[Unless(WORSE_UNLESS_QUIET), Say(WORSE_DO_CHECK_WRITES)] }
    INTERRUPTED { name: "interrupted", system: Kafka, seen_in: Comparison, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: Past, heading: "interrupted",
        texts: None, steps: &[Run(WORSE_DO_AVOID_OUTAGE, Topics("--under-replicated-partitions"))] }
    REPLICAS_REDUCED { name: "replicas-reduced", system: Kafka, seen_in: Comparison, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "replicas-reduced",
        texts: None, steps: &[Unless(WORSE_UNLESS_REDUCED), Run(WORSE_DO_ADD_REPLICAS, Reassign)] }
    VOTERS_REMOVED { name: "voters-removed", system: Kafka, seen_in: Comparison, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "voters-removed",
        texts: None, steps: &[Unless(WORSE_UNLESS_VOTERS), AddVoters] }
    VOTERS_LEFT { name: "voters-left", system: Kafka, seen_in: Plan, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "voters-left",
        texts: None, steps: &[Run(STEP_REMOVE_VOTERS, Quorum)] }
    OFFSETS_AT_RISK { name: "offsets-at-risk", system: Kaas(By(LoadsOnUse)), seen_in: Comparison, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: Possible, heading: "offsets-at-risk",
        texts: None, steps: &[StopExposed, Run(STEP_RESTART_COORDINATOR, Restart), Use(Remedy::LoadOffsets(RunningVersion::ANY)), START_CONSUMERS] }
    REPLICAS_LEFT { name: "replicas-left", system: Kafka, seen_in: Plan, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "replicas-left",
        texts: None, steps: &[Use(Remedy::MoveReplicas)] }
    PARTITION_LOST { name: "partition-lost", system: Kafka, seen_in: Plan, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Records, loss: Records, heading: "log-truncated",
        texts: None, steps: &[Use(Remedy::MoveReplicas)] }
    COMMITS_FAIL { name: "commits-fail", system: Any(All), seen_in: Plan, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Files, loss: No, heading: "fenced",
        texts: None, steps: &[Use(Remedy::StopFewerBrokers)] }
    TOO_FEW_CONTROLLERS { name: "too-few-controllers", system: Kafka, seen_in: Plan, severity: Warning,
        urgency: ActSoon, restart: Allows, outage: No, stage: Rest, loss: No, heading: "few-controllers",
        texts: None, steps: &[Say(STEP_THREE_VOTERS)] }

    // What keeps a comparison from telling.
    ROLLOUT_UNFINISHED { name: "rollout-unfinished", system: Kaas(All), seen_in: Comparison, severity: Info,
        urgency: Wait, restart: Holds, outage: Other, stage: Rest, loss: No, heading: "rollout",
        texts: None, steps: &[Use(Remedy::AwaitRollout), Use(Remedy::CompareAgain(System::Kaas))] }
    SETTINGS_UNREAD { name: "settings-unread", system: Kafka, seen_in: Comparison, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Brokers, loss: No, heading: "settings-unread",
        texts: None, steps: &[Unless(WORSE_UNLESS_REACHABLE), STOP_BROKER, Say(WORSE_DO_REACH_BROKER), StartBrokers] }
    WRITES_COLLAPSED { name: "writes-collapsed", stored_as: "writes-stopped", system: Kafka, seen_in: Comparison, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Brokers, loss: No, heading: "writes-collapsed",
        texts: None, steps: &[Unless(WORSE_UNLESS_FINISHED), Say(WORSE_DO_CHECK_PRODUCERS)] }
    PROGRESS_UNKNOWN { name: "progress-unknown", system: Any(All), seen_in: Comparison, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "progress",
        texts: None, steps: &[On(System::Kafka, &[Use(Remedy::CopyLater(System::Kafka))]), On(System::Kaas, &[Use(Remedy::CheckConsumers)])] }
    NO_EVIDENCE { name: "no-evidence", system: Kafka, seen_in: Comparison, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: Possible, heading: "no-evidence",
        texts: None, steps: &[Use(Remedy::CheckGap)] }
    NOT_COMPARED { name: "not-compared", system: Any(All), seen_in: Comparison, severity: Warning,
        urgency: Check, restart: Holds, outage: No, stage: Rest, loss: No, heading: "not-compared",
        texts: None, steps: &[Say(STEP_FIND_OFFSETS)] }
    TIMES_UNKNOWN { name: "times-unknown", system: Kaas(All), seen_in: Comparison, severity: Warning,
        urgency: Check, restart: Holds, outage: No, stage: Rest, loss: No, heading: "times-unknown",
        texts: None, steps: &[Use(Remedy::WholeCopy)] }
    BROKERS_UNKNOWN { name: "brokers-unknown", system: Kafka, seen_in: Comparison, severity: Warning,
        urgency: Check, restart: Holds, outage: No, stage: Rest, loss: No, heading: "brokers-unknown",
        texts: None, steps: &[Use(Remedy::CopyKafka)] }
    BACKLOG_VANISHED { name: "backlog-vanished", system: Kafka, seen_in: Comparison, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: Possible, heading: "skipped",
        texts: None, steps: &[Use(Remedy::CheckResets)] }
    PARTITIONS_ADDED { name: "partitions-added", system: Any(All), seen_in: Comparison, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: Possible, heading: "skipped",
        texts: None, steps: &[Use(Remedy::CheckResetPolicy)] }
    PARTITIONS_UNREAD { name: "partitions-unread", system: Any(All), seen_in: Comparison, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: Possible, heading: "skipped",
        texts: None, steps: &[Use(Remedy::CheckResetPolicy)] }

    // The limits that a user can set.
    LAG { name: "lag", system: Kafka, seen_in: Comparison, severity: Info,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "lag",
        texts: None, steps: &[Use(Remedy::CheckConsumers)] }
    STALLED { name: "stalled", system: Kafka, seen_in: Comparison, severity: Error,
        urgency: ActNow, restart: Allows, outage: No, stage: Consumers, loss: No, heading: "stalled",
        texts: None, steps: &[Use(Remedy::CheckConsumers)] }
    SLOW { name: "slow", system: Kafka, seen_in: Comparison, severity: Warning,
        urgency: Check, restart: Allows, outage: No, stage: Rest, loss: No, heading: "lag",
        texts: None, steps: &[Use(Remedy::CheckConsumers)] }

    [notes]
    ASSIGNMENT_LEFTOVER { name: "assignment-leftover", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_ASSIGNMENT_LEFTOVER, FINDING_ASSIGNMENT_LEFTOVER_ADVICE]), steps: &[Advice(Nothing)] }
    ASSIGNMENT_UNKNOWN_FIELD { name: "assignment-unknown-field", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_ASSIGNMENT_UNKNOWN_FIELD, FINDING_ASSIGNMENT_UNKNOWN_FIELD_ADVICE]), steps: &[Advice(Nothing)] }
    BROKER_WITHOUT_RECENT_COMMITS { name: "broker-without-recent-commits", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_BROKER_WITHOUT_RECENT_COMMITS, FINDING_BROKER_WITHOUT_RECENT_COMMITS_ADVICE]), steps: &[Advice(Pod)] }
    ENTRY_AWAY_FROM_HOME { name: "entry-away-from-home", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_ENTRY_AWAY_FROM_HOME, FINDING_ENTRY_AWAY_FROM_HOME_ADVICE]), steps: &[Advice(Nothing)] }
    ENTRY_DIFFERS_FROM_HASH { name: "entry-differs-from-hash", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_ENTRY_DIFFERS_FROM_HASH, FINDING_ENTRY_DIFFERS_FROM_HASH_ADVICE]), steps: &[Advice(Nothing)] }
    ENTRY_WITHOUT_OFFSETS_FILE { name: "entry-without-offsets-file", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_ENTRY_WITHOUT_OFFSETS_FILE, FINDING_ENTRY_WITHOUT_OFFSETS_FILE_ADVICE]), steps: &[Advice(Nothing)] }
    FENCE_KEY_NOT_A_NUMBER { name: "fence-key-not-a-number", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_FENCE_KEY_NOT_A_NUMBER, FINDING_FENCE_KEY_NOT_A_NUMBER_ADVICE]), steps: &[Advice(Nothing)] }
    FENCES_IN_ALL { name: "fences-in-all", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_FENCES_IN_ALL, FINDING_FENCES_IN_ALL_ADVICE]), steps: &[Advice(Nothing)] }
    FENCES_OF_UNKNOWN_BROKER { name: "fences-of-unknown-broker", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_FENCES_OF_UNKNOWN_BROKER, FINDING_FENCES_OF_UNKNOWN_BROKER_ADVICE]), steps: &[Advice(Nothing)] }
    GROUP_ID_ENDS_IN_BLANK { name: "group-id-ends-in-blank", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_GROUP_ID_ENDS_IN_BLANK, FINDING_GROUP_ID_ENDS_IN_BLANK_ADVICE]), steps: &[Advice(Nothing)] }
    GROUP_ID_ENDS_IN_JSON { name: "group-id-ends-in-json", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_GROUP_ID_ENDS_IN_JSON, FINDING_GROUP_ID_ENDS_IN_JSON_ADVICE]), steps: &[Advice(Nothing)] }
    GROUPS_BY_HASH { name: "groups-by-hash", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_GROUPS_BY_HASH, FINDING_GROUPS_BY_HASH_ADVICE]), steps: &[Advice(Nothing)] }
    GROUPS_IN_ALL { name: "groups-in-all", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_GROUPS_IN_ALL, FINDING_GROUPS_IN_ALL_ADVICE]), steps: &[Advice(Nothing)] }
    GROUPS_ON_FALLBACK { name: "groups-on-fallback", system: Kaas(By(LoadsOnUse)), seen_in: OneSnapshot,
        texts: Some([FINDING_GROUPS_ON_FALLBACK, FINDING_GROUPS_ON_FALLBACK_ADVICE]), steps: &[Advice(Nothing)] }
    LEFTOVER_TEMPORARY_FILE { name: "leftover-temporary-file", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_LEFTOVER_TEMPORARY_FILE, FINDING_LEFTOVER_TEMPORARY_FILE_ADVICE]), steps: &[Advice(Nothing)] }
    LOAD_BY_BROKER { name: "load-by-broker", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_LOAD_BY_BROKER, FINDING_LOAD_BY_BROKER_ADVICE]), steps: &[Advice(Nothing)] }
    NFS_TOMBSTONE { name: "nfs-tombstone", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_NFS_TOMBSTONE, FINDING_NFS_TOMBSTONE_ADVICE]), steps: &[Advice(Nothing)] }
    NOT_A_GROUP_FILE { name: "not-a-group-file", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_NOT_A_GROUP_FILE, FINDING_NOT_A_GROUP_FILE_ADVICE]), steps: &[Advice(Nothing)] }
    OFFSETS_FILE_WITHOUT_OFFSETS { name: "offsets-file-without-offsets", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_OFFSETS_FILE_WITHOUT_OFFSETS, FINDING_OFFSETS_FILE_WITHOUT_OFFSETS_ADVICE]), steps: &[Advice(Nothing)] }
    OFFSETS_UNKNOWN_FIELD { name: "offsets-unknown-field", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_OFFSETS_UNKNOWN_FIELD, FINDING_ASSIGNMENT_UNKNOWN_FIELD_ADVICE]), steps: &[Advice(Nothing)] }
    OFFSETS_WHITE_SPACE { name: "offsets-white-space", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_OFFSETS_WHITE_SPACE, FINDING_OFFSETS_WHITE_SPACE_ADVICE]), steps: &[Advice(Nothing)] }
    PATHS_OUTSIDE { name: "paths-outside", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_PATHS_OUTSIDE, FINDING_PATHS_OUTSIDE_ADVICE]), steps: &[Advice(Nothing)] }
    PRODUCER_EPOCH_AT_LIMIT { name: "producer-epoch-at-limit", system: Kaas(By(FencesLikeKafka)), seen_in: OneSnapshot,
        texts: Some([FINDING_PRODUCER_EPOCH_AT_LIMIT, FINDING_PRODUCER_EPOCH_AT_LIMIT_ADVICE]), steps: &[Advice(Nothing)] }
    RETURNING_BROKER_STAYS_LIGHT { name: "returning-broker-stays-light", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_RETURNING_BROKER_STAYS_LIGHT, FINDING_RETURNING_BROKER_STAYS_LIGHT_ADVICE]), steps: &[Advice(Nothing)] }
    SLOT_EMPTY { name: "slot-empty", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_SLOT_EMPTY, FINDING_SLOT_EMPTY_ADVICE]), steps: &[Advice(Nothing)] }
    TRANSACTION_ONGOING { name: "transaction-ongoing", system: Kaas(All), seen_in: OneSnapshot,
        texts: Some([FINDING_TRANSACTION_ONGOING, FINDING_TRANSACTION_ONGOING_ADVICE]), steps: &[Advice(Nothing)] }
    EMPTY_GROUP_LAG { name: "empty-group-lag-small", stored_as: "empty-group-lag", system: Kafka, seen_in: OneSnapshot,
        texts: Some([FINDING_EMPTY_GROUP_LAG_SMALL, FINDING_EMPTY_GROUP_LAG_ADVICE]), steps: &[Advice(Group(""))] }

    // The changes that a healthy cluster can show too.
    LAG_GREW { name: "lag-grew", system: Kafka, seen_in: Comparison, texts: None, steps: &[] }
    BEHIND { name: "behind", system: Kafka, seen_in: Comparison, texts: None, steps: &[] }
    VERSION_CHANGED { name: "version-changed", system: Any(All), seen_in: Comparison, texts: None, steps: &[] }
    BROKERS_REMOVED { name: "brokers-removed", system: Kaas(All), seen_in: Comparison, texts: None, steps: &[] }
    CONTROLLER_UNSTABLE { name: "controller-unstable", system: Any(All), seen_in: Comparison, texts: None, steps: &[] }
    COMMITS_STOPPED { name: "commits-stopped", system: Kaas(All), seen_in: Comparison, texts: None, steps: &[] }
    WRITES_STOPPED { name: "writes-stopped", system: Kafka, seen_in: Comparison, texts: None, steps: &[] }
    IDLE_GROUP_MOVED { name: "idle-group-moved", system: Kaas(By(LoadsOnUse)), seen_in: Comparison, texts: None, steps: &[] }
    MOVED_WITHOUT_RESTART { name: "moved-without-restart", system: Kaas(All), seen_in: Comparison, texts: None, steps: &[] }
    UNEXPLAINED_DIFFERENCE { name: "unexplained-difference", system: Any(All), seen_in: Comparison, texts: None, steps: &[] }
    TOPIC_ADDED { name: "topic-added", stored_as: "unexplained-difference", system: Any(All), seen_in: Comparison, texts: None, steps: &[] }
    GROUP_ADDED { name: "group-added", stored_as: "unexplained-difference", system: Any(All), seen_in: Comparison, texts: None, steps: &[] }
    GROUP_REMOVED { name: "group-removed", stored_as: "unexplained-difference", system: Any(All), seen_in: Comparison, texts: None, steps: &[] }
    MEMBERS_CHANGED { name: "members-changed", stored_as: "unexplained-difference", system: Kafka, seen_in: Comparison, texts: None, steps: &[] }
    TRANSACTION_ADDED { name: "transaction-added", stored_as: "unexplained-difference", system: Kaas(All), seen_in: Comparison, texts: None, steps: &[] }
}
