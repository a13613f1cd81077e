//! The steps that findings advise, and the sentence and command of each.

use orrery_model::base::messages::Key;

use super::command::Action;
use super::facts::{Facts, MarkerType, sentence};
use super::{Kind, Precondition};
use crate::answer::{Command, Step, System};
use crate::keys::*;

/// One thing to do about a finding. A name that begins with `Or` is an alternative to the steps
/// before it, and one with `Unless` is a caveat of the next step. In the template of a kind, optional fields are `None`.
#[derive(Clone, Copy)]
pub(super) enum RemedyStep<'f> {
    AddOffsetsReplicas,
    AnalyzeSlots,
    AwaitRetry,
    CheckAssignor,
    CheckFrozen,
    CheckNotReady,
    CheckResult,
    CheckStuck,
    ChooseIdWithoutSlash,
    ChooseNonEmptyId,
    ChooseShorterId,
    CompareLag,
    ConfirmBeyondEnd,
    ConfirmDirectory,
    ConfirmEmpty,
    ConfirmFence,
    ConfirmRefused,
    CorrectFences,
    CorrectSlot,
    CreateBlock,
    DeletePod,
    FindAssignment,
    FindMembers,
    IfOffsetAdvances,
    IfOffsetStands,
    KeepDirectory,
    KeepMarker,
    OrAddPartitions,
    OrLowerMinIsr,
    OrRecompute { broker: Option<&'f str> },
    OrUseOtherId,
    PrintSlots,
    ReadMarkerLog,
    Recompute,
    RemoveByteOrderMark,
    RemoveFence,
    RenameDirectory,
    RepairOffsets,
    ResetBeyondEnd,
    RestartBroker { broker: Option<&'f str> },
    RestartController { broker: Option<&'f str> },
    RestartCoordinator,
    RunFewerConsumers,
    SaveFile,
    SaveMarker,
    SetNextBlock { broker: Option<&'f str> },
    StartBroker { broker: Option<&'f str> },
    StartConsumers,
    StopConsumers,
    StopOldProducer,
    SwitchId,
    SyncBrokers,
    UnlessRaised,
    UnlessRestarting { broker: Option<&'f str> },
    WaitForRebalance,
    WaitForRehash,
    WrapOffsets,
    WriteMarker { marker: Option<MarkerType> },
    SaveOffsets,
    // The advice of a kind without a list of steps is its only step.
    FollowAdvice { facts: &'f Facts },
    RepairFiles { preconditions: &'f [Precondition] },
}

/// Gives each step its sentence and command. `command` fills in the names that are known.
pub(super) fn worded(
    remedy: &[RemedyStep<'_>],
    kind: &Kind,
    command: impl Fn(Action) -> Option<Command>,
) -> Vec<Step> {
    use RemedyStep::*;
    let run = |key: Key| Step::new(key).running(command(kind.action));
    let naming = |key, broker: Option<&str>| sentence(key, &[("broker", broker)]);
    let (mut steps, mut caveat) = (Vec::new(), None);
    for step in remedy {
        let worded = match *step {
            AddOffsetsReplicas => run(STEP_ADD_OFFSETS_REPLICAS),
            AnalyzeSlots => Step::new(STEP_ANALYZE_SLOTS),
            AwaitRetry => Step::new(STEP_AWAIT_RETRY).running(Command::Copy(System::Kaas)),
            CheckAssignor => run(STEP_CHECK_ASSIGNOR),
            CheckFrozen => run(STEP_CHECK_FROZEN),
            CheckNotReady => run(STEP_CHECK_NOT_READY),
            CheckResult => Step::check_result(),
            CheckStuck => Step::new(STEP_CHECK_STUCK),
            ChooseIdWithoutSlash => Step::new(STEP_ID_WITHOUT_SLASH),
            ChooseNonEmptyId => Step::new(STEP_ID_NOT_EMPTY),
            ChooseShorterId => Step::new(STEP_ID_SHORTER),
            CompareLag => run(STEP_COMPARE_LAG),
            ConfirmBeyondEnd => run(STEP_CONFIRM_BEYOND_END),
            ConfirmDirectory => run(STEP_CONFIRM_DIRECTORY),
            ConfirmEmpty => run(STEP_CONFIRM_EMPTY),
            ConfirmFence => Step::new(STEP_CONFIRM_FENCE),
            ConfirmRefused => Step::new(STEP_CONFIRM_REFUSED),
            CorrectFences => Step::new(STEP_CORRECT_FENCES),
            CorrectSlot => Step::new(STEP_CORRECT_SLOT),
            CreateBlock => run(STEP_CREATE_BLOCK),
            DeletePod => Step::new(STEP_DELETE_POD).running(command(Action::DeletePod)),
            FindAssignment => run(STEP_FIND_ASSIGNMENT),
            FindMembers => run(STEP_FIND_MEMBERS),
            IfOffsetAdvances => Step::new(STEP_OFFSET_ADVANCES),
            IfOffsetStands => Step::new(STEP_OFFSET_STANDS),
            KeepDirectory => Step::new(STEP_KEEP_DIRECTORY),
            KeepMarker => run(STEP_KEEP_MARKER),
            OrAddPartitions => Step::alternative(STEP_OR_ADD_PARTITIONS),
            OrLowerMinIsr => Step::alternative(STEP_OR_LOWER_MIN_ISR),
            OrRecompute { broker } => Step::alternative(naming(STEP_OR_RECOMPUTE, broker))
                .running(command(Action::Recompute)),
            OrUseOtherId => Step::alternative(STEP_OR_OTHER_ID).running(command(kind.action)),
            PrintSlots => run(STEP_PRINT_SLOTS),
            ReadMarkerLog => Step::new(STEP_READ_MARKER_LOG).running(command(Action::Log)),
            Recompute => Step::new(STEP_RECOMPUTE).running(command(Action::Recompute)),
            RemoveByteOrderMark => {
                Step::new(STEP_REMOVE_BYTE_ORDER_MARK).running(command(Action::Repair))
            }
            RemoveFence => Step::new(STEP_REMOVE_FENCE),
            RenameDirectory => Step::new(STEP_RENAME_DIRECTORY),
            RepairOffsets => Step::new(STEP_REPAIR_OFFSETS),
            ResetBeyondEnd => Step::new(STEP_RESET_BEYOND_END).running(command(Action::Reset)),
            RestartBroker { broker } => {
                Step::new(naming(STEP_RESTART_BROKER, broker)).running(command(Action::Restart))
            }
            RestartController { broker } => Step::new(naming(STEP_RESTART_CONTROLLER, broker))
                .running(command(Action::DeletePod)),
            RestartCoordinator => {
                Step::new(STEP_RESTART_COORDINATOR).running(command(Action::Restart))
            }

            RunFewerConsumers => Step::new(STEP_FEWER_CONSUMERS),
            SaveFile => run(STEP_SAVE_FILE),
            SaveMarker => run(STEP_SAVE_MARKER),
            SetNextBlock { broker } => {
                Step::new(naming(STEP_NEXT_BLOCK, broker)).running(command(Action::NextBlock))
            }
            StartBroker { broker } => {
                Step::new(naming(STEP_START_BROKER, broker)).running(command(Action::Pod))
            }
            StartConsumers => Step::new(PLAN_DO_START_CONSUMERS),
            StopConsumers => Step::new(STEP_STOP_CONSUMERS),
            StopOldProducer => Step::new(STEP_OLD_PRODUCER),
            SwitchId => Step::new(STEP_SWITCH_ID),
            SyncBrokers => run(STEP_SYNC_BROKERS),
            UnlessRaised => {
                caveat = Some(STEP_UNLESS_RAISED.into());
                continue;
            }
            UnlessRestarting { broker } => {
                caveat = Some(naming(STEP_UNLESS_RESTARTING, broker));
                continue;
            }
            WaitForRebalance => Step::new(STEP_WAIT_FOR_REBALANCE),
            WaitForRehash => Step::new(STEP_WAIT_FOR_REHASH),
            WrapOffsets => Step::new(STEP_WRAP_OFFSETS).running(command(Action::Repair)),
            WriteMarker { marker } => Step::new(sentence(
                STEP_WRITE_MARKER,
                &[("which", marker.map(<&str>::from))],
            )),
            SaveOffsets => Step::save_offsets(),
            FollowAdvice { facts } => Step::new(facts.advice(kind)).running(command(kind.action)),
            RepairFiles { preconditions } => {
                steps.extend(preconditions.iter().map(Precondition::step));
                continue;
            }
        };
        steps.push(Step {
            caveat: caveat.take(),
            ..worded
        });
    }
    steps
}

impl Step {
    /// The last step of a repair. Only a later commit shows which assignment the brokers use.
    pub(crate) fn check_result() -> Self {
        Self::new(STEP_CHECK_RESULT).running(Command::Check)
    }

    /// The step before anything that can move a group in kaas.
    #[must_use]
    pub fn save_offsets() -> Self {
        Self::new(STEP_SAVE_OFFSETS).running(Command::Copy(System::Kaas))
    }
}
