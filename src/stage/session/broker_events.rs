//! What an event changes about the brokers. Following events is far quicker than restoring the simulation.

use std::sync::Arc;

use orrery_model::base::cast::usize_of;
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::event::{Event, EventKind};

/// The state in which an event leaves its broker's process, if it changes that. A removed broker has none.
pub(crate) const fn process_after(event: &Event) -> Option<Option<Health>> {
    Some(match event.what {
        EventKind::BrokerStarted => Some(Health::Alive),
        EventKind::BrokerDrains => Some(Health::Draining),
        EventKind::BrokerStopped => Some(Health::Dead),
        EventKind::BrokerDeregistered => None,
        _ => return None,
    })
}

/// Updates the leader of each offsets partition. Returns whether the event is a change of leaders.
pub(crate) fn update_leaders(leaders: &mut [Option<Arc<str>>], event: &Event) -> bool {
    let EventKind::OffsetsLeaderChanged { partitions, to } = &event.what else {
        return false;
    };
    for partition in partitions {
        if let Some(leader) = leaders.get_mut(usize_of(*partition)) {
            leader.clone_from(to);
        }
    }
    true
}
