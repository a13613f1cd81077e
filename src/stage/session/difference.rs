//! The first difference between kaas and Apache Kafka that matters to a user.
//!
//! The systems place groups on different brokers and their events differ from the first request on.
//! This compares only whether and when each reaches a few milestones after an action.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::protocol::api::consumer_group::MemberState;
use orrery_model::protocol::api::{ApiKey, ErrorCode};
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::group::GroupState;

use super::scene::known_groups;
use super::status::{self, ConsumerStatus};
use super::{ActionKind, Run, Runs, Session};

/// Smaller differences in time are ignored.
const TOLERANCE_MS: Millis = 1_000;

/// A milestone that only one system reaches, or that they reach at different times.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The milestone.
    pub milestone: Milestone,
    /// The virtual time at which the first system reaches it.
    pub at: Millis,
    /// The group with which it does so.
    pub group: Option<Arc<str>>,
    /// How many ms after the action kaas reaches it, if it does.
    pub kaas: Option<Millis>,
    /// How many ms after the action Apache Kafka reaches it, if it does.
    pub kafka: Option<Millis>,
    /// If this is a difference in time, the first milestone that only one system reaches.
    pub next: Option<Box<Difference>>,
}

/// A consequence of an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Milestone {
    /// A broker rejects the consumer protocol.
    Unsupported,
    /// Groups change coordinator.
    GroupsMoved,
    /// A group starts to rebalance.
    Rebalance,
    /// A member leaves or times out.
    MemberRemoved,
    /// The last affected consumer is reading again.
    ConsumersReading,
    /// A hand-written request gets this error.
    ErrorResponse(&'static str),
}

impl Session {
    /// How the two systems first differ after the action at the position, if both are simulated.
    #[must_use]
    pub fn first_difference(&self) -> Option<Difference> {
        self.difference.get_or_init(|| self.find_difference()).clone()
    }

    fn find_difference(&self) -> Option<Difference> {
        let Runs::Both([kaas, kafka]) = &self.runs else {
            return None;
        };
        let kind = &self.started().next_back().filter(|action| !action.is_setup())?.kind;
        let first = self.timeline.baseline(self.actions_started());
        let start = self.actions().get(first)?.at;
        let [kaas_from, kafka_from] = self.timeline.frames_before(first);
        let [kaas_to, kafka_to] = self.timeline.frames_before(self.actions_started());
        let kaas = milestones(kaas, kind, kaas_from, kaas_to);
        let kafka = milestones(kafka, kind, kafka_from, kafka_to);
        let differences = kaas.iter().chain(&kafka).map(|(milestone, event)| Difference {
            milestone: *milestone,
            at: event.at,
            group: event.group.clone(),
            kaas: kaas.get(milestone).map(|event| event.at - start),
            kafka: kafka.get(milestone).map(|event| event.at - start),
            next: None,
        });
        let gap = |found: &Difference| Some(found.kaas?.abs_diff(found.kafka?));
        let mut differences: Vec<_> =
            differences.filter(|found| gap(found).is_none_or(|gap| gap >= TOLERANCE_MS)).collect();
        differences.order_by_key(|found| (found.at, found.milestone));
        let mut differences = differences.into_iter();
        let mut earliest = differences.next()?;
        if gap(&earliest).is_some() {
            earliest.next = differences.find(|found| gap(found).is_none()).map(Box::new);
        }
        Some(earliest)
    }
}

/// The event with which a run reaches each milestone between two positions.
fn milestones<'r>(
    run: &'r Run,
    action: &ActionKind,
    from: u32,
    to: u32,
) -> BTreeMap<Milestone, &'r Event> {
    let end = run.playback.state_at(to);
    let (before, after) = (run.before().cluster(), end.cluster());
    let has_moves = known_groups(end.system(), run.events_between(0, to)).iter().any(|group| {
        after.coordinator(group).is_some_and(|broker| Some(broker) != before.coordinator(group))
    });
    let has_recovered =
        !status::consumers(&end).values().flatten().any(ConsumerStatus::is_rejoining);
    let is_fatal = |event: &Event| {
        matches!(event.what, EventKind::ClientStateChanged { to: MemberState::Fatal, .. })
    };
    let has_recovered = has_recovered && !run.events_between(from, to).iter().any(is_fatal);
    let is_request = matches!(action, ActionKind::Request { .. });
    let mut reached = BTreeMap::new();
    for event in run.events_between(from, to) {
        let milestone = match event.what {
            EventKind::AssignmentApplied { .. } if has_moves && !is_initial_load(event, run) => {
                Milestone::GroupsMoved
            }
            EventKind::OffsetsLeaderChanged { to: Some(_), .. } if has_moves => {
                Milestone::GroupsMoved
            }
            EventKind::StateChanged { to: GroupState::PreparingRebalance, .. }
            | EventKind::GroupEpochBumped { .. } => Milestone::Rebalance,
            EventKind::Answered {
                api: Some(ApiKey::ConsumerGroupHeartbeat),
                error: ErrorCode::UnsupportedVersion,
                ..
            } => Milestone::Unsupported,
            EventKind::MemberRemoved { .. } => Milestone::MemberRemoved,
            EventKind::Answered { error, .. } if is_request && error != ErrorCode::None => {
                Milestone::ErrorResponse(error.as_str())
            }
            EventKind::ClientAssigned { .. } | EventKind::CoordinatorFound { .. }
                if has_recovered =>
            {
                reached.insert(Milestone::ConsumersReading, event);
                continue;
            }
            _ => continue,
        };
        reached.entry(milestone).or_insert(event);
    }
    reached
}

/// Whether a broker only loads the version that was already in force, as it does when it starts.
fn is_initial_load(event: &Event, run: &Run) -> bool {
    let loaded = run.before().system().kaas().ok().and_then(|cluster| cluster.in_force());
    let loaded = loaded.map(|view| view.assignment().assignment_version);
    matches!(event.what, EventKind::AssignmentApplied { version, .. } if Some(version) == loaded)
}
