//! A group in the memory of brokers: its state transitions, and its stale copies.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::kaas::cluster::{Cluster, PendingLoad};
use orrery_model::protocol::Cluster as _;
use orrery_model::protocol::event::{Cause, Event, EventKind};
use orrery_model::protocol::group::GroupState;
use orrery_scenario::Playback;

use super::history::positioned_events;

/// A change of a group's state on one broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateTransition {
    /// Virtual time in milliseconds.
    pub at: u64,
    /// The playback position after the transition.
    pub position: u32,
    /// The broker that holds the group.
    pub broker: Arc<str>,
    /// The state before. `None` if the broker did not hold the group.
    pub from: Option<GroupState>,
    /// The state after. `None` if the broker has dropped the group.
    pub to: Option<GroupState>,
    /// The cause.
    pub because: Cause,
    /// Id of the rule that applied.
    pub rule: &'static str,
}

/// The state transitions of `group` on all brokers over the whole playback, oldest first.
#[must_use]
pub fn state_transitions(playback: &Playback, group: &str) -> Vec<StateTransition> {
    let mut states = BTreeMap::new();
    let transitions = positioned_events(playback).filter_map(|(position, event)| {
        let (broker, to) = (event.broker.as_ref()?, next_state(event, group)?);
        let from = states.insert(broker, to).flatten();
        (from != to).then(|| StateTransition {
            at: event.at,
            position,
            broker: broker.clone(),
            from,
            to,
            because: event.because.clone(),
            rule: event.rule.as_str(),
        })
    });
    transitions.collect()
}

/// The state in which the event leaves the group on its broker, if it sets one.
fn next_state(event: &Event, group: &str) -> Option<Option<GroupState>> {
    let is_own = event.group.as_deref() == Some(group);
    match &event.what {
        EventKind::BrokerStopped => Some(None),
        _ if !is_own => None,
        EventKind::GroupCreated => Some(Some(GroupState::Empty)),
        EventKind::StateChanged { to, .. } | EventKind::GroupLoaded { state: to, .. } => {
            Some(Some(*to))
        }
        EventKind::GroupLost { .. }
        | EventKind::GroupRelinquished { .. }
        | EventKind::GroupUnloaded
        | EventKind::GroupRemoved => Some(None),
        _ => None,
    }
}

/// The generation that `group` had reached before its kaas coordinator created it anew.
#[must_use]
pub fn lost_generation(cluster: &Cluster, events: &[Event], group: &str) -> Option<i32> {
    let coordinator = cluster.coordinator(group);
    let mut of_group = events.iter().rev().filter(|event| event.group.as_deref() == Some(group));
    of_group.find(|event| {
        event.what == EventKind::GroupCreated && event.broker.as_deref() == coordinator
    })?;
    of_group.take_while(|event| event.what != EventKind::GroupRemoved).find_map(|event| match event
        .what
    {
        EventKind::StateChanged { generation, .. } if generation > 0 => Some(generation),
        _ => None,
    })
}

/// A group in the memory of a running broker that is not its coordinator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StaleCopy {
    /// The broker that holds the copy.
    pub broker: Arc<str>,
    /// The copy's state.
    pub state: GroupState,
    /// The copy's generation.
    pub generation: i32,
    /// The number of members in the copy.
    pub members: usize,
    /// The assignment reload or sweep that will remove it, if any.
    pub removal: Option<PendingLoad>,
}

/// The stale copies of `group`, in broker order.
#[must_use]
pub fn stale_copies(cluster: &Cluster, group: &str) -> Vec<StaleCopy> {
    let coordinator = cluster.coordinator(group);
    let others = cluster.live().into_iter();
    let others = others.filter(|broker| Some(&**broker) != coordinator);
    let mut copies: Vec<StaleCopy> = others
        .filter_map(|broker| {
            let held = cluster.resident_group_on(group, &broker)?;
            Some(StaleCopy {
                state: held.state(),
                generation: held.generation(),
                members: held.member_count(),
                removal: None,
                broker,
            })
        })
        .collect();
    // `upcoming` visits every resident group, so it is only called when needed.
    let upcoming = if copies.is_empty() { Vec::new() } else { cluster.upcoming() };
    for copy in &mut copies {
        let end = upcoming.iter().find(|next| next.broker == copy.broker);
        copy.removal = end.cloned();
    }
    copies
}
