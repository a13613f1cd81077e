//! The past of one group or broker in a playback. A position is a number of frames.

use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::kaas::movement;
use orrery_model::kaas::ownership::View;
use orrery_model::kafka::cluster as kafka;
use orrery_model::protocol::Cluster;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::sim::System;
use orrery_scenario::Playback;

use crate::keys;

/// A period in which a group has the same coordinator, or none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term {
    /// The virtual time at which it starts.
    pub at: Millis,
    /// The position at which it starts.
    pub position: u32,
    /// The assignment version that kaas brokers had loaded.
    pub version: Option<i64>,
    /// The coordinator, if any.
    pub broker: Option<Arc<str>>,
    /// Why the group moved. `None` for the first term.
    pub reason: Option<Message>,
}

/// The coordinators of `group` over the whole playback, oldest first.
#[must_use]
pub fn terms(playback: &Playback, group: &Arc<str>) -> Vec<Term> {
    let mut terms = match playback.state_at(0).system() {
        System::Kaas(_) => kaas_terms(playback, group),
        System::Kafka(start) => kafka_terms(playback, start, group),
    };
    terms.dedup_by(|later, earlier| later.broker == earlier.broker);
    terms
}

fn kaas_terms(playback: &Playback, group: &Arc<str>) -> Vec<Term> {
    let mut previous: Option<Option<&View>> = None;
    let terms = playback.assignments().iter().map(|change| {
        let view = change.in_force.as_deref();
        let moved = previous.replace(view).and_then(|before| movement::moved(before, view, group));
        Term {
            at: change.at,
            position: change.frames,
            version: view.map(|view| view.assignment().assignment_version),
            broker: view.and_then(|view| view.coordinator(group)).map(Arc::from),
            reason: moved.map(|moved| moved.reason.clone()),
        }
    });
    terms.collect()
}

fn kafka_terms(playback: &Playback, start: &kafka::Cluster, group: &str) -> Vec<Term> {
    let partition = start.partition(group);
    let first = Term {
        at: 0,
        position: 0,
        version: None,
        broker: start.leader(group).cloned(),
        reason: None,
    };
    let elections = positioned_events(playback).filter_map(|(position, event)| match &event.what {
        EventKind::OffsetsLeaderChanged { partitions, to } if partitions.contains(&partition) => {
            Some(Term {
                at: event.at,
                position,
                version: None,
                broker: to.clone(),
                reason: Some(
                    Message::new(keys::INSPECT_LEADER_CHANGED).with("partition", partition),
                ),
            })
        }
        _ => None,
    });
    std::iter::once(first).chain(elections).collect()
}

/// A position at which `group` exists.
#[must_use]
pub fn position_with_group(playback: &Playback, group: &str) -> Option<u32> {
    find_position(
        playback,
        |event| event.group.as_deref() == Some(group),
        |cluster| cluster.all_groups().contains(group),
    )
}

/// A position at which `broker` exists.
#[must_use]
pub fn position_with_broker(playback: &Playback, broker: &str) -> Option<u32> {
    find_position(
        playback,
        |event| event.broker.as_deref() == Some(broker),
        |cluster| cluster.all_brokers().iter().any(|id| **id == *broker),
    )
}

/// Restoring a position is a replay, so this tries only the subject's first event and both ends.
fn find_position(
    playback: &Playback,
    mentions: impl Fn(&Event) -> bool,
    exists: impl Fn(&dyn Cluster) -> bool,
) -> Option<u32> {
    let first = positioned_events(playback).find(|(_, event)| mentions(event));
    let mut candidates = first.map(|(position, _)| position).into_iter().chain([0, playback.len()]);
    candidates.find(|position| exists(playback.state_at(*position).cluster()))
}

/// Whether `broker` is cut off from the controller after `events`.
#[must_use]
pub fn is_isolated(events: &[Event], broker: &str) -> bool {
    let mut of_broker = events.iter().rev().filter(|event| event.broker.as_deref() == Some(broker));
    of_broker
        .find_map(|event| match event.what {
            EventKind::BrokerIsolated => Some(true),
            EventKind::BrokerRejoined | EventKind::BrokerStopped => Some(false),
            _ => None,
        })
        .unwrap_or(false)
}

/// Every event, with the position after its frame.
pub(super) fn positioned_events(playback: &Playback) -> impl Iterator<Item = (u32, &Event)> {
    (0..playback.len())
        .flat_map(|frame| playback.events_of(frame).iter().map(move |event| (frame + 1, event)))
}
