//! The steps and procedures that the declarations of several problems share.

use orrery_measure::answer::System;
use orrery_model::protocol::version::Behaviour;

use super::Operation::{
    ByBehaviour, Follow, On, Or, RepairFiles, Run, Say, StartBrokers, StopExposed, Unless, Use,
};
use super::{Action, Operation, Procedure, Remedy};
use crate::keys::*;

pub const SAVE_OFFSETS: Operation = Use(Remedy::SaveOffsets);
pub const SAVE_FILE: Operation = Run(STEP_SAVE_FILE, Action::Backup);
pub const STOP_FOR_MOVE: Operation = Say(STEP_STOP_FOR_MOVE);
pub const RECOMPUTE: Operation = Run(STEP_RECOMPUTE, Action::Recompute);
pub const START_CONSUMERS: Operation = Use(Remedy::StartConsumers);
pub const CHECK_RESULT: Operation = Use(Remedy::CheckResult);

/// Makes the controller of kaas write a new assignment.
pub const NEW_ASSIGNMENT: Procedure =
    &[SAVE_OFFSETS, RepairFiles, STOP_FOR_MOVE, RECOMPUTE, START_CONSUMERS, CHECK_RESULT];

/// Replaces the pod of a kaas broker that does not answer.
pub const REPLACE_POD: Procedure = &[
    RepairFiles,
    StopExposed,
    Run(STEP_DELETE_POD, Action::ReplacePod),
    START_CONSUMERS,
    CHECK_RESULT,
];

/// Makes a coordinator load an offsets file that has been corrected.
pub const RELOAD_OFFSETS: Procedure = &[
    RepairFiles,
    StopExposed,
    Run(STEP_RESTART_COORDINATOR, Action::Restart),
    START_CONSUMERS,
    CHECK_RESULT,
];

pub const REMOVE_BYTE_ORDER_MARK: Procedure = &[ByBehaviour {
    of: Behaviour::LoadsOnUse,
    without: &[Say(STEP_STOP_CONSUMERS), SAVE_FILE, REMOVE_MARK, Follow(RELOAD_OFFSETS)],
    with: &[Unless(STEP_UNLESS_CONSUMING), SAVE_FILE, REMOVE_MARK, CHECK_RESULT],
}];
const REMOVE_MARK: Operation = Run(STEP_REMOVE_BYTE_ORDER_MARK, Action::Repair);

pub const RAISE_NEXT_BLOCK: Procedure = &[
    StopExposed,
    Run(STEP_NEXT_BLOCK, Action::NextBlock),
    Run(STEP_RESTART_BROKER, Action::Restart),
    START_CONSUMERS,
    CHECK_RESULT,
];

pub const WRITE_MARKER: Procedure =
    &[Run(STEP_SAVE_MARKER, Action::Backup), Say(STEP_CHECK_STUCK), Say(STEP_WRITE_MARKER)];

pub const COUNT_SLOTS: Procedure =
    &[Run(STEP_PRINT_SLOTS, Action::Slots), Say(STEP_ANALYZE_SLOTS), Say(STEP_OLD_PRODUCER)];

pub const LOST_TOPICS: Procedure = &[
    Unless(WORSE_UNLESS_DELETED),
    On(System::Kafka, &[Say(WORSE_DO_DISKS)]),
    On(System::Kaas, &[Run(WORSE_DO_RESOURCES, Action::TopicResources), Say(WORSE_DO_CREATE)]),
];

pub const RESET_RUNNING: Procedure = &[Unless(WORSE_UNLESS_INTENDED), Say(WORSE_DO_RESET_SETTING)];

/// Puts a setting back on a Kafka broker that must not lead before that.
pub const RESET_STOPPED: Procedure =
    &[Unless(WORSE_UNLESS_INTENDED), STOP_BROKER, RESET, StartBrokers];

/// The same for a setting that has cut the broker's replicas. A follower never fetches the start of its log again.
pub const RESET_AND_REBUILD: Procedure = &[Unless(WORSE_UNLESS_INTENDED), Follow(REBUILD)];
pub const REBUILD_IF_CUT: Procedure = &[Unless(WORSE_UNLESS_NEVER_CUT), Follow(REBUILD)];
const REBUILD: Procedure =
    &[STOP_BROKER, RESET, Run(WORSE_DO_SET_ASIDE, Action::SetReplicasAside), StartBrokers];
const RESET: Operation = Say(WORSE_DO_RESET_STOPPED);
pub const STOP_BROKER: Operation = Say(WORSE_DO_STOP_BROKER);

pub const READ_REST: Procedure =
    &[Say(WORSE_DO_CHECK_RETENTION), Say(WORSE_DO_READ_REST), Follow(RESEND_RECORDS)];

pub const RESEND_RECORDS: Procedure = &[Say(WORSE_DO_RESEND)];

/// The way back from an upgrade of kaas whose new pods do not become Ready.
pub const ROLL_BACK: Procedure = &[
    Run(STEP_CHECK_UPGRADE, Action::Pods),
    Say(STEP_STOP_FOR_ROLLBACK),
    Run(STEP_ROLL_BACK, Action::RollBack),
    Or(STEP_OR_UNDO, Action::Undo),
    START_CONSUMERS,
];

/// Restarts the controller of kaas, which can move any group.
pub const RESTART_CONTROLLER: Procedure = &[
    Say(STEP_STOP_FOR_CONTROLLER),
    Run(STEP_RESTART_CONTROLLER, Action::RestartController),
    START_CONSUMERS,
    CHECK_RESULT,
];
