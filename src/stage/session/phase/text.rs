//! The name and the explanation of each phase.

use orrery_measure::answer::counted;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_model::base::time::Millis;
use orrery_model::kaas::INITIAL_DELAY_MS;
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::Timer;
use orrery_model::protocol::api::ApiKey;
use orrery_model::protocol::event::EventKind;
use orrery_model::protocol::group::GroupState;
use orrery_scenario::{AssignmentChange, Flavor};

use super::{Phase, PhaseKind, Trigger};
use crate::placement::PlacementState;
use crate::{Run, Session, keys};

impl Session {
    /// The name of one of [`Session::phases`], in a few words. A phase that moves
    /// or pins groups has their number. `None` for the action, which its [kind](crate::ActionKind) names.
    #[must_use]
    pub fn phase_title(&self, phase: &Phase) -> Option<Message> {
        let title = phase.plain_title()?;
        Some(match (phase.kind, &phase.event.as_ref()?.what) {
            (PhaseKind::Write, EventKind::Recomputed { version }) => with_count(
                keys::PHASE_PINS,
                title,
                new_pins(self.run(phase.flavor?)?, *version, phase.at),
            ),
            _ => self.with_moves(phase, keys::PHASE_MOVES, title),
        })
    }

    /// The caption of the phase at the position. The last one of a move says what that has left behind.
    pub(crate) fn phase_text(&self, phase: &Phase) -> Option<Message> {
        let left_behind = || {
            let scene = self.run(Flavor::Kaas)?.scene();
            let moved = scene.groups.iter().filter(|group| group.moved);
            let pinned = moved.filter(|group| group.pinned).count();
            let key = match pinned {
                0 => keys::PHASE_LEFT_UNPINNED,
                _ if pinned == scene.moved => keys::PHASE_LEFT_PINNED,
                _ => keys::PHASE_LEFT_SOME_PINNED,
            };
            Some(counted(key, scene.moved)?.with("pinned", u64_of(pinned)))
        };
        match (phase.kind, phase.flavor) {
            (PhaseKind::Offsets | PhaseKind::Resume, Some(Flavor::Kaas))
                if self.design().is_kaas() =>
            {
                left_behind()
            }
            (PhaseKind::Load, _) if self.moves_of(phase) == Some(0) => {
                Some(keys::PHASE_LOAD_STILL.into())
            }
            _ => None,
        }
        .or_else(|| phase.explanation())
    }

    /// What happens in a phase, as a plain sentence without its full stop.
    pub(crate) fn phase_sentence(&self, phase: &Phase) -> Option<Message> {
        let is_delayed = |earlier: &Phase| {
            (earlier.kind, earlier.flavor) == (PhaseKind::Rejoin, Some(Flavor::Kaas))
                && (phase.flavor, phase.at)
                    == (earlier.flavor, earlier.at + Millis::from(INITIAL_DELAY_MS))
        };
        let delay =
            if self.phases_of(phase.action).iter().any(is_delayed) { "initial" } else { "none" };
        Some(self.with_moves(
            phase,
            keys::TOLD_MOVES,
            phase.message(keys::PHASE_SENTENCE)?.with("delay", delay),
        ))
    }

    fn with_moves(&self, phase: &Phase, key: Key, title: Message) -> Message {
        self.moves_of(phase).into_iter().fold(title, |title, moves| with_count(key, title, moves))
    }

    /// The number of groups that a phase moves. `None` if it is of another kind, or leaves a move incomplete.
    fn moves_of(&self, phase: &Phase) -> Option<usize> {
        let version = match (phase.kind, &phase.event.as_ref()?.what) {
            (PhaseKind::Load, EventKind::AssignmentApplied { version, .. }) => Some(*version),
            (PhaseKind::Leaders, _) => None,
            _ => return None,
        };
        let states = self.run(phase.flavor?)?.placement().states.iter();
        // Apache Kafka has no version that tells the actions of one instant apart.
        let is_of_action = |action: usize| {
            let later = self.actions().get(phase.action + 1..=action);
            later.is_some_and(|later| later.iter().all(|action| action.is_recorded()))
        };
        let has_action = self.actions().iter().any(|action| action.at == phase.at);
        let of_phase = states.filter(|state| {
            (state.at, state.version) == (phase.at, version)
                && (version.is_some() || !has_action || state.action.is_some_and(is_of_action))
        });
        // A move is not complete while the group is routed to a broker that is down.
        let strands_groups = |state: &PlacementState| {
            let mut lanes = state.changes.iter().filter_map(|change| change.to);
            lanes.any(|lane| state.health.get(lane) == Some(&Some(Health::Dead)))
        };
        (!of_phase.clone().any(strands_groups)).then(|| of_phase.map(|state| state.moves).sum())
    }
}

