//! Plays one order of events under any design, and notes the offsets after each event.

use orrery_model::kaas::cluster::Loss;
use orrery_model::kaas::rules::LOAD_OFFSETS;
use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::design::Rules;
use orrery_model::protocol::event::EventKind;
use orrery_model::protocol::rules::RuleId;
use orrery_scenario::RunError;

use super::event::{BROKERS, Broker, Event, Sender};
use super::state::{Offsets, State};
use super::{EVENT_MS, OffsetsSearch, apply};

/// Events, and the broker that coordinates the group before them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Order {
    pub(super) events: Vec<Event>,
    pub(super) home: Broker,
}

/// The cluster after an event. Brokers are in the order of [`BROKERS`].
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Moment {
    /// `None` while the broker is down, and `Some(None)` if it has cached nothing.
    pub(super) memory: [Option<Option<Offsets>>; 2],
    /// Whether a broker runs and has not loaded the latest assignment.
    pub(super) is_behind: [bool; 2],
    pub(super) coordinator: Option<usize>,
    pub(super) stored: Offsets,
    pub(super) has_read: bool,
    pub(super) is_refused: bool,
    /// What the file or the fetch should have had, if the event has broken a guarantee.
    pub(super) due: Option<Offsets>,
}

/// The prepared group under one design.
pub(super) struct Player(OffsetsSearch);

impl Player {
    pub(super) fn new(design: Rules) -> Result<Self, RunError> {
        OffsetsSearch::new(design, 0).map(Self)
    }

    /// The start, and then one moment for each event.
    ///
    /// If the design places the group on the other broker, the two brokers swap their names.
    pub(super) fn play(&self, order: &Order) -> Result<Vec<Moment>, RunError> {
        let Self(search) = self;
        let Some(mut present) = search.queue.front().cloned() else {
            return Ok(Vec::new());
        };
        present.simulation.drain_responses();
        let is_swapped = order.home != search.home;
        let mut moments = vec![present.state.moment()];
        for event in &order.events {
            let (event, simulation) =
                (event.in_state(&present.state, is_swapped), &mut present.simulation);
            apply(&search.parse(&event.steps(search.producer))?, simulation)?;
            simulation.advance_to(simulation.now() + EVENT_MS)?;
            let has_read = simulation.drain_events().iter().any(|event| {
                matches!(event.what, EventKind::OffsetsStored { .. })
                    && event.rule == RuleId::Coordinator(LOAD_OFFSETS)
            });
            let responses = simulation.drain_responses();
            let error = responses.last().map_or(ErrorCode::None, |last| last.response.error());
            let mut state = search.state_of(simulation, present.state.past.clone())?;
            state.record(&present.state, &event);
            let (broken, due) = present.state.judge(&event, &state);
            moments.push(Moment {
                has_read,
                is_refused: error != ErrorCode::None,
                // Under another design, a request can reach a broker that does not have the group.
                due: (!broken.is_empty() && error != ErrorCode::NotCoordinator).then_some(due),
                ..state.moment()
            });
            present.state = state;
        }
        if is_swapped {
            moments.iter_mut().for_each(Moment::swap_brokers);
        }
        Ok(moments)
    }
}

impl Moment {
    fn swap_brokers(&mut self) {
        self.memory.reverse();
        self.is_behind.reverse();
        self.coordinator = self.coordinator.map(|index| 1 - index);
    }
}

/// The partition whose stored offset the last event has lost, and how.
pub(super) fn last_loss(moments: &[Moment]) -> Option<(usize, Loss)> {
    let [.., before, after] = moments else {
        return None;
    };
    let mut offsets = before.stored.into_iter().zip(after.stored).enumerate();
    let (partition, (_, new)) = offsets.find(|(_, (old, new))| new < old)?;
    after.due.and(Some((partition, new.map_or(Loss::Erased, |_| Loss::Rewound))))
}

/// Whether the last event has succeeded, and has left the file without the offsets that it should have stored.
pub(super) fn drops_own(moments: &[Moment]) -> bool {
    let [.., before, after] = moments else {
        return false;
    };
    !after.is_refused && after.due.is_some() && before.stored == after.stored
}

impl Event {
    /// The same event with the controller and the member ids of another run.
    fn in_state(&self, state: &State, is_swapped: bool) -> Self {
        let mut event = self.clone();
        if let Some(other) = BROKERS.into_iter().find(|id| is_swapped && *id != self.broker()) {
            *event.broker_mut() = other;
        }
        match &mut event {
            Self::Kill { broker, is_controller } => *is_controller = state.is_controller(broker),
            Self::Commit { by: Sender::Member(id), .. } => {
                *id = state.member().cloned().unwrap_or_default()
            }
            Self::Commit { by: Sender::Former(id), .. } => {
                *id = state.former_member().cloned().unwrap_or_default()
            }
            Self::Delete { broker, member } => *member = state.member_on(broker),
            _ => {}
        }
        event
    }
}
