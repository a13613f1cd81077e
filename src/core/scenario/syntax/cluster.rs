//! `cluster` steps: commands for either system, and network faults.

use orrery_model::base::json::Json;
use orrery_model::base::json::de::{Envelope, Node};
use orrery_model::client::{Direction, Fault, NetworkFault, TrafficFilter};
use orrery_model::kaas::command::{Clock, Command};
use orrery_model::kafka::cluster as kafka;
use orrery_model::protocol::Elections;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

use super::Content;
use super::types::{
    ApplyTo, BrokerId, BrokerOrNull, ErrorName, FaultApi, FilePath, Groups, Ms, Name, Object,
    OffsetsPartitions, PartitionCount, PartitionSelection, Positive, Settings, ShortMs, TopicName,
    saturate,
};
use crate::error::{Path, Problem};
use crate::rolling::RollingRestart;
use crate::step::{Action, Lost};
use crate::value::text_of;
use crate::{Flavor, failure_name};

/// A `cluster` step. Settings and JSON file contents can be read but not written.
#[derive(Serialize, Deserialize, strum::EnumDiscriminants)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
#[strum_discriminants(
    name(ClusterCommand),
    derive(strum::EnumString, strum::IntoStaticStr),
    strum(serialize_all = "camelCase")
)]
pub enum ClusterStep {
    Kill(OnBroker),
    Restart {
        broker: BrokerId,
        load_ms: Option<ShortMs>,
        #[serde(skip_serializing)]
        config: Option<Settings>,
    },
    Isolate {
        broker: BrokerId,
        volume: Option<bool>,
    },
    Rejoin(OnBroker),
    Leader {
        partition: Option<OffsetsPartitions>,
        from: Option<BrokerId>,
        broker: BrokerOrNull,
        load_ms: Option<ShortMs>,
    },
    CreateTopic {
        topic: TopicName,
        partitions: Option<PartitionCount>,
    },
    AddPartitions {
        topic: TopicName,
        partitions: PartitionCount,
    },
    DeleteTopic {
        topic: TopicName,
    },
    Lose(Lose),
    Delay(Delay),
    Fail {
        rpc: FaultApi,
        error: ErrorName,
        broker: Option<BrokerId>,
        times: Option<Positive>,
    },
    Cut(Filter),
    Heal(Filter),
    Drain(OnBroker),
    Disconnect(OnBroker),
    Reconnect(OnBroker),
    Add(OnBroker),
    Remove(OnBroker),
    Quiet {
        broker: BrokerId,
        groups: Option<Groups>,
    },
    Report(OnBroker),
    Recompute {
        apply: Option<ApplyTo>,
    },
    Apply {
        broker: Option<BrokerId>,
    },
    CrashController {
        to: Option<BrokerId>,
        apply: Option<ApplyTo>,
    },
    MoveController {
        to: BrokerId,
        apply: Option<ApplyTo>,
    },
    SetAssignment {
        #[serde(skip_serializing)]
        assignment: Object,
        apply: Option<ApplyTo>,
    },
    PutFile {
        path: FilePath,
        #[serde(skip_serializing)]
        json: Option<IgnoredAny>,
        text: Option<String>,
    },
    RemoveFile {
        path: FilePath,
    },
    WriteFails {
        path: FilePath,
        broker: Option<BrokerId>,
        times: Option<Positive>,
    },
    WriteWorks {
        path: FilePath,
        broker: Option<BrokerId>,
    },
    HotSwap(OnBroker),
    ElectFirst {
        apply: Option<ApplyTo>,
    },
    Reap,
    Shutdown(OnBroker),
    RollingRestart(RollingRestart),
    Demote(OnBroker),
    ElectPreferred,
    Elections {
        mode: Elections,
    },
    Clock {
        mode: Clock,
    },
    AddGroups {
        groups: Groups,
        inactive: Option<bool>,
    },
    RemoveGroups {
        groups: Groups,
    },
    Pin {
        groups: Groups,
        broker: Option<BrokerId>,
    },
    ReloadController,
    Read,
    Sweep,
}

#[derive(Serialize, Deserialize)]
pub struct OnBroker {
    pub broker: BrokerId,
}

