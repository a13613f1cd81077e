//! Actions: the scenario steps of one edit, and what they amount to.

use std::collections::BTreeSet;
use std::mem::discriminant;
use std::sync::Arc;

use orrery_model::base::cast::usize_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::json::Json;
use orrery_model::base::time::Millis;
use orrery_model::kaas::cluster::ASSIGNMENT;
use orrery_scenario::value::{number_of, text_of, without};
use orrery_scenario::written::{
    ClientCommand, ClientStep, ClusterCommand, ClusterStep, Paused, Start, WrittenStep,
};
use orrery_scenario::{is_touch_step, recorded_number, touched_group};

/// Scenario steps that happen together.
#[derive(Clone, Debug, PartialEq)]
pub struct Action {
    /// The virtual time.
    pub at: Millis,
    /// A summary of the steps.
    pub kind: ActionKind,
    /// The steps, without times and expectations. Waiting has none.
    pub steps: Vec<Json>,
    /// Whether the user added it.
    pub is_edit: bool,
}

/// A summary of an [`Action`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ActionKind {
    Kill(Arc<str>),
    Stop(Arc<str>),
    Start(Arc<str>),
    Drain(Arc<str>),
    AddBrokers(Vec<Arc<str>>),
    RemoveBrokers(Vec<Arc<str>>),
    MoveController(Arc<str>),
    AddGroups(usize),
    RemoveGroups(usize),
    Topic(TopicChange),
    DeleteTopic(Arc<str>),
    AddConsumers {
        group: Arc<str>,
        count: usize,
    },
    Consumer {
        id: Arc<str>,
        change: ConsumerChange,
    },
    NetworkFault,
    Heal,
    Pin {
        groups: Vec<Arc<str>>,
        broker: Option<Arc<str>>,
    },
    WriteAssignment,
    SetManual(bool),
    Recompute,
    Read(Option<Arc<str>>),
    Sweep,
    Request {
        api: Arc<str>,
    },
    Wait,
    /// Any other `cluster` step, with the broker or path that it names.
    Other {
        command: Arc<str>,
        subject: Option<Arc<str>>,
    },
}

/// How the topic with this name gets new partitions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TopicChange {
    /// It is created, for the first time or after its deletion.
    Create(Arc<str>),
    /// Partitions are added to it.
    Expand(Arc<str>),
}

/// What happens to one consumer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum ConsumerChange {
    /// It stops polling and keeps sending heartbeats.
    Stall,
    /// Its whole process pauses.
    Freeze,
    /// It resumes.
    Resume,
    /// It terminates without leaving the group.
    Crash,
    /// It closes gracefully.
    Close,
    /// It closes and starts again.
    Restart,
    /// It commits offsets.
    Commit,
    /// It changes its subscription.
    Subscribe,
}

impl Action {
    pub fn new(at: Millis, steps: &[Json], is_edit: bool) -> Arc<Self> {
        let commands = steps.iter().filter(|step| is_command(step));
        let steps: Vec<_> =
            commands.map(|step| without(step, &["at", "response", "pending"])).collect();
        Arc::new(Self { at, kind: ActionKind::of(&steps), steps, is_edit })
    }

    /// Whether it is a real client's request, which is an effect of other actions.
    #[must_use]
    pub fn is_recorded(&self) -> bool {
        let name = self.steps.first().and_then(|step| text_of(step, "as"));
        name.and_then(recorded_number).is_some()
    }

    pub(super) fn starts_committing_consumers(&self) -> bool {
        self.steps.iter().any(|step| number_of(step, "autoCommitIntervalMs") > 0)
    }

    /// Whether it only populates the initial cluster.
    #[must_use]
    pub const fn is_setup(&self) -> bool {
        let adds = matches!(self.kind, ActionKind::AddGroups(_) | ActionKind::AddConsumers { .. });
        adds && self.at == 0 && !self.is_edit
    }
}

