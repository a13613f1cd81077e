//! What an answer can advise. The declarations of problems, the comparisons and the plans take their steps from here.

mod action;
mod cause;
mod plan;
mod procedure;
mod restore;
pub mod shared;

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_input::copy::Rollout;
use orrery_input::volume::RunningVersion;
use orrery_measure::answer::{BrokerAction, Command, Election, Fix, Step, System, counted};
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::first_few;
use orrery_model::protocol::version::Behaviour;

use crate::wording::listed;
use crate::{keys, registry};

pub use self::action::Action;
pub use self::cause::CauseRemedy;
pub(crate) use self::procedure::{FileRepair, Known, actions};
pub use self::procedure::{Operation, Procedure, steps_of};
pub(crate) use self::restore::{Files, Restoration};

const NAMES_SHOWN: usize = 12;

/// More edits than these are too long to paste.
pub(crate) const EDITS_MAX: usize = 100;

/// A group, and its offsets file with the edit that it needs if that is known.
pub type OffsetsRepair = (String, Option<(String, Fix)>);

/// A topic whose replication is throttled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Throttle {
    pub topic: Arc<str>,
    pub is_pseudonym: bool,
    /// The settings of the topic that list throttled replicas.
    pub settings: Vec<&'static str>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remedy<'a> {
    // Evidence
    CopyKafka,
    WholeCopy,
    /// Takes the copy that a comparison needs to tell a pause from a stall.
    CopyLater(System),
    SwapCopies,
    CompareAgain(System),
    /// Comes before a restore while kaas can still move groups.
    CompareWhenBack,
    /// Fills the time for which a guard has no snapshots.
    CheckGap,
    /// Asks the logs of the consumers what the snapshots do not show.
    CheckResets,
    CheckRepeats,
    /// Asks where consumers start in a new partition.
    CheckResetPolicy,
    DescribeAgain,
    CompleteInput,
    /// The last step of a repair. Only a later commit shows which assignment the brokers use.
    CheckResult,

    // Brokers
    CheckPods,
    CheckBroker(&'a str),
    CheckSuspects(Vec<&'a str>),
    CheckListener(u32),
    CheckInactiveBroker,
    CheckAllBrokers,
    /// The list is empty if the brokers are not known.
    StartBrokers(Vec<u32>),
    Restart {
        system: System,
        brokers: Vec<&'a String>,
        has_controller: bool,
        batch: usize,
        /// Whether the last node is Kafka's active controller.
        ends_with_leader: bool,
        election: Election,
        command: Command,
    },
    /// Scales kaas to this number of pods.
    Scale(u32, Command),
    CheckCertificate(RunningVersion),
    MakeChanges {
        count: usize,
        command: Command,
    },
    AcceptDowntime,

    // Rollouts
    AwaitRollout,

    PauseRollout(&'a Rollout),
    /// Resumes the rollout with the `partition` that the `StatefulSet` had before the pause.
    ResumeRollout(u32),

    // The end of a guarded step
    CheckCommand(System),
    FindRestart,
    CheckStep(System),
    /// The same for a step whose expected restart no snapshot has shown.
    CheckRestart(System),
    /// The check of a step whose problem the user has repaired.
    CheckRepair(System),
    /// Compares a new snapshot with the kept ones. The `options` of `--ignore` accept the `problems`.
    CheckAccepting {
        system: System,
        options: String,
        problems: String,
    },
    LoadOffsetsAfterStep(RunningVersion),
    ContinueRollout,

    // Controllers
    /// Removes voters from a dynamic quorum, before their nodes stop for good. A static quorum has no directory ids.
    RemoveVoters(Vec<(u32, String)>),
    AddVoters(&'a [u32]),

    // Replicas
    AddReplicas,
    AddReplicasOrAccept,
    RemoveThrottle(&'a Throttle),
    OrLowerMinIsr,
    MoveReplicas,
    ElectLeaders,

    // Files of kaas
    /// Comes before anything that can move a group in kaas.
    SaveOffsets,
    RepairOffsets {
        repairs: &'a [OffsetsRepair],
        /// Whether a coordinator may have cached one of the files as empty.
        needs_restart: bool,
    },
    RepairProducerIds(&'a [String]),

    // Clients
    StopConsumers(&'a [String]),
    /// Follows a guard that has seen these groups commit.
    StopRunning(&'a BTreeSet<String>),
    /// Comes before a step that may move every group of kaas.
    StopAllConsumers,
    /// Comes before the restart of one kaas broker. The groups that this can move are not always known.
    StopExposed(Option<&'a [String]>),
    /// What a consumer with `assign()` needs after a restart of kaas.
    LoadOffsets(RunningVersion),
    StartConsumers,
    CheckConsumers,

    // Other problems
    OtherProblems,
    OtherBrokers(&'a [u32]),
    /// The options that accept known problems, and the number of those that are left out.
    Accept {
        options: String,
        more: usize,
        /// Whether an option accepts the move of a running kaas group.
        risks_offsets: bool,
        is_alternative: bool,
        is_detail: bool,
    },

    // The plan itself
    KeepBrokerRunning,
    KeepMajority,
    StopFewerBrokers,
    ResolveErrors(u32),
    ResolveHold,
    PlanAgain(System),
}

impl Remedy<'_> {
    /// The steps for voters whose nodes run with a new disk. There are none without such a voter.
    pub(crate) fn replace_voters(voters: &[(u32, String)]) -> Vec<Step> {
        let ids = Vec::from_iter(voters.iter().map(|(id, _)| *id));
        let Some(remove) = counted(keys::STEP_REMOVE_OLD_VOTERS, ids.len()) else {
            return Vec::new();
        };
        vec![
            Step::new(remove.with("items", listed(&ids))).running(remove_voters(voters)),
            Remedy::AddVoters(&ids).step(),
            Step::new(keys::STEP_CHECK_VOTERS).running(Command::DescribeQuorum),
        ]
    }

    #[must_use]
    pub fn step(&self) -> Step {
        let run = |key, command| Step::new(Message::new(key)).running(command);
        match self {
            Self::CopyKafka => run(keys::WORSE_DO_COPY, Command::Copy(System::Kafka)),
            Self::WholeCopy => run(keys::STEP_WHOLE_COPY, Command::Copy(System::Kaas))
                .under(keys::HEADING_EVIDENCE),
            Self::CopyLater(system) => run(keys::WORSE_DO_LATER, Command::CompareAgain(*system))
                .under(keys::HEADING_EVIDENCE),
            Self::SwapCopies => Step::new(keys::DIFF_DO_SWAP),
            Self::CompareAgain(system) => {
                run(keys::WORSE_DO_COMPARE, Command::CompareAgain(*system))
            }
            Self::CompareWhenBack => {
                Self::CompareAgain(System::Kaas).step().under(registry::BROKER_NOT_BACK.repair())
            }
            Self::CheckGap => Step::new(keys::WORSE_DO_CHECK_GAP).under(keys::HEADING_EVIDENCE),
            Self::CheckResets => {
                run(keys::WORSE_DO_CHECK_RESETS, Command::Diagnose).under(keys::HEADING_EVIDENCE)
            }
            Self::CheckRepeats => {
                Step::new(keys::WORSE_DO_CHECK_REPEATS).under(keys::HEADING_EVIDENCE)
            }
            Self::CheckResetPolicy => {
                Step::new(keys::WORSE_DO_CHECK_POLICY).under(keys::HEADING_EVIDENCE)
            }
            Self::DescribeAgain => Step::new(keys::TABLES_NO_TREND),
            Self::CompleteInput => Step::new(keys::PLAN_DO_WHOLE_INPUT),
            Self::CheckResult => run(keys::STEP_CHECK_RESULT, Command::Check),

            Self::CheckPods => run(keys::WORSE_DO_POD, Command::ListPods),
            Self::CheckBroker(id) => {
                Step::new(Message::new(keys::WORSE_DO_CHECK).with("broker", *id))
                    .running(Command::DescribePod(Some((*id).to_owned())))
            }
            Self::CheckListener(id) => Step::new(
                Message::new(keys::WORSE_DO_CHECK_LISTENER).with("broker", id.to_string()),
            ),
            Self::CheckSuspects(ids) => {
                Step::new(Message::new(keys::GATE_FROZEN_BROKERS).with("items", ids.join(", ")))
            }
            Self::CheckInactiveBroker => run(keys::PLAN_DO_FIND_BROKER, Command::Analyze),
            Self::CheckAllBrokers => Step::new(keys::PLAN_DO_CHECK_BROKERS),
            Self::StartBrokers(ids) if ids.is_empty() => {
                run(keys::STEP_SYNC_REPLICAS, Command::UNDER_REPLICATED)
            }
            Self::StartBrokers(ids) => {
                let text = Message::new(keys::WORSE_DO_START)
                    .with("count", u32_of(ids.len()))
                    .with("items", listed(ids));
                Step::new(text).running(Command::UNDER_REPLICATED)
            }
            Self::Restart {
                system,
                brokers,
                has_controller,
                batch,
                ends_with_leader,
                election,
                command,
            } => {
                let key = match has_controller {
                    true => keys::PLAN_DO_RESTART_NODES,
                    false => keys::PLAN_DO_RESTART,
                };
                let text = Message::new(key)
                    .with("count", u32_of(brokers.len()))
                    .with("batch", u32_of(*batch))
                    .with("brokers", first_few(brokers, NAMES_SHOWN));
                let guard = match system {
                    System::Kaas => keys::PLAN_DO_GUARD,
                    System::Kafka => keys::TABLES_PLAN_DO_GUARD,
                };
                let remarks = [
                    ends_with_leader.then_some(keys::TABLES_PLAN_DO_LEADER_LAST),
                    Some(guard),
                    (*election != Election::None).then_some(keys::TABLES_PLAN_DO_ELECT),
                ];
                Step::new(text).noting(remarks.into_iter().flatten()).running(command.clone())
            }
            Self::CheckCertificate(version) => {
                let text =
                    version.select(Behaviour::ReloadsCertificates, keys::PLAN_DO_CHECK_CERTIFICATE);
                Step::new(text).running(Command::CheckCertificate)
            }
            Self::Scale(pods, command) => {
                Step::new(Message::new(keys::PLAN_DO_SCALE).with("count", *pods))
                    .running(command.clone())
            }
            Self::MakeChanges { count, command } => {
                Step::new(Message::new(keys::PLAN_DO_CHANGES).with("count", u32_of(*count)))
                    .running(command.clone())
            }
            Self::AcceptDowntime => Step::new(keys::PLAN_DO_ACCEPT_DOWNTIME),

            Self::AwaitRollout => run(keys::WORSE_DO_AWAIT_ROLLOUT, Command::AwaitRollout),

            Self::PauseRollout(rollout) => {
                let ordinal = rollout.partition.unwrap_or_default();
                Step::new(Message::new(keys::WORSE_DO_PAUSE).with("ordinal", ordinal))
                    .running(Command::HoldPodsBelow(rollout.desired_replicas))
                    .under(keys::WORSE_HEADING_PAUSE)
            }
            Self::ResumeRollout(partition) => run(
                keys::GUARD_DO_RESUME,
                BrokerAction::ResumeRollout(*partition).guarded(System::Kaas, Vec::new()),
            )
            .under(keys::GUARD_HEADING_FINISH),

            Self::CheckCommand(system) => {
                let brokers = match system {
                    System::Kaas => Command::ListPods,
                    System::Kafka => Command::UNDER_REPLICATED,
                };
                run(keys::GUARD_DO_FINISH, brokers).under(keys::GUARD_HEADING_COMMAND)
            }
            Self::FindRestart => {
                Step::new(keys::GUARD_DO_FIND_RESTART).under(keys::GUARD_HEADING_COMMAND)
            }
            Self::CheckRepair(system) => {
                run(keys::GUARD_DO_CHECK_REPAIR, Command::CompareAgain(*system))
                    .under(keys::GUARD_HEADING_CHECK)
            }
            Self::CheckStep(system) => {
                Self::CompareAgain(*system).step().under(keys::GUARD_HEADING_CHECK)
            }
            Self::CheckRestart(system) => Self::CheckStep(*system)
                .step()
                .running(Command::CompareWith(*system, "--fail-on no-restart".to_owned())),
            Self::CheckAccepting { system, options, problems } => Step::alternative(
                Message::new(keys::GUARD_DO_CHECK_AGAIN).with("items", problems.as_str()),
            )
            .under(keys::GUARD_HEADING_CHECK_AGAIN)
            .running(Command::CompareWith(*system, options.clone()))
            .routine(),
            Self::LoadOffsetsAfterStep(version) => {
                Self::LoadOffsets(*version).step().under(keys::GUARD_HEADING_FINISH).routine()
            }
            Self::ContinueRollout => {
                Step::new(keys::GUARD_DO_CONTINUE).under(keys::GUARD_HEADING_FINISH).routine()
            }

            Self::RemoveVoters(voters) if voters.is_empty() => Step::new(keys::STEP_STATIC_QUORUM),
            Self::RemoveVoters(voters) => run(keys::STEP_REMOVE_VOTERS, remove_voters(voters)),
            Self::AddVoters(ids) => {
                let text = Message::new(keys::STEP_ADD_VOTERS)
                    .with("count", u32_of(ids.len()))
                    .with("items", listed(*ids));
                Step::new(text).running(Command::AddVoter)
            }

            Self::AddReplicas => reassign(keys::TABLES_PLAN_DO_REPLICAS.into()),
            Self::AddReplicasOrAccept => reassign(keys::TABLES_PLAN_DO_UNLESS.into()),
            Self::RemoveThrottle(Throttle { topic, is_pseudonym, settings }) => {
                let name = (!is_pseudonym).then(|| topic.to_string());
                Step::new(Message::new(keys::STEP_REMOVE_THROTTLE).with("topic", &**topic))
                    .running(Command::DeleteSettings(name, settings.clone()))
            }
            Self::OrLowerMinIsr => Step::alternative(keys::TABLES_PLAN_DO_LOWER),
            Self::MoveReplicas => reassign(keys::TABLES_PLAN_DO_MOVE.into()),
            Self::ElectLeaders => run(keys::WORSE_DO_ELECT, Command::ElectLeaders),

            Self::SaveOffsets => run(keys::STEP_SAVE_OFFSETS, Command::Copy(System::Kaas)),
            Self::RepairOffsets { repairs, needs_restart } => {
                repair_offsets(repairs, *needs_restart)
            }
            Self::RepairProducerIds(brokers) => {
                let files = brokers.iter().map(|id| format!("producer_ids/{id}.json"));
                let files = Vec::from_iter(files).join(", ");
                Step::new(Message::new(keys::PLAN_DO_REPAIR_PRODUCER_IDS).with("items", files))
            }

            Self::StopConsumers(ids) => Step::for_groups(keys::PLAN_DO_STOP_CONSUMERS, *ids),
            Self::StopRunning(ids) => Step::for_groups(keys::GUARD_DO_STOP_RUNNING, *ids),
            Self::StopAllConsumers => Step::new(keys::PLAN_DO_STOP_ALL),
            Self::StopExposed(None) => Step::new(keys::STEP_STOP_EXPOSED),
            Self::StopExposed(Some(ids)) => Step::for_groups(keys::STEP_STOP_NAMED, *ids),
            Self::LoadOffsets(version) => {
                Step::new(version.select(Behaviour::LoadsOnUse, keys::STEP_LOAD_OFFSETS))
                    .running(Command::LoadOffsets)
            }
            Self::StartConsumers => {
                let mut step = Step::new(keys::PLAN_DO_START_CONSUMERS);
                step.starts_consumers = true;
                step
            }
            Self::CheckConsumers => run(keys::WORSE_DO_CONSUMERS, Command::Diagnose),

            Self::Accept { options, more, risks_offsets, is_alternative, is_detail } => {
                let key = match risks_offsets {
                    true => keys::IGNORE_ACCEPT_MOVE,
                    false => keys::IGNORE_ACCEPT,
                };
                let text = Message::new(key).with("more", u32_of(*more));
                let step = match is_alternative {
                    true => Step::alternative(text).under(keys::IGNORE_ACCEPT_HEADING_OR),
                    false => Step::new(text).under(keys::IGNORE_ACCEPT_HEADING),
                };
                step.running(Command::Options(options.clone())).routine().detail_if(*is_detail)
            }

            Self::OtherProblems => Step::new(keys::WORSE_DO_OTHERS),
            Self::OtherBrokers(ids) => Step::new(
                Message::new(keys::WORSE_DO_OTHER_BROKERS)
                    .with("count", u32_of(ids.len()))
                    .with("items", listed(*ids)),
            ),

            Self::KeepBrokerRunning => Step::new(keys::PLAN_DO_KEEP_RUNNING),
            Self::KeepMajority => Step::new(keys::TABLES_PLAN_DO_MAJORITY),
            Self::StopFewerBrokers => Step::new(keys::TABLES_PLAN_DO_FEWER),
            Self::ResolveErrors(count) => {
                Step::new(Message::new(keys::PLAN_DO_RESOLVE).with("count", *count))
                    .running(Command::Analyze)
            }
            Self::ResolveHold => run(keys::PLAN_DO_RESOLVE_HOLD, Command::Analyze),
            Self::PlanAgain(system) => run(keys::PLAN_DO_AGAIN, Command::Copy(*system)),
        }
    }
}

fn remove_voters(voters: &[(u32, String)]) -> Command {
    let each = voters.iter().map(|(id, directory)| Command::RemoveVoter(*id, directory.clone()));
    Command::All(each.collect())
}

fn reassign(text: Message) -> Step {
    Step::new(text).noting([keys::TABLES_PLAN_COPYING]).running(Command::Reassign(Vec::new()))
}

fn repair_offsets(repairs: &[OffsetsRepair], needs_restart: bool) -> Step {
    let ids = repairs.iter().map(|(id, _)| id);
    let text = Message::new(keys::PLAN_DO_REPAIR_OFFSETS).with("restart", u32::from(needs_restart));
    let mut step = Step::for_groups(text, ids);
    let edits = repairs.iter().filter_map(|(_, edit)| {
        let (path, fix) = edit.clone()?;
        Some(Command::RepairFile(Some(path), fix))
    });
    let edits = Vec::from_iter(edits.take(EDITS_MAX));
    if (1..repairs.len()).contains(&edits.len()) {
        let some = Message::new(keys::PLAN_DO_REPAIR_SOME).with("count", u32_of(edits.len()));
        step.notes.push(some);
    }
    step.running((!edits.is_empty()).then_some(Command::All(edits)))
}