fn with_count(key: Key, title: Message, count: usize) -> Message {
    Message::new(key).with("title", vec![title]).with("count", u64_of(count))
}

/// The number of groups that a version of `assignment.json` pins, and that the version before it did not.
fn new_pins(run: &Run, version: i64, at: Millis) -> usize {
    let changes = run.playback.assignments();
    let version_of =
        |change: &AssignmentChange| Some(change.file.as_ref()?.assignment().assignment_version);
    let mut pairs = changes.iter().zip(changes.iter().skip(1));
    let written = pairs.find(|(_, new)| new.at == at && version_of(new) == Some(version));
    let Some((old, new)) = written.and_then(|(old, new)| Some((&old.file, new.file.as_ref()?)))
    else {
        return 0;
    };
    let pins = new.assignment().consumer_groups.iter();
    pins.filter(|pin| old.as_ref().is_none_or(|old| old.entry(&pin.group_id).is_none())).count()
}

impl Phase {
    /// Whether it is Apache Kafka's periodic election of preferred leaders.
    #[must_use]
    pub fn is_preferred_election(&self) -> bool {
        let timer = self.event.as_ref().and_then(|event| event.because.timer());
        self.kind == PhaseKind::Leaders && timer == Some(Timer::PreferredLeader)
    }

    /// The title without the number of groups that the phase moves or pins.
    pub(crate) fn plain_title(&self) -> Option<Message> {
        self.message(keys::PHASE_TITLE)
    }

    /// A sentence or two on what happens and why. `None` for the action.
    #[must_use]
    pub fn explanation(&self) -> Option<Message> {
        self.message(keys::PHASE_TEXT)
    }

    /// What its texts are about: their variant, and the group's new state if there is one.
    fn topic(&self) -> (&'static str, &'static str) {
        let is_join = matches!(self.trigger, Some(Trigger::Request { api: ApiKey::JoinGroup, .. }));
        match (self.kind, self.event.as_ref().map(|event| &event.what)) {
            _ if self.is_preferred_election() => ("preferred", ""),
            (_, Some(EventKind::TopicsSeen)) => ("metadata", ""),
            (PhaseKind::Sweep, Some(EventKind::AssignmentApplied { .. })) => ("unswept", ""),
            (
                PhaseKind::State,
                Some(EventKind::StateChanged { to: to @ GroupState::PreparingRebalance, .. }),
            ) if is_join => ("held", to.as_str()),
            (kind, Some(EventKind::StateChanged { to, .. })) => (kind.into(), to.as_str()),
            (kind, _) => (kind.into(), ""),
        }
    }

    fn message(&self, key: Key) -> Option<Message> {
        let (event, flavor) = self.event.as_ref().zip(self.flavor)?;
        let (kind, state) = self.topic();
        let version = match event.what {
            EventKind::Recomputed { version } | EventKind::AssignmentApplied { version, .. } => {
                version
            }
            _ => 0,
        };
        let broker = event.broker.as_ref().map(|id| flavor.broker_name(id));
        let name = |name: Option<&str>| name.map(shown).unwrap_or_default();
        Some(
            Message::new(key)
                .with("kind", kind)
                .with("system", flavor.as_str())
                .with("state", state)
                .with("order", if self.is_after_others { "last" } else { "all" })
                .with("version", version.to_string())
                .with("trigger", Vec::from_iter(self.trigger.as_ref().map(Trigger::label)))
                .with("broker", name(broker.as_deref()))
                .with("group", name(event.group.as_deref()))
                .with("consumer", name(event.client.as_deref())),
        )
    }
}