impl ActionKind {
    fn of(sources: &[Json]) -> Self {
        let steps: Vec<_> = sources.iter().map(WrittenStep::read).collect();
        let all = || sources.iter().zip(&steps);
        let main = all().find(|(source, _)| !is_mode_switch(source));
        let Some((source, first)) = main.or(all().next()) else {
            return Self::Wait;
        };
        if let Some(Some(WrittenStep::Cluster(ClusterStep::RemoveGroups { groups }))) = steps.last()
        {
            return Self::RemoveGroups(groups.0.len());
        }
        let field = |key| text_of(source, key).map(Arc::from);
        let known = match first {
            _ if is_touch_step(source) => {
                Some(Self::AddGroups(sources.iter().filter_map(touched_group).count()))
            }
            Some(WrittenStep::Client(first)) => Some(Self::of_clients(first, &steps)),
            Some(WrittenStep::Cluster(first)) => Self::of_cluster(first, &steps),
            // A stored step can be invalid. Its label still names it.
            _ => field("request").map(|api| Self::Request { api }),
        };
        known.unwrap_or_else(|| Self::Other {
            command: field("cluster").or(field("client")).unwrap_or_default(),
            subject: field("path").or_else(|| field("broker")),
        })
    }

    fn of_cluster(first: &ClusterStep, steps: &[Option<WrittenStep>]) -> Option<Self> {
        use ClusterStep::*;
        let name = |name: &String| Arc::<str>::from(name.as_str());
        let commands = || {
            steps.iter().filter_map(|step| match step {
                Some(WrittenStep::Cluster(step)) => Some(step),
                _ => None,
            })
        };
        let has = |command| commands().any(|step| ClusterCommand::from(step) == command);
        let brokers = || {
            let same = commands().filter(|step| discriminant(*step) == discriminant(first));
            let ids = same.filter_map(|step| match step {
                Add(on) | Remove(on) => Some(name(&on.broker.0)),
                _ => None,
            });
            ids.collect()
        };
        Some(match first {
            Kill(on) => Self::Kill(name(&on.broker.0)),
            Shutdown(on) if !has(ClusterCommand::Restart) => Self::Stop(name(&on.broker.0)),
            Shutdown(on) if !has(ClusterCommand::Drain) => Self::Start(name(&on.broker.0)),
            Restart { broker, .. } if !has(ClusterCommand::Drain) => Self::Start(name(&broker.0)),
            Restart { broker, .. } => Self::Drain(name(&broker.0)),
            Drain(on) | Demote(on) => Self::Drain(name(&on.broker.0)),
            Add(_) => Self::AddBrokers(brokers()),
            Remove(_) => Self::RemoveBrokers(brokers()),
            MoveController { to, .. } => Self::MoveController(name(&to.0)),
            AddGroups { groups, .. } => Self::AddGroups(groups.0.len()),
            CreateTopic { topic, .. } => Self::Topic(TopicChange::Create(name(&topic.0))),
            AddPartitions { topic, .. } => Self::Topic(TopicChange::Expand(name(&topic.0))),
            DeleteTopic { topic } => Self::DeleteTopic(name(&topic.0)),
            Lose(_) | Delay(_) | Fail { .. } | Cut(_) => Self::NetworkFault,
            Heal(_) => Self::Heal,
            Pin { groups, broker } => Self::Pin {
                groups: groups.0.iter().map(name).collect(),
                broker: broker.as_ref().map(|id| name(&id.0)),
            },
            SetAssignment { .. } => Self::WriteAssignment,
            PutFile { path, .. } if path.0 == ASSIGNMENT => Self::WriteAssignment,
            Clock { .. } => Self::SetManual(!first.is_automatic()),
            Recompute { .. } => Self::Recompute,
            Apply { broker: Some(id) } if steps.len() == 1 => Self::Read(Some(name(&id.0))),
            Read | Apply { .. } => Self::Read(None),
            Sweep => Self::Sweep,
            _ => return None,
        })
    }

