//! Actions: the scenario steps of one edit, and what they amount to.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::base::cast::usize_of;
use crate::base::json::Json;
use crate::base::time::Millis;
use crate::kaas::cluster::ASSIGNMENT;
use crate::scenario::value::{text_of, without};
use crate::scenario::{is_touch_step, recorded_number, touched_group};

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
#[allow(missing_docs, reason = "the variants are those of `Edit`")]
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
    /// A topic is created or expanded.
    Topic(Arc<str>),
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
    pub(super) fn new(at: Millis, steps: &[Json], is_edit: bool) -> Arc<Self> {
        let commands = steps.iter().filter(|step| is_command(step));
        let steps: Vec<_> = commands
            .map(|step| without(step, &["at", "response", "pending"]))
            .collect();
        Arc::new(Self {
            at,
            kind: ActionKind::of(&steps),
            steps,
            is_edit,
        })
    }

    /// Whether it is a real client's request, which is an effect of other actions.
    pub(super) fn is_recorded(&self) -> bool {
        let name = self.steps.first().and_then(|step| text_of(step, "as"));
        name.and_then(recorded_number).is_some()
    }

    /// Whether it only populates the initial cluster.
    #[must_use]
    pub const fn is_setup(&self) -> bool {
        let adds = matches!(
            self.kind,
            ActionKind::AddGroups(_) | ActionKind::AddConsumers { .. }
        );
        adds && self.at == 0 && !self.is_edit
    }
}

impl ActionKind {
    fn of(steps: &[Json]) -> Self {
        let main = steps.iter().find(|step| !is_mode_switch(step));
        let (Some(first), Some(last)) = (main.or(steps.first()), steps.last()) else {
            return Self::Wait;
        };
        if text_of(last, "cluster") == Some("removeGroups") {
            Self::RemoveGroups(groups(last).count())
        } else if is_touch_step(first) {
            Self::AddGroups(steps.iter().filter_map(touched_group).count())
        } else if let Some(api) = text_of(first, "request") {
            Self::Request { api: api.into() }
        } else if first.get("client").is_some() {
            Self::of_clients(first, steps)
        } else {
            Self::of_cluster(first, steps)
        }
    }

    fn of_cluster(first: &Json, steps: &[Json]) -> Self {
        let optional = |key| text_of(first, key).map(Arc::from);
        let field = |key| optional(key).unwrap_or_default();
        let brokers = |command| -> Vec<Arc<str>> {
            let steps = steps.iter();
            let same = steps.filter(|step| text_of(step, "cluster") == Some(command));
            same.filter_map(|step| text_of(step, "broker").map(Arc::from))
                .collect()
        };
        match text_of(first, "cluster").unwrap_or_default() {
            "kill" => Self::Kill(field("broker")),
            "shutdown" if brokers("restart").is_empty() => Self::Stop(field("broker")),
            "shutdown" | "restart" if brokers("drain").is_empty() => Self::Start(field("broker")),
            "restart" | "drain" | "demote" => Self::Drain(field("broker")),
            "add" => Self::AddBrokers(brokers("add")),
            "remove" => Self::RemoveBrokers(brokers("remove")),
            "moveController" => Self::MoveController(field("to")),
            "addGroups" => Self::AddGroups(groups(first).count()),
            "createTopic" | "addPartitions" => Self::Topic(field("topic")),
            "deleteTopic" => Self::DeleteTopic(field("topic")),
            "lose" | "delay" | "cut" => Self::NetworkFault,
            "heal" => Self::Heal,
            "pin" => Self::Pin {
                groups: groups(first).map(Arc::from).collect(),
                broker: optional("broker"),
            },
            "setAssignment" => Self::WriteAssignment,
            "putFile" if text_of(first, "path") == Some(ASSIGNMENT) => Self::WriteAssignment,
            "clock" => Self::SetManual(text_of(first, "mode") == Some("manual")),
            "recompute" => Self::Recompute,
            "read" | "apply" => Self::Read(optional("broker").filter(|_| steps.len() == 1)),
            "sweep" => Self::Sweep,
            command => Self::Other {
                command: command.into(),
                subject: optional("path").or_else(|| optional("broker")),
            },
        }
    }

    fn of_clients(first: &Json, steps: &[Json]) -> Self {
        let change = match text_of(first, "client").unwrap_or_default() {
            "start" => return Self::of_starts(steps),
            "stop" if steps.iter().any(is_start) => ConsumerChange::Restart,
            "stop" => ConsumerChange::Close,
            "crash" => ConsumerChange::Crash,
            "pause" if text_of(first, "what") == Some("poll") => ConsumerChange::Stall,
            "pause" => ConsumerChange::Freeze,
            "resume" => ConsumerChange::Resume,
            "commit" => ConsumerChange::Commit,
            _ => ConsumerChange::Subscribe,
        };
        let id = text_of(first, "id").unwrap_or_default().into();
        Self::Consumer { id, change }
    }

    fn of_starts(steps: &[Json]) -> Self {
        let starts = || steps.iter().filter(|step| is_start(step));
        let groups: BTreeSet<_> = starts().filter_map(|step| text_of(step, "group")).collect();
        let count = |step: &Json| step.get("count").and_then(Json::as_integer).unwrap_or(1);
        match groups.first() {
            Some(&group) if groups.len() == 1 => Self::AddConsumers {
                group: group.into(),
                count: usize_of(starts().map(count).fold(0, u32::saturating_add)),
            },
            _ => Self::AddGroups(groups.len()),
        }
    }

    /// Whether time passes afterwards until the cluster has settled. After a hand-written request,
    /// the sender's session would expire meanwhile.
    pub(super) const fn settles(&self) -> bool {
        !matches!(
            self,
            Self::Request { .. } | Self::Wait | Self::SetManual(true)
        )
    }

    /// Whether it changes the number of brokers.
    pub(super) const fn scales(&self) -> bool {
        matches!(self, Self::AddBrokers(_) | Self::RemoveBrokers(_))
    }

    /// Whether it changes a broker in a way that the controller has to notice.
    pub(super) const fn changes_brokers(&self) -> bool {
        self.scales()
            || matches!(
                self,
                Self::Kill(_) | Self::Stop(_) | Self::Start(_) | Self::Drain(_)
            )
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
pub(crate) fn is_command(step: &Json) -> bool {
    ["cluster", "client", "request"]
        .iter()
        .any(|kind| step.get(kind).is_some())
}

pub(super) fn is_start(step: &Json) -> bool {
    text_of(step, "client") == Some("start")
}

pub(super) fn is_mode_switch(step: &Json) -> bool {
    matches!(text_of(step, "cluster"), Some("clock" | "elections"))
}

fn groups(step: &Json) -> impl Iterator<Item = &str> {
    let groups = step.get("groups").and_then(Json::as_array);
    groups.unwrap_or_default().iter().filter_map(Json::as_str)
}
