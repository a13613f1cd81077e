//! The states of a group over time, as its coordinator has them.

use orrery_model::base::time::Millis;
use orrery_model::protocol::event::{Event, EventKind as Kind};
use orrery_model::protocol::group::GroupState;

/// Each lasts until the next, which may be at the same time. `None` while no running broker has the group in memory.
pub(super) type States = Vec<(Millis, Option<GroupState>)>;

pub(super) fn of(events: &[Event], group: &str) -> States {
    let (mut states, mut holder) = (Vec::new(), None);
    for event in events.iter().filter(|event| event.group.as_deref().is_none_or(|id| id == group)) {
        let state = match event.what {
            Kind::StateChanged { to: state, .. } | Kind::GroupLoaded { state, .. } => Some(state),
            Kind::BrokerStopped
            | Kind::GroupLost { .. }
            | Kind::GroupRelinquished { .. }
            | Kind::GroupUnloaded
            | Kind::GroupRemoved
                if holder == Some(&event.broker) =>
            {
                None
            }
            _ => continue,
        };
        holder = state.map(|_| &event.broker);
        states.push((event.at, state));
    }
    states
}
