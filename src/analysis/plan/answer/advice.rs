//! The steps that the answer of a plan can advise, with their sentences and commands.

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::first_few;

use super::risk::Repair;
use crate::answer::{Command, Step, then};
use crate::ignore::{BROKER_NOT_BACK, Field, Subject};
use crate::keys;
use crate::plan::facts::{Facts, System, Warning};
use crate::plan::{Load, Plan};
use crate::tables::controllers;

const NAMES_SHOWN: usize = 12;
/// More edits than these are too long to paste.
const EDITS_MAX: usize = 100;

#[derive(Clone)]
pub enum Advice<'a> {
    KeepBrokerRunning,
    KeepMajority,
    SyncControllers,
    SyncReplicas,
    AwaitReassignment,
    AddReplicas,
    AddReplicasOrAccept,
    OrLowerMinIsr,
    MoveReplicas,
    StopFewerBrokers,
    SaveOffsets,
    RepairOffsets(&'a [&'a Repair]),
    RepairProducerIds(&'a [&'a String]),
    CompleteInput,
    CheckBrokers(&'a [String]),
    CheckInactiveBroker,
    CheckAllBrokers,
    ResolveErrors(u32),
    PlanAgain,
    StopConsumers(&'a [String]),
    LoadOffsets,
    StartConsumers,
    Copy(System),
    Restart {
        system: System,
        brokers: Vec<&'a String>,
        has_controller: bool,
        batch: usize,
        command: Command,
    },
    MakeChanges {
        count: usize,
    },
    ResolveHold,
    AwaitRollout,
    /// Compares the copies, with `--ignore` entries for the nodes that the plan takes out of service.
    Compare(System, Vec<String>),
}

impl<'a> Advice<'a> {
    /// The steps for the changes themselves. `guard` waits until every broker is back, so it suits only restarts.
    pub fn changes(
        plan: &'a Plan,
        facts: &Facts,
        has_only_restarts: bool,
        deletes_pods: bool,
    ) -> Vec<Self> {
        let (system, count) = (facts.system, plan.steps.len());
        if !has_only_restarts {
            let absent = taken_out_of_service(plan).filter(|_| !facts.hides_brokers);
            let voters = facts
                .stopped_controllers
                .iter()
                .copied()
                .map(controllers::subject);
            return vec![
                Self::Copy(system),
                Self::MakeChanges { count },
                Self::Compare(
                    system,
                    absent.chain(voters).map(|one| one.entry()).collect(),
                ),
            ];
        }
        let started = || facts.starts(plan).map(|step| &step.brokers);
        let batches = match facts.hides_brokers {
            true => vec![vec![None]],
            false => started()
                .map(|ids| ids.iter().cloned().map(Some).collect())
                .collect(),
        };
        vec![Self::Restart {
            system,
            brokers: started().flatten().collect(),
            has_controller: facts.has_controller,
            batch: started().map(Vec::len).max().unwrap_or(1),
            command: Command::Restart {
                system,
                batches,
                deletes_pods,
            },
        }]
    }

    /// Whether the step says all that the warning does.
    pub fn states(&self, warning: &Warning) -> bool {
        matches!(warning, Warning::SuspectBrokers(_)) && matches!(self, Self::CheckBrokers(_))
    }

    /// Whether the step is a reassignment, or the alternative to one.
    pub const fn changes_replication(&self) -> bool {
        matches!(
            self,
            Self::AddReplicas
                | Self::AddReplicasOrAccept
                | Self::OrLowerMinIsr
                | Self::MoveReplicas
        )
    }

    /// What the step is for.
    pub const fn heading(&self) -> Key {
        match self {
            Self::KeepBrokerRunning | Self::KeepMajority | Self::StopFewerBrokers => {
                keys::PLAN_HEADING_CHANGE
            }
            Self::SaveOffsets | Self::RepairOffsets(_) | Self::RepairProducerIds(_) => {
                keys::PLAN_HEADING_REPAIR
            }
            Self::AddReplicas
            | Self::AddReplicasOrAccept
            | Self::OrLowerMinIsr
            | Self::MoveReplicas
            | Self::AwaitReassignment
            | Self::SyncReplicas => keys::PLAN_HEADING_REPLICAS,
            Self::CompleteInput
            | Self::CheckBrokers(_)
            | Self::CheckInactiveBroker
            | Self::CheckAllBrokers
            | Self::ResolveErrors(_)
            | Self::SyncControllers
            | Self::ResolveHold
            | Self::AwaitRollout
            | Self::PlanAgain => keys::PLAN_HEADING_CHECK,
            Self::StopConsumers(_)
            | Self::LoadOffsets
            | Self::StartConsumers
            | Self::Copy(_)
            | Self::Restart { .. }
            | Self::MakeChanges { .. }
            | Self::Compare(..) => keys::PLAN_HEADING_RUN,
        }
    }

    pub fn step(&self) -> Step {
        match self {
            Self::KeepBrokerRunning => Step::new(keys::PLAN_DO_KEEP_RUNNING),
            Self::KeepMajority => Step::new(keys::TABLES_PLAN_DO_MAJORITY),
            Self::SyncControllers => {
                Step::new(keys::TABLES_PLAN_DO_CONTROLLERS).running(Command::DescribeQuorum)
            }
            Self::SyncReplicas => {
                Step::new(keys::TABLES_PLAN_DO_SYNC).running(Command::UNDER_REPLICATED)
            }
            Self::AwaitReassignment => {
                Step::new(keys::TABLES_PLAN_DO_AWAIT).running(Command::ListReassignments)
            }
            Self::AddReplicas => reassign(keys::TABLES_PLAN_DO_REPLICAS.into()),
            Self::AddReplicasOrAccept => reassign(keys::TABLES_PLAN_DO_UNLESS.into()),
            Self::OrLowerMinIsr => Step::alternative(keys::TABLES_PLAN_DO_LOWER),
            Self::MoveReplicas => reassign(keys::TABLES_PLAN_DO_MOVE.into()),
            Self::StopFewerBrokers => Step::new(keys::TABLES_PLAN_DO_FEWER),
            Self::SaveOffsets => Step::save_offsets(),
            Self::RepairOffsets(repairs) => repair_offsets(repairs),
            Self::RepairProducerIds(brokers) => {
                let files =
                    Vec::from_iter(brokers.iter().map(|id| format!("producer_ids/{id}.json")));
                Step::new(
                    Message::new(keys::PLAN_DO_REPAIR_PRODUCER_IDS).with("items", files.join(", ")),
                )
            }
            Self::CompleteInput => Step::new(keys::PLAN_DO_WHOLE_INPUT),
            Self::CheckBrokers(brokers) => {
                let brokers = brokers.join(", ");
                Step::new(Message::new(keys::GATE_FROZEN_BROKERS).with("items", brokers))
            }
            Self::CheckInactiveBroker => {
                Step::new(keys::PLAN_DO_FIND_BROKER).running(Command::Analyze)
            }
            Self::CheckAllBrokers => Step::new(keys::PLAN_DO_CHECK_BROKERS),
            Self::ResolveErrors(count) => {
                let text = Message::new(keys::PLAN_DO_RESOLVE).with("count", *count);
                Step::new(text).running(Command::Analyze)
            }
            Self::PlanAgain => Step::new(keys::PLAN_DO_AGAIN).running(Command::Copy(System::Kaas)),
            Self::StopConsumers(ids) => Step::for_groups(keys::PLAN_DO_STOP_CONSUMERS, *ids),
            Self::LoadOffsets => Step::load_offsets(),
            Self::StartConsumers => Step::new(keys::PLAN_DO_START_CONSUMERS),
            Self::Copy(system) => Step::new(keys::PLAN_DO_COPY).running(Command::Copy(*system)),
            Self::Restart {
                system,
                brokers,
                has_controller,
                batch,
                command,
            } => {
                let key = if *has_controller {
                    keys::PLAN_DO_RESTART_NODES
                } else {
                    keys::PLAN_DO_RESTART
                };
                let text = Message::new(key)
                    .with("count", u32_of(brokers.len()))
                    .with("batch", u32_of(*batch))
                    .with("brokers", first_few(brokers, NAMES_SHOWN));
                let guard = match system {
                    System::Kaas => keys::PLAN_DO_GUARD,
                    System::Kafka => keys::TABLES_PLAN_DO_GUARD,
                };
                Step::new(then(text, guard.into())).running(command.clone())
            }
            Self::MakeChanges { count } => {
                Step::new(Message::new(keys::PLAN_DO_CHANGES).with("count", u32_of(*count)))
            }
            Self::ResolveHold => Step::new(keys::PLAN_DO_RESOLVE_HOLD).running(Command::Analyze),
            Self::AwaitRollout => {
                Step::new(keys::PLAN_DO_AWAIT_ROLLOUT).running(Command::AwaitRollout)
            }
            Self::Compare(system, absent) => {
                Step::new(keys::PLAN_DO_CHECK).running(Command::Compare(*system, absent.clone()))
            }
        }
    }
}

/// The brokers that are alive before the first step, and not after the last.
fn taken_out_of_service(plan: &Plan) -> impl Iterator<Item = Subject> {
    let last = plan.steps.last().map_or(&plan.load, |step| &step.load);
    let stays = |load: &Load| {
        last.iter()
            .any(|end| end.broker == load.broker && end.is_alive)
    };
    let gone = plan
        .load
        .iter()
        .filter(move |load| load.is_alive && !stays(load));
    gone.map(|load| Subject::of(Field::Broker, &*load.broker).with(Field::Code, BROKER_NOT_BACK))
}

fn reassign(text: Message) -> Step {
    Step::new(then(text, keys::TABLES_PLAN_COPYING.into())).running(Command::Reassign)
}

fn repair_offsets(repairs: &[&Repair]) -> Step {
    let ids = repairs.iter().map(|(id, _)| id);
    let mut step = Step::for_groups(keys::PLAN_DO_REPAIR_OFFSETS, ids);
    let edits = repairs.iter().filter_map(|(id, fix)| {
        let path = format!("__consumer_offsets/{id}.json");
        Some(Command::RepairFile(Some(path), (*fix)?))
    });
    let edits = Vec::from_iter(edits.take(EDITS_MAX));
    if (1..repairs.len()).contains(&edits.len()) {
        let some = Message::new(keys::PLAN_DO_REPAIR_SOME).with("count", u32_of(edits.len()));
        step.text = then(step.text, some);
    }
    step.running((!edits.is_empty()).then_some(Command::All(edits)))
}
