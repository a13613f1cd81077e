//! The first difference between kaas and Apache Kafka that matters to a user.
//!
//! The systems place groups on different brokers and their events differ from the first request on.
//! This compares only whether and when each reaches a few milestones after an action.

use std::collections::BTreeMap;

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

/// A consequence of an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Milestone {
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
    /// When the two systems first differ after the action at the position, if both are simulated.
    #[must_use]
    pub fn first_difference(&self) -> Option<Millis> {
        *self.difference.get_or_init(|| self.find_difference())
    }

    fn find_difference(&self) -> Option<Millis> {
        let Runs::Both([kaas, kafka]) = &self.runs else {
            return None;
        };
        let kind = &self.started().next_back().filter(|action| !action.is_setup())?.kind;
        let first = self.timeline.baseline(self.actions_started());

        let [kaas_from, kafka_from] = self.timeline.frames_before(first);
        let [kaas_to, kafka_to] = self.timeline.frames_before(self.actions_started());
        let kaas = milestones(kaas, kind, kaas_from, kaas_to);
        let kafka = milestones(kafka, kind, kafka_from, kafka_to);
        let differs = |milestone| {
            let both = kaas.get(milestone).zip(kafka.get(milestone));
            both.is_none_or(|(one, other)| one.at.abs_diff(other.at) >= TOLERANCE_MS)
        };
        kaas.iter()
            .chain(&kafka)
            .filter(|(milestone, _)| differs(milestone))
            .map(|(_, event)| event.at)
            .min()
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
