//! The steps that the answer of a plan can advise, with their sentences and commands.

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::first_few;

use crate::answer::Step;
use crate::keys;
use crate::plan::Plan;
use crate::plan::facts::{Facts, System, Warning};
use crate::volume::{FindingKind, describe_offsets_topic};

const NAMES_SHOWN: usize = 12;
const ANALYZE: &str = "kaas-orrery analyze COPY";
const COMPARE: &str = "kaas-orrery diff BEFORE AFTER --fail-on worse";
/// The placeholder keeps a pasted command from restarting a broker before its turn.
const DELETE_POD: &str = "kubectl delete pod \"$RELEASE-kaas-N\"";

#[derive(Clone)]
pub enum Advice<'a> {
    KeepBrokerRunning,
    SyncReplicas,
    AddReplicas,
    StopFewerBrokers,
    SaveOffsets,
    RepairOffsets {
        groups: Vec<&'a str>,
        finding: &'static FindingKind,
    },
    RepairProducerIds {
        broker: &'a str,
        finding: &'static FindingKind,
    },
    CompleteInput,
    CheckBrokers(&'a [String]),
    CheckInactiveBroker,
    CheckAllBrokers,
    ResolveErrors {
        count: u32,
        are_all: bool,
    },
    PlanAgain,
    StopConsumers,
    Copy(System),
    Restart {
        brokers: Vec<&'a String>,
        batch: usize,
        deletes_pods: bool,
    },
    MakeChanges {
        count: usize,
    },
    WaitForReplicas,
    Compare(System),
}

impl<'a> Advice<'a> {
    /// The instruction for the changes themselves. With `is_one_restart`, the plan does nothing else.
    pub fn change(plan: &'a Plan, facts: &Facts, is_one_restart: bool, deletes_pods: bool) -> Self {
        if !is_one_restart {
            let count = plan.steps.len();
            return Self::MakeChanges { count };
        }
        let batches = || facts.starts(plan).map(|step| &step.brokers);
        Self::Restart {
            brokers: batches().flatten().collect(),
            batch: batches().map(Vec::len).max().unwrap_or(1),
            deletes_pods,
        }
    }

    /// Whether the step says all that the warning does.
    pub fn states(&self, warning: &Warning) -> bool {
        matches!(warning, Warning::SuspectBrokers(_))
            && matches!(self, Self::CheckBrokers(brokers) if brokers.len() <= NAMES_SHOWN)
    }

    pub fn step(&self) -> Step {
        match self {
            Self::KeepBrokerRunning => Step::new(keys::PLAN_DO_KEEP_RUNNING),
            Self::SyncReplicas => Step::new(keys::TABLES_PLAN_DO_SYNC)
                .running(describe_offsets_topic() + " --under-replicated-partitions"),
            Self::AddReplicas => Step::new(keys::TABLES_PLAN_DO_REPLICAS),
            Self::StopFewerBrokers => Step::new(keys::TABLES_PLAN_DO_FEWER),
            Self::SaveOffsets => Step::save_offsets(),
            Self::RepairOffsets { groups, finding } => {
                let files = first_few(groups.iter().map(|id| format!("{id}.json")), NAMES_SHOWN);
                let text = Message::new(keys::PLAN_DO_REPAIR_OFFSETS).with("items", files);
                Step::new(text).running(finding.explain_command())
            }
            Self::RepairProducerIds { broker, finding } => {
                let text = Message::new(keys::START_NEEDS_PRODUCER_IDS)
                    .with("broker", *broker)
                    .with("path", format!("producer_ids/{broker}.json"));
                Step::new(text).running(finding.explain_command())
            }
            Self::CompleteInput => Step::new(keys::PLAN_DO_WHOLE_INPUT),
            Self::CheckBrokers(brokers) => {
                let brokers = first_few(*brokers, NAMES_SHOWN);
                Step::new(Message::new(keys::GATE_FROZEN_BROKERS).with("items", brokers))
            }
            Self::CheckInactiveBroker => {
                Step::new(keys::PLAN_DO_FIND_BROKER).running(ANALYZE.to_owned())
            }
            Self::CheckAllBrokers => Step::new(keys::PLAN_DO_CHECK_BROKERS),
            Self::ResolveErrors { count, are_all } => {
                let text = Message::new(keys::PLAN_DO_RESOLVE)
                    .with("count", *count)
                    .with("which", if *are_all { "all" } else { "other" });
                Step::new(text).running(ANALYZE.to_owned())
            }
            Self::PlanAgain => Step::new(keys::PLAN_DO_AGAIN),
            Self::StopConsumers => Step::new(keys::PLAN_DO_STOP_CONSUMERS),
            Self::Copy(System::Kaas) => Step::new(keys::PLAN_DO_COPY),
            Self::Copy(System::Kafka) => Step::new(keys::TABLES_PLAN_DO_COPY),
            Self::Restart {
                brokers,
                batch,
                deletes_pods,
            } => {
                let text = Message::new(keys::PLAN_DO_RESTART)
                    .with("count", u32_of(brokers.len()))
                    .with("batch", u32_of(*batch))
                    .with("brokers", first_few(brokers, NAMES_SHOWN));
                Step::new(text).running(deletes_pods.then(|| DELETE_POD.to_owned()))
            }
            Self::MakeChanges { count } => {
                Step::new(Message::new(keys::PLAN_DO_CHANGES).with("count", u32_of(*count)))
            }
            Self::WaitForReplicas => {
                Step::new(keys::TABLES_PLAN_DO_WAIT).running(describe_offsets_topic())
            }
            Self::Compare(System::Kaas) => {
                Step::new(keys::PLAN_DO_CHECK_VOLUME).running(format!("{COMPARE} --now now"))
            }
            Self::Compare(System::Kafka) => {
                Step::new(keys::TABLES_PLAN_DO_CHECK).running(COMPARE.to_owned())
            }
        }
    }
}