#[derive(Default, Serialize, Deserialize)]
pub struct Filter {
    pub id: Option<Name>,
    pub broker: Option<BrokerId>,
    pub rpc: Option<FaultApi>,
}

#[derive(Serialize, Deserialize)]
pub struct Lose {
    pub what: Lost,
    pub id: Option<Name>,
    pub broker: Option<BrokerId>,
    pub rpc: Option<FaultApi>,
    pub times: Option<Positive>,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Delay {
    what: Lost,
    by_ms: Ms,
    id: Option<Name>,
    broker: Option<BrokerId>,
    rpc: Option<FaultApi>,
    times: Option<Positive>,
}

/// The kaas command that can be applied interactively but cannot appear in a file.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
enum SessionStep {
    Touch { group: String, broker: Option<String> },
}

/// Parses `touch`. Returns `None` for any other step.
pub(crate) fn session_command(step: &Json) -> Option<Result<Command, Vec<Problem>>> {
    let envelope = Envelope {
        variant: text_of(step, "cluster").filter(|name| *name == "touch")?,
        before: &["cluster"],
        after: &[],
    };
    let step = super::read(step, &Path::Root, |node| node.parse_in(&envelope));
    Some(step.map(|SessionStep::Touch { group, broker }| Command::Touch { group, broker }))
}

pub(super) fn parse(node: Node<'_>, envelope: &Envelope<'_>, flavor: Flavor) -> Option<Content> {
    let action = match node.parse_in(envelope)? {
        ClusterStep::RollingRestart(step) => return Some(Content::RollingRestart(step)),
        ClusterStep::Lose(step) => Some(Action::NetworkFault(Fault {
            kind: NetworkFault::Lost(direction(step.what)),
            times: Some(step.times.map_or(1, |times| times.0)),
            between: between(step.id, step.broker, step.rpc),
        })),
        ClusterStep::Delay(step) => Some(Action::NetworkFault(Fault {
            kind: NetworkFault::Late(direction(step.what), step.by_ms.0),
            times: step.times.map(|times| times.0),
            between: between(step.id, step.broker, step.rpc),
        })),
        ClusterStep::Fail { rpc, error, broker, times } => Some(Action::NetworkFault(Fault {
            kind: NetworkFault::Refused(failure_name(&error.0).unwrap_or_default()),
            times: Some(times.map_or(1, |times| times.0)),
            between: between(None, broker, Some(rpc)),
        })),
        ClusterStep::Cut(step) => Some(Action::NetworkFault(Fault {
            kind: NetworkFault::Cut,
            times: None,
            between: between(step.id, step.broker, step.rpc),
        })),
        ClusterStep::Heal(step) => Some(Action::Heal(between(step.id, step.broker, step.rpc))),
        step => match flavor {
            Flavor::Kafka => step.into_kafka().map(Action::Kafka),
            Flavor::Kaas => step.into_kaas(node.json).map(Action::Cluster),
        },
    };
    Some(action.map_or(Content::OtherFlavor, Content::Action))
}

impl From<&str> for OnBroker {
    fn from(broker: &str) -> Self {
        let broker = broker.into();
        Self { broker }
    }
}

impl From<&TrafficFilter> for Filter {
    fn from(filter: &TrafficFilter) -> Self {
        Self {
            id: filter.client.clone().map(Name),
            broker: filter.broker.clone().map(BrokerId),
            rpc: filter.rpc.clone().map(FaultApi),
        }
    }
}

impl From<&Fault> for ClusterStep {
    fn from(fault: &Fault) -> Self {
        let Filter { id, broker, rpc } = Filter::from(&fault.between);
        let what = |direction| match direction {
            Direction::Request => Lost::Request,
            Direction::Response => Lost::Answer,
        };
        match fault.kind {
            NetworkFault::Cut => Self::Cut(Filter { id, broker, rpc }),
            NetworkFault::Lost(direction) => Self::Lose(Lose {
                what: what(direction),
                id,
                broker,
                rpc,
                // Without `times`, the step would lose one message only.
                times: Some(Positive(fault.times.unwrap_or(u32::MAX))),
            }),
            NetworkFault::Refused(error) => Self::Fail {
                rpc: rpc.unwrap_or_else(|| "".into()),
                error: error.into(),
                broker,
                times: Some(Positive(fault.times.unwrap_or(u32::MAX))),
            },
            NetworkFault::Late(direction, ms) => Self::Delay(Delay {
                what: what(direction),
                by_ms: Ms(ms),
                id,
                broker,
                rpc,
                times: fault.times.map(Positive),
            }),
        }
    }
}

impl ClusterStep {
    pub const AUTO_CLOCK: Self = Self::Clock { mode: Clock::Auto };
    pub const AUTO_ELECTIONS: Self = Self::Elections { mode: Elections::Auto };

