//! A group in the memory of brokers: its state transitions, and its stale copies.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::history::positioned_events;
use crate::kaas::cluster::{Cluster, PendingLoad};
use crate::protocol::event::{Cause, Event, EventKind};
use crate::scenario::Playback;

/// The state of a group in one broker's memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResidentState {
    /// The broker does not hold the group.
    Absent,
    /// `Empty`: no members.
    Empty,
    /// `PreparingRebalance`: waiting for members to join.
    Preparing,
    /// `CompletingRebalance`: waiting for the leader's assignment.
    Completing,
    /// `Assigning` (KIP-848): the target assignment is out of date.
    Assigning,
    /// `Reconciling` (KIP-848): members are moving to the target assignment.
    Reconciling,
    /// `Stable`: members have their partitions.
    Stable,
}

impl ResidentState {
    /// Converts Kafka's name of a group state; `None` is [`Self::Absent`].
    #[must_use]
    pub fn of(state: Option<&str>) -> Self {
        match state {
            Some("PreparingRebalance") => Self::Preparing,
            Some("CompletingRebalance") => Self::Completing,
            Some("Assigning") => Self::Assigning,
            Some("Reconciling") => Self::Reconciling,
            Some("Stable") => Self::Stable,
            Some(_) => Self::Empty,
            None => Self::Absent,
        }
    }
}

/// A change of a group's state on one broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateTransition {
    /// Virtual time in milliseconds.
    pub at: u64,
    /// The playback position after the transition.
    pub position: u32,
    /// The broker that holds the group.
    pub broker: Arc<str>,
    /// The state before.
    pub from: ResidentState,
    /// The state after.
    pub to: ResidentState,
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
        let from = states.insert(broker, to).unwrap_or(ResidentState::Absent);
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

fn next_state(event: &Event, group: &str) -> Option<ResidentState> {
    let is_own = event.group.as_deref() == Some(group);
    match &event.what {
        EventKind::BrokerStopped => Some(ResidentState::Absent),
        _ if !is_own => None,
        EventKind::GroupCreated => Some(ResidentState::Empty),
        EventKind::StateChanged { to, .. } | EventKind::GroupLoaded { state: to, .. } => {
            Some(ResidentState::of(Some(to)))
        }
        EventKind::GroupLost { .. }
        | EventKind::GroupRelinquished { .. }
        | EventKind::GroupUnloaded
        | EventKind::GroupRemoved => Some(ResidentState::Absent),
        _ => None,
    }
}

/// The generation that `group` had reached before its kaas coordinator created it anew.
#[must_use]
pub fn lost_generation(cluster: &Cluster, events: &[Event], group: &str) -> Option<i32> {
    let coordinator = cluster.coordinator(group);
    let mut own = events
        .iter()
        .rev()
        .filter(|event| event.group.as_deref() == Some(group));
    own.find(|event| {
        event.what == EventKind::GroupCreated && event.broker.as_deref() == coordinator
    })?;
    own.take_while(|event| event.what != EventKind::GroupRemoved)
        .find_map(|event| match event.what {
            EventKind::StateChanged { generation, .. } if generation > 0 => Some(generation),
            _ => None,
        })
}

/// A group in the memory of a running broker that is not its coordinator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StaleCopy {
    /// The broker that holds the copy.
    pub broker: Arc<str>,
    /// Kafka's name of the copy's state.
    pub state: &'static str,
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
            let held = cluster.group(group, Some(&broker))?;
            Some(StaleCopy {
                state: held.state().as_str(),
                generation: held.generation(),
                members: held.members().len(),
                removal: None,
                broker,
            })
        })
        .collect();
    // `upcoming` visits every resident group, so it is only called when needed.
    let upcoming = if copies.is_empty() {
        Vec::new()
    } else {
        cluster.upcoming()
    };
    for copy in &mut copies {
        let end = upcoming.iter().find(|next| next.broker == copy.broker);
        copy.removal = end.cloned();
    }
    copies
}