    fn of_clients(first: &ClientStep, steps: &[Option<WrittenStep>]) -> Self {
        let starts = steps.iter().filter_map(|step| match step {
            Some(WrittenStep::Client(ClientStep::Start(start))) => Some(&**start),
            _ => None,
        });
        let starts: Vec<_> = starts.collect();
        let (id, change) = match first {
            ClientStep::Start(_) => return Self::of_starts(&starts),
            ClientStep::Stop { id, .. } if starts.is_empty() => (id, ConsumerChange::Close),
            ClientStep::Stop { id, .. } => (id, ConsumerChange::Restart),
            ClientStep::Crash { id } => (id, ConsumerChange::Crash),
            ClientStep::Pause { id, what } => match what {
                Some(Paused::Poll) => (id, ConsumerChange::Stall),
                Some(Paused::Process) | None => (id, ConsumerChange::Freeze),
            },
            ClientStep::Resume { id } => (id, ConsumerChange::Resume),
            ClientStep::Commit { id, .. } => (id, ConsumerChange::Commit),
            ClientStep::Subscribe { id, .. } => (id, ConsumerChange::Subscribe),
        };
        let id = id.0.as_str().into();
        Self::Consumer { id, change }
    }

    fn of_starts(starts: &[&Start]) -> Self {
        let groups: BTreeSet<_> = starts.iter().map(|start| start.group.0.as_str()).into_set();
        let count = |start: &&Start| start.count.as_ref().map_or(1, |count| count.0);
        match groups.first() {
            Some(&group) if groups.len() == 1 => Self::AddConsumers {
                group: group.into(),
                count: usize_of(starts.iter().map(count).fold(0, u32::saturating_add)),
            },
            _ => Self::AddGroups(groups.len()),
        }
    }

    /// Whether a summary of the history lists the action. It omits requests, waits and changes of
    /// mode.
    #[must_use]
    pub const fn appears_in_summary(&self) -> bool {
        !matches!(self, Self::Request { .. } | Self::Wait | Self::SetManual(_))
    }

    /// Whether time passes afterwards until the cluster has settled. After a hand-written request,
    /// the sender's session would expire meanwhile.
    pub(super) const fn settles(&self) -> bool {
        !matches!(self, Self::Request { .. } | Self::Wait | Self::SetManual(true))
    }

    /// Whether it starts or changes consumers.
    pub(super) const fn is_of_consumers(&self) -> bool {
        matches!(self, Self::Consumer { .. } | Self::AddConsumers { .. })
    }

    /// Whether it changes the number of brokers.
    pub(super) const fn scales(&self) -> bool {
        matches!(self, Self::AddBrokers(_) | Self::RemoveBrokers(_))
    }

    /// Whether it changes a broker in a way that the controller has to notice.
    #[must_use]
    pub const fn changes_brokers(&self) -> bool {
        self.scales()
            || matches!(self, Self::Kill(_) | Self::Stop(_) | Self::Start(_) | Self::Drain(_))
    }

    /// Whether it is meant to change coordinators.
    pub(super) const fn may_move_groups(&self) -> bool {
        self.changes_brokers()
            || matches!(
                self,
                Self::MoveController(_)
                    | Self::Topic(_)
                    | Self::Pin { .. }
                    | Self::WriteAssignment
                    | Self::Recompute
                    | Self::Read(_)
            )
    }
}

/// Whether the step does something, unlike an expectation.
pub fn is_command(step: &Json) -> bool {
    ["cluster", "client", "request"].iter().any(|kind| step.get(kind).is_some())
}

pub(super) fn is_start(step: &Json) -> bool {
    ClientCommand::of(step) == Some(ClientCommand::Start)
}

pub(super) fn is_mode_switch(step: &Json) -> bool {
    matches!(ClusterCommand::of(step), Some(ClusterCommand::Clock | ClusterCommand::Elections))
}

/// Whether the last of the steps with this command, `clock` or `elections`, sets the mode `auto`.
pub(super) fn is_automatic<'s>(
    mode: ClusterCommand,
    mut steps: impl DoubleEndedIterator<Item = &'s Json>,
) -> Option<bool> {
    let last = steps.rfind(|step| ClusterCommand::of(step) == Some(mode))?;
    Some(ClusterStep::read(last)?.is_automatic())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::ActionKind;

    #[test]
    fn an_unknown_request_or_client_command_keeps_its_name() {
        let request = json!({"request": "Heartbeet", "body": {}}).into();
        let api = "Heartbeet".into();
        assert_eq!(ActionKind::of(&[request]), ActionKind::Request { api });
        let client = json!({"client": "stpo", "id": "c1"}).into();
        let (command, subject) = ("stpo".into(), None);
        assert_eq!(ActionKind::of(&[client]), ActionKind::Other { command, subject });
    }
}