    /// Whether it makes the clock or the elections automatic.
    pub const fn is_automatic(&self) -> bool {
        matches!(
            self,
            Self::Clock { mode: Clock::Auto } | Self::Elections { mode: Elections::Auto }
        )
    }

    /// A restart with the broker's own settings.
    pub fn restart(broker: &str) -> Self {
        Self::Restart { broker: broker.into(), load_ms: None, config: None }
    }

    /// Adds groups to their coordinators' memory.
    pub fn add_groups(groups: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        Self::AddGroups { groups: groups.into_iter().collect(), inactive: None }
    }

    pub fn create_topic(topic: &str, partitions: u32) -> Self {
        Self::CreateTopic { topic: topic.into(), partitions: Some(PartitionCount(partitions)) }
    }

    pub fn add_partitions(topic: &str, partitions: u32) -> Self {
        Self::AddPartitions { topic: topic.into(), partitions: PartitionCount(partitions) }
    }

    fn into_kafka(self) -> Option<kafka::Command> {
        use kafka::{Command, PartitionSelector};
        Some(match self {
            Self::Kill(OnBroker { broker }) => Command::Kill { broker: broker.0 },
            Self::Shutdown(OnBroker { broker }) => Command::Shutdown { broker: broker.0 },
            Self::Demote(OnBroker { broker }) => Command::Demote { broker: broker.0 },
            Self::Add(OnBroker { broker }) => Command::Add { broker: broker.0 },
            Self::Remove(OnBroker { broker }) => Command::Remove { broker: broker.0 },
            Self::Elections { mode } => Command::Elections { mode },
            Self::ElectPreferred => Command::ElectPreferred,
            Self::AddGroups { groups, .. } => Command::AddGroups { groups: groups.0 },
            Self::RemoveGroups { groups } => Command::RemoveGroups { groups: groups.0 },
            Self::Isolate { broker, .. } => Command::Isolate { broker: broker.0 },
            Self::Rejoin(OnBroker { broker }) => Command::Rejoin { broker: broker.0 },
            Self::Restart { broker, load_ms, config } => Command::Restart {
                broker: broker.0,
                load_ms: load_ms.map_or(0, |ms| ms.0),
                config: config.into_iter().flat_map(|config| config.0).collect(),
            },
            Self::Leader { partition, from, broker, load_ms } => Command::Leader {
                partitions: match partition.map(|selection| selection.0) {
                    Some(PartitionSelection::These(these)) => PartitionSelector::These(
                        these.into_vec().into_iter().map(saturate).collect(),
                    ),
                    Some(PartitionSelection::All(_)) => PartitionSelector::All,
                    None => PartitionSelector::By(from?.0),
                },
                broker: broker.0,
                load_ms: load_ms.map_or(0, |ms| ms.0),
            },
            Self::CreateTopic { topic, partitions } => Command::SetTopic {
                topic: topic.0,
                partitions: partitions.map_or(1, |count| count.0),
                create: true,
            },
            Self::AddPartitions { topic, partitions } => {
                Command::SetTopic { topic: topic.0, partitions: partitions.0, create: false }
            }
            Self::DeleteTopic { topic } => Command::DeleteTopic { topic: topic.0 },
            _ => return None,
        })
    }

    fn into_kaas(self, source: &Json) -> Option<Command> {
        Some(match self {
            Self::Kill(OnBroker { broker }) => Command::Kill { broker: broker.0 },
            Self::Rejoin(OnBroker { broker }) => Command::Rejoin { broker: broker.0 },
            Self::Drain(OnBroker { broker }) => Command::Drain { broker: broker.0 },
            Self::Disconnect(OnBroker { broker }) => Command::Disconnect { broker: broker.0 },
            Self::Reconnect(OnBroker { broker }) => Command::Reconnect { broker: broker.0 },
            Self::Add(OnBroker { broker }) => Command::Add { broker: broker.0 },
            Self::Remove(OnBroker { broker }) => Command::Remove { broker: broker.0 },
            Self::Report(OnBroker { broker }) => Command::Report { broker: broker.0 },
            Self::HotSwap(OnBroker { broker }) => Command::HotSwap { broker: broker.0 },
            Self::Restart { broker, config, .. } => match config {
                Some(Settings(config)) => Command::Reconfigure {
                    broker: broker.0,
                    config: config
                        .into_iter()
                        .filter_map(|(key, value)| Some((key, value.number()?)))
                        .collect(),
                },
                None => Command::Restart { broker: broker.0 },
            },
            Self::Isolate { broker, volume } => {
                Command::Isolate { broker: broker.0, volume: volume.unwrap_or_default() }
            }
            Self::CreateTopic { topic, partitions } => Command::CreateTopic {
                topic: topic.0,
                partitions: partitions.map_or(1, |count| count.0),
            },
            Self::AddPartitions { topic, partitions } => {
                Command::AddPartitions { topic: topic.0, partitions: partitions.0 }
            }
            Self::DeleteTopic { topic } => Command::DeleteTopic { topic: topic.0 },
            Self::Quiet { broker, groups } => {
                Command::Quiet { broker: broker.0, groups: groups.map(|groups| groups.0) }
            }
            Self::Recompute { apply } => Command::Recompute { apply: apply.map(|apply| apply.0) },
            Self::ElectFirst { apply } => Command::ElectFirst { apply: apply.map(|apply| apply.0) },
            Self::Apply { broker } => Command::Apply { broker: broker.map(|id| vec![id.0]) },
            Self::CrashController { to, apply } => Command::CrashController {
                to: to.map(|id| id.0),
                apply: apply.map(|apply| apply.0),
            },
            Self::MoveController { to, apply } => {
                Command::MoveController { to: to.0, apply: apply.map(|apply| apply.0) }
            }
            Self::SetAssignment { apply, .. } => Command::SetAssignment {
                text: source.get("assignment")?.to_text(),
                apply: apply.map(|apply| apply.0),
            },
            Self::PutFile { path, text, .. } => Command::PutFile {
                path: path.0,
                text: text.or_else(|| source.get("json").map(Json::to_text))?,
            },
            Self::RemoveFile { path } => Command::RemoveFile { path: path.0 },
            Self::WriteFails { path, broker, times } => Command::WriteFails {
                path: path.0,
                broker: broker.map(|id| id.0),
                times: times.map(|times| times.0),
            },
            Self::WriteWorks { path, broker } => {
                Command::WriteWorks { path: path.0, broker: broker.map(|id| id.0) }
            }
            Self::Reap => Command::Reap,
            Self::AddGroups { groups, inactive } => {
                Command::AddGroups { groups: groups.0, inactive: inactive.unwrap_or_default() }
            }
            Self::RemoveGroups { groups } => Command::RemoveGroups { groups: groups.0 },
            Self::Pin { groups, broker } => {
                Command::Pin { groups: groups.0, broker: broker.map(|id| id.0) }
            }
            Self::ReloadController => Command::ReloadController,
            Self::Read => Command::Read,
            Self::Sweep => Command::Sweep,
            Self::Shutdown(OnBroker { broker }) => Command::Shutdown { broker: broker.0 },
            Self::Elections { mode } => Command::Elections { mode },
            Self::Clock { mode } => Command::Clock { mode },
            Self::Leader { .. }
            | Self::RollingRestart(_)
            | Self::Demote(_)
            | Self::ElectPreferred
            | Self::Lose(_)
            | Self::Delay(_)
            | Self::Fail { .. }
            | Self::Cut(_)
            | Self::Heal(_) => {
                return None;
            }
        })
    }
}

fn between(client: Option<Name>, broker: Option<BrokerId>, rpc: Option<FaultApi>) -> TrafficFilter {
    TrafficFilter {
        client: client.map(|id| id.0),
        broker: broker.map(|id| id.0),
        rpc: rpc.map(|name| name.0),
    }
}

const fn direction(what: Lost) -> Direction {
    match what {
        Lost::Request => Direction::Request,
        Lost::Answer => Direction::Response,
    }
}
